//! Determines where the mapping overrules the lock in the merge of attributes.
//!
//! ```text
//! mapping     attributes: {size: {required: true}}
//! locked      size: optional, list
//! inferred    size: required, set
//! merged      size: required, list        the mapping decides the presence, and the lock the rest
//! ```
//!
//! | Question | Module |
//! | --- | --- |
//! | Which decisions do the keys of one attribute make? | `decisions` |
//! | Does the mapping hide an attribute that only the lock has? | `hidden` |
//! | Which properties has a `from` or `to` moved to another attribute? | `moved` |
//! | Did an unchanged line mean something else when the lock was written? | `literal_lines` |

mod decisions;
mod hidden;
pub mod literal_lines;
mod moved;

pub use decisions::MappedDecisions;
pub use hidden::{Hidden, TypeMapping};
pub use moved::moved_properties;

use crate::lower::locked::entry::Changed;
use crate::model::Attribute;
use std::collections::BTreeSet;

/// What the mapping decides about the attributes of one type.
pub struct MappingControl<'a> {
    pub of_type: TypeMapping<'a>,
    /// The keys of the type's entry that have changed since the lock was written.
    pub changed: &'a Changed,
    /// The addresses that those keys decide. For a changed `id`, these are the old and the new id.
    pub decided: BTreeSet<String>,
    /// See [`moved_properties`].
    pub moved_properties: BTreeSet<String>,
    /// The locked addresses whose entries are applied after the merge, which therefore disregards their keys.
    pub deferred: BTreeSet<String>,
}

impl MappingControl<'_> {
    /// Whether a changed key, such as `variants`, may add, remove or reshape any attribute.
    pub fn reshapes_type(&self) -> bool {
        self.changed.reshapes()
    }

    /// Whether a changed key decides the attribute. The lock then keeps only its name, validators and sensitivity.
    pub fn decides(&self, address: &str) -> bool {
        self.reshapes_type() || self.decided.contains(address)
    }

    /// Whether a changed key decides the validators that relate attributes, such as `ConflictsWith`.
    pub fn decides_relations(&self) -> bool {
        self.reshapes_type() || self.changed.has("relations")
    }

    /// The decisions about the attribute at the locked `address` that the lock must not keep.
    pub fn decisions(
        &self,
        address: &str,
        locked: &Attribute,
        inferred: &Attribute,
    ) -> MappedDecisions {
        let mut mapped = MappedDecisions {
            list_or_set: self.changed.has("defaults.order"),
            presence: self.changed.has("defaults.server_defaults"),
            ..MappedDecisions::default()
        };
        if !self.deferred.contains(address) {
            mapped = mapped.or(MappedDecisions::of(locked, inferred));
        }
        if self.decides(address) {
            mapped = mapped.or(MappedDecisions::RESHAPED);
        }
        mapped
    }

    /// Whether an edit of the mapping may be the reason why inference lacks the `locked` attribute.
    pub fn explains_absence(&self, address: &str, locked: &Attribute) -> bool {
        let has_lost_its_entry = locked.is_mapped() && !self.deferred.contains(address);
        self.decides(address)
            || has_lost_its_entry
            || self.moved_properties.contains(&locked.request_property())
    }

    pub fn hidden(&self, address: &str) -> Hidden {
        self.of_type.hidden(address)
    }
}
