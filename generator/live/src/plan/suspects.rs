//! Records the values that the live test sends to each object. If one then cannot be deleted, the arguments that may
//! have caused that are not sent to further objects.

use super::TestPlan;
use super::probes::is_text;
use crate::body;
use serde_json::Value as Json;
use std::collections::{BTreeMap, BTreeSet};

/// The arguments that each object was sent after its first configuration, by the object's marker and the path.
#[derive(Default)]
pub struct Changes(BTreeMap<String, BTreeMap<String, Sample>>);

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Sample {
    /// Free text, which is to blame only if nothing else is.
    Text,
    /// Another value with the marker.
    Unique,
    /// A value such as `true`, which other types would be sent too.
    Common,
}

impl Changes {
    pub fn note(&mut self, test_plan: &TestPlan, marker: &str, path: &str, value: &Json) {
        let sample = match () {
            () if value.is_null() || test_plan.name.as_deref() == Some(path) => return,
            // The value may have the marker of an earlier object.
            () if !body::mentions(value, marker.get(..super::TOKEN_LENGTH).unwrap_or(marker)) => {
                Sample::Common
            }
            () if is_text(test_plan, path) => Sample::Text,
            () => Sample::Unique,
        };
        let own = self.0.entry(marker.to_owned()).or_default();
        let known = own.entry(path.to_owned()).or_insert(sample);
        *known = sample.max(*known);
    }

    /// The arguments that the object was sent after its first configuration.
    pub fn of_object(&self, marker: &str) -> Vec<String> {
        let changes = self.0.get(marker).into_iter();
        changes.flat_map(BTreeMap::keys).cloned().collect()
    }

    /// The arguments of `type_name` to leave out. `stuck` has the type and the marker of each undeletable object.
    ///
    /// Nothing shows which change was the cause; even a reverted one may be.
    pub fn suspects(&self, type_name: &str, stuck: &[(String, String)]) -> BTreeSet<String> {
        // If an unchanged object cannot be deleted either, no change is to blame.
        let is_general = |name: &String| {
            let mut alike = stuck.iter().filter(|(other, _)| other == name);
            alike.any(|(_, marker)| !self.0.contains_key(marker))
        };
        let mut paths = BTreeSet::new();
        for (name, marker) in stuck.iter().filter(|(name, _)| !is_general(name)) {
            let changes = &self.0[marker];
            let least = match () {
                () if name != type_name => Sample::Common,
                () if changes.values().all(|one| *one == Sample::Text) => Sample::Text,
                () => Sample::Unique,
            };
            let suspects = changes.iter().filter(|(_, one)| **one >= least);
            paths.extend(suspects.map(|(path, _)| path.clone()));
        }
        paths
    }
}
