//! Reads the Encoding Object, which specifies how each property of a form is serialised.
//!
//! | `encoding` of `site: {city: Graz}` | Fields |
//! | --- | --- |
//! | None, or a `contentType` | `site={"city":"Graz"}` |
//! | `style: form`, `explode: true` or `allowReserved` | `city=Graz` |
//! | `explode: false` | `site=city,Graz` |
//! | `style: deepObject` | `site[city]=Graz` |

use super::style;
use crate::diagnostic::{Code, Diagnostic, Sink};
use crate::model::Style;
use crate::openapi::{
    Api, Dialect, Location, MediaType, Operation, Parameter, Property, Schema, Shape, Written,
    reference,
};
use crate::source::{Position, Tree};

/// The serialisation of a form's property that has a `style`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FieldStyle {
    /// A field for each element or member.
    Exploded,
    /// One field, with this separator.
    Joined(&'static str),
    /// A field for each member, named with brackets.
    Brackets,
}

/// The style of `field` in the form `media`; `None` if its content type decides.
pub fn field_style(api: &Api, media: &MediaType, field: &Property) -> Option<FieldStyle> {
    let place = position(api, media.schema.as_ref()?, field);
    let file = api.sources.file(place.file);
    let node = file.at(&place.pointer)?;
    let style = match style::of(api, node, "query").0 {
        Some(Style::Commas | Style::CookieCommas) => FieldStyle::Joined(","),
        Some(Style::Spaces) => FieldStyle::Joined(" "),
        Some(Style::Pipes) => FieldStyle::Joined("|"),
        Some(Style::Tabs) => FieldStyle::Joined("\t"),
        Some(Style::Members) => FieldStyle::Brackets,
        _ if has_style(node) => FieldStyle::Exploded,
        _ => return None,
    };
    // Multipart forms have styles since 3.1, but earlier documents give their arrays a separator too.
    let is_array = matches!(api.schema(&field.schema).shape, Shape::Array(_));
    let is_joined_array = is_array && matches!(style, FieldStyle::Joined(_));
    let has_styles = api.dialect == Dialect::V31 || !media.is_multipart();
    (has_styles || is_joined_array).then_some(style)
}

/// The field's Encoding Object, which is beside the schema `form`. In Swagger 2.0 it is the field's parameter.
fn position(api: &Api, form: &Position, field: &Property) -> Position {
    let file = api.sources.file(field.schema.file);
    let schema = file.at(&field.schema.pointer);
    if schema.is_some_and(|node| node.get("in").is_some()) {
        return field.schema.clone();
    }
    let form = api.origin(form);
    Position {
        file: form.file,
        pointer: form.pointer.parent().child("encoding").child(&field.name),
    }
}

fn has_style(encoding: &Tree) -> bool {
    let keys = ["style", "explode", "allowReserved"];
    keys.iter().any(|key| encoding.get(key).is_some())
}

/// The query parameters for a parameter `in: querystring` (3.2), whose form has the schema `form`.
pub(super) fn query_parameters(api: &Api, form: &Position, is_required: bool) -> Vec<Parameter> {
    let parameter = |field: &Property| {
        let (schema, place) = (api.schema(&field.schema), position(api, form, field));
        let file = api.sources.file(place.file);
        let (style, position) = match file.at(&place.pointer) {
            Some(node) if has_style(node) => (style::of(api, node, "query").0, place),
            _ if matches!(schema.shape, Shape::Object(_)) => {
                (Some(Style::Json), field.schema.clone())
            }
            _ => (None, field.schema.clone()),
        };
        Parameter {
            name: field.name.clone(),
            location: Location::Query,
            required: is_required && field.required,
            schema: Some(field.schema.clone()),
            description: schema.description.clone(),
            position,
            style,
            written: Written::Plain,
        }
    };
    api.schema(form)
        .properties()
        .iter()
        .map(parameter)
        .collect()
}

