//! Collects the properties of a union whose variants are merged into one object, through any further unions.

use super::all_of::merge_by_name;
use crate::openapi::schema::{Property, Shape};
use crate::openapi::{Api, Choice, JoinKind};
use crate::source::Position;

impl Choice {
    /// The properties of all variants, also of the unions that a variant has beside its own properties.
    pub fn nested_properties(&self, api: &Api) -> Vec<Property> {
        let variants = Vec::from_iter(self.branches.iter().map(|branch| branch.position.clone()));
        let mut properties = self.properties.clone();
        for position in &with_variants(api, variants.clone())[variants.len()..] {
            let optional = |property: &Property| Property {
                required: false,
                ..property.clone()
            };
            properties.extend(api.schema(position).properties().iter().map(optional));
        }
        let properties = merge_by_name(api, JoinKind::One, properties).into_iter();
        Vec::from_iter(properties.map(|property| with_joined_variants(api, property)))
    }
}

/// A property that several variants have is the join of their schemas. A join has no variants, so it takes their properties.
fn with_joined_variants(api: &Api, property: Property) -> Property {
    let Some(joined) = api
        .parts(&property.schema)
        .filter(|joined| joined.kind == JoinKind::One)
    else {
        return property;
    };
    let parts = with_variants(api, joined.parts.to_vec());
    Property {
        schema: api
            .join_all(JoinKind::One, parts)
            .unwrap_or(property.schema),
        ..property
    }
}

/// The `schemas`, followed by the variants of the objects among them, and so on.
fn with_variants(api: &Api, mut schemas: Vec<Position>) -> Vec<Position> {
    let mut next = 0;
    while let Some(position) = schemas.get(next) {
        let schema = api.schema(position);
        if let Shape::Object(object) = &schema.shape {
            for branch in object.choice.iter().flat_map(|choice| &choice.branches) {
                if !schemas.contains(&branch.position) {
                    schemas.push(branch.position.clone());
                }
            }
        }
        next += 1;
    }
    schemas
}
