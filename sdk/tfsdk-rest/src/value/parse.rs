//! Parses a value from a string that a user wrote, in an import ID or an environment variable.

use super::from_text;
use super::plain_text::one_line;
use crate::declaration::{Attribute, Kind};
use crate::failure::Failure;
use tfsdk::value::json::Json;
use tfsdk::{Number, Value};

/// Parses `text` as a value of `attribute`. Errors call it `name`.
pub(crate) fn typed(
    attribute: Option<&Attribute>,
    name: &str,
    text: &str,
) -> Result<Value, Failure> {
    let kind = attribute.map_or(&Kind::String, |attribute| &attribute.kind);
    of_kind(kind, name, text)
}

pub(crate) fn of_kind(kind: &Kind, name: &str, text: &str) -> Result<Value, Failure> {
    let wrong = |wanted: &str| {
        let text = one_line(text, 200);
        Failure::new(format!("`{name}` must be {wanted}, but is \"{text}\"."))
    };
    Ok(match kind {
        Kind::Integer | Kind::Number => {
            let number = Number::parse(text.trim())
                .ok()
                .filter(|number| matches!(kind, Kind::Number) || number.is_integer());
            Value::Number(number.ok_or_else(|| wrong("a number"))?)
        }
        Kind::Boolean => Value::Bool(text.parse().map_err(|_| wrong("true or false"))?),
        Kind::Object(_) => Json::parse(text)
            .ok()
            .and_then(|json| from_json(kind, &json))
            .ok_or_else(|| wrong("a JSON object of its attributes"))?,
        _ => Value::string(text),
    })
}

/// A structured part of an id, written with the names of the attributes.
fn from_json(kind: &Kind, json: &Json) -> Option<Value> {
    match (kind, json) {
        (_, Json::Null) => Some(Value::Null),
        (Kind::Object(members), Json::Object(_)) => {
            let shown = members.iter().filter(|member| member.is_shown());
            let values = shown.map(|member| {
                let given = json.get(member.name).unwrap_or(&Json::Null);
                Some((member.name.to_owned(), from_json(&member.kind, given)?))
            });
            values.collect::<Option<_>>().map(Value::Object)
        }
        (Kind::List(element), Json::Array(all)) => {
            let elements = all.iter().map(|one| from_json(element, one));
            elements.collect::<Option<_>>().map(Value::List)
        }
        (_, Json::String(text)) => Some(from_text(kind, text)).filter(|value| !value.is_null()),
        (_, Json::Number(_) | Json::Bool(_)) => from_json(kind, &Json::String(json.to_string())),
        _ => None,
    }
}
