//! Handles a create or update that Ctrl-C ends early. The next run can resume a wait and read the object, but has no
//! configuration to build requests from. So the write fails only if some of its requests were not sent yet.
//!
//! | Interrupted | Result |
//! | --- | --- |
//! | While waiting, after the last request | A warning. The state has the planned values |
//! | A create, before a follow-up request | An error. The object is saved as tainted, without the unsent values |
//! | An update, before a follow-up request | An error that names the unsent requests |

use super::settle;
use crate::convergence::findings::Significance;
use crate::convergence::{Memory, WriteValues, compare_first_write};
use crate::failure::{Failure, Warning};
use crate::resource::members::{self, PendingMembers};
use crate::resource::write::{self, FollowUp};
use crate::resource::{RestResource, identity};
use crate::value::{member, put};
use crate::wire::request::Content;
use crate::wire::response::Decoded;
use std::sync::Arc;
use tfsdk::resource::CreateResponse;
use tfsdk::{Diagnostics, Value};

/// Saves in the *memory*, a part of the private state, how the server has rewritten values of a new object (`Web` as `web`),
/// so that they cause no diff. There was no read, so the evidence is `last_response`, completed from `state`.
pub(crate) fn learn_from_last_response(
    resource: &RestResource,
    content: Content<'_>,
    state: &Value,
    last_response: Option<&Decoded>,
) {
    let declaration = resource.declaration;
    let (attributes, mut stored) = (declaration.attributes, state.clone());
    let returned = last_response.map_or(&Value::Null, |response| &response.value);
    for name in attributes.iter().map(|attribute| attribute.name) {
        if !member(returned, name).is_null() {
            put(&mut stored, name, member(returned, name).clone());
        }
    }
    identity::keep_identity(declaration, &mut stored, state);
    let stored = settle::managed_part(resource, state, stored);
    let values = WriteValues {
        config: content.config,
        plan: content.plan,
        prior: content.prior,
        stored: &stored,
    };
    let compared = compare_first_write(attributes, values);
    // A value that is only similar may mean something else, and nothing has reported it. So nothing is learned then,
    // and the next plan shows the difference.
    let mut similar = compared.similar.iter();
    let is_harmless = similar.all(|difference| difference.significance == Significance::Harmless);
    let mut memory = if is_harmless {
        compared.learned
    } else {
        Memory::default()
    };
    // The next read and write must allow for changes that no read has shown.
    memory.mark_missed_write();
    resource.private.get().memory = memory.into();
}

/// Warns that the object was `done` ("created" or "updated") but not read back.
pub(crate) fn warn_of_unconfirmed(
    resource: &RestResource,
    done: &str,
    diagnostics: &mut Diagnostics,
) {
    Arc::make_mut(&mut resource.private.get().memory).mark_missed_write();
    let type_name = resource.declaration.type_name;
    Warning::Interrupted.report(
        format!("{type_name} was {done}, but not read back"),
        "Terraform was interrupted after the API had accepted every request. The state has the \
         planned values, and the next plan reads the object and shows any difference.",
        diagnostics,
    );
}

/// Fails, so that the object is tainted, if requests were still to follow the create.
pub(crate) fn fail_if_create_incomplete(
    resource: &RestResource,
    config: &Value,
    mut state: Value,
    response: &mut CreateResponse,
) -> Result<(), Failure> {
    let due = write::create_follow_ups(resource, config);
    let members = members::members_after_create(resource.declaration, config);
    if due.is_empty() && !members.is_due() {
        return Ok(());
    }
    // The state must not have the values that the unsent requests would have set.
    let no_prior_state = &Value::Null;
    write::undo(resource.declaration, &due, no_prior_state, &mut state);
    members.keep_in(&mut state);
    response.created(state);
    Err(Failure::new(
        "Terraform was interrupted before the provider sent the requests that complete the \
         new object.",
    ))
}

/// Fails if requests were still to follow the update.
pub(crate) fn fail_if_update_incomplete(
    follow_ups: &[FollowUp],
    members: &PendingMembers,
) -> Result<(), Failure> {
    let mut due = Vec::from_iter(follow_ups.iter().map(|follow_up| follow_up.operation.path));
    if members.is_due() {
        due.push("the operations for its members");
    }
    match due.is_empty() {
        true => Ok(()),
        false => Err(Failure::new(format!(
            "The update was accepted, but Terraform was interrupted before the provider \
             called {}. Apply again to make the remaining changes.",
            due.join(" and ")
        ))),
    }
}
