//! Compares strings that contain JSON: their canonical spelling, and the subset that a configuration states.

use crate::declaration::{Equality, Kind};
use crate::value::{decode_quietly, untyped};
use std::collections::BTreeMap;
use tfsdk::Value;
use tfsdk::value::json::Json;
use tfsdk_conventions::collections::IntoMap;
use tfsdk_conventions::stamp;

/// The canonical text of `json`, with sorted keys. JSON null becomes Terraform's null.
pub(crate) fn canonical(json: Json, equality: Equality) -> Value {
    let json = match (&json, equality) {
        (Json::String(text), Equality::JsonText) => parse_stringified(text).unwrap_or(json),
        _ => json,
    };
    match json {
        Json::Null => Value::Null,
        json => Value::String(sorted(json).to_string()),
    }
}

/// Parses `text` if it is a JSON array or object.
pub(crate) fn parse_document(text: &str) -> Option<Json> {
    // Most texts are no JSON, and the parser would word an error for each.
    text.contains(['[', '{']).then_some(())?;
    Json::parse(text)
        .ok()
        .filter(|json| matches!(json, Json::Array(_) | Json::Object(_)))
}

/// Parses a string in which an API returns another JSON value, such as `"42"`; `None` for a string or null.
fn parse_stringified(text: &str) -> Option<Json> {
    Json::parse(text)
        .ok()
        .filter(|json| !matches!(json, Json::String(_) | Json::Null))
}

fn sorted(json: Json) -> Json {
    match json {
        Json::Array(elements) => elements.into_iter().map(sorted).collect(),
        Json::Object(members) => {
            let members = members.into_iter().map(|(name, one)| (name, sorted(one)));
            members.into_map::<BTreeMap<_, _>>().into_iter().collect()
        }
        single => single,
    }
}

/// Reduces `response` to the members of `expected`, also in arrays of equal length. An expected null may be absent.
fn part(expected: &Json, response: Json) -> Json {
    match (expected, response) {
        (Json::Object(expected), Json::Object(members)) => {
            let mut members: BTreeMap<_, _> = members.into_map();
            let found = expected.iter().filter_map(|(name, expected)| {
                match members.remove(name) {
                    Some(member) => Some(part(expected, member)),
                    None => (*expected == Json::Null).then_some(Json::Null),
                }
                .map(|member| (name.clone(), member))
            });
            found.collect()
        }
        (Json::Array(expected), Json::Array(elements)) if expected.len() == elements.len() => {
            let both = expected.iter().zip(elements);
            both.map(|(expected, element)| part(expected, element))
                .collect()
        }
        (_, response) => response,
    }
}

/// `stored` without the members that `expected` lacks; `None` unless both are JSON documents.
pub(crate) fn stated_part(kind: &Kind, expected: &Value, stored: &Value) -> Option<Value> {
    match (kind, expected, stored) {
        (Kind::Json | Kind::String, Value::String(expected), Value::String(stored)) => {
            let part = part(&Json::parse(expected).ok()?, Json::parse(stored).ok()?);
            Some(Value::String(part.to_string()))
        }
        (Kind::Dynamic, Value::Dynamic(_), Value::Dynamic(_)) => {
            let part = part(&untyped::json(expected).ok()?, untyped::json(stored).ok()?);
            Some(decode_quietly(kind, &part))
        }
        _ => None,
    }
}

/// Whether the document `stored` still has a member of `prior`, with the same value, that `planned` lacks.
pub(crate) fn keeps_removed(kind: &Kind, [planned, prior, stored]: [&Value; 3]) -> bool {
    fn keeps([planned, prior, stored]: [&Json; 3]) -> bool {
        let before = prior.as_object().filter(|_| planned.as_object().is_some());
        let mut members = before.into_iter().flatten();
        members.any(|(name, old)| match (planned.get(name), stored.get(name)) {
            (None, Some(now)) => !now.is_null() && part(old, now.clone()) == *old,
            (Some(new), Some(now)) => keeps([new, old, now]),
            (_, None) => false,
        })
    }
    let parsed = |one| document(kind, one).unwrap_or_default();
    !prior.is_null() && keeps([planned, prior, stored].map(parsed).each_ref())
}

/// The document `own` with the members that only `other` has, at every depth.
pub(crate) fn united(kind: &Kind, own: &Value, other: &Value) -> Option<Value> {
    fn unite(own: &mut Json, other: Json) {
        if let (Json::Object(own), Json::Object(other)) = (own, other) {
            for (name, one) in other {
                unite(own.entry(name).or_insert(one.clone()), one);
            }
        }
    }
    let mut both = document(kind, own)?;
    unite(&mut both, document(kind, other)?);
    Some(decode_quietly(kind, &both))
}

fn document(kind: &Kind, value: &Value) -> Option<Json> {
    match (kind, value) {
        (Kind::Json, Value::String(text)) => parse_document(text),
        (Kind::Dynamic, Value::Dynamic(_)) => untyped::json(value).ok(),
        _ => None,
    }
}

/// `stored` without the null members and timestamps that `expected` lacks; `None` if it has none.
pub(crate) fn without_added_nulls(kind: &Kind, expected: &Value, stored: &Value) -> Option<Value> {
    let mut stored = document(kind, stored)?;
    let expected = document(kind, expected).unwrap_or_default();
    (drop_nulls(&mut stored, &expected) | drop_stamps(&mut stored, &expected))
        .then(|| decode_quietly(kind, &stored))
}

/// Removes the server's timestamps from a document with an `id`, which is a stored record. Returns whether it had any.
fn drop_stamps(stored: &mut Json, expected: &Json) -> bool {
    let is_record = stored.get("id").is_some();
    let (Json::Object(members), true) = (stored, is_record) else {
        return false;
    };
    let before = members.len();
    members.retain(|name, _| !stamp::is_of_server(name) || expected.get(name).is_some());
    members.len() < before
}

/// Removes the null members that `expected` lacks. Returns whether there were any.
fn drop_nulls(stored: &mut Json, expected: &Json) -> bool {
    let mut dropped = false;
    match stored {
        Json::Object(members) => members.retain(|name, member| {
            let stated = expected.get(name);
            let is_added = member.is_null() && stated.is_none();
            dropped |= is_added || drop_nulls(member, stated.unwrap_or(&Json::Null));
            !is_added
        }),
        Json::Array(all) => {
            let stated = expected.as_array().unwrap_or_default();
            for (at, element) in all.iter_mut().enumerate() {
                dropped |= drop_nulls(element, stated.get(at).unwrap_or(&Json::Null));
            }
        }
        _ => {}
    }
    dropped
}
