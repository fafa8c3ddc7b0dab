//! Finds the members of a nested object that an update outdates, because it changes what the object is. The server
//! derives them again, so the plan must not promise their prior values, and the request must not send them back.
//!
//! ```text
//! prior state                           changed     stale
//! owner = {id: 1, name: "Ann"}          id          every member
//! owner = {id: 1, name: "Ann"}          name        the members that identify the owner, such as name
//! disk = {type: "ssd", options: {…}}    type        the nested objects
//! rules = [{port: 80, label: "http"}]   port        every member of that element
//! ```
//!
//! A member that is configured is still planned and sent as configured.

use super::memory::attribute_key;
use super::visit::Place;
use crate::declaration::{Attribute, Kind};
use crate::value::{changed, elements, member, pair};
use tfsdk::Value;
use tfsdk_conventions::id;

/// The stale members of `attribute`, if it is a nested object.
pub(super) fn stale_members(
    attribute: &Attribute,
    plan: &Value,
    prior: &Value,
) -> impl Iterator<Item = &'static Attribute> + use<> {
    let members = match (attribute.kind, plan, prior) {
        (Kind::Object(members), Value::Object(_), Value::Object(_)) if !attribute.inline => members,
        _ => &[],
    };
    let arguments = || {
        let arguments = members.iter().filter(|inner| inner.is_argument());
        arguments.map(|argument| argument.name)
    };
    let is_changed = |name: &str| {
        let planned = member(plan, name);
        !planned.is_null() && planned != member(prior, name)
    };
    let is_id = |name: &str| id::PLAIN.contains(&name);
    // An object with a configurable id refers to another object, its *target*.
    let is_reference = arguments().any(is_id);
    let has_new_id = arguments().any(|name| is_id(name) && is_changed(name));
    let has_new_name =
        is_reference && arguments().any(|name| id::names_target(name) && is_changed(name));
    let has_new_type = arguments().any(|name| matches!(name, "type" | "kind") && is_changed(name));
    members.iter().filter(move |inner| {
        let follows_name = has_new_name && id::names_target(inner.name);
        let follows_type = has_new_type && matches!(inner.kind, Kind::Object(_));
        has_new_id || follows_name || follows_type
    })
}

/// The memory keys of the [`stale_members`] at `place`.
pub(super) fn keys_of_stale_members(place: &Place<'_>, plan: &Value, prior: &Value) -> Vec<String> {
    let stale = stale_members(place.attribute, plan, prior);
    stale
        .map(|inner| attribute_key(&place.key, inner))
        .collect()
}

/// The memory keys of all members of the edited elements, if `place` is a list or set of objects.
pub(super) fn keys_in_edited_elements(
    place: &Place<'_>,
    plan: &Value,
    prior: &Value,
) -> Vec<String> {
    let (Kind::List(Kind::Object(members)) | Kind::Set(Kind::Object(members))) =
        place.attribute.kind
    else {
        return Vec::new();
    };
    let (planned, priors) = (elements(plan), elements(prior));
    let mut keys = Vec::new();
    for (element, position) in planned.iter().zip(pair(planned, priors)) {
        let Some(position) = position else {
            continue;
        };
        let prior = &priors[position];
        let is_changed = |inner| {
            changed(
                inner,
                member(element, inner.name),
                member(prior, inner.name),
            )
        };
        if members.iter().any(is_changed) {
            let element_key = format!("{}/{position}", place.key);
            keys.extend(
                members
                    .iter()
                    .map(|inner| attribute_key(&element_key, inner)),
            );
        }
    }
    keys
}
