//! A drawn API for relays, and what its conversions mean. Nothing here runs jq.

use super::paths::{is_in_slot, last_name};
use crate::random::sweep::draw::Dice;
use base64::Engine;
use base64::prelude::BASE64_STANDARD;
use serde_json::{Value as Json, json};

/// Of a relay, and of a slot.
pub const SECRETS: [&str; 2] = ["password", "passphrase"];
/// The server has these in seconds, and chooses them if a request does not.
pub const DURATIONS: [&str; 3] = ["ttl", "grace", "delay"];
pub const MASK: &str = "********";

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Role {
    #[default]
    Object,
    Singleton,
    /// In the list of a hub, beside a relay of others.
    Element,
    /// An object whose `slots` have requests of their own.
    Parent,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Update {
    #[default]
    Put,
    Echo,
    Patch,
    MergePatch,
    JsonPatch,
}

/// Between minutes and seconds, and between a script and its Base64.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Conversion {
    #[default]
    None,
    Exact,
    /// `from` drops the seconds of a started minute.
    Rounding,
    /// `to` without `from`.
    OneWay,
}

/// Where the mapping has the conversion.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Level {
    #[default]
    Attribute,
    Resource,
    Operation,
}

/// An expression on the whole body of an update.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Rewrite {
    #[default]
    None,
    Envelope,
    OntoCurrent,
    /// The server accepts only the next revision.
    NextRevision,
}

/// How responses show a secret.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Secrets {
    #[default]
    Masked,
    Omitted,
    Returned,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Feature {
    /// The server takes secrets in Base64.
    EncodedSecrets,
    /// A write that omits a secret does not erase it.
    KeepsSecrets,
    /// The server has `filters` as one string.
    JoinedFilters,
    /// An update returns 204.
    NoContent,
    /// The parent's create and update take the slots.
    SlotsInBody,
    /// A slot is updated by `PUT`.
    FullSlots,
    /// `own: listed`
    SharedSlots,
    /// A `PATCH` that omits `filters` empties them. Every other server is honest.
    ResetsFilters,
    /// The mapping has the safeguard `unmanaged_values`. Only written scripts have this.
    Safeguarded,
    /// The expression sends the slots of `$current`, although their secrets are masked. Only written scripts have this.
    SlotsFromCurrent,
}

#[derive(Clone, Debug, Default)]
pub struct Shape {
    pub role: Role,
    pub update: Update,
    pub conversion: Conversion,
    pub level: Level,
    pub rewrite: Rewrite,
    pub secrets: Secrets,
    pub features: Vec<Feature>,
}

pub fn is_secret(path: &str) -> bool {
    SECRETS.contains(&last_name(path))
}

pub fn is_duration(path: &str) -> bool {
    DURATIONS.contains(&last_name(path))
}

impl Shape {
    pub fn new(role: Role, dice: &mut Dice) -> Self {
        loop {
            let shape = Self::any(role, dice);
            if shape.is_valid() {
                return shape;
            }
        }
    }

    fn any(role: Role, dice: &mut Dice) -> Self {
        use Conversion::{Exact, OneWay, Rounding};
        use Feature::*;
        use Rewrite::{Envelope, NextRevision, OntoCurrent};
        use Update::*;
        let mut features = vec![EncodedSecrets, KeepsSecrets, JoinedFilters, NoContent];
        if role == Role::Parent {
            features.extend([SlotsInBody, FullSlots, SharedSlots]);
        }
        features.retain(|feature| dice.chance(if *feature == SlotsInBody { 60 } else { 30 }));
        Self {
            role,
            update: dice.pick(&[Put, Put, Echo, Patch, Patch, MergePatch, JsonPatch]),
            conversion: dice.pick(&[Conversion::None, Exact, Rounding, OneWay]),
            level: dice.weighted(&[
                (Level::Attribute, 2),
                (Level::Resource, 1),
                (Level::Operation, 1),
            ]),
            rewrite: dice.weighted(&[
                (Rewrite::None, 4),
                (Envelope, 1),
                (OntoCurrent, 2),
                (NextRevision, 1),
            ]),
            secrets: dice.weighted(&[
                (Secrets::Masked, 3),
                (Secrets::Omitted, 2),
                (Secrets::Returned, 1),
            ]),
            features,
        }
    }

    fn is_valid(&self) -> bool {
        let is_by_attribute = self.level == Level::Attribute;
        let has_from = matches!(self.conversion, Conversion::Exact | Conversion::Rounding);
        let changes_operations = self.level == Level::Operation || self.rewrite != Rewrite::None;
        let suits_update = match self.update {
            Update::Put => true,
            Update::JsonPatch => is_by_attribute && !changes_operations,
            _ => self.rewrite != Rewrite::OntoCurrent,
        };
        let suits_role = match self.role {
            Role::Element => {
                !changes_operations && matches!(self.update, Update::Put | Update::Patch)
            }
            Role::Singleton => self.update != Update::JsonPatch,
            Role::Object | Role::Parent => true,
        };
        (is_by_attribute || has_from) && suits_update && suits_role
    }

    pub fn has(&self, feature: Feature) -> bool {
        self.features.contains(&feature)
    }

    pub fn is_full(&self) -> bool {
        matches!(self.update, Update::Put | Update::Echo)
    }

    /// Whether the change of another value may take a request that replaces the object around this secret.
    pub fn replaces_secret(&self, path: &str) -> bool {
        if is_in_slot(path) {
            self.has(Feature::FullSlots) || self.has(Feature::SlotsInBody) && self.is_full()
        } else {
            self.is_full() || self.role == Role::Element
        }
    }

    fn is_converted(&self, path: &str) -> bool {
        let is_reached = self.level == Level::Attribute || !is_in_slot(path);
        self.conversion != Conversion::None && is_reached
    }

    /// The seconds beyond a whole minute in the durations that Terraform has not set.
    pub fn odd_seconds(&self) -> u64 {
        match self.conversion {
            Conversion::Rounding => 45,
            _ => 0,
        }
    }

    pub fn default_duration(&self) -> Json {
        json!(300 + self.odd_seconds())
    }

    /// What the server must store for a configured value.
    pub fn encoded(&self, path: &str, value: &Json) -> Json {
        let is_base64 = last_name(path) == "script" && self.is_converted(path)
            || is_secret(path) && self.has(Feature::EncodedSecrets);
        match value {
            Json::Number(minutes) if is_duration(path) && self.is_converted(path) => {
                json!(minutes.as_u64().unwrap() * 60)
            }
            Json::String(text) if is_base64 => json!(BASE64_STANDARD.encode(text)),
            Json::Array(filters) if self.has(Feature::JoinedFilters) => {
                json!(Vec::from_iter(filters.iter().filter_map(Json::as_str)).join(","))
            }
            _ => value.clone(),
        }
    }

    /// Whether a plan would show the server's value as `shown`, if it is not configured.
    pub fn reads_as(&self, path: &str, stored: &Json, shown: &Json) -> bool {
        let has_from = self.is_converted(path) && self.conversion != Conversion::OneWay;
        match stored.as_u64() {
            Some(seconds) if is_duration(path) && has_from => *shown == seconds / 60,
            Some(_) => stored == shown,
            None => *stored == self.encoded(path, shown),
        }
    }
}
