//! Finds the outputs that plans show as unknown in every update, although few updates change them or none does.
//!
//! | Seen, once every argument has been updated | Line |
//! | --- | --- |
//! | `host` was the same before and after each update | `stable: true` |
//! | `slug` changed in updates of `name`, and stayed in an update of each other argument | `volatile: {with: name}` |
//!
//! `proofs::outputs` decides whether such a line holds for objects with children too.

use super::time::is_time;

use crate::body;
use crate::plan::{TestPlan, choices, is_stated};
use crate::table::outputs::{Effect, OutputUpdate};
use crate::table::status::is_status;
use gen_model::model::{Attribute, Kind};
use std::collections::{BTreeMap, BTreeSet};

/// Words in the names of values that record the latest write, which another user or a later second would change.
const OF_WRITES: [&str; 9] = [
    "changed", "edited", "etag", "last", "latest", "modified", "revision", "updated", "version",
];

/// More arguments are only a group that the test has never taken apart.
const MOST_SOURCES: usize = 3;

/// The outputs that every update has kept, and for which `stable` is safe.
pub fn unchanged_outputs(
    test_plan: &TestPlan,
    updates: &BTreeMap<String, Vec<OutputUpdate>>,
) -> Vec<String> {
    let mut names = Vec::new();
    for (name, updates) in updates {
        let Some(attribute) = test_plan.attribute(name) else {
            continue;
        };
        // Any number but an id may count something.
        let may_count = attribute.kind != Kind::String && !name.ends_with("_id");
        let is_open = !is_stated(attribute, &["volatile", "stable"]);
        let is_unchanged = updates.iter().all(|update| update.effect == Effect::Kept);
        if is_open && is_unchanged && !may_count && !may_change_later(name, attribute) {
            names.push(name.clone());
        }
    }
    names
}

/// The outputs that only the updates of a few arguments have changed, each with those arguments.
pub fn dependent_outputs(
    test_plan: &TestPlan,
    updates: &BTreeMap<String, Vec<OutputUpdate>>,
) -> Vec<(String, Vec<String>)> {
    let mut rows = test_plan.rows();
    rows.retain(|row| !test_plan.replaces(row));
    let arguments: BTreeSet<&str> = rows.iter().map(|row| body::root(row)).collect();
    let mut outputs = Vec::new();
    for (name, updates) in updates {
        if may_follow_arguments(test_plan, name)
            && let Some(sources) = sources(&arguments, updates)
        {
            outputs.push((name.clone(), sources));
        }
    }
    outputs
}

/// The arguments that have changed an output only together, so that an update of each alone would narrow its line.
pub fn inseparable_sources(
    test_plan: &TestPlan,
    updates: &BTreeMap<String, Vec<OutputUpdate>>,
) -> BTreeSet<String> {
    let mut found = BTreeSet::new();
    for (name, updates) in updates {
        let with_effect = |effect| updates.iter().filter(move |update| update.effect == effect);
        let harmless: BTreeSet<String> = with_effect(Effect::Kept)
            .flat_map(|update| update.arguments.iter().cloned())
            .collect();
        if harmless.is_empty() || !may_follow_arguments(test_plan, name) {
            continue;
        }
        for update in with_effect(Effect::Changed) {
            let suspects = &update.arguments - &harmless;
            if suspects.len() > 1 {
                found.extend(suspects);
            }
        }
    }
    found
}

fn may_follow_arguments(test_plan: &TestPlan, name: &str) -> bool {
    test_plan
        .attribute(name)
        .is_some_and(|output| !may_change_later(name, output))
}

/// Those of `arguments` of which no update has kept the output. `None` unless they explain each of its changes.
fn sources(arguments: &BTreeSet<&str>, updates: &[OutputUpdate]) -> Option<Vec<String>> {
    let with_effect = |effect| updates.iter().filter(move |update| update.effect == effect);
    let mut sources = arguments.clone();
    for update in with_effect(Effect::Kept) {
        sources.retain(|argument| !update.arguments.contains(*argument));
    }
    let has_source = |update: &OutputUpdate| {
        let mut changed = update.arguments.iter();
        changed.any(|argument| sources.contains(argument.as_str()))
    };
    let is_explained = with_effect(Effect::Changed).next().is_some()
        && with_effect(Effect::Changed).all(has_source);
    let is_narrow = sources.len() <= MOST_SOURCES && sources.len() < arguments.len();
    (is_explained && is_narrow).then(|| sources.iter().map(|&name| name.to_owned()).collect())
}

/// A time or a status may only have had no occasion to change. A flag is a status, and a collection or an object may show
/// other objects.
fn may_change_later(name: &str, attribute: &Attribute) -> bool {
    let is_plain = match attribute.kind {
        Kind::String => choices(attribute).is_none(),
        Kind::Integer => true,
        _ => false,
    };
    let is_of_write = name.split('_').any(|word| OF_WRITES.contains(&word));
    !is_plain || is_of_write || is_status(name) || is_time(name, attribute)
}

#[cfg(test)]
mod tests {
    use super::Effect::{Changed, Inconclusive, Kept};
    use super::*;

    fn found(updates: &[(&str, Effect)]) -> Option<String> {
        let update = |(arguments, effect): &(&str, Effect)| OutputUpdate {
            arguments: arguments.split(' ').map(str::to_owned).collect(),
            effect: *effect,
            value: "a".into(),
            id: Vec::new(),
        };
        let updates: Vec<OutputUpdate> = updates.iter().map(update).collect();
        let arguments = BTreeSet::from(["name", "note", "size"]);
        sources(&arguments, &updates).map(|names| names.join(" "))
    }

    #[test]
    fn an_argument_is_left_out_only_if_its_update_has_kept_the_output() {
        let alone = found(&[("note size", Kept), ("name", Changed)]);
        assert_eq!(alone.as_deref(), Some("name"));
        let unproven = found(&[("note", Kept), ("size", Inconclusive), ("name", Changed)]);
        assert_eq!(unproven.as_deref(), Some("name size"));
    }

    #[test]
    fn there_is_no_line_for_an_unexplained_change_or_without_a_gain() {
        let by_chance = [("note size", Kept), ("name", Changed), ("note", Changed)];
        assert_eq!(found(&by_chance), None);
        assert_eq!(found(&[("note size", Changed), ("name", Changed)]), None);
        assert_eq!(found(&[("note size", Kept), ("name", Inconclusive)]), None);
    }
}
