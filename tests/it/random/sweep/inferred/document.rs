//! The document of a draw, whose requests and responses share their schemas, and its short mapping.

use super::draw::{Draw, Extra, Place, Task, Update};
use crate::random::sweep::document::{
    body, computed, content, no_content, object, path_item, text,
};
use serde_json::{Value as Json, json};

const SET_BY_SERVER: &str = "Calculated by the server.";

fn component(name: &str) -> Json {
    json!({"$ref": format!("#/components/schemas/{name}")})
}

fn array(items: Json) -> Json {
    json!({"type": "array", "items": items})
}

fn with(mut schema: Json, keyword: &str, value: Json) -> Json {
    schema[keyword] = value;
    schema
}

fn returning(schema: &Json) -> Json {
    json!({"responses": {"200": body(schema)}})
}

fn schema_of(extra: Extra) -> Option<Json> {
    let described = |schema| with(schema, "description", json!(SET_BY_SERVER));
    let link = object(json!({"href": text()}));
    Some(match extra {
        Extra::Described => described(text()),
        Extra::DescribedObject => described(object(json!({"pier": text()}))),
        Extra::Audited | Extra::Ignored => text(),
        Extra::Undocumented => return None,
        Extra::Links => {
            let links = object(json!({"self": link, "log": link}));
            with(links, "readOnly", json!(true))
        }
        Extra::IgnoredReadOnly => computed("string"),
        Extra::Reference => component("Sailor"),
        Extra::References => array(component("Sailor")),
    })
}

/// The properties of the widget that are, or lead to, its holders.
fn holders(draw: &Draw) -> Json {
    let extras = draw.extras.iter();
    let extras = extras.filter_map(|extra| Some((extra.property(), schema_of(*extra)?)));
    let members = with(Json::from_iter(extras), "label", text());
    let named = |members| {
        with(
            object(with(members, "name", text())),
            "required",
            json!(["name"]),
        )
    };
    let kind = |name| json!({"type": "string", "enum": [name]});
    match draw.place {
        Place::Top => members,
        Place::Object => json!({"hull": object(members)}),
        Place::List => json!({"cabins": array(named(members))}),
        Place::Set => json!({"cabins": with(array(named(members)), "uniqueItems", json!(true))}),
        Place::Map => {
            json!({"cabins": {"type": "object", "additionalProperties": object(members)}})
        }
        Place::Deep => json!({"cabins": array(named(json!({"hull": object(members)})))}),
        Place::Variant => {
            let disk = object(with(members, "kind", kind("disk")));
            let link = object(json!({"kind": kind("link"), "target": text()}));
            json!({"source": {"oneOf": [disk, link]}})
        }
    }
}

fn widget(draw: &Draw) -> Json {
    let mut members = holders(draw);
    members["id"] = computed("string");
    members["name"] = text();
    members["note"] = text();
    members["password"] = json!({"type": "string", "format": "password", "writeOnly": true});
    if let Some(scope) = draw.scope.filter(|scope| scope.is_returned) {
        members["teamId"] = with(text(), "readOnly", json!(!scope.is_writable));
    }
    if let Some(state) = draw.state {
        let values = json!(["available", "attached", "detached", "failed"]);
        let value = with(computed("string"), "enum", values);
        members["status"] = match state.is_nested {
            true => with(object(json!({"state": value})), "readOnly", json!(true)),
            false => value,
        };
    }
    with(object(members), "required", json!(["name"]))
}

/// A write that returns `done`, or else its task.
fn write(draw: &Draw, done: Json) -> Json {
    let accepted = match draw.task {
        None => return done,
        Some(Task::Id) => body(&object(json!({"task_id": text()}))),
        Some(Task::Location) => {
            json!({"description": "", "headers": {"Location": {"schema": text()}}})
        }
    };
    json!({"responses": {"202": accepted}})
}

