//! Decides whether an argument is required, where the server and the document disagree.
//!
//! | Document | A create without the argument | Result |
//! | --- | --- | --- |
//! | Optional | Is rejected | `required: true` |
//! | Required | Succeeds | Optional, unless [`why_not_optional`] objects |

use crate::fix::derive::evidence::{
    is_stored_by_create, is_stored_by_update, updates_anything, working_removals,
};
use crate::fix::derive::proposal::clearing_keys;
use crate::fix::derive::{Facts, Fix, Need};
use crate::plan::{TestPlan, is_stated};
use crate::table::{Argument, Table, Write};
use gen_lower::report::Analysis;
use gen_model::model::Presence;

/// Proposes `required` for the optional arguments that a create needs.
pub fn needs(facts: &Facts) -> Vec<Need> {
    let mut needs = Vec::new();
    for path in &facts.table.demanded {
        let Some(attribute) = facts.attribute(path) else {
            continue;
        };
        let is_decided = is_stated(attribute, &clearing_keys());
        if attribute.presence != Presence::Required && !is_decided {
            let evidence = "the server rejects a create without it";
            needs.push(Fix::attribute(path, "required", true, evidence).into());
        }
    }
    needs
}

/// Why an argument that a create does not need should stay required; `None` if an object can be given it and lose it
/// again. `table` is from an experiment in which the argument was optional.
pub fn why_not_optional(
    table: &Table,
    analysis: &Analysis,
    test_plan: &TestPlan,
    path: &str,
) -> Option<&'static str> {
    let facts = Facts::new(table, analysis, test_plan);
    let is_rejected = |argument: &Argument| matches!(argument.update, Some(Write::Rejected(_)));
    if !updates_anything(&facts) && table.arguments.values().any(is_rejected) {
        return Some("updates were rejected");
    }
    let Some(argument) = table.arguments.get(path) else {
        return Some("the test has no value for it");
    };
    let replaces = test_plan.replaces(path);
    let is_stored = if replaces {
        is_stored_by_create(&facts, path, argument)
    } else {
        is_stored_by_update(&facts, path, argument)
    };
    if !is_stored {
        return Some("the test's value was not stored");
    }
    if !replaces && working_removals(&facts, path).is_none_or(|removals| removals.is_empty()) {
        return Some("no update removed it");
    }
    None
}
