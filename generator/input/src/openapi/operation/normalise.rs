//! Rewrites an operation of any OpenAPI version as 3.0 JSON for `openapiv3`. Each schema becomes a `$ref` to an index
//! in [`Places`], so that it is only parsed on demand. Parameters, which may be most of a document, skip that detour.

use super::{duplicate, encoding, example, style};
use crate::diagnostic::Sink;
use crate::openapi::{Api, Dialect, Location, Parameter, reference};
use crate::source::{Position, Tree};
use serde_json::{Map, Value, json};
use std::collections::BTreeMap;
use tfsdk_conventions::collections::IntoMap;

/// The source positions of the items that the JSON refers to by index.
#[derive(Debug, Default)]
pub struct Places {
    pub schemas: Vec<Position>,
    /// Examples of bodies, by the numbers of their schemas.
    pub examples: BTreeMap<usize, Position>,
    pub parameters: Vec<Parameter>,
}

impl Places {
    fn schema(&mut self, position: Position) -> Value {
        self.schemas.push(position);
        json!({ "$ref": (self.schemas.len() - 1).to_string() })
    }

    /// The schema of a body, of which there may be an example.
    fn body(&mut self, position: Position, example: Option<Position>) -> Value {
        let schema = self.schema(position);
        self.examples
            .extend(example.map(|example| (self.schemas.len() - 1, example)));
        schema
    }
}

/// Converts the operation `node` to 3.0 JSON, with the parameters of its path `item`. Also returns the source
/// positions.
pub fn operation(
    api: &Api,
    item: &[(&Position, &Tree)],
    position: &Position,
    node: &Tree,
    sink: &mut Sink,
) -> (Value, Places) {
    let mut places = Places::default();
    let mut parameters: Vec<(Position, Position)> = Vec::new();
    for &(owner, owner_node) in [(position, node)].iter().chain(item) {
        let list = owner_node.list("parameters");
        for index in 0..list.len() {
            let written = owner.child("parameters").child(&index.to_string());
            let resolved =
                reference::resolve_or_report(api, &written, "this parameter is skipped", sink);
            parameters.extend(resolved.map(|resolved| (written, resolved)));
        }
    }
    let mut seen: Vec<(String, String, duplicate::Declared)> = Vec::new();
    let mut body = Value::Null;
    let mut body_at: Option<Position> = None;
    let mut has_body_schema = false;
    let mut form = None;
    for (written, place) in parameters {
        let file = api.sources.file(place.file);
        let Some(parameter) = file.at(&place.pointer) else {
            continue;
        };
        let name = text(parameter, "name");
        let location = text(parameter, "in");
        // The operation's parameters come first, so they win over the path's.
        let declaration = duplicate::Declared {
            list: written.pointer.parent(),
            place: place.clone(),
        };
        let is_same = |known: &str| {
            known == name || location == "header" && known.eq_ignore_ascii_case(&name)
        };
        if let Some((.., first)) = seen
            .iter()
            .find(|(known, at, _)| is_same(known) && *at == location)
        {
            if let Some(warning) = first.conflict_with(api, &declaration, &name) {
                sink.push(warning);
            }
            continue;
        }
        seen.push((name.clone(), location.clone(), declaration));
        if let Some(warning) = style::invalid_name(&place, &name, &location) {
            sink.push(warning);
            continue;
        }
        let required = flag(parameter, "required");
        match location.as_str() {
            // 2.0 allows one body. Of several, the first with a schema is used.
            "body" if has_body_schema => sink.push(style::second_body(&place)),
            "body" => {
                if let Some(before) = body_at.replace(place.clone()) {
                    sink.push(style::second_body(&before));
                }
                has_body_schema = parameter.get("schema").is_some();
                let schema = places.schema(place.child("schema"));
                body = json!({
                    "required": required,
                    "content": media(&media_types(api, node, "consumes"), &schema),
                });
            }
            "formData" => {
                form.get_or_insert(written);
            }
            _ if let Some(known) = known_location(&location) => {
                let has_schema = parameter.get("schema").is_some();
                let media = first_content(parameter).filter(|_| !has_schema);
                let schema = match &media {
                    Some(media) => media_at(api, &place, media, sink).child("schema"),
                    None if has_schema => place.child("schema"),
                    // 2.0 has the keywords of the schema in the parameter itself.
                    None => place.clone(),
                };
                if let Some(media) = &media
                    && style::is_unsupported(api, media, &schema)
                {
                    sink.push(style::unsupported_media(&place, &name, media, required));
                    continue;
                }
                if known == Location::Path && style::is_structured(api, parameter, &schema) {
                    sink.push(style::structured_path(&place, &name));
                }
                let description = if written == place {
                    text(parameter, "description")
                } else {
                    description(api, &written).unwrap_or_default()
                };
                let (style, written) = style::of(api, parameter, &location);
                // A path parameter may be declared as it is written in the template: `path+`.
                let name = match known {
                    Location::Path => style::catch_all(&name).0,
                    _ => &name,
                };
                places.parameters.push(Parameter {
                    name: name.to_owned(),
                    location: known,
                    required: required || known == Location::Path,
                    schema: Some(schema),
                    description,
                    position: place,
                    style,
                    written,
                });
            }
            "querystring" => {
                let media = first_content(parameter).filter(|media| media.contains("urlencoded"));
                let form = media.map(|media| media_at(api, &place, &media, sink).child("schema"));
                let fields = form.map(|form| encoding::query_parameters(api, &form, required));
                match fields {
                    Some(fields) if !fields.is_empty() => places.parameters.extend(fields),
                    _ => sink.push(style::whole_query(&place, &name, required)),
                }
            }
            _ => sink.push(style::invalid_location(&place, &name, &location)),
        }
    }
    if let (Some(_), Some(field)) = (&body_at, &form) {
        sink.push(style::form_beside_body(field));
    }
    if let Some(request) = request(api, position, node, &mut places, sink) {
        body = request;
    } else if let (Value::Null, Some(field)) = (&body, form) {
        // A form has no schema of its own, so the parameter list that has its fields is read as one.
        let list = Position {
            file: field.file,
            pointer: field.pointer.parent(),
        };
        let schema = places.schema(list);
        let mut names = media_types(api, node, "consumes");
        names.retain(|name| name.starts_with("multipart/") || name.contains("urlencoded"));
        if names.is_empty() {
            names.push("application/x-www-form-urlencoded".to_owned());
        }
        body = json!({ "required": true, "content": media(&names, &schema) });
    }
    let mut json = json!({
        "responses": responses(api, position, node, &mut places, sink),
        "summary": text(node, "summary"),
        "description": text(node, "description"),
        "deprecated": flag(node, "deprecated"),
        "tags": node.list("tags")
            .iter().filter_map(Tree::as_str).collect::<Vec<_>>(),
    });
    if let Some(id) = node.get("operationId").and_then(Tree::as_str) {
        json["operationId"] = Value::String(id.to_owned());
    }
    if !body.is_null() {
        json["requestBody"] = body;
    }
    (json, places)
}

