//! Finds the outputs that plans show as unknown in every update, although no update has changed them.
//!
//! If `url` was the same before and after each update, the report suggests `stable` for it. A test cannot prove that a
//! value never changes, so this is no rule, and the user decides.

use super::time::is_time;
use crate::body;
use crate::fix::derive::Facts;
use crate::plan::{TestPlan, choices, is_stated};
use crate::table::status::is_status;
use crate::table::{Argument, Table, Write};
use gen_lower::report::Analysis;
use gen_model::model::{Attribute, Kind, PlanRule, Presence};

/// The outputs that plans show as unknown in every update, although they had the same value in all reads.
pub fn unchanged_outputs(table: &Table, analysis: &Analysis, test_plan: &TestPlan) -> Vec<String> {
    let facts = Facts::new(table, analysis, test_plan);
    let reads = table
        .arguments
        .values()
        .flat_map(Argument::updates)
        .filter_map(Write::reads);
    let states =
        Vec::from_iter(reads.map(|(before, after)| (facts.decoded(before), facts.decoded(after))));
    let no_update_worked = states.iter().all(|(before, after)| before == after);
    if no_update_worked {
        return Vec::new();
    }
    let mut names = Vec::new();
    for (name, attribute) in facts.resource.attributes.iter() {
        let is_planned_unknown = attribute.presence == Presence::Computed
            && attribute.plan == PlanRule::ChangesOnUpdate
            && !is_stated(attribute, &["volatile", "stable"]);
        let is_unchanged = states
            .iter()
            .all(|(before, after)| !body::is_empty(&before[name]) && before[name] == after[name]);
        if is_planned_unknown && is_unchanged && !may_change_later(name, attribute) {
            names.push(name.to_string());
        }
    }
    names
}

/// A number, a status or a time may only have had no occasion to change.
fn may_change_later(name: &str, attribute: &Attribute) -> bool {
    attribute.kind != Kind::String
        || choices(attribute).is_some()
        || is_status(name)
        || is_time(name, attribute)
}
