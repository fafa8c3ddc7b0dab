//! Records the *contested* attributes: those that someone else has changed since the plan, and whose value after the
//! write would otherwise be taken for the server's own doing.
//!
//! | Attribute | Prior state | Read before the write | What must not be concluded |
//! | --- | --- | --- | --- |
//! | `color`, which the plan removes | `"red"` | `"blue"` | That `"blue"` is the server's default |
//! | `users`, a collection under `members` | `[ann]` | `[ann, eve]` | That the server adds `eve` by itself |

use crate::declaration::{Attribute, Kind};
use crate::exchange::Exchange;
use crate::resource::RestResource;
use crate::resource::state::settle;
use crate::value::{changed, is_empty_for, member};
use tfsdk::Value;

/// Records which of `attributes`, the collections under `members`, someone else has changed since the plan. `stored`
/// was read just before their requests, and so counts as their baseline.
pub(crate) fn note_read_of_members(
    resource: &RestResource,
    exchange: &Exchange<'_>,
    attributes: impl IntoIterator<Item = &'static Attribute>,
    prior: &Value,
    stored: Value,
) {
    let attributes = Vec::from_iter(attributes);
    for attribute in &attributes {
        let value = member(&stored, attribute.name).clone();
        exchange
            .concurrent_changes()
            .record_late_read(attribute.name, value);
    }
    let refreshed = settle::refreshed(resource, prior, stored);
    record_contested(exchange, attributes, prior, &refreshed);
}

/// Records the `attributes` that have another value, and no empty one, in `refreshed`: the state that a refresh would
/// give now.
pub(super) fn record_contested(
    exchange: &Exchange<'_>,
    attributes: impl IntoIterator<Item = &'static Attribute>,
    prior: &Value,
    refreshed: &Value,
) {
    let contested = attributes.into_iter().filter(|attribute| {
        let current = member(refreshed, attribute.name);
        !is_empty_for(attribute, current)
            && changed(attribute, current, member(prior, attribute.name))
    });
    let names = contested.map(|attribute| attribute.name).collect();
    exchange
        .concurrent_changes()
        .record_contested(names, refreshed);
}

/// Whether the server will choose the value of `attribute` or of a member: the plan removes it, or lacks it in a new
/// object. `plan` and `prior` are the object around the attribute, and `prior` is `None` if that is new.
pub(super) fn is_left_to_server(
    attribute: &Attribute,
    plan: &Value,
    prior: Option<&Value>,
) -> bool {
    if !attribute.is_argument() || !attribute.returned {
        return false;
    }
    let planned = member(plan, attribute.name);
    let old = prior.map(|prior| member(prior, attribute.name));
    if let (Kind::Object(members), Value::Object(_)) = (attribute.kind, planned) {
        let old = old.filter(|old| !old.is_null());
        return members
            .iter()
            .any(|member| is_left_to_server(member, planned, old));
    }
    // A variant that is not chosen has no value.
    if attribute.is_form() {
        return false;
    }
    match old {
        // The plan removes the value.
        Some(old) => planned.is_null() && !old.is_null(),
        // The object around it is new, and the plan gives it no value.
        None => planned.is_null() || planned.is_unknown(),
    }
}
