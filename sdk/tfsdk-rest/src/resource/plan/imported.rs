//! Decides whether an imported object already has a planned create-only value, although the state differs. An import
//! stores the server's spelling, and cannot know which part of a value the configuration will state.
//!
//! | Imported | Planned | Already there |
//! | --- | --- | --- |
//! | `region = "EU"` | `"eu"` | Yes, unless the attribute is compared strictly |
//! | `region = "EU"` | `"us"` | No |
//! | A shared collection, of which the import has taken no element | Any elements | Yes |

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
    let is_element_of = |collection: &str| {
        address
            .strip_prefix(collection)
            .is_some_and(|rest| rest.starts_with('['))
    };
    if shared
        .iter()
        .any(|collection| is_element_of(collection) && at(prior_state, collection).is_null())
    {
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
    // An id must be spelled exactly.
    if planned.is_null() || !planned.is_wholly_known() || identity(resource).contains(&address) {
        return false;
    }
    attribute.returned && is_stored_as(attribute, planned, prior)
}

/// Whether a create with the value `planned` could have stored `imported`.
fn is_stored_as(attribute: &'static Attribute, planned: &Value, imported: &Value) -> bool {
    let [planned_object, imported_object] =
        [planned, imported].map(|value| Value::object([(attribute.name, value.clone())]));
    let only = std::slice::from_ref(attribute);
    if compare(only, &planned_object, &imported_object, Against::Plan)
        .differences
        .is_empty()
    {
        return true;
    }
    if attribute.is_strict() || attribute.sensitive {
        return false;
    }
    if is_respelled(planned, imported) || is_proven_equal(&attribute.kind, planned, imported) {
        return true;
    }
    has_same_letters(planned, imported)
        && settles_after_create(attribute, &planned_object, &imported_object)
}
