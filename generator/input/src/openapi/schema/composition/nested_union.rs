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
    /// The entries by which the nested union distinguishes this variant.
    pub given: Vec<Branch>,
    /// The position of the nested union.
    pub within: Option<Position>,
}

/// Replaces each branch that is a union by its variants.
pub fn flatten(api: &Api, rest: Vec<(Position, Schema)>, open: &mut Vec<Position>) -> Vec<Part> {
    let mut parts = Vec::new();
    for (place, schema) in rest {
        match variants(api, &place, &schema, open) {
            Some(variants) if parts.len() + variants.len() <= MAX_VARIANTS => {
                parts.extend(variants)
            }
            _ => parts.push(Part {
                place,
                schema,
                given: Vec::new(),
                within: None,
            }),
        }
    }
    parts
}

fn variants(
    api: &Api,
    place: &Position,
    schema: &Schema,
    open: &mut Vec<Position>,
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
        let given = Branch {
            told_by,
            ..branch.clone()
        };
        match parts.last_mut().filter(|part| part.place == given.position) {
            Some(same) => same.given.push(given),
            None => parts.push(Part {
                place: given.position.clone(),
                schema: read(api, &given.position, open)?,
                given: vec![given],
                within: Some(place.clone()),
            }),
        }
    }
    for whole in &choice.wholes {
        parts.push(Part {
            place: whole.position.clone(),
            schema: read(api, &whole.position, open)?,
            given: Vec::new(),
            within: Some(place.clone()),
        });
    }
    Some(parts)
}

/// Reads a variant, unless that would be a cycle.
fn read(api: &Api, place: &Position, open: &mut Vec<Position>) -> Option<Schema> {
    (!open.contains(place)).then(|| schema::read(api, place, open))
}
