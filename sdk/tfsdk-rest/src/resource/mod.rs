//! Implements Terraform's RPCs for a managed resource (plan, create, read, update, delete, import) from its static
//! declaration. `layout` and `default_values` wrap [`RestResource`], so that the other modules see only declared
//! attributes. The *memory* is the part of the private state that records how the server rewrites values (see
//! `convergence`).
//!
//! | Guarantee | Where |
//! | --- | --- |
//! | A create takes over no other object, and verifies its id | `create`, `evidence` |
//! | An object leaves the state only on evidence that it is gone | `absence`, `in_list` |
//! | A deleted object that is still readable is waited for | `waiting::lingering` |
//! | No delete hits the object of another instance | `instances` |
//! | Every write is accepted, awaited and read back in the same way | `write::acceptance` |
//! | A request carries each planned change, or the plan or the apply says so | `write` |
//! | An update takes no value from the configuration that `ignore_changes` kept out of its plan | `convergence::ignored` |
//! | A value that only a failed or unechoed request had is sent again, or plans warn | `update::unconfirmed` |
//! | No write of a run undoes another to the same object | `shared_object` |
//! | A write preserves unconfigured and unreadable values | `update::keeping`, `update::aliases` |
//! | Only a proven change replaces an object | `plan`, `replacement`, `headers` |
//! | A shared list never reports a change or an absence | `from_list` |
//! | A request that switches a value is sent only while the server has another | `switches` |
//! | A list is complete, or an error | `exchange::elements` |
//! | A removed argument is cleared by no value that the plan did not show | `convergence::removal` |
//! | A value derived from a changed argument is not sent back | `convergence::followers` |
//! | A value that is not proven equal stays a diff, or warns in every plan | `convergence::comparison` |
//! | The memory learns only about values that a write has sent | `update::verify` |
//! | A state from another branch is upgraded or refused | `other_history` |
//! | A repair or a retry overwrites no secret silently, and raises no lowered flag | `update::resent_secrets`, `convergence::lowered` |
//! | A value that was not stored is sent again once, or reported | `settle`, `update::repair` |

mod absence;
mod applied;
mod create;
mod current;
pub(crate) mod default_values;
mod delete;
pub mod dry_run;
mod element;
mod etag;
mod evidence;
mod failed_status;
mod find;
mod foreign_secrets;
mod from_list;
mod headers;
mod identity;
mod identity_schema;
mod import;
mod in_list;
mod instances;
pub(crate) mod layout;
pub(crate) mod listing;
mod lock;
mod occupant;
mod options;
mod other_history;
mod owned;
mod plan;
mod presented;
mod provided;
mod read;
mod refusals;
mod replacement;
mod settle;
mod shared_object;
mod siblings;
mod similarities;
mod stopped;
mod switches;
mod system_keys;
mod then;
mod update;
mod upgrade;
mod versions;
mod waiting;
mod write;

pub(crate) use import::parse_template;
pub(crate) use upgrade::move_state;

use crate::client::Client;
use crate::convergence::ignored::{self, Ignored};
use crate::convergence::plan::is_idle;
use crate::convergence::{
    Memory, hide_added, make_configurable, presume_defaults, takeover, variants,
};
use crate::declaration;
use crate::exchange::siblings::Writing;
use crate::failure::Failure;
use crate::hooks::{self, Known};
use crate::private_state::{Private, Record};
use crate::schema::{self, timeouts};
use async_trait::async_trait;
use options::Options;
use std::sync::{Arc, Mutex, Weak};
use std::time::Duration;
use tfsdk::Value;
use tfsdk::identity::IdentitySchema;
use tfsdk::resource::{
    CreateRequest, CreateResponse, DeleteRequest, DeleteResponse, ImportRequest, ImportResponse,
    ModifyPlanRequest, ModifyPlanResponse, MoveStateRequest, MoveStateResponse, ReadRequest,
    ReadResponse, ReconcileStateRequest, Resource, ResourceType, UpdateRequest, UpdateResponse,
    UpgradeIdentityRequest, UpgradeIdentityResponse, UpgradeStateRequest, UpgradeStateResponse,
};
use tfsdk::schema::Schema;
use tfsdk::timeouts::Operation;

