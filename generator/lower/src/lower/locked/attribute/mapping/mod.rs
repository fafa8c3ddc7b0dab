//! Determines where the mapping overrules the lock in the merge of attributes.
//!
//! ```text
//! mapping     attributes: {size: {required: true}}
//! locked      size: optional, list
//! inferred    size: required, set
//! merged      size: required, list        the mapping decides the presence, and the lock the rest
//! ```
//!
//! Two kinds of key overrule it: those in an attribute's own entry, as above, and those of the type's entry that have
//! changed since the lock was written, such as a new `id` or `variants`.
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
use crate::model::Attribute;
use std::collections::BTreeSet;

/// What the mapping decides about the attributes of one type.
pub struct MappingControl<'a> {
    pub of_type: TypeMapping<'a>,
    /// The keys of the type's entry that have changed since the lock was written.
    pub changed: &'a Changed,
    /// The addresses that those keys affect. For a changed `id`, these are the old and the new id.
    pub affected: BTreeSet<String>,
    /// The request properties that a `from` or `to` has moved to another attribute.
    pub moved_properties: BTreeSet<String>,
    /// The addresses whose entries name an attribute by a name that only the lock has, such as `title` after inference
    /// has come to call it `name`. Lowering cannot apply these entries, so `resource::deferred` does after the merge.
    pub deferred: BTreeSet<String>,
}

impl MappingControl<'_> {
    /// Whether a changed key, such as `variants`, may add, remove or reshape any attribute.
    pub fn reshapes_type(&self) -> bool {
        self.changed.reshapes()
    }

    /// Whether a changed key of the type affects the attribute. The lock then keeps only its name, validators and
    /// sensitivity.
    pub fn is_affected(&self, address: &str) -> bool {
        self.reshapes_type() || self.affected.contains(address)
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
        // The mapping's `defaults` apply to every attribute.
        let mut mapped = MappedDecisions {
            list_or_set: self.changed.has("defaults.order"),
            presence: self.changed.has("defaults.server_defaults"),
            ..MappedDecisions::default()
        };
        // `inferred` lacks the keys of a deferred entry, which would look as if the author had removed them.
        if !self.deferred.contains(address) {
            mapped = mapped.or(MappedDecisions::of(locked, inferred));
        }
        if self.is_affected(address) {
            mapped = mapped.or(MappedDecisions::RESHAPED);
        }
        mapped
    }

    /// Whether an edit of the mapping may be the reason why inference lacks the `locked` attribute. The lock then does
    /// not retain it.
    pub fn explains_absence(&self, address: &str, locked: &Attribute) -> bool {
        // The mapping had a part in the locked attribute, as with `extra`, and a line that still gave it would have
        // given an inferred one. Only a deferred entry cannot, because lowering has not seen it.
        let came_from_mapping = locked.is_mapped() && !self.deferred.contains(address);
        let has_moved = self.moved_properties.contains(&locked.request_property());
        self.is_affected(address) || came_from_mapping || has_moved
    }

    pub fn hidden(&self, address: &str) -> Hidden {
        self.of_type.hidden(address)
    }
}