fn known_location(name: &str) -> Option<Location> {
    match name {
        "path" => Some(Location::Path),
        "query" => Some(Location::Query),
        "header" => Some(Location::Header),
        "cookie" => Some(Location::Cookie),
        _ => None,
    }
}

fn request(
    api: &Api,
    position: &Position,
    node: &Tree,
    places: &mut Places,
    sink: &mut Sink,
) -> Option<Value> {
    node.get("requestBody")?;
    let Some(place) = reference::resolve_or_report(
        api,
        &position.child("requestBody"),
        reference::ANY_VALUE,
        sink,
    ) else {
        let schema = places.schema(position.child("requestBody"));
        return Some(json!({ "content": { "application/json": { "schema": schema } } }));
    };
    let file = api.sources.file(place.file);
    let body = file.at(&place.pointer)?;
    Some(json!({
        "required": flag(body, "required"),
        "content": content(api, &place, body, places, sink),
    }))
}

/// The Media Type Object `name` in the `content` at `owner`. Since 3.2 it may be a reference.
fn media_at(api: &Api, owner: &Position, name: &str, sink: &mut Sink) -> Position {
    let written = owner.child("content").child(name);
    reference::resolve_or_report(api, &written, "read as a body without a schema", sink)
        .unwrap_or(written)
}

/// The description of the object at `place`. Since 3.1, a reference may override that of its target.
fn description(api: &Api, place: &Position) -> Option<String> {
    let mut steps = reference::steps(api, place);
    if api.dialect != Dialect::V31 {
        steps.drain(..steps.len() - 1);
    }
    steps.iter().find_map(|step| {
        let file = api.sources.file(step.file);
        Some(
            file.at(&step.pointer)?
                .get("description")?
                .as_str()?
                .to_owned(),
        )
    })
}

