//! Parses a resource's `etag` key in the mapping, which controls optimistic locking.

use crate::mapping::read::Reader;
use crate::mapping::{Placed, keys};
use crate::source::{Position, Tree};

/// Whether a write sends the version of the object that it expects.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Etag {
    /// Where the document declares `If-Match`.
    Auto,
    Never,
    /// Always; an object without an ETag cannot be changed.
    Required,
    /// In the body of the update, as the value of this attribute.
    Field(String),
}

const ETAG: &str = "`auto`, `never`, `required` or `{field: ATTRIBUTE}`";

impl Reader<'_> {
    /// `{field: revision}`
    fn field(&mut self, tree: &Tree, at: &Position) -> Option<String> {
        let members = self.members(tree, at);
        let Some((keys::EtagKey::Field, value, place)) = members.into_iter().next() else {
            self.reject(at, tree, ETAG);
            return None;
        };
        let name = value.as_str().filter(|name| !name.is_empty());
        if name.is_none() {
            self.reject(&place, value, "the name of an attribute");
        }
        name.map(str::to_owned)
    }

    pub(crate) fn etag(&mut self, tree: &Tree, at: &Position) -> Option<Placed<Etag>> {
        let value = match tree.as_str() {
            Some("auto") => Etag::Auto,
            Some("never") => Etag::Never,
            Some("required") => Etag::Required,
            Some(_) | None if !matches!(tree, Tree::Object(_)) => {
                self.reject(at, tree, ETAG);
                return None;
            }
            _ => Etag::Field(self.field(tree, at)?),
        };
        Some(Placed {
            value,
            position: at.clone(),
        })
    }
}
