//! Finds secrets that have no attribute of their own: inside a collection of scalars or a JSON string. Terraform hides
//! only whole attributes, so the containing attribute must be sensitive.
//!
//! ```text
//! schema       config: {host, auth: {password}}
//! attribute    config, a JSON string       sensitive because of `auth.password`
//! ```

use super::per_body::Shapes;
use super::secrets::is_certain;
use crate::model::Kind;
use crate::naming;
use crate::openapi::{Api, Schema, Shape};
use crate::source::Position;
use std::cell::RefCell;
use std::collections::{HashMap, HashSet, VecDeque};
use std::rc::Rc;

/// The most schemas to search, outermost first. Mutual references can make the whole document reachable.
const MAX_SCHEMAS: usize = 32;

/// The name of a schema that is no property, such as an element or a variant.
const UNNAMED: &str = "";

/// The results of the searches so far.
#[derive(Debug, Default)]
pub struct NestedSecrets(RefCell<HashMap<Search, bool>>);

/// Everything that the result of a search depends on.
#[derive(Debug, PartialEq, Eq, Hash)]
struct Search {
    schemas: Vec<Position>,
    is_sent: bool,
}

impl NestedSecrets {
    /// Whether a value of `kind` has a secret that none of its nested attributes hides.
    pub fn is_inside(&self, api: &Api, shapes: &Shapes, kind: &Kind) -> bool {
        // The members of an object are attributes, each of which can be sensitive.
        if kind.object().is_some() {
            return false;
        }
        // The cache's key has positions, which do not identify a schema that a rule has changed. A scalar needs no
        // cache.
        let can_be_cached = |schema: &Rc<Schema>| {
            is_structure(schema) && schema.shape == api.schema(&schema.position).shape
        };
        if !shapes.all().all(can_be_cached) {
            return search(api, shapes);
        }
        let key = Search {
            schemas: shapes.all().map(|schema| schema.position.clone()).collect(),
            is_sent: shapes.request().is_some(),
        };
        let mut results = self.0.borrow_mut();
        *results.entry(key).or_insert_with(|| search(api, shapes))
    }
}

/// Searches breadth-first.
fn search(api: &Api, shapes: &Shapes) -> bool {
    if shapes.all().any(|schema| is_secret(UNNAMED, schema)) {
        return true;
    }
    let is_sent = shapes.request().is_some();
    let mut seen = HashSet::new();
    let mut should_visit = |schema: &Schema| {
        // A response that has "an id or the object" has the id, because the provider never asks to expand it.
        let is_only_id = !is_sent && may_be_string(schema);
        is_structure(schema)
            && !is_only_id
            && seen.len() < MAX_SCHEMAS
            && seen.insert(schema.position.clone())
    };
    let mut queue: VecDeque<_> = shapes
        .all()
        .filter(|schema| should_visit(schema))
        .cloned()
        .collect();
    while let Some(schema) = queue.pop_front() {
        for (name, position) in children(&schema) {
            let child = api.schema(position);
            if is_secret(name, &child) {
                return true;
            }
            if should_visit(&child) {
                queue.push_back(child);
            }
        }
    }
    false
}

fn is_secret(name: &str, schema: &Schema) -> bool {
    if schema.shape != Shape::String {
        return false;
    }
    if schema.format == "password" {
        return true;
    }
    !name.is_empty()
        && naming::attribute(name).is_ok_and(|name| is_certain(&name, schema, &Kind::String))
}

fn is_structure(schema: &Schema) -> bool {
    matches!(
        schema.shape,
        Shape::Union(_) | Shape::Array(_) | Shape::Object(_)
    )
}

/// Whether it is a union with a string among its variants.
fn may_be_string(schema: &Schema) -> bool {
    matches!(&schema.shape, Shape::Union(choice) if choice.wholes.iter().any(|variant| variant.name == "text"))
}

/// The child schemas: properties with their names, and elements and variants with an empty name.
fn children(schema: &Schema) -> Vec<(&str, &Position)> {
    let choice = schema.choice();
    let of_variants = choice.into_iter().flat_map(|choice| &choice.properties);
    let properties = schema.properties().iter().chain(of_variants);
    let variants = choice.into_iter().flat_map(|choice| &choice.wholes);
    let unnamed = variants
        .map(|variant| &variant.position)
        .chain(schema.element());
    properties
        .map(|property| (property.name.as_str(), &property.schema))
        .chain(unnamed.map(|position| (UNNAMED, position)))
        .collect()
}
