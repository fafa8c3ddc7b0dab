//! JSON of which the configuration states a part: what answers have beyond it does not count.

use crate::declaration::{Equality, Kind};
use crate::value::equality::json_text::part;
use crate::value::{decode_value, untyped};
use tfsdk::value::json::Json;
use tfsdk::{AttributePath, Value};

/// `response` without what `expected` does not state, where only that counts.
pub(super) fn of(
    kind: &Kind,
    equality: Equality,
    expected: &Value,
    response: &Value,
) -> Option<Value> {
    if equality != Equality::Subset || expected.is_null() {
        return None;
    }
    match (kind, expected, response) {
        (Kind::Json | Kind::String, Value::String(expected), Value::String(response)) => {
            let stated = Json::parse(expected).ok()?;
            let part = part(&stated, Json::parse(response).ok()?);
            Some(Value::String(part.to_string()))
        }
        (Kind::Dynamic, Value::Dynamic(_), Value::Dynamic(_)) => {
            let part = part(
                &untyped::json(expected).ok()?,
                untyped::json(response).ok()?,
            );
            let root = AttributePath::root();
            Some(decode_value(kind, &part, &root, "", &mut Vec::new()))
        }
        _ => None,
    }
}
