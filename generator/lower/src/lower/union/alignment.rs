//! Puts each property of the later bodies where the first body has it: beside the variants, in one of them, or as its
//! discriminator. An argument would otherwise look as if the update did not take it, or no read returned it.

use super::layout::PairedVariants;
use super::variant::{Variant, with, without};
use crate::infer::keywords::choice;
use crate::lower::field::per_body::Shapes;
use crate::openapi::{Api, Property, Schema, Shape};
use crate::source::Position;
use std::rc::Rc;

/// A property, its elements, and theirs.
const LEVELS: usize = 3;

pub fn apply(api: &Api, shapes: &mut Shapes, all: &mut PairedVariants) {
    let (Some(shared), Some(variants)) = (shapes.first().cloned(), all.first().cloned()) else {
        return;
    };
    let mut first = First {
        api,
        shared,
        variants,
    };
    let has_request = shapes.request().is_some();
    if let (Some(_), Some(side), Some(variants)) =
        (&shapes.create, &mut shapes.update, &mut all.update)
    {
        first.spread(side);
        first.align(side, variants);
        // A response keeps these, since one may be the id.
        *side = without(side, |name| first.has_in_variant(name));
    }
    if let (true, Some(side), Some(variants)) = (has_request, &mut shapes.read, &mut all.read) {
        first.align(side, variants);
    }
}

struct First<'a> {
    api: &'a Api,
    shared: Rc<Schema>,
    variants: Vec<Variant>,
}

impl First<'_> {
    fn has_in_variant(&self, name: &str) -> bool {
        (self.variants.iter()).any(|variant| variant.schema.property(name).is_some())
    }

    /// Gives every variant the properties that the update shares and the create has only in some variants.
    fn spread(&mut self, update: &Schema) {
        let shared = update.properties().iter();
        let moved = Vec::from_iter(shared.filter(|property| self.has_in_variant(&property.name)));
        for variant in self.variants.iter_mut().filter(|variant| !variant.whole) {
            variant.schema = with(&variant.schema, moved.iter().copied().cloned());
        }
    }

    fn align(&self, side: &mut Rc<Schema>, variants: &mut [Variant]) {
        for variant in variants.iter_mut().filter(|variant| !variant.whole) {
            let Some(own) = self.variants.iter().find(|own| own.name == variant.name) else {
                continue;
            };
            let declared = self.api.schema(&variant.schema.position);
            let wanted = own.schema.properties().iter();
            let found = wanted.filter_map(|one| {
                (declared.property(&one.name)).or_else(|| side.property(&one.name))
            });
            let is_elsewhere = |name: &str| {
                self.shared.property(name).is_some()
                    || own.tag.as_ref().is_some_and(|tag| tag.property == name)
            };
            variant.schema = without(&with(&variant.schema, found.cloned()), is_elsewhere);
        }
        let merged = choice(side).into_iter().flat_map(|all| &all.properties);
        let lifted = merged.filter(|one| self.shared.property(&one.name).is_some());
        let lifted = Vec::from_iter(lifted.map(|one| typed(self.api, one, &self.shared)));
        *side = with(side, lifted);
    }
}

/// The property that is `merged` from several variants. If their types disagree, it has the one of the `first` body.
pub fn typed(api: &Api, merged: &Property, first: &Schema) -> Property {
    let levels = std::iter::successors(Some(merged.schema.clone()), |position| {
        api.schema(position).element().cloned()
    });
    let mut joined = levels
        .take(LEVELS)
        .take_while(|position| api.is_any_of(position));
    let has_lost_type = joined.any(|position| api.schema(&position).shape == Shape::Any);
    match first.property(&merged.name) {
        Some(own) if has_lost_type => Property {
            schema: borrowed(api, own, merged),
            ..merged.clone()
        },
        _ => merged.clone(),
    }
}

/// The schema of `own` for `merged`. A value that every variant requires, and none calls nullable, does not become so.
fn borrowed(api: &Api, own: &Property, merged: &Property) -> Position {
    let schema = api.schema(&own.schema);
    if !schema.nullable || !merged.required || api.schema(&merged.schema).nullable {
        return own.schema.clone();
    }
    let not_null = Schema {
        nullable: false,
        ..Schema::clone(&schema)
    };
    api.derive(&own.schema, "not null", not_null)
}
