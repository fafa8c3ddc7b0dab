//! Applies one migration step to the JSON of a state. A path passes through every element of an array, and its step `*`
//! through every value of a map. No IO.
//!
//! | Step | Before | After |
//! | --- | --- | --- |
//! | `Move("size", "disk.size")` | `"size": 1` | `"size": null, "disk": {"size": 1}` |
//! | `Drop("size")` | `"size": 1` | `"size": null` |
//! | `Wrap("tag")`, and the reverse for `Unwrap` | `"tag": "a"` | `"tag": ["a"]` |
//! | `ToInteger("port")` | `"port": "80"` | `"port": 80` |
//! | `Translate("speed", &[("2", "fast")])` | `"speed": 2` | `"speed": "fast"` |
//! | `ToMap("ports", "name")`, and the reverse for `ToList` | `"ports": [{"name": "a", "to": 1}]` | `"ports": {"a": {"to": 1}}` |

use crate::declaration::Migration;
use std::collections::BTreeSet;
use tfsdk::Number;
use tfsdk::value::json::Json;

/// Why a value cannot be migrated.
#[derive(Debug, PartialEq, Eq)]
pub(crate) enum Obstacle {
    /// The reason never contains the value, which may be a secret.
    Because(&'static str),
    /// Two elements have this value in the member that is to be their key.
    DuplicateKey(String),
}

impl From<&'static str> for Obstacle {
    fn from(reason: &'static str) -> Self {
        Self::Because(reason)
    }
}

pub(crate) type Outcome = Result<(), Obstacle>;

/// Applies one migration step to `state`.
pub(super) fn apply(step: Migration, state: &mut Json) -> Outcome {
    let path: Vec<&str> = path_of(step).split('.').collect();
    let change: fn(&mut Json) -> Outcome = match step {
        Migration::Move(from, to) => return move_value(state, from, to),
        Migration::ToMap(_, key) => return visit(state, &path, &|list| to_map(list, key)),
        Migration::ToList(_, key) => return visit(state, &path, &|map| to_list(map, key)),
        Migration::Translate(_, rows) => {
            return visit(state, &path, &|value| translate(value, rows));
        }
        Migration::Drop(_) => |value| {
            *value = Json::Null;
            Ok(())
        },
        Migration::Wrap(_) => |value| {
            *value = Json::Array(vec![std::mem::take(value)]);
            Ok(())
        },
        Migration::Unwrap(_) => only_element,
        Migration::ToString(_) => |value| convert(value, |text| Ok(text.into())),
        Migration::ToInteger(_) => |value| convert(value, integer),
        Migration::ToNumber(_) => |value| convert(value, number),
        Migration::ToBoolean(_) => |value| convert(value, boolean),
    };
    visit(state, &path, &change)
}

pub(super) fn move_value(state: &mut Json, from: &str, to: &str) -> Outcome {
    let [from, to] = [from, to].map(|path| Vec::from_iter(path.split('.')));
    relocate(state, &from, &to)
}

/// The dotted path that `step` applies to; for a move, its source.
pub(super) fn path_of(step: Migration) -> &'static str {
    match step {
        Migration::Move(path, _)
        | Migration::Drop(path)
        | Migration::Wrap(path)
        | Migration::Unwrap(path)
        | Migration::ToString(path)
        | Migration::ToInteger(path)
        | Migration::ToNumber(path)
        | Migration::ToBoolean(path)
        | Migration::Translate(path, _)
        | Migration::ToMap(path, _)
        | Migration::ToList(path, _) => path,
    }
}

/// Calls `change` with every value at `path` that is not null.
fn visit(value: &mut Json, path: &[&str], change: &dyn Fn(&mut Json) -> Outcome) -> Outcome {
    match (value, path) {
        (Json::Null, _) => Ok(()),
        (value, []) => change(value),
        (Json::Array(all), _) => all.iter_mut().try_for_each(|one| visit(one, path, change)),
        (Json::Object(all), ["*", rest @ ..]) => all
            .values_mut()
            .try_for_each(|one| visit(one, rest, change)),
        (Json::Object(all), [name, rest @ ..]) => all
            .get_mut(*name)
            .map_or(Ok(()), |one| visit(one, rest, change)),
        _ => Ok(()),
    }
}

