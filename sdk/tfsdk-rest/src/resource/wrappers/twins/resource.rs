//! The RPCs of a resource with twins. Each converts its values, calls the wrapped resource for the twins in
//! use, and converts the result back.

use super::Variants;
use super::conversion::Conversion;
use super::digests::Digests;
use super::holders::add_unset_twins;
use super::result::Ending;
use super::schema::{merged, pointing_at_twins};
use crate::client::Client;
use crate::private_state::Record;
use crate::resource::wrappers::forward;
use async_trait::async_trait;
use std::mem::take;
use std::sync::{Arc, OnceLock};
use std::time::Duration;
use tfsdk::resource::{
    CreateRequest, CreateResponse, DeleteRequest, DeleteResponse, ImportRequest, ImportResponse,
    ModifyPlanRequest, ModifyPlanResponse, MoveStateRequest, MoveStateResponse, ReadRequest,
    ReadResponse, ReconcileStateRequest, Resource, UpdateRequest, UpdateResponse,
    UpgradeIdentityRequest, UpgradeIdentityResponse, UpgradeStateRequest, UpgradeStateResponse,
    ValidateRequest,
};
use tfsdk::timeouts::Operation;
use tfsdk::{Diagnostics, PrivateState, Value};

pub(super) struct WithTwins {
    variants: Arc<Variants>,
    client: Option<Arc<Client>>,
    /// The wrapped resource of a delete, which knows what a failed one has done.
    deleting: OnceLock<Box<dyn Resource>>,
}

impl WithTwins {
    pub(super) fn new(variants: Arc<Variants>, client: Option<Arc<Client>>) -> Self {
        Self {
            variants,
            client,
            deleting: OnceLock::new(),
        }
    }

    fn inner(&self, withheld: &[&'static str]) -> Box<dyn Resource> {
        let resource_type = self.variants.withholding(withheld);
        resource_type.resource(self.client.clone())
    }

    /// `values` are the configuration, the plan and the prior state.
    fn convert<'a>(&self, values: [&'a Value; 3], private: &PrivateState) -> Conversion<'a> {
        let declaration = self.variants.declaration;
        Conversion::new(declaration, values, Digests::load(declaration, private))
    }

    fn convert_state<'a>(&self, state: &'a Value, private: &PrivateState) -> Conversion<'a> {
        self.convert([&Value::Null, &Value::Null, state], private)
    }

    /// Lets the wrapped resource modify the `proposed` plan.
    async fn plan(
        &self,
        conversion: &Conversion<'_>,
        request: &ModifyPlanRequest<'_>,
        proposed: &ModifyPlanResponse,
    ) -> ModifyPlanResponse {
        let mut response = ModifyPlanResponse {
            plan: conversion.declared_plan(),
            requires_replace: proposed.requires_replace.clone(),
            private: proposed.private.clone(),
            identity: proposed.identity.clone(),
            deferred: proposed.deferred,
            diagnostics: proposed.diagnostics.clone(),
        };
        conversion.declare_replacements(&mut response.requires_replace);
        let prior = if conversion.plan.is_null() {
            conversion.declared_state()
        } else if Record::load(&proposed.private).memory.is_imported() {
            conversion.declared_import()
        } else {
            conversion.declared_prior()
        };
        let declared = ModifyPlanRequest {
            config: &conversion.declared_config(),
            prior: &prior,
            ..*request
        };
        let inner = self.inner(&conversion.in_use());
        inner.modify_plan(declared, &mut response).await;
        response.plan = conversion
            .present(take(&mut response.plan), Ending::Planned)
            .0;
        conversion.present_replacements(&mut response.requires_replace);
        response.diagnostics = pointing_at_twins(take(&mut response.diagnostics), request.config);
        response
    }
}

/// The presented form of the new `state` of a create or an update, whose digests go into `private`.
fn after_write(
    conversion: &Conversion<'_>,
    state: Value,
    private: &mut PrivateState,
    diagnostics: &mut Diagnostics,
) -> Value {
    let unconfirmed = Record::load(private).unconfirmed;
    let ending = if diagnostics.has_errors() {
        Ending::Failed(&unconfirmed)
    } else {
        Ending::Applied
    };
    let (state, digests) = conversion.present(state, ending);
    digests.save(private);
    *diagnostics = pointing_at_twins(take(diagnostics), conversion.config);
    state
}

#[async_trait]
impl Resource for WithTwins {
    async fn validate(&self, request: ValidateRequest<'_>) -> Diagnostics {
        let presented = request.config;
        let config = &merged(presented, self.variants.declaration.binding.twins);
        let declared = ValidateRequest { config, ..request };
        pointing_at_twins(self.inner(&[]).validate(declared).await, presented)
    }

