//! Wraps a resource that has lists which Terraform sees as maps. Each RPC converts Terraform's values to lists in their
//! recorded order, calls the resource, converts the result back, and records its order.

use super::Maps;
use super::order::Order;
use crate::client::Client;
use crate::declaration;
use crate::resource::wrappers::forward;
use crate::value::at;
use crate::wire::identity;
use crate::wire::request::argument;
use async_trait::async_trait;
use std::collections::BTreeMap;
use std::mem::take;
use std::sync::{Arc, Mutex, MutexGuard, OnceLock, PoisonError};
use std::time::Duration;
use tfsdk::identity::IdentitySchema;
use tfsdk::resource::{
    CreateRequest, CreateResponse, DeleteRequest, DeleteResponse, ImportRequest, ImportResponse,
    ModifyPlanRequest, ModifyPlanResponse, MoveStateRequest, MoveStateResponse, ReadRequest,
    ReadResponse, ReconcileStateRequest, Resource, ResourceType, UpdateRequest, UpdateResponse,
    UpgradeIdentityRequest, UpgradeIdentityResponse, UpgradeStateRequest, UpgradeStateResponse,
    ValidateRequest,
};
use tfsdk::schema::Schema;
use tfsdk::timeouts::Operation;
use tfsdk::value::json::Json;
use tfsdk::{Diagnostics, PrivateState, Value};

/// Leaves a resource without such lists as it is.
pub(crate) struct WithMapsType {
    inner: Box<dyn ResourceType<Client>>,
    declaration: &'static declaration::Resource,
    /// Built on first use, since a run needs few of the types.
    shared: OnceLock<Arc<Shared>>,
}

/// The values that identify an object, as text.
type Identifiers = Vec<Option<String>>;

/// What the RPCs of one type share.
struct Shared {
    declaration: &'static declaration::Resource,
    maps: Maps,
    /// An upgrade cannot write the private state, so the order of its lists waits here for the read or plan that follows.
    upgraded: Mutex<BTreeMap<Identifiers, Order>>,
}

impl WithMapsType {
    pub(crate) fn new(
        inner: Box<dyn ResourceType<Client>>,
        declaration: &'static declaration::Resource,
    ) -> Self {
        Self {
            inner,
            declaration,
            shared: OnceLock::new(),
        }
    }

    fn shared(&self) -> &Arc<Shared> {
        self.shared.get_or_init(|| {
            Arc::new(Shared {
                declaration: self.declaration,
                maps: Maps::of(self.declaration.attributes),
                upgraded: Mutex::default(),
            })
        })
    }
}

impl ResourceType<Client> for WithMapsType {
    fn type_name(&self) -> &str {
        self.inner.type_name()
    }

    fn can_rebuild_schema(&self) -> bool {
        self.inner.can_rebuild_schema()
    }

    fn schema(&self) -> Schema {
        let mut schema = self.inner.schema();
        self.shared().maps.present_block(&mut schema.block);
        schema
    }

    fn identity_schema(&self) -> Option<IdentitySchema> {
        self.inner.identity_schema()
    }

    fn resource(&self, data: Option<Arc<Client>>) -> Box<dyn Resource> {
        let (inner, shared) = (self.inner.resource(data), self.shared().clone());
        match shared.maps.is_empty() {
            true => inner,
            false => Box::new(WithMaps { inner, shared }),
        }
    }
}

impl Shared {
    fn upgraded(&self) -> MutexGuard<'_, BTreeMap<Identifiers, Order>> {
        self.upgraded.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Notes the order of the state that an upgrade has returned as `json`.
    fn note_upgrade(&self, json: Option<&str>) {
        let Some(state) = json.and_then(|json| Json::parse(json).ok()) else {
            return;
        };
        let text = |address: &str| {
            let value = address
                .split('.')
                .try_fold(&state, |one, name| one.get(name));
            value?.scalar_text()
        };
        let identifiers = identity(self.declaration)
            .iter()
            .copied()
            .map(text)
            .collect();
        let order = Order::of_json(self.declaration.attributes, &state);
        self.upgraded().insert(identifiers, order);
    }

    /// The order of the lists of `prior`, which it also puts into `private`.
    fn order(&self, prior: &Value, private: &mut PrivateState) -> Order {
        let text = |address: &str| argument(at(prior, address));
        let identifiers: Identifiers = identity(self.declaration)
            .iter()
            .copied()
            .map(text)
            .collect();
        let upgraded = self.upgraded().remove(&identifiers).unwrap_or_default();
        let stored = Order::load(private);
        if stored.is_empty() && !upgraded.is_empty() {
            upgraded.save(private);
            return upgraded;
        }
        stored
    }

    /// The presented form of a new state, whose order goes into `private`.
    fn state(
        &self,
        declared: Value,
        private: &mut PrivateState,
        diagnostics: &mut Diagnostics,
    ) -> Value {
        let presented = self.maps.presented(declared);
        presented.order.save(private);
        presented.finish(diagnostics)
    }
}

