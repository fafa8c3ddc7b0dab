//! Reads from the mapping whether it hides an attribute or its value.
//!
//! Lowering applies the mapping only to inferred attributes. For one that only the lock has, the merge must look here.
//!
//! ```text
//! attributes: {fax: {ignore: true}}          Hidden::Attribute
//! attributes: {pin: {sensitive: true}}       Hidden::Value
//! ```

use crate::lower::overrides::renaming;
use crate::mapping::{AttributeMapping, Mapping, ResourceMapping};

/// What the mapping hides of an attribute, from the least to the most.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Hidden {
    Nothing,
    /// It is sensitive.
    Value,
    /// It is not in the schema, or its value is not read from responses.
    Attribute,
}

impl Hidden {
    fn by(settings: &AttributeMapping) -> Self {
        let is_unread = settings.write_only == Some(true) || settings.returned == Some(false);
        if settings.ignore || settings.hide || is_unread {
            Self::Attribute
        } else if settings.sensitive == Some(true) {
            Self::Value
        } else {
            Self::Nothing
        }
    }
}

/// The mapping, as it applies to one type.
#[derive(Clone, Copy)]
pub struct TypeMapping<'a> {
    pub mapping: &'a Mapping,
    pub entry: Option<&'a ResourceMapping>,
    /// The type's name without the provider's prefix.
    pub name: &'a str,
}

impl TypeMapping<'_> {
    /// The most that any entry or rule hides at `address`.
    pub fn hidden(self, address: &str) -> Hidden {
        self.hidden_by_entry(address)
            .max(self.hidden_by_rules(address))
    }

    /// Whether an entry or a rule without conditions names the attribute at `address`.
    pub fn has_line(self, address: &str) -> bool {
        let has_entry = self.entry.is_some_and(|entry| {
            let mut keys = entry.attributes.keys();
            keys.any(|key| renaming::followed(key, entry) == address)
        });
        let mut rules = self
            .mapping
            .rules
            .iter()
            .filter(|rule| rule.conditions.is_empty());
        has_entry
            || rules.any(|rule| rule.matches_resource(self.name) && rule.matches_attribute(address))
    }

    fn hidden_by_entry(self, address: &str) -> Hidden {
        let Some(entry) = self.entry else {
            return Hidden::Nothing;
        };
        let mut hidden = Hidden::Nothing;
        for (key, settings) in &entry.attributes {
            if renaming::followed(key, entry) == address {
                hidden = hidden.max(Hidden::by(settings));
            }
        }
        hidden
    }

    /// A rule applies settings to every attribute that its pattern matches, in any type.
    fn hidden_by_rules(self, address: &str) -> Hidden {
        // A data source may have the entry of a resource with another name.
        let entry_name = self.entry.map(|entry| entry.position.pointer.last());
        let mut hidden = Hidden::Nothing;
        for rule in &self.mapping.rules {
            // A rule's conditions (`where`) test a schema, and only inferred attributes have one. So such a rule is
            // skipped, unless it has `ignore`, which may be the reason why inference lacks the attribute.
            let can_apply = rule.conditions.is_empty() || rule.settings.ignore;
            let mut names = [Some(self.name), entry_name.as_deref()]
                .into_iter()
                .flatten();
            if can_apply
                && names.any(|name| rule.matches_resource(name))
                && rule.matches_attribute(address)
            {
                hidden = hidden.max(Hidden::by(&rule.settings));
            }
        }
        hidden
    }
}
