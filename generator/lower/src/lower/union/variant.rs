//! Lists the variants of a `oneOf` or `anyOf` in one body (*side*), with their names and discriminator values.

use crate::lower::schema::values;
use crate::model::Literal;
use crate::naming;
use crate::openapi::{Api, Choice, Property, Schema, Shape};
use crate::source::Tree;
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;
use tfsdk_conventions::collections::OrderBy;

/// Longer titles are sentences, not names.
const LONGEST: usize = 40;

/// The schema without the `unwanted` properties.
pub fn without(side: &Rc<Schema>, unwanted: impl Fn(&str) -> bool) -> Rc<Schema> {
    let Shape::Object(object) = &side.shape else {
        return Rc::clone(side);
    };
    let mut object = object.clone();
    object
        .properties
        .retain(|property| !unwanted(&property.name));
    object.required.retain(|name| !unwanted(name));
    Rc::new(Schema {
        shape: Shape::Object(object),
        ..Schema::clone(side)
    })
}

/// The schema with those of the `more` properties that it lacks.
pub fn with(side: &Rc<Schema>, more: impl IntoIterator<Item = Property>) -> Rc<Schema> {
    let mut extended = Rc::clone(side);
    let mut new = (more.into_iter())
        .filter(|one| side.property(&one.name).is_none())
        .peekable();
    if new.peek().is_some()
        && let Shape::Object(object) = &mut Rc::make_mut(&mut extended).shape
    {
        object.properties.extend(new);
        object.properties.order_by(|a, b| a.name.cmp(&b.name));
    }
    extended
}

/// A variant's discriminator property and value.
#[derive(Clone, Debug, PartialEq)]
pub struct Tag {
    pub property: String,
    pub value: Literal,
}

/// One variant.
#[derive(Clone, Debug)]
pub struct Variant {
    /// The attribute's name, as long as nothing else has it.
    pub name: String,
    pub tag: Option<Tag>,
    pub schema: Rc<Schema>,
    /// Whether it is a whole value, such as a string or a list, instead of an object.
    pub whole: bool,
    /// Whether its name is that of its schema.
    pub is_titled: bool,
}

