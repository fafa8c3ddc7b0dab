//! Splits a union into its shared properties and its variants, in each body (*side*): the create and update requests,
//! and the read response.

use super::flattened::Flat;
use super::naming::Naming;
use super::variant::{Tag, Variant, variants, with, without};
use super::{alignment, pairing, sharing};
use crate::infer::keywords::choice;
use crate::lower::field::per_body::Shapes;
use crate::openapi::{Api, Choice, Object, Property, Schema, Shape};
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;
use tfsdk_conventions::collections::OrderBy;

/// A union with more variants becomes a JSON string.
const MAX_VARIANTS: usize = 60;

/// The most levels of nested unions.
pub const DEEPEST: usize = 2;

/// How the variants of an object become attributes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Layout<'a> {
    /// One nested attribute for each variant.
    Nested,
    /// The properties of all variants side by side, with validators that keep them apart.
    Flat,
    /// The same without validators.
    Merged,
    /// Only the variant of this name.
    Only(&'a str),
}

/// The limit that a union exceeds, if it is nested in `variants` other unions.
pub fn excess(choice: &Choice, variants: usize) -> Option<&'static str> {
    match choice.can_be_told {
        true if choice.branches.len() > MAX_VARIANTS => Some("it has too many variants"),
        true if variants >= DEEPEST => Some("it is a union nested in too many other unions"),
        _ => None,
    }
}

/// A union as an object that has only variants. A response-only union that may be a non-object stays JSON.
pub fn as_object(schema: &Rc<Schema>, configured: bool) -> Option<Rc<Schema>> {
    match &schema.shape {
        Shape::Object(_) => Some(Rc::clone(schema)),
        Shape::Union(choice)
            if choice.can_be_told
                && (configured || choice.of_objects())
                && choice.branches.len() <= MAX_VARIANTS =>
        {
            Some(Rc::new(Schema {
                shape: Shape::Object(Object {
                    choice: Some(choice.clone()),
                    ..Object::default()
                }),
                ..Schema::clone(schema)
            }))
        }
        _ => None,
    }
}

/// The union of a request, reduced to the variant whose type another body has.
pub fn as_only_variant(api: &Api, request: &Schema, other: &Schema) -> Option<Rc<Schema>> {
    let Shape::Union(choice) = &request.shape else {
        return None;
    };
    let only = choice
        .wholes
        .iter()
        .find(|whole| api.schema(&whole.position).shape == other.shape)?;
    let choice = Choice {
        wholes: vec![only.clone()],
        can_be_told: true,
        ..Choice::default()
    };
    as_object(
        &Rc::new(Schema {
            shape: Shape::Union(Box::new(choice)),
            ..other.clone()
        }),
        true,
    )
}

/// The variants and the shared properties, without the discriminator. If some body has no variants, the others become
/// plain objects with the properties of all variants.
pub fn split(api: &Api, shapes: &Shapes, layout: Layout<'_>, naming: &Naming<'_>) -> Parts {
    let is_aligned = !naming.is_speakeasy;
    let shapes = &match is_aligned {
        true => Shapes {
            created: shapes.created.clone(),
            ..shapes.map(|side| Some(sharing::corrected(api, side)))
        },
        false => shapes.clone(),
    };
    let present: Vec<&Rc<Schema>> = [&shapes.create, &shapes.update, &shapes.read]
        .into_iter()
        .flatten()
        .collect();
    if present.iter().all(|side| choice(side).is_none()) {
        return Parts {
            shapes: shapes.clone(),
            ..Parts::default()
        };
    }
    let of = |side: &Option<Rc<Schema>>| {
        let side = side.as_ref()?;
        Some(variants(api, side, choice(side)?))
    };
    let mut all = PairedVariants {
        create: of(&shapes.create),
        update: of(&shapes.update),
        read: of(&shapes.read),
        ..PairedVariants::default()
    };
    all.pair(api, naming);
    all.rename(api, naming);
    if let Layout::Only(only) = layout {
        return all.only_variant(shapes, only);
    }
    let (flat, nested) = (layout == Layout::Flat, layout == Layout::Nested);
    let all_have = present.iter().all(|side| choice(side).is_some());
    if nested && all_have {
        super::by_constant::apply(api, &mut all, naming);
    }
    if let Some(first) = all.first().filter(|_| nested && all_have) {
        let tags = first.iter().filter_map(|variant| variant.tag.as_ref());
        let properties: BTreeSet<String> = tags.map(|tag| tag.property.clone()).collect();
        let is_discriminator = |name: &str| properties.contains(name);
        let mut shapes = shapes.clone();
        if is_aligned {
            alignment::apply(api, &mut shapes, &mut all);
        }
        return Parts {
            shapes: shapes.map(|side| Some(without(side, is_discriminator))),
            variants: Some(all),
            ..Parts::default()
        };
    }
    let plain = match shapes.first().filter(|_| is_aligned) {
        Some(first) => {
            let first = merged(first, |choice| choice.nested_properties(api));
            let aligned = |choice: &Choice| {
                let properties = choice.nested_properties(api).into_iter();
                Vec::from_iter(properties.map(|property| alignment::typed(api, &property, &first)))
            };
            shapes.map(|side| Some(merged(side, aligned)))
        }
        None => shapes.map(|side| Some(merged(side, |choice| choice.properties.clone()))),
    };
    Parts {
        shapes: plain,
        flat: all
            .first()
            .filter(|_| flat)
            .and_then(|variants| Flat::of(variants)),
        ..Parts::default()
    }
}