/// Moves the value at `from` to `to`. For `rules.port` to `rules.match.port`, it does so inside each rule.
fn relocate(value: &mut Json, from: &[&str], to: &[&str]) -> Outcome {
    if let Json::Array(all) = value {
        return all.iter_mut().try_for_each(|one| relocate(one, from, to));
    }
    let has_common_parent = from.len() > 1 && to.len() > 1 && from[0] == to[0];
    if has_common_parent {
        return visit(value, &from[..1], &|inner| {
            relocate(inner, &from[1..], &to[1..])
        });
    }
    // Without a source, the target stays as it is: a provider of another source branch may have moved the value already.
    if let ([name], Json::Object(members)) = (from, &*value)
        && members.get(*name).is_none()
    {
        return Ok(());
    }
    let moved = take(value, from)?;
    // A null creates no object around it. To the top level it does move, because a read treats an attribute that the
    // state lacks as one that was added to the schema.
    if moved.is_null() && to.len() > 1 {
        return Ok(());
    }
    put_creating_parents(value, to, moved)
}

fn put_creating_parents(root: &mut Json, path: &[&str], value: Json) -> Outcome {
    let mut target = root;
    for name in path {
        if target.is_null() {
            *target = Json::object();
        }
        let members = target
            .as_object_mut()
            .ok_or("its new parent is not an object")?;
        target = members.entry((*name).to_owned()).or_default();
    }
    *target = value;
    Ok(())
}

/// Returns the value at `path`, and leaves null there.
fn take(value: &mut Json, path: &[&str]) -> Result<Json, &'static str> {
    match (value, path) {
        (value, []) => Ok(std::mem::take(value)),
        (Json::Null, _) => Ok(Json::Null),
        (Json::Object(all), [name, rest @ ..]) => all
            .get_mut(*name)
            .map_or(Ok(Json::Null), |inner| take(inner, rest)),
        _ => Err("its parent is not a single object"),
    }
}

fn only_element(value: &mut Json) -> Outcome {
    match value {
        Json::Array(all) if all.len() > 1 => return Err("it has more than one element".into()),
        Json::Array(all) => *value = all.pop().unwrap_or_default(),
        _ => {}
    }
    Ok(())
}

/// The map has its keys in the order of the list.
fn to_map(value: &mut Json, key: &str) -> Outcome {
    let Json::Array(elements) = value else {
        return Ok(());
    };
    let mut seen = BTreeSet::new();
    let entries = elements.iter().cloned().map(|mut element| {
        let member = element
            .as_object_mut()
            .and_then(|all| all.shift_remove(key));
        let text = member.and_then(|member| member.scalar_text());
        let text = text.ok_or(Obstacle::Because("one of its elements has no key"))?;
        match seen.insert(text.clone()) {
            true => Ok((text, element)),
            false => Err(Obstacle::DuplicateKey(text)),
        }
    });
    *value = entries.collect::<Result<Json, Obstacle>>()?;
    Ok(())
}

fn to_list(value: &mut Json, key: &str) -> Outcome {
    if let Json::Object(entries) = value {
        let elements = std::mem::take(entries)
            .into_iter()
            .map(|(text, mut element)| {
                if let Some(members) = element.as_object_mut() {
                    members.insert(key.to_owned(), Json::String(text));
                }
                element
            });
        *value = Json::Array(elements.collect());
    }
    Ok(())
}

/// Replaces each scalar in `value` with the result of `parse` for its text.
fn convert(value: &mut Json, parse: impl Fn(&str) -> Result<Json, &'static str> + Copy) -> Outcome {
    match value {
        Json::Array(all) => all.iter_mut().try_for_each(|one| convert(one, parse)),
        Json::Object(all) => all.values_mut().try_for_each(|one| convert(one, parse)),
        scalar => {
            if let Some(text) = scalar.scalar_text() {
                *scalar = parse(&text)?;
            }
            Ok(())
        }
    }
}

fn translate(value: &mut Json, rows: &[(&str, &str)]) -> Outcome {
    convert(value, |text| {
        let row = rows.iter().find(|(from, _)| *from == text);
        Ok(Json::from(row.map_or(text, |(_, to)| *to)))
    })
}

fn number(text: &str) -> Result<Json, &'static str> {
    match text.trim() {
        "" => Ok(Json::Null),
        "true" => Ok(Json::from(1)),
        "false" => Ok(Json::from(0)),
        text => Number::parse(text)
            .map(Json::Number)
            .or(Err("it is not a number")),
    }
}

fn integer(text: &str) -> Result<Json, &'static str> {
    match number(text)? {
        Json::Number(number) if !number.is_integer() => Err("it is not an integer"),
        whole => Ok(whole),
    }
}

fn boolean(text: &str) -> Result<Json, &'static str> {
    match text.trim() {
        "" => Ok(Json::Null),
        "true" | "1" => Ok(Json::Bool(true)),
        "false" | "0" => Ok(Json::Bool(false)),
        _ => Err("it is neither true nor false"),
    }
}
