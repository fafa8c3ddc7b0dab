//! Determines from the changed keys of a type's entry which parts of the type the lock must leave to the mapping.
//!
//! | Changed key | The lock does not keep |
//! | --- | --- |
//! | `update` | The parameters and envelopes of the update |
//! | `unwrap` | Those of any request |
//! | `variants` | The requests, or the types and presence of attributes |

use crate::lower::locked::role::{self, Role};
use std::collections::BTreeSet;

/// The keys that may add, remove or reshape any attribute. `further reads` stands for a list of operations under a key
/// such as `read`, and `templates` for the entry's body templates.
const RESHAPING: [&str; 6] = [
    "element",
    "etag",
    "extensions",
    "further reads",
    "templates",
    "variants",
];

/// The keys that apply to every request of a type. `shared parameters` stands for the mapping's top-level `parameters`
/// and the provider's query parameters and headers.
const REQUEST_KEYS: [&str; 5] = [
    "defaults.unwrap",
    "parameters",
    "shared parameters",
    "undocumented",
    "unwrap",
];

/// The keys that are new, edited or removed, by the names that [`super::Digests`] gives them.
#[derive(Debug, Default)]
pub struct Changed(pub(super) BTreeSet<String>);

impl Changed {
    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    pub fn has(&self, key: &str) -> bool {
        self.0.contains(key)
    }

    pub fn has_any(&self, keys: &[&str]) -> bool {
        keys.iter().any(|key| self.has(key))
    }

    /// Treats `key` as changed, so that the lock keeps none of its decisions.
    pub fn insert(&mut self, key: &str) {
        self.0.insert(key.to_owned());
    }

    pub fn reshapes(&self) -> bool {
        self.has_any(&RESHAPING)
    }

    pub fn affects_request(&self, role: Role) -> bool {
        self.reshapes() || self.has_any(&REQUEST_KEYS) || self.has(role::mapping_key(role))
    }

    pub fn affects_follow_ups(&self) -> bool {
        self.has_any(&["then", "members"])
    }
}
