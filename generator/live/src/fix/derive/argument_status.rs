//! Classifies each argument by the experiment's observations, so that the lifecycle test knows which arguments to try
//! in a group, alone, or not at all.
//!
//! If `PATCH {"note": "xqza"}` is followed by a read with that note, and the provider's request clears it again, `note`
//! is `Verified`. If the `PATCH` returns 422 and so does a create, it is `Unusable`.

use super::Facts;
use super::evidence::{
    differs_between_objects, in_create, in_update, is_ignored_by_update, is_returned_elsewhere,
    is_stored_by_create, is_stored_by_update, side_effects, sighting, updates_anything,
    usual_removal, working_removals,
};
use crate::plan::TestPlan;
use crate::table::trace::Trace;
use crate::table::{Argument, Table, Write};
use gen_lower::report::Analysis;
use std::collections::BTreeMap;

#[derive(Clone, Debug, PartialEq)]
pub enum ArgumentStatus {
    /// The server stores the value, the provider reads it back, and the provider's way of clearing it works.
    Verified,
    /// Stored and read back, but the provider's way of clearing it left the value.
    Unremoved,
    /// The server accepts the test value, but the model does not explain all of the server's behaviour.
    Suspect,
    /// The server accepts the test value, and no response shows it as it was sent.
    Unseen,
    /// The test value proves nothing, for this reason.
    Unusable(String),
}

/// Classifies each argument that the experiment sent, by its path, unless the responses allow no verdict.
pub fn statuses(
    table: &Table,
    analysis: &Analysis,
    test_plan: &TestPlan,
) -> BTreeMap<String, ArgumentStatus> {
    let facts = Facts::new(table, analysis, test_plan);
    let all = table.arguments.iter().filter_map(|(path, argument)| {
        Some((path.clone(), argument_status(&facts, path, argument)?))
    });
    all.collect()
}

fn argument_status<'a>(
    facts: &Facts<'a>,
    path: &str,
    argument: &'a Argument,
) -> Option<ArgumentStatus> {
    let attribute = facts.attribute(path)?;
    let is_updated = is_stored_by_update(facts, path, argument);
    if !is_updated && !is_stored_by_create(facts, path, argument) {
        return status_if_not_stored(facts, path, argument);
    }
    // A number that differs between two objects that were created alike may be a position in a list. The server limits
    // that to the list's length.
    let may_be_position = argument.value.is_number()
        && !facts.test_plan.is_reference(path)
        && differs_between_objects(facts, path);
    if may_be_position && !attribute.replaces && is_ignored_by_update(facts, path, argument) {
        return unusable(
            "an update ignores the test's value, and the valid values may depend on other objects",
        );
    }
    let seen = sighting(facts, path)?;
    if matches!(seen.trace, Trace::Altered(_)) && side_effects(facts).contains(path) {
        return unusable("the server changes it by itself");
    }
    // `call` is set if only another operation than the model's update has stored the value.
    let is_updated_as_modelled = is_updated && argument.call.is_none();
    if !attribute.replaces && !is_updated_as_modelled {
        return Some(ArgumentStatus::Suspect);
    }
    let is_removed = match working_removals(facts, path) {
        Some(working) => usual_removal(facts, path).is_some_and(|usual| working.contains(&usual)),
        // No removal was tried, so none has failed.
        None => true,
    };
    // `Trace::At` means that the response has the value as it was sent, and `is_read` that the provider finds it there.
    // In the last two arms, the server has altered the value, as by hashing it, or has put it inside another.
    Some(match seen.trace {
        Trace::At(_) if !seen.is_read(facts) => ArgumentStatus::Suspect,
        Trace::At(_) if is_removed => ArgumentStatus::Verified,
        Trace::At(_) => ArgumentStatus::Unremoved,
        _ if is_removed => ArgumentStatus::Unseen,
        _ => ArgumentStatus::Suspect,
    })
}

/// The status of an argument whose test value neither an update nor a create stored. `None` if the responses allow no
/// verdict.
fn status_if_not_stored<'a>(
    facts: &Facts<'a>,
    path: &str,
    argument: &'a Argument,
) -> Option<ArgumentStatus> {
    // `None` if no write with the value was accepted. Otherwise its property is unchanged (`Ignored`) or `Absent`.
    let trace = in_update(facts, path, argument).or_else(|| in_create(facts, path, argument));
    let mut writes = argument.update.iter().chain(&argument.create);
    if let Some(rejected) = writes.find_map(Write::rejection) {
        let was_only_updated = argument.update.is_some() && argument.create.is_none();
        // If the server accepts no change at all, the value is hardly to blame.
        if trace.is_none() && was_only_updated && !updates_anything(facts) {
            return None;
        }
        return unusable(&format!(
            "the test's value was rejected with {}: {}",
            rejected.status, rejected.body
        ));
    }
    let attribute = facts.attribute(path)?;
    match trace? {
        _ if !attribute.is_readable() || attribute.sensitive => Some(ArgumentStatus::Unseen),
        Trace::Absent if is_returned_elsewhere(facts, path) => {
            unusable("the test's value was not stored, although other objects have a value")
        }
        Trace::Absent => unusable("no response shows the test's value"),
        _ => unusable("the server ignores the test's value"),
    }
}

fn unusable(reason: &str) -> Option<ArgumentStatus> {
    Some(ArgumentStatus::Unusable(reason.to_owned()))
}
