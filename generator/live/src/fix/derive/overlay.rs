//! Builds OpenAPI Overlay actions for properties and parameters that the live test saw but the document lacks, because
//! a mapping can name only documented ones.

use super::{Facts, Fix};
use crate::draft::ACTIONS;
use crate::table::trace;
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
    let action = property(facts, operation, body, keys);
    action
        .into_iter()
        .fold(fix, |fix, action| fix.and(&ACTIONS, action))
}

/// Adds to `fix` the actions that document the properties and parameters which `pagination` uses.
pub fn with_pagination(
    facts: &Facts,
    mut fix: Fix,
    list: &Operation,
    page: &Json,
    pagination: &Json,
) -> Fix {
    if let Some(place) = pagination
        .get("next")
        .unwrap_or(&pagination["next_url"])
        .as_str()
    {
        fix = with_property(facts, fix, list, page, &Vec::from_iter(place.split('.')));
    }
    let kinds = [
        ("page", "integer"),
        ("offset", "integer"),
        ("cursor", "string"),
    ];
    let actions = kinds
        .iter()
        .filter_map(|(key, kind)| parameter(facts, list, pagination[key].as_str()?, kind));
    actions.fold(fix, |fix, action| fix.and(&ACTIONS, action))
}

/// The action that adds the property at `keys` of `body` to the response's schema; `None` if that has it.
pub fn property(facts: &Facts, operation: &Operation, body: &Json, keys: &[&str]) -> Option<Json> {
    let api = &facts.analysis.api;
    let value = trace::select(body, &tree::steps(keys));
    let mut schema = api.schema(
        facts
            .analysis
            .documented(operation)?
            .answer()?
            .schema
            .as_ref()?,
    );
    let envelope = operation.unwraps.matches('/').count();
    for (depth, key) in keys.iter().enumerate() {
        match schema.property(key).map(|one| api.schema(&one.schema)) {
            Some(inner) => schema = inner,
            // The mapping states this envelope.
            None if depth < envelope => {}
            None => {
                let wrap = |inner: Json, key: &&str| json!({"type": "object", "properties": {*key: inner}});
                let mut own = keys[depth + 1..].iter().rev().fold(schema_of(&value), wrap);
                own["readOnly"] = true.into();
                return Some(
                    json!({"target": target(facts, &schema.position), "update": {"properties": {*key: own}}}),
                );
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
                .map(|(name, one)| (name.clone(), schema_of(one)))
                .collect();
            json!({"type": "object", "properties": properties})
        }
    }
}

/// Adds a query parameter that the operation lacks.
fn parameter(facts: &Facts, operation: &Operation, name: &str, kind: &str) -> Option<Json> {
    let documented = facts.analysis.documented(operation)?;
    if documented.parameters.iter().any(|one| one.name == name) {
        return None;
    }
    let file = facts.analysis.api.sources.file(documented.position.file);
    let parameter = match file.tree.get("swagger") {
        Some(_) => json!({"name": name, "in": "query", "type": kind}),
        None => json!({"name": name, "in": "query", "schema": {"type": kind}}),
    };
    let list = documented.position.child("parameters");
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
    let mut parent = String::new();
    let steps = origin.pointer.segments().map(|key| {
        let is_index = ["allOf", "oneOf", "anyOf"]
            .contains(&std::mem::replace(&mut parent, key.clone()).as_str());
        match is_index {
            true => format!("[{key}]"),
            false => format!("['{}']", key.replace('\\', "\\\\").replace('\'', "\\'")),
        }
    });
    format!("${}", steps.collect::<String>())
}
