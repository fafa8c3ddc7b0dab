//! Helpers for the engine's walks over values: accessors that never fail, and the empty and unknown values of a schema.
//! A member is an attribute or a nested block.

use crate::Value;
use crate::schema::Attribute;
use crate::schema::members::{Member, Members, Nesting};
use crate::value::Refinement;
use std::collections::BTreeMap;
use std::sync::LazyLock;

/// Returned by reference for a missing value.
pub(super) static NULL: Value = Value::Null;

/// An unknown value without refinements.
pub(super) static UNKNOWN: LazyLock<Value> = LazyLock::new(Value::unknown);

/// Whether the value is neither null nor unknown. It may contain unknown values.
pub(super) fn is_given(value: &Value) -> bool {
    !value.is_null() && !value.is_unknown()
}

/// Whether the value is `""`, `0`, `false` or an empty collection.
pub(super) fn is_zero(value: &Value) -> bool {
    match value {
        Value::String(text) => text.is_empty(),
        Value::Number(number) => number.is_zero(),
        Value::Bool(flag) => !flag,
        Value::List(elements) | Value::Set(elements) => elements.is_empty(),
        Value::Map(entries) => entries.is_empty(),
        _ => false,
    }
}

/// The member `name`; null where `value` is no object or lacks it, unknown where `value` is unknown. The
/// refinements of an object do not apply to its members.
pub(super) fn member<'a>(value: &'a Value, name: &str) -> &'a Value {
    match value {
        Value::Object(members) => members.get(name).unwrap_or(&NULL),
        Value::Unknown(_) => &UNKNOWN,
        _ => &NULL,
    }
}

pub(super) fn elements(value: &Value) -> &[Value] {
    match value {
        Value::List(elements) | Value::Set(elements) => elements,
        _ => &[],
    }
}

pub(super) fn entries(value: &Value) -> Option<&BTreeMap<String, Value>> {
    match value {
        Value::Map(entries) => Some(entries),
        _ => None,
    }
}

/// The entry `key` of a map; null if there is none.
pub(super) fn entry<'a>(map: &'a Value, key: &str) -> &'a Value {
    let entry = entries(map).and_then(|entries| entries.get(key));
    entry.unwrap_or(&NULL)
}

/// The objects in the value of a nested attribute or block.
pub(super) fn objects(value: &Value) -> impl Iterator<Item = &Value> {
    let single = matches!(value, Value::Object(_)).then_some(value);
    let entries = entries(value).into_iter().flat_map(BTreeMap::values);
    single.into_iter().chain(elements(value)).chain(entries)
}

/// The unknown value for a computed attribute, with its refinements.
pub(super) fn unknown_for(attribute: &Attribute) -> Value {
    Value::from(Refinement {
        not_null: attribute.never_null,
        prefix: Some(attribute.prefix().to_owned()).filter(|prefix| !prefix.is_empty()),
        ..Refinement::default()
    })
}

/// An object in which every member is absent.
pub(super) fn empty_object(members: Members<'_>) -> Value {
    Value::object(
        members
            .iter()
            .map(|(name, member)| (name.to_owned(), absent(member))),
    )
}

/// The value of a member that the config omits. Collections of blocks are empty, never null.
pub(super) fn absent(member: Member<'_>) -> Value {
    match member {
        Member::Attribute(_) => Value::Null,
        Member::Block(_) => match member.nested() {
            Some((Nesting::Group, inner)) => empty_object(inner),
            Some((Nesting::List, _)) => Value::List(Vec::new()),
            Some((Nesting::Set, _)) => Value::set(Vec::new()),
            Some((Nesting::Map, _)) => Value::Map(BTreeMap::new()),
            Some((Nesting::Single, _)) | None => Value::Null,
        },
    }
}

/// The same value with null in place of everything unknown.
pub(super) fn unknown_to_null(value: Value) -> Value {
    match value {
        Value::Unknown(_) => Value::Null,
        Value::List(elements) => Value::List(elements.into_iter().map(unknown_to_null).collect()),
        Value::Set(elements) => Value::set(elements.into_iter().map(unknown_to_null)),
        Value::Map(entries) => Value::Map(null_entries(entries)),
        Value::Object(members) => Value::Object(null_entries(members)),
        Value::Dynamic(typed) => {
            let (own_type, inner) = *typed;
            match unknown_to_null(inner) {
                Value::Null => Value::Null,
                inner => Value::Dynamic(Box::new((own_type, inner))),
            }
        }
        known => known,
    }
}

fn null_entries(mut entries: BTreeMap<String, Value>) -> BTreeMap<String, Value> {
    for value in entries.values_mut() {
        *value = unknown_to_null(std::mem::take(value));
    }
    entries
}
