//! Flattens nested unions: the variants of a branch that is itself a `oneOf` become variants of the outer union.

use super::union::Branch;
use crate::openapi::schema::{Schema, Shape};
use crate::openapi::{Api, schema};
use crate::source::Position;

/// Beyond this many variants, a nested union stays one branch, which is not an object.
const MAX_VARIANTS: usize = 200;

/// A branch, or one variant of a branch that is itself a union.
#[derive(Debug)]
pub struct Part {
    pub place: Position,
    pub schema: Schema,
    /// The nested union's branches for this variant, which say how to recognise it, such as by a discriminator value.
    pub inner: Vec<Branch>,
    /// The position of the nested union.
    pub within: Option<Position>,
}

/// Replaces each of `branches` that is itself a union by its variants: `oneOf: [A, oneOf: [B, C]]` gives A, B and C.
/// `stack` holds the schemas that are being converted, to detect cycles.
pub fn flatten(api: &Api, outer: Vec<(Position, Schema)>, stack: &mut Vec<Position>) -> Vec<Part> {
    let mut parts = Vec::new();
    for (place, schema) in outer {
        match variants(api, &place, &schema, stack) {
            Some(variants) if parts.len() + variants.len() <= MAX_VARIANTS => {
                parts.extend(variants)
            }
            _ => parts.push(Part {
                place,
                schema,
                inner: Vec::new(),
                within: None,
            }),
        }
    }
    parts
}

/// The variants of `schema`. `None` if it is not a union, its variants cannot be distinguished, or one is recursive.
fn variants(
    api: &Api,
    place: &Position,
    schema: &Schema,
    stack: &mut Vec<Position>,
) -> Option<Vec<Part>> {
    let choice = match &schema.shape {
        Shape::Union(choice) if choice.can_be_told => choice,
        _ => return None,
    };
    let mut parts: Vec<Part> = Vec::new();
    for branch in &choice.branches {
        let told_by = match branch.told_by.is_empty() {
            true => choice.discriminator.clone(),
            false => branch.told_by.clone(),
        };
        let inner = Branch {
            told_by,
            ..branch.clone()
        };
        match parts.last_mut().filter(|part| part.place == inner.position) {
            Some(previous) => previous.inner.push(inner),
            None => parts.push(Part {
                place: inner.position.clone(),
                schema: read(api, &inner.position, stack)?,
                inner: vec![inner],
                within: Some(place.clone()),
            }),
        }
    }
    for whole in &choice.wholes {
        parts.push(Part {
            place: whole.position.clone(),
            schema: read(api, &whole.position, stack)?,
            inner: Vec::new(),
            within: Some(place.clone()),
        });
    }
    Some(parts)
}

fn read(api: &Api, place: &Position, stack: &mut Vec<Position>) -> Option<Schema> {
    (!stack.contains(place)).then(|| schema::read(api, place, stack))
}
