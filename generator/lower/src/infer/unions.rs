//! Flattens a body that is a `oneOf` or `anyOf` of objects into one object schema.

use crate::openapi::{Additional, Api, Choice, Object, Operation, Property, Schema, Shape};
use crate::source::Position;
use gen_search::field::{self, Field};
use std::rc::Rc;
use tfsdk_conventions::collections::OrderBy;

/// The schema at `position`. A union of objects becomes one object with the properties that all variants share; the
/// others remain in its `choice`.
pub fn flat(api: &Api, position: &Position) -> Rc<Schema> {
    let schema = api.schema(position);
    let (declared, choice) = match &schema.shape {
        Shape::Union(choice) if choice.has_objects() => (Vec::new(), choice),
        Shape::Object(object) => match &object.choice {
            Some(choice) => (object.properties.clone(), choice),
            None => return schema,
        },
        _ => return schema,
    };
    let mut properties = declared;
    properties.extend(shared(api, choice));
    properties.order_by(|a, b| a.name.cmp(&b.name));
    properties.dedup_by(|later, earlier| later.name == earlier.name);
    let is_merged = |one: &Property| {
        properties
            .binary_search_by(|declared| declared.name.cmp(&one.name))
            .is_ok()
    };
    let choice = (!choice.properties.iter().all(is_merged)).then(|| {
        Box::new(Choice {
            wholes: Vec::new(),
            ..Choice::clone(choice)
        })
    });
    Rc::new(Schema {
        shape: Shape::Object(Object {
            required: properties
                .iter()
                .filter(|property| property.required)
                .map(|property| property.name.clone())
                .collect(),
            properties,
            additional: Additional::default(),
            keys: None,
            choice,
        }),
        ..Schema::clone(&schema)
    })
}

/// The [`flat`] schema of the request body.
pub(super) fn flat_request(api: &Api, operation: &Operation) -> Option<Rc<Schema>> {
    field::request(operation).map(|body| flat(api, body))
}

/// The top-level properties of the request body, with its variants flattened.
pub(super) fn body_fields(api: &Api, operation: &Operation) -> Vec<Field> {
    let body = Field::body(operation).zip(flat_request(api, operation));
    body.map_or_else(Vec::new, |(body, object)| body.properties(&object))
}

/// The properties that every variant has, with the same type and constraints.
fn shared(api: &Api, choice: &Choice) -> Vec<Property> {
    let members: Vec<Rc<Schema>> = choice
        .branches
        .iter()
        .map(|branch| api.schema(&branch.position))
        .collect();
    let Some((first, others)) = members.split_first() else {
        return Vec::new();
    };
    let in_all = |property: &&Property| {
        let this = api.schema(&property.schema);
        others.iter().all(|other| {
            let other = other.property(&property.name);
            other.is_some_and(|other| {
                let other = api.schema(&other.schema);
                alike(&this, &other)
                    && match (&this.shape, &other.shape) {
                        (Shape::Array(Some(this)), Shape::Array(Some(other))) => {
                            alike(&api.schema(this), &api.schema(other))
                        }
                        _ => true,
                    }
            })
        })
    };
    let required = |name: &str| {
        let of = |member: &Rc<Schema>| member.property(name).is_some_and(|this| this.required);
        members.iter().all(of)
    };
    let shared = first.properties().iter().filter(in_all);
    shared
        .map(|property| Property {
            required: required(&property.name),
            ..property.clone()
        })
        .collect()
}

/// Whether two schemas would give the same attribute type and validators.
fn alike(one: &Schema, other: &Schema) -> bool {
    one.position == other.position
        || (std::mem::discriminant(&one.shape) == std::mem::discriminant(&other.shape)
            && !matches!(one.shape, Shape::Object(_))
            && one.values == other.values
            && one.patterns == other.patterns
            && (&one.minimum, &one.maximum) == (&other.minimum, &other.maximum)
            && (one.min_length, one.max_length) == (other.min_length, other.max_length)
            && (one.min_items, one.max_items) == (other.min_items, other.max_items))
}
