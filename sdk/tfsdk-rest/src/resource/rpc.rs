//! Terraform's RPCs for a managed resource. Each loads the private state, calls the module of its operation, and turns a
//! [`Failure`] into a diagnostic such as `Cannot create kiosk_drink`.

use super::concurrency::siblings;
use super::identity::{self, instances};
use super::lookup::occupant;
use super::ownership::foreign_secrets;
use super::plan::{self, failed_status, provider_defaults, write_only_versions};
use super::state::{applied, other_history, upgrade};
use super::{RestResource, create, delete, import, members, read, switches, update, write};
use crate::convergence::ignored::{self, Ignored};
use crate::convergence::plan::is_idle;
use crate::convergence::{
    Memory, hide_added, make_configurable, presume_defaults, takeover, variants,
};
use crate::declaration::Resource;
use crate::failure::Failure;
use crate::hooks::{self, Known};
use crate::private_state::Record;
use crate::schema::timeouts;
use async_trait::async_trait;
use std::sync::Arc;
use std::time::Duration;
use tfsdk::Value;
use tfsdk::resource::{
    CreateRequest, CreateResponse, DeleteRequest, DeleteResponse, ImportRequest, ImportResponse,
    ModifyPlanRequest, ModifyPlanResponse, MoveStateRequest, MoveStateResponse, ReadRequest,
    ReadResponse, ReconcileStateRequest, UpdateRequest, UpdateResponse, UpgradeIdentityRequest,
    UpgradeIdentityResponse, UpgradeStateRequest, UpgradeStateResponse,
};
use tfsdk::timeouts::Operation;

