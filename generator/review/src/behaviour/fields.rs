//! A part of the model as the record stores it: flat, without empty values, and without anything that may be a secret.

use super::canonical;
use serde_json::Value as Json;
use std::collections::BTreeMap;

/// By dotted path: `connection.retries`, `waiting.waits.0.done`.
pub type Fields = BTreeMap<String, Json>;

/// The fields whose strings are values for the API or URLs, and the maps of such strings. Any may hold a credential.
const LITERALS: [&str; 8] = [
    "constant",
    "default",
    "default_address",
    "file",
    "fixed",
    "json",
    "number",
    "string",
];
const MAPS_OF_LITERALS: [&str; 2] = ["fields", "headers"];

const DIGEST_PREFIX: &str = "sha256:";

pub fn of(mut stored: Json) -> Fields {
    canonical::respell("", &mut stored);
    let mut fields = Fields::new();
    flatten(&mut Vec::new(), stored, &mut fields);
    fields
}

pub fn digest(value: Json) -> Json {
    Json::from(format!("{DIGEST_PREFIX}{}", crate::digest::of(value)))
}

pub fn is_digest(value: &Json) -> bool {
    value
        .as_str()
        .is_some_and(|text| text.starts_with(DIGEST_PREFIX))
}

fn flatten(path: &mut Vec<String>, value: Json, fields: &mut Fields) {
    let field = path.last().map_or("", String::as_str);
    let children = match value {
        Json::Object(members) => Vec::from_iter(members),
        Json::Array(elements)
            if elements.iter().any(Json::is_object) && !canonical::is_set(field) =>
        {
            let numbered = elements.into_iter().enumerate();
            numbered
                .map(|(index, element)| (index.to_string(), element))
                .collect()
        }
        leaf if is_unset(field, &leaf) => return,
        leaf => {
            let may_be_secret = leaf.is_string() && is_literal(path);
            fields.insert(
                path.join("."),
                if may_be_secret { digest(leaf) } else { leaf },
            );
            return;
        }
    };
    for (name, child) in children {
        path.push(name);
        flatten(path, child, fields);
        path.pop();
    }
}

/// `false` is a value only in a literal, such as a default.
fn is_unset(field: &str, value: &Json) -> bool {
    match value {
        Json::Null => true,
        Json::Bool(false) => field != "boolean",
        Json::Array(elements) => elements.is_empty(),
        _ => false,
    }
}

fn is_literal(path: &[String]) -> bool {
    let mut outwards = path.iter().rev().map(String::as_str);
    let (field, parent) = (outwards.next(), outwards.next());
    field.is_some_and(|field| LITERALS.contains(&field))
        || parent.is_some_and(|parent| MAPS_OF_LITERALS.contains(&parent))
}