fn content(
    api: &Api,
    owner: &Position,
    node: &Tree,
    places: &mut Places,
    sink: &mut Sink,
) -> Value {
    let mut content = Map::new();
    for (name, _) in node.get("content").map(Tree::members).unwrap_or_default() {
        let place = media_at(api, owner, name, sink);
        let file = api.sources.file(place.file);
        let Some(media) = file.at(&place.pointer) else {
            continue;
        };
        if name.starts_with("multipart/form-data") || name.contains("urlencoded") {
            encoding::report_unsupported(api, &place, media, sink);
        }
        let mut value = Map::new();
        if media.get("schema").is_some() {
            let example = example::of_media(api, &place, media);
            let schema = places.body(place.child("schema"), example);
            value.insert("schema".to_owned(), schema);
        }
        let encoding = media.get("encoding").map(Tree::members).unwrap_or_default();
        let mut parts = Map::new();
        for (name, property) in encoding {
            let mut part = Map::new();
            if text(property, "style") == "deepObject" {
                part.insert("style".to_owned(), json!("deepObject"));
            }
            let of_type = text(property, "contentType");
            // Of several that are possible the first is sent; a wildcard names none.
            let of_type = of_type.split(',').next().unwrap_or_default().trim();
            if !of_type.is_empty() && !of_type.contains('*') {
                part.insert("contentType".to_owned(), json!(of_type));
            }
            parts.insert(name.to_string(), Value::Object(part));
        }
        value.insert("encoding".to_owned(), Value::Object(parts));
        content.insert(name.to_string(), Value::Object(value));
    }
    Value::Object(content)
}

fn responses(
    api: &Api,
    position: &Position,
    node: &Tree,
    places: &mut Places,
    sink: &mut Sink,
) -> Value {
    let mut responses = Map::new();
    let all = node.get("responses").map(Tree::members).unwrap_or_default();
    // Without a 2xx or 3xx response, `default` describes success.
    let others = all.iter().any(|(status, _)| status.starts_with(['2', '3']));
    for (status, _) in all {
        let status_code = match &**status {
            "default" if !others => "2XX".to_owned(),
            status => status.to_ascii_uppercase(),
        };
        let known = status_code.len() == 3
            && status_code.as_bytes()[0].is_ascii_digit()
            && (status_code.ends_with("XX") || status_code.parse::<u16>().is_ok());
        // Only successful responses are read; errors are shown as the server sends them.
        if !known || !status_code.starts_with('2') {
            continue;
        }
        let written = position.child("responses").child(status);
        let Some(place) =
            reference::resolve_or_report(api, &written, "read as a response without a body", sink)
        else {
            responses.insert(status_code, json!({ "description": "" }));
            continue;
        };
        let file = api.sources.file(place.file);
        let Some(response) = file.at(&place.pointer) else {
            continue;
        };
        let content = match api.dialect {
            Dialect::V2 if response.get("schema").is_some() => {
                let example = example::of_response(&place, response);
                let schema = places.body(place.child("schema"), example);
                media(&media_types(api, node, "produces"), &schema)
            }
            Dialect::V2 => json!({}),
            Dialect::V3 | Dialect::V31 => content(api, &place, response, places, sink),
        };
        let headers: Map<String, Value> = response
            .get("headers")
            .map(Tree::members)
            .unwrap_or_default()
            .iter()
            .map(|(name, _)| (name.to_string(), json!({ "$ref": "" })))
            .into_map();
        responses.insert(
            status_code,
            json!({ "description": "", "content": content, "headers": headers }),
        );
    }
    Value::Object(responses)
}

fn media(names: &[String], schema: &Value) -> Value {
    let content: Map<String, Value> = names
        .iter()
        .map(|name| (name.clone(), json!({ "schema": schema })))
        .into_map();
    Value::Object(content)
}

/// 2.0 states media types for an operation or for the whole document; JSON when it states none.
fn media_types(api: &Api, node: &Tree, key: &str) -> Vec<String> {
    let root = api.sources.file(api.file);
    let list: Vec<String> = node
        .get(key)
        .or_else(|| root.tree.get(key))
        .map(Tree::elements)
        .unwrap_or_default()
        .iter()
        .filter_map(Tree::as_str)
        .map(str::to_owned)
        .collect();
    match list.is_empty() {
        true => vec!["application/json".to_owned()],
        false => list,
    }
}

fn first_content(parameter: &Tree) -> Option<String> {
    let content = parameter.get("content")?.members();
    content.first().map(|(name, _)| name.to_string())
}

fn text(node: &Tree, name: &str) -> String {
    node.get(name)
        .and_then(Tree::as_str)
        .unwrap_or_default()
        .to_owned()
}

/// Some documents have it in quotes.
fn flag(node: &Tree, name: &str) -> bool {
    node.get(name).and_then(Tree::scalar_text).as_deref() == Some("true")
}
