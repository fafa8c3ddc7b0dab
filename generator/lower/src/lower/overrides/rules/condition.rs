//! `where` of a rule: the schemas behind an attribute, and their keywords.

use crate::infer::{json_pointer, keywords};
use crate::mapping::Rule;
use crate::model::Attribute;
use crate::openapi::{Api, Schema, Shape};
use crate::source::{Position, Tree};
use std::collections::BTreeSet;
use std::rc::Rc;

/// The schemas with their elements, map values and variants: all that may hold an object's properties.
pub fn objects(api: &Api, schemas: &[Rc<Schema>]) -> Vec<Rc<Schema>> {
    let (mut all, mut seen) = (Vec::new(), BTreeSet::new());
    let mut open = schemas.to_vec();
    while let Some(schema) = open.pop() {
        let mut inner = Vec::from_iter(keywords::map_value(api, &schema));
        let choice = match &schema.shape {
            Shape::Array(Some(element)) => {
                inner.push(api.schema(element));
                None
            }
            Shape::Object(object) => object.choice.as_ref(),
            Shape::Union(choice) => Some(choice),
            _ => None,
        };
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

/// Where `objects` describe the attribute's property.
pub fn places(api: &Api, objects: &[Rc<Schema>], attribute: &Attribute) -> Vec<Position> {
    let place = |object: &Rc<Schema>| match object.property(&attribute.wire) {
        Some(property) => Some(property.schema.clone()),
        None => {
            Some(json_pointer::property(api, object, &json_pointer::steps(&attribute.wire))?.schema)
        }
    };
    let all: BTreeSet<_> = objects.iter().filter_map(place).collect();
    all.into_iter().collect()
}

/// Whether each keyword has the wanted value, or a list with it, at one of `places`.
pub fn holds(api: &Api, rule: &Rule, places: &[Position]) -> bool {
    rule.conditions.iter().all(|(keyword, wanted)| {
        let mut found = places.iter().flat_map(|place| api.keyword(place, keyword));
        match wanted {
            Tree::Boolean(false) => found.all(|value| value == *wanted),
            _ => {
                found.any(|value| value.says_the_same(wanted) || value.elements().contains(wanted))
            }
        }
    })
}
