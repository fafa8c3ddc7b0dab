//! Maps a function over every attribute and block (together: members) of a value, at any depth, guided by the schema.

use super::tree;
use crate::Value;
use crate::schema::members::{Member, Members, Nesting};

/// Applies `change` to each member of the object `value`, after the members nested in it.
pub(super) fn members<'s, F>(members: Members<'s>, value: Value, change: &F) -> Value
where
    F: Fn(Member<'s>, Value) -> Value,
{
    let Value::Object(mut object) = value else {
        return value;
    };
    for (name, member) in members.iter() {
        let old = object.remove(name).unwrap_or_else(|| tree::absent(member));
        let inner = match member.nested() {
            Some((nesting, inside)) => map_nested(nesting, inside, old, change),
            None => old,
        };
        object.insert(name.to_owned(), change(member, inner));
    }
    Value::Object(object)
}

/// As [`members`], for the objects in the value of one nested attribute or block.
pub(super) fn inside<'s, F>(member: Member<'s>, value: Value, change: &F) -> Value
where
    F: Fn(Member<'s>, Value) -> Value,
{
    match member.nested() {
        Some((nesting, inside)) => map_nested(nesting, inside, value, change),
        None => value,
    }
}

fn map_nested<'s, F>(nesting: Nesting, inside: Members<'s>, value: Value, change: &F) -> Value
where
    F: Fn(Member<'s>, Value) -> Value,
{
    objects(nesting, value, &|object| members(inside, object, change))
}

/// Applies `change` to the value of a single nested object, or to each element of a collection.
pub(super) fn objects(nesting: Nesting, value: Value, change: &dyn Fn(Value) -> Value) -> Value {
    match (nesting, value) {
        (Nesting::Single | Nesting::Group, value) => change(value),
        (_, Value::List(elements)) => Value::list(elements.into_iter().map(change)),
        (_, Value::Set(elements)) => Value::set(elements.into_iter().map(change)),
        (_, Value::Map(entries)) => {
            let entries = entries.into_iter();
            Value::map(entries.map(|(key, element)| (key, change(element))))
        }
        (_, other) => other,
    }
}

/// Applies `change` to each member of one object, with its name.
pub(super) fn each_member<'s>(
    members: Members<'s>,
    mut object: Value,
    change: &dyn Fn(&str, Member<'s>, Value) -> Value,
) -> Value {
    if let Value::Object(values) = &mut object {
        for (name, member) in members.iter() {
            if let Some(value) = values.get_mut(name) {
                *value = change(name, member, std::mem::take(value));
            }
        }
    }
    object
}
