//! Keeps the live test from reaching somebody else's object through a key that the document does not name, and learns
//! from two objects of the run (*twins*) which arguments are no such key.
//!
//! ```text
//! POST /channels {"name": "tf-acc-xqzaaa", "type": "chat"}   201 {"id": 8}
//! POST /channels {"name": "tf-acc-xqzaab", "type": "chat"}   201 {"id": 9}, and 8 is as it was: `type` is no key
//! ```

use super::collision::{Collision, Create, KeyValues, foreign_values, key_values};
use super::creation::arguments;
use super::{Object, Server, Stage};
use crate::marks::{has_mark, is_marked};
use serde_json::Value as Json;
use std::collections::BTreeSet;
use tfsdk_rest::observe::HttpRequest;

/// What has become of two creates that differ only in their markers.
#[derive(Clone, Copy, PartialEq)]
pub enum Twins {
    Separate,
    /// The second has overwritten or returned the first object.
    Merged,
    /// The second was rejected, or no read shows the result.
    Unknown,
}

/// What the run has learnt about the possible keys of one type.
#[derive(Clone, Default)]
pub struct KeyEvidence {
    /// The arguments in which twins have agreed, so that they are no key.
    pub shared: BTreeSet<String>,
    /// The arguments that keep their default, because the test has no other value that the server takes.
    pub kept_defaults: BTreeSet<String>,
    /// The values that reads have shown of the run's new objects.
    pub created: Vec<KeyValues>,
    /// The same after an update. Only a type without a list needs them.
    pub updated: Vec<KeyValues>,
}

impl Server {
    /// A request for `object`, with the objects that were listed before its create.
    pub(super) fn as_create<'a>(&self, object: &'a Object, sent: &'a Json) -> Create<'a> {
        let (keys, listed) = (&object.possible_keys, object.existing_objects.as_ref());
        let existing = listed.map(|all| all.elements.as_slice());
        let is_argument = |name: &str| {
            let mut own = keys
                .iter()
                .filter(|key| key.attribute == name && !key.is_nested());
            own.any(|key| key.value(sent).is_some())
        };
        Create {
            keys,
            marker: &object.marker,
            sent,
            has_unique_name: object.name.is_some(),
            has_marked_name: object.name.is_some(),
            may_upsert: object.may_upsert,
            rejects_duplicates: object.rejects_duplicates,
            has_assigned_id: object.own_key().is_some_and(|key| !is_argument(key)),
            existing,
            theirs: foreign_values(keys, existing.unwrap_or_default(), &self.token),
            is_complete: listed.is_some_and(|all| all.is_complete),
            evidence: self.with_evidence(&object.type_name, |all| all.clone()),
        }
    }

    fn with_evidence<T>(&self, type_name: &str, work: impl FnOnce(&mut KeyEvidence) -> T) -> T {
        let all = &mut self.state().key_evidence;
        work(all.entry(type_name.to_owned()).or_default())
    }

    /// Notes the values with which a read has shown `object`.
    pub(super) fn note_key_values(&self, object: &Object, found: &Json) {
        let is_updated = object.history.accepted.is_some();
        let is_needed = match is_updated {
            true => object.existing_objects.is_none(),
            false => !object.history.has_seen(),
        };
        if !is_needed {
            return;
        }
        let values = key_values(&object.possible_keys, found);
        self.with_evidence(&object.type_name, |all| match is_updated {
            true if all.updated.contains(&values) => {}
            true => all.updated.push(values),
            false => all.created.push(values),
        });
    }

    /// Lets creates leave the argument at its default.
    pub fn keep_default(&self, type_name: &str, path: &str) {
        self.with_evidence(type_name, |all| all.kept_defaults.insert(path.to_owned()));
    }

    /// Returns the reason for the refusal.
    pub(super) fn note_collision(&self, collision: Collision) -> String {
        self.worker().collision.insert(collision).message.clone()
    }

    /// The arguments for whose values the latest write was not sent.
    pub fn colliding_arguments(&self) -> Vec<String> {
        let collision = self.worker().collision.clone();
        collision.map(|found| found.attributes).unwrap_or_default()
    }

    /// Takes the reason for which the latest write was not sent, if that is in its values.
    pub fn take_collision(&self) -> Option<Collision> {
        self.worker().collision.take()
    }

    /// Checks an update like a create if the type has a documented upsert, or if it is the create's request without an id.
    ///
    /// # Errors
    /// It has the key of somebody else's object.
    pub(super) fn check_update(&self, index: usize, request: &HttpRequest) -> Result<(), String> {
        let object = self.object(index);
        let is_create = object.create.matches(request).is_some();
        if !object.may_upsert && !is_create {
            return Ok(());
        }
        let sent = arguments(request);
        let mut routes = object
            .writes
            .iter()
            .filter(|route| route.matches(request).is_some());
        let has_id = routes.any(|route| !object.own_attributes(route).is_empty());
        if has_id && !object.may_upsert {
            return Ok(());
        }
        let verdict = self.as_create(&object, &sent).check_unique_values();
        verdict.map_err(|collision| self.note_collision(collision))
    }

    /// The arguments and values with which a write of this object might reach somebody else's.
    pub fn taken_values(&self, index: usize) -> Vec<(String, Json)> {
        let object = self.object(index);
        self.as_create(&object, &Json::Null).taken_values()
    }

    /// Reads both objects. If they are separate, the values that both creates have sent no longer count as a key.
    pub async fn compare_twins(&self, first: usize, second: usize) -> Twins {
        let [own, twin] = [first, second].map(|index| self.object(index));
        let (Some(created), Some(repeated)) = (&own.creation, &twin.creation) else {
            return Twins::Unknown;
        };
        if !repeated.is_success() {
            return Twins::Unknown;
        }
        if is_marked(&repeated.body, &own.marker) && !has_mark(&repeated.body, &twin.marker) {
            self.update(second, |object| object.stage = Stage::Gone);
            return Twins::Merged;
        }
        if !self.shows_marker(second).await {
            return Twins::Unknown;
        }
        if !self.shows_marker(first).await {
            return Twins::Merged;
        }
        let [sent, again] = [created, repeated].map(|one| arguments(&one.request));
        let keys = own.possible_keys.iter();
        let shared =
            keys.filter(|key| key.value(&sent).is_some() && key.value(&sent) == key.value(&again));
        let shared = shared.map(|key| key.attribute.clone()).collect();
        self.with_evidence(&own.type_name, |all| all.shared = shared);
        Twins::Separate
    }

    async fn shows_marker(&self, index: usize) -> bool {
        let found = self.look_up(index).await.found();
        found.is_some_and(|read| is_marked(&read, &self.marker(index)))
    }
}
