//! An object's *identity* is the attributes in the paths of its operations, such as `stand` and `id` in
//! `/stands/{stand}/drinks/{id}`. The last is its *own id*, and the others name its parents. This file checks, copies,
//! compares and prints their values.
//!
//! A parameter called `known` is a state or a plan whose identity addresses the object.
//!
//! | Question | Module |
//! | --- | --- |
//! | What is Terraform's resource identity, and which values does it have? | `schema` |
//! | Which values of a response may be the id? | `evidence`, `ids_in_body` |
//! | How does a suggested mapping line name such a value? | `place` |
//! | Is an id that no read verifies the parent's? | `parent_id` |
//! | Is an object that was read the expected one? | `likeness` |
//! | Has another resource instance taken over this object? | `instances`, `object_key` |
//! | Has the server given the id to another object? | `reused_id` |

pub(crate) mod evidence;
mod ids_in_body;
pub(crate) mod instances;
pub(crate) mod likeness;
pub(super) mod object_key;
pub(crate) mod parent_id;
pub(crate) mod place;
pub(crate) mod reused_id;
pub(crate) mod schema;

use crate::declaration::{Attribute, Resource};
use crate::exchange::Exchange;
use crate::value::{at, declared, look_up, put};
use crate::wire;
use tfsdk::Value;

/// The address of the object's own id; `None` for a singleton without parents.
pub(super) fn own_id(declaration: &'static Resource) -> Option<&'static str> {
    wire::identity(declaration).pop()
}

pub(super) fn own_id_attribute(declaration: &'static Resource) -> Option<&'static Attribute> {
    declared(declaration.attributes, own_id(declaration)?)
}

/// Whether the attribute `name` defaults to an argument of the provider block, as `project` often does.
pub(super) fn is_from_provider(declaration: &Resource, name: &str) -> bool {
    let mut defaults = declaration.binding.from_provider.iter();
    defaults.any(|(attribute, _)| *attribute == name)
}

/// The path that names one object, such as `/drinks/{id}`. A read with `among` searches a list, so its path does not.
pub(super) fn item_path(declaration: &'static Resource) -> Option<&'static str> {
    let binding = declaration.binding;
    let read = binding.read.as_ref().filter(|read| read.among.is_empty());
    let item = read.or(binding.delete.as_ref()).or(binding.update.as_ref());
    item.map(|operation| operation.path)
}

/// Whether `known` has every value that is needed to address the object.
pub(super) fn is_complete(declaration: &'static Resource, known: &Value) -> bool {
    missing_identity(declaration, known).is_empty()
}

/// The identity attributes for which `value` has no usable value.
pub(super) fn missing_identity(declaration: &'static Resource, value: &Value) -> Vec<&'static str> {
    let mut identity = wire::identity(declaration);
    identity.retain(|name| {
        look_up(value, name).is_none_or(|value| value.is_unknown() || is_unusable_id(value))
    });
    identity
}

/// Copies the identity from `known` to `found`, overriding the API's spelling.
pub(super) fn keep_identity(declaration: &'static Resource, found: &mut Value, known: &Value) {
    for name in wire::identity(declaration) {
        let value = at(known, name);
        if !value.is_null() && !value.is_unknown() {
            put(found, name, value.clone());
        }
    }
}

/// Formats the ids of `object` for messages, such as `id` = 7; `None` if it has none.
pub(super) fn describe_ids(
    declaration: &'static Resource,
    exchange: &Exchange<'_>,
    object: &Value,
) -> Option<String> {
    let ids = wire::identity(declaration).into_iter().filter_map(|name| {
        let value = look_up(object, name).filter(|value| !value.is_null())?;
        Some(format!("`{name}` = {}", exchange.shown(value)))
    });
    Some(Vec::from_iter(ids).join(" and ")).filter(|ids| !ids.is_empty())
}

/// The ids for the middle of a sentence, such as " (`id` = 7)". Empty if the object has none.
pub(super) fn shown_ids(
    declaration: &'static Resource,
    exchange: &Exchange<'_>,
    object: &Value,
) -> String {
    let ids = describe_ids(declaration, exchange, object);
    ids.map_or_else(String::new, |ids| format!(" ({ids})"))
}

/// Whether two objects of one collection have the same own id.
pub(super) fn has_same_id(declaration: &'static Resource, one: &Value, other: &Value) -> bool {
    own_id(declaration).is_some_and(|name| {
        look_up(one, name).is_some_and(|id| !id.is_null() && look_up(other, name) == Some(id))
    })
}

/// The identity attributes whose returned value differs from the plan: name, planned value and returned value.
pub(super) fn differing_ids(
    declaration: &'static Resource,
    plan: &Value,
    returned: &Value,
) -> Vec<(&'static str, Value, Value)> {
    let differing = wire::identity(declaration).into_iter().filter_map(|name| {
        let planned = look_up(plan, name).filter(|value| value.is_wholly_known())?;
        let returned_id = look_up(returned, name).filter(|value| !is_unusable_id(value))?;
        let differs = !is_unusable_id(planned) && planned != returned_id;
        differs.then(|| (name, planned.clone(), returned_id.clone()))
    });
    differing.collect()
}

/// Clears the ids in `returned` that cannot be used in a path, and returns them.
pub(super) fn take_unusable_ids(
    declaration: &'static Resource,
    returned: &mut Value,
) -> Vec<(&'static str, Value)> {
    let mut taken = Vec::new();
    for name in wire::identity(declaration) {
        if let Some(id) = look_up(returned, name)
            && !id.is_null()
            && is_unusable_id(id)
        {
            taken.push((name, id.clone()));
            put(returned, name, Value::Null);
        }
    }
    taken
}

/// Whether `value` cannot be a path segment: an empty one addresses the collection, and `.` or `..` another path.
fn is_unusable_id(value: &Value) -> bool {
    let is_blank = |text: &str| matches!(text.trim(), "" | "." | "..");
    value.is_null() || value.as_str().is_some_and(is_blank)
}
