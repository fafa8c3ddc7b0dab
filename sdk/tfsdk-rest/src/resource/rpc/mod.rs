//! Terraform's RPCs for a managed resource. Each loads the private state, calls the module of its operation, and turns a
//! [`Failure`] into a diagnostic such as `Cannot create kiosk_drink`.
//!
//! `private.open` loads the private state, and saves it into the response when its guard is dropped, so also after a timeout.
//!
//! | RPC | Steps |
//! | --- | --- |
//! | `PlanResourceChange` | `plan` |
//! | `ApplyResourceChange` | `create`, `update`; the delete is here |
//! | `ReadResource` | `read` |
//! | Validation, import, upgrade and move | here |

mod create;
mod plan;
mod read;
mod update;

use super::concurrency::siblings;
use super::state::{other_history, upgrade};
use super::{RestResource, delete, identity, import, waiting};
use crate::convergence::Memory;
use crate::declaration::Resource;
use crate::hooks::{self, Known};
use crate::private_state::Record;
use crate::schema::timeouts;
use async_trait::async_trait;
use std::time::Duration;
use tfsdk::resource::{
    CreateRequest, CreateResponse, DeleteRequest, DeleteResponse, ImportRequest, ImportResponse,
    ModifyPlanRequest, ModifyPlanResponse, MoveStateRequest, MoveStateResponse, ReadRequest,
    ReadResponse, ReconcileStateRequest, UpdateRequest, UpdateResponse, UpgradeIdentityRequest,
    UpgradeIdentityResponse, UpgradeStateRequest, UpgradeStateResponse, ValidateRequest,
};
use tfsdk::timeouts::Operation;
use tfsdk::{Diagnostics, PrivateState, Value};

#[async_trait]
impl tfsdk::resource::Resource for RestResource {
    async fn validate(&self, request: ValidateRequest<'_>) -> Diagnostics {
        hooks::check_constraints(self.declaration, request.config)
    }

    async fn modify_plan(&self, request: ModifyPlanRequest<'_>, response: &mut ModifyPlanResponse) {
        plan::run(self, &request, response).await;
    }

    fn time_limit(&self, operation: Operation) -> Option<Duration> {
        timeouts::of(self.declaration.binding, operation)
    }

    async fn create(&self, request: CreateRequest<'_>, response: &mut CreateResponse) {
        create::run(self, request, response).await;
    }

    async fn read(&self, request: ReadRequest<'_>, response: &mut ReadResponse) {
        read::run(self, request, response).await;
    }

    async fn update(&self, request: UpdateRequest<'_>, response: &mut UpdateResponse) {
        update::run(self, request, response).await;
    }

    async fn delete(&self, request: DeleteRequest<'_>, response: &mut DeleteResponse) {
        *self.private.get() = Record::load(request.private);
        let prior = request.prior;
        let known = Known::nothing().prior(prior);
        // A conflict may come from a parallel write of a related object, and the error then says so.
        let writing = siblings::begin_write(self);
        match delete::delete_object(self, request, response).await {
            Ok(()) => {
                identity::instances::note_destroyed(self, prior);
                hooks::deleted(self.declaration, known, &mut response.diagnostics);
            }
            Err(failure) => {
                let failure = siblings::blame_siblings(self.declaration, writing, failure);
                self.report("delete", failure, &mut response.diagnostics);
            }
        }
        waiting::warn_of_unknown(self, &mut response.diagnostics);
    }

    fn after_failed_delete(&self, private: &mut PrivateState) {
        let (loaded, current) = (Record::load(private), self.private.get().clone());
        let record = Record {
            underway: current.underway,
            is_half_deleted: current.is_half_deleted,
            is_half_made: current.is_half_made,
            ..loaded.clone()
        };
        record.save(&loaded, private);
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
        // This is called if a state's attributes do not match the schema. That is expected if this provider replaces
        // another (its predecessor), and otherwise a sign that the state comes from another source branch.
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
        // A resource with a predecessor is wrapped by `wrappers::layout`, which handles this RPC itself.
        let has_predecessor = false;
        upgrade::move_state(self.declaration, has_predecessor, &request, response);
    }

    async fn import_state(&self, request: ImportRequest<'_>, response: &mut ImportResponse) {
        let private_guard = self
            .private
            .open(response, |response| &mut response.private);
        let response = &mut *private_guard.response;
        if let Err(failure) = import::import_object(self, request, response).await {
            failure.report(self.cannot("import"), &mut response.diagnostics);
        }
        // Later reads and plans must know that no configuration has produced this state.
        self.private.get().memory = Memory::of_import().into();
        delete::protect(self.declaration, &mut response.state);
        // An import has no configuration, so the `timeouts` block is unset.
        if let Some(timeouts_block) = timeouts::given(self.declaration, &Value::Null) {
            timeouts::keep(&mut response.state, timeouts_block);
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
