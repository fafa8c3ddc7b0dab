//! What a request requires and no attribute can give: the API will refuse each such call.

use super::form::choice;
use crate::diagnostic::{Code, Diagnostic};
use crate::naming;
use crate::openapi::{Additional, Api, Location, Parameter, Schema, Shape};

/// Warnings about the required properties of the body of a create. `is_named` says whether the mapping or
/// an extension gives a name to a property.
pub fn properties(api: &Api, schema: &Schema, is_named: impl Fn(&str) -> bool) -> Vec<Diagnostic> {
    let Shape::Object(object) = &schema.shape else {
        return Vec::new();
    };
    // Forms and the map of further properties may have what the object does not name.
    let closed = choice(schema).is_none()
        && !object.properties.is_empty()
        && matches!(
            object.additional,
            Additional::Unstated | Additional::Forbidden
        );
    let warn = |wire: &String| {
        match schema.property(wire) {
        None if closed => Some(
            Diagnostic::warning(Code::Malformed, format!("`{wire}` is required and is none of the properties, so it is never sent"))
                .at(&schema.position, "this schema")
                .help("describe it under `properties`, with an overlay if the document is not yours"),
        ),
        Some(own) if naming::attribute(wire).is_err() && !is_named(wire) && !api.schema(&own.schema).read_only => Some(
            unnamed(wire)
                .at(&own.schema, "this property")
                .help(format!("write `NAME: {{from: {wire}}}` among the `attributes` of the resource in the mapping")),
        ),
        _ => None,
    }
    };
    object.required.iter().filter_map(warn).collect()
}

/// The warning about a parameter of which no name can be made, if it is required.
pub fn parameter(parameter: &Parameter) -> Option<Diagnostic> {
    (parameter.required && parameter.location != Location::Path).then(|| {
        unnamed(&parameter.name)
            .at(&parameter.position, "this parameter")
            .help("give it a fixed value in the mapping, under `query`, `headers` or `cookies` of the call")
    })
}

fn unnamed(wire: &str) -> Diagnostic {
    let message = format!("`{wire}` is required, and no Terraform name can be made of it");
    Diagnostic::warning(Code::Unnamed, message)
}
