//! The OpenAPI document of a draw.

use super::draw::{Draw, Field, Place, Shown, Type, Update};
use super::keys::{Feature, Key};
use super::values::default;
use serde_json::{Value as Json, json};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum View {
    Create,
    Update,
    Read,
}

pub fn content(media_type: &str, schema: &Json) -> Json {
    json!({"description": "", "content": {media_type: {"schema": schema}}})
}

pub fn body(schema: &Json) -> Json {
    content("application/json", schema)
}

pub fn object(properties: Json) -> Json {
    json!({"type": "object", "properties": properties})
}

pub fn text() -> Json {
    json!({"type": "string"})
}

pub fn computed(ty: &str) -> Json {
    json!({"type": ty, "readOnly": true})
}

pub fn path_item(parameters: &[&str]) -> Json {
    let parameter = |name| json!({"name": name, "in": "path", "required": true, "schema": text()});
    json!({"parameters": Vec::from_iter(parameters.iter().map(parameter))})
}

pub fn no_content() -> Json {
    json!({"responses": {"204": {"description": ""}}})
}

/// The name and schema of a field's property, if this view has it.
fn property(field: &Field, view: View) -> Option<(String, Json)> {
    let is_absent = match view {
        _ if field.has_any(&[Key::Undocumented, Key::Members]) => true,
        View::Read => field.has(Key::ReadAlways),
        View::Update => field.has(Key::CreateOnly),
        View::Create => false,
    };
    let mut schema = match field.ty {
        _ if is_absent => return None,
        Type::Text => text(),
        Type::Integer => json!({"type": "integer"}),
        Type::Boolean => json!({"type": "boolean"}),
        Type::List => json!({"type": "array", "items": text()}),
        Type::Set => json!({"type": "array", "items": text(), "uniqueItems": true}),
        Type::Map => json!({"type": "object", "additionalProperties": text()}),
        Type::Json => json!({"type": "object"}),
    };
    if field.has(Key::DocumentDefault) {
        schema["default"] = default(field);
    }
    if field.has(Key::Password) {
        schema["format"] = json!("password");
        if field.shown == Shown::Omitted {
            schema["writeOnly"] = json!(true);
        }
    }
    let name = match view {
        View::Read => field.read_as(),
        _ => field.sent_as(),
    };
    Some((name, schema))
}

fn members(draw: &Draw, is_nested: bool, view: View) -> Json {
    let fields = draw.fields_in(is_nested);
    let mut members = Json::from_iter(fields.filter_map(|field| property(field, view)));
    members[if is_nested { "label" } else { "note" }] = text();
    members
}

fn named(mut members: Json) -> Json {
    members["name"] = text();
    json!({"type": "object", "required": ["name"], "properties": members})
}

fn holder(draw: &Draw, view: View) -> Json {
    let mut members = members(draw, true, view);
    let kind = |name| json!({"type": "string", "enum": [name]});
    let variant = |members| json!({"type": "object", "required": ["kind"], "properties": members});
    match draw.place {
        Place::Top | Place::Object => object(members),
        Place::List if draw.has(Feature::HolderUnique) => {
            let mut element = named(members);
            element["required"] = json!(["name", "label"]);
            json!({"type": "array", "items": element, "uniqueItems": true})
        }
        Place::List => json!({"type": "array", "items": named(members)}),
        Place::Map => json!({"type": "object", "additionalProperties": object(members)}),
        Place::Variant => {
            members["kind"] = kind("disk");
            let link = json!({"kind": kind("link"), "target": text()});
            json!({"oneOf": [variant(members), variant(link)], "discriminator": {"propertyName": "kind"}})
        }
    }
}

/// With the properties that have endpoints of their own.
fn whole(draw: &Draw, view: View) -> Json {
    let mut members = members(draw, false, view);
    if let Some(name) = draw.holder() {
        members[name] = holder(draw, view);
    }
    if draw.has(Feature::Ignore) {
        members["foreignSetting"] = text();
    }
    if draw.has(Feature::EtagField) && view != View::Create {
        members["revision"] = json!({"type": "integer"});
    }
    if view == View::Read && draw.update != Update::Element {
        members["id"] = computed("string");
        if draw.has(Feature::Rotation) {
            members["secret"] = computed("string");
        }
        if draw.has(Feature::Wait) {
            members["phase"] = computed("string");
        }
    }
    members
}

fn widget(draw: &Draw, view: View) -> Json {
    let mut members = whole(draw, view);
    let is_apart = view != View::Read || draw.has(Feature::FurtherRead);
    for (property, _) in draw.endpoints().into_iter().filter(|_| is_apart) {
        let name = name_in(draw, &property, view);
        members.as_object_mut().unwrap().remove(&name);
    }
    let mut schema = named(members);
    if draw.has(Feature::Scope) {
        schema["properties"]["org"] = text();
        schema["required"] = json!(["name", "org"]);
    }
    if draw.has(Feature::Exclusive) {
        schema["properties"]["remark"] = text();
        schema["not"] = json!({"required": ["note", "remark"]});
    }
    if draw.has(Feature::OneChange) && view == View::Update {
        schema["maxProperties"] = json!(1);
    }
    if view == View::Update && !draw.update.is_full() && draw.update != Update::Element {
        schema.as_object_mut().unwrap().remove("required");
    }
    schema
}

