//! Keywords of a schema that several passes read.

use crate::openapi::{Additional, Api, Choice, Schema, Shape};
use crate::source::{Position, Tree};
use std::rc::Rc;

/// The choice of a side.
pub fn choice(schema: &Schema) -> Option<&Choice> {
    match &schema.shape {
        Shape::Object(object) => object.choice.as_deref(),
        _ => None,
    }
}

/// The values of an object that has any members.
pub fn map_value(api: &Api, schema: &Rc<Schema>) -> Option<Rc<Schema>> {
    match &schema.shape {
        Shape::Object(object) => match &object.additional {
            Additional::Schema(value) => Some(api.schema(value)),
            _ => None,
        },
        _ => None,
    }
}

/// The values that the document lists, as texts.
pub fn enum_values(api: &Api, schema: &Position) -> Vec<String> {
    let schema = api.schema(schema);
    let values = schema.values.iter().filter_map(|value| match value {
        Tree::String(text) | Tree::Number(text) => Some(text.to_string()),
        Tree::Boolean(value) => Some(value.to_string()),
        _ => None,
    });
    values.collect()
}
