//! Decodes the JSON of a response into Terraform values. Converts between scalar types where nothing is lost, and
//! reports any other type mismatch as a [`Misfit`].

use super::secrets::{Secrets, Shown};
use super::{pointer, projection, variant, wire_form};
use crate::declaration::{Attribute, Kind};
use tfsdk::value::json::Json;
use tfsdk::{AttributePath, Number, Value};

/// A part of a response that does not fit its attribute.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Misfit {
    pub path: AttributePath,
    /// Where in the body, as a JSON pointer.
    pub pointer: String,
    /// The expected and the actual type, as the end of a sentence.
    pub what: String,
    /// The actual value, if it is a scalar. It may be a secret.
    pub scalar: Option<Json>,
    pub weight: Weight,
}

/// The severity of a misfit.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Weight {
    /// The response cannot be understood.
    Wrong,
    /// It has a variant that the provider does not know: worth a warning.
    OtherVariant,
    /// A computed attribute has another type. The rest of the object is usable.
    Computed,
}

impl Misfit {
    pub(crate) fn describe(&self, secrets: &Secrets) -> Shown {
        let subject = match self.path.is_root() {
            true => "the object".to_owned(),
            false => format!("`{}`", self.path),
        };
        let text = format!(
            "The API response does not match the provider's schema: {subject} (at {}) {}.",
            if self.pointer.is_empty() {
                "/"
            } else {
                &self.pointer
            },
            self.what
        );
        secrets.shown(&text, 600)
    }
}

/// Decodes `json`, which is at the pointer `at`, as `kind`. What does not fit becomes null and is added to `misfits`.
pub(crate) fn value(
    kind: &Kind,
    json: &Json,
    path: &AttributePath,
    at: &str,
    misfits: &mut Vec<Misfit>,
) -> Value {
    match (kind, json) {
        (_, Json::Null) => Value::Null,
        (Kind::Json, json) => Value::string(json.to_string()),
        (Kind::Dynamic, json) => Value::dynamic(untyped_value(json)),
        (Kind::List(element), Json::Array(elements)) => {
            Value::list(values(element, elements, path, at, misfits))
        }
        (Kind::Set(element), Json::Array(elements)) => {
            Value::set(values(element, elements, path, at, misfits))
        }
        (Kind::Map(element), Json::Object(members)) => {
            Value::map(members.iter().map(|(key, member)| {
                let at = format!("{at}/{}", pointer::escape(key));
                let value = value(element, member, &path.key(key.clone()), &at, misfits);
                (key.clone(), value)
            }))
        }
        (Kind::Object(attributes), _) if attributes.iter().any(|one| one.is_form()) => {
            variant(attributes, json, path, at, misfits)
        }
        (Kind::Object(attributes), Json::Object(_)) => object(attributes, json, path, at, misfits),
        // A reference that the server has expanded.
        (Kind::String | Kind::Integer | Kind::Scalar(_), Json::Object(_))
            if let Some(id) = json.get("id").and_then(|id| scalar(kind, id)) =>
        {
            id
        }
        (kind, json) => scalar(kind, json).unwrap_or_else(|| {
            misfits.push(Misfit {
                path: path.clone(),
                pointer: at.to_owned(),
                what: format!("should be {}, but is {}", wanted(kind), found(json)),
                scalar: json.scalar_text().map(|_| json.clone()),
                weight: Weight::Wrong,
            });
            Value::Null
        }),
    }
}

/// Like [`value`], where what does not fit need not be reported.
pub(crate) fn decode_quietly(kind: &Kind, json: &Json) -> Value {
    value(kind, json, &AttributePath::root(), "", &mut Vec::new())
}

/// `None` unless all of `json` fits.
pub(crate) fn decode_exactly(kind: &Kind, json: &Json) -> Option<Value> {
    let mut misfits = Vec::new();
    let value = value(kind, json, &AttributePath::root(), "", &mut misfits);
    misfits.is_empty().then_some(value)
}

/// Decodes a union (`oneOf`). An unknown variant, which the API may have added, becomes null and is reported.
fn variant(
    attributes: &[Attribute],
    json: &Json,
    path: &AttributePath,
    at: &str,
    misfits: &mut Vec<Misfit>,
) -> Value {
    let known = knows_variant(attributes, json, path, at, misfits);
    let is_shared = |one: &Attribute| one.is_shown() && !one.is_form();
    let others = attributes.iter().any(is_shared);
    match known || others && json.as_object().is_some() {
        true => object(attributes, json, path, at, misfits),
        false => Value::Null,
    }
}

/// Whether `json` matches a declared variant. If not, that is reported.
pub(crate) fn knows_variant(
    attributes: &[Attribute],
    json: &Json,
    path: &AttributePath,
    at: &str,
    misfits: &mut Vec<Misfit>,
) -> bool {
    let known = !variant::matching(attributes, json).is_empty();
    let empty = json.as_object().is_some_and(|members| members.is_empty());
    if !known && !empty {
        misfits.push(Misfit {
            path: path.clone(),
            pointer: at.to_owned(),
            what: format!(
                "is {} that matches no variant known to this provider",
                found(json)
            ),
            scalar: None,
            weight: Weight::OtherVariant,
        });
    }
    known
}

