//! Finds the arguments whose values only the server sets, such as counters, and proposes `computed` for them.
//!
//! ```text
//! GET {"revision": 1}   PATCH {"note": "xqza"}   GET {"revision": 2}
//!                       PATCH {"revision": 9}    GET {"revision": 3}   revision: {computed: true, volatile: true}
//! ```

use crate::fix::derive::evidence::{
    differs_between_objects, in_update, is_stored_by_create, side_effects,
};
use crate::fix::derive::proposal::clearing_keys;
use crate::fix::derive::{Facts, Fix};
use crate::plan::{TestPlan, candidates, is_stated};
use crate::table::trace::Trace;
use crate::table::{Argument, Table, Write};
use gen_lower::report::Analysis;
use gen_model::model::{Kind, Sent};
use serde_json::Value as Json;

pub struct Counter {
    pub fix: Fix,
    /// Why a user might still be able to set the value.
    pub doubt: Option<&'static str>,
}

/// The arguments that no write has stored, and that differ between objects or grow with each write.
pub fn counters(table: &Table, analysis: &Analysis, test_plan: &TestPlan) -> Vec<Counter> {
    let facts = Facts::new(table, analysis, test_plan);
    candidates(test_plan)
        .iter()
        .filter_map(|path| counter(&facts, path))
        .collect()
}

/// The sign that the server chooses a value.
#[derive(Clone, Copy, PartialEq)]
enum Pattern {
    GrowsWithWrites,
    DiffersBetweenObjects,
}

fn counter(facts: &Facts, path: &str) -> Option<Counter> {
    let attribute = facts.attribute(path)?;
    let initial = facts.value_in(facts.table.first_read()?, path);
    let can_count = matches!(attribute.kind, Kind::Integer | Kind::Number | Kind::String)
        && !attribute.sensitive;
    // A value with the run's token comes from one of the test's own values.
    let is_filled_in =
        !facts.is_configured(path) && !initial.is_null() && !facts.has_token(&initial);
    // A key such as `default` or `computed` in the user's mapping has already decided who sets the value.
    if !can_count || !is_filled_in || is_stated(attribute, &clearing_keys()) {
        return None;
    }
    let pattern = if grows_with_each_write(facts, path) {
        Pattern::GrowsWithWrites
    } else if differs_between_objects(facts, path) {
        Pattern::DiffersBetweenObjects
    } else {
        return None;
    };
    let evidence = match pattern {
        Pattern::GrowsWithWrites => "no write has stored it, and it grows with each write",
        Pattern::DiffersBetweenObjects => "no write has stored it, and it differs between objects",
    };
    let doubt = match facts.table.arguments.get(path) {
        Some(argument) if is_settable(facts, path, argument, pattern) => return None,
        Some(argument) => doubt(facts, path, argument, pattern),
        None => Some("the test had no value to send"),
    };
    let mut fix = Fix::attribute(path, "computed", true, evidence);
    let changes_with_other_arguments = side_effects(facts).contains(path);
    if changes_with_other_arguments && !is_stated(attribute, &["volatile", "stable"]) {
        fix = fix.and(&["attributes", path, "volatile"], true);
    }
    Some(Counter { fix, doubt })
}

fn grows_with_each_write(facts: &Facts, path: &str) -> bool {
    let updates = facts.table.arguments.values().flat_map(Argument::updates);
    let mut changes = Vec::from_iter(updates.filter_map(Write::reads));
    changes.retain(|(before, after)| before != after);
    let always_grows = changes.iter().all(|(before, after)| {
        is_less(&facts.value_in(before, path), &facts.value_in(after, path))
    });
    changes.len() > 1 && always_grows && side_effects(facts).contains(path)
}

/// Strings compare by length first, so that `"9"` is less than `"10"`.
fn is_less(old: &Json, new: &Json) -> bool {
    match (old, new) {
        (Json::Number(old), Json::Number(new)) => old.as_f64() < new.as_f64(),
        (Json::String(old), Json::String(new)) => (old.len(), old) < (new.len(), new),
        _ => false,
    }
}

/// Whether some write stored a value. A growing value changes in any update, so a mere change does not count.
fn is_settable<'a>(
    facts: &Facts<'a>,
    path: &str,
    argument: &'a Argument,
    pattern: Pattern,
) -> bool {
    let grows = pattern == Pattern::GrowsWithWrites;
    let by_update = match in_update(facts, path, argument) {
        // The property has changed, but not to the test value.
        Some(Trace::Altered(_)) => !grows,
        // The read has the test value.
        Some(Trace::At(_)) if grows => !is_next_number(facts, path, argument),
        trace => trace.is_some_and(|trace| trace.is_stored()),
    };
    // An update may ignore the test value, and yet store the value that the server gave the second object.
    by_update || argument.takes_twins_value || is_stored_by_create(facts, path, argument)
}

/// Whether a counter would have reached the test value by itself.
fn is_next_number(facts: &Facts, path: &str, argument: &Argument) -> bool {
    let reads = argument.update.as_ref().and_then(Write::reads);
    let next = reads.and_then(|(before, _)| facts.value_in(before, path).as_i64()?.checked_add(1));
    next.is_some_and(|next| argument.value == next)
}

/// Why the observations do not rule out that a user can set the value.
fn doubt(facts: &Facts, path: &str, argument: &Argument, pattern: Pattern) -> Option<&'static str> {
    if argument.writes().any(|write| write.rejection().is_some()) {
        return Some("the server rejected the test's value, and may take another value");
    }
    if facts.test_plan.is_overridden(path) {
        return Some("the overrides give it a value");
    }
    match pattern {
        Pattern::GrowsWithWrites => None,
        Pattern::DiffersBetweenObjects => doubt_about_create(facts, path, argument),
    }
}

/// Why a create might still be able to set a value that differs between objects.
fn doubt_about_create(facts: &Facts, path: &str, argument: &Argument) -> Option<&'static str> {
    let Some((_, created)) = argument.create.as_ref().and_then(Write::reads) else {
        let is_in_create = facts.attribute(path)?.sent != Sent::OnUpdate;
        return is_in_create.then_some("no create was tried with it");
    };
    // A position is free again after a delete, whereas a counter goes on.
    let table = facts.table;
    let mut earlier = table.first_read().into_iter().chain(&table.twin);
    let is_reused = earlier.any(|read| facts.value_in(read, path) == facts.value_in(created, path));
    is_reused
        .then_some("the server may only have capped the test's value, as for a position in a list")
}
