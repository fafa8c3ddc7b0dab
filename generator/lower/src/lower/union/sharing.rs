//! Returns a property to its variants if it only looks the same in each. `infer::flat` compares no deeper than the
//! elements of a list, and takes any two unions for the same, so the first variant's would stand for all.

use super::variant::without;
use crate::openapi::{Api, Choice, Property, Scalars, Schema, Shape};
use std::rc::Rc;

/// Deeper levels count as equal, which ends a recursion.
const DEEPEST: usize = 4;

/// The body `side` without the shared properties in which its variants differ.
pub fn corrected(api: &Api, side: &Rc<Schema>) -> Rc<Schema> {
    let declared = api.schema(&side.position);
    let Some(choice) = declared.choice().filter(|choice| choice.has_objects()) else {
        return Rc::clone(side);
    };
    let variants = Vec::from_iter(choice.branches.iter().map(|one| api.schema(&one.position)));
    let differs = |shared: &&Property| {
        let is_lifted = declared.property(&shared.name).is_none()
            && (variants[0].property(&shared.name)).is_some_and(|own| own.schema == shared.schema);
        let mut others = variants.iter().filter_map(|one| one.property(&shared.name));
        let first = api.schema(&shared.schema);
        is_lifted && others.any(|one| !is_same(api, &first, &api.schema(&one.schema), DEEPEST))
    };
    let different = Vec::from_iter(side.properties().iter().filter(differs));
    if different.is_empty() {
        return Rc::clone(side);
    }
    let mut corrected = without(side, |name| different.iter().any(|one| one.name == name));
    if let Shape::Object(object) = &mut Rc::make_mut(&mut corrected).shape {
        object.choice = Some(Box::new(Choice {
            wholes: Vec::new(),
            ..choice.clone()
        }));
    }
    corrected
}

/// Whether both have the same types, properties and variants.
fn is_same(api: &Api, one: &Schema, other: &Schema, depth: usize) -> bool {
    if one.position == other.position && one.shape == other.shape || depth == 0 {
        return true;
    }
    let same_at = |one, other| is_same(api, &api.schema(one), &api.schema(other), depth - 1);
    if Scalars::of(&one.shape).is_some() {
        return one.shape == other.shape && one.values == other.values;
    }
    let same_properties = |one: &[Property], other: &[Property]| {
        pairwise(one, other, |one, other| {
            (&one.name, one.required) == (&other.name, other.required)
                && is_same(
                    api,
                    &api.schema(&one.schema),
                    &api.schema(&other.schema),
                    depth - 1,
                )
        })
    };
    let has_same_variants = match (one.choice(), other.choice()) {
        (Some(one), Some(other)) if one.can_be_told && other.can_be_told => {
            pairwise(&one.wholes, &other.wholes, |one, other| {
                same_at(&one.position, &other.position)
            }) && pairwise(&one.branches, &other.branches, |one, other| {
                (!one.mapped || one.name == other.name) && same_at(&one.position, &other.position)
            })
        }
        (one, other) => one.map(|one| one.can_be_told) == other.map(|other| other.can_be_told),
    };
    let has_same_elements = match (one.element(), other.element()) {
        (Some(one), Some(other)) => same_at(one, other),
        (one, other) => one == other,
    };
    std::mem::discriminant(&one.shape) == std::mem::discriminant(&other.shape)
        && has_same_variants
        && has_same_elements
        && same_properties(one.properties(), other.properties())
}

fn pairwise<'a, T>(one: &'a [T], other: &'a [T], is_same: impl Fn(&'a T, &'a T) -> bool) -> bool {
    one.len() == other.len()
        && one
            .iter()
            .zip(other)
            .all(|(one, other)| is_same(one, other))
}
