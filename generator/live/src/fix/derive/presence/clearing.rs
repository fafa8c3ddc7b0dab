//! Answers the questions about clearing that the experiment and the trials ask outside of `derive`'s stages.
//!
//! If only `PATCH {"note": null}` has cleared `note`, its removal line is `note: {clear: send_null}`. If no request
//! has, `note` is unremovable.

use super::unconfigured;
use crate::fix::derive::evidence::working_removals;
use crate::fix::derive::{Facts, Fix};
use crate::plan::TestPlan;
use crate::table::Table;
use gen_lower::report::Analysis;
use gen_model::model::Kind;

/// The best `default` or `clear` for each argument that the model has wrong.
pub fn removal_lines(table: &Table, analysis: &Analysis, test_plan: &TestPlan) -> Vec<Fix> {
    let needs = unconfigured::needs(&Facts::new(table, analysis, test_plan));
    needs
        .into_iter()
        .filter_map(|need| need.alternatives.into_iter().next())
        .collect()
}

/// `clear: send_null` for the free-form objects that null clears. The provider's other ways may leave their keys.
pub fn free_form_clearings(table: &Table, analysis: &Analysis, test_plan: &TestPlan) -> Vec<Fix> {
    let is_free_form = |path: &str| {
        let attribute = test_plan.resource.attributes.get(path);
        attribute.is_some_and(|attribute| attribute.kind == Kind::Json)
    };
    let mut fixes = removal_lines(table, analysis, test_plan);
    fixes.retain(|fix| {
        let clears = fix.states_removal() && fix.value_of("clear").is_some();
        clears && fix.attribute_path().is_some_and(is_free_form)
    });
    fixes
}

/// Whether the experiment has tried to remove the argument, and no way has worked.
pub fn is_unremovable(
    table: &Table,
    analysis: &Analysis,
    test_plan: &TestPlan,
    path: &str,
) -> bool {
    let working = working_removals(&Facts::new(table, analysis, test_plan), path);
    working.is_some_and(|ways| ways.is_empty())
}
