//! Gives unions the names and shapes that Speakeasy's generator gives them, so that existing configurations stay valid.
//!
//! Each variant keeps all its properties. Those that responses share are also computed attributes of the root.

use super::layout::{self, Layout, Parts};
use super::variant::{Variant, without};
use crate::infer::keywords::{self, choice};
use crate::lower::field::per_body::Shapes;
use crate::naming;
use crate::openapi::{Api, Branch, Choice, Object, Schema, Shape, Whole};
use crate::source::Tree;
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;
use tfsdk_conventions::collections::IntoMap;

/// The names of variants that have no other, by position.
const ORDINALS: [&str; 10] = [
    "one", "two", "three", "four", "five", "six", "seven", "eight", "nine", "ten",
];

/// The variants and the properties beside them; `None` if the body that decides the type is no union.
pub fn split(api: &Api, shapes: &Shapes, is_root: bool) -> Option<Parts> {
    let unions = shapes.map(|side| match is_root {
        true => unflattened(api, side),
        false => choice(side).map(|_| Rc::clone(side)),
    });
    let first = match (&shapes.create, &shapes.update) {
        (Some(_), _) => &unions.create,
        (None, Some(_)) => &unions.update,
        (None, None) => &unions.read,
    };
    let branches = &choice(first.as_ref()?)?.branches;
    let mut parts = layout::split(
        api,
        &unions,
        Layout::Nested,
        &super::naming::Naming {
            is_speakeasy: true,
            mentioned: Vec::new(),
        },
    );
    let paired = parts.variants.as_mut()?;
    let sides = [&mut paired.create, &mut paired.update, &mut paired.read];
    for variants in sides.into_iter().flatten() {
        *variants = variants.iter().flat_map(by_type).collect();
    }
    let deciding = paired.first()?.clone();
    let names = names(api, &deciding, branches);
    let in_variant = |name: &str| deciding.iter().any(|one| has(one, name));
    for (variants, beside, side) in [
        (&mut paired.create, &mut parts.shapes.create, &shapes.create),
        (&mut paired.update, &mut parts.shapes.update, &shapes.update),
        (&mut paired.read, &mut parts.shapes.read, &shapes.read),
    ] {
        if let (None, Some(plain)) = (&variants, side) {
            *variants = Some(project(plain, &deciding));
            *beside = Some(without(plain, in_variant));
        }
        let variants = variants.get_or_insert_default();
        variants.retain(|variant| names.contains_key(&variant.name));
        for variant in variants {
            variant.name = names[&variant.name].clone();
        }
    }
    for variants in [&mut paired.create, &mut paired.update, &mut paired.read] {
        variants.take_if(|variants| variants.is_empty());
    }
    if is_root {
        parts.shapes.read.clone_from(&shapes.read);
    }
    Some(parts)
}

/// A union of scalars as a union with variants. The schema reader makes it one scalar of several types.
pub fn of_scalars(shapes: &Shapes) -> Option<Shapes> {
    let is_union = matches!(shapes.request()?.shape, Shape::Scalar(_));
    is_union.then(|| {
        shapes.map(|side| {
            let whole = Whole {
                name: "value",
                position: side.position.clone(),
            };
            let choice = Choice {
                wholes: vec![whole],
                can_be_told: true,
                ..Choice::default()
            };
            Some(Rc::new(Schema {
                shape: Shape::Union(Box::new(choice)),
                ..Schema::clone(side)
            }))
        })
    })
}

/// The root of a body, if it is a union, before the properties that all variants share were moved out of them.
fn unflattened(api: &Api, side: &Rc<Schema>) -> Option<Rc<Schema>> {
    let declared = api.schema(&side.position);
    let all = match &declared.shape {
        Shape::Union(all) if all.has_objects() => all,
        _ => choice(&declared)?,
    };
    let own = without(side, |name| declared.property(name).is_none());
    let Shape::Object(object) = &own.shape else {
        return None;
    };
    let objects = Choice {
        wholes: Vec::new(),
        ..all.clone()
    };
    Some(Rc::new(Schema {
        shape: Shape::Object(Object {
            choice: Some(Box::new(objects)),
            ..object.clone()
        }),
        ..Schema::clone(&own)
    }))
}

