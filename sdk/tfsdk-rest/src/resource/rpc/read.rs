//! The steps around a read: it calls `resource::read`, explains a failed import, and hides the values that would give a diff
//! although nobody has changed anything.
//!
//! | First read after | Hidden from the state |
//! | --- | --- |
//! | an import | values that nobody would configure, such as the server's defaults |
//! | a change from another provider to this one | values that the server has filled in, and the old state lacks |
//! | an upgrade of the provider | the values of new attributes |
//!
//! Hidden values go into the *memory*, a part of the private state, so that later reads recognise them.

use super::update_identity;
use crate::convergence::{hide_added, make_configurable, record_imported_defaults, takeover};
use crate::failure::{Failure, Warning};
use crate::resource::lookup::occupant;
use crate::resource::plan::{canonical_forms, half_made, provider_defaults};
use crate::resource::state::applied;
use crate::resource::{RestResource, import, read, waiting};
use crate::schema::timeouts;
use std::sync::Arc;
use tfsdk::resource::{ReadRequest, ReadResponse};
use tfsdk::{Context, Value};

pub(super) async fn run(
    resource: &RestResource,
    request: ReadRequest<'_>,
    response: &mut ReadResponse,
) {
    let timeouts_block = timeouts::given(resource.declaration, request.prior);
    let private_guard = resource
        .private
        .open(response, |response| &mut response.private);
    let response = &mut *private_guard.response;
    // There is advice only in the first read after an import.
    let (import_advice, prior) = (import::import_advice(resource), request.prior);
    let context = request.context;
    if resource.private.get().is_being_imported() {
        // Later plans must not add a provider default, such as `project`, that the object was imported without.
        provider_defaults::note_unset_scopes(resource, prior);
    }
    // The predecessor is the provider that this one replaces.
    let is_from_predecessor = resource.has_predecessor && resource.private.get().is_foreign();

    let outcome = read::refresh(resource, request, response).await;
    waiting::warn_of_unknown(resource, &mut response.diagnostics);
    if let Some(advice) = import_advice {
        report_import(resource, outcome, &advice, prior, response);
    } else if let Err(failure) = outcome {
        failure.report(resource.cannot("read"), &mut response.diagnostics);
    }

    let Some(state) = &mut response.state else {
        return;
    };
    let predecessor_state = is_from_predecessor.then_some(prior);
    hide_inherited(resource, predecessor_state, state);
    hide_new_attributes(resource, context, prior, state);
    if resource.private.get().needs_replacement() {
        half_made::prepare_state(resource.declaration, state);
    }
    if let Some(timeouts_block) = timeouts_block {
        timeouts::keep(state, timeouts_block);
    }
    canonical_forms::note_refresh(resource, state);
    update_identity(resource.declaration, state, &mut response.identity);
}

/// Adds `advice`, which names the formats of the import ID, if the read after an import has failed or found nothing.
fn report_import(
    resource: &RestResource,
    outcome: Result<(), Failure>,
    advice: &str,
    imported: &Value,
    response: &mut ReadResponse,
) {
    let failure = match outcome {
        Err(failure) if failure.is_invalid_request() => failure.advise(advice),
        Err(failure) => failure,
        Ok(()) if response.state.is_some() => return,
        // An ID such as `nmae:tea` was probably meant as the lookup `name:tea`.
        Ok(()) if import::lookup_advice::resembles_lookup(resource, imported) => {
            let text =
                "The API has no object with this ID, and it names no attribute before its colon.";
            Failure::new(text).and(advice)
        }
        // Terraform adds an error of its own, which cannot name the format.
        Ok(()) => {
            return Warning::Gone.report(
                format!("No {} to import", resource.declaration.type_name),
                format!("The API has no object with this ID. {advice}"),
                &mut response.diagnostics,
            );
        }
    };
    failure.report(resource.cannot("import"), &mut response.diagnostics);
}

/// Moves the values of the attributes that were added to the schema from `state` into the memory.
fn hide_new_attributes(
    resource: &RestResource,
    context: &Context,
    prior: &Value,
    state: &mut Value,
) {
    let added = context.added_attributes();
    if added.is_empty() {
        return;
    }
    applied::note_untracked(resource, added, context.former_state());
    let mut record = resource.private.get();
    let memory = Arc::make_mut(&mut record.memory);
    hide_added(resource.declaration.attributes, added, memory, prior, state);
}

/// Moves values that nobody would configure from the state into the memory, so that they cause no diff. Runs after
/// an import, and in the first read of a state that another provider wrote (`predecessor_state`).
fn hide_inherited(resource: &RestResource, predecessor_state: Option<&Value>, state: &mut Value) {
    let declaration = resource.declaration;
    let mut record = resource.private.get();
    if record.memory.is_imported() {
        let memory = Arc::make_mut(&mut record.memory);
        make_configurable(declaration, memory, state);
        let is_singleton = !occupant::is_keyed(declaration);
        record_imported_defaults(declaration, is_singleton, memory, state);
    } else if let Some(prior) = predecessor_state {
        let memory = Arc::make_mut(&mut record.memory);
        takeover::hide_filled(declaration.attributes, memory, prior, state);
    }
}
