//! Finds secrets that have no attribute of their own: inside a collection of scalars or a JSON string. Terraform hides
//! only whole attributes, so the containing attribute must be sensitive.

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

/// The results of the searches so far, by their schemas and whether a request has them.
#[derive(Debug, Default)]
pub struct NestedSecrets(RefCell<HashMap<(Vec<Position>, bool), bool>>);

impl NestedSecrets {
    /// Whether a value of `kind` has a secret that none of its nested attributes hides.
    pub fn is_inside(&self, api: &Api, shapes: &Shapes, kind: &Kind) -> bool {
        if kind.object().is_some() {
            return false;
        }
        let is_documented = |side: &Rc<Schema>| {
            has_parts(side, true) && side.shape == api.schema(&side.position).shape
        };
        if !shapes.all().all(is_documented) {
            return search(api, shapes);
        }
        let key = (
            shapes.all().map(|side| side.position.clone()).collect(),
            shapes.request().is_some(),
        );
        *self
            .0
            .borrow_mut()
            .entry(key)
            .or_insert_with(|| search(api, shapes))
    }
}

fn search(api: &Api, shapes: &Shapes) -> bool {
    if shapes.all().any(|side| is_secret("", side)) {
        return true;
    }
    let sent = shapes.request().is_some();
    let mut seen = HashSet::new();
    let mut is_new = |schema: &Schema| {
        has_parts(schema, sent) && seen.len() < MAX_SCHEMAS && seen.insert(schema.position.clone())
    };
    let mut open: VecDeque<_> = shapes.all().filter(|side| is_new(side)).cloned().collect();
    while let Some(schema) = open.pop_front() {
        for (name, place) in parts(&schema) {
            let part = api.schema(place);
            if is_secret(name, &part) {
                return true;
            }
            if is_new(&part) {
                open.push_back(part);
            }
        }
    }
    false
}

fn is_secret(name: &str, schema: &Schema) -> bool {
    let certain = |name: String| is_certain(&name, schema, &Kind::String);
    let named = || !name.is_empty() && naming::attribute(name).is_ok_and(certain);
    schema.shape == Shape::String && (schema.format == "password" || named())
}

fn has_parts(schema: &Schema, sent: bool) -> bool {
    match &schema.shape {
        // In responses, "an id or the object" is the id: the provider asks for no expansion.
        Shape::Union(choice) => sent || choice.wholes.iter().all(|whole| whole.name != "text"),
        Shape::Array(_) | Shape::Object(_) => true,
        _ => false,
    }
}

/// The child schemas: properties with their names, and elements and variants with an empty name.
fn parts(schema: &Schema) -> Vec<(&str, &Position)> {
    let (element, choice) = (schema.element(), schema.choice());
    let of_forms = choice.into_iter().flat_map(|choice| &choice.properties);
    let named = schema.properties().iter().chain(of_forms);
    let wholes = choice.into_iter().flat_map(|choice| &choice.wholes);
    let unnamed = wholes.map(|whole| &whole.position).chain(element);
    named
        .map(|property| (property.name.as_str(), &property.schema))
        .chain(unnamed.map(|place| ("", place)))
        .collect()
}
