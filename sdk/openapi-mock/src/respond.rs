//! Builds the mock's responses: fits stored objects and errors to the document's schemas and envelopes.

use crate::document::media;
use crate::faults::{self, Faults};
use crate::locate::Wanted;
use crate::request::Request;
use crate::sample::{self, Sampler};
use crate::schema::{ELEMENT, Schema, members};
use crate::store::Entry;
use crate::{codec, envelope, etag, pointer, words};
use axum::http::{HeaderMap, HeaderName, HeaderValue};
use serde_json::{Value, json};

pub struct Reply {
    pub status: u16,
    pub headers: HeaderMap,
    pub body: String,
}

impl Reply {
    pub fn new(status: u16, body: Option<Value>) -> Self {
        let empty = Self {
            status,
            headers: HeaderMap::new(),
            body: String::new(),
        };
        match body {
            Some(body) => Self {
                body: body.to_string(),
                ..empty
            }
            .with("content-type", "application/json"),
            None => empty,
        }
    }

    pub fn message(status: u16, message: &str) -> Self {
        Self::new(status, Some(json!({"message": message})))
    }

    pub fn with(mut self, name: &str, value: impl AsRef<str>) -> Self {
        if let (Ok(name), Ok(value)) = (
            HeaderName::try_from(name),
            HeaderValue::from_bytes(value.as_ref().as_bytes()),
        ) {
            self.headers.insert(name, value);
        }
        self
    }
}

pub fn error(request: &Request, status: u16, message: &str) -> Reply {
    let responses = &request.route.operation["responses"];
    let described = responses
        .get(status.to_string())
        .or(responses.get("4XX"))
        .unwrap_or(&responses["default"]);
    let schema = request.document.body(described);
    let field = ["message", "detail", "error"]
        .into_iter()
        .find(|name| schema.property(name).kind() == "string");
    let mut body = json!({field.unwrap_or("message"): message});
    if schema.has("success") {
        body["success"] = json!(false);
    }
    Sampler::new(0).fill(&schema, &mut body);
    Reply::new(status, Some(body))
}

/// Responds with one stored object, whose schema is `object`.
pub fn object(request: &Request, entry: &Entry, object: &Schema, created: bool) -> Reply {
    let (status, response) = request.route.success(created);
    let reply = match (media(response), &entry.value) {
        _ if matches!(status, 204 | 205) => Reply::new(status, None),
        (None, _) if request.route.method != "GET" => Reply::new(status, None),
        (Some((name, _)), Value::String(text)) if !name.contains("json") => Reply {
            body: text.clone(),
            ..Reply::new(status, None)
        }
        .with("content-type", name),
        _ => {
            let schema = request.document.body(response).narrow(&entry.value);
            let list =
                envelope::list(&schema, request.route.noun()).filter(|_| entry.value.is_array());
            let path = list
                .or_else(|| Some(vec![envelope::batch(&schema, object)?]))
                .or_else(|| envelope::page_of(&schema, object, request.route.noun()))
                .unwrap_or_else(|| place(request, &schema, entry, object));
            success(request, status, body(request, entry, &schema, &path))
        }
    };
    etag::add(request, entry, created, reply)
}

/// A response of `schema` that has the object at `path`.
pub fn body(request: &Request, entry: &Entry, schema: &Schema, path: &[&str]) -> Value {
    let inner = schema.at(path);
    let mut payload = view(&inner, entry, &request.faults);
    let tag = inner
        .names()
        .into_iter()
        .find(|name| words::among(name, "etag"));
    if let (Some(name), Some(fields)) = (tag, payload.as_object_mut())
        && inner.property(name).kind() == "string"
        && request.document.has_preconditions()
    {
        fields.insert(name.to_owned(), json!(etag::of(request, entry)));
    }
    let mut body = wrap(schema, path, payload);
    if !path.is_empty()
        && body.is_object()
        && schema.has("id")
        && let Some(id) = &entry.id
    {
        body["id"] = codec::typed(&schema.property("id"), json!(id));
    }
    body
}

/// The steps to the object in a response.
fn place<'a>(request: &Request, body: &Schema<'a>, entry: &Entry, object: &Schema) -> Vec<&'a str> {
    let guess = envelope::around(body, object);
    // The moves may have put the fields into their envelope already.
    if let [name] = guess[..]
        && !object.has(name)
        && entry.value[name].is_null()
        && entry.visible()[name].is_object()
    {
        return Vec::new();
    }
    let mut fields = object.names();
    if !entry.value.is_object() || !fields.is_empty() && body.at(&guess).names() == fields {
        return guess;
    }
    // A list that is the whole body may also be one field of the object.
    if body.kind() == "array" && members(&entry.value).all(|(_, value)| value.is_array()) {
        return guess;
    }
    fields.extend(members(&entry.value).map(|(name, _)| name.as_str()));
    let wanted = Wanted {
        fields: &fields,
        noun: request.route.noun(),
    };
    wanted.object(body, &guess).unwrap_or(guess)
}

