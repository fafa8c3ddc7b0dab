//! Applies `required` to properties declared elsewhere: in another member of `allOf`, or behind a sibling `$ref`.

use crate::openapi::schema::{Schema, Shape};
use crate::openapi::{Api, reference};
use crate::source::{Position, Tree};
use std::collections::BTreeSet;

/// Names of required properties, and where they were looked for.
#[derive(Debug, Default)]
pub struct Wanted {
    pub names: BTreeSet<String>,
    seen: BTreeSet<Position>,
}

impl Wanted {
    /// Adds what `node` itself requires.
    pub fn add(&mut self, node: &Tree) {
        let names = node.get("required").map(Tree::elements);
        let names = names.unwrap_or_default().iter();
        let names = names.filter_map(Tree::as_str).map(str::to_owned);
        self.names.extend(names);
    }
}

/// Adds what the schema at `place` and the members of its `allOf` require.
pub fn collect(api: &Api, place: &Position, wanted: &mut Wanted) {
    let mut places = vec![place.clone()];
    while let Some(place) = places.pop() {
        for step in reference::steps(api, &place) {
            let file = api.sources.file(step.file);
            let Some(node) = file.at(&step.pointer) else {
                continue;
            };
            if !wanted.seen.insert(step.clone()) {
                continue;
            }
            wanted.add(node);
            let members = 0..node.list("allOf").len();
            let all = step.child("allOf");
            places.extend(members.map(|index| all.child(&index.to_string())));
        }
    }
}

/// Marks the `wanted` properties as required, also in variants.
pub fn apply(schema: &mut Schema, wanted: BTreeSet<String>) {
    match &mut schema.shape {
        Shape::Object(object) => {
            for property in &mut object.properties {
                property.required |= wanted.contains(&property.name);
            }
            object.required.extend(wanted);
            if let Some(choice) = &mut object.choice {
                choice.require(object.required.iter().cloned());
            }
        }
        Shape::Union(choice) => choice.require(wanted),
        _ => {}
    }
}

impl Api {
    /// The properties that the first branch of the `oneOf` or `anyOf` at `place` requires.
    pub fn required_by_first_branch(&self, place: &Position) -> BTreeSet<String> {
        let mut wanted = Wanted::default();
        for keyword in ["oneOf", "anyOf"] {
            let first = place.child(keyword).child("0");
            if self.sources.file(first.file).at(&first.pointer).is_some() {
                collect(self, &first, &mut wanted);
            }
        }
        wanted.names
    }
}
