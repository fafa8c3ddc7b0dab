//! Wraps a resource that has a [`Layout`]. Each RPC converts Terraform's values (*presented*, with blocks and derived
//! attributes) to the *declared* attributes, calls [`RestResource`], and converts the result back.
//!
//! ```text
//! Terraform's plan    cup = [{size = 1}]
//! RestResource        cup = {size = 1}, and a warning at `cup.size`
//! Terraform's state   cup = [{size = 1}], and that warning at `cup[0].size`
//! ```
//!
//! The round trip may turn `[]` into null. `zeros` then copies the value back from Terraform's plan or state.
//! The *predecessor* is a provider that this one replaces. If it used SDKv2, its states have `""` and 0 for unset arguments.

use super::{Translator, zeros};
use crate::convergence::takeover;
use crate::hooks;
use crate::resource::wrappers::forward;
use crate::resource::{RestResource, move_state};
use async_trait::async_trait;
use std::mem::take;
use std::sync::Arc;
use std::time::Duration;
use tfsdk::resource::{
    CreateRequest, CreateResponse, DeleteRequest, DeleteResponse, ImportRequest, ImportResponse,
    ModifyPlanRequest, ModifyPlanResponse, MoveStateRequest, MoveStateResponse, ReadRequest,
    ReadResponse, ReconcileStateRequest, Resource, UpdateRequest, UpdateResponse,
    UpgradeIdentityRequest, UpgradeIdentityResponse, UpgradeStateRequest, UpgradeStateResponse,
    ValidateRequest,
};
use tfsdk::timeouts::Operation;
use tfsdk::{AttributePath, Diagnostic, Diagnostics, Value};

/// Identity versions below this belong to the provider that this one replaces. Terraform upgrades a stored identity
/// only if its version is lower, and otherwise fails on attributes that the new schema lacks.
pub(super) const FOREIGN_IDENTITIES: i64 = 100;

pub(super) struct LaidOut {
    pub inner: RestResource,
    pub translator: Arc<Translator>,
}

impl Translator {
    /// The presented form of a result that must match `plan`.
    fn as_planned(&self, declared: Value, plan: &Value) -> Value {
        let mut presented = self.presented(declared, plan);
        zeros::match_plan(&self.blocks, plan, &mut presented);
        presented
    }

    /// Converts the paths that force a replacement. A change from SDKv2's `""` to null forces none.
    fn declare_replacements(&self, prior: &Value, response: &mut ModifyPlanResponse) {
        let paths = &mut response.requires_replace;
        for path in paths.iter_mut() {
            *path = self.blocks.declared_path(path);
        }
        if self.stores_zeros() {
            paths.retain(|path| !(is_empty_at(prior, path) && is_empty_at(&response.plan, path)));
        }
    }

    fn present_paths(&self, diagnostics: &mut Diagnostics) {
        let presented = |mut diagnostic: Diagnostic| {
            diagnostic.path = diagnostic.path.map(|at| self.blocks.presented_path(&at));
            diagnostic
        };
        *diagnostics = take(diagnostics).into_iter().map(presented).collect();
    }
}

fn is_empty_at(object: &Value, path: &AttributePath) -> bool {
    zeros::is_empty(object.get(path).unwrap_or(&Value::Null))
}

#[async_trait]
impl Resource for LaidOut {
    async fn validate(&self, request: ValidateRequest<'_>) -> Diagnostics {
        let translator = &self.translator;
        let config = translator.declared(request.config);
        let mut diagnostics = hooks::validate_attributes(translator.layout, &config);
        diagnostics.extend(hooks::check_constraints(self.inner.declaration, &config));
        translator.present_paths(&mut diagnostics);
        diagnostics
    }

    async fn modify_plan(&self, request: ModifyPlanRequest<'_>, response: &mut ModifyPlanResponse) {
        let translator = &self.translator;
        let [config, prior] =
            [request.config, request.prior].map(|value| translator.declared(value));
        let proposed = take(&mut response.plan);
        let declared_proposal = translator.declared(&proposed);
        response.plan = declared_proposal.clone();
        // The engine has already listed the replacements that the schema demands, by their presented paths.
        translator.declare_replacements(&prior, response);
        let declared = ModifyPlanRequest {
            config: &config,
            prior: &prior,
            ..request
        };
        self.inner.modify_plan(declared, response).await;
        // The plan modifiers of single attributes, which the provider's own code declares.
        hooks::plan_attributes(
            translator.layout,
            [&config, &prior],
            &declared_proposal,
            response,
        );

        let mut plan = translator.presented(take(&mut response.plan), request.prior);
        zeros::match_proposal(&translator.blocks, &proposed, &mut plan);
        response.plan = plan;
        for path in &mut response.requires_replace {
            *path = translator.blocks.presented_path(path);
        }
        translator.present_paths(&mut response.diagnostics);
    }

