//! Keywords of a schema that several passes read.

use crate::openapi::{Additional, Api, Choice, Schema, Shape};
use crate::source::{Position, Tree};
use std::rc::Rc;

/// The `oneOf` or `anyOf` that an object has besides its own properties.
pub fn choice(schema: &Schema) -> Option<&Choice> {
    match &schema.shape {
        Shape::Object(object) => object.choice.as_deref(),
        _ => None,
    }
}

/// The schema of `additionalProperties`.
pub fn map_value(api: &Api, schema: &Rc<Schema>) -> Option<Rc<Schema>> {
    match &schema.shape {
        Shape::Object(object) if let Additional::Schema(value) = &object.additional => {
            Some(api.schema(value))
        }
        _ => None,
    }
}

/// The scalar `enum` values, as strings.
pub fn enum_values(api: &Api, schema: &Position) -> Vec<String> {
    let schema = api.schema(schema);
    let values = schema.values.iter().filter_map(Tree::scalar_text);
    values.collect()
}

/// Whether `shape` is a scalar: a string, a number or a boolean.
pub fn is_single(shape: &Shape) -> bool {
    matches!(
        shape,
        Shape::String | Shape::Integer | Shape::Number | Shape::Boolean
    )
}
