//! Merges the locked attributes of a type with the inferred ones, so that existing configurations keep working.
//!
//! ```text
//! locked                  inferred                 merged
//! tags: list              tags: set                tags: list               both have it: the lock decides
//! owner: optional         -                        owner: optional          retained, while the API takes it
//! -                       colour: optional         colour: optional         added
//! ```
//!
//! | Question | Modules |
//! | --- | --- |
//! | In which steps is one object merged? | `object` |
//! | Which locked and inferred attributes are the same property? | `matching`, `kinds` |
//! | What becomes of an attribute that both have? | `pair`, `validators` |
//! | Of one that only the lock has? | `retained` |
//! | Of one that only inference has? | `addition` |
//! | How does an attribute become safe to omit? | `omission` |
//! | Can a constant become an argument? | `constants` |
//! | Where does the mapping overrule the lock? | `mapping` |
//! | What is special about a `oneOf`? | `variants` |
//! | How is the outcome recorded? | `reasons`, `renames` |

mod addition;
mod constants;
mod kinds;
mod mapping;
mod matching;
mod object;
mod omission;
mod pair;
mod reasons;
mod renames;
mod retained;
mod validators;
mod variants;

pub use mapping::literal_lines::keep_in_resource as keep_literal_lines;
pub use mapping::{Hidden, MappingControl, TypeMapping, moved_properties};
pub use reasons::marked_as_kept;
pub use renames::Renames;
pub use validators::drop_new as drop_new_validators;

use self::object::Scope;
use super::place::Place;
use crate::model::{AttributeMap, Attributes};
use std::collections::BTreeSet;

/// Whether users configure the attributes, or only read them.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Usage {
    /// The attributes of a resource, an action or an ephemeral resource.
    Configured,
    /// The results of a data source.
    Read,
}

/// Everything besides the attributes themselves that the merge of one type depends on.
pub struct Merge<'a> {
    pub usage: Usage,
    pub mapping: MappingControl<'a>,
    pub requests: RequestNeeds,
    /// The addresses at which an earlier merge did not fit the document. Only their locked names are kept.
    pub misfits: &'a BTreeSet<String>,
    /// Whether the locked type has an update operation.
    pub had_update: bool,
    /// Whether the inferred type has one.
    pub has_update: bool,
}

/// What the requests of the merged type need of its attributes.
#[derive(Default)]
pub struct RequestNeeds {
    /// Locked addresses that must stay exactly as they are, because a locked request uses them.
    pub unchanged: BTreeSet<String>,
    /// Inferred addresses that are left out, because only discarded requests use them.
    pub unused: BTreeSet<String>,
    /// Inferred addresses that fill the path of the create, and so cannot be omitted.
    pub in_create_path: BTreeSet<String>,
}

impl Merge<'_> {
    /// Returns the merged attributes, and the inferred ones that have another name among them. `place` is the type's
    /// root object in the document.
    pub fn attributes(
        &self,
        locked: &AttributeMap,
        inferred: &Attributes,
        place: &Place<'_>,
    ) -> (Attributes, Renames) {
        let mut inferred = inferred.clone();
        mapping::literal_lines::keep(locked, &mut inferred);
        let mut renames = Renames::default();
        let merged = object::merge(self, locked, &inferred, &Scope::root(place), &mut renames);
        (merged, renames)
    }
}
