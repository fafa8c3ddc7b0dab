//! The document of the convergence test's widgets, with their parts and with rules.

use super::world::{DISK, Hazards};
use crate::runtime::convergence::sequences::server;
use serde_json::{Value as Json, json};

pub fn of(hazards: Hazards) -> Json {
    let mut document = server::document(hazards.widgets);
    limit_notes(&mut document);
    let paths = &mut document["paths"];
    let (text, key) = (
        json!({"type": "string"}),
        if hazards.widgets.tasks { "name" } else { "id" },
    );
    let part = json!({"required": ["title"], "properties": {"title": text}});
    let widget = json!({"name": key, "in": "path", "required": true, "schema": text});
    add_collection(
        paths,
        &format!("/widgets/{{{key}}}/parts"),
        &[widget],
        part,
        true,
    );
    add_collection(paths, "/rules", &[], rule(hazards), hazards.lists_rules);
    document
}

/// The server truncates a note, which no mapping can state.
fn limit_notes(value: &mut Json) {
    if let Some(note) = value.get_mut("note") {
        note["maxLength"] = 8.into();
    }
    let members = value
        .as_object_mut()
        .into_iter()
        .flat_map(|all| all.values_mut());
    members.for_each(limit_notes);
}

fn rule(hazards: Hazards) -> Json {
    let mut properties = json!({"allow": {"type": "boolean"}});
    let mut required = Vec::new();
    if let Some((name, schema)) = hazards.key.property() {
        properties[name] = schema;
        required.push(name);
    }
    if hazards.refers_to_disk {
        properties["disk"] = json!({"type": "string", "example": DISK});
        required.push("disk");
    }
    if hazards.describes_rules {
        properties["description"] = json!({"type": "string"});
    }
    json!({"required": required, "properties": properties})
}

fn add_collection(
    paths: &mut Json,
    path: &str,
    parents: &[Json],
    mut schema: Json,
    has_list: bool,
) {
    schema["type"] = "object".into();
    schema["properties"]["uid"] = json!({"type": "integer", "readOnly": true});
    let body = |schema: &Json| json!({"description": "", "content": {"application/json": {"schema": schema}}});
    let id = json!({"name": "uid", "in": "path", "required": true, "schema": {"type": "integer"}});
    paths[path] = json!({
        "parameters": parents,
        "post": {"requestBody": body(&schema), "responses": {"201": body(&schema)}},
    });
    if has_list {
        paths[path]["get"] =
            json!({"responses": {"200": body(&json!({"type": "array", "items": schema}))}});
    }
    let parameters = [parents, &[id]].concat();
    paths[format!("{path}/{{uid}}")] = json!({
        "parameters": parameters,
        "get": {"responses": {"200": body(&schema)}},
        "put": {"requestBody": body(&schema), "responses": {"200": body(&schema)}},
        "delete": {"responses": {"204": {"description": ""}}},
    });
}
