//! Keeps the live test from reaching somebody else's object through a key that the document does not name, and learns
//! from two objects of the run (*twins*) which arguments are no such key.
//!
//! ```text
//! POST /channels {"name": "tf-acc-xqzaaa", "type": "chat"}   201 {"id": 8}
//! POST /channels {"name": "tf-acc-xqzaab", "type": "chat"}   201 {"id": 9}, and 8 is as it was: `type` is no key
//! ```

use super::collision::{Collision, Create};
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

impl Server {
    /// A request for `object`, with the objects that were listed before its create.
    pub(super) fn as_create<'a>(
        &'a self,
        object: &'a Object,
        sent: &'a Json,
        shared: &'a BTreeSet<String>,
    ) -> Create<'a> {
        let listed = object.existing_objects.as_ref();
        let is_argument = |name: &str| {
            object
                .possible_keys
                .iter()
                .any(|key| key.attribute == name && key.value(sent).is_some())
        };
        Create {
            keys: &object.possible_keys,
            marker: &object.marker,
            token: &self.token,
            sent,
            has_unique_name: object.name.is_some(),
            may_upsert: object.may_upsert,
            has_assigned_id: object.own_key().is_some_and(|key| !is_argument(key)),
            existing: listed.map(|all| all.elements.as_slice()),
            is_complete: listed.is_some_and(|all| all.is_complete),
            shared,
        }
    }

    pub(super) fn shared_values(&self, object: &Object) -> BTreeSet<String> {
        let state = self.state();
        state
            .shared_values
            .get(&object.type_name)
            .cloned()
            .unwrap_or_default()
    }

    /// Returns the reason for the refusal.
    pub(super) fn note_collision(&self, collision: Collision) -> String {
        self.worker().collision = Some(collision.attributes);
        collision.message
    }

    /// Takes the arguments for whose values the latest write was not sent.
    pub fn take_collision(&self) -> Option<Vec<String>> {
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
        let (sent, shared) = (arguments(request), self.shared_values(&object));
        let mut routes = object
            .writes
            .iter()
            .filter(|route| route.matches(request).is_some());
        let has_id = routes.any(|route| !object.own_attributes(route).is_empty());
        if has_id && !object.may_upsert {
            return Ok(());
        }
        let verdict = self
            .as_create(&object, &sent, &shared)
            .check_unique_values();
        verdict.map_err(|collision| self.note_collision(collision))
    }

    /// The arguments and values with which a write of this object might reach somebody else's.
    pub fn taken_values(&self, index: usize) -> Vec<(String, Json)> {
        let object = self.object(index);
        let shared = self.shared_values(&object);
        self.as_create(&object, &Json::Null, &shared).taken_values()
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
        self.state().shared_values.insert(own.type_name, shared);
        Twins::Separate
    }

    async fn shows_marker(&self, index: usize) -> bool {
        let found = self.look_up(index).await.found();
        found.is_some_and(|read| is_marked(&read, &self.marker(index)))
    }
}
