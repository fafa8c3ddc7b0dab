//! Looks up the raw value of any schema keyword, whether or not the generator interprets it.

use crate::openapi::{Api, reference};
use crate::source::{Position, Tree};
use std::collections::BTreeSet;

impl Api {
    /// The values of `name` in the schema at `position`, in what it refers to and is composed of.
    pub fn keyword(&self, position: &Position, name: &str) -> Vec<Tree> {
        let (mut values, mut seen) = (Vec::new(), BTreeSet::new());
        let mut open = vec![position.clone()];
        while let Some(here) = open.pop() {
            if !seen.insert(here.clone()) {
                continue;
            }
            open.extend(
                self.parts(&here)
                    .iter()
                    .flat_map(|joined| joined.parts.to_vec()),
            );
            let file = self.sources.file(here.file);
            let Some(node) = file.at(&here.pointer) else {
                continue;
            };
            values.extend(node.get(name).cloned());
            open.extend(reference::steps(self, &here));
            for key in ["allOf", "anyOf", "oneOf"] {
                let count = node.list(key).len();
                open.extend((0..count).map(|index| here.child(key).child(&index.to_string())));
            }
        }
        values
    }
}
