//! Classifies schemas for the conventions, most of which treat a value and a list of such values alike.
//!
//! ```text
//! schema              element      is_list    path to the ids
//! {id, name}          the object   false      id
//! [{id, name}]        the object   true       *.id
//! [integer]           integer      true       (none)
//! ```

use crate::lower::field::projection::EACH;
use crate::openapi::{Additional, Api, Property, Schema, Shape};
use std::rc::Rc;
use tfsdk_conventions::id;

/// The schema of an array's elements, or else `schema` itself.
pub fn element(api: &Api, schema: &Rc<Schema>) -> Rc<Schema> {
    match &schema.shape {
        Shape::Array(Some(element)) => api.schema(element),
        _ => Rc::clone(schema),
    }
}

/// Whether it is an array with a schema for its elements.
pub fn is_list(schema: &Schema) -> bool {
    matches!(schema.shape, Shape::Array(Some(_)))
}

/// Whether it is an object with named properties, and neither variants nor a schema for additional ones.
pub fn is_plain_object(schema: &Schema) -> bool {
    let Shape::Object(object) = &schema.shape else {
        return false;
    };
    !object.properties.is_empty()
        && object.choice.is_none()
        && !matches!(object.additional, Additional::Schema(_))
}

/// Whether it is an object that explicitly allows any additional property.
pub fn is_open_object(schema: &Schema) -> bool {
    matches!(&schema.shape, Shape::Object(object) if object.additional == Additional::Any)
}

/// Whether values of the schema can identify an object.
pub fn is_key(schema: &Schema) -> bool {
    matches!(
        schema.shape,
        Shape::String | Shape::Integer | Shape::Number | Shape::Scalar(_)
    )
}

pub fn is_read_only(api: &Api, property: &Property) -> bool {
    api.schema(&property.schema).read_only
}

/// The property by which references select the object, such as `id`.
pub fn id_property<'s>(api: &Api, object: &'s Schema) -> Option<&'s Property> {
    let mut properties = id::OF_REFERENCES
        .iter()
        .filter_map(|name| object.property(name));
    properties.find(|property| is_key(&api.schema(&property.schema)))
}

/// The steps to the ids in an object or a list of objects. `None` if they have none.
pub fn path_to_ids(api: &Api, schema: &Rc<Schema>) -> Option<Vec<String>> {
    let object = element(api, schema);
    Some(path_in_each(
        is_list(schema),
        &[&id_property(api, &object)?.name],
    ))
}

/// The `steps` inside a value, or inside each element if it is a list.
pub fn path_in_each(is_list: bool, steps: &[&str]) -> Vec<String> {
    let each = is_list.then_some(&EACH);
    each.into_iter()
        .chain(steps)
        .map(|step| (*step).to_owned())
        .collect()
}