    fn time_limit(&self, operation: Operation) -> Option<Duration> {
        self.inner.time_limit(operation)
    }

    async fn create(&self, request: CreateRequest<'_>, response: &mut CreateResponse) {
        let translator = &self.translator;
        let [config, plan] = [request.config, request.plan].map(|value| translator.declared(value));
        let declared = CreateRequest {
            config: &config,
            plan: &plan,
            ..request
        };
        let present = |state| translator.as_planned(state, request.plan);
        let paths = |all: &mut Diagnostics| translator.present_paths(all);
        forward::create(&self.inner, declared, response, present, paths).await;
    }

    async fn read(&self, request: ReadRequest<'_>, response: &mut ReadResponse) {
        let translator = &self.translator;
        let prior = &translator.declared(request.prior);
        // A state may have the ids only inside a derived attribute, such as `id = "north/7"`. That must be parsable.
        if let Err(failure) = translator.check_derived(request.prior, prior) {
            let summary = format!("Cannot read {}", translator.resource.type_name);
            return failure.report(summary, &mut response.diagnostics);
        }
        response.state = Some(prior.clone());
        let declared = ReadRequest { prior, ..request };
        self.inner.read(declared, response).await;
        if let Some(state) = response.state.take() {
            let mut state = translator.presented(state, request.prior);
            // A refresh from `""` to null would be reported as a change outside Terraform.
            if translator.stores_zeros() {
                zeros::keep_empty_values(&translator.blocks, request.prior, &mut state);
            }
            response.state = Some(state);
        }
        translator.present_paths(&mut response.diagnostics);
    }

    async fn update(&self, request: UpdateRequest<'_>, response: &mut UpdateResponse) {
        let translator = &self.translator;
        // A computed block is planned with null for the members that it omits, which the update must not clear.
        let mut plan = request.plan.clone();
        zeros::fill_omitted_members(&translator.blocks, request.prior, &mut plan);
        let [config, mut plan, mut prior] =
            [request.config, &plan, request.prior].map(|value| translator.declared(value));
        if translator.stores_zeros() {
            // The zero values that stand for unset arguments must not be sent.
            let attributes = translator.resource.attributes;
            takeover::drop_zeros(attributes, &config, &mut prior, &mut plan);
        }
        let declared = UpdateRequest {
            config: &config,
            plan: &plan,
            prior: &prior,
            ..request
        };
        let state = forward::update(&self.inner, declared, response).await;
        // After an error, the state need not match the plan.
        response.state = match response.diagnostics.has_errors() {
            true => translator.presented(state, request.prior),
            false => translator.as_planned(state, request.plan),
        };
        translator.present_paths(&mut response.diagnostics);
    }

    async fn delete(&self, request: DeleteRequest<'_>, response: &mut DeleteResponse) {
        let prior = &self.translator.declared(request.prior);
        let declared = DeleteRequest { prior, ..request };
        self.inner.delete(declared, response).await;
        self.translator.present_paths(&mut response.diagnostics);
    }

    fn after_failed_delete(&self, private: &mut tfsdk::PrivateState) {
        self.inner.after_failed_delete(private);
    }

    async fn import_state(&self, request: ImportRequest<'_>, response: &mut ImportResponse) {
        let translator = &self.translator;
        response.state = translator.declared(&response.state);
        self.inner.import_state(request, response).await;
        response.state = translator.presented(take(&mut response.state), &Value::Null);
        translator.present_paths(&mut response.diagnostics);
    }

    async fn upgrade_state(
        &self,
        request: UpgradeStateRequest<'_>,
        response: &mut UpgradeStateResponse,
    ) {
        self.inner.upgrade_state(request, response).await;
    }

    async fn reconcile_state(
        &self,
        request: ReconcileStateRequest<'_>,
        response: &mut UpgradeStateResponse,
    ) {
        self.inner.reconcile_state(request, response).await;
    }

    async fn upgrade_identity(
        &self,
        mut request: UpgradeIdentityRequest<'_>,
        response: &mut UpgradeIdentityResponse,
    ) {
        // With a predecessor, `identity_schema` adds this offset to the declared version.
        if self.translator.layout.predecessor.is_some() {
            request.version -= FOREIGN_IDENTITIES;
        }
        match request.version {
            // The predecessor's identity is dropped, and the next read fills in the new one.
            ..0 => response.json = Some("{}".to_owned()),
            _ => self.inner.upgrade_identity(request, response).await,
        }
    }

    async fn move_state(&self, request: MoveStateRequest<'_>, response: &mut MoveStateResponse) {
        let translator = &self.translator;
        let has_predecessor = translator.layout.predecessor.is_some();
        move_state(translator.resource, has_predecessor, &request, response);
    }
}
