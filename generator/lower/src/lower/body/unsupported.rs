//! Explains why a body cannot become attributes: its media type is unsupported, or its schema is not an object.

use crate::infer;
use crate::model::Reason;
use crate::openapi::{Api, MediaType, Operation, Schema, Shape};
use crate::source::Position;

/// The media type of the read's response, if both it and the create request are one opaque value, such as a file.
pub fn body_value<'a>(create: &Operation, read: &'a Operation) -> Option<&'a MediaType> {
    let sent = create.body().is_some_and(|media| media.whole.is_some());
    read.whole_answer().filter(|_| sent)
}

/// Why the response of `read` cannot be used.
pub fn unreadable(read: &Operation) -> String {
    match read.unsupported() {
        Some(name) if name.contains("xml") => {
            format!("its GET returns `{name}`, and XML is not supported")
        }
        Some(name) => format!("its GET returns `{name}`, which is not JSON"),
        None => "the response of its GET has no JSON schema".to_owned(),
    }
}

/// Why the provider cannot build the documented request body, if it cannot.
pub fn unsendable(operation: &Operation) -> Option<String> {
    let content = &operation.request.as_ref()?.content;
    let nothing = operation.body().is_none() && operation.commands().is_none();
    let name = content.first().filter(|_| nothing)?.name.as_str();
    let why = match name.contains("xml") {
        true => "and XML is not supported",
        false => "which cannot be built from attributes",
    };
    Some(format!("`{}` takes `{name}`, {why}", operation.call()))
}

/// Describes a schema that is not an object, for messages.
pub fn describe_non_object(schema: &Schema) -> &'static str {
    match &schema.shape {
        Shape::Union(choice) if choice.branches.is_empty() => {
            "one of several variants, none of which is an object"
        }
        Shape::Union(_) => "one of several variants that cannot be distinguished",
        Shape::Array(_) => "a list",
        Shape::Any => "any value",
        _ => "a value that is not an object",
    }
}

/// A reason for each non-object variant of a body that also has object variants. Such variants get no attribute.
pub fn non_object_variants(
    api: &Api,
    operation: &Operation,
    verb: &str,
    schema: Option<&Position>,
) -> Vec<Reason> {
    let schema = schema.map(|schema| api.schema(schema));
    let Some(Shape::Union(choice)) = schema.as_ref().map(|schema| &schema.shape) else {
        return Vec::new();
    };
    let wholes = choice.wholes.iter().filter(|_| choice.has_objects());
    wholes
        .map(|whole| {
            infer::reason(
                "attribute.dropped",
                format!(
                    "`{}` also {verb} {}, which is left out: the other variants are objects",
                    operation.call(),
                    match whole.name {
                        "list" => "a list",
                        "map" => "a map",
                        "text" => "a string",
                        "boolean" => "a boolean",
                        "number" => "a number",
                        _ => "a scalar",
                    }
                ),
            )
        })
        .collect()
}
