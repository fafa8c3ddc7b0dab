//! Where requests and responses have an attribute, as the pointers and moves of the mock's description.

use crate::mock_steps;
use crate::model::{
    Attribute, AttributeMap, Kind, Presence, Resource, Returned, Sent, Validator, WireForm,
};
use openapi_mock::description::{Case, Move};
use serde_json::{Value, json};
use std::collections::BTreeSet;
use tfsdk_conventions::property_path::constant_member;

/// A JSON Pointer without the steps `{}` and `{name=value}`, which only describe the shape of a request.
pub fn pointer(place: &str) -> String {
    let is_shape = |step: &&str| constant_member(step).is_some();
    let pointer = mock_steps::pointer(place);
    Vec::from_iter(pointer.split('/').filter(|step| !is_shape(step))).join("/")
}

/// The pointer to an attribute in the object of a response.
pub fn read(attribute: &Attribute) -> String {
    match attribute.inline || attribute.whole {
        true => String::new(),
        false => pointer(&attribute.wire),
    }
}

/// The pointer to an attribute in the object of a request.
pub fn sent(attribute: &Attribute) -> String {
    match attribute.sent_at.as_str() {
        "" => read(attribute),
        other => pointer(other),
    }
}

/// The pointer to the attribute, element or entry at a dotted address; `of` gives that of one attribute.
pub fn at(attributes: &AttributeMap, address: &str, of: fn(&Attribute) -> String) -> String {
    let (mut pointer, mut members) = (String::new(), Some(attributes));
    for step in address.split('.') {
        match members.and_then(|all| all.get(step)) {
            Some(attribute) => {
                pointer += &of(attribute);
                members = attribute.kind.object().map(|all| &**all);
            }
            None => pointer += &mock_steps::pointer(step),
        }
    }
    pointer
}

/// Where the mock keeps an attribute: at its pointer, or under its name if it is an argument that no response has.
pub fn slot(resource: &Resource, address: &str) -> String {
    match resource.attributes.get(address) {
        Some(one) if one.returned == Returned::Never && one.presence != Presence::Computed => {
            address.to_owned()
        }
        _ => at(&resource.attributes, address, read),
    }
}

/// The attributes by which requests find an object.
pub fn keys(resource: &Resource) -> BTreeSet<&String> {
    let operations = super::steps::operations(resource);
    let named = operations.flat_map(|one| one.path_parameters.values().chain(one.among.values()));
    named.chain(&resource.import).collect()
}

/// The move of an attribute's value from the pointer `sent` to `slot`.
pub fn moved(attribute: Option<&Attribute>, sent: String, slot: String) -> Move {
    let mut plain = Move {
        sent,
        slot,
        ..Move::default()
    };
    if let Some(attribute) = attribute {
        let members = attribute.kind.object();
        plain.inside = members.map(|all| moves(all, "")).unwrap_or_default();
        plain.is_map = matches!(attribute.kind, Kind::Map(_));
        (plain.spellings, plain.case) = (spellings(attribute), case(attribute));
    }
    plain
}

/// The moves for the object at the pointer `object` of a request. Other properties stay where they are.
pub fn moves(attributes: &AttributeMap, object: &str) -> Vec<Move> {
    let mut all = Vec::new();
    for attribute in attributes.values().filter(|one| is_in_bodies(one)) {
        if let Some(members) = attribute.kind.object().filter(|_| attribute.inline) {
            all.extend(moves(members, object));
        } else if !attribute.whole && attribute.returned == Returned::Always {
            let (from, to) = (sent(attribute), read(attribute));
            let is_elsewhere = from != to;
            let one = moved(Some(attribute), format!("{object}{from}"), to);
            if is_elsewhere || !one.inside.is_empty() || is_respelled(attribute) {
                all.push(one);
            }
        }
    }
    all
}

/// Follow-up requests send attributes that the create and the update do not.
fn is_in_bodies(attribute: &Attribute) -> bool {
    attribute.presence != Presence::Computed
}

