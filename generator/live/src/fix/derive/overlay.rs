//! Builds OpenAPI Overlay actions for properties and parameters that the live test saw but the document lacks, because
//! a mapping can name only documented ones. `soft_delete: deleted_at` may need:
//!
//! ```text
//! target: $['components']['schemas']['Widget']
//! update: {properties: {deleted_at: {type: string, readOnly: true}}}
//! ```

use super::{Facts, Fix};
use crate::draft::ACTIONS;
use crate::table::trace::select;
use gen_model::model::Operation;
use gen_model::source::Position;
use gen_search::tree;
use serde_json::{Value as Json, json};

/// Adds to `fix` the action that documents the property at `keys` of the response `body`, if that is needed.
pub fn with_property(
    facts: &Facts,
    fix: Fix,
    operation: &Operation,
    body: &Json,
    keys: &[&str],
) -> Fix {
    match property(facts, operation, body, keys) {
        Some(action) => fix.and(&ACTIONS, action),
        None => fix,
    }
}

/// Adds to `fix` the actions that document the properties and parameters which `pagination` uses.
pub fn with_pagination(
    facts: &Facts,
    mut fix: Fix,
    list: &Operation,
    page: &Json,
    pagination: &Json,
) -> Fix {
    // Either key names a property of the page, with the next cursor or the next URL.
    let next = pagination.get("next").unwrap_or(&pagination["next_url"]);
    if let Some(next) = next.as_str() {
        fix = with_property(facts, fix, list, page, &Vec::from_iter(next.split('.')));
    }
    for (key, kind) in [
        ("page", "integer"),
        ("offset", "integer"),
        ("cursor", "string"),
    ] {
        if let Some(name) = pagination[key].as_str()
            && let Some(action) = parameter(facts, list, name, kind)
        {
            fix = fix.and(&ACTIONS, action);
        }
    }
    fix
}

/// The action that adds the property at `keys` of `body` to the response's schema; `None` if that has it.
pub fn property(facts: &Facts, operation: &Operation, body: &Json, keys: &[&str]) -> Option<Json> {
    let api = &facts.analysis.api;
    // `answer` is the first successful JSON response.
    let response = facts.analysis.documented(operation)?.answer()?;
    let mut schema = api.schema(response.schema.as_ref()?);
    let envelope_depth = operation.unwraps.matches('/').count();
    for (depth, key) in keys.iter().enumerate() {
        match schema.property(key) {
            Some(documented) => schema = api.schema(&documented.schema),
            // The document lacks this envelope, and the mapping's `unwrap` supplies it. The schema is that of the
            // object inside.
            None if depth < envelope_depth => {}
            None => {
                // All keys from here on are new, so the schema nests one object for each.
                let mut added = schema_of(&select(body, &tree::steps(keys)));
                for inner in keys[depth + 1..].iter().rev() {
                    added = json!({"type": "object", "properties": {*inner: added}});
                }
                // Only a response has shown it, so it must not become an argument.
                added["readOnly"] = true.into();
                let target = target(facts, &schema.position);
                return Some(json!({"target": target, "update": {"properties": {*key: added}}}));
            }
        }
    }
    None
}

/// Types only: no value of the server reaches the overlay.
fn schema_of(value: &Json) -> Json {
    match value {
        Json::Bool(_) => json!({"type": "boolean"}),
        Json::Number(number) => json!({"type": if number.is_f64() { "number" } else { "integer" }}),
        Json::Null | Json::String(_) => json!({"type": "string"}),
        Json::Array(all) => {
            json!({"type": "array", "items": schema_of(all.first().unwrap_or(&Json::Null))})
        }
        Json::Object(all) => {
            let properties: Json = all
                .iter()
                .map(|(name, member)| (name.clone(), schema_of(member)))
                .collect();
            json!({"type": "object", "properties": properties})
        }
    }
}

/// Adds a query parameter that the operation lacks.
fn parameter(facts: &Facts, operation: &Operation, name: &str, kind: &str) -> Option<Json> {
    let documented = facts.analysis.documented(operation)?;
    if documented.parameters.iter().any(|known| known.name == name) {
        return None;
    }
    let file = facts.analysis.api.sources.file(documented.position.file);
    // Swagger 2.0 has the type in the parameter itself.
    let parameter = match file.tree.get("swagger") {
        Some(_) => json!({"name": name, "in": "query", "type": kind}),
        None => json!({"name": name, "in": "query", "schema": {"type": kind}}),
    };
    let list = documented.position.child("parameters");
    // An update of an existing list appends to it.
    Some(match file.at(&list.pointer) {
        Some(_) => json!({"target": target(facts, &list), "update": parameter}),
        None => {
            json!({"target": target(facts, &documented.position), "update": {"parameters": [parameter]}})
        }
    })
}

/// The JSONPath of a node, as the document's file has it.
fn target(facts: &Facts, position: &Position) -> String {
    let origin = facts.analysis.api.sources.origin(position);
    let mut path = "$".to_owned();
    let mut is_index = false;
    for key in origin.pointer.segments() {
        if is_index {
            path += &format!("[{key}]");
        } else {
            path += &format!("['{}']", key.replace('\\', "\\\\").replace('\'', "\\'"));
        }
        // These keywords hold arrays, so the next key is an index.
        is_index = ["allOf", "oneOf", "anyOf"].contains(&key.as_str());
    }
    path
}
