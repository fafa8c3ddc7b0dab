//! Derives from an attribute's mapping keys which decisions about it belong to the mapping. The lock keeps none of those.
//!
//! A key counts if the mapping has it, and also if it had it when the lock was written: removing a line must undo it.
//!
//! ```text
//! keys in the lock      keys in the mapping      the mapping decides
//! (none)                rename                   name
//! validate              (none)                   validators
//! (none)                sensitive                sensitivity, presence
//! ```

use crate::lower::decided;
use crate::mapping::keys::{AttributeKey, BlockKey, SettingsKey};
use crate::model::data::VendorExtension;
use crate::model::{Attribute, Fact, Presence, Reason};
use std::collections::BTreeSet;

/// For each decision about an attribute, whether the mapping makes it.
#[derive(Clone, Copy, Default, PartialEq, Eq)]
pub struct MappedDecisions {
    pub name: bool,
    /// The type.
    pub kind: bool,
    pub list_or_set: bool,
    /// The set of nested attributes, and every decision about them.
    pub members: bool,
    /// The property path in requests and responses, and which of them have it.
    pub location: bool,
    /// Required, optional or computed, with the default and the plan rule.
    pub presence: bool,
    pub replacement: bool,
    pub sensitivity: bool,
    /// How a configured value is compared with the server's, such as ignoring case.
    pub equality: bool,
    pub validators: bool,
}

impl MappedDecisions {
    /// The decisions that the lock loses when an edit of the type's entry, such as a new `variants`, redefines the attribute.
    pub const REDEFINED: Self = Self {
        name: false,
        kind: true,
        list_or_set: true,
        members: false,
        location: true,
        presence: true,
        replacement: true,
        sensitivity: false,
        equality: true,
        validators: false,
    };

    const ALL: Self = Self {
        name: true,
        members: true,
        sensitivity: true,
        validators: true,
        ..Self::REDEFINED
    };

    /// The decisions that the keys of the two attributes make.
    pub fn of(locked: &Attribute, inferred: &Attribute) -> Self {
        if has_other_origin(locked, inferred) {
            return Self::ALL;
        }
        let locked_keys = BTreeSet::from_iter(locked.mapped_keys());
        let current_keys = BTreeSet::from_iter(inferred.mapped_keys());
        let mut mapped = Self::of_keys(locked_keys.union(&current_keys));
        // Inference derives the presence from these, so adding or removing such a key may change it too.
        let edited = Self::of_keys(locked_keys.symmetric_difference(&current_keys));
        mapped.presence |= edited.kind || edited.replacement || edited.sensitivity;
        mapped
    }

    fn of_keys<'k>(keys: impl Iterator<Item = &'k &'k str>) -> Self {
        keys.map(|key| Self::of_key(key))
            .fold(Self::default(), Self::or)
    }

    /// The decisions that one key of an attribute's entry makes.
    fn of_key(name: &str) -> Self {
        let own = AttributeKey::named(name).map(Self::of_attribute_key);
        let setting = || SettingsKey::named(name).map(Self::of_setting);
        // A lock may have a key that no longer exists.
        own.or_else(setting).unwrap_or(Self::ALL)
    }

    fn of_attribute_key(key: AttributeKey) -> Self {
        use AttributeKey as Key;
        let mut mapped = Self::default();
        match key {
            // These change none of the decisions, or are handled elsewhere.
            Key::Block | Key::Inferred | Key::KeptBy | Key::Reference => {}
            Key::Rename => mapped.name = true,
            // Another property may have another type.
            Key::From | Key::To => (mapped.location, mapped.kind) = (true, true),
            Key::As => (mapped.kind, mapped.validators, mapped.equality) = (true, true, true),
            Key::Own => (mapped.list_or_set, mapped.equality) = (true, true),
            Key::RenameFrom
            | Key::Extra
            | Key::Undocumented
            | Key::Version
            | Key::Variants
            | Key::MaxDepth => mapped = Self::ALL,
        }
        mapped
    }

    fn of_setting(key: SettingsKey) -> Self {
        use SettingsKey as Key;
        let mut mapped = Self::default();
        match key {
            Key::Description | Key::Deprecated | Key::Example | Key::Ignore => {}
            Key::Read => (mapped.location, mapped.presence) = (true, true),
            Key::Type => (mapped.kind, mapped.equality) = (true, true),
            Key::Order => (mapped.list_or_set, mapped.equality) = (true, true),
            Key::Required
            | Key::Optional
            | Key::Default
            | Key::Clear
            | Key::Stable
            | Key::Volatile => mapped.presence = true,
            Key::Computed => (mapped.presence, mapped.replacement) = (true, true),
            Key::Replace => mapped.replacement = true,
            Key::Sensitive => mapped.sensitivity = true,
            Key::Equal => mapped.equality = true,
            Key::Validate => mapped.validators = true,
            Key::Const | Key::Hide | Key::WriteOnly => mapped = Self::ALL,
        }
        mapped
    }

    /// The decisions that either has.
    pub fn or(self, other: Self) -> Self {
        Self {
            name: self.name || other.name,
            kind: self.kind || other.kind,
            list_or_set: self.list_or_set || other.list_or_set,
            members: self.members || other.members,
            location: self.location || other.location,
            presence: self.presence || other.presence,
            replacement: self.replacement || other.replacement,
            sensitivity: self.sensitivity || other.sensitivity,
            equality: self.equality || other.equality,
            validators: self.validators || other.validators,
        }
    }

    pub fn has_any(self) -> bool {
        self != Self::default()
    }

    /// The decisions that the members of an object inherit from these decisions about it. If the mapping makes an
    /// object computed, or stops doing so, that applies to all its members.
    pub fn for_members(self, locked: &Attribute, inferred: &Attribute) -> Self {
        let is_either_computed = [locked.presence, inferred.presence].contains(&Presence::Computed);
        let is_inherited = self.presence && is_either_computed;
        Self {
            presence: is_inherited,
            replacement: is_inherited,
            validators: is_inherited,
            ..Self::default()
        }
    }
}

/// Whether the two may have been lowered from different schemas or by different rules, so that any decision may differ.
fn has_other_origin(locked: &Attribute, inferred: &Attribute) -> bool {
    // A vendor extension that was added or removed is a change of the API.
    let has_other_extensions = !extension_reasons(locked).eq(extension_reasons(inferred));
    // `inferred` decides whether the field conventions apply. A new `keep` ends what an earlier release did without it.
    let has_other_conventions = decided::is_undone(locked) != decided::is_undone(inferred)
        || inferred.is(Fact::KeepsInferred) && !locked.is(Fact::KeepsInferred);
    // The mapping has supplied the schema, or has turned an object into its id.
    let has_mapped_schema = |attribute: &Attribute| {
        attribute.is(Fact::MappedSchema) || attribute.is(Fact::MappedReference)
    };
    has_other_extensions
        || has_other_conventions
        || has_mapped_schema(locked)
        || has_mapped_schema(inferred)
}

fn extension_reasons(attribute: &Attribute) -> impl Iterator<Item = &Reason> {
    let reasons = attribute.reasons.iter();
    reasons.filter(|reason| reason.get::<VendorExtension<'_>>().is_some())
}
