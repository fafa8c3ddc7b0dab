//! The effects of the follow-up requests that switch a value.

use super::{Kind, Literal, Resource, Then, Validator};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use std::fmt;
use tfsdk_conventions::collections::IntoMap;

/// The value of an attribute before or after a switch.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Switched {
    /// A string, a number or a boolean, as Terraform has it.
    To(String),
    Null,
    /// The configured value, which the request sends.
    Configured,
}

/// The `sets` and `requires` of one follow-up request, by dotted address.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Switch {
    pub sets: BTreeMap<String, Switched>,
    /// The values of which each attribute must have one before the request.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub requires: BTreeMap<String, Vec<Switched>>,
}

impl Switched {
    pub fn constant(&self) -> Option<&str> {
        match self {
            Self::To(text) => Some(text),
            Self::Null | Self::Configured => None,
        }
    }
}

impl fmt::Display for Switched {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str(match self {
            Self::To(text) => text,
            Self::Null => "null",
            Self::Configured => "its configured value",
        })
    }
}

impl Switch {
    /// The attributes that it sets or requires.
    pub fn addresses(&self) -> impl Iterator<Item = &String> {
        self.sets.keys().chain(self.requires.keys())
    }

    /// Each required attribute with each of its allowed values.
    pub fn requirements(&self) -> impl Iterator<Item = (&String, &Switched)> {
        let all = self.requires.iter();
        all.flat_map(|(address, values)| values.iter().map(move |value| (address, value)))
    }

    pub fn renamed(&self, renamed: &dyn Fn(&str) -> String) -> Self {
        let Self { sets, requires } = self.clone();
        let (sets, requires) = (sets.into_iter(), requires.into_iter());
        Self {
            sets: sets.map(|(name, value)| (renamed(&name), value)).into_map(),
            requires: requires
                .map(|(name, values)| (renamed(&name), values))
                .into_map(),
        }
    }
}

/// "sets status to ACTIVE, and requires that status is PAUSED or STOPPED".
impl fmt::Display for Switch {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        let effects = self
            .sets
            .iter()
            .map(|(address, value)| format!("{address} to {value}"));
        write!(formatter, "sets {}", Vec::from_iter(effects).join(" and "))?;
        for (address, values) in &self.requires {
            let values = Vec::from_iter(values.iter().map(Switched::to_string)).join(" or ");
            write!(formatter, ", and requires that {address} is {values}")?;
        }
        Ok(())
    }
}

impl Resource {
    /// The requests with a declared effect, in their order.
    pub fn switches(&self) -> impl Iterator<Item = (&Then, &Switch)> + Clone {
        let requests = self.operations.then.iter();
        requests.filter_map(|then| Some((then, then.switch()?)))
    }

    /// The addresses that those set, once for each request.
    pub fn switched_addresses(&self) -> Vec<String> {
        let all = self.switches().flat_map(|(_, switch)| switch.sets.keys());
        all.cloned().collect()
    }

    /// The requests of a create or an update that switch the attribute at `address` or a part of it, with their effects.
    pub fn switches_at(&self, address: &str) -> Vec<(&Then, Switched)> {
        let (inside, mut found) = (format!("{address}."), Vec::new());
        for (then, switch) in self.switches() {
            if then.when.is_of_deletion() {
                continue;
            }
            for (own, effect) in &switch.sets {
                if own == address || own.starts_with(&inside) {
                    found.push((then, effect.clone()));
                }
            }
        }
        found
    }

    pub fn is_switched(&self, address: &str) -> bool {
        !self.switches_at(address).is_empty()
    }

    /// Limits each attribute that is only switched to constants to those, so that a test chooses values that it can reach.
    pub fn limited_to_switched_values(mut self) -> Self {
        for address in &self.switched_addresses() {
            let constants = self.switched_constants(address);
            let takes_any = self
                .switches_at(address)
                .iter()
                .any(|(_, effect)| *effect == Switched::Configured);
            let Some((attribute, first)) = self.attributes.find_mut(address).zip(constants.first())
            else {
                continue;
            };
            if takes_any {
                continue;
            }
            attribute.example = Some(match attribute.kind {
                // The test changes a boolean to its opposite.
                Kind::Boolean => Literal::Boolean(first != "true"),
                Kind::Integer | Kind::Number => Literal::Number(first.clone()),
                _ => Literal::String(first.clone()),
            });
            if attribute.kind != Kind::Boolean {
                attribute
                    .validators
                    .retain(|check| !matches!(check, Validator::OneOf(_)));
                attribute.validators.push(Validator::OneOf(constants));
            }
        }
        self
    }

    /// The constants to which a create or an update can switch the attribute at `address`, in the mapping's order.
    pub fn switched_constants(&self, address: &str) -> Vec<String> {
        let mut constants = Vec::new();
        for (_, effect) in self.switches_at(address) {
            if let Switched::To(text) = effect
                && !constants.contains(&text)
            {
                constants.push(text);
            }
        }
        constants
    }
}
