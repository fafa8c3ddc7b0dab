//! Approximates tuples as lists, and objects with `patternProperties` as maps.

use crate::openapi::schema::{Additional, Schema, Shape};
use crate::openapi::{Api, JoinKind};
use crate::source::{Position, Tree};
use std::collections::BTreeSet;

/// Reads `prefixItems` of 3.1, the list in `items` before it, and `patternProperties`.
pub fn read(api: &Api, schema: &mut Schema, node: &Tree) {
    match &mut schema.shape {
        Shape::Array(_) => tuple(api, schema, node),
        Shape::Object(_) => patterns(api, schema, node),
        _ => {}
    }
}

/// A tuple becomes a list whose elements may have the schema of any position, with a maximum length.
fn tuple(api: &Api, schema: &mut Schema, node: &Tree) {
    let (keyword, rest) = match (node.get("prefixItems"), node.get("items")) {
        (Some(Tree::Array(_)), _) => ("prefixItems", "items"),
        (None, Some(Tree::Array(_))) => ("items", "additionalItems"),
        _ => return,
    };
    let count = node.list(keyword).len();
    let place = schema.position.child(keyword);
    let mut places: Vec<Position> = (0..count)
        .map(|index| place.child(&index.to_string()))
        .collect();
    match node.get(rest) {
        Some(Tree::Object(_)) => places.push(schema.position.child(rest)),
        Some(Tree::Boolean(true)) => {}
        // Assume that nothing may follow the listed items.
        _ => {
            let most = u64::try_from(count).unwrap_or(u64::MAX);
            schema.max_items = Some(schema.max_items.map_or(most, |own| own.min(most)));
        }
    }
    schema.shape = Shape::Array(any_of(api, places));
}

/// The union of the schemas at `places`, without duplicates.
fn any_of(api: &Api, places: Vec<Position>) -> Option<Position> {
    let mut seen = BTreeSet::new();
    let different = places.into_iter().filter(|place| {
        let file = api.sources.file(place.file);
        let node = file.at(&place.pointer);
        seen.insert(format!("{} {node:?}", place.file))
    });
    api.join_all(JoinKind::One, different.collect())
}

/// Turns `patternProperties` into a map whose values may have the schema of any pattern.
fn patterns(api: &Api, schema: &mut Schema, node: &Tree) {
    let Shape::Object(object) = &mut schema.shape else {
        return;
    };
    let mut patterns: Vec<&str> = node
        .get("patternProperties")
        .map(Tree::members)
        .unwrap_or_default()
        .iter()
        .map(|(pattern, _)| pattern.as_ref())
        .collect();
    patterns.sort_unstable();
    if patterns.is_empty() || object.additional == Additional::Any {
        return;
    }
    let place = schema.position.child("patternProperties");
    let mut places: Vec<Position> = patterns.iter().map(|name| place.child(name)).collect();
    match &object.additional {
        Additional::Schema(other) => places.push(other.clone()),
        Additional::Forbidden => object.keys = alternatives(&patterns),
        _ => {}
    }
    if let Some(values) = any_of(api, places) {
        object.additional = Additional::Schema(values);
    }
}

/// One pattern that matches what any of them does.
fn alternatives(patterns: &[&str]) -> Option<String> {
    match patterns {
        [] => None,
        [only] => Some((*only).to_owned()),
        several => {
            let several = several.iter().map(|pattern| format!("(?:{pattern})"));
            Some(several.collect::<Vec<_>>().join("|"))
        }
    }
}
