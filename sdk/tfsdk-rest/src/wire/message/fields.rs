//! The fields that an error response refers to.

use super::{LISTED_PLACES, MAX_ERRORS, PLACES, is_list, is_one_error};
use crate::value::pointer;
use tfsdk::value::json::Json;

/// The path of each field, as property names and indexes. They are unmasked, and never printed.
pub(crate) fn fields(body: &Json) -> Vec<Vec<String>> {
    let mut found = Vec::new();
    collect("", body, &mut found);
    found
}

/// `name` is the property that holds `json`.
fn collect(name: &str, json: &Json, found: &mut Vec<Vec<String>>) {
    if found.len() >= MAX_ERRORS {
        return;
    }
    for element in json.as_array().unwrap_or_default() {
        match field(element, PLACES).or_else(|| field(element, LISTED_PLACES)) {
            Some(field) => found.push(field),
            None => collect("", element, found),
        }
    }
    let Some(members) = json.as_object() else {
        return;
    };
    if let Some(field) = field(json, PLACES) {
        return found.push(field);
    }
    // `details` with strings describes the object, as in a Kubernetes Status.
    let is_by_field = is_list(name, json) && !name.starts_with("detail") && !is_one_error(json);
    for (key, value) in members {
        let listed = value.as_array().unwrap_or_default();
        let has_messages = listed.iter().any(|one| one.as_str().is_some());
        match (is_by_field || has_messages) && !is_list(key, value) {
            true => found.push(steps(key)),
            false => collect(key, value, found),
        }
    }
}

fn field(error: &Json, pointers: &[&str]) -> Option<Vec<String>> {
    pointers.iter().find_map(|at| match error.pointer(at)? {
        Json::String(path) => Some(steps(path)),
        Json::Array(steps) => {
            // Pydantic starts with the part of the request.
            let is_part = |step: &Json| matches!(step.as_str(), Some("body" | "query" | "path"));
            let part = usize::from(*at == "/loc" && steps.first().is_some_and(is_part));
            let steps = steps.iter().skip(part).filter_map(Json::scalar_text);
            Some(steps.collect())
        }
        _ => None,
    })
}

/// Splits a JSON pointer, or a path such as `$.rules[0].port`.
fn steps(path: &str) -> Vec<String> {
    let path = path.trim_start_matches(['#', '$']);
    match path.strip_prefix('/') {
        Some(steps) => steps.split('/').map(pointer::unescape).collect(),
        None => {
            let steps = path.split(['.', '[', ']']).filter(|step| !step.is_empty());
            steps.map(str::to_owned).collect()
        }
    }
}