fn has(variant: &Variant, property: &str) -> bool {
    variant.schema.property(property).is_some()
        || variant
            .tag
            .as_ref()
            .is_some_and(|tag| tag.property == property)
}

/// The part of a body without variants that belongs to each of `variants`.
fn project(plain: &Rc<Schema>, variants: &[Variant]) -> Vec<Variant> {
    let objects = variants.iter().filter(|variant| !variant.whole);
    let parts = objects.map(|variant| Variant {
        schema: without(plain, |name| variant.schema.property(name).is_none()),
        ..variant.clone()
    });
    parts.collect()
}

/// One variant for each type of a scalar, named by it.
fn by_type(variant: &Variant) -> Vec<Variant> {
    let shapes = match &variant.schema.shape {
        Shape::Scalar(types) => vec![
            (types.text, Shape::String),
            (types.integer && !types.number, Shape::Integer),
            (types.number, Shape::Number),
            (types.boolean, Shape::Boolean),
        ],
        _ => return vec![variant.clone()],
    };
    let shapes = shapes.into_iter().filter(|(is_allowed, _)| *is_allowed);
    let variants = shapes.map(|(_, shape)| Variant {
        name: type_name(&shape).to_owned(),
        schema: Rc::new(Schema {
            // At the union's own position, it would count as recursion.
            position: variant.schema.position.child(type_name(&shape)),
            shape,
            ..Schema::default()
        }),
        ..variant.clone()
    });
    variants.collect()
}

/// Speakeasy's name of each variant, by its inferred name. Objects come first, in the order of `branches`.
fn names(api: &Api, variants: &[Variant], branches: &[Branch]) -> BTreeMap<String, String> {
    let mut taken = BTreeSet::new();
    let named = variants.iter().enumerate().map(|(index, variant)| {
        let wanted = match branches.get(index) {
            Some(branch) => of_object(api, branch, index),
            None => Some(of_value(api, &variant.schema)),
        };
        let mut name = wanted
            .and_then(|name| naming::attribute(&name).ok())
            .unwrap_or_else(|| variant.name.clone());
        while !taken.insert(name.clone()) {
            name.push_str("_variant");
        }
        (variant.name.clone(), name)
    });
    named.into_map()
}

fn of_object(api: &Api, branch: &Branch, index: usize) -> Option<String> {
    if branch.mapped {
        return Some(branch.name.clone());
    }
    let listed_at = branch.position.pointer.last().parse().unwrap_or(index);
    declared_name(api, &api.schema(&branch.position))
        .or_else(|| Some(branch.name.clone()).filter(|name| !name.is_empty()))
        .or_else(|| ORDINALS.get(listed_at).map(|name| (*name).to_owned()))
}

/// As in `str`, `array_of_integer` or `map_of_pet`.
fn of_value(api: &Api, schema: &Rc<Schema>) -> String {
    let part = |part: &Schema| {
        declared_name(api, part).unwrap_or_else(|| type_name(&part.shape).to_owned())
    };
    match (&schema.shape, keywords::map_value(api, schema)) {
        _ if let Some(name) = declared_name(api, schema) => name,
        (Shape::Array(Some(element)), _) => format!("array_of_{}", part(&api.schema(element))),
        (_, Some(value)) => format!("map_of_{}", part(&value)),
        (shape, _) => type_name(shape).to_owned(),
    }
}

fn declared_name(api: &Api, schema: &Schema) -> Option<String> {
    let stated = api.stated(&schema.position, "x-speakeasy-name-override");
    let stated = stated.as_ref().and_then(Tree::as_str).map(str::to_owned);
    stated.or_else(|| schema.name())
}

fn type_name(shape: &Shape) -> &'static str {
    match shape {
        Shape::String => "str",
        Shape::Integer => "integer",
        Shape::Number => "number",
        Shape::Boolean => "boolean",
        _ => "any",
    }
}
