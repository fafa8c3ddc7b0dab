//! Narrows a union in a later body to the value that the first body has, where no variants can be paired. Its members
//! would otherwise look as if the update did not take them, and replace the object.

use super::alignment;
use crate::lower::field::per_body::Shapes;
use crate::openapi::{Api, Object, Schema, Shape};
use std::collections::BTreeSet;
use std::rc::Rc;

/// The shapes with a narrowed update and, if `reads_too`, a narrowed response.
pub fn of(api: &Api, shapes: &Shapes) -> Shapes {
    let mut narrowed = shapes.clone();
    if let (Some(create), Some(update)) = (&shapes.create, &shapes.update) {
        narrowed.update = Some(match update.shape {
            // Variants whose types disagree are merged to this.
            Shape::Any => Rc::clone(create),
            _ => variant_like(api, create, update),
        });
    }
    if let (Some(request), Some(read)) = (shapes.request(), &shapes.read) {
        narrowed.read = Some(variant_like(api, request, read));
    }
    narrowed
}

/// The part of `side` that has the shape of `first`; all of it if it is no union, or has no such part.
fn variant_like(api: &Api, first: &Rc<Schema>, side: &Rc<Schema>) -> Rc<Schema> {
    let Shape::Union(choice) = &side.shape else {
        return Rc::clone(side);
    };
    let of_variants = first.choice().into_iter().flat_map(|own| &own.properties);
    let known = first.properties().iter().chain(of_variants);
    let known = BTreeSet::from_iter(known.map(|own| &own.name));
    let taken = (choice.properties.iter())
        .filter(|one| known.contains(&one.name))
        .map(|one| alignment::typed(api, one, first));
    let properties = Vec::from_iter(taken);
    if !properties.is_empty() {
        let object = Object {
            properties,
            ..Object::default()
        };
        return Rc::new(Schema {
            shape: Shape::Object(object),
            ..Schema::clone(side)
        });
    }
    let name = match first.shape {
        Shape::Array(_) => "list",
        Shape::Object(_) if known.is_empty() => "map",
        _ => return Rc::clone(side),
    };
    match choice.wholes.iter().find(|whole| whole.name == name) {
        Some(whole) => api.schema(&whole.position),
        None if !choice.can_be_told => Rc::clone(first),
        None => Rc::clone(side),
    }
}