/// Adds the envelope that the API has although its schemas do not show it.
pub fn success(request: &Request, status: u16, body: Value) -> Reply {
    let pointer = request.document.undocumented_envelope();
    Reply::new(
        status,
        Some(envelope::wrap(
            &pointer.split('/').skip(1).collect::<Vec<_>>(),
            body,
        )),
    )
}

/// Puts `payload` at `path` in an envelope, and fills in the envelope's other fields.
pub fn wrap(schema: &Schema, path: &[&str], payload: Value) -> Value {
    let [name, rest @ ..] = path else {
        return payload;
    };
    if *name == ELEMENT {
        return json!([wrap(&schema.items(), rest, payload)]);
    }
    let mut body = json!({*name: null});
    let mut sampler = Sampler::new(1);
    for other in schema.names().into_iter().filter(|other| other != name) {
        let property = schema.property(other);
        if sample::is_section(&property, other) {
            body[other] = sampler.value(&property, other);
        }
    }
    sampler.fill(schema, &mut body);
    body[name] = wrap(&schema.property(name), rest, payload);
    body
}

/// A stored object as `schema` shows it.
pub fn view(schema: &Schema, entry: &Entry, faults: &Faults) -> Value {
    let mut sampler = Sampler::new(entry.serial);
    let visible = entry.visible();
    let mut value = project(schema, &visible, faults)
        .or_else(|| project(schema, &json!(entry.id.as_ref()?), faults))
        .unwrap_or_else(|| sampler.value(schema, "value"));
    sampler.fill(schema, &mut value);
    for name in entry
        .references
        .iter()
        .filter(|name| visible[name].is_null())
    {
        if let Some(invented) = value.get_mut(name) {
            *invented = Value::Null;
        }
    }
    for at in &entry.absent {
        if pointer::get_set(&visible, at).is_none() {
            pointer::remove(&mut value, at);
        }
    }
    if faults.extra_fields && value.is_object() {
        value["x_mock_extra"] = json!({"undocumented": true});
    }
    value
}

/// Keeps what the schema describes and is not write-only.
fn project(schema: &Schema, value: &Value, faults: &Faults) -> Option<Value> {
    let schema = schema.narrow(value);
    if !schema.admits(value) || value.is_object() && schema.is_always_string() {
        return convert(&schema, value, faults);
    }
    Some(match value {
        Value::Object(object) => {
            let is_open = schema.is_open();
            let shown = object
                .iter()
                .filter(|(name, _)| is_open || schema.has(name));
            shown
                .filter_map(|(name, member)| {
                    let schema =
                        Some(schema.member(name)).filter(|schema| !schema.flag("writeOnly"))?;
                    Some((name.clone(), project(&schema, member, faults)?))
                })
                .collect()
        }
        Value::Array(array) => {
            let shown = array
                .iter()
                .filter_map(|element| project(&schema.items(), element, faults));
            if faults.reorder {
                shown.rev().collect()
            } else {
                shown.collect()
            }
        }
        Value::String(text) if faults.normalise => {
            json!(faults::normalise(schema.get("format").as_str(), text))
        }
        _ => value.clone(),
    })
}

/// For values that are written as one type and read as another, such as a reference that is expanded.
fn convert(schema: &Schema, value: &Value, faults: &Faults) -> Option<Value> {
    let identifiers = || words::IDS.split(' ').chain(words::NAMES.split(' '));
    match (schema.kind(), value) {
        ("array", Value::Object(object)) if schema.items().kind() != "array" => {
            match members(value).next() {
                Some((name, list))
                    if object.len() == 1 && list.is_array() && !schema.items().has(name) =>
                {
                    project(schema, list, faults)
                }
                _ => Some(json!([project(&schema.items(), value, faults)?])),
            }
        }
        (_, Value::Object(object)) => project(
            schema,
            identifiers().find_map(|name| object.get(name))?,
            faults,
        ),
        ("integer" | "number", Value::String(text)) if let Some(seconds) = codec::seconds(text) => {
            Some(json!(seconds))
        }
        ("object", _) => {
            let name = identifiers()
                .find(|name| schema.has(name) && schema.property(name).admits(value))?;
            (!value.is_null()).then(|| json!({name: value}))
        }
        _ => Some(codec::typed(schema, json!(codec::text(value)?)))
            .filter(|typed| schema.admits(typed)),
    }
}
