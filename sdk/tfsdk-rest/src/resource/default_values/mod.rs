//! A resource with a map or a set to which the provider block adds entries, as `default_labels` does to `labels`.
//!
//! The interpreter sees all entries in `labels`. Terraform sees the resource's own there, and all in `labels_all`.

mod entries;

use crate::client::Client;
use crate::value::member;
use async_trait::async_trait;
use std::mem::take;
use std::sync::{Arc, OnceLock};
use std::time::Duration;
use tfsdk::identity::IdentitySchema;
use tfsdk::resource::{
    CreateRequest, CreateResponse, DeleteRequest, DeleteResponse, ImportRequest, ImportResponse,
    ModifyPlanRequest, ModifyPlanResponse, MoveStateRequest, MoveStateResponse, ReadRequest,
    ReadResponse, ReconcileStateRequest, Resource, ResourceType, UpdateRequest, UpdateResponse,
    UpgradeIdentityRequest, UpgradeIdentityResponse, UpgradeStateRequest, UpgradeStateResponse,
    ValidateRequest,
};
use tfsdk::schema::{Attribute, Presence, Schema};
use tfsdk::timeouts::Operation;
use tfsdk::{Diagnostics, Value};
use tfsdk_conventions::default_values::{all_description, all_name};

pub(crate) struct WithDefaultsType {
    inner: Box<dyn ResourceType<Client>>,
    name: &'static str,
    is_computed: OnceLock<bool>,
}

impl WithDefaultsType {
    pub(crate) fn new(inner: Box<dyn ResourceType<Client>>, name: &'static str) -> Self {
        Self {
            inner,
            name,
            is_computed: OnceLock::new(),
        }
    }
}

impl ResourceType<Client> for WithDefaultsType {
    fn type_name(&self) -> &str {
        self.inner.type_name()
    }

    fn can_rebuild_schema(&self) -> bool {
        self.inner.can_rebuild_schema()
    }

    fn schema(&self) -> Schema {
        let mut schema = self.inner.schema();
        if let Some(own) = schema.block.attributes.get(self.name) {
            let mut all = Attribute::new(own.kind.clone(), Presence::Computed).keeps_prior_value();
            all.sensitive = own.sensitive;
            let all = all.description(all_description(self.name));
            schema
                .block
                .attributes
                .insert(all_name(self.name).into(), all);
        }
        schema
    }

    fn identity_schema(&self) -> Option<IdentitySchema> {
        self.inner.identity_schema()
    }

    fn resource(&self, data: Option<Arc<Client>>) -> Box<dyn Resource> {
        let is_computed = *self.is_computed.get_or_init(|| {
            let schema = self.inner.schema();
            let own = schema.block.attributes.get(self.name);
            own.is_some_and(|own| !matches!(own.presence, Presence::Optional | Presence::Required))
        });
        Box::new(WithDefaults {
            split: Split::new(self.name, data.as_deref()),
            inner: self.inner.resource(data),
            is_computed,
        })
    }
}

/// Converts between the two views of an object.
#[derive(Debug)]
pub(crate) struct Split {
    own: &'static str,
    all: String,
    defaults: Value,
}

impl Split {
    pub(crate) fn new(name: &'static str, client: Option<&Client>) -> Self {
        let defaults = client.and_then(|client| client.default_values.get(name));
        Self {
            own: name,
            all: all_name(name),
            defaults: defaults.cloned().unwrap_or_default(),
        }
    }

    /// A state from before the provider had defaults has only the resource's own entries.
    fn all_of<'a>(&self, object: &'a Value) -> &'a Value {
        Some(member(object, &self.all))
            .filter(|all| !all.is_null())
            .unwrap_or(member(object, self.own))
    }

    fn with(&self, mut object: Value, own: Value, all: Option<Value>) -> Value {
        if let Some(members) = object.as_object_mut() {
            members.insert(self.own.to_owned(), own);
            members.remove(&self.all);
            members.extend(all.map(|all| (self.all.clone(), all)));
        }
        object
    }

    fn declared_config(&self, config: &Value) -> Value {
        self.with(
            config.clone(),
            entries::merged(&self.defaults, member(config, self.own)),
            None,
        )
    }

    fn declared_state(&self, state: &Value) -> Value {
        self.with(state.clone(), self.all_of(state).clone(), None)
    }

    fn declared_plan(&self, plan: &Value) -> Value {
        self.with(plan.clone(), member(plan, &self.all).clone(), None)
    }

    /// Terraform's view of an object that was `known` before.
    pub(crate) fn presented(&self, declared: Value, known: &Value) -> Value {
        let all = member(&declared, self.own).clone();
        let own = entries::own(
            &all,
            &self.defaults,
            (member(known, self.own), self.all_of(known)),
        );
        self.with(declared, own, Some(all))
    }

    /// The same for the result of a write, which must match its `plan`.
    fn as_planned(&self, declared: Value, plan: &Value) -> Value {
        let (own, all) = (member(plan, self.own), member(&declared, self.own).clone());
        match own.is_wholly_known() {
            true => self.with(declared, own.clone(), Some(all)),
            false => self.presented(declared, plan),
        }
    }
}

