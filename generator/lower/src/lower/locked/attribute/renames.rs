//! Tracks the inferred attributes that get another name in the merge, and updates what refers to them by name.
//!
//! ```text
//! inferred:  title,  slug (ConflictsWith title)
//! merged:    label,  slug (ConflictsWith label)      the lock calls the property `title` "label"
//! ```

use crate::lower::schema::relations;
use crate::model::{AttributeMap, Operation, Validator};
use std::collections::BTreeMap;

/// The merged addresses by the inferred ones, where they differ.
#[derive(Default)]
pub struct Renames(BTreeMap<String, String>);

impl Renames {
    pub(super) fn insert(&mut self, inferred: String, merged: String) {
        self.0.insert(inferred, merged);
    }

    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// The merged address of the attribute at the `inferred` one, if that attribute itself was renamed.
    pub fn get(&self, inferred: &str) -> Option<&String> {
        self.0.get(inferred)
    }

    /// The merged address for any inferred one: `volume.size` for `disk.size`, if `disk` became `volume`.
    pub fn apply(&self, inferred: &str) -> String {
        if let Some(merged) = self.get(inferred) {
            return merged.clone();
        }
        match inferred.rsplit_once('.') {
            Some((parent, name)) => format!("{}.{name}", self.apply(parent)),
            None => inferred.to_owned(),
        }
    }

    /// Makes a request refer to its attributes by their merged addresses.
    pub fn apply_to(&self, call: &mut Operation) {
        call.rename_attributes(&|address| self.apply(address));
    }
}

/// Rewrites the names in the relations, such as `ConflictsWith`, that the `merged` members have from inference.
/// `merged_names` has the merged name for each inferred one.
pub fn in_relations(
    merged: &mut AttributeMap,
    inferred: &AttributeMap,
    merged_names: &BTreeMap<&str, String>,
) {
    let mut changed = Vec::from_iter(merged_names);
    changed.retain(|(from, to)| **from != to.as_str());
    if changed.is_empty() {
        return;
    }
    // Only these members have inferred names in their relations. One that only the lock has is left alone.
    let mut with_relations = AttributeMap::default();
    for (inferred_name, name) in merged_names {
        let validators = &inferred[*inferred_name].validators;
        if validators.iter().any(Validator::is_relation)
            && let Some(member) = merged.get(name)
        {
            with_relations.insert(name.clone(), member.clone());
        }
    }

    let mut rename = |from: &str, to: &str| {
        relations::follow(&mut with_relations, from, Some(to));
        relations::follow_value(&mut with_relations, from, Some(to));
    };
    // Two attributes may exchange their names, so each first gets a name that no attribute can have.
    let temporary = |name: &str| format!(" {name}");
    for (from, to) in &changed {
        rename(from, &temporary(to));
    }
    for (_, to) in &changed {
        rename(&temporary(to), to);
    }
    merged.extend(with_relations);
}
