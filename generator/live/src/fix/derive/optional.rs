//! Judges an `optional` for an argument that a create does not need, by the experiment that has run with it.

use super::Facts;
use super::update::{in_create, in_update, updates_anything};
use super::values::working_removals;
use crate::plan::TestPlan;
use crate::table::Table;
use gen_lower::report::Analysis;

/// Why the argument should stay required; `None` if an object can do without it, be given it, and lose it again.
pub fn why_not_optional(
    table: &Table,
    analysis: &Analysis,
    test_plan: &TestPlan,
    path: &str,
) -> Option<&'static str> {
    let facts = Facts::new(table, analysis, test_plan);
    let mut updates = table
        .arguments
        .values()
        .filter_map(|argument| argument.update.as_ref());
    if !updates_anything(&facts) && updates.any(|write| write.rejection().is_some()) {
        return Some("updates were rejected");
    }
    let Some(argument) = table.arguments.get(path) else {
        return Some("the test has no value for it");
    };
    let replaces = test_plan.replaces(path);
    let trace = if replaces {
        in_create(&facts, path, argument)
    } else {
        in_update(&facts, path, argument)
    };
    if !trace.is_some_and(|trace| trace.is_stored()) {
        Some("the test's value was not stored")
    } else if !replaces && working_removals(&facts, path).is_none_or(|removals| removals.is_empty())
    {
        Some("no update removed it")
    } else {
        None
    }
}
