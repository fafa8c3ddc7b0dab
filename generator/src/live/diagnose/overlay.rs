//! A mapping can name only what the document has. For the rest, a candidate also gets overlay actions.

use super::Evidence;
use crate::live::body::{members, normalised};
use crate::live::fix::{ACTIONS, Fix};
use crate::model::Operation;
use crate::source::Position;
use serde_json::{Value as Json, json};

pub fn completed(evidence: &Evidence, mut fix: Fix) -> Fix {
    let (failure, operations) = (evidence.failure, &evidence.recipe.resource.operations);
    let read = operations.read.as_ref().zip(failure.stored.as_ref());
    let creation = failure
        .object
        .as_ref()
        .and_then(|one| one.creation.as_ref());
    let create = creation.map(|one| (&operations.create, &one.body));
    let page = failure
        .traffic
        .iter()
        .find(|one| !one.is_raw && one.is_success());
    let list = operations.list.as_ref().zip(page.map(|one| &one.body));
    let mut actions = Vec::new();
    for (keys, value) in &fix.entries {
        let (response, place) = match keys.last().map_or("", String::as_str) {
            "from" => (read, value),
            "soft_delete" | "wait" => (read, value.get("field").unwrap_or(value)),
            "id" if value.as_str().is_some_and(|id| id.starts_with('/')) => (create, value),
            "pagination" => (list, value.get("next").unwrap_or(&value["next_url"])),
            _ => continue,
        };
        let Some((operation, body)) = response else {
            continue;
        };
        actions.extend(
            place
                .as_str()
                .and_then(|place| property(evidence, operation, body, place)),
        );
        for (key, kind) in [
            ("page", "integer"),
            ("offset", "integer"),
            ("cursor", "string"),
        ] {
            actions.extend(
                value[key]
                    .as_str()
                    .and_then(|name| parameter(evidence, operation, name, kind)),
            );
        }
    }
    for action in actions {
        fix = fix.and(&ACTIONS, action);
    }
    fix
}

/// Adds the property at `place` of the observed `body` to the response's schema, unless that has it.
fn property(evidence: &Evidence, operation: &Operation, body: &Json, place: &str) -> Option<Json> {
    let api = &evidence.analysis.api;
    let wanted: Vec<_> = place
        .split(['.', '/'])
        .filter(|key| !key.is_empty())
        .take_while(|key| *key != "*")
        .map(normalised)
        .collect();
    let member = members(body).into_iter().find(|one| {
        one.keys
            .iter()
            .map(|key| normalised(key))
            .collect::<Vec<_>>()
            .ends_with(&wanted)
    })?;
    let mut schema = api.schema(
        evidence
            .analysis
            .documented(operation)?
            .answer()?
            .schema
            .as_ref()?,
    );
    let envelope = operation.unwraps.matches('/').count();
    for (depth, key) in member.keys.iter().enumerate() {
        match schema.property(key).map(|one| api.schema(&one.schema)) {
            Some(inner) => schema = inner,
            // The mapping states this envelope.
            None if depth < envelope => {}
            None => {
                let wrap = |inner: Json, key: &&str| json!({"type": "object", "properties": {*key: inner}});
                let mut own = member.keys[depth + 1..]
                    .iter()
                    .rev()
                    .fold(schema_of(member.value), wrap);
                own["readOnly"] = true.into();
                return Some(
                    json!({"target": target(evidence, &schema.position), "update": {"properties": {*key: own}}}),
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
fn parameter(evidence: &Evidence, operation: &Operation, name: &str, kind: &str) -> Option<Json> {
    let documented = evidence.analysis.documented(operation)?;
    if documented.parameters.iter().any(|one| one.name == name) {
        return None;
    }
    let file = evidence.analysis.api.sources.file(documented.position.file);
    let parameter = match file.tree.get("swagger") {
        Some(_) => json!({"name": name, "in": "query", "type": kind}),
        None => json!({"name": name, "in": "query", "schema": {"type": kind}}),
    };
    let list = documented.position.child("parameters");
    Some(match file.at(&list.pointer) {
        Some(_) => json!({"target": target(evidence, &list), "update": parameter}),
        None => {
            json!({"target": target(evidence, &documented.position), "update": {"parameters": [parameter]}})
        }
    })
}

/// The JSONPath of a node, as the document's file has it.
fn target(evidence: &Evidence, position: &Position) -> String {
    let origin = evidence.analysis.api.sources.origin(position);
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
