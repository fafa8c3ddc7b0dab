//! Keeps a salted digest of the value that each twin has last sent, in the private state. It serves three purposes:
//!
//! - A request that replaces the object may repeat a value that matches. Another value would change the secret although
//!   its version stays.
//! - A move from `password_wo` back to `password` with the same value is no change, and so replaces nothing.
//! - The entry shows that the server may have a write-only value, which reads must not bring into the state. So it
//!   stays when users remove the twin, until they configure `password` again.

use crate::private_state::Record;
use crate::value::{digest, untyped};
use std::collections::BTreeMap;
use tfsdk::{AttributePath, PrivateState, Value};

/// By the secret's address and its holder's path. An empty digest matches no value.
#[derive(Clone, Debug, Default)]
pub(super) struct Digests(BTreeMap<String, String>);

fn key(address: &str, holder: &AttributePath) -> String {
    format!("{address}@{holder}")
}

fn is_of(key: &str, address: &str) -> bool {
    key.split('@').next() == Some(address)
}

fn text(value: &Value) -> Option<String> {
    let is_given = !value.is_null() && value.is_wholly_known();
    Some(untyped::json(value).ok().filter(|_| is_given)?.to_string())
}

impl Digests {
    pub(super) fn load(private: &PrivateState) -> Self {
        Self(Record::load(private).twins)
    }

    pub(super) fn save(self, private: &mut PrivateState) {
        let loaded = Record::load(private);
        let record = Record {
            twins: self.0,
            ..loaded.clone()
        };
        record.save(&loaded, private);
    }

    pub(super) fn has_any(&self, address: &str) -> bool {
        self.0.keys().any(|key| is_of(key, address))
    }

    pub(super) fn get(&self, address: &str, holder: &AttributePath) -> Option<&String> {
        self.0.get(&key(address, holder))
    }

    pub(super) fn insert(&mut self, address: &str, holder: &AttributePath, digest: String) {
        self.0.insert(key(address, holder), digest);
    }
}

pub(super) fn of(value: &Value) -> String {
    let digest = text(value).and_then(|text| digest::of(&text));
    digest.unwrap_or_default()
}

pub(super) fn matches(digest: &str, value: &Value) -> bool {
    text(value).is_some_and(|text| digest::matches(digest, &text))
}