    async fn modify_plan(&self, request: ModifyPlanRequest<'_>, response: &mut ModifyPlanResponse) {
        let proposed = response.plan.clone();
        let values = [request.config, &proposed, request.prior];
        let mut conversion = self.convert(values, &response.private);
        // Most plans are empty, and those need no digest.
        if proposed == *request.prior {
            conversion.trust_digests();
            let modified = self.plan(&conversion, &request, response).await;
            if modified.plan == *request.prior {
                *response = modified;
                return;
            }
        }
        conversion.check_digests();
        *response = self.plan(&conversion, &request, response).await;
    }

    fn time_limit(&self, operation: Operation) -> Option<Duration> {
        self.inner(&[]).time_limit(operation)
    }

    async fn create(&self, request: CreateRequest<'_>, response: &mut CreateResponse) {
        let values = [request.config, request.plan, &Value::Null];
        let conversion = self.convert(values, &response.private);
        let declared = CreateRequest {
            config: &conversion.declared_config(),
            plan: &conversion.declared_plan(),
            ..request
        };
        let present = |response: &mut CreateResponse| {
            let state = response.state().cloned();
            let (private, diagnostics) = (&mut response.private, &mut response.diagnostics);
            let presented = after_write(
                &conversion,
                state.clone().unwrap_or_default(),
                private,
                diagnostics,
            );
            if state.is_some() {
                response.created(presented);
            }
        };
        let inner = self.inner(&conversion.in_use());
        forward::create_with(&*inner, declared, response, present).await;
    }

    async fn read(&self, request: ReadRequest<'_>, response: &mut ReadResponse) {
        let conversion = self.convert_state(request.prior, &response.private);
        let unconfirmed = Record::load(&response.private).unconfirmed;
        let prior = &conversion.declared_state();
        response.state = Some(prior.clone());
        let inner = self.inner(&conversion.in_use());
        inner.read(ReadRequest { prior, ..request }, response).await;
        if let Some(state) = response.state.take() {
            let failed = &Record::load(&response.private).unconfirmed - &unconfirmed;
            let (state, digests) = conversion.present(state, Ending::Read(&failed));
            digests.save(&mut response.private);
            response.state = Some(state);
        }
    }

    async fn update(&self, request: UpdateRequest<'_>, response: &mut UpdateResponse) {
        let values = [request.config, request.plan, request.prior];
        let mut conversion = self.convert(values, &response.private);
        conversion.check_digests();
        let declared = UpdateRequest {
            config: &conversion.declared_config(),
            plan: &conversion.declared_plan(),
            prior: &conversion.declared_prior(),
            ..request
        };
        // Terraform stores this if the update runs into its timeout.
        let (state, digests) = conversion.present(declared.prior.clone(), Ending::Underway);
        digests.save(&mut response.private);
        response.state = state;
        let inner = self.inner(&conversion.in_use());
        let state = forward::update(&*inner, declared, response).await;
        let (private, diagnostics) = (&mut response.private, &mut response.diagnostics);
        response.state = after_write(&conversion, state, private, diagnostics);
    }

    async fn delete(&self, request: DeleteRequest<'_>, response: &mut DeleteResponse) {
        let conversion = self.convert_state(request.prior, request.private);
        let prior = &conversion.declared_state();
        let build = || self.inner(&conversion.in_use());
        let inner = self.deleting.get_or_init(build);
        let declared = DeleteRequest { prior, ..request };
        inner.delete(declared, response).await;
    }

    fn after_failed_delete(&self, private: &mut PrivateState) {
        if let Some(inner) = self.deleting.get() {
            inner.after_failed_delete(private);
        }
    }

    async fn import_state(&self, request: ImportRequest<'_>, response: &mut ImportResponse) {
        let state = take(&mut response.state);
        response.state = self
            .convert_state(&state, &response.private)
            .declared_state();
        self.inner(&[]).import_state(request, response).await;
        add_unset_twins(self.variants.declaration, &mut response.state);
    }

    async fn upgrade_state(
        &self,
        request: UpgradeStateRequest<'_>,
        response: &mut UpgradeStateResponse,
    ) {
        self.inner(&[]).upgrade_state(request, response).await;
    }

    async fn reconcile_state(
        &self,
        request: ReconcileStateRequest<'_>,
        response: &mut UpgradeStateResponse,
    ) {
        // A state from before the twins lacks their arguments, which is no sign of another history.
        let without_twins = (self.variants.build)(self.variants.declaration);
        let inner = without_twins.resource(self.client.clone());
        inner.reconcile_state(request, response).await;
    }

    async fn upgrade_identity(
        &self,
        request: UpgradeIdentityRequest<'_>,
        response: &mut UpgradeIdentityResponse,
    ) {
        self.inner(&[]).upgrade_identity(request, response).await;
    }

    async fn move_state(&self, request: MoveStateRequest<'_>, response: &mut MoveStateResponse) {
        self.inner(&[]).move_state(request, response).await;
    }
}