struct WithDefaults {
    inner: Box<dyn Resource>,
    split: Split,
    /// Whether the resource's own entries are the server's while they are not configured.
    is_computed: bool,
}

/// Converts the recorded state also if the create is dropped after a timeout, or panics.
struct Creating<'a> {
    split: &'a Split,
    plan: &'a Value,
    response: &'a mut CreateResponse,
}

impl Drop for Creating<'_> {
    fn drop(&mut self) {
        if let Some(state) = self.response.state().cloned() {
            self.response
                .created(self.split.as_planned(state, self.plan));
        }
    }
}

#[async_trait]
impl Resource for WithDefaults {
    async fn validate(&self, request: ValidateRequest<'_>) -> Diagnostics {
        let config = self.split.declared_config(request.config);
        self.inner
            .validate(ValidateRequest {
                config: &config,
                ..request
            })
            .await
    }

    async fn modify_plan(&self, request: ModifyPlanRequest<'_>, response: &mut ModifyPlanResponse) {
        let split = &self.split;
        let (config, prior) = (
            split.declared_config(request.config),
            split.declared_state(request.prior),
        );
        let proposed = member(&response.plan, split.own).clone();
        let is_open = self.is_computed && member(request.config, split.own).is_null();
        let all = match member(&config, split.own) {
            _ if !is_open => entries::merged(&split.defaults, &proposed),
            Value::Null if proposed == *member(request.prior, split.own) => {
                member(&prior, split.own).clone()
            }
            Value::Null => proposed.clone(),
            defaults => defaults.clone(),
        };
        response.plan = split.with(take(&mut response.plan), all, None);
        let declared = ModifyPlanRequest {
            config: &config,
            prior: &prior,
            ..request
        };
        self.inner.modify_plan(declared, response).await;

        let all = member(&response.plan, split.own).clone();
        let own = match is_open && (prior.is_null() || all != *member(&prior, split.own)) {
            true => entries::own(&all, &split.defaults, (&Value::Null, &Value::Null)),
            false => proposed,
        };
        response.plan = split.with(take(&mut response.plan), own, Some(all));
    }

    fn time_limit(&self, operation: Operation) -> Option<Duration> {
        self.inner.time_limit(operation)
    }

    async fn create(&self, request: CreateRequest<'_>, response: &mut CreateResponse) {
        let split = &self.split;
        let (config, plan) = (
            split.declared_config(request.config),
            split.declared_plan(request.plan),
        );
        let creating = Creating {
            split,
            plan: request.plan,
            response,
        };
        let declared = CreateRequest {
            config: &config,
            plan: &plan,
            ..request
        };
        self.inner.create(declared, creating.response).await;
        drop(creating);
    }

    async fn read(&self, request: ReadRequest<'_>, response: &mut ReadResponse) {
        let prior = self.split.declared_state(request.prior);
        response.state = Some(prior.clone());
        self.inner
            .read(
                ReadRequest {
                    prior: &prior,
                    ..request
                },
                response,
            )
            .await;
        response.state = response
            .state
            .take()
            .map(|state| self.split.presented(state, request.prior));
    }

    async fn update(&self, request: UpdateRequest<'_>, response: &mut UpdateResponse) {
        let split = &self.split;
        let (config, plan) = (
            split.declared_config(request.config),
            split.declared_plan(request.plan),
        );
        let prior = split.declared_state(request.prior);
        // The presented prior state stays in `response` if the update is dropped or panics.
        let mut result = UpdateResponse {
            state: prior.clone(),
            private: response.private.clone(),
            identity: response.identity.clone(),
            diagnostics: Diagnostics::new(),
        };
        let declared = UpdateRequest {
            config: &config,
            plan: &plan,
            prior: &prior,
            ..request
        };
        self.inner.update(declared, &mut result).await;
        let state = take(&mut result.state);
        result.state = match result.diagnostics.has_errors() {
            true => split.presented(state, request.prior),
            false => split.as_planned(state, request.plan),
        };
        *response = result;
    }

    async fn delete(&self, request: DeleteRequest<'_>, response: &mut DeleteResponse) {
        let prior = self.split.declared_state(request.prior);
        self.inner
            .delete(
                DeleteRequest {
                    prior: &prior,
                    ..request
                },
                response,
            )
            .await;
    }

    async fn import_state(&self, request: ImportRequest<'_>, response: &mut ImportResponse) {
        response.state = self.split.declared_state(&response.state);
        self.inner.import_state(request, response).await;
        response.state = self
            .split
            .presented(take(&mut response.state), &Value::Null);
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
