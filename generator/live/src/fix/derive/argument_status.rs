//! Classifies each argument by what the live test's raw requests showed, so that the provider's lifecycle test knows
//! which arguments to try in a group, alone, or not at all.

use super::Facts;
use super::counters::differs_in_twin;
use super::location::{is_listed_for_others, sighting};
use super::side_effects::side_effects;
use super::update::{in_create, in_update, is_ignored_by_update, updates_anything};
use super::values::{usual_removal, working_removals};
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
    /// The server accepts the sample, but the model does not explain all of the server's behaviour.
    Suspect,
    /// The server accepts the sample, and no response shows it as it was sent.
    Unseen,
    /// The sample proves nothing, for this reason.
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
    let [updated, created] = [
        in_update(facts, path, argument),
        in_create(facts, path, argument),
    ];
    let is_stored = |trace: &Option<Trace>| trace.as_ref().is_some_and(Trace::is_stored);
    if !is_stored(&updated) && !is_stored(&created) {
        return status_if_not_stored(facts, path, argument, updated.or(created));
    }
    let is_position = argument.value.is_number()
        && !facts.test_plan.is_reference(path)
        && differs_in_twin(facts, path);
    if is_position && !attribute.replaces && is_ignored_by_update(facts, path, argument) {
        let reason =
            "an update ignores the test's value, and the valid values may depend on other objects";
        return Some(ArgumentStatus::Unusable(reason.to_owned()));
    }
    let sighting = sighting(facts, path)?;
    if matches!(sighting.trace, Trace::Altered(_)) && side_effects(facts).contains(path) {
        return Some(ArgumentStatus::Unusable(
            "the server changes it by itself".to_owned(),
        ));
    }
    let is_removed = working_removals(facts, path)
        .is_none_or(|all| usual_removal(facts, path).is_some_and(|usual| all.contains(&usual)));
    let is_changed = attribute.replaces || is_stored(&updated) && argument.call.is_none();
    Some(match (&sighting.trace, sighting.is_read(facts)) {
        _ if !is_changed => ArgumentStatus::Suspect,
        (Trace::At(_), true) if !is_removed => ArgumentStatus::Unremoved,
        _ if !is_removed => ArgumentStatus::Suspect,
        (Trace::At(_), true) => ArgumentStatus::Verified,
        (Trace::At(_), false) => ArgumentStatus::Suspect,
        _ => ArgumentStatus::Unseen,
    })
}

/// The status of an argument whose sample neither an update nor a create stored.
fn status_if_not_stored(
    facts: &Facts,
    path: &str,
    argument: &Argument,
    trace: Option<Trace>,
) -> Option<ArgumentStatus> {
    let is_readable = facts
        .attribute(path)
        .is_some_and(|one| one.is_readable() && !one.sensitive);
    let rejection = argument
        .update
        .iter()
        .chain(&argument.create)
        .find_map(Write::rejection);
    let reason = match (rejection, trace) {
        // If the server accepts no change at all, the values are hardly to blame.
        (Some(_), None)
            if argument.update.is_some()
                && !updates_anything(facts)
                && argument.create.is_none() =>
        {
            return None;
        }
        (Some(rejected), _) => format!(
            "the test's value was rejected with {}: {}",
            rejected.status, rejected.body
        ),
        (None, None) => return None,
        (None, Some(_)) if !is_readable => return Some(ArgumentStatus::Unseen),
        (None, Some(Trace::Absent)) if is_listed_for_others(facts, path) => {
            "the test's value was not stored, although other objects have a value".to_owned()
        }
        (None, Some(Trace::Absent)) => "no response shows the test's value".to_owned(),
        (None, Some(_)) => "the server ignores the test's value".to_owned(),
    };
    Some(ArgumentStatus::Unusable(reason))
}