fn name_in(draw: &Draw, property: &str, view: View) -> String {
    let mut fields = draw.fields.iter().filter(|_| view == View::Read);
    let field = fields.find(|field| field.sent_as() == property);
    field.map_or(property.to_owned(), Field::read_as)
}

fn update(draw: &Draw, response: &Json) -> Json {
    let schema = widget(draw, View::Update);
    let request = match draw.update {
        Update::JsonPatch => {
            let command = object(json!({"op": text(), "path": text(), "value": {}}));
            let commands = json!({"type": "array", "items": command});
            content("application/json-patch+json", &commands)
        }
        Update::MergePatch => content("application/merge-patch+json", &wrapped(draw, schema)),
        Update::RestPut | Update::RestPatch => {
            body(&object(json!({"handle": text(), "spec": schema})))
        }
        _ => body(&wrapped(draw, schema)),
    };
    let mut update = match draw.responds {
        true => json!({"responses": {"200": response}}),
        false => no_content(),
    };
    let parameters = [
        (Feature::Mask, "fields", "query"),
        (Feature::Etag, "If-Match", "header"),
        (Feature::Parameters, "mode", "query"),
        (Feature::Parameters, "X-Mode", "header"),
        (Feature::Parameters, "style", "cookie"),
    ];
    let parameters = parameters.iter().filter(|one| draw.has(one.0));
    update["parameters"] = Json::from_iter(
        parameters.map(|one| json!({"name": one.1, "in": one.2, "schema": text()})),
    );
    update["requestBody"] = request;
    update
}

fn wrapped(draw: &Draw, schema: Json) -> Json {
    match draw.has(Feature::Wrap) {
        true => object(json!({"widget": schema})),
        false => schema,
    }
}

fn own_paths(draw: &Draw) -> Json {
    let response = body(&match draw.has(Feature::Unwrap) {
        true => object(json!({"data": widget(draw, View::Read)})),
        false => widget(draw, View::Read),
    });
    let write =
        |request: Json| json!({"requestBody": body(&request), "responses": {"200": response}});
    let mut item = path_item(&["id"]);
    item["get"] = json!({"responses": {"200": response}});
    item["delete"] = no_content();
    if draw.update != Update::Missing {
        item[draw.update.method()] = update(draw, &response);
    }
    let create = write(wrapped(draw, widget(draw, View::Create)));
    let mut paths = json!({"/widgets": {"post": create}, "/widgets/{id}": item});
    for (property, name) in draw.endpoints() {
        let part = |view| {
            let name = name_in(draw, &property, view);
            let schema = whole(draw, view).get(&name).cloned();
            body(&object(Json::from_iter(schema.map(|one| (name, one)))))
        };
        let mut item = path_item(&["id"]);
        item["put"] = no_content();
        item["put"]["requestBody"] = part(View::Update);
        if draw.has(Feature::FurtherRead) {
            item["get"] = json!({"responses": {"200": part(View::Read)}});
        }
        paths[format!("/widgets/{{id}}/{name}")] = item;
    }
    if draw.has(Feature::Rotation) {
        let mut item = path_item(&["id"]);
        item["post"] = write(object(json!({"rotation": text()})));
        paths["/widgets/{id}/rotate"] = item;
    }
    if draw.fields.iter().any(|field| field.has(Key::Members)) {
        let editors = json!({"type": "array", "items": object(json!({"handle": text()}))});
        let (mut list, mut item) = (path_item(&["id"]), path_item(&["id", "handle"]));
        list["get"] = json!({"responses": {"200": body(&editors)}});
        (item["put"], item["delete"]) = (no_content(), no_content());
        paths["/widgets/{id}/editors"] = list;
        paths["/widgets/{id}/editors/{handle}"] = item;
    }
    paths
}

fn parent_paths(draw: &Draw) -> Json {
    let board = |view| {
        let widgets = json!({"type": "array", "items": widget(draw, view)});
        body(&object(json!({"foreignTitle": text(), "widgets": widgets})))
    };
    let mut item = path_item(&["board"]);
    item["get"] = json!({"responses": {"200": board(View::Read)}});
    item["put"] = item["get"].clone();
    item["put"]["requestBody"] = board(View::Update);
    json!({"/boards/{board}": item})
}

pub fn document(draw: &Draw) -> Json {
    let paths = match draw.update {
        Update::Element => parent_paths(draw),
        _ => own_paths(draw),
    };
    json!({"openapi": "3.0.3", "info": {"title": "Acme", "version": "1"}, "paths": paths})
}
