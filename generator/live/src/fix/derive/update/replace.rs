//! Proposes `replace` for arguments that a create stores and an update does not. A replacement destroys the object, so
//! the argument itself must be to blame.
//!
//! | Response to `PATCH {"region": "xqza"}` | Result |
//! | --- | --- |
//! | `422 region is immutable` | `replace: true` |
//! | `422 name is required` | No fix |
//! | 422, but the way back from `xqza` works | No fix |
//! | 200, and the value is as before | Only suggested |

use crate::body;
use crate::fix::derive::evidence::{in_create, is_ignored_by_update, updates_anything};
use crate::fix::derive::{Facts, Fix, Need};
use crate::plan::TestPlan;
use crate::table::blame::named_arguments;
use crate::table::trace::Trace;
use crate::table::{Argument, Response, Table, Write};
use gen_lower::report::Analysis;

pub fn needs(facts: &Facts) -> Vec<Need> {
    let operations = &facts.resource.operations;
    let create = &operations.create;
    // An update that is the same operation as the create is known to work.
    let is_upsert = operations
        .update
        .iter()
        .any(|update| update.method == create.method && update.path == create.path);
    let update_works = is_upsert || updates_anything(facts);
    let mut needs = Vec::new();
    for (path, argument) in &facts.table.arguments {
        if !is_candidate(facts, path, argument) {
            continue;
        }
        let Some(Write::Rejected(error)) = &argument.update else {
            continue;
        };
        // Otherwise a replacement would hide an update that is broken for every argument.
        let is_to_blame = update_works && is_about_argument(facts, path, error);
        if !is_to_blame && !body::says_immutable(&error.body) {
            continue;
        }
        let evidence = format!(
            "an update of it returns {}, and a create takes it",
            error.status
        );
        needs.push(Fix::attribute(path, "replace", true, &evidence).into());
    }
    needs
}

/// Whether the model updates the argument in place, and a create stored it as it was sent.
fn is_candidate<'a>(facts: &Facts<'a>, path: &str, argument: &'a Argument) -> bool {
    let is_updated_in_place = facts
        .attribute(path)
        .is_some_and(|attribute| !attribute.replaces);
    // The control is the error of an update that changes nothing. If there is one, the argument is not to blame.
    let fails_without_change = argument.control.is_some();
    is_updated_in_place && !fails_without_change && !argument.is_reversible
        // `At`: the read after the create has the test value unaltered.
        && matches!(in_create(facts, path, argument), Some(Trace::At(_)))
}

/// Whether an error may be about this argument, and not about another, the server or the request as a whole.
fn is_about_argument(facts: &Facts, path: &str, error: &Response) -> bool {
    let named = named_arguments(facts.test_plan, &error.body);
    // An error that also names another argument may be about their combination.
    let is_named = !named.is_empty() && named.iter().all(|(name, _)| body::root(path) == *name);
    match error.status {
        // A rejection with 202 is a task that failed.
        202 | 400 | 403 | 409 | 422 => is_named || named.is_empty(),
        500 => is_named,
        _ => false,
    }
}

/// `replace` for the arguments that an update ignores. That has other causes too, so only the user may add these.
pub fn replacements_for_ignored_updates(
    table: &Table,
    analysis: &Analysis,
    test_plan: &TestPlan,
) -> Vec<Fix> {
    let facts = Facts::new(table, analysis, test_plan);
    let evidence = "a create stores it, and an update is accepted but does not; first rule out that the server limits the value, \
        applies it later, or needs another argument or operation for it";
    let ignored = table.arguments.iter().filter(|(path, argument)| {
        // The twin is a second test object. If an update stores the number that the server gave the twin, such as a
        // `position` of 2, then updates work, and only the test value was invalid.
        !test_plan.replaces(path)
            && !argument.takes_twins_value
            && is_ignored_by_update(&facts, path, argument)
    });
    ignored
        .map(|(path, _)| Fix::attribute(path, "replace", true, evidence))
        .collect()
}