struct WithMaps {
    inner: Box<dyn Resource>,
    shared: Arc<Shared>,
}

#[async_trait]
impl Resource for WithMaps {
    async fn validate(&self, request: ValidateRequest<'_>) -> Diagnostics {
        let maps = &self.shared.maps;
        let config = &maps.declared(request.config, &Order::default());
        let declared = ValidateRequest { config, ..request };
        let mut diagnostics = self.inner.validate(declared).await;
        maps.present_paths(&mut diagnostics, config);
        diagnostics
    }

    async fn modify_plan(&self, request: ModifyPlanRequest<'_>, response: &mut ModifyPlanResponse) {
        let maps = &self.shared.maps;
        // The plan of a replacement may have the private state of the old object.
        let order = match request.prior.is_null() {
            true => Order::default(),
            false => self.shared.order(request.prior, &mut response.private),
        };
        let [config, prior] = [request.config, request.prior].map(|one| maps.declared(one, &order));
        response.plan = maps.declared(&response.plan, &order);
        for path in &mut response.requires_replace {
            *path = maps.declared_path(path, &response.plan);
        }
        let declared = ModifyPlanRequest {
            config: &config,
            prior: &prior,
            ..request
        };
        self.inner.modify_plan(declared, response).await;

        for path in &mut response.requires_replace {
            *path = maps.presented_path(path, &response.plan);
        }
        maps.present_paths(&mut response.diagnostics, &response.plan);
        let plan = maps.presented(take(&mut response.plan));
        response.plan = plan.finish(&mut response.diagnostics);
    }

    fn time_limit(&self, operation: Operation) -> Option<Duration> {
        self.inner.time_limit(operation)
    }

    async fn create(&self, request: CreateRequest<'_>, response: &mut CreateResponse) {
        let (maps, sorted) = (&self.shared.maps, Order::default());
        let [config, plan] = [request.config, request.plan].map(|one| maps.declared(one, &sorted));
        let declared = CreateRequest {
            config: &config,
            plan: &plan,
            ..request
        };
        let present = |response: &mut CreateResponse| {
            maps.present_paths(&mut response.diagnostics, &plan);
            if let Some(state) = response.state().cloned() {
                let state =
                    (self.shared).state(state, &mut response.private, &mut response.diagnostics);
                response.created(state);
            }
        };
        forward::create_with(&*self.inner, declared, response, present).await;
    }

    async fn read(&self, request: ReadRequest<'_>, response: &mut ReadResponse) {
        let shared = &self.shared;
        let order = shared.order(request.prior, &mut response.private);
        let prior = &shared.maps.declared(request.prior, &order);
        response.state = Some(prior.clone());
        let declared = ReadRequest { prior, ..request };
        self.inner.read(declared, response).await;
        (shared.maps).present_paths(&mut response.diagnostics, prior);
        if let Some(state) = response.state.take() {
            response.state =
                Some(shared.state(state, &mut response.private, &mut response.diagnostics));
        }
    }

    async fn update(&self, request: UpdateRequest<'_>, response: &mut UpdateResponse) {
        let (shared, order) = (&self.shared, Order::load(&response.private));
        let [config, plan, prior] = [request.config, request.plan, request.prior]
            .map(|one| shared.maps.declared(one, &order));
        let declared = UpdateRequest {
            config: &config,
            plan: &plan,
            prior: &prior,
            ..request
        };
        let state = forward::update(&*self.inner, declared, response).await;
        (shared.maps).present_paths(&mut response.diagnostics, &plan);
        response.state = shared.state(state, &mut response.private, &mut response.diagnostics);
    }

    async fn delete(&self, request: DeleteRequest<'_>, response: &mut DeleteResponse) {
        let maps = &self.shared.maps;
        let prior = &maps.declared(request.prior, &Order::load(request.private));
        let declared = DeleteRequest { prior, ..request };
        self.inner.delete(declared, response).await;
        maps.present_paths(&mut response.diagnostics, prior);
    }

    fn after_failed_delete(&self, private: &mut PrivateState) {
        self.inner.after_failed_delete(private);
    }

    async fn import_state(&self, request: ImportRequest<'_>, response: &mut ImportResponse) {
        self.inner.import_state(request, response).await;
        let state = take(&mut response.state);
        response.state =
            (self.shared).state(state, &mut response.private, &mut response.diagnostics);
    }

    async fn upgrade_state(
        &self,
        request: UpgradeStateRequest<'_>,
        response: &mut UpgradeStateResponse,
    ) {
        self.inner.upgrade_state(request, response).await;
        self.shared.note_upgrade(response.json.as_deref());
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
        self.shared.note_upgrade(response.json.as_deref());
    }
}
