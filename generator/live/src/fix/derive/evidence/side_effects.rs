//! Finds the attributes that the server changed in an update of another argument.
//!
//! ```text
//! GET {"name": "A", "slug": "a"}   PATCH {"name": "B"}   GET {"name": "B", "slug": "b"}   gives `slug`
//! ```

use crate::body::{self, covers, is_blank};
use crate::fix::derive::Facts;
use crate::table::Write;
use gen_model::model::{Attribute, AttributeMap, Kind, PlanRule, Presence};
use serde_json::Value as Json;
use std::collections::BTreeSet;

/// The paths of those attributes, and of the lists around them.
pub fn side_effects(facts: &Facts) -> BTreeSet<String> {
    let mut effects = BTreeSet::new();
    for (updated, argument) in &facts.table.arguments {
        // The companions are the other arguments that the same updates changed on purpose.
        let was_sent = |path: &str| {
            body::is_related(path, updated)
                || argument
                    .companions
                    .iter()
                    .any(|companion| body::is_within(path, companion))
        };
        for (before, after) in argument.updates().filter_map(Write::reads) {
            let (before, after) = (facts.decoded(before), facts.decoded(after));
            let changed = changed_paths(&facts.resource.attributes, "", &before, &after);
            effects.extend(changed.into_iter().filter(|path| !was_sent(path)));
        }
    }
    effects
}

/// Compares two states of an object whose attributes' paths begin with `prefix`.
fn changed_paths(
    attributes: &AttributeMap,
    prefix: &str,
    before: &Json,
    after: &Json,
) -> Vec<String> {
    let mut paths = Vec::new();
    for (name, attribute) in attributes.iter() {
        let (old, new) = (&before[name], &after[name]);
        if !attribute.is_readable() || !is_changed_by_server(attribute, old, new) {
            continue;
        }
        let path = format!("{prefix}{name}");
        let is_computed = attribute.presence == Presence::Computed;
        match &attribute.kind {
            // A computed object whose prior value plans keep is reported as a whole, and any other by its members.
            Kind::Object(members)
                if !is_computed || attribute.plan == PlanRule::ChangesOnUpdate =>
            {
                paths.extend(changed_paths(members, &format!("{path}."), old, new));
            }
            // A server may replace a list's entries, and give them other ids and times.
            Kind::List(element) if !is_computed && let Some(members) = element.object() => {
                paths.extend(changed_paths(
                    members,
                    &format!("{path}."),
                    &old[0],
                    &new[0],
                ));
                paths.push(path);
            }
            _ => paths.push(path),
        }
    }
    paths
}

fn is_changed_by_server(attribute: &Attribute, old: &Json, new: &Json) -> bool {
    if old == new {
        return false;
    }
    if attribute.presence == Presence::Computed {
        return true;
    }
    // An argument that an update empties was erased, and not derived.
    let is_erased = is_blank(new);
    let is_respelled = covers(old, new) && covers(new, old);
    !is_erased && !is_respelled
}
