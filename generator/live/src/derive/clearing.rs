//! Sorts out the proposed `clear` entries whose trial on the server would show nothing new.

use super::values::{self, usual_removal, working_removals};
use super::{Facts, Fix, Need};
use crate::plan::TestPlan;
use crate::table::{Removal, Table};
use gen_lower::report::Analysis;
use gen_model::model::{Kind, Presence};

/// `clear: send_null` for the free-form objects that null clears. The provider's other ways may leave their keys.
pub fn free_form_clearings(table: &Table, analysis: &Analysis, test_plan: &TestPlan) -> Vec<Fix> {
    let facts = Facts::new(table, analysis, test_plan);
    let fixes = values::arguments(&facts)
        .into_iter()
        .flat_map(|need| need.0);
    fixes
        .filter(|fix| cleared(&facts, fix, &Kind::Json).is_some())
        .collect()
}

/// The needs of [`values::arguments`], without those that the provider meets by its own second request. If that fails,
/// the failed check proposes the entry.
pub(super) fn arguments(facts: &Facts) -> Vec<Need> {
    let is_retried = |fix: &Fix| is_retried(facts, fix) == Some(true);
    let mut needs = values::arguments(facts);
    needs.retain(|need| facts.table.is_of_format_1 || !need.0.iter().all(is_retried));
    needs
}

/// Whether the first removal was accepted, and the provider has a second. It has none for a string that the server may fill in.
fn is_retried(facts: &Facts, fix: &Fix) -> Option<bool> {
    let kinds = [Kind::String, Kind::Integer, Kind::Number];
    let path = kinds.iter().find_map(|kind| cleared(facts, fix, kind))?;
    let attribute = facts.attribute(path)?;
    let first = facts
        .table
        .arguments
        .get(path)?
        .removals
        .get(&usual_removal(facts, path)?)?;
    let has_second = attribute.kind != Kind::String || attribute.presence == Presence::Optional;
    let ignores_empty = facts.table.arguments[path]
        .removals
        .contains_key(&Removal::Empty)
        && !working_removals(facts, path)?.contains(&Removal::Empty);
    Some(first.rejection().is_none() && has_second && !ignores_empty)
}

/// The top-level argument of this kind, if the fix only specifies what clears it.
fn cleared<'f>(facts: &Facts, fix: &'f Fix, kind: &Kind) -> Option<&'f str> {
    let path = fix.attribute_path()?;
    let is_clear =
        matches!(&fix.entries[..], [(_, how)] if how == "send_null" || how == "send_empty");
    (is_clear && facts.resource.attributes.get(path)?.kind == *kind).then_some(path)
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
