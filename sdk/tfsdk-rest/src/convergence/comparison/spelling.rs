//! Tests whether two values are spellings of the same one, from the strictest test to the loosest.
//!
//! ```text
//! is_proven_equal     "Tea "          "tea"
//! is_respelled        "example.com"   "Example.com."
//! has_same_letters    "Café au lait"  "cafe-au-lait"
//! ```

use crate::declaration::Kind;
use crate::value::format::unit::lowercase_outside_units;
use crate::value::{Resemblance, decode_quietly, is_zero, member};
use tfsdk::Value;
use tfsdk::value::json::Json;
use unicode_normalization::UnicodeNormalization as _;

/// Whether two scalars of `kind` are certainly the same value.
pub(crate) fn is_proven_equal(kind: &Kind, left: &Value, right: &Value) -> bool {
    match (left, right) {
        (Value::String(left), Value::String(right)) => {
            Resemblance::of(left, right) == Resemblance::Equal
        }
        (Value::Number(left), Value::Number(right)) if left != right => {
            // A server may round a number to a 64-bit float. But an integer that has lost digits, such as an id, is a
            // different value.
            let may_round = matches!(kind, Kind::Number) || left.to_i128().is_none();
            may_round && left.to_f64().is_normal() && left.to_f64() == right.to_f64()
        }
        (Value::Number(_), Value::Number(_)) => true,
        _ => left == right,
    }
}

/// Whether two strings differ only in letter case outside a unit, spaces, or a final dot or slash.
pub(crate) fn is_respelled(left: &Value, right: &Value) -> bool {
    folded(left) == folded(right)
}

/// A string without the differences that [`is_respelled`] ignores. Any other value is unchanged.
pub(in crate::convergence) fn folded(value: &Value) -> Value {
    let Some(text) = value.as_str() else {
        return value.clone();
    };
    let words: Vec<_> = text.split_whitespace().collect();
    Value::String(lowercase_outside_units(
        words.join(" ").trim_end_matches(['.', '/']),
    ))
}

/// Whether two values have the same letters and digits, apart from case, accents and the order of elements.
pub(crate) fn has_same_letters(left: &Value, right: &Value) -> bool {
    letters(left) == letters(right)
}

fn letters(value: &Value) -> Value {
    match value.undynamic() {
        Value::String(text) => {
            let characters = text.nfd().filter(|character| character.is_alphanumeric());
            Value::string(String::from_iter(characters).to_lowercase())
        }
        Value::List(elements) | Value::Set(elements) => {
            let mut elements = Vec::from_iter(elements.iter().map(letters));
            elements.sort();
            Value::List(elements)
        }
        Value::Map(entries) | Value::Object(entries) => {
            Value::map((entries.iter()).map(|(key, entry)| (key.clone(), letters(entry))))
        }
        other => other.clone(),
    }
}

/// Whether `whole` has, in some spelling, every value that is set in `part`. A null in `whole` matches anything.
pub(super) fn includes(whole: &Value, part: &Value) -> bool {
    match part {
        Value::Object(members) | Value::Map(members) => members
            .iter()
            .all(|(name, value)| includes(member(whole, name), value)),
        part => is_zero(part) || whole.is_null() || is_respelled(whole, part),
    }
}

/// The JSON document in a string; null if it has none.
pub(in crate::convergence) fn parsed(text: &Value) -> Value {
    let json = text.as_str().and_then(|text| Json::parse(text).ok());
    decode_quietly(&Kind::Dynamic, &json.unwrap_or_default())
}
