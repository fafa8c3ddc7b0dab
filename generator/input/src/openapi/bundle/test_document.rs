//! The bundle as the text of `tests/openapi.json`.

use super::bundle;
use crate::openapi::Api;
use crate::source;
use serde_json::Value as Json;

/// The document for the mock: compact, but with a line for each operation and schema, for small diffs.
pub fn test_document(api: &Api, marker: &str) -> String {
    let mut text = format!("{{\"x-comment\":\"{marker}. Do not edit.\"");
    for (name, section) in bundle(api).as_object().into_iter().flatten() {
        text.push(',');
        write_member(name, section, 2, &mut text);
    }
    text + "\n}\n"
}

fn write_member(name: &str, value: &Json, depth: usize, text: &mut String) {
    let compact = |value: &Json| source::visible_json(&value.to_string());
    *text += &format!("\n{}:", compact(&name.into()));
    match value {
        Json::Object(members) if depth > 0 && !members.is_empty() => {
            for (index, (name, member)) in members.iter().enumerate() {
                text.push(if index == 0 { '{' } else { ',' });
                write_member(name, member, depth - 1, text);
            }
            text.push('}');
        }
        _ => *text += &compact(value),
    }
}
