//! Parses `element` in the mapping: a resource without operations of its own, inside a list or map of its parent.

use crate::mapping::read::Reader;
use crate::mapping::{Placed, keys};
use crate::source::{Position, Tree};

/// The parent's operations, and the element's location in the parent.
#[derive(Clone, Debug)]
pub struct ElementMapping {
    pub position: Position,
    /// The operation that reads the parent.
    pub of: Placed<String>,
    /// The operation that writes the parent.
    pub write: Placed<String>,
    /// The property of the parent that has the elements, or a JSON pointer to it.
    pub at: Placed<String>,
    /// The property that identifies an element.
    pub key: Placed<String>,
}

impl Reader<'_> {
    pub(crate) fn element(&mut self, tree: &Tree, at: &Position) -> Option<ElementMapping> {
        const WANTED: &str =
            "an object: `{of: \"GET /…\", write: \"PUT /…\", at: PROPERTY, key: PROPERTY}`";
        use keys::ElementKey as Key;
        let (mut of, mut write, mut list, mut key) = (None, None, None, None);
        for (name, value, position) in self.members::<Key>(tree, at) {
            let slot = match name {
                Key::Of => &mut of,
                Key::Write => &mut write,
                Key::At => &mut list,
                Key::Key => &mut key,
            };
            *slot = self.placed(value, position);
        }
        let complete = keys::ELEMENT
            .required
            .iter()
            .all(|key| tree.get(key).is_some());
        if !complete {
            self.reject(at, tree, WANTED);
        }
        Some(ElementMapping {
            position: at.clone(),
            of: of?,
            write: write?,
            at: list?,
            key: key?,
        })
    }
}