/// A managed resource type that is defined by a [`declaration::Resource`].
#[derive(Clone, Copy, Debug)]
pub struct RestResourceType {
    declaration: &'static declaration::Resource,
    options: Options,
}

impl RestResourceType {
    /// Creates the resource type from its declaration.
    pub fn new(declaration: &'static declaration::Resource) -> Self {
        Self::extended(declaration, &declaration::Extensions::new())
    }

    pub(crate) fn extended(
        declaration: &'static declaration::Resource,
        extensions: &declaration::Extensions,
    ) -> Self {
        Self {
            declaration,
            options: Options::of(declaration.type_name, extensions),
        }
    }

    fn instance(&self, client: Option<Arc<Client>>) -> RestResource {
        RestResource {
            options: self.options,
            ..RestResource::new(self.declaration, client)
        }
    }
}

impl ResourceType<Client> for RestResourceType {
    fn type_name(&self) -> &str {
        self.declaration.type_name
    }

    fn can_rebuild_schema(&self) -> bool {
        true
    }

    fn schema(&self) -> Schema {
        schema::of_resource(self.declaration)
    }

    fn identity_schema(&self) -> Option<IdentitySchema> {
        identity_schema::schema(self.declaration)
    }

    fn resource(&self, data: Option<Arc<Client>>) -> Box<dyn Resource> {
        Box::new(self.instance(data))
    }
}

/// Plans, creates, reads, updates, deletes and imports the objects of a [`RestResourceType`].
#[derive(Clone, Debug)]
pub struct RestResource {
    declaration: &'static declaration::Resource,
    client: Option<Arc<Client>>,
    /// Whether another provider may have written the state.
    has_predecessor: bool,
    options: Options,
    private: Private,
    writing: Arc<Mutex<Weak<Writing>>>,
}

impl RestResource {
    fn new(declaration: &'static declaration::Resource, client: Option<Arc<Client>>) -> Self {
        Self {
            declaration,
            client,
            has_predecessor: false,
            options: Options::default(),
            private: Private::default(),
            writing: Arc::default(),
        }
    }

    fn client(&self) -> Result<&Client, Failure> {
        self.client.as_deref().ok_or_else(|| {
            Failure::new(
                "The provider is not configured, so it cannot send requests to the API. This is \
                 a bug in the provider; report it to the provider's maintainer.",
            )
        })
    }

    /// Sets the resource identity from `state`, unless the state lacks its values.
    fn update_identity(&self, state: &Value, identity: &mut Value) {
        let current = identity_schema::of_state(self.declaration, state);
        if !current.is_null() {
            *identity = current;
        }
    }

    /// Moves values that nobody would configure from the state into the memory, so that they cause no diff. Runs after
    /// an import, and in the first read of a state that another provider wrote (`predecessor`).
    fn hide_inherited(&self, predecessor: Option<&Value>, state: &mut Value) {
        let (resource, mut record) = (self.declaration, self.private.get());
        if record.memory.is_imported() {
            let memory = Arc::make_mut(&mut record.memory);
            make_configurable(resource, memory, state);
            presume_defaults(resource, !self.is_keyed(), memory, state);
        } else if let Some(prior) = predecessor {
            let memory = Arc::make_mut(&mut record.memory);
            takeover::hide_filled(resource.attributes, memory, prior, state);
        }
    }

    /// The summary of a diagnostic, such as `Cannot create kiosk_drink`.
    fn cannot(&self, verb: &str) -> String {
        format!("Cannot {verb} {}", self.declaration.type_name)
    }
}

#[cfg(test)]
mod tests;

