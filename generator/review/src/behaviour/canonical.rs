//! Gives one spelling to models that behave alike: a default that is stated, a set in another order, a renamed parameter.

use gen_model::model::{Attribute, Connection, Resource};
use serde_json::{Map, Value as Json, json};
use std::collections::BTreeSet;
use tfsdk_conventions::Template;
use tfsdk_conventions::collections::IntoMap;

/// The fields whose lists have no order. The order of every other list counts.
const SETS: [&str; 26] = [
    "after",
    "always",
    "at_least_one_of",
    "by",
    "conflicts_with",
    "data_sources",
    "done",
    "exactly_one_of",
    "fail",
    "from",
    "functions",
    "gone",
    "moved_from",
    "one_of",
    "only",
    "owns_listed",
    "replaces_when",
    "requires",
    "resources",
    "retry_codes",
    "scopes",
    "tells",
    "to",
    "twins",
    "validators",
    "values",
];

/// The fields whose strings hold JSON.
const JSON_TEXTS: [&str; 3] = ["body", "fixed", "json"];

pub fn is_set(field: &str) -> bool {
    SETS.contains(&field)
}

/// Respells the value of `field`, and all within it.
pub fn respell(field: &str, value: &mut Json) {
    match value {
        Json::Object(members) => {
            let is_operation = ["method", "path", "body"]
                .iter()
                .all(|key| members.contains_key(*key));
            if is_operation {
                fill_path(members);
                omit_request_defaults(members);
            }
            if field == "headers" {
                lowercase_names(members);
            }
            let is_in_header = members
                .get("location")
                .is_some_and(|location| location == "header");
            if is_in_header && let Some(Json::String(name)) = members.get_mut("name") {
                name.make_ascii_lowercase();
            }
            for (name, member) in members {
                respell(name, member);
            }
        }
        Json::Array(elements) => {
            elements.iter_mut().for_each(|element| respell("", element));
            if is_set(field) {
                elements.sort_by_cached_key(Json::to_string);
                elements.dedup();
            }
        }
        Json::String(text) if JSON_TEXTS.contains(&field) => {
            if let Ok(mut parsed @ (Json::Object(_) | Json::Array(_))) = text.parse::<Json>()
                && !has_float(&parsed)
            {
                parsed.sort_all_objects();
                *text = parsed.to_string();
            }
        }
        _ => {}
    }
}

/// Parsing rounds such a number, while the provider sends all its digits.
fn has_float(value: &Json) -> bool {
    match value {
        Json::Array(elements) => elements.iter().any(has_float),
        Json::Object(members) => members.values().any(has_float),
        scalar => scalar.is_f64(),
    }
}

/// Names the attributes in the path, so that `/pets/{petId}` and `/pets/{pet_id}` both become `/pets/{id}`.
fn fill_path(operation: &mut Map<String, Json>) {
    let attributes = operation.remove("path_parameters").unwrap_or_default();
    if let Some(Json::String(path)) = operation.get_mut("path") {
        *path = Template::new(path.as_str()).fill(|written| {
            let (name, suffix) = written.split_at(written.find('+').unwrap_or(written.len()));
            let attribute = attributes[name].as_str().unwrap_or(name);
            format!("{{{attribute}{suffix}}}")
        });
    }
}

fn omit_request_defaults(operation: &mut Map<String, Json>) {
    let body_of_method = match operation["method"].as_str() {
        Some("POST" | "PUT") => "full",
        Some("PATCH") => "changed",
        _ => "none",
    };
    if operation["body"] == "by_method" {
        operation["body"] = json!(body_of_method);
    }
    // A raw body has no default media type.
    let is_raw = operation.contains_key("content");
    if !is_raw && operation.get("media_type") == Some(&json!("application/json")) {
        operation.remove("media_type");
    }
    // Stated responses replace the default ones, so only both together are the default. That of a `GET` cannot be
    // stated, since it also has a 400 or 422 that names the object as missing.
    let is_get = operation["method"] == "GET";
    if !is_get && let Some(responses) = operation.get_mut("gone") {
        respell("gone", responses);
        if *responses == json!([{"status": 404}, {"status": 410}]) {
            operation.remove("gone");
        }
    }
}

/// Names that differ only in case stay apart.
fn lowercase_names(headers: &mut Map<String, Json>) {
    let lowercase = headers
        .iter()
        .map(|(name, value)| (name.to_ascii_lowercase(), value.clone()));
    let lowercase: Map<_, _> = lowercase.into_map();
    if lowercase.len() == headers.len() {
        *headers = lowercase;
    }
}

/// The defaults of the mapping's `http`.
pub fn omit_default_limits(connection: &mut Connection) {
    const RETRIES: u32 = 3;
    const RETRY_CODES: [u16; 5] = [408, 429, 502, 503, 504];
    const TIMEOUT_SECONDS: u32 = 60;
    connection.retries.take_if(|retries| *retries == RETRIES);
    connection
        .timeout
        .take_if(|seconds| *seconds == TIMEOUT_SECONDS);
    if BTreeSet::from_iter(&connection.retry_codes) == BTreeSet::from_iter(&RETRY_CODES) {
        connection.retry_codes.clear();
    }
}

/// The import ID and the identity default to the keys.
pub fn omit_default_import(resource: &mut Resource) {
    let keys = Vec::from_iter(resource.import.iter().map(|key| format!("{{{key}}}")));
    if resource.state.import_formats == [keys.join("/")] {
        resource.state.import_formats.clear();
    }
    if resource.state.identity == resource.import {
        resource.state.identity.clear();
    }
}

/// Responses have an attribute under its name by default, and requests where responses do. `/size` is `size`.
pub fn omit_default_paths(name: &str, attribute: &mut Attribute) {
    for path in [&mut attribute.wire, &mut attribute.sent_at] {
        let is_plain = |step: &str| {
            step.starts_with(char::is_alphabetic)
                && step
                    .chars()
                    .all(|letter| letter.is_alphanumeric() || "_-".contains(letter))
        };
        if path.strip_prefix('/').is_some_and(is_plain) {
            path.remove(0);
        }
    }
    if attribute.sent_at == attribute.wire {
        attribute.sent_at.clear();
    }
    if attribute.wire == name {
        attribute.wire.clear();
    }
}

/// `*_TOKEN` for `ACME_TOKEN`, since the provider's name does not count.
pub fn mask_prefix(name: &str, prefix: &str) -> String {
    match name.strip_prefix(prefix) {
        Some(rest) => format!("*_{rest}"),
        None => name.to_owned(),
    }
}

/// Masks the prefix of every environment variable within `value`.
pub fn mask_variable_prefix(value: &mut Json, prefix: &str) {
    match value {
        Json::Array(elements) => {
            for element in elements {
                mask_variable_prefix(element, prefix);
            }
        }
        Json::Object(members) => {
            for (field, member) in members {
                match member {
                    Json::String(name) if field.ends_with("environment") => {
                        *name = mask_prefix(name, prefix);
                    }
                    other => mask_variable_prefix(other, prefix),
                }
            }
        }
        _ => {}
    }
}
