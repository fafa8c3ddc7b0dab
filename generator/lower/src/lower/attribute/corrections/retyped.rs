//! Replaces an attribute's schema in every body with the mapping's `type`, where it cannot be converted.

use crate::lower::attribute::scope::Scope;
use crate::lower::field::{Field, Occurrence};
use crate::mapping::{Container, Primitive, StatedType};
use crate::model::Fact;
use crate::openapi::{Additional, Api, Object, Property, Schema, Shape};
use crate::source::Position;

#[derive(Clone, Debug, PartialEq)]
pub struct Retyped {
    pub of: StatedType,
    /// The location of `type` in the mapping.
    pub position: Position,
    /// Whether the document's schema has a secret, which the new one must hide too.
    pub has_secret: bool,
}

/// The type that the mapping sets for the attribute `name`, if any.
pub fn of<'a>(scope: &'a Scope, name: &str) -> Option<&'a Retyped> {
    let types = &scope.overrides.corrections.types;
    types.first_key_value()?;
    types.get(&format!("{}{name}", scope.address))
}

impl Retyped {
    /// `field` with the new type in each body. Flags such as `readOnly`, and the description, stay as documented.
    pub fn apply(&self, api: &Api, field: &Field) -> Field {
        // Schemas are cached by position, and one entry may be lowered with different types, so each gets its own
        // position.
        let label = format!(
            "{:08x}",
            crc32fast::hash(format!("{:?}", self.of).as_bytes())
        );
        let replacement = schema(api, &self.of, &self.position.child(&label));
        let retyped = |one: &Occurrence| {
            Some(one.changed(api, &label, |documented| {
                *documented = Schema {
                    nullable: documented.nullable,
                    read_only: documented.read_only,
                    write_only: documented.write_only,
                    create_only: documented.create_only,
                    deprecated: documented.deprecated,
                    description: std::mem::take(&mut documented.description),
                    ..replacement.clone()
                }
            }))
        };
        let mut field = field.clone();
        field.bodies = field.bodies.by_direction(retyped, retyped);
        let because = "the mapping's `type` replaces the document's schema";
        field.reasons.push(Fact::MappedSchema.because(because));
        field
    }
}

fn schema(api: &Api, of: &StatedType, position: &Position) -> Schema {
    let inner = |of: &StatedType, step: &str, nullable| {
        let schema = schema(api, of, &position.child(step));
        api.derive(position, step, Schema { nullable, ..schema })
    };
    let shape = match of {
        StatedType::Scalar(Primitive::String) => Shape::String,
        StatedType::Scalar(Primitive::Number) => Shape::Number,
        StatedType::Scalar(Primitive::Integer) => Shape::Integer,
        StatedType::Scalar(Primitive::Boolean) => Shape::Boolean,
        StatedType::Json => Shape::Any,
        StatedType::Collection(Container::Map, value) => Shape::Object(Object {
            additional: Additional::Schema(inner(value, "values", false)),
            ..Object::default()
        }),
        StatedType::Collection(_, element) => Shape::Array(Some(inner(element, "items", false))),
        StatedType::Object(members) => {
            let properties = members.iter().map(|one| Property {
                name: one.property.clone(),
                required: !one.is_optional,
                schema: inner(&one.of, &one.property, one.is_optional),
            });
            Schema::of_properties(properties.collect(), position).shape
        }
    };
    Schema {
        position: position.clone(),
        shape,
        unique_items: matches!(of, StatedType::Collection(Container::Set, _)),
        ..Schema::default()
    }
}
