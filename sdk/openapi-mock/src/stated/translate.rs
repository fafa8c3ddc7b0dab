//! Converts the values of a request to a merge patch for the stored object, by the step's moves.

use super::is_pointer;
use super::matching::is_same;
use crate::description::{Case, Move};
use crate::schema::Schema;
use crate::{codec, pointer};
use serde_json::Value;

/// Puts the moved values of `source` into `patch`, which is for an object of `schema`. If the source `is_complete`, an
/// omitted property may stand for a value.
pub fn apply(
    moves: &[Move],
    source: &Value,
    is_complete: bool,
    schema: &Schema,
    patch: &mut Value,
) {
    for one in moves.iter().filter(|one| is_pointer(&one.slot)) {
        let is_spelled_by_omission = one.spellings.iter().any(|(sent, _)| sent.is_null());
        let omitted = (is_complete && is_spelled_by_omission).then_some(Value::Null);
        let Some(mut value) = pointer::get(source, &one.sent).or(omitted) else {
            continue;
        };
        // Responses drop a property that their schema excludes.
        let target = pointer::schema_at(schema, &one.slot).unwrap_or_else(|| schema.unknown());
        match &mut value {
            Value::Object(entries) if one.is_map => {
                let target = pointer::below(&target, pointer::EACH).unwrap_or(target);
                for entry in entries.values_mut() {
                    convert(one, entry, is_complete, &target);
                }
            }
            value => convert(one, value, is_complete, &target),
        }
        pointer::set(patch, &one.slot, value);
    }
}

fn convert(one: &Move, value: &mut Value, is_complete: bool, schema: &Schema) {
    match value {
        Value::Array(elements) => {
            let is_list = schema.kind() == "array";
            let schema = if is_list { &schema.items() } else { schema };
            for element in elements {
                // A list is always sent whole.
                convert(one, element, true, schema);
            }
        }
        Value::Object(_) => apply(&one.inside, &value.clone(), is_complete, schema, value),
        scalar => *scalar = within(schema, respelled(one, scalar, schema)),
    }
}

fn respelled(one: &Move, sent: &Value, schema: &Schema) -> Value {
    let row = one.spellings.iter().find(|(own, _)| is_same(own, sent));
    match (row, one.case, sent) {
        (Some((_, read)), ..) if stays_numeric(sent, read, schema) => sent.clone(),
        (Some((_, read)), ..) => read.clone(),
        (None, Some(Case::Upper), Value::String(text)) => text.to_uppercase().into(),
        (None, Some(Case::Lower), Value::String(text)) => text.to_lowercase().into(),
        _ => sent.clone(),
    }
}

/// Whether a boolean that is sent as 0 or 1 is also returned so. A provider reads that without a `from`.
fn stays_numeric(sent: &Value, read: &Value, schema: &Schema) -> bool {
    let digit = read.as_bool().map(u64::from);
    digit.is_some() && sent.as_u64() == digit && !schema.admits(read)
}

/// The scalar in the type of `schema`; null if its `enum` excludes it.
fn within(schema: &Schema, scalar: Value) -> Value {
    match codec::text(&scalar) {
        Some(text) if !schema.values().is_empty() => {
            pointer::allowed(schema, &text).unwrap_or_default()
        }
        Some(_) if !schema.admits(&scalar) => codec::typed(schema, scalar),
        _ => scalar,
    }
}
