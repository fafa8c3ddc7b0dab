//! Finds and sets the parts of a value by name, or by a dotted address such as `metadata.name`.

use crate::declaration::{Attribute, Kind};
use tfsdk::Value;

/// The declaration of `name`, which may lead into objects.
pub(crate) fn declared(attributes: &'static [Attribute], name: &str) -> Option<&'static Attribute> {
    let named = |name| attributes.iter().find(|attribute| attribute.name == name);
    let Some((first, rest)) = name.split_once('.') else {
        return named(name);
    };
    match named(first)?.kind {
        Kind::Object(members) => declared(members, rest),
        _ => None,
    }
}

/// The value of `name`, which may lead into objects: `metadata.name`.
pub(crate) fn look_up<'a>(value: &'a Value, name: &str) -> Option<&'a Value> {
    name.split('.')
        .try_fold(value, |value, name| value.attribute(name))
}

/// Like [`look_up`], with null for a missing value.
pub(crate) fn at<'a>(object: &'a Value, address: &str) -> &'a Value {
    look_up(object, address).unwrap_or(&Value::Null)
}

/// Like [`at`], but the members of an unknown object are unknown.
pub(crate) fn planned_at<'a>(object: &'a Value, address: &str) -> &'a Value {
    address
        .split('.')
        .fold(object, |value, name| match value.is_unknown() {
            true => value,
            false => member(value, name),
        })
}

/// The member of an object or a map; null if there is none.
pub(crate) fn member<'a>(value: &'a Value, name: &str) -> &'a Value {
    match value.undynamic() {
        Value::Object(members) | Value::Map(members) => members.get(name).unwrap_or(&Value::Null),
        _ => &Value::Null,
    }
}

pub(crate) fn elements(value: &Value) -> &[Value] {
    value.as_elements().unwrap_or_default()
}

pub(crate) fn collection(kind: &Kind, elements: Vec<Value>) -> Value {
    match kind {
        Kind::Set(_) => Value::set(elements),
        _ => Value::List(elements),
    }
}

/// An object whose attributes are all null.
pub(crate) fn nothing(attributes: &'static [Attribute]) -> Value {
    let shown = attributes.iter().filter(|attribute| attribute.is_shown());
    Value::object(shown.map(|attribute| (attribute.name, Value::Null)))
}

/// Sets the value at `name`, a dotted address, and creates the missing objects on the way.
pub(crate) fn put_into(
    attributes: &'static [Attribute],
    object: &mut Value,
    name: &str,
    value: Value,
) {
    let Some((first, rest)) = name.split_once('.') else {
        return put(object, name, value);
    };
    let Some(Kind::Object(inner)) = declared(attributes, first).map(|one| &one.kind) else {
        return;
    };
    let Some(members) = object.as_object_mut() else {
        return;
    };
    let member = members.entry(first.to_owned()).or_default();
    if member.as_object().is_none() {
        *member = nothing(inner);
    }
    put_into(inner, member, rest, value);
}

/// Puts `value` at `name`, which may lead into objects that exist.
pub(crate) fn put(object: &mut Value, name: &str, value: Value) {
    let Some(members) = object.as_object_mut() else {
        return;
    };
    let Some((first, rest)) = name.split_once('.') else {
        members.insert(name.to_owned(), value);
        return;
    };
    if let Some(member) = members.get_mut(first) {
        put(member, rest, value);
    }
}

/// Copies the attributes `names` from `known` where `object` has none. A response need not repeat
/// the parameters of its request.
pub(crate) fn fill(object: &mut Value, names: &[&'static str], known: &Value) {
    for name in names {
        let absent = look_up(object, name).is_none_or(Value::is_null);
        if let Some(value) = look_up(known, name).filter(|value| !value.is_unknown() && absent) {
            put(object, name, value.clone());
        }
    }
}
