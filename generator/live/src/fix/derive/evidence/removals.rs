//! Finds out which requests clear an argument, from the reads after each attempt.
//!
//! ```text
//! PATCH {"note": ""}     GET {"note": "xqza"}   Removal::Empty does not work
//! PATCH {"note": null}   GET {}                 Removal::Null works
//! ```

use super::sighting;
use crate::fix::derive::Facts;
use crate::table::trace::select;
use crate::table::{Removal, Style};
use serde_json::Value as Json;
use std::collections::BTreeSet;

/// The removal that the provider tries first with the current model; `None` if it keeps the value.
pub fn usual_removal(facts: &Facts, path: &str) -> Option<Removal> {
    let update = facts.resource.operations.update.as_ref();
    Removal::usual(facts.test_plan, path, update.and_then(Style::of))
}

/// The removals after which the argument was as in a new object; `None` if none was tried.
pub fn working_removals(facts: &Facts, path: &str) -> Option<BTreeSet<Removal>> {
    let argument = facts.table.arguments.get(path)?;
    if argument.removals.is_empty() {
        return None;
    }
    let trace = sighting(facts, path)?.trace;
    let keys = trace.keys()?;
    let (before_test_value, _) = argument.update.as_ref()?.reads()?;
    // If the first object had the argument, its value without one is unknown. A name counts as removed once it is empty.
    let initial = if facts.test_plan.name.as_deref() == Some(path) {
        Some(Json::Null)
    } else {
        (!facts.is_configured(path)).then(|| select(before_test_value, keys))
    };
    let attribute = facts.attribute(path)?;
    let mut working = BTreeSet::new();
    for (removal, write) in &argument.removals {
        // Clearing a map or a free-form object may leave its keys.
        let leaves_keys = argument.keeps_keys(attribute, keys, write);
        if write.restores(keys, initial.as_ref()) && !leaves_keys {
            working.insert(*removal);
        }
    }
    Some(working)
}