/// Decodes JSON without a declared type.
fn untyped_value(json: &Json) -> Value {
    match json {
        Json::Null => Value::Null,
        Json::Bool(value) => Value::Bool(*value),
        Json::Number(number) => Value::Number(number.clone()),
        Json::String(text) => Value::string(text.as_str()),
        Json::Array(elements) => Value::list(elements.iter().map(untyped_value)),
        Json::Object(all) => Value::object(
            all.iter()
                .map(|(key, one)| (key.clone(), untyped_value(one))),
        ),
    }
}

pub(crate) fn object(
    attributes: &[Attribute],
    json: &Json,
    path: &AttributePath,
    at: &str,
    misfits: &mut Vec<Misfit>,
) -> Value {
    let variants = variant::matching(attributes, json);
    Value::object(attributes.iter().filter(|a| a.is_shown()).map(|attribute| {
        let pointer = pointer::of_attribute(attribute);
        let found = wire_form::decode(attribute, projection::read(attribute, json));
        let found = match found.as_deref() {
            Some(_) if attribute.is_form() && !variants.contains(&attribute.name) => {
                variant::contracted(attribute, attributes, json, at).unwrap_or_default()
            }
            Some(member) if attribute.whole => {
                let path = path.attribute(attribute.name);
                value(&attribute.kind, member, &path, at, misfits)
            }
            Some(member) if attribute.inline && !attribute.is_form() => {
                // The document says little about additional properties, so their misfits are dropped silently.
                let others = variant::rest(attributes, member);
                value(&attribute.kind, &others, path, at, &mut Vec::new())
            }
            Some(member) if !attribute.returned || attribute.may_be_withheld() => {
                // Responses are not expected to have this attribute, so a property of another type is something else.
                let path = path.attribute(attribute.name);
                value(&attribute.kind, member, &path, at, &mut Vec::new())
            }
            Some(member) if !attribute.write_only => {
                let path = path.attribute(attribute.name);
                let before = misfits.len();
                let at = format!("{at}{pointer}");
                let found = value(&attribute.kind, member, &path, &at, misfits);
                if attribute.sensitive {
                    // A longer pointer may have the keys of a map.
                    for misfit in &mut misfits[before..] {
                        misfit.pointer.clone_from(&at);
                    }
                }
                if attribute.may_be_computed() {
                    let inside = misfits[before..].iter_mut();
                    let wrong = inside.filter(|one| one.weight == Weight::Wrong);
                    wrong.for_each(|misfit| misfit.weight = Weight::Computed);
                }
                found
            }
            _ => Value::Null,
        };
        (attribute.name, found)
    }))
}

fn values(
    element: &Kind,
    elements: &[Json],
    path: &AttributePath,
    at: &str,
    misfits: &mut Vec<Misfit>,
) -> Vec<Value> {
    let decoded = elements.iter().zip(0..).map(|(json, index)| {
        let at = format!("{at}/{index}");
        value(element, json, &path.index(index), &at, misfits)
    });
    decoded.collect()
}

/// Parses a scalar from a header or a path; null if it does not fit `kind`.
pub(crate) fn from_text(kind: &Kind, text: &str) -> Value {
    scalar(kind, &Json::String(text.to_owned())).unwrap_or_default()
}

/// Decodes a scalar. Many APIs send numbers and booleans as strings, or the reverse.
fn scalar(kind: &Kind, json: &Json) -> Option<Value> {
    let number = |number: &Number| match kind {
        Kind::Integer if !number.is_integer() => None,
        _ => Some(Value::Number(number.clone())),
    };
    match (kind, json) {
        (Kind::String | Kind::Scalar(_), _) => json.scalar_text().map(Value::string),
        (Kind::Integer | Kind::Number, Json::Number(found)) => number(found),
        (Kind::Integer | Kind::Number, Json::String(text)) => {
            number(&Number::parse(text.trim()).ok()?)
        }
        (Kind::Boolean, Json::Bool(value)) => Some(Value::Bool(*value)),
        (Kind::Boolean, Json::String(_) | Json::Number(_)) => {
            match json.scalar_text()?.to_ascii_lowercase().as_str() {
                "true" | "1" => Some(Value::Bool(true)),
                "false" | "0" => Some(Value::Bool(false)),
                _ => None,
            }
        }
        _ => None,
    }
}

fn wanted(kind: &Kind) -> &'static str {
    match kind {
        Kind::String => "a string",
        Kind::Integer => "an integer",
        Kind::Number => "a number",
        Kind::Boolean => "true or false",
        Kind::Json => "JSON",
        Kind::Scalar(_) => "a string, number or boolean",
        Kind::Dynamic => "a value",
        Kind::List(_) | Kind::Set(_) => "an array",
        Kind::Map(_) | Kind::Object(_) => "an object",
    }
}

/// Describes the type of `json`. The text of a string is left out, since it may be a secret.
fn found(json: &Json) -> String {
    match json {
        Json::Null => "null".to_owned(),
        Json::Bool(value) => value.to_string(),
        Json::Number(number) if number.is_integer() => "an integer".to_owned(),
        Json::Number(_) => "a number with a fraction".to_owned(),
        Json::String(_) => "a string".to_owned(),
        Json::Array(elements) => format!("an array of length {}", elements.len()),
        Json::Object(_) => "an object".to_owned(),
    }
}
