//! Encodes Terraform values as the JSON of request bodies.

use super::Phase;
use crate::declaration::{Attribute, Clear, Kind, Presence, Sent};
use crate::failure::Failure;
use crate::value::wire_form;
use crate::value::{configured, pointer, projection, untyped};
use tfsdk::Value;
use tfsdk::value::json::Json;

/// Whether `attribute` may be sent in a body in this phase. Computed attributes never are.
pub(crate) fn is_sendable(attribute: &Attribute, phase: Phase) -> bool {
    attribute.presence != Presence::Computed
        && match attribute.sent {
            Sent::Always => true,
            Sent::OnCreate => phase == Phase::Create,
            Sent::OnUpdate => phase == Phase::Update,
            Sent::Never => false,
        }
}

/// A null that every style of body sends as `null`. Terraform's own nulls never have this type.
pub(crate) fn explicit_null() -> Value {
    Value::Dynamic(Box::new((tfsdk::Type::Dynamic, Value::Null)))
}

pub(crate) fn is_explicit_null(value: &Value) -> bool {
    matches!(value, Value::Dynamic(inner) if matches!(**inner, (tfsdk::Type::Dynamic, Value::Null)))
}

/// Whether a value of `kind` holds write-only ones.
pub(super) fn write_only_inside(kind: &Kind) -> bool {
    kind.has(|one| one.write_only)
}

/// The JSON object with the sendable attributes of `wanted`.
pub(super) fn object(
    attributes: &[Attribute],
    wanted: &Value,
    phase: Phase,
) -> Result<Json, Failure> {
    let mut json = Json::object();
    for attribute in attributes.iter().filter(|a| is_sendable(a, phase)) {
        let value = configured(attribute, wanted);
        if let Some(member) = member(attribute, &value, phase)? {
            put(&mut json, attribute, member);
        }
    }
    Ok(json)
}

/// Inserts `member`, the JSON of `attribute`, into that of its parent object.
pub(super) fn put(object: &mut Json, attribute: &Attribute, member: Json) {
    match member {
        Json::Object(members) if attribute.inline && !attribute.whole => {
            for (name, member) in members {
                object.insert(&pointer::of(&name), member);
            }
        }
        member if attribute.whole => *object = member,
        _ if attribute.inline => {}
        member => {
            let member = projection::written(attribute, member);
            pointer::insert(object, &pointer::in_request(attribute), member, true);
        }
    }
}

/// The JSON of one attribute; `None` for a null that is left out.
pub(super) fn member(
    attribute: &Attribute,
    value: &Value,
    phase: Phase,
) -> Result<Option<Json>, Failure> {
    if is_explicit_null(value) {
        return Ok(Some(Json::Null));
    }
    if value.is_null() || value.is_unknown() {
        // In an update, null would clear a value that only the API knows.
        let kept = phase == Phase::Update && (value.is_unknown() || attribute.write_only);
        return Ok((attribute.clear == Clear::AlwaysNull && !kept).then_some(Json::Null));
    }
    json(&attribute.kind, value, phase)
        .map(|json| wire_form::encode(attribute, json))
        .map_err(|what| {
            Failure::new(format!("The value of `{}` {what}.", attribute.name))
                .or_advise("Correct it in the configuration.")
        })
}

/// The JSON of `value`; the error completes the sentence "the value …".
pub(super) fn json(kind: &Kind, value: &Value, phase: Phase) -> Result<Json, String> {
    let elements = |element: &'static Kind, values: &[Value]| {
        let values = values.iter().map(|value| json(element, value, phase));
        Ok(Json::Array(values.collect::<Result<_, String>>()?))
    };
    match (kind, value.undynamic()) {
        (_, Value::Null) => Ok(Json::Null),
        (_, Value::Unknown(_)) => Err("is not known yet".to_owned()),
        (Kind::Json, Value::String(text)) => {
            Json::parse(text).map_err(|error| format!("is {error}"))
        }
        (Kind::Scalar(of), Value::String(text)) => untyped::scalar(*of, text),
        (Kind::Dynamic, value) => untyped::json(value),
        (Kind::List(element), Value::List(values)) => elements(element, values),
        (Kind::Set(element), Value::Set(values)) => elements(element, values),
        (Kind::Map(element), Value::Map(members)) => {
            let members = members
                .iter()
                .map(|(key, value)| Ok((key.as_str(), json(element, value, phase)?)));
            members.collect::<Result<Json, String>>()
        }
        (Kind::Object(attributes), value @ Value::Object(_)) => object(attributes, value, phase)
            .map_err(|failure| format!("is invalid: {}", failure.cause().trim_end_matches('.'))),
        (_, Value::String(text)) => Ok(Json::String(text.clone())),
        (_, Value::Number(number)) => Ok(Json::Number(number.clone())),
        (_, Value::Bool(value)) => Ok(Json::Bool(*value)),
        (_, value) => Err(format!("has the wrong type: {}", value_kind(value))),
    }
}

fn value_kind(value: &Value) -> &'static str {
    match value {
        Value::List(_) => "it is a list",
        Value::Set(_) => "it is a set",
        Value::Map(_) => "it is a map",
        Value::Object(_) => "it is an object",
        _ => "it is a scalar",
    }
}
