//! The RPCs of a resource with twins. Each converts its values, calls the wrapped resource that withholds the same
//! secrets, and converts the result back.

use super::Variants;
use super::conversion::Conversion;
use super::digests::Digests;
use super::holders::add_unset_twins;
use super::schema::{merged, pointing_at_twins};
use crate::client::Client;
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

    /// Converts the configuration, the plan and the prior state.
    fn convert(&self, values: [&Value; 3], private: &PrivateState) -> Conversion {
        Conversion::new(self.variants.declaration, values, &Digests::load(private))
    }

    fn convert_state(&self, state: &Value, private: &PrivateState) -> Conversion {
        self.convert([&Value::Null, &Value::Null, state], private)
    }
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
        let values = [request.config, &response.plan, request.prior];
        let conversion = self.convert(values, &response.private);
        response.plan.clone_from(&conversion.plan);
        conversion.declare_replacements(&mut response.requires_replace);
        let declared = ModifyPlanRequest {
            config: &conversion.config,
            prior: &conversion.prior,
            ..request
        };
        let inner = self.inner(&conversion.withheld());
        inner.modify_plan(declared, response).await;
        response.plan = conversion.presented(take(&mut response.plan));
        conversion.present_replacements(&mut response.requires_replace);
        response.diagnostics = pointing_at_twins(take(&mut response.diagnostics), request.config);
    }

    fn time_limit(&self, operation: Operation) -> Option<Duration> {
        self.inner(&[]).time_limit(operation)
    }

    async fn create(&self, request: CreateRequest<'_>, response: &mut CreateResponse) {
        let config = request.config;
        let conversion = self.convert([config, request.plan, &Value::Null], &response.private);
        // This comes first, because a create that runs into its timeout may still leave an object.
        conversion.digests_applied().save(&mut response.private);
        let declared = CreateRequest {
            config: &conversion.config,
            plan: &conversion.plan,
            ..request
        };
        let inner = self.inner(&conversion.withheld());
        let present = |state| conversion.presented(state);
        let point = |all: &mut Diagnostics| *all = pointing_at_twins(take(all), config);
        forward::create(&*inner, declared, response, present, point).await;
    }

    async fn read(&self, request: ReadRequest<'_>, response: &mut ReadResponse) {
        let conversion = self.convert_state(request.prior, &response.private);
        let prior = &conversion.prior;
        response.state = Some(prior.clone());
        let inner = self.inner(&conversion.withheld());
        inner.read(ReadRequest { prior, ..request }, response).await;
        let state = response.state.take();
        response.state = state.map(|state| conversion.presented(state));
    }

    async fn update(&self, request: UpdateRequest<'_>, response: &mut UpdateResponse) {
        let config = request.config;
        let conversion = self.convert([config, request.plan, request.prior], &response.private);
        let in_doubt = conversion.digests_in_doubt(Digests::load(&response.private));
        in_doubt.save(&mut response.private);
        let declared = UpdateRequest {
            config: &conversion.config,
            plan: &conversion.plan,
            prior: &conversion.prior,
            ..request
        };
        let inner = self.inner(&conversion.withheld());
        let state = forward::update(&*inner, declared, response).await;
        response.state = conversion.presented(state);
        response.diagnostics = pointing_at_twins(take(&mut response.diagnostics), config);
        if response.diagnostics.has_errors() {
            conversion.keep_versions(&mut response.state);
        } else {
            conversion.digests_applied().save(&mut response.private);
        }
    }

    async fn delete(&self, request: DeleteRequest<'_>, response: &mut DeleteResponse) {
        let conversion = self.convert_state(request.prior, request.private);
        let prior = &conversion.prior;
        let build = || self.inner(&conversion.withheld());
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
        response.state = self.convert_state(&response.state, &response.private).prior;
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
