//! Finds the outputs that plans show as unknown in every update, although no update has changed them.
//!
//! If `url` was the same before and after the update of each argument, it becomes `stable`, and the plan of a rename
//! shows only the name.

use super::time::is_time;

use crate::plan::{TestPlan, choices, is_stated};
use crate::table::status::is_status;
use gen_model::model::{Attribute, Kind, PlanRule, Presence};

/// Words in the names of values that record the latest write, which another user or a later second would change.
const OF_WRITES: [&str; 9] = [
    "changed", "edited", "etag", "last", "latest", "modified", "revision", "updated", "version",
];

/// Those of the outputs that `is_unchanged` accepts for which `stable` is safe, and would change the plan.
pub fn unchanged_outputs(test_plan: &TestPlan, is_unchanged: impl Fn(&str) -> bool) -> Vec<String> {
    let mut names = Vec::new();
    for (name, attribute) in test_plan.resource.attributes.iter() {
        let is_planned_unknown = attribute.presence == Presence::Computed
            && attribute.plan == PlanRule::ChangesOnUpdate
            && !is_stated(attribute, &["volatile", "stable"]);
        if is_planned_unknown && is_unchanged(name) && !may_change_later(name, attribute) {
            names.push(name.to_string());
        }
    }
    names
}

/// A time, a status or a counter may only have had no occasion to change. A flag is a status, any number but an id may
/// count something, and a collection or an object may show other objects.
fn may_change_later(name: &str, attribute: &Attribute) -> bool {
    let is_plain = match attribute.kind {
        Kind::String => choices(attribute).is_none(),
        Kind::Integer => name.ends_with("_id"),
        _ => false,
    };
    let is_of_write = name.split('_').any(|word| OF_WRITES.contains(&word));
    !is_plain || is_of_write || is_status(name) || is_time(name, attribute)
}