#[async_trait]
impl Resource for RestResource {
    async fn modify_plan(&self, request: ModifyPlanRequest<'_>, response: &mut ModifyPlanResponse) {
        let mut record = match response.plan.is_null() {
            true => Record::default(),
            false => Record::load(&response.private),
        };
        if response.plan.is_null()
            && let Err(failure) = self.check_destroy_allowed(request.prior)
        {
            failure.report(self.cannot("destroy"), &mut response.diagnostics);
        }
        let (attributes, config) = (self.declaration.attributes, request.config);
        let is_update = !request.prior.is_null() && !response.plan.is_null();
        if is_update {
            self.recall_applied(&mut record, config, request.prior);
        }
        let has_dropped = variants::drop_other_variants(attributes, config, &mut response.plan);
        if is_update && let Err(failure) = self.plan_update(&record, &request, response).await {
            failure.report(self.cannot("plan"), &mut response.diagnostics);
        }
        if let Err(failure) = self.plan_provided(&record, &request, response) {
            failure.report(self.cannot("plan"), &mut response.diagnostics);
        }
        self.plan_versions(&record, &request, response);
        self.plan_members(&record, &request, response);
        variants::drop_other_variants(attributes, config, &mut response.plan);
        // The engine takes the default of another variant for a change.
        let is_suspect = has_dropped && config.is_wholly_known();
        if is_suspect && is_idle(attributes, &record.memory, request.prior, &response.plan) {
            response.plan.clone_from(request.prior);
        }
        if let Err(failure) = hooks::planned(self.declaration, &request, response) {
            failure.report(self.cannot("plan"), &mut response.diagnostics);
        }
        if !self.declaration.binding.owns_listed.is_empty() {
            self.private.get().clone_from(&record);
            Box::pin(self.warn_of_foreign_secrets(&request, response)).await;
        }
        if is_update && response.requires_replace.is_empty() {
            self.warn_of_unapplied(&record, &request, response);
            self.warn_of_failed_status(request.prior, &mut response.diagnostics);
            if response.plan != *request.prior || !record.unconfirmed.is_empty() {
                self.private.get().clone_from(&record);
                self.check_planned_update(&request, response);
                self.check_planned_switches(&request, response);
            }
            if response.plan != *request.prior {
                let planned = Record {
                    planned: Some(ignored::outline(attributes, config)),
                    ..record.clone()
                };
                planned.save(&record, &mut response.private);
            }
        }
    }

    fn time_limit(&self, operation: Operation) -> Option<Duration> {
        timeouts::of(self.declaration.binding, operation)
    }

    async fn create(&self, request: CreateRequest<'_>, response: &mut CreateResponse) {
        let open = self.private.open(response, |one| &mut one.private);
        let response = &mut *open.response;
        // The plan of a replacement may have the private state of the old object.
        *self.private.get() = Record::default();
        self.note_unset_scopes(request.plan);
        let limits = timeouts::given(self.declaration, request.plan);
        let config = request.config;
        let writing = self.begin_write();
        match self.create_object(request, response).await {
            Ok(()) => {
                self.note_applied(config);
                self.private.get().created = true;
            }
            Err(failure) => {
                let failure = self.blame_siblings(writing, failure);
                let is_saved = response.state().is_some_and(|state| !state.is_null());
                let failure = if is_saved { failure.tainted() } else { failure };
                failure.report(self.cannot("create"), &mut response.diagnostics);
            }
        }
        if let Some((mut state, limits)) = response.state().cloned().zip(limits) {
            timeouts::keep(&mut state, limits);
            response.created(state);
        }
        if let Some(state) = response.state() {
            if let Some(client) = self.client.as_deref().filter(|_| !state.is_null()) {
                self.note_created(client, state);
            }
            response.identity = identity_schema::of_state(self.declaration, state);
        }
    }

