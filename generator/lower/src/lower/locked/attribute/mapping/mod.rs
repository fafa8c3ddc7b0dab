//! Determines where the mapping overrules the lock in the merge of attributes.
//!
//! ```text
//! mapping     attributes: {size: {required: true}}
//! locked      size: optional, list
//! inferred    size: required, set
//! merged      size: required, list        the mapping decides the presence, and the lock the rest
//! ```
//!
//! The mapping does so in two ways. A key in an attribute's own entry takes single decisions, as above. An edit of the
//! type's entry *redefines* attributes, of which the lock then keeps only the name, validators and sensitivity: a new
//! `id` redefines the old and the new id, and a new `variants` redefines all.
//!
//! | Question | Module |
//! | --- | --- |
//! | Which decisions do the keys of one attribute make? | `decisions` |
//! | Does the mapping hide an attribute that only the lock has? | `hidden` |
//! | Which properties has a `from` or `to` moved to another attribute? | `moved` |
//! | How does a locked attribute that stays whole get its entry's settings? | `settings` |
//! | Did an unchanged line mean something else when the lock was written? | `literal_lines` |

mod decisions;
mod hidden;
pub mod literal_lines;
mod moved;
mod settings;

pub use decisions::MappedDecisions;
pub use hidden::{Hidden, TypeMapping};
pub use moved::moved_properties;
pub use settings::with_mapped_settings;

use crate::lower::locked::entry::Changed;
use crate::lower::locked::entry::Line;
use crate::mapping::keys::ResourceKey;
use crate::model::Attribute;
use std::collections::BTreeSet;

/// What the mapping decides about the attributes of one type.
pub struct MappingControl<'a> {
    pub of_type: TypeMapping<'a>,
    /// The keys of the type's entry that were added, edited or removed since the lock was written.
    pub edited_keys: &'a Changed,
    /// The addresses that those edits redefine one by one.
    pub redefined: BTreeSet<String>,
    /// The request properties that a `from` or `to` has moved to another attribute.
    pub moved_properties: BTreeSet<String>,
    /// The addresses whose entries inference has not seen, because they use a name that only the lock has: `title`,
    /// which inference calls `name`. `resource::deferred` applies them after the merge.
    pub pending_entries: BTreeSet<String>,
}

impl MappingControl<'_> {
    pub fn redefines_all(&self) -> bool {
        self.edited_keys.reshapes()
    }

    pub fn redefines(&self, address: &str) -> bool {
        self.redefines_all() || self.redefined.contains(address)
    }

    /// Whether an edit decides the validators that relate attributes, such as `ConflictsWith`.
    pub fn decides_relations(&self) -> bool {
        self.redefines_all() || self.edited_keys.has(ResourceKey::Relations)
    }

    /// The decisions about the attribute at the locked `address` that the lock must not keep.
    pub fn decisions(
        &self,
        address: &str,
        locked: &Attribute,
        inferred: &Attribute,
    ) -> MappedDecisions {
        // The mapping's `defaults` apply to every attribute.
        let mut decisions = MappedDecisions {
            list_or_set: self.edited_keys.has(Line::DefaultOrder),
            presence: self.edited_keys.has(Line::ServerDefaults),
            ..MappedDecisions::default()
        };
        // `inferred` lacks the keys of a pending entry, which would look as if the author had removed them.
        if !self.pending_entries.contains(address) {
            decisions = decisions.or(MappedDecisions::of(locked, inferred));
        }
        if self.redefines(address) {
            decisions = decisions.or(MappedDecisions::REDEFINED);
        }
        decisions
    }

    /// Whether an edit of the mapping may be why inference lacks the `locked` attribute, which is then dropped.
    pub fn explains_absence(&self, address: &str, locked: &Attribute) -> bool {
        if self.redefines(address) || self.moved_properties.contains(&locked.request_property()) {
            return true;
        }
        if self.pending_entries.contains(address) {
            return false;
        }
        // A mapping line such as `extra` shaped the locked attribute, so its absence suggests that the line is gone.
        // If the line is still there, only an earlier release has given it that effect.
        locked.is_mapped() && !self.of_type.has_line(address)
    }

    pub fn hidden(&self, address: &str) -> Hidden {
        self.of_type.hidden(address)
    }
}
