//! Finds the arguments whose values only the server sets, such as counters, and proposes `computed` for them.

use super::side_effects::side_effects;
use super::update::{in_create, in_update};
use super::values::CLEARING_KEYS;
use super::{Facts, Fix, is_stated};
use crate::body;
use crate::plan::{TestPlan, candidates};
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

fn counter(facts: &Facts, path: &str) -> Option<Counter> {
    let attribute = facts.attribute(path)?;
    let initial = value_in(facts, facts.table.first_read()?, path);
    let is_filled_in = matches!(attribute.kind, Kind::Integer | Kind::Number | Kind::String)
        && body::get(facts.config(), path).is_null()
        && !initial.is_null()
        && !body::mentions(&initial, &facts.table.token);
    if !is_filled_in || attribute.sensitive || is_stated(attribute, &CLEARING_KEYS) {
        return None;
    }
    let grows = grows_with_each_write(facts, path);
    let evidence = if grows {
        "no write has stored it, and it grows with each write"
    } else if differs_in_twin(facts, path) {
        "no write has stored it, and it differs between objects"
    } else {
        return None;
    };
    let doubt = match facts.table.arguments.get(path) {
        Some(argument) if is_stored(facts, path, argument, grows) => return None,
        Some(argument) => doubt(facts, path, argument, grows),
        None => Some("the test had no value to send"),
    };
    let mut fix = Fix::attribute(path, "computed", true, evidence);
    if side_effects(facts).contains(path) && !is_stated(attribute, &["volatile", "stable"]) {
        fix = fix.and(&["attributes", path, "volatile"], true);
    }
    Some(Counter { fix, doubt })
}

fn value_in(facts: &Facts, read: &Json, path: &str) -> Json {
    body::get(&facts.decoded(read), path).clone()
}

pub(super) fn differs_in_twin(facts: &Facts, path: &str) -> bool {
    let reads = facts.table.twin_reads();
    reads.is_some_and(|(first, twin)| value_in(facts, first, path) != value_in(facts, twin, path))
}

fn grows_with_each_write(facts: &Facts, path: &str) -> bool {
    let updates = facts.table.arguments.values().flat_map(Argument::updates);
    let changes = updates
        .filter_map(Write::reads)
        .filter(|(before, after)| before != after);
    let grows = |(before, after): (&Json, &Json)| match [before, after]
        .map(|read| value_in(facts, read, path))
    {
        [Json::Number(old), Json::Number(new)] => old.as_f64() < new.as_f64(),
        [Json::String(old), Json::String(new)] => (old.len(), old) < (new.len(), new),
        _ => false,
    };
    let changes = Vec::from_iter(changes);
    changes.len() > 1 && changes.into_iter().all(grows) && side_effects(facts).contains(path)
}

fn is_stored<'a>(facts: &Facts<'a>, path: &str, argument: &'a Argument, grows: bool) -> bool {
    let by_update = match in_update(facts, path, argument) {
        Some(Trace::Altered(_)) => !grows,
        Some(Trace::At(_)) if grows => !is_next_number(facts, path, argument),
        trace => trace.is_some_and(|trace| trace.is_stored()),
    };
    by_update
        || argument.takes_twins_value
        || in_create(facts, path, argument).is_some_and(|trace| trace.is_stored())
}

/// Whether a counter would have reached the sample by itself.
fn is_next_number(facts: &Facts, path: &str, argument: &Argument) -> bool {
    let reads = argument.update.as_ref().and_then(Write::reads);
    let next = reads.and_then(|(before, _)| value_in(facts, before, path).as_i64()?.checked_add(1));
    next.is_some_and(|next| argument.value == next)
}

fn doubt(facts: &Facts, path: &str, argument: &Argument, grows: bool) -> Option<&'static str> {
    if argument.writes().any(|write| write.rejection().is_some()) {
        return Some("the server rejected the test's value, and may take another value");
    }
    if facts.test_plan.is_overridden(path) {
        return Some("the overrides give it a value");
    }
    let Some((_, created)) = argument.create.as_ref().and_then(Write::reads) else {
        let is_in_create = facts
            .attribute(path)
            .is_some_and(|attribute| attribute.sent != Sent::OnUpdate);
        return (is_in_create && !grows).then_some("no create was tried with it");
    };
    // A position is free again after a delete, whereas a counter goes on.
    let mut earlier = facts
        .table
        .first_read()
        .into_iter()
        .chain(&facts.table.twin);
    let is_reused =
        earlier.any(|read| value_in(facts, read, path) == value_in(facts, created, path));
    (is_reused && !grows)
        .then_some("the server may only have capped the test's value, as for a position in a list")
}