/// The object with the `properties` of all its variants in their place.
fn merged(side: &Rc<Schema>, properties: impl Fn(&Choice) -> Vec<Property>) -> Rc<Schema> {
    let Some(choice) = choice(side) else {
        return Rc::clone(side);
    };
    let mut plain = with(side, properties(choice));
    if let Shape::Object(object) = &mut Rc::make_mut(&mut plain).shape {
        object.choice = None;
    }
    plain
}

/// The result of splitting a union.
#[derive(Clone, Debug, Default)]
pub struct Parts {
    /// The variants that get an attribute each.
    pub variants: Option<PairedVariants>,
    /// The shared properties.
    pub shapes: Shapes,
    /// The validators of a flattened union.
    pub flat: Option<Flat>,
    /// The discriminator, if only one variant is lowered.
    pub tag: Option<Tag>,
}

/// The variants by side.
#[derive(Clone, Debug, Default)]
pub struct PairedVariants {
    pub create: Option<Vec<Variant>>,
    pub update: Option<Vec<Variant>>,
    pub read: Option<Vec<Variant>>,
    /// For each variant that `by_constant` has named, the name that it would have had.
    pub former_names: BTreeMap<String, String>,
}

impl PairedVariants {
    /// Gives the variants of all bodies the names that they have in the first.
    fn pair(&mut self, api: &Api, naming: &Naming<'_>) {
        let mut each = [&mut self.create, &mut self.update, &mut self.read]
            .into_iter()
            .flatten();
        let Some(first) = each.next() else {
            return;
        };
        for other in each {
            if naming.is_speakeasy {
                pairing::by_properties(first, other);
            } else {
                pairing::by_distinct_words(api, first, other);
                pairing::by_all_evidence(api, first, other);
            }
        }
    }

    fn rename(&mut self, api: &Api, naming: &Naming<'_>) {
        let renamed = naming.renamed(api, self.first().map_or(&[], Vec::as_slice));
        let sides = [&mut self.create, &mut self.update, &mut self.read];
        for side in sides.into_iter().flatten() {
            // A variant that only this side has must not pass for the renamed one.
            side.retain(|one| {
                renamed.contains_key(&one.name) || !renamed.values().any(|name| *name == one.name)
            });
            for variant in side {
                if let Some(name) = renamed.get(&variant.name) {
                    variant.name.clone_from(name);
                }
            }
        }
    }

    fn only_variant(&self, shapes: &Shapes, only: &str) -> Parts {
        let found = |variants: &Option<Vec<Variant>>| {
            let mut variants = variants.iter().flatten();
            variants
                .find(|variant| variant.name == only && !variant.whole)
                .cloned()
        };
        let all = [&self.create, &self.update, &self.read].map(found);
        let tag = all.iter().flatten().find_map(|variant| variant.tag.clone());
        let joined = |side: &Option<Rc<Schema>>, variant: &Option<Variant>| {
            let side = side.as_ref()?;
            let plain = without(side, |name| {
                tag.as_ref().is_some_and(|tag| tag.property == name)
            });
            let Shape::Object(object) = &plain.shape else {
                return Some(plain);
            };
            let mut object = object.clone();
            object.choice = None;
            let more = variant
                .iter()
                .flat_map(|variant| variant.schema.properties());
            object.properties.extend(more.cloned());
            object.properties.order_by(|a, b| a.name.cmp(&b.name));
            object.properties.dedup_by(|a, b| a.name == b.name);
            Some(Rc::new(Schema {
                shape: Shape::Object(object),
                ..Schema::clone(&plain)
            }))
        };
        Parts {
            shapes: Shapes {
                create: joined(&shapes.create, &all[0]),
                update: joined(&shapes.update, &all[1]),
                read: joined(&shapes.read, &all[2]),
                created: shapes.created.as_ref().map(|side| {
                    let is_discriminator =
                        |name: &str| tag.as_ref().is_some_and(|tag| tag.property == name);
                    without(side, is_discriminator)
                }),
            },
            tag,
            ..Parts::default()
        }
    }

    pub fn first(&self) -> Option<&Vec<Variant>> {
        let shapes = [&self.create, &self.update, &self.read];
        shapes.into_iter().flatten().next()
    }
}
