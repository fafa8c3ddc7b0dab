//! Follows a generated secret through an update that may renew it, in three steps.
//!
//! | Step | Function | The secret `"abcd1234"` |
//! | --- | --- | --- |
//! | Plan | `expect_new_secrets` | Becomes unknown |
//! | Requests | `restore_unknown_secrets` | Is `"abcd1234"` again |
//! | Response | `renew_secrets` | Becomes the returned `"wxyz9876"`. After `"****9876"`, it stays and is reported as outdated |

use super::generated::{hides, is_kept_if_hidden, seems_secret};
use crate::convergence::visit::{Place, Traversal, descend_if};
use crate::declaration::{Attribute, Plan, Presence, Resource};
use crate::value::is_empty;
use crate::value::secrets::{mask, may_be_secret};
use crate::wire::identity;
use tfsdk::Value;

/// Makes the generated secrets in `plan` unknown, because a request may renew them.
pub(crate) fn expect_new_secrets(resource: &Resource, config: &Value, plan: &mut Value) {
    let identity = identity(resource);
    // The configuration comes second, because `is_guessed` describes only the second object.
    let traversal = Traversal::new(resource.attributes, [&Value::Null, config]);
    traversal.visit(plan, |place, planned, [_, config]| {
        let is_id = identity.contains(&place.address().as_str());
        // `may_follow_name` is false if the declaration states that the value survives updates such as a rename.
        let may_change = config.is_null() && place.attribute.may_follow_name() && !is_id;
        if may_change && may_be_renewed(place, planned) {
            *planned = Value::unknown();
        }
        // In a set or a reordered list, it is only a guess which configured element belongs to a planned one.
        descend_if(!place.is_guessed)
    });
}

/// Whether the plan must make the value unknown, because a request may renew it. That adds a diff, so it needs more
/// evidence than [`is_kept_if_hidden`]: a value that merely seems secret counts only if reads do not return it.
fn may_be_renewed(place: &Place<'_>, value: &Value) -> bool {
    let attribute = place.attribute;
    match attribute.presence {
        Presence::Computed if may_be_secret(attribute) => true,
        Presence::Computed => !attribute.returned && seems_secret(attribute, value),
        // The server is free to choose an argument only if it has no default, and an update can change it.
        Presence::OptionalComputed => {
            let is_top_level = !place.address().contains('.');
            is_top_level
                && attribute.sensitive
                && attribute.default.is_none()
                && !attribute.replaces
        }
        _ => false,
    }
}

/// Gives the secrets that `plan` leaves unknown their `prior` values, which stay valid until a request renews them.
pub(crate) fn restore_unknown_secrets(
    attributes: &'static [Attribute],
    prior: &Value,
    plan: &mut Value,
) {
    let traversal = Traversal::new(attributes, [prior]);
    traversal.visit(plan, |place, planned, [prior]| {
        // A list element with another key or name may be a new one, to which the prior secret does not belong.
        let has_prior = !place.in_renamed_element && !prior.is_null();
        if planned.is_unknown() && has_prior && outlasts_updates(place.attribute) {
            planned.clone_from(prior);
        }
        descend_if(!planned.is_wholly_known())
    });
}

/// Whether the prior value is still valid after an update: a secret that is set once or never returned, or another
/// value that only the state has.
fn outlasts_updates(attribute: &Attribute) -> bool {
    let is_unreturned_argument = attribute.is_argument() && !attribute.returned;
    let is_lasting = attribute.plan == Plan::KeepsPriorValue || is_unreturned_argument;
    (attribute.sensitive && is_lasting) || attribute.is_kept_unread()
}

/// Copies into `state` each generated secret that `response`, the response to a follow-up request, shows. Returns the
/// addresses of those for which it has the mask of another value.
pub(crate) fn renew_secrets(
    resource: &Resource,
    config: &Value,
    response: &Value,
    state: &mut Value,
) -> Vec<String> {
    let identity = identity(resource);
    let mut outdated = Vec::new();
    let traversal = Traversal::new(resource.attributes, [response, config]);
    traversal.visit(state, |place, known, [returned, config]| {
        let is_id = identity.contains(&place.address().as_str());
        if config.is_null() && !is_id && shows_other_secret(place, returned, known) {
            let is_mask = mask::is_mask(returned.as_str().unwrap_or_default());
            // The mask of another value shows that the secret was renewed, but not to what.
            if is_mask && returned != known && !is_empty(known) {
                outdated.push(place.address());
            }
            // The response may have only a part of an object, so a known one is renewed member by member.
            let is_taken_whole = place.attribute.kind.members().is_empty() || is_empty(known);
            if !is_mask && is_taken_whole {
                known.clone_from(returned);
            }
        }
        descend_if(!is_empty(returned))
    });
    outdated
}

/// Whether `returned` is a generated secret that does not merely hide the `known` one. The hash of an argument, such as
/// a password, is no new secret.
fn shows_other_secret(place: &Place<'_>, returned: &Value, known: &Value) -> bool {
    let attribute = place.attribute;
    let is_hashed_argument =
        attribute.is_argument() && mask::is_hash(returned.as_str().unwrap_or_default());
    is_kept_if_hidden(place, returned) && !hides(attribute, returned, known) && !is_hashed_argument
}
