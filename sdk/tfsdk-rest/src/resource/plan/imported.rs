//! Decides whether an imported object already has a planned create-only value, although the state differs. An import
//! stores the server's spelling, and cannot know which part of a value the configuration will state.
//!
//! | Imported | Planned | Already there |
//! | --- | --- | --- |
//! | `region = "EU"` | `"eu"` | Yes, unless the attribute is compared strictly |
//! | `region = "EU"` | `"us"` | No |
//! | Null for a shared collection (`own: listed`), of which an import takes no element | Any elements | Yes |
//!
//! If the value is already there, `replacement` withdraws the replacement that Terraform would plan.

use crate::convergence::{
    Against, compare, has_same_letters, is_proven_equal, is_respelled, settles_after_create,
};
use crate::declaration::{Attribute, Kind, Presence, Resource};
use crate::value::{at, declared};
use crate::wire::identity;
use tfsdk::Value;

/// Whether the object that was imported as `prior_state` has the value of `planned_state` at `address`.
pub(super) fn has_planned_value(
    resource: &Resource,
    address: &str,
    planned_state: &Value,
    prior_state: &Value,
) -> bool {
    let shared = resource.binding.owns_listed;
    // The state does not show the elements of such a collection, so nothing proves that `zones[0]` changes.
    let is_in_unimported = |collection: &&str| {
        let rest = address.strip_prefix(collection);
        rest.is_some_and(|rest| rest.starts_with('[')) && at(prior_state, collection).is_null()
    };
    if shared.iter().any(is_in_unimported) {
        return true;
    }
    let Some(attribute) = declared(resource.attributes, address) else {
        return false;
    };
    let (planned, prior) = (at(planned_state, address), at(prior_state, address));
    if shared.contains(&address) {
        return prior.is_null();
    }
    if let Kind::Object(members) = attribute.kind
        && planned.as_object().is_some()
    {
        return members.iter().all(|member| {
            at(planned, member.name) == at(prior, member.name)
                || member.presence == Presence::Computed
                || has_planned_value(
                    resource,
                    &format!("{address}.{}", member.name),
                    planned_state,
                    prior_state,
                )
        });
    }
    if planned.is_null() || !planned.is_wholly_known() {
        return false;
    }
    // Another spelling of an id may address another object.
    if identity(resource).contains(&address) {
        return false;
    }
    attribute.returned && is_stored_as(attribute, planned, prior)
}

/// Whether a create with the value `planned` could have stored `imported`.
fn is_stored_as(attribute: &'static Attribute, planned: &Value, imported: &Value) -> bool {
    let [planned_object, imported_object] =
        [planned, imported].map(|value| Value::object([(attribute.name, value.clone())]));
    let only = std::slice::from_ref(attribute);
    let comparison = compare(only, &planned_object, &imported_object, Against::Plan);
    if comparison.differences.is_empty() {
        return true;
    }
    // The remaining rules accept other spellings, which strict attributes and secrets do not allow.
    if attribute.is_strict() || attribute.sensitive {
        return false;
    }
    if is_respelled(planned, imported) || is_proven_equal(&attribute.kind, planned, imported) {
        return true;
    }
    // `westeurope` and `West Europe` are the same value if a create would accept one in place of the other.
    has_same_letters(planned, imported)
        && settles_after_create(attribute, &planned_object, &imported_object)
}
