//! Proposes `read: never` for an argument that the server accepts and no response has. The provider then keeps the
//! configured value and cannot see drift, so every other explanation is ruled out first.
//!
//! ```text
//! POST {"name": "a", "reason": "second xqza"}   GET {"name": "a"}   reason: {read: never}
//! ```

use crate::fix::derive::evidence::{Sighting, is_returned_elsewhere};
use crate::fix::derive::{Facts, Fix};
use crate::plan::is_stated;
use crate::table::Write;
use gen_model::model::{Kind, Presence};

/// `seen` is an argument whose value was absent from the read.
pub fn unreturned(facts: &Facts, seen: &Sighting) -> Option<Fix> {
    let (path, attribute) = (&seen.path, seen.attribute);
    let is_plainly_read =
        attribute.is_readable() && !attribute.sensitive && !is_stated(attribute, &["from"]);
    if !is_plainly_read
        || matches!(attribute.kind, Kind::Object(_))
        || identifies_object(facts, path)
    {
        return None;
    }
    if !was_in_accepted_create(facts, path) || !is_surely_valid(facts, seen) {
        return None;
    }
    let is_returned_on_request = facts.table.selection.paths.contains(path);
    if is_returned_on_request || is_returned_elsewhere(facts, path) {
        return None;
    }
    Some(seen.fix(
        "read",
        "never",
        "the server has accepted the value, and no read has returned it",
    ))
}

/// Whether the argument is part of the import ID, or names the parent.
fn identifies_object(facts: &Facts, path: &String) -> bool {
    let reference = facts.test_plan.references.get(path);
    facts.resource.import.contains(path) || reference.is_some_and(|reference| reference.is_parent)
}

fn was_in_accepted_create(facts: &Facts, path: &str) -> bool {
    let create = facts
        .table
        .arguments
        .get(path)
        .and_then(|argument| argument.create.as_ref());
    facts.is_configured(path) || matches!(create, Some(Write::Accepted { .. }))
}

/// Any other test value may have been dropped as invalid, or because another argument was missing.
fn is_surely_valid(facts: &Facts, seen: &Sighting) -> bool {
    let is_required =
        seen.attribute.presence == Presence::Required || facts.table.demanded.contains(&seen.path);
    let is_free_text = seen.value.as_str().is_some_and(|text| text.contains(' '));
    is_required || is_free_text || facts.test_plan.is_overridden(&seen.path)
}
