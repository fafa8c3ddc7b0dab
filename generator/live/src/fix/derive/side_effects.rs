//! Finds attributes that changed when the live test updated another argument, and proposes `volatile` for them.
//! Also finds the outputs that never changed.

use super::time::is_time;
use super::values::CLEARING_KEYS;
use super::{Facts, Fix, Need, is_stated};
use crate::body::{self, is_blank};
use crate::plan::{TestPlan, choices};
use crate::table::Table;
use crate::table::status::is_status;
use gen_lower::report::Analysis;
use gen_model::model::{Attribute, AttributeMap, Kind, PlanRule, Presence};
use serde_json::Value as Json;
use std::collections::BTreeSet;

/// The paths of the attributes that have changed in an update of another one, and of the objects around them.
pub fn side_effects(facts: &Facts) -> BTreeSet<String> {
    let mut changed = BTreeSet::new();
    for (path, argument) in &facts.table.arguments {
        for (before, after) in argument.updates().filter_map(|write| write.reads()) {
            let mut changed_now = BTreeSet::new();
            differences(
                &facts.resource.attributes,
                "",
                [&facts.decoded(before), &facts.decoded(after)],
                &mut changed_now,
            );
            changed.extend(changed_now.into_iter().filter(|other| {
                !body::is_related(other, path)
                    && !argument
                        .companions
                        .iter()
                        .any(|one| body::is_within(other, one))
            }));
        }
    }
    changed
}

/// Adds to `all` the path of each attribute that the server changed between two reads.
fn differences(
    attributes: &AttributeMap,
    prefix: &str,
    [before, after]: [&Json; 2],
    all: &mut BTreeSet<String>,
) {
    for (name, attribute) in attributes.iter().filter(|(_, one)| one.is_readable()) {
        let (path, old, new) = (format!("{prefix}{name}"), &before[name], &after[name]);
        let is_computed = attribute.presence == Presence::Computed;
        // An argument that an update empties was erased, and not derived.
        if old == new
            || is_blank(new) && !is_computed
            || body::covers(old, new) && body::covers(new, old) && !is_computed
        {
            continue;
        }
        match &attribute.kind {
            Kind::Object(members)
                if !is_computed || attribute.plan == PlanRule::ChangesOnUpdate =>
            {
                differences(members, &format!("{path}."), [old, new], all);
            }
            // A server may replace a list's entries, and give them other ids and times.
            Kind::List(element) if !is_computed && let Some(members) = element.object() => {
                differences(members, &format!("{path}."), [&old[0], &new[0]], all);
                all.insert(path);
            }
            _ => drop(all.insert(path)),
        }
    }
}

/// Proposes `volatile` for computed attributes whose prior value plans keep, although an update changes them.
pub fn volatile_attributes(facts: &Facts) -> Vec<Need> {
    let id = facts.resource.import.last();
    let mut changed = side_effects(facts);
    changed.retain(|path| Some(path) != id);
    if facts.table.is_of_format_1 {
        let is_list = |path: &str| {
            facts
                .attribute(path)
                .is_some_and(|outer| matches!(outer.kind, Kind::List(_)))
        };
        changed.retain(|path| !body::parents(path).any(is_list));
    }
    changed.extend(id.filter(|_| facts.table.moves_id).cloned());
    changed.retain(|path| {
        let is_kept = |one: &Attribute| {
            one.plan == PlanRule::KeepsPriorValue && !is_stated(one, &["volatile", "stable"])
        };
        facts.attribute(path).is_some_and(|one| {
            // A secret that the server changes by itself is a token for its next update.
            let is_token = one.sensitive
                && one.presence == Presence::OptionalComputed
                && body::get(facts.config(), path).is_null();
            // No update can reset a create-only argument, so it is as good as computed.
            let is_fixed = one.replaces && one.presence == Presence::OptionalComputed;
            is_kept(one)
                && (one.presence == Presence::Computed || is_token || is_fixed || Some(path) == id)
        })
    });
    let need = |path: &String| {
        let volatile = Fix::attribute(path, "volatile", true, "an update changes it");
        Need(Vec::from_iter(
            as_source(facts, path).into_iter().chain([volatile]),
        ))
    };
    changed.iter().map(need).collect()
}

/// The outputs that plans show as unknown in every update, although they had the same value in all reads. A time, a
/// status or a number may only have had no occasion to change.
pub fn unchanged_outputs(table: &Table, analysis: &Analysis, test_plan: &TestPlan) -> Vec<String> {
    let facts = Facts::new(table, analysis, test_plan);
    let updates = table
        .arguments
        .values()
        .flat_map(|argument| argument.updates());
    let reads = updates.filter_map(|write| write.reads());
    let reads = Vec::from_iter(
        reads.map(|(before, after)| [before, after].map(|read| facts.decoded(read))),
    );
    if reads.iter().all(|[before, after]| before == after) {
        return Vec::new();
    }
    let mut names = Vec::new();
    for (name, attribute) in facts.resource.attributes.iter() {
        let is_unchanged = |[before, after]: &[Json; 2]| {
            !body::is_empty(&before[name.as_str()]) && before[name.as_str()] == after[name.as_str()]
        };
        if attribute.presence == Presence::Computed
            && attribute.plan == PlanRule::ChangesOnUpdate
            && attribute.kind == Kind::String
            && choices(attribute).is_none()
            && !is_stated(attribute, &["volatile", "stable"])
            && !is_time(name, attribute)
            && !is_status(name)
            && reads.iter().all(is_unchanged)
        {
            names.push(name.to_string());
        }
    }
    names
}

/// Leaves to the server an optional secret that it derives from another argument, as `password_hash` from `password`.
pub fn derived_secrets(facts: &Facts) -> Vec<Need> {
    if facts.table.is_of_format_1 {
        return Vec::new();
    }
    let is_open_secret = |attribute: &Attribute| {
        attribute.sensitive
            && attribute.presence == Presence::Optional
            && !is_stated(attribute, &CLEARING_KEYS)
    };
    let mut needs = Vec::new();
    for path in side_effects(facts) {
        let is_unconfigured = body::get(facts.config(), &path).is_null();
        if is_unconfigured && facts.attribute(&path).is_some_and(is_open_secret) {
            let fix = Fix::attribute(
                &path,
                "default",
                "server",
                "an update of another argument changes it",
            );
            needs.push(fix.and(&["attributes", &path, "volatile"], true).into());
        }
    }
    needs
}

/// Proposes `from` for an argument that is read from this computed attribute's property, so that it exists once.
fn as_source(facts: &Facts, path: &str) -> Option<Fix> {
    let keys = facts.test_plan.wire_keys(path);
    let mut all = crate::plan::arguments(&facts.resource.attributes, 0).into_iter();
    let (name, _) =
        all.find(|(name, _)| name != path && facts.test_plan.wire_keys(name) == keys)?;
    let evidence = format!("responses have the value in `{}`", keys.join("."));
    Some(Fix::attribute(
        &name,
        "from",
        gen_search::tree::spelled(&keys),
        &evidence,
    ))
}