/// Gives the files of a multipart form the schema that they had before 3.1. Since then, a file is a property without a
/// type. One that the response has too is JSON.
pub(super) fn type_files(api: &Api, operation: &mut Operation) {
    let response = operation.success().cloned();
    let requests = operation
        .request
        .iter_mut()
        .flat_map(|request| &mut request.content);
    for media in requests.filter(|media| media.is_multipart()) {
        let Some(place) = media.schema.clone() else {
            continue;
        };
        let response = response.as_ref().map(|schema| api.schema(schema));
        let mut form = Schema::clone(&api.schema(&place));
        let Shape::Object(object) = &mut form.shape else {
            continue;
        };
        for field in &mut object.properties {
            let is_json = media
                .types
                .get(&field.name)
                .is_some_and(|name| style::is_json(name));
            let is_returned = response
                .as_ref()
                .is_some_and(|schema| schema.property(&field.name).is_some());
            if !is_json
                && !is_returned
                && let Some(file) = as_files(api, &field.schema)
            {
                field.schema = file;
            }
        }
        if form != *api.schema(&place) {
            media.schema = Some(api.derive(&place, "files", form));
        }
    }
}

/// The schema at `place` as a file or a list of files, if it or its elements have no type.
fn as_files(api: &Api, place: &Position) -> Option<Position> {
    let mut schema = Schema::clone(&api.schema(place));
    let Shape::Array(Some(element)) = &schema.shape else {
        return as_file(api, place);
    };
    schema.shape = Shape::Array(Some(as_file(api, element)?));
    Some(api.derive(place, "files", schema))
}

fn as_file(api: &Api, place: &Position) -> Option<Position> {
    let mut schema = Schema::clone(&api.schema(place));
    let is_value = schema.default.is_some() || !schema.values.is_empty() || schema.format == "json";
    if schema.shape != Shape::Any || is_value {
        return None;
    }
    (schema.shape, schema.format) = (Shape::String, "binary".to_owned());
    Some(api.derive(place, "file", schema))
}

/// Warns of the encodings in the form `media`, which is at `place`, that no request can follow.
pub(super) fn report_unsupported(api: &Api, place: &Position, media: &Tree, sink: &mut Sink) {
    for (name, encoding) in media.get("encoding").map(Tree::members).unwrap_or_default() {
        let at = place.child("encoding").child(name);
        let headers = encoding.get("headers").map(Tree::members);
        for (header, _) in headers.unwrap_or_default() {
            let header_at = at.child("headers").child(header);
            if is_required(api, &header_at) && !is_sent_anyway(header) {
                let message =
                    format!("the part `{name}` is sent without its required header `{header}`");
                sink.push(unsupported(&header_at, message));
            }
        }
        let types = encoding.get("contentType").and_then(Tree::as_str);
        if let Some(types) = types
            && !types.split(',').any(style::is_json)
            && !has_style(encoding)
            && is_object(api, &place.child("schema"), name)
        {
            let message = format!(
                "the object `{name}` is sent as JSON, although its content type is `{types}`"
            );
            sink.push(unsupported(&at.child("contentType"), message));
        }
    }
}

fn is_required(api: &Api, header: &Position) -> bool {
    reference::resolve(api, header).is_ok_and(|place| {
        let file = api.sources.file(place.file);
        file.at(&place.pointer.child("required")) == Some(&Tree::Boolean(true))
    })
}

fn is_sent_anyway(header: &str) -> bool {
    let mut sent = ["Content-Disposition", "Content-Type"].into_iter();
    sent.any(|name| name.eq_ignore_ascii_case(header))
}

fn is_object(api: &Api, form: &Position, name: &str) -> bool {
    let form = api.schema(form);
    let field = form.property(name);
    field.is_some_and(|field| !api.schema(&field.schema).properties().is_empty())
}

fn unsupported(place: &Position, message: String) -> Diagnostic {
    Diagnostic::warning(Code::Unread, message)
        .at(place, "not supported")
        .help("if the server rejects the request, correct it in the hook `before_request`")
}
