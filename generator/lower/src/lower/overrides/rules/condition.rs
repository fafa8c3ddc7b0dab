//! Evaluates a rule's `where`: finds the schemas behind an attribute, and compares their keywords.

use crate::infer::json_pointer;
use crate::mapping::Rule;
use crate::model::{Attribute, AttributeMap};
use crate::openapi::{Api, Schema, Shape};
use crate::source::{Position, Tree, glob};
use std::collections::BTreeSet;
use std::rc::Rc;

/// The schemas with their elements, map values and variants: all that may hold an object's properties.
pub fn objects(api: &Api, schemas: &[Rc<Schema>]) -> Vec<Rc<Schema>> {
    let (mut all, mut seen) = (Vec::new(), BTreeSet::new());
    let mut open = schemas.to_vec();
    while let Some(schema) = open.pop() {
        let mut inner = Vec::from_iter(schema.element().map(|one| api.schema(one)));
        let choice = schema.choice();
        let branches = choice.into_iter().flat_map(|choice| &choice.branches);
        inner.extend(branches.map(|branch| api.schema(&branch.position)));
        open.extend(
            inner
                .into_iter()
                .filter(|one| seen.insert(one.position.clone())),
        );
        all.push(schema);
    }
    all
}

/// The schema positions of the attribute's property in `objects`. For a reference, that is the object that it replaces.
pub fn places(api: &Api, objects: &[Rc<Schema>], attribute: &Attribute) -> Vec<Position> {
    let wire = attribute
        .replaced_object()
        .map_or(attribute.wire.as_str(), |replaced| replaced.wire);
    let place = |object: &Rc<Schema>| match object.property(wire) {
        Some(property) => Some(property.schema.clone()),
        None => Some(json_pointer::property(api, object, &json_pointer::steps(wire))?.schema),
    };
    let all: BTreeSet<_> = objects.iter().filter_map(place).collect();
    all.into_iter().collect()
}

/// Whether each keyword has the wanted value, or a list with it, at one of `places`.
pub fn holds(api: &Api, rule: &Rule, places: &[Position]) -> bool {
    let with_elements = || {
        let elements = places
            .iter()
            .filter_map(|place| match &api.schema(place).shape {
                Shape::Array(element) => element.clone(),
                _ => None,
            });
        Vec::from_iter(places.iter().cloned().chain(elements))
    };
    rule.conditions.iter().all(|(keyword, wanted)| {
        let patterns = wanted
            .as_str()
            .filter(|text| &**keyword == "$ref" && !text.contains(['/', '#', '.']));
        if let Some(patterns) = patterns.and_then(glob::alternatives) {
            return with_elements()
                .iter()
                .any(|place| refers_to(api, place, &patterns));
        }
        let places = match rule.settings.reference_key() {
            Some(_) => &with_elements(),
            None => places,
        };
        let mut found = places.iter().flat_map(|place| api.keyword(place, keyword));
        match wanted {
            _ if let Some(name) = wanted_property(keyword, wanted) => {
                found.any(|all| all.get(name).is_some())
            }
            Tree::Boolean(false) => found.all(|value| value == *wanted),
            _ => {
                found.any(|value| value.says_the_same(wanted) || value.elements().contains(wanted))
            }
        }
    })
}

/// The name in `where: {properties: NAME}`.
fn wanted_property<'t>(keyword: &str, wanted: &'t Tree) -> Option<&'t str> {
    wanted.as_str().filter(|_| keyword == "properties")
}

/// Whether the rule selects objects by one of their properties.
pub fn names_property(rule: &Rule) -> bool {
    let mut all = rule.conditions.iter();
    all.any(|(keyword, wanted)| wanted_property(keyword, wanted).is_some())
}

/// Whether the schema at `place` is, or is composed of, one with such a name.
fn refers_to(api: &Api, place: &Position, patterns: &[String]) -> bool {
    let targets = api.keyword(place, "$ref");
    let names = targets
        .iter()
        .filter_map(|target| target.as_str()?.rsplit('/').next());
    let own = api.schema(place).name();
    let mut names = names.chain(own.as_deref());
    names.any(|name| patterns.iter().any(|pattern| glob::text(pattern, name)))
}

/// The same as [`holds`], for the attribute at `address` of the object with these `schemas`.
pub fn holds_at(
    api: &Api,
    rule: &Rule,
    schemas: &[Rc<Schema>],
    attributes: &AttributeMap,
    address: &str,
) -> bool {
    let (mut schemas, mut found) = (schemas.to_vec(), Vec::new());
    let mut object = Some(attributes);
    for name in address.split('.') {
        let Some(attribute) = object.and_then(|all| all.get(name)) else {
            return false;
        };
        let objects = objects(api, &schemas);
        found = places(api, &objects, attribute);
        schemas = match attribute.inline {
            true => objects,
            false => found.iter().map(|place| api.schema(place)).collect(),
        };
        object = attribute.kind.object().map(|all| &**all);
    }
    holds(api, rule, &found)
}
