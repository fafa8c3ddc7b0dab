//! Applies `type: map` to a list of objects, which Terraform then sees as a map by the `key` under `order`.
//!
//! ```text
//! shelves: {type: map, order: {key: label}}
//! ```
//!
//! The key is never inferred: it is a part of every user's configuration.

use crate::diagnostic::{Code, Diagnostic};
use crate::mapping::{AttributeMapping, Container, Order, Typed};
use crate::model::Attribute;
use tfsdk_conventions::suggestion::{Suggestion, Value};

/// Whether `entry` has a bare `type: map`.
pub fn is_stated(entry: &AttributeMapping) -> bool {
    entry.of == Some(Typed::Many(Container::Map, None))
}

pub fn is_requested(attribute: &Attribute, entry: &AttributeMapping) -> bool {
    is_stated(entry) && attribute.is_list_of_objects()
}

/// Whether `entry` has a key by which the list can be a map.
pub fn fits(attribute: &Attribute, entry: &AttributeMapping) -> bool {
    matches!(&entry.order, Some(Order::Key(key)) if attribute.can_be_map_by(key))
}

/// Marks a list that has its key already. The checks of the model report a key that does not suit a map.
pub fn apply(attribute: &mut Attribute) {
    attribute.as_map = true;
    attribute.require_map_key();
}

/// The error for an entry without a key, with a line for the likeliest one.
pub fn lacks_key(list: &Attribute, (resource, address): (&str, &str)) -> Diagnostic {
    let message = format!("`{address}` of `{resource}` is a list, and needs a key to be a map");
    let help = match list.likely_map_key() {
        Some(key) => {
            let order = Value::object([("key", key.into())]);
            let line = Suggestion::attribute(resource, address).set("order", order);
            format!("write {line}, or name another member that identifies an element")
        }
        None => "under `order`, set `key` to the member that identifies an element".to_owned(),
    };
    Diagnostic::error(Code::ModelInvariant, message).help(help)
}
