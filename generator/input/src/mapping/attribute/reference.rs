//! Parses an attribute's `reference`: `shelf`, `shelf.slug` or `false`.

use crate::mapping::read::Reader;
use crate::source::{Position, Tree};

#[derive(Clone, Debug)]
pub struct ReferenceMapping {
    pub position: Position,
    /// A resource, and after a dot its attribute. `None` denies a reference.
    pub target: Option<String>,
}

impl Reader<'_> {
    pub(crate) fn reference(&mut self, value: &Tree, at: &Position) -> Option<ReferenceMapping> {
        let target = match value.as_str() {
            Some(text) if is_target(text) => Some(text.to_owned()),
            None if value.as_bool() == Some(false) => None,
            _ => {
                let wanted = "a resource such as `shelf` or `shelf.slug`, or `false`";
                self.reject(at, value, wanted);
                return None;
            }
        };
        Some(ReferenceMapping {
            position: at.clone(),
            target,
        })
    }
}

pub(in crate::mapping) fn is_target(text: &str) -> bool {
    let is_legal = |letter: char| letter.is_ascii_alphanumeric() || "_-".contains(letter);
    text.split('.')
        .all(|name| !name.is_empty() && name.chars().all(is_legal))
}
