//! What the table says of each argument under one model, which tells the lifecycle what is left to verify.

use super::Facts;
use super::location::{is_listed_for_others, sighting};
use super::update::{in_create, in_update, updates_anything};
use super::values::{side_effects, usual_removal, working_removals};
use crate::plan::Recipe;
use crate::table::trace::Trace;
use crate::table::{Argument, Table, Write};
use gen_lower::report::Analysis;
use std::collections::BTreeMap;

#[derive(Clone, Debug, PartialEq)]
pub enum Standing {
    /// The server stores it, the provider reads it back, and its way of removal works.
    Verified,
    /// The server takes the sample, but the model does not explain all that it does with it.
    Suspect,
    /// The server takes the sample, and no response shows it as it was sent.
    Unseen,
    /// The sample proves nothing, for this reason.
    Unusable(String),
}

pub fn standings(
    table: &Table,
    analysis: &Analysis,
    recipe: &Recipe,
) -> BTreeMap<String, Standing> {
    let facts = Facts::new(table, analysis, recipe);
    let all = table
        .arguments
        .iter()
        .filter_map(|(path, argument)| Some((path.clone(), standing(&facts, path, argument)?)));
    all.collect()
}

fn standing<'a>(facts: &Facts<'a>, path: &str, argument: &'a Argument) -> Option<Standing> {
    let attribute = facts.recipe.attribute(path)?;
    let [updated, created] = [
        in_update(facts, path, argument),
        in_create(facts, path, argument),
    ];
    let is_stored = |trace: &Option<Trace>| trace.as_ref().is_some_and(Trace::is_stored);
    if !is_stored(&updated) && !is_stored(&created) {
        return unproven(facts, path, argument, updated.or(created));
    }
    let sighting = sighting(facts, path)?;
    if matches!(sighting.trace, Trace::Altered(_)) && side_effects(facts).contains(path) {
        return Some(Standing::Unusable(
            "the server changes it by itself".to_owned(),
        ));
    }
    let is_removed = working_removals(facts, path)
        .is_none_or(|all| usual_removal(facts, path).is_some_and(|usual| all.contains(&usual)));
    let is_changed = attribute.replaces || is_stored(&updated) && argument.call.is_none();
    Some(match (&sighting.trace, sighting.is_read(facts)) {
        _ if !is_removed || !is_changed => Standing::Suspect,
        (Trace::At(_), true) => Standing::Verified,
        (Trace::At(_), false) => Standing::Suspect,
        _ => Standing::Unseen,
    })
}

fn unproven(
    facts: &Facts,
    path: &str,
    argument: &Argument,
    trace: Option<Trace>,
) -> Option<Standing> {
    let is_readable = facts
        .recipe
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
            "its sample was rejected with {}: {}",
            rejected.status, rejected.body
        ),
        (None, None) => return None,
        (None, Some(_)) if !is_readable => return Some(Standing::Unseen),
        (None, Some(Trace::Absent)) if is_listed_for_others(facts, path) => {
            "its sample was not stored, although other objects have it".to_owned()
        }
        (None, Some(Trace::Absent)) => "no response shows its sample".to_owned(),
        (None, Some(_)) => "the server ignores its sample".to_owned(),
    };
    Some(Standing::Unusable(reason))
}
