//! The steps around an update: it restores the configuration that the plan was made from, calls `resource::update`, and
//! completes the new state with the `timeouts` block and the resource identity.
//!
//! With `ignore_changes = [size]`, the plan has the prior `size`, but Terraform passes the apply the configured one. The
//! *outline* that the plan has saved lists the arguments that were set then. With the planned values, that gives the
//! configuration back, so the update leaves `size` alone.

use super::update_identity;
use crate::convergence::ignored::{self, Ignored};
use crate::resource::concurrency::siblings;
use crate::resource::plan::provider_defaults;
use crate::resource::state::applied;
use crate::resource::{RestResource, update, waiting};
use crate::schema::timeouts;
use tfsdk::resource::{UpdateRequest, UpdateResponse};

pub(super) async fn run(
    resource: &RestResource,
    request: UpdateRequest<'_>,
    response: &mut UpdateResponse,
) {
    let private_guard = resource
        .private
        .open(response, |response| &mut response.private);
    let response = &mut *private_guard.response;
    let timeouts_block = timeouts::given(resource.declaration, request.plan);
    let outline = resource.private.get().planned.take();
    let (config, ignored) = match outline {
        Some(outline) => {
            let attributes = resource.declaration.attributes;
            ignored::as_planned(attributes, &outline, request.config, request.plan)
        }
        None => (request.config.clone(), Ignored::new()),
    };
    let config = &config;
    let request = UpdateRequest { config, ..request };
    // An earlier release of the provider may have saved less in the private state than this one needs.
    applied::recall_applied(
        resource.declaration,
        &mut resource.private.get(),
        config,
        request.prior,
    );
    provider_defaults::note_configured_scopes(&resource.private, config);
    // The update replaces the memory, which marks an import. Later updates still need to know that the state may lack secrets.
    if resource.memory().is_imported() {
        resource.private.get().imported = true;
    }
    // A conflict may come from a parallel write of a related object, and the error then says so.
    let writing = siblings::begin_write(resource);
    match update::update_object(resource, request, ignored, response).await {
        Ok(()) => applied::note_applied(resource, config),
        Err(failure) => {
            let failure = siblings::blame_siblings(resource.declaration, writing, failure);
            resource.report("update", failure, &mut response.diagnostics);
        }
    }
    waiting::warn_of_unknown(resource, &mut response.diagnostics);
    if let Some(timeouts_block) = timeouts_block {
        timeouts::keep(&mut response.state, timeouts_block);
    }
    update_identity(
        resource.declaration,
        &response.state,
        &mut response.identity,
    );
}
