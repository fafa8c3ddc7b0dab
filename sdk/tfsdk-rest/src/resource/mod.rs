//! A managed resource: the life of one kind of object behind the API.

mod absence;
mod create;
mod delete;
mod echo;
mod element;
mod etag;
mod evidence;
mod find;
mod identity;
mod import;
pub(crate) mod layout;
pub(crate) mod listing;
mod lock;
mod members;
mod moved;
mod named;
mod occupant;
mod owned;
mod provided;
mod read;
mod replacement;
mod settle;
mod stopped;
mod system_keys;
mod then;
mod unreturned;
mod update;
mod upgrade;
mod versions;
mod waiting;

pub(crate) use absence::is_foreign;
pub(crate) use import::parse_template;
pub(crate) use upgrade::move_state;

use crate::client::Client;
use crate::convergence::{Memory, make_configurable, plan, presume_defaults, variants};
use crate::declaration;
use crate::exchange::tag::Tag;
use crate::failure::Failure;
use crate::hooks::{self, Known};
use crate::schema::{self, timeouts};
use crate::value::put;
use async_trait::async_trait;
use std::sync::{Arc, Mutex};
use std::time::Duration;
use tfsdk::identity::IdentitySchema;
use tfsdk::resource::{
    CreateRequest, CreateResponse, DeleteRequest, DeleteResponse, ImportRequest, ImportResponse,
    ModifyPlanRequest, ModifyPlanResponse, MoveStateRequest, MoveStateResponse, ReadRequest,
    ReadResponse, Resource, ResourceType, UpdateRequest, UpdateResponse, UpgradeIdentityRequest,
    UpgradeIdentityResponse, UpgradeStateRequest, UpgradeStateResponse,
};
use tfsdk::schema::Schema;
use tfsdk::timeouts::Operation;
use tfsdk::{AttributePath, Value};

/// A managed resource type that is defined by a [`declaration::Resource`].
#[derive(Clone, Copy, Debug)]
pub struct RestResourceType {
    declaration: &'static declaration::Resource,
}

impl RestResourceType {
    /// Creates the resource type from its declaration.
    pub fn new(declaration: &'static declaration::Resource) -> Self {
        Self { declaration }
    }
}

impl ResourceType<Client> for RestResourceType {
    fn type_name(&self) -> &str {
        self.declaration.type_name
    }

    fn schema(&self) -> Schema {
        schema::of_resource(self.declaration)
    }

    fn identity_schema(&self) -> Option<IdentitySchema> {
        named::schema(self.declaration)
    }

    fn resource(&self, data: Option<Arc<Client>>) -> Box<dyn Resource> {
        Box::new(RestResource {
            declaration: self.declaration,
            client: data,
            tag: Tag::default(),
            memory: Arc::default(),
        })
    }
}

/// Plans, creates, reads, updates, deletes and imports the objects of a [`RestResourceType`].
#[derive(Clone, Debug)]
pub struct RestResource {
    declaration: &'static declaration::Resource,
    client: Option<Arc<Client>>,
    /// The version of the object that one call is about.
    tag: Tag,
    memory: Arc<Mutex<Arc<Memory>>>,
}

impl RestResource {
    fn client(&self) -> Result<&Client, Failure> {
        self.client.as_deref().ok_or_else(|| {
            Failure::new(
                "The provider is not configured, so it cannot send requests to the API. This is \
                 a bug in the provider; report it to the provider's maintainer.",
            )
        })
    }

    /// Keeps the identity as it was where the state does not tell another.
    fn identify(&self, state: &Value, identity: &mut Value) {
        let told = named::of_state(self.declaration, state);
        if !told.is_null() {
            *identity = told;
        }
    }

    fn plan_update(&self, request: &ModifyPlanRequest<'_>, response: &mut ModifyPlanResponse) {
        let (attributes, memory) = (self.declaration.attributes, Memory::load(&response.private));
        let objects = [request.config, request.prior];
        replacement::spare_unchanged(self.declaration, &memory, request, response);
        plan::reset_removed(attributes, &memory, objects, &mut response.plan);
        for name in plan::removed_create_only(attributes, &memory, objects) {
            put(&mut response.plan, name, Value::unknown());
            response
                .requires_replace
                .push(AttributePath::root().attribute(name));
        }
        plan::predict_computed(self.declaration, objects, &mut response.plan);
    }

    /// `Cannot create kiosk_drink`
    fn cannot(&self, verb: &str) -> String {
        format!("Cannot {verb} {}", self.declaration.type_name)
    }
}

#[cfg(test)]
mod tests;

#[async_trait]
impl Resource for RestResource {
    async fn modify_plan(&self, request: ModifyPlanRequest<'_>, response: &mut ModifyPlanResponse) {
        if response.plan.is_null()
            && let Err(failure) = self.may_be_destroyed(request.prior)
        {
            failure.report(self.cannot("destroy"), &mut response.diagnostics);
        }
        if !request.prior.is_null() && !response.plan.is_null() {
            self.plan_update(&request, response);
        }
        if let Err(failure) = self.plan_provided(&request, response) {
            failure.report(self.cannot("plan"), &mut response.diagnostics);
        }
        versions::count(self.declaration, &request, response);
        let attributes = self.declaration.attributes;
        variants::drop_other_variants(attributes, request.config, &mut response.plan);
        if let Err(failure) = hooks::planned(self.declaration, &request, response) {
            failure.report(self.cannot("plan"), &mut response.diagnostics);
        }
    }

