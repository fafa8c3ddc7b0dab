//! Decides which variant of a union (`oneOf`) a response has.

use super::{decode_exactly, decode_quietly, member, pointer, put};
use crate::declaration::{Attribute, Kind, Presence};
use std::borrow::Cow;
use std::collections::BTreeSet;
use tfsdk::Value;
use tfsdk::value::json::Json;
use tfsdk_conventions::id;

/// The variants whose discriminator constants `json` has, or for variants without any, all required members.
pub(crate) fn matching(attributes: &[Attribute], json: &Json) -> Vec<&'static str> {
    let variants = attributes.iter().filter(|attribute| attribute.is_form());
    let fitting = variants.filter_map(|variant| {
        let has = match variant.kind {
            Kind::Object(members) if !variant.whole => {
                json.as_object().is_some() && fits(members, json)
            }
            kind => takes(&kind, json),
        };
        has.then_some(variant.name)
    });
    fitting.collect()
}

/// Whether the variant is a string or an integer that a configuration may give in place of an object.
fn is_key(variant: &Attribute) -> bool {
    variant.whole && variant.is_argument() && matches!(variant.kind, Kind::String | Kind::Integer)
}

/// The value of a scalar variant, if the server has expanded it to the object `json` at the pointer `at`: one with a
/// member named like the property, or with an `id`.
pub(crate) fn contracted(
    variant: &Attribute,
    all: &[Attribute],
    json: &Json,
    at: &str,
) -> Option<Value> {
    let requires_id = |one: &Attribute| {
        let mut members = one.kind.members().iter();
        members.any(|member| member.name == "id" && member.presence == Presence::Required)
    };
    let own = at.rsplit('/').next().filter(|_| is_key(variant))?;
    let id = || json.get("id").filter(|_| all.iter().any(requires_id));
    let key = json.get(&pointer::unescape(own)).or_else(id)?;
    takes(&variant.kind, key).then(|| decode_quietly(&variant.kind, key))
}

/// `response` with the expected scalar variant restored, if the server expanded it to an object with that key.
fn with_expected_key(
    attributes: &[Attribute],
    expected: &Value,
    response: &Value,
) -> Option<Value> {
    let mut keys = attributes.iter().filter(|one| is_key(one));
    let variant = keys.find(|one| !member(expected, one.name).is_null())?;
    let key = member(expected, variant.name);
    let objects = attributes.iter().filter(|one| one.is_form());
    let mut objects = objects.map(|one| member(response, one.name));
    objects.find(|object| id::KEYS.iter().any(|name| member(object, name) == key))?;
    let mut contracted = response.clone();
    for one in attributes.iter().filter(|one| one.is_form()) {
        let value = member(expected, one.name).clone();
        put(&mut contracted, one.name, value);
    }
    Some(contracted)
}

/// Whether `json` is a value of `kind` without conversion between scalar types.
fn takes(kind: &Kind, json: &Json) -> bool {
    let typed = match (kind, json) {
        (Kind::String, Json::String(_))
        | (Kind::Integer | Kind::Number, Json::Number(_))
        | (Kind::Boolean, Json::Bool(_)) => true,
        (Kind::String | Kind::Integer | Kind::Number | Kind::Boolean, _) => false,
        _ => true,
    };
    typed && decode_exactly(kind, json).is_some()
}

fn fits(members: &[Attribute], json: &Json) -> bool {
    let mut constants = members.iter().filter(|one| !one.is_shown()).peekable();
    if constants.peek().is_some() {
        return constants.all(|constant| has_value(constant, json));
    }
    members
        .iter()
        .filter(|member| member.presence == Presence::Required && member.returned)
        .all(|member| crate::value::projection::read(member, json).is_some())
}

pub(crate) fn has_value(constant: &Attribute, json: &Json) -> bool {
    let found = json.pointer(&pointer::of_attribute(constant));
    let wanted = constant
        .default
        .and_then(|literal| crate::value::literal_value(&constant.kind, literal));
    let found = found.map(|json| decode_quietly(&constant.kind, json));
    found.is_some() && found == wanted
}

/// The members of `json` that no attribute covers.
pub(crate) fn rest(attributes: &[Attribute], json: &Json) -> Json {
    let Json::Object(members) = json else {
        return Json::Null;
    };
    let named: BTreeSet<String> = attributes.iter().flat_map(names).collect();
    let others = members.iter().filter(|(name, _)| !named.contains(*name));
    others
        .map(|(name, member)| (name.clone(), member.clone()))
        .collect()
}

/// The names of the properties that `attribute` covers.
fn names(attribute: &Attribute) -> Vec<String> {
    match attribute.kind {
        _ if attribute.whole => Vec::new(),
        Kind::Object(members) if attribute.inline => members.iter().flat_map(names).collect(),
        _ => {
            let pointer = pointer::of_attribute(attribute);
            let first = pointer.split('/').nth(1).unwrap_or_default();
            vec![pointer::unescape(first)]
        }
    }
}

/// Reduces `response` to one variant if several match. Prefers the one that `expected` has, then a scalar variant, then
/// the one with the most values.
pub(crate) fn chosen<'a>(
    attributes: &[Attribute],
    expected: &Value,
    response: &'a Value,
) -> Cow<'a, Value> {
    if let Some(contracted) = with_expected_key(attributes, expected, response) {
        return Cow::Owned(contracted);
    }
    let is_set = |value: &Value, variant: &Attribute| !member(value, variant.name).is_null();
    let variants = attributes.iter().filter(|attribute| attribute.is_form());
    let possible = Vec::from_iter(variants.filter(|one| is_set(response, one)));
    if possible.len() < 2 {
        return Cow::Borrowed(response);
    }
    let value_count = |variant: &Attribute| match response.attribute(variant.name) {
        Some(Value::Object(members)) => members.values().filter(|value| !value.is_null()).count(),
        _ if is_key(variant) => usize::MAX,
        _ => 0,
    };
    let wanted = possible.iter().find(|variant| is_set(expected, variant));
    // In a tie, the first.
    let fullest = || possible.iter().rev().max_by_key(|one| value_count(one));
    let best = wanted.or_else(fullest);
    let mut response = response.clone();
    if let (Some(best), Some(members)) = (best, response.as_object_mut()) {
        for variant in possible.iter().filter(|variant| variant.name != best.name) {
            members.insert(variant.name.to_owned(), Value::Null);
        }
    }
    Cow::Owned(response)
}
