//! Compares values across configurations, bodies and stored objects, which differ in envelopes, order and encodings.
//!
//! The draws give each attribute a name and values of its own, so a search by name finds it in any of them.

use crate::random::sweep::values::FOREIGN;
use serde_json::{Value as Json, json};
use std::collections::BTreeSet;

/// The scalars inside some values, as text.
pub type Scalars = BTreeSet<String>;

fn is_foreign(value: &Json) -> bool {
    let name = value.as_str().or(value["name"].as_str());
    name.is_some_and(|name| name.starts_with(FOREIGN))
}

/// The members or elements, without those of other clients.
fn parts(value: &Json) -> Vec<&Json> {
    match value {
        Json::Array(elements) => elements
            .iter()
            .filter(|element| !is_foreign(element))
            .collect(),
        Json::Object(members) => {
            let own = members.iter().filter(|(key, _)| !key.starts_with(FOREIGN));
            own.map(|(_, member)| member).collect()
        }
        _ => Vec::new(),
    }
}

/// The outermost properties of this name.
pub fn find<'a>(value: &'a Json, name: &str) -> Vec<&'a Json> {
    match value.get(name) {
        Some(found) => vec![found],
        None => parts(value)
            .into_iter()
            .flat_map(|part| find(part, name))
            .collect(),
    }
}

/// The values at a dotted path, in all elements on the way.
pub fn at<'a>(value: &'a Json, path: &str) -> Vec<&'a Json> {
    path.split('.').fold(vec![value], |outer, name| {
        outer
            .into_iter()
            .flat_map(|object| find(object, name))
            .collect()
    })
}

pub fn text(value: &Json) -> String {
    value
        .as_str()
        .map_or_else(|| value.to_string(), str::to_owned)
}

pub fn scalars(values: Vec<&Json>) -> Scalars {
    let mut found = Scalars::new();
    for value in values {
        match value {
            Json::Null => {}
            Json::String(string) if string.is_empty() => {}
            Json::String(string) if string.starts_with('{') => {
                let document: Json = serde_json::from_str(string).unwrap();
                found.extend(scalars(vec![&document]));
            }
            // A state has a dynamic value beside its type.
            Json::Object(members) if members.contains_key("type") => {
                found.extend(scalars(vec![&value["value"]]));
            }
            Json::Array(_) | Json::Object(_) => found.extend(scalars(parts(value))),
            // An ephemeral value ends with the number of its run.
            _ => found.extend(text(value).split('~').next().map(str::to_owned)),
        }
    }
    found
}

/// A JSON Patch as the objects that its commands write, and any other body as it is.
pub fn written(body: Json) -> Json {
    let Json::Array(commands) = body else {
        return body;
    };
    let objects = commands.iter().map(|command| {
        let path = text(&command["path"]);
        let names = path.rsplit('/').filter(|name| !name.is_empty());
        names.fold(command["value"].clone(), |inner, name| json!({name: inner}))
    });
    objects.collect()
}