    fn time_limit(&self, operation: Operation) -> Option<Duration> {
        timeouts::of(self.declaration.binding, operation)
    }

    async fn create(&self, request: CreateRequest<'_>, response: &mut CreateResponse) {
        let binding = self.declaration.binding;
        let limits = timeouts::given(self.declaration, request.plan);
        let config = request.config;
        match self.create_object(request, response).await {
            Ok(()) => {
                versions::remember(self.declaration, config, &mut response.private);
                unreturned::note_created(self.declaration, config, &mut response.private);
            }
            Err(failure) => {
                let is_saved = response.state().is_some_and(|state| !state.is_null());
                let failure = if is_saved { failure.tainted() } else { failure };
                failure.report(self.cannot("create"), &mut response.diagnostics);
            }
        }
        if let Some((mut state, limits)) = response.state().cloned().zip(limits) {
            timeouts::keep(&mut state, limits);
            response.created(state);
        }
        self.tag.keep(binding, &mut response.private);
        if let Some(state) = response.state() {
            response.identity = named::of_state(self.declaration, state);
        }
    }

    async fn read(&self, request: ReadRequest<'_>, response: &mut ReadResponse) {
        let limits = timeouts::given(self.declaration, request.prior);
        self.use_memory(Memory::load(&response.private));
        let import_advice = self.import_advice(&response.private);
        match (self.refresh(request, response).await, import_advice) {
            (Err(failure), None) => failure.report(self.cannot("read"), &mut response.diagnostics),
            (Err(failure), Some(advice)) => {
                let failure = match failure.is_invalid_request() {
                    true => failure.advise(&advice),
                    false => failure,
                };
                failure.report(self.cannot("import"), &mut response.diagnostics);
            }
            // Terraform adds an error of its own, which cannot name the format.
            (Ok(()), Some(advice)) if response.state.is_none() => response.diagnostics.warning(
                format!("No {} to import", self.declaration.type_name),
                format!("The API has no object with this ID. {advice}"),
            ),
            (Ok(()), _) => {}
        }
        if let Some(state) = response
            .state
            .as_mut()
            .filter(|_| self.memory().is_imported())
        {
            let mut memory = Memory::clone(&self.memory());
            make_configurable(self.declaration, &mut memory, state);
            presume_defaults(self.declaration, !self.is_keyed(), &mut memory, state);
            memory.save(&mut response.private);
        }
        self.tag
            .keep(self.declaration.binding, &mut response.private);
        if let Some((state, limits)) = response.state.as_mut().zip(limits) {
            timeouts::keep(state, limits);
        }
        if let Some(state) = response.state.as_ref() {
            self.identify(state, &mut response.identity);
        }
    }

    async fn update(&self, request: UpdateRequest<'_>, response: &mut UpdateResponse) {
        let binding = self.declaration.binding;
        self.tag.recall(binding, &response.private);
        self.use_memory(Memory::load(&response.private));
        let limits = timeouts::given(self.declaration, request.plan);
        let config = request.config;
        match self.update_object(request, response).await {
            Ok(()) => versions::remember(self.declaration, config, &mut response.private),
            Err(failure) => failure.report(self.cannot("update"), &mut response.diagnostics),
        }
        self.tag.keep(binding, &mut response.private);
        if let Some(limits) = limits {
            timeouts::keep(&mut response.state, limits);
        }
        self.identify(&response.state, &mut response.identity);
    }

    async fn delete(&self, request: DeleteRequest<'_>, response: &mut DeleteResponse) {
        self.tag.recall(self.declaration.binding, request.private);
        self.use_memory(Memory::load(request.private));
        let known = Known::nothing().prior(request.prior);
        match self.delete_object(request, response).await {
            Ok(()) => hooks::deleted(self.declaration, known, &mut response.diagnostics),
            Err(failure) => failure.report(self.cannot("delete"), &mut response.diagnostics),
        }
    }

    async fn upgrade_state(
        &self,
        request: UpgradeStateRequest<'_>,
        response: &mut UpgradeStateResponse,
    ) {
        let from = request.version;
        let next = |stored| upgrade::between(self.declaration, stored, from, from + 1);
        match request.tree().and_then(next) {
            Ok(json) => response.json = Some(json),
            Err(diagnostics) => response.diagnostics.extend(diagnostics),
        }
    }

    async fn upgrade_identity(
        &self,
        request: UpgradeIdentityRequest<'_>,
        response: &mut UpgradeIdentityResponse,
    ) {
        let from = request.version;
        let next = |stored| upgrade::between(self.declaration, stored, from, from + 1);
        match request.tree().and_then(next) {
            Ok(json) => response.json = Some(json),
            Err(diagnostics) => response.diagnostics.extend(diagnostics),
        }
    }

    async fn move_state(&self, request: MoveStateRequest<'_>, response: &mut MoveStateResponse) {
        upgrade::move_state(self.declaration, false, &request, response);
    }

    async fn import_state(&self, request: ImportRequest<'_>, response: &mut ImportResponse) {
        if let Err(failure) = self.import_object(request, response).await {
            failure.report(self.cannot("import"), &mut response.diagnostics);
        }
        Memory::of_import().save(&mut response.private);
        self.protect(&mut response.state);
        if let Some(limits) = timeouts::given(self.declaration, &Value::Null) {
            timeouts::keep(&mut response.state, limits);
        }
        self.identify(&response.state, &mut response.identity);
    }
}