#[async_trait]
impl tfsdk::resource::Resource for RestResource {
    async fn modify_plan(&self, request: ModifyPlanRequest<'_>, response: &mut ModifyPlanResponse) {
        let mut record = match response.plan.is_null() {
            true => Record::default(),
            false => Record::load(&response.private),
        };
        if response.plan.is_null()
            && let Err(failure) = delete::check_destroy_allowed(self.declaration, request.prior)
        {
            failure.report(self.cannot("destroy"), &mut response.diagnostics);
        }
        let (attributes, config) = (self.declaration.attributes, request.config);
        let is_update = !request.prior.is_null() && !response.plan.is_null();
        if is_update {
            applied::recall_applied(self.declaration, &mut record, config, request.prior);
        }
        let has_dropped = variants::drop_other_variants(attributes, config, &mut response.plan);
        if is_update
            && let Err(failure) = plan::plan_update(self, &record, &request, response).await
        {
            failure.report(self.cannot("plan"), &mut response.diagnostics);
        }
        if let Err(failure) = provider_defaults::plan_provided(self, &record, &request, response) {
            failure.report(self.cannot("plan"), &mut response.diagnostics);
        }
        write_only_versions::plan_versions(self, &record, &request, response);
        members::plan::plan_members(self.declaration, &record, &request, response);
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
            Box::pin(foreign_secrets::warn_of_foreign_secrets(
                self, &request, response,
            ))
            .await;
        }
        if is_update && response.requires_replace.is_empty() {
            plan::warn_of_unapplied(self.declaration, &record, &request, response);
            failed_status::warn_of_failed_status(
                self.declaration,
                request.prior,
                &mut response.diagnostics,
            );
            if response.plan != *request.prior || !record.unconfirmed.is_empty() {
                self.private.get().clone_from(&record);
                write::check::check_planned_update(self, &request, response);
                switches::plan::check_planned_switches(self, &request, response);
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
        provider_defaults::note_unset_scopes(self, request.plan);
        let limits = timeouts::given(self.declaration, request.plan);
        let config = request.config;
        let writing = siblings::begin_write(self);
        match create::create_object(self, request, response).await {
            Ok(()) => {
                applied::note_applied(self, config);
                self.private.get().created = true;
            }
            Err(failure) => {
                let failure = siblings::blame_siblings(self.declaration, writing, failure);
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
                instances::note_created(self, client, state);
            }
            response.identity = identity::schema::of_state(self.declaration, state);
        }
    }

    async fn read(&self, request: ReadRequest<'_>, response: &mut ReadResponse) {
        let limits = timeouts::given(self.declaration, request.prior);
        let open = self.private.open(response, |one| &mut one.private);
        let response = &mut *open.response;
        let (import_advice, prior) = (import::import_advice(self), request.prior);
        let added = request.context.added_attributes();
        if self.private.get().is_being_imported() {
            provider_defaults::note_unset_scopes(self, prior);
        }
        let takes_over = self.has_predecessor && self.private.get().is_foreign();
        match (read::refresh(self, request, response).await, import_advice) {
            (Err(failure), None) => failure.report(self.cannot("read"), &mut response.diagnostics),
            (Err(failure), Some(advice)) => {
                let failure = match failure.is_invalid_request() {
                    true => failure.advise(&advice),
                    false => failure,
                };
                failure.report(self.cannot("import"), &mut response.diagnostics);
            }
            (Ok(()), Some(advice))
                if response.state.is_none() && import::lookup::resembles_lookup(self, prior) =>
            {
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
            hide_inherited(self, takes_over.then_some(prior), state);
            if !added.is_empty() {
                applied::note_untracked(self, added);
                let mut record = self.private.get();
                let memory = Arc::make_mut(&mut record.memory);
                hide_added(self.declaration.attributes, added, memory, prior, state);
            }
        }
        if let Some((state, limits)) = response.state.as_mut().zip(limits) {
            timeouts::keep(state, limits);
        }
        if let Some(state) = response.state.as_ref() {
            update_identity(self.declaration, state, &mut response.identity);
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
        applied::recall_applied(
            self.declaration,
            &mut self.private.get(),
            config,
            request.prior,
        );
        provider_defaults::note_configured_scopes(&self.private, config);
        if self.memory().is_imported() {
            self.private.get().imported = true;
        }
        let writing = siblings::begin_write(self);
        match update::update_object(self, request, ignored, response).await {
            Ok(()) => applied::note_applied(self, config),
            Err(failure) => siblings::blame_siblings(self.declaration, writing, failure)
                .report(self.cannot("update"), &mut response.diagnostics),
        }
        if let Some(limits) = limits {
            timeouts::keep(&mut response.state, limits);
        }
        update_identity(self.declaration, &response.state, &mut response.identity);
    }

    async fn delete(&self, request: DeleteRequest<'_>, response: &mut DeleteResponse) {
        *self.private.get() = Record::load(request.private);
        let known = Known::nothing().prior(request.prior);
        let writing = siblings::begin_write(self);
        match delete::delete_object(self, request, response).await {
            Ok(()) => hooks::deleted(self.declaration, known, &mut response.diagnostics),
            Err(failure) => siblings::blame_siblings(self.declaration, writing, failure)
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
        if let Err(failure) = import::import_object(self, request, response).await {
            failure.report(self.cannot("import"), &mut response.diagnostics);
        }
        self.private.get().memory = Memory::of_import().into();
        delete::protect(self.declaration, &mut response.state);
        if let Some(limits) = timeouts::given(self.declaration, &Value::Null) {
            timeouts::keep(&mut response.state, limits);
        }
        update_identity(self.declaration, &response.state, &mut response.identity);
    }
}

/// Sets the resource identity from `state`, unless the state lacks its values.
fn update_identity(declaration: &'static Resource, state: &Value, identity: &mut Value) {
    let current = identity::schema::of_state(declaration, state);
    if !current.is_null() {
        *identity = current;
    }
}

/// Moves values that nobody would configure from the state into the memory, so that they cause no diff. Runs after
/// an import, and in the first read of a state that another provider wrote (`predecessor`).
fn hide_inherited(resource: &RestResource, predecessor: Option<&Value>, state: &mut Value) {
    let declaration = resource.declaration;
    let mut record = resource.private.get();
    if record.memory.is_imported() {
        let memory = Arc::make_mut(&mut record.memory);
        make_configurable(declaration, memory, state);
        presume_defaults(
            declaration,
            !occupant::is_keyed(resource.declaration),
            memory,
            state,
        );
    } else if let Some(prior) = predecessor {
        let memory = Arc::make_mut(&mut record.memory);
        takeover::hide_filled(declaration.attributes, memory, prior, state);
    }
}
