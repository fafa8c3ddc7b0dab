//! Builds the validators of a flattened union, which is one object with the properties of all variants. They check that
//! the configured properties belong to one variant.

use super::by_presence::ByPresence;
use super::variant::Variant;
use crate::model::{AttributeMap, Kind, Literal, Presence, Validator};
use std::collections::{BTreeMap, BTreeSet};

/// How the variants are distinguished.
#[derive(Clone, Debug)]
pub enum Flat {
    ByValue(ByValue),
    ByPresence(ByPresence),
}

impl Flat {
    /// `None` if neither a discriminator nor a unique property distinguishes the variants.
    pub fn of(variants: &[Variant]) -> Option<Self> {
        let by_presence = || ByPresence::of(variants).map(Self::ByPresence);
        ByValue::of(variants)
            .map(Self::ByValue)
            .or_else(by_presence)
    }

    /// Adds the checks to the attributes of the object.
    pub fn check(&self, attributes: &mut AttributeMap) {
        match self {
            Self::ByValue(flat) => flat.check(attributes),
            Self::ByPresence(flat) => flat.check(attributes),
        }
    }
}

/// The properties of the variants, by discriminator value.
#[derive(Clone, Debug, Default)]
pub struct ByValue {
    /// The discriminator.
    property: String,
    values: Vec<String>,
    /// By property: the values with which it is allowed, and those with which it is required.
    allowed: BTreeMap<String, Vec<String>>,
    needed: BTreeMap<String, Vec<String>>,
}

impl ByValue {
    /// `None` if the variants have no common discriminator.
    fn of(variants: &[Variant]) -> Option<Self> {
        let mut flat = Self::default();
        for variant in variants {
            let tag = variant.tag.as_ref()?;
            if !flat.property.is_empty() && flat.property != tag.property {
                return None;
            }
            let value = match &tag.value {
                Literal::String(value) | Literal::Number(value) => value.clone(),
                Literal::Boolean(value) => value.to_string(),
                Literal::Json(_) => return None,
            };
            flat.property.clone_from(&tag.property);
            for property in variant.schema.properties() {
                let name = property.name.clone();
                flat.allowed
                    .entry(name.clone())
                    .or_default()
                    .push(value.clone());
                if property.required {
                    flat.needed.entry(name).or_default().push(value.clone());
                }
            }
            flat.values.push(value);
        }
        Some(flat)
    }

    /// Restricts the discriminator to its values, and allows or requires each property only with those of its variants.
    fn check(&self, attributes: &mut AttributeMap) {
        let found = attributes.iter().find(|(_, one)| one.wire == self.property);
        let Some((name, _)) = found else { return };
        let name = name.clone();
        let all: BTreeSet<&String> = self.values.iter().collect();
        for attribute in attributes.values_mut() {
            let configured = attribute.presence.is_argument();
            if !configured {
                continue;
            }
            if attribute.wire == self.property {
                let listed = |rule: &Validator| matches!(rule, Validator::OneOf(_));
                if attribute.kind == Kind::String && !attribute.validators.iter().any(listed) {
                    attribute
                        .validators
                        .push(Validator::OneOf(self.values.clone()));
                }
                continue;
            }
            let property = crate::lower::field::property_of(attribute);

            // Under `from`, only requests have the variant's name for it.
            let sent = || self.allowed.get(&attribute.request_path().join("/"));
            if let Some(values) = self.allowed.get(&property).or_else(sent)
                && values.iter().collect::<BTreeSet<_>>() != all
            {
                attribute.validators.push(Validator::OnlyWith {
                    attribute: name.clone(),
                    values: values.clone(),
                });
            }
            if attribute.presence != Presence::Required
                && let Some(values) = self.needed.get(&property)
            {
                attribute.validators.push(Validator::NeededWith {
                    attribute: name.clone(),
                    values: values.clone(),
                });
            }
        }
    }
}
