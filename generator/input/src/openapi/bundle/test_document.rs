//! The bundle as the text of `tests/openapi.json`.

use super::{each_part, frame};
use crate::openapi::Api;
use crate::source;
use serde_json::Value as Json;

/// The document for the mock: compact, but with a line for each operation and schema, for small diffs.
pub fn test_document(api: &Api, marker: &str) -> String {
    // As values, all parts together would take more memory than the document.
    let mut lines = with_lines(frame(api), 3);
    each_part(api, &mut |[section, group, name], part| {
        lines[section][group][name] = compact(&part).into();
    });
    let mut text = format!("{{\"x-comment\":\"{marker}. Do not edit.\"");
    for (name, section) in lines.as_object().into_iter().flatten() {
        text.push(',');
        write_member(name, section, &mut text);
    }
    text + "\n}\n"
}

fn compact(value: &Json) -> String {
    source::visible_json(&serde_json::to_string(value).unwrap_or_default())
}

/// Keeps the objects down to `depth`, and replaces each other value by its compact JSON string.
fn with_lines(value: Json, depth: usize) -> Json {
    match value {
        Json::Object(mut members) if depth > 0 => {
            for member in members.values_mut() {
                *member = with_lines(member.take(), depth - 1);
            }
            members.into()
        }
        other => compact(&other).into(),
    }
}

fn write_member(name: &str, lines: &Json, text: &mut String) {
    text.extend(["\n", &compact(&name.into()), ":"]);
    let Json::Object(members) = lines else {
        return text.push_str(lines.as_str().unwrap_or_default());
    };
    text.push('{');
    for (index, (name, member)) in members.iter().enumerate() {
        if index > 0 {
            text.push(',');
        }
        write_member(name, member, text);
    }
    text.push('}');
}
