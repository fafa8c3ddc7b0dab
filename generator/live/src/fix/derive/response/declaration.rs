//! Builds the mapping keys that declare an argument's property in responses, so that the data sources get it too.
//!
//! If the document has the integer `size` only in requests, and the server also returns it, the keys are
//! `{undocumented: true, type: integer}`.

use crate::body;
use gen_model::model::{Attribute, Kind, Sent};
use gen_search::tree;
use serde_json::{Value as Json, json};
use tfsdk_conventions::fold;

/// In a request's pointer, the step for an object that only wraps an id.
const WRAPPER: &str = "/{}";

/// The keys for the top-level argument `name`. `None` if they would add it to a request, or cannot state its type.
pub fn declaration(name: &str, attribute: &Attribute) -> Option<Json> {
    if !crate::plan::is_argument(attribute) || attribute.sent != Sent::Always || attribute.replaces
    {
        return None;
    }
    let mut keys = json!({"undocumented": true});
    if attribute.kind != Kind::String {
        keys["type"] = type_expression(&attribute.kind)?.into();
    }
    // Without `from` and `to`, `undocumented` would add a property of the attribute's name.
    // `wire` is where responses have the value, and `sent_at` is set if requests have it elsewhere.
    if attribute.sent_at.contains(WRAPPER) {
        keys["from"] = spelled(&attribute.sent_at.replace(WRAPPER, "")).into();
    } else if !attribute.sent_at.is_empty() {
        keys["from"] = spelled(&attribute.wire).into();
        keys["to"] = spelled(&attribute.sent_at).into();
    } else if fold(&attribute.wire) != fold(name) {
        keys["from"] = spelled(&attribute.wire).into();
        keys["to"] = tree::spelled(&attribute.request_path()).into();
    }
    Some(keys)
}

/// The mapping's `type`, without which a list would take an undocumented value for a string. `None` for objects.
fn type_expression(kind: &Kind) -> Option<String> {
    Some(match kind {
        Kind::String | Kind::Scalar(_) => "string".to_owned(),
        Kind::Integer => "integer".to_owned(),
        Kind::Number => "number".to_owned(),
        Kind::Boolean => "bool".to_owned(),
        Kind::Json => "json".to_owned(),
        Kind::List(element) => format!("list({})", type_expression(element)?),
        Kind::Set(element) => format!("set({})", type_expression(element)?),
        Kind::Map(element) => format!("map({})", type_expression(element)?),
        Kind::Dynamic | Kind::Object(_) => return None,
    })
}

/// A property name or JSON pointer as the mapping writes it: `look.shade` for `/look/shade`.
fn spelled(place: &str) -> String {
    let pointer = body::as_pointer(place);
    // A key with `/` or `~` can only be written in a pointer.
    if pointer.contains('~') {
        return pointer;
    }
    tree::spelled(&Vec::from_iter(pointer.split('/').skip(1)))
}
