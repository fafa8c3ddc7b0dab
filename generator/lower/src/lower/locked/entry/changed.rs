//! Determines from the changed keys of a type's entry which parts of the type the lock must leave to the mapping.
//!
//! | Changed key | The lock does not keep |
//! | --- | --- |
//! | `update` | The parameters and envelopes of the update |
//! | `unwrap` | Those of any request |
//! | `variants` | The requests, or the types and presence of attributes |

use super::Line;
use crate::fit::Role;
use crate::mapping::keys::{BlockKey, ResourceKey};
use std::collections::BTreeSet;

/// The keys that may add, remove or reshape any attribute.
const RESHAPING: [Line; 6] = [
    Line::Key(ResourceKey::Element),
    Line::Key(ResourceKey::Etag),
    Line::Extensions,
    Line::FurtherReads,
    Line::Templates,
    Line::Key(ResourceKey::Variants),
];

/// The keys that apply to every request of a type.
const REQUEST_KEYS: [Line; 5] = [
    Line::DefaultUnwrap,
    Line::Key(ResourceKey::Parameters),
    Line::SharedParameters,
    Line::Key(ResourceKey::Undocumented),
    Line::Key(ResourceKey::Unwrap),
];

/// The keys that are new, edited or removed, by the names that [`super::Digests`] gives them.
#[derive(Debug, Default)]
pub struct Changed(pub(super) BTreeSet<String>);

impl Changed {
    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    pub fn has(&self, line: impl Into<Line>) -> bool {
        self.0.contains(line.into().name())
    }

    pub fn has_any(&self, lines: &[Line]) -> bool {
        lines.iter().any(|line| self.has(*line))
    }

    /// Treats `key` as changed, so that the lock keeps none of its decisions.
    pub fn insert(&mut self, key: ResourceKey) {
        self.0.insert(key.name().to_owned());
    }

    pub fn reshapes(&self) -> bool {
        self.has_any(&RESHAPING)
    }

    pub fn affects_request(&self, role: Role) -> bool {
        self.reshapes() || self.has_any(&REQUEST_KEYS) || self.has(role.key())
    }

    pub fn affects_follow_ups(&self) -> bool {
        self.has_any(&[
            Line::Key(ResourceKey::Then),
            Line::Key(ResourceKey::Members),
        ])
    }
}