    async fn read(&self, request: ReadRequest<'_>, response: &mut ReadResponse) {
        let limits = timeouts::given(self.declaration, request.prior);
        let open = self.private.open(response, |one| &mut one.private);
        let response = &mut *open.response;
        let (import_advice, prior) = (self.import_advice(), request.prior);
        let added = request.context.added_attributes();
        if self.private.get().is_being_imported() {
            self.note_unset_scopes(prior);
        }
        let takes_over = self.has_predecessor && self.private.get().is_foreign();
        match (self.refresh(request, response).await, import_advice) {
            (Err(failure), None) => failure.report(self.cannot("read"), &mut response.diagnostics),
            (Err(failure), Some(advice)) => {
                let failure = match failure.is_invalid_request() {
                    true => failure.advise(&advice),
                    false => failure,
                };
                failure.report(self.cannot("import"), &mut response.diagnostics);
            }
            (Ok(()), Some(advice)) if response.state.is_none() && self.resembles_lookup(prior) => {
                let text = "The API has no object with this ID, and it names no attribute before its colon.";
                Failure::new(text)
                    .and(&advice)
                    .report(self.cannot("import"), &mut response.diagnostics);
            }
            // Terraform adds an error of its own, which cannot name the format.
            (Ok(()), Some(advice)) if response.state.is_none() => response.diagnostics.warning(
                format!("No {} to import", self.declaration.type_name),
                format!("The API has no object with this ID. {advice}"),
            ),
            (Ok(()), _) => {}
        }
        if let Some(state) = &mut response.state {
            self.hide_inherited(takes_over.then_some(prior), state);
            if !added.is_empty() {
                self.note_untracked(added);
                let mut record = self.private.get();
                let memory = Arc::make_mut(&mut record.memory);
                hide_added(self.declaration.attributes, added, memory, prior, state);
            }
        }
        if let Some((state, limits)) = response.state.as_mut().zip(limits) {
            timeouts::keep(state, limits);
        }
        if let Some(state) = response.state.as_ref() {
            self.update_identity(state, &mut response.identity);
        }
    }

    async fn update(&self, request: UpdateRequest<'_>, response: &mut UpdateResponse) {
        let open = self.private.open(response, |one| &mut one.private);
        let response = &mut *open.response;
        let limits = timeouts::given(self.declaration, request.plan);
        let outline = self.private.get().planned.take();
        let (config, ignored) = match outline {
            Some(outline) => {
                let attributes = self.declaration.attributes;
                ignored::as_planned(attributes, &outline, request.config, request.plan)
            }
            None => (request.config.clone(), Ignored::new()),
        };
        let config = &config;
        let request = UpdateRequest { config, ..request };
        self.recall_applied(&mut self.private.get(), config, request.prior);
        self.note_configured_scopes(config);
        if self.memory().is_imported() {
            self.private.get().imported = true;
        }
        let writing = self.begin_write();
        match self.update_object(request, ignored, response).await {
            Ok(()) => self.note_applied(config),
            Err(failure) => self
                .blame_siblings(writing, failure)
                .report(self.cannot("update"), &mut response.diagnostics),
        }
        if let Some(limits) = limits {
            timeouts::keep(&mut response.state, limits);
        }
        self.update_identity(&response.state, &mut response.identity);
    }

    async fn delete(&self, request: DeleteRequest<'_>, response: &mut DeleteResponse) {
        *self.private.get() = Record::load(request.private);
        let known = Known::nothing().prior(request.prior);
        let writing = self.begin_write();
        match self.delete_object(request, response).await {
            Ok(()) => hooks::deleted(self.declaration, known, &mut response.diagnostics),
            Err(failure) => self
                .blame_siblings(writing, failure)
                .report(self.cannot("delete"), &mut response.diagnostics),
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

    async fn reconcile_state(
        &self,
        request: ReconcileStateRequest<'_>,
        response: &mut UpgradeStateResponse,
    ) {
        // Another provider's states have attributes of their own.
        if !self.has_predecessor {
            other_history::reconcile(self.declaration, &request, response);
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
        let open = self.private.open(response, |one| &mut one.private);
        let response = &mut *open.response;
        if let Err(failure) = self.import_object(request, response).await {
            failure.report(self.cannot("import"), &mut response.diagnostics);
        }
        self.private.get().memory = Memory::of_import().into();
        self.protect(&mut response.state);
        if let Some(limits) = timeouts::given(self.declaration, &Value::Null) {
            timeouts::keep(&mut response.state, limits);
        }
        self.update_identity(&response.state, &mut response.identity);
    }
}
