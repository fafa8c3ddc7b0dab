//! The effects of the follow-up requests that switch a value, which a resource's reasons store.

use super::{Fact, Kind, Literal, Reason, Resource, Then, Validator};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use std::fmt;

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
#[non_exhaustive]
pub struct Switch {
    /// The index of the request in `then`.
    pub then: usize,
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

    pub fn renamed(self, renamed: &dyn Fn(&str) -> String) -> Self {
        let (sets, requires) = (self.sets.into_iter(), self.requires.into_iter());
        Self {
            then: self.then,
            sets: sets.map(|(name, value)| (renamed(&name), value)).collect(),
            requires: requires
                .map(|(name, values)| (renamed(&name), values))
                .collect(),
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

#[doc(hidden)]
impl Resource {
    pub fn switches(&self) -> Vec<Switch> {
        Reason::all(&self.reasons).collect()
    }

    pub fn set_switches(&mut self, switches: impl IntoIterator<Item = Switch>) {
        self.reasons.retain(|reason| !reason.is(Fact::Switch));
        let reasons = switches.into_iter().map(Reason::of);
        self.reasons.extend(reasons);
    }

    pub fn rename_switched(&mut self, renamed: &dyn Fn(&str) -> String) {
        let switches = self.switches().into_iter();
        self.set_switches(switches.map(|switch| switch.renamed(renamed)));
    }

    /// The effect of `then`, which is borrowed from this resource.
    pub fn switch_of(&self, then: &Then) -> Option<Switch> {
        let mut requests = self.operations.then.iter();
        let index = requests.position(|other| std::ptr::eq(other, then))?;
        self.switches()
            .into_iter()
            .find(|switch| switch.then == index)
    }

    /// The requests of a create or an update that switch the attribute at `address` or a part of it, with their effects.
    pub fn switches_at(&self, address: &str) -> Vec<(&Then, Switched)> {
        let (inside, mut found) = (format!("{address}."), Vec::new());
        for switch in self.switches() {
            let request = self.operations.then.get(switch.then);
            let Some(then) = request.filter(|then| !then.when.is_of_deletion()) else {
                continue;
            };
            for (own, effect) in switch.sets {
                if own == address || own.starts_with(&inside) {
                    found.push((then, effect));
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
        for address in self.switches().iter().flat_map(|switch| switch.sets.keys()) {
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
