//! Adds the argument `force_destroy` to a resource whose delete cascades. The wrapped resource sees it only in a delete,
//! so it changes no other plan and no request.
//!
//! ```text
//! state without it, from an earlier release    null, so nothing is planned
//! force_destroy = true, and no other change    an update that sends nothing, and keeps all computed values
//! ```

use super::forward;
use crate::client::Client;
use crate::declaration;
use crate::value::{at, declared, put};
use async_trait::async_trait;
use std::sync::Arc;
use std::time::Duration;
use tfsdk::identity::IdentitySchema;
use tfsdk::resource::{
    CreateRequest, CreateResponse, DeleteRequest, DeleteResponse, ImportRequest, ImportResponse,
    ModifyPlanRequest, ModifyPlanResponse, MoveStateRequest, MoveStateResponse, ReadRequest,
    ReadResponse, ReconcileStateRequest, Resource, ResourceType, UpdateRequest, UpdateResponse,
    UpgradeIdentityRequest, UpgradeIdentityResponse, UpgradeStateRequest, UpgradeStateResponse,
    ValidateRequest,
};
use tfsdk::schema::{Attribute, AttributeKind, Presence, Schema};
use tfsdk::timeouts::Operation;
use tfsdk::{Diagnostics, Type, Value};
use tfsdk_conventions::force_destroy;

/// The name of the added argument. `None` if the delete does not cascade, or a declared attribute serves as the switch.
fn added_name(declaration: &declaration::Resource) -> Option<&'static str> {
    let name = declaration.forced_by;
    (!name.is_empty() && declared(declaration.attributes, name).is_none()).then_some(name)
}

/// `inner`, with the argument if `declaration` needs it.
pub(super) fn wrap(
    inner: Box<dyn ResourceType<Client>>,
    declaration: &'static declaration::Resource,
) -> Box<dyn ResourceType<Client>> {
    match added_name(declaration) {
        Some(name) => Box::new(WithForceType {
            inner,
            name,
            cascades: declaration.cascades,
        }),
        None => inner,
    }
}

/// Completes the state of an object that has no configuration.
pub(crate) fn add_unset(declaration: &declaration::Resource, state: &mut Value) {
    if let Some(name) = added_name(declaration) {
        put(state, name, Value::Null);
    }
}

struct WithForceType {
    inner: Box<dyn ResourceType<Client>>,
    name: &'static str,
    cascades: &'static [declaration::Cascade],
}

impl ResourceType<Client> for WithForceType {
    fn type_name(&self) -> &str {
        self.inner.type_name()
    }

    fn can_rebuild_schema(&self) -> bool {
        self.inner.can_rebuild_schema()
    }

    fn schema(&self) -> Schema {
        let children = self.cascades.iter().map(|cascade| cascade.type_name);
        let argument = Attribute::new(AttributeKind::Type(Type::Bool), Presence::Optional)
            .description(force_destroy::description(children))
            .only_in_state();
        let mut schema = self.inner.schema();
        schema.block.attributes.insert(self.name.into(), argument);
        schema
    }

    fn identity_schema(&self) -> Option<IdentitySchema> {
        self.inner.identity_schema()
    }

    fn resource(&self, data: Option<Arc<Client>>) -> Box<dyn Resource> {
        Box::new(WithForce {
            inner: self.inner.resource(data),
            name: self.name,
        })
    }
}

struct WithForce {
    inner: Box<dyn Resource>,
    name: &'static str,
}

impl WithForce {
    fn hidden(&self, object: &Value) -> Value {
        let mut object = object.clone();
        if let Some(members) = object.as_object_mut() {
            members.remove(self.name);
        }
        object
    }

    /// Gives `object` the argument's value in `source`.
    fn restore(&self, object: &mut Value, source: &Value) {
        put(object, self.name, at(source, self.name).clone());
    }
}

#[async_trait]
impl Resource for WithForce {
    async fn validate(&self, request: ValidateRequest<'_>) -> Diagnostics {
        let config = &self.hidden(request.config);
        let declared = ValidateRequest { config, ..request };
        self.inner.validate(declared).await
    }

    async fn modify_plan(&self, request: ModifyPlanRequest<'_>, response: &mut ModifyPlanResponse) {
        let (config, prior) = (&self.hidden(request.config), &self.hidden(request.prior));
        response.plan = self.hidden(&response.plan);
        let declared = ModifyPlanRequest {
            config,
            prior,
            ..request
        };
        self.inner.modify_plan(declared, response).await;
        self.restore(&mut response.plan, request.config);
    }

    fn time_limit(&self, operation: Operation) -> Option<Duration> {
        self.inner.time_limit(operation)
    }

    async fn create(&self, request: CreateRequest<'_>, response: &mut CreateResponse) {
        let (config, plan) = (&self.hidden(request.config), &self.hidden(request.plan));
        let declared = CreateRequest {
            config,
            plan,
            ..request
        };
        let present = |mut state: Value| {
            self.restore(&mut state, request.plan);
            state
        };
        let keep_paths = |_: &mut Diagnostics| {};
        forward::create(&*self.inner, declared, response, present, keep_paths).await;
    }

    async fn read(&self, request: ReadRequest<'_>, response: &mut ReadResponse) {
        let prior = &self.hidden(request.prior);
        response.state = Some(prior.clone());
        let declared = ReadRequest { prior, ..request };
        self.inner.read(declared, response).await;
        if let Some(state) = &mut response.state {
            self.restore(state, request.prior);
        }
    }

    async fn update(&self, request: UpdateRequest<'_>, response: &mut UpdateResponse) {
        let (plan, prior) = (&self.hidden(request.plan), &self.hidden(request.prior));
        if plan == prior && request.plan != request.prior {
            response.state = request.plan.clone();
            return;
        }
        let config = &self.hidden(request.config);
        let declared = UpdateRequest {
            config,
            plan,
            prior,
            ..request
        };
        response.state = forward::update(&*self.inner, declared, response).await;
        self.restore(&mut response.state, request.plan);
    }

    async fn delete(&self, request: DeleteRequest<'_>, response: &mut DeleteResponse) {
        self.inner.delete(request, response).await;
    }

    fn after_failed_delete(&self, private: &mut tfsdk::PrivateState) {
        self.inner.after_failed_delete(private);
    }

    async fn import_state(&self, request: ImportRequest<'_>, response: &mut ImportResponse) {
        response.state = self.hidden(&response.state);
        self.inner.import_state(request, response).await;
        put(&mut response.state, self.name, Value::Null);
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
        request: UpgradeIdentityRequest<'_>,
        response: &mut UpgradeIdentityResponse,
    ) {
        self.inner.upgrade_identity(request, response).await;
    }

    async fn move_state(&self, request: MoveStateRequest<'_>, response: &mut MoveStateResponse) {
        self.inner.move_state(request, response).await;
    }
}
