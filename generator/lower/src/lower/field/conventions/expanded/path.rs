//! Finds the property path to a wanted key inside the schema of a response field, through lists, pages and wrappers.
//!
//! ```text
//! wanted          the response field has              path
//! one `owner`     7                                   (empty)
//! one `owner`     {data: {id}}                        data.id
//! many `users`    [{user: {id}, role}]                *.user.id
//! many `users`    {count, results: [{id}]}            results.*.id
//! ```

use super::{Wanted, key};
use crate::infer;
use crate::lower::field::conventions::nouns::is_same_noun;
use crate::lower::field::conventions::shape;
use crate::lower::field::projection::EACH;
use crate::naming;
use crate::openapi::{Api, Property, Schema, Shape};
use crate::source::Position;

/// The levels of nested schemas that are searched.
const MAX_DEPTH: u8 = 4;

pub fn find(api: &Api, wanted: &Wanted<'_>, schema: &Position) -> Option<Vec<String>> {
    if wanted.is_list {
        to_list(api, wanted, schema, MAX_DEPTH)
    } else {
        to_scalar(api, wanted, schema, MAX_DEPTH)
    }
}

/// The path to a list of keys: through an array, or through a page that has exactly one array.
fn to_list(api: &Api, wanted: &Wanted<'_>, schema: &Position, depth: u8) -> Option<Vec<String>> {
    let (schema, depth) = (infer::flat(api, schema), depth.checked_sub(1)?);
    match &schema.shape {
        Shape::Array(Some(element)) => Some(below(EACH, to_scalar(api, wanted, element, depth)?)),
        Shape::Object(_) => {
            let items = only_array(api, &schema)?;
            Some(below(
                &items.name,
                to_list(api, wanted, &items.schema, depth)?,
            ))
        }
        _ => None,
    }
}

/// The path to one key: inside a wrapper if that has it, or else among the object's own properties.
fn to_scalar(api: &Api, wanted: &Wanted<'_>, schema: &Position, depth: u8) -> Option<Vec<String>> {
    let (schema, depth) = (infer::flat(api, schema), depth.checked_sub(1)?);
    if !matches!(schema.shape, Shape::Object(_)) {
        // A scalar of the request's type is the value itself, so the path is empty.
        return (schema.shape == wanted.scalar.shape).then(Vec::new);
    }
    if let Some(wrapper) = wrapper(api, wanted.name.stem, &schema)
        && let Some(steps) = to_scalar(api, wanted, &wrapper.schema, depth)
    {
        return Some(below(&wrapper.name, steps));
    }
    Some(vec![key::choose(api, wanted, &schema)?])
}

fn below(step: &str, mut steps: Vec<String>) -> Vec<String> {
    steps.insert(0, step.to_owned());
    steps
}

/// The items of a page or a connection.
fn only_array<'s>(api: &Api, page: &'s Schema) -> Option<&'s Property> {
    let properties = page.properties().iter();
    let mut arrays =
        properties.filter(|property| matches!(api.schema(&property.schema).shape, Shape::Array(_)));
    match (arrays.next(), arrays.next()) {
        (Some(only), None) => Some(only),
        _ => None,
    }
}

/// The property of `object` that may hold the target: `data`, `node`, or one named after the target's noun, `stem`.
fn wrapper<'s>(api: &Api, stem: &str, object: &'s Schema) -> Option<&'s Property> {
    // In a schema `Channel` with its own id, a property `channel` is a value and not a wrapper.
    let is_target = is_target_itself(api, stem, object);
    object
        .properties()
        .iter()
        .find(|property| match property.name.as_str() {
            "data" | "node" => true,
            name => !is_target && is_same_noun(stem, &naming::attribute(name).unwrap_or_default()),
        })
}

/// Whether the object has an id that the server assigns, and its schema is named after the target.
fn is_target_itself(api: &Api, stem: &str, object: &Schema) -> bool {
    let has_own_id = object
        .property("id")
        .is_some_and(|id| shape::is_read_only(api, id));
    let Some(schema_name) = object.name() else {
        return false;
    };
    let schema_name = naming::attribute(&schema_name).unwrap_or_default();
    has_own_id && is_same_noun(stem, schema_name.rsplit('_').next().unwrap_or_default())
}