/// Lists the variants of one body, each without the shared properties. A variant is named after its discriminator
/// value, its schema's name or a unique property, whichever is usable first.
pub fn variants(api: &Api, side: &Rc<Schema>, choice: &Choice) -> Vec<Variant> {
    let schemas: Vec<Rc<Schema>> = choice
        .branches
        .iter()
        .map(|branch| api.schema(&branch.position))
        .collect();
    let common = match choice.discriminator.is_empty() {
        true => implicit_discriminator(api, &schemas).unwrap_or_default(),
        false => choice.discriminator.clone(),
    };
    let shared: BTreeSet<&str> = side
        .properties()
        .iter()
        .map(|property| property.name.as_str())
        .collect();
    // How many variants have each property. Comparing variants pairwise would be too slow for hundreds.
    let mut variant_counts: BTreeMap<&str, usize> = BTreeMap::new();
    for property in schemas.iter().flat_map(|schema| schema.properties()) {
        *variant_counts.entry(property.name.as_str()).or_default() += 1;
    }
    let mut taken = BTreeSet::new();
    let mut variants = Vec::new();
    for (index, (branch, schema)) in choice.branches.iter().zip(&schemas).enumerate() {
        let property = match branch.told_by.is_empty() {
            true => &common,
            false => &branch.told_by,
        };
        let tag = (!property.is_empty()).then(|| {
            let described = schema.property(property);
            let described = described.map(|one| api.schema(&one.schema));
            let stated = match described.as_deref().map(|schema| schema.values.as_slice()) {
                Some([only]) if !branch.mapped => values::scalar_literal(only),
                _ => None,
            };
            Tag {
                property: property.clone(),
                value: stated.unwrap_or_else(|| typed(&branch.name, described.as_deref())),
            }
        });
        let tag_text = tag.as_ref().map(|tag| match &tag.value {
            Literal::String(text) | Literal::Number(text) => text.clone(),
            _ => String::new(),
        });
        let mut distinct: Vec<&Property> = schema.properties().iter().collect();
        distinct.retain(|property| variant_counts.get(property.name.as_str()) == Some(&1));
        // A required property identifies the variant best.
        let distinct = distinct
            .into_iter()
            .max_by_key(|property| (property.required, std::cmp::Reverse(&property.name)));
        // The variants of a nested union may share one discriminator value.
        let title = match branch.mapped {
            true => schema.name().unwrap_or_else(|| branch.name.clone()),
            false => branch.name.clone(),
        };
        let title = Some(title).filter(|name| name.len() <= LONGEST);
        let titled = title
            .as_ref()
            .and_then(|title| naming::attribute(title).ok());
        let distinct = distinct.map(|property| property.name.clone());
        // A numeric discriminator is a poor name.
        let names = match &tag {
            Some(Tag {
                value: Literal::Number(_),
                ..
            }) if !branch.mapped => [title, tag_text, distinct],
            _ => [tag_text, title, distinct],
        };
        let name = names
            .into_iter()
            .flatten()
            .filter_map(|name| naming::attribute(&name).ok())
            .find(|name| !taken.contains(name))
            .unwrap_or_else(|| numbered(index));
        taken.insert(name.clone());
        let mut schema = without(schema, |name| {
            name == property.as_str() || shared.contains(name)
        });
        if let Shape::Object(object) = &mut Rc::make_mut(&mut schema).shape {
            for property in &mut object.properties {
                property.required |= choice.required.contains(&property.name);
            }
        }
        variants.push(Variant {
            is_titled: titled.as_ref() == Some(&name) && (tag.is_none() || !branch.mapped),
            name,
            tag,
            schema,
            whole: false,
        });
    }
    for whole in &choice.wholes {
        let mut name = whole.name.to_owned();
        while !taken.insert(name.clone()) {
            name.push_str("_form");
        }
        variants.push(Variant {
            name,
            tag: None,
            schema: api.schema(&whole.position),
            whole: true,
            is_titled: false,
        });
    }
    variants
}

/// An undeclared discriminator: a property with a different single value in each variant.
fn implicit_discriminator(api: &Api, schemas: &[Rc<Schema>]) -> Option<String> {
    let single = |schema: &Rc<Schema>, name: &str| {
        let schema = api.schema(&schema.property(name)?.schema);
        match schema.values.as_slice() {
            [only @ (Tree::String(_) | Tree::Number(_) | Tree::Boolean(_))] => Some(only.to_json()),
            _ => None,
        }
    };
    let (first, others) = schemas.split_first()?;
    let is_discriminator = |name: &str| {
        let mut seen: BTreeSet<String> = single(first, name).into_iter().collect();
        !seen.is_empty()
            && others
                .iter()
                .all(|other| single(other, name).is_some_and(|value| seen.insert(value)))
    };
    let names = first.properties().iter().map(|property| &property.name);
    names
        .into_iter()
        .find(|name| is_discriminator(name))
        .cloned()
}

/// A discriminator value, typed by the property's schema.
fn typed(name: &str, schema: Option<&Schema>) -> Literal {
    let numeric = schema.is_some_and(|schema| {
        matches!(schema.shape, Shape::Integer | Shape::Number) && name.parse::<f64>().is_ok()
    });
    match numeric {
        true => Literal::Number(name.to_owned()),
        false => Literal::String(name.to_owned()),
    }
}

/// The draft name of a variant that has no other.
fn numbered(index: usize) -> String {
    format!("form_{}", index + 1)
}

pub fn is_numbered(name: &str) -> bool {
    name.strip_prefix("form_")
        .is_some_and(|number| number.parse::<usize>().is_ok())
}