fn widget_paths(draw: &Draw) -> Json {
    let widget = component("Widget");
    let mut list = path_item(&[]);
    list["get"] = returning(&array(widget.clone()));
    list["post"] = match draw.is_found {
        true => no_content(),
        false => returning(&widget),
    };
    list["post"]["requestBody"] = body(&widget);
    let mut item = path_item(&["id"]);
    item["get"] = returning(&widget);
    let (method, media_type) = match draw.update {
        Update::Put => ("put", "application/json"),
        Update::Patch => ("patch", "application/json"),
        Update::MergePatch => ("patch", "application/merge-patch+json"),
    };
    item[method] = write(draw, returning(&widget));
    item[method]["requestBody"] = content(media_type, &widget);
    item["delete"] = write(draw, no_content());
    if draw.state.is_some_and(|state| state.is_required_by_delete) {
        item["delete"]["description"] = json!("The widget must be detached first.");
    }
    json!({"/widgets": list, "/widgets/{id}": item})
}

fn add_parts(paths: &mut Json) {
    let motto = object(json!({"motto": text()}));
    let mut part = with(path_item(&["id"]), "get", returning(&motto));
    part["put"] = with(no_content(), "requestBody", body(&motto));
    paths["/widgets/{id}/motto"] = part;
    let editors = returning(&array(object(json!({"handle": text()}))));
    paths["/widgets/{id}/editors"] = with(path_item(&["id"]), "get", editors);
    let editor = with(path_item(&["id", "handle"]), "put", no_content());
    paths["/widgets/{id}/editors/{handle}"] = with(editor, "delete", no_content());
}

pub fn document(draw: &Draw) -> Json {
    let mut paths = widget_paths(draw);
    paths["/sailors/{id}"] = with(path_item(&["id"]), "get", returning(&component("Sailor")));
    let create = with(
        returning(&component("Sailor")),
        "requestBody",
        body(&component("Sailor")),
    );
    paths["/sailors"] = with(path_item(&[]), "post", create);
    if draw.has_parts {
        add_parts(&mut paths);
    }
    if draw.task.is_some() {
        let status = with(text(), "enum", json!(["running", "succeeded", "failed"]));
        let task = object(json!({"id": text(), "status": status}));
        paths["/tasks/{task_id}"] = with(path_item(&["task_id"]), "get", returning(&task));
    }
    for (path, item) in paths.as_object_mut().unwrap() {
        if let Some(scope) = draw.scope
            && (scope.is_polled || !path.starts_with("/tasks"))
        {
            let place = if scope.is_header { "header" } else { "query" };
            let parameter = json!({"name": scope.parameter(), "in": place,
                "required": scope.is_required, "schema": text()});
            item["parameters"].as_array_mut().unwrap().push(parameter);
        }
    }
    let sailor = json!({"id": text(), "name": text(), "rank": text(), "age": computed("integer")});
    json!({"openapi": "3.0.3", "info": {"title": "Acme", "version": "1"}, "paths": paths,
        "components": {"schemas": {"Widget": widget(draw), "Sailor": object(sailor)}}})
}

pub fn mapping(draw: &Draw) -> Json {
    let mut widget = json!({"at": "/widgets", "attributes": {}});
    let variant: &[&str] = match draw.place {
        Place::Variant => &["disk"],
        _ => &[],
    };
    for extra in [Extra::Ignored, Extra::IgnoredReadOnly] {
        if draw.has(extra) {
            let address = [draw.path(), variant, &[extra.property()]].concat();
            widget["attributes"][address.join(".")] = json!({"ignore": true});
        }
    }
    if draw.has_parts {
        widget["read"] = json!(["GET /widgets/{id}", "GET /widgets/{id}/motto"]);
        widget["then"] = json!(["PUT /widgets/{id}/motto"]);
        widget["members"]["editors"] = json!({"list": "GET /widgets/{id}/editors", "key": "handle",
            "add": "PUT /widgets/{id}/editors/{handle}",
            "remove": "DELETE /widgets/{id}/editors/{handle}"});
    }
    json!({"version": 5, "resources": {"widget": widget}})
}
