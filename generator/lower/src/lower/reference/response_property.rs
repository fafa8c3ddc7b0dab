//! Validates the response properties and headers that the mapping names against the document.

use super::lookup::unmatched;
use crate::diagnostic::{Code, Diagnostic, Sink};
use crate::infer::{self, json_pointer};
use crate::openapi::{Additional, Api, Operation, Schema, Shape};
use crate::source::property_path;
use crate::source::{Pointer, Position};

/// The type that a property must have.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Wanted {
    Anything,
    /// Any scalar.
    Single,
    Number,
    Flag,
    Text,
}

/// The result of looking up a property.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Found {
    At(Position),
    /// The schema allows properties that it does not name.
    Open,
    Missing,
}

/// Looks for a JSON pointer below a schema.
pub fn find(api: &Api, schema: &Position, pointer: &str) -> Found {
    let mut place = schema.clone();
    for name in Pointer::parse(pointer).segments() {
        let inner = json_pointer::schema_at(api, &place, &json_pointer::of(&[&name]));
        let flat = infer::flat(api, &place);

        let inner = inner.or_else(|| flat.property(&name).map(|found| found.schema.clone()));
        match inner {
            Some(inner) => place = inner,
            None if is_open(&flat) => return Found::Open,
            None => return Found::Missing,
        }
    }
    Found::At(place)
}

/// A property path as a JSON pointer. Between dots, `*` stands for any element.
pub fn pointer(text: &str) -> String {
    match text.starts_with('/') {
        true => text.to_owned(),
        false => (property_path::pointer(text) + "/")
            .replace("/*/", "/0/")
            .trim_end_matches('/')
            .to_owned(),
    }
}

/// Reports a `pointer` that the response of `call` does not have, or whose type is not the `wanted` one.
pub fn report(
    api: &Api,
    (call, response): (&Operation, Option<&Position>),
    (pointer, position): (&str, &Position),
    wanted: Wanted,
    sink: &mut Sink,
) {
    let Some(response) = response else { return };
    let found = match find(api, response, pointer) {
        Found::At(found) => found,
        Found::Open => return,
        Found::Missing => {
            let message = format!(
                "the response of `{}` has no property `{pointer}`",
                call.call()
            );
            let known = json_pointer::suggestions(api, response, pointer);
            unmatched(sink, position, message, pointer, known);
            return;
        }
    };
    let schema = infer::flat(api, &found);
    if let Some(needed) = needed(&schema.shape, wanted) {
        let message = format!(
            "`{pointer}` in the response of `{}` is {}, but must be {needed}",
            call.call(),
            words(&schema.shape)
        );
        sink.push(
            Diagnostic::error(Code::MappingUnmatched, message)
                .at_value(position, "")
                .at(&found, "described here")
                .help("name another property, or correct its type with an overlay"),
        );
    }
}

/// Describes the `wanted` type if `shape` does not satisfy it.
fn needed(shape: &Shape, wanted: Wanted) -> Option<&'static str> {
    let several = matches!(shape, Shape::Array(_) | Shape::Object(_));
    match wanted {
        Wanted::Anything => None,
        Wanted::Single => several.then_some("a scalar"),
        Wanted::Number => (several || *shape == Shape::Boolean).then_some("a number"),
        Wanted::Flag => {
            let number = matches!(shape, Shape::Integer | Shape::Number);
            (several || number).then_some("`true` or `false`")
        }
        Wanted::Text => {
            let other = matches!(shape, Shape::Integer | Shape::Number | Shape::Boolean);
            (several || other).then_some("a string")
        }
    }
}

/// Describes a type, for messages.
pub fn words(shape: &Shape) -> &'static str {
    match shape {
        Shape::Any | Shape::Union(_) | Shape::Scalar(_) => "a value of several types",
        Shape::Boolean => "a boolean",
        Shape::Integer | Shape::Number => "a number",
        Shape::String => "a string",
        Shape::Array(_) => "a list",
        Shape::Object(_) => "an object",
    }
}

/// Whether the schema allows properties that it does not name.
pub fn is_open(schema: &Schema) -> bool {
    match &schema.shape {
        Shape::Any | Shape::Union(_) => true,
        Shape::Object(object) => {
            object.choice.is_some()
                || object.properties.is_empty()
                || matches!(object.additional, Additional::Any | Additional::Schema(_))
        }
        Shape::Array(element) => element.is_none(),
        _ => false,
    }
}

/// Warns of a header that the response lacks, if the document lists any headers.
pub fn header(call: &Operation, name: &str, position: &Position, sink: &mut Sink) {
    let successes = call
        .responses
        .iter()
        .filter(|one| one.status.starts_with('2'));
    let headers: Vec<&String> = successes.flat_map(|response| &response.headers).collect();
    let known = headers
        .iter()
        .any(|header| header.eq_ignore_ascii_case(name));
    if known || headers.is_empty() {
        return;
    }
    let headers: Vec<&str> = headers.into_iter().map(String::as_str).collect();
    let message = format!(
        "the document declares no response header `{name}` for `{}`",
        call.call()
    );
    let help = format!(
        "use one that the document lists: `{}`",
        headers.join("`, `")
    );
    sink.push(doubt(message, &help).at_value(position, ""));
}

/// A warning about something that the document lacks but the API may have.
pub fn doubt(message: String, help: &str) -> Diagnostic {
    Diagnostic::warning(Code::MappingUnmatched, message).help(format!(
        "{help}; nothing needs doing if the API has it and only the document omits it"
    ))
}
