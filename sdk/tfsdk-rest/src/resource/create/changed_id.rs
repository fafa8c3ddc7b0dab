//! Handles a create for which the API has not used the configured id. The next refresh would consider the object deleted,
//! so it is saved under the API's id, and the create fails.
//!
//! ```text
//! POST /drinks {"slug": "Green Tea"} -> {"slug": "green-tea"}
//! GET /drinks/Green%20Tea            -> 404    the state gets slug = "green-tea", and is tainted
//! ```
//!
//! If the configured id finds the object too, nothing is wrong.

use super::creation::{Creation, NewObject};
use super::observations;
use crate::exchange::check_types;
use crate::failure::{Failure, Observation, Trait};
use crate::resource::identity::evidence::Evidence;
use crate::resource::lookup::candidates::Confirmed;
use crate::resource::waiting::consistency;
use crate::resource::{identity, read};
use crate::value::{look_up, put};
use tfsdk::Value;
use tfsdk::resource::CreateResponse;

/// An identity attribute for which the response has another value than the plan.
pub(super) struct ChangedId {
    name: &'static str,
    planned: Value,
    returned: Value,
}

/// The configured ids, of the object or of its parents, for which the create's response has another value.
pub(super) fn changed_ids(creation: &Creation<'_>, object: &NewObject) -> Vec<ChangedId> {
    let Some(returned) = &object.returned else {
        return Vec::new();
    };
    let differing = identity::differing_ids(creation.declaration, creation.plan, &returned.value);
    let mut changed = Vec::new();
    for (name, planned, returned) in differing {
        changed.push(ChangedId {
            name,
            planned,
            returned,
        });
    }
    // The response to an asynchronous create may describe the task. A task's `type` says nothing about a parent
    // `{type}` in the path, so only the object's own id is compared.
    if object.underway.has_tasks() {
        changed.retain(|id| identity::own_id(creation.declaration) == Some(id.name));
    }
    changed
}

pub(super) fn with_returned_ids(state: &Value, changed: &[ChangedId]) -> Value {
    let mut state = state.clone();
    for id in changed {
        put(&mut state, id.name, id.returned.clone());
    }
    state
}

/// Saves the state with the returned ids. Then fails, unless a read by the planned ids finds that same object.
pub(super) async fn check_planned_ids(
    creation: &Creation<'_>,
    changed: &[ChangedId],
    planned_state: &Value,
    response: &mut CreateResponse,
) -> Result<(), Failure> {
    let (declaration, exchange) = (creation.declaration, creation.exchange);
    // Without a read, nothing can be checked, and no refresh can lose the object.
    if declaration.binding.read.is_none() {
        return Ok(());
    }
    let returned_state = with_returned_ids(planned_state, changed);
    // Save the state now, in case a later step fails.
    response.created(returned_state.clone());
    if let Some(found) = read::fetch(declaration, exchange, planned_state).await? {
        let agrees =
            |id: &ChangedId| look_up(&found.value, id.name).is_none_or(|read| *read == id.returned);
        if changed.iter().all(agrees) {
            return Ok(());
        }
    }

    let planned = describe(creation, changed, |id| &id.planned);
    let returned = describe(creation, changed, |id| &id.returned);
    let fate = match consistency::fetch_new(declaration, exchange, &returned_state).await? {
        Some(decoded) => {
            check_types(exchange, &decoded)?;
            "is saved as tainted with the API's ID"
        }
        None => {
            "is saved as tainted with the API's ID, although the API does not find the \
            object by that ID yet either"
        }
    };
    // An id such as `7` for `tea` is no other spelling, so the error suggests that the mapping make it computed.
    let assigned = changed.iter().find(|id| {
        identity::own_id(declaration) == Some(id.name)
            && observations::is_unrelated(&id.planned, &id.returned)
    });
    let observation =
        assigned.map(|id| Observation::Attribute(id.name.to_owned(), Trait::AssignedId));
    Err(Failure::new(format!(
        "The plan has {planned}, but the API created the object with {returned} and does not \
         find it by the planned value. The resource {fate}. Set {returned} in the \
         configuration, then run `terraform untaint` to keep the object. Otherwise the next \
         apply replaces it."
    ))
    .suggest(declaration.type_name, observation)
    .describing_state())
}

/// Prints the planned or the returned `value` of each id, such as `slug` = "green-tea".
fn describe(
    creation: &Creation<'_>,
    changed: &[ChangedId],
    value: fn(&ChangedId) -> &Value,
) -> String {
    let shown = |id: &ChangedId| format!("`{}` = {}", id.name, creation.exchange.shown(value(id)));
    Vec::from_iter(changed.iter().map(shown)).join(" and ")
}

/// The error for a configured id (in `planned_state`) that does not read the new object, although another value of the
/// response (`found`) does.
pub(super) fn found_by_other_id(
    creation: &Creation<'_>,
    evidence: &Evidence,
    found: &Confirmed<'_>,
    planned_state: &Value,
) -> Failure {
    Failure::new(format!(
        "The API created the object with an ID{} that differs from the configured one{}. The \
         resource is saved as tainted with the API's ID, so Terraform can destroy it. If the \
         API assigns IDs, remove `{}` from the configuration.",
        creation.shown_ids(&found.state),
        creation.shown_ids(planned_state),
        evidence.name
    ))
    .suggest(
        creation.declaration.type_name,
        observations::proven_id(creation, evidence, found.candidate),
    )
    .describing_state()
}
