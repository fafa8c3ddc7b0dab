//! Remembers a failed follow-up that sets no attribute, such as `POST /deploy`. No read shows that it is missing, so the
//! next plan would be empty.
//!
//! | It follows | Until it has succeeded, a refresh | So the next plan |
//! | --- | --- | --- |
//! | An update of `action` | Leaves `action` null in the state | Updates `action`, and the follow-up comes after that |
//! | A delete | Keeps the deleted object in the state | Destroys or replaces it, with the follow-up |

use super::FollowUp;
use crate::declaration::{Attribute, Resource};
use crate::exchange::Exchange;
use crate::failure::Warning;
use crate::private_state::Record;
use crate::resource::update::decide;
use crate::resource::{RestResource, switches, write};
use crate::value::{declared, member, put};
use crate::wire;
use crate::wire::request::{Decision, Phase, carries};
use tfsdk::{Diagnostics, Value};

/// After a failed update, records an argument to send again if the update has not got through its follow-ups.
pub(crate) fn note_failed_update(
    resource: &RestResource,
    exchange: &Exchange<'_>,
    decision: &Decision,
    state: &mut Value,
) {
    let declaration = resource.declaration;
    let ledger = exchange.ledger().clone();
    let is_unfinished = ledger.has_written()
        && !ledger.has_finished_follow_ups()
        && (decide::update_requests(resource, decision)
            .follow_ups
            .iter())
        .any(|follow_up| leaves_no_trace(resource, follow_up));
    if is_unfinished {
        // A changed argument comes first, since another may be under `ignore_changes`.
        let mut candidates = decision.changes().chain(declaration.attributes);
        let resent = candidates.find(|attribute| {
            !member(decision.content().config, attribute.name).is_null()
                && !decision.is_ignored(attribute.name)
                && can_be_resent(declaration, attribute)
        });
        if let Some(attribute) = resent {
            resource.private.get().resend = Some(attribute.name.to_owned());
        }
    }
    hide_resent(resource, state);
}

fn leaves_no_trace(resource: &RestResource, follow_up: &FollowUp) -> bool {
    let operation = follow_up.operation;
    switches::switch_of(resource, operation).is_none()
        && (follow_up.names.is_empty() || write::has_no_values(resource.declaration, operation))
}

/// Whether the main update sends `attribute`, and null in the state neither replaces the object nor breaks a request.
fn can_be_resent(declaration: &'static Resource, attribute: &Attribute) -> bool {
    let (binding, name) = (declaration.binding, attribute.name);
    let mut operations = [&binding.read, &binding.update, &binding.delete]
        .into_iter()
        .flatten();
    let is_parameter =
        operations.any(|operation| write::is_parameter(declaration, operation, &[attribute]));
    let may_replace = attribute.replaces
        || attribute.kind.has(|inner| inner.replaces)
        || (binding.replaced_when.iter())
            .any(|(address, _)| address.split('.').next() == Some(name));
    // The state is the only record of which elements of a shared collection are Terraform's.
    let is_shared =
        (binding.owns_listed.iter()).any(|address| address.split('.').next() == Some(name));
    let is_key = wire::identity(declaration).contains(&name);
    let is_in_state = !attribute.write_only && !attribute.has_twin();
    if !is_in_state || is_key || is_parameter || may_replace || is_shared {
        return false;
    }
    (binding.update.as_ref()).is_some_and(|update| carries(update, attribute, Phase::Update))
}

/// Takes the recorded argument out of `state`, so that a plan has a diff whichever value is configured.
pub(crate) fn hide_resent(resource: &RestResource, state: &mut Value) {
    let name = resource.private.get().resend.clone();
    if let Some(attribute) = name.and_then(|name| declared(resource.declaration.attributes, &name))
    {
        put(state, attribute.name, Value::Null);
    }
}

/// Explains the diff in a plan.
pub(crate) fn warn_of_unfinished_update(record: &Record, diagnostics: &mut Diagnostics) {
    if let Some(name) = &record.resend {
        Warning::Unfinished.report(
            "The last update is incomplete",
            format!(
                "A request that must follow it has not succeeded, and the next update sends that again. Until then, \
                 the state has null for `{name}`."
            ),
            diagnostics,
        );
    }
}