/// The names of an enum are Terraform's alone: requests and responses have the document's values.
pub fn is_respelled(attribute: &Attribute) -> bool {
    let [read, sent] = attribute.encodings();
    let has_only_names = read == sent && attribute.value_names().is_some();
    !has_only_names && (read.is_some() || sent.is_some())
}

/// The pointers of the moved arguments below `outer`. The mock must not invent values for them.
pub fn unset(attributes: &AttributeMap, outer: &str) -> Vec<String> {
    let mut all = Vec::new();
    for attribute in attributes.values().filter(|one| is_in_bodies(one)) {
        let at = format!("{outer}{}", read(attribute));
        let is_optional = matches!(
            attribute.presence,
            Presence::Optional | Presence::OptionalComputed
        );
        let is_moved = read(attribute) != sent(attribute) || attribute.sent == Sent::Never;
        if is_respelled(attribute) || is_optional && is_moved {
            all.extend((attribute.returned == Returned::Always).then_some(at));
        } else if let Kind::Object(members) = &attribute.kind {
            all.extend(unset(members, &at));
        }
    }
    all
}

/// The pairs of Terraform's value and the API's in a wire form; empty for a form that is a word.
fn table(form: Option<&WireForm>) -> &[(Value, Value)] {
    match form {
        Some(WireForm::Values(rows)) => rows,
        _ => &[],
    }
}

/// How responses spell the scalar that Terraform has as `text`; `None` if they omit it.
pub fn as_read(attribute: &Attribute, text: &str) -> Option<String> {
    let value = match attribute.kind {
        Kind::Boolean | Kind::Integer | Kind::Number => serde_json::from_str(text).ok()?,
        _ => json!(text),
    };
    let [read, _] = attribute.encodings();
    match spelled(&value, read.as_ref()) {
        Value::Null => None,
        Value::String(text) => Some(text),
        other => Some(other.to_string()),
    }
}

/// How requests and responses spell each value that the model lists.
fn spellings(attribute: &Attribute) -> Vec<(Value, Value)> {
    if !is_respelled(attribute) {
        return Vec::new();
    }
    let [read, sent] = attribute.encodings();
    let (read, sent) = (read.as_ref(), sent.as_ref());
    let rows = table(sent).iter().chain(table(read));
    let mut values = Vec::from_iter(rows.map(|(natural, _)| natural.clone()));
    if *attribute.kind.innermost() == Kind::Boolean {
        values.extend([json!(true), json!(false)]);
    }
    for validator in &attribute.validators {
        if let Validator::OneOf(allowed) = validator {
            values.extend(allowed.iter().map(|value| json!(value)));
        }
    }
    let pairs = values.iter();
    Vec::from_iter(pairs.map(|value| (spelled(value, sent), spelled(value, read))))
}

fn spelled(value: &Value, form: Option<&WireForm>) -> Value {
    let text = |value: &Value| value.as_str().map_or(value.to_string(), str::to_owned);
    match (form, value) {
        (Some(WireForm::String), _) => json!(text(value)),
        (Some(WireForm::Number), Value::Bool(flag)) => json!(u8::from(*flag)),
        (Some(WireForm::Uppercase), Value::String(own)) => json!(own.to_uppercase()),
        (Some(WireForm::Lowercase), Value::String(own)) => json!(own.to_lowercase()),
        _ => {
            let mut rows = table(form).iter();
            let row = rows.find(|(natural, _)| text(natural) == text(value));
            row.map_or(value, |(_, wire)| wire).clone()
        }
    }
}

/// A response without a case of its own has the opposite of the request's.
fn case(attribute: &Attribute) -> Option<Case> {
    match attribute.encodings() {
        [Some(WireForm::Uppercase), _] => Some(Case::Upper),
        [Some(WireForm::Lowercase), _] | [None, Some(WireForm::Uppercase)] => Some(Case::Lower),
        _ => None,
    }
}
