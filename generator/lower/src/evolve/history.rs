//! Gives each resource its schema version, state upgrades and former names. They come from the mapping, from the lock
//! (the previous `model.yaml`), and from comparing the two schemas.
//!
//! Upgrades are data that the runtime interprets. The mapping keys them by the version that they start from, as the
//! plugin framework does.

use super::advice::Advice;
use super::derive::{Derived, derive};
use super::{AFRESH, Lock, first_contact, keyed_maps, pairs, retired, simulate};
use crate::diagnostic::{Code, Diagnostic, Sink};
use crate::mapping::{Mapping, Placed, StateMapping};
use crate::model::{Attributes, Fact, Migration, Provider, Resource, Upgrade};
use std::collections::{BTreeMap, BTreeSet};
use tfsdk_conventions::collections::IntoMap;

/// Sets each resource's import formats, identity, schema version, upgrades and former names in `model`. Reports the
/// schema changes for which no upgrade can be derived.
pub fn record(model: &mut Provider, mapping: &Mapping, lock: &Lock, sink: &mut Sink) {
    retired::check(model, mapping, lock, sink);
    let prefix = format!("{}_", model.name);
    let empty = StateMapping::default();
    for (name, entry) in mapping
        .resources
        .iter()
        .filter(|(_, entry)| entry.state != empty)
    {
        match model.resources.get_mut(&format!("{prefix}{name}")) {
            Some(resource) => state(resource, &entry.state, &prefix),
            None if sink.has_errors() => {}
            None => sink.push(
                Diagnostic::error(
                    Code::MappingUnmatched,
                    format!("there is no resource `{name}` that has state"),
                )
                .at(&entry.position, "described here")
                .help("remove `import`, `identity`, `schema_version`, `upgrades` and `moved_from`"),
            ),
        }
    }
    let Some(previous) = lock.previous().filter(|_| !sink.has_errors()) else {
        return;
    };
    first_contact::note(previous, model, sink);
    if !lock.is_preview {
        report_reused_names(previous, model, sink);
    }
    let kept = pairs::resources(previous, model).kept.into_iter();
    let formers: BTreeMap<_, _> = kept
        .map(|(old, new)| (new.0.to_owned(), old.0.to_owned()))
        .into_map();
    for (name, resource) in &mut model.resources {
        let Some(former) = formers.get(name) else {
            continue;
        };
        let old = &previous.resources[former];
        let names = old
            .state
            .moved_from
            .iter()
            .chain(&resource.state.moved_from)
            .chain([former]);
        let names: BTreeSet<_> = names.filter(|one| *one != name).cloned().collect();
        resource.state.moved_from = names.into_iter().collect();
        let short = name.strip_prefix(&prefix).unwrap_or(name);
        let entry = mapping.resources.get(short);
        let stated = entry.map_or(&empty, |entry| &entry.state);
        let version = resource
            .schema_version
            .max(old.schema_version.saturating_add(1));
        let (
            stored,
            Derived {
                obstacles, losses, ..
            },
        ) = upgrade(old, resource, stated, version, sink);
        let advice = Advice {
            resource: short,
            attributes: [&stored, &resource.attributes],
            is_variant: Fact::SplitVariant.is_among(&resource.reasons),
            version: version - 1,
            stated: stated.upgrades.get(&version).map_or(&[], Vec::as_slice),
        };
        let obstacles = obstacles.iter().map(|one| advice.underivable(one));
        let losses = losses.iter().map(|one| advice.undecided(one));
        for error in obstacles.chain(losses).filter(|_| !lock.is_preview) {
            sink.push(match entry {
                Some(entry) => error.at(&entry.position, "the upgrade belongs here"),
                None => error,
            });
        }
    }
}

/// Reports a type name that now belongs to another resource. Terraform finds a state by its type name, so stored ids
/// would be used on other objects.
fn report_reused_names(previous: &Provider, model: &Provider, sink: &mut Sink) {
    let create_of = |resource: &Resource| pairs::call(&resource.operations.create);
    for (name, old) in &previous.resources {
        let Some(new) = model
            .resources
            .get(name)
            .filter(|new| create_of(new) != create_of(old))
        else {
            continue;
        };
        if previous
            .resources
            .values()
            .any(|other| create_of(other) == create_of(new))
        {
            let message = format!(
                "`{name}` used to be the resource at `{}`, and is now the resource at `{}`",
                create_of(old),
                create_of(new)
            );
            let help = format!(
                "existing states would point at the wrong objects: choose a name that was not in use; {AFRESH}"
            );
            sink.push(Diagnostic::error(Code::UpgradeUnderivable, message).help(help));
        }
    }
}

/// Copies the mapping's import formats, identity, former names and upgrades into `resource`.
fn state(resource: &mut Resource, entry: &StateMapping, prefix: &str) {
    let state = &mut resource.state;
    if !entry.import.is_empty() {
        state.import_formats.clone_from(&entry.import);
    }
    state.identity.clone_from(&entry.identity);
    let formers: BTreeSet<_> = entry
        .moved_from
        .iter()
        .map(|name| format!("{prefix}{name}"))
        .collect();
    state.moved_from = formers.into_iter().collect();
    for (version, steps) in entry.upgrades.iter().filter(|(_, steps)| !steps.is_empty()) {
        let stated = steps.iter().map(|step| step.value.clone()).collect();
        state.upgrades.push(Upgrade {
            version: *version,
            stated,
            derived: Vec::new(),
        });
    }
    resource.schema_version = entry
        .upgrades
        .keys()
        .copied()
        .fold(entry.schema_version, i64::max);
}

/// Sets the upgrades and schema version of `new`: keeps those of `old`, adds the mapping's, and derives the steps that
/// lead to `version`, if any are needed. Returns the old attributes after the mapping's steps, and the derived steps with
/// the changes that remain undecided.
fn upgrade(
    old: &Resource,
    new: &mut Resource,
    entry: &StateMapping,
    version: i64,
    sink: &mut Sink,
) -> (Attributes, Derived) {
    let fresh = entry
        .upgrades
        .iter()
        .filter(|(version, _)| **version > old.schema_version);
    let has_mapped_upgrade = fresh.clone().next().is_some();
    let steps: Vec<_> = fresh.flat_map(|(_, steps)| steps).collect();
    let mut stored = old.attributes.clone();
    for step in &steps {
        match simulate::apply_step(&stored, &step.value) {
            Ok(next) => stored = next,
            Err(why) => sink.push(mismatched_step(step, "previous", &why)),
        }
    }
    for step in steps {
        // A misspelt target would be dropped by a derived step.
        if let Migration::Move { to, .. } = &step.value
            && simulate::find(&stored, to).is_ok()
            && let Err(why) = simulate::find(&new.attributes, to)
        {
            sink.push(mismatched_step(step, "new", &why));
        }
    }
    let mut derived = derive(old, &stored, new);
    // Stating an upgrade for this version accepts the obstacles that no step could resolve.
    derived
        .obstacles
        .retain(|obstacle| !(has_mapped_upgrade && obstacle.remedy.is_none()));

    let earlier = old.state.upgrades.iter();
    let mut all: BTreeMap<_, _> = earlier.map(|one| (one.version, one.clone())).into_map();
    for (version, steps) in &entry.upgrades {
        let upgrade = all.entry(*version).or_default();
        for step in steps.iter().filter(|_| *version <= old.schema_version) {
            let is_new = upgrade.steps().all(|known| *known != step.value);
            let source = step.value.source();
            if is_new
                && simulate::find(&old.attributes, source).is_ok()
                && simulate::find(&new.attributes, source).is_err()
            {
                sink.push(
                    Diagnostic::error(
                        Code::UpgradeMisfit,
                        format!("current states have `{source}` and would skip this step"),
                    )
                    .at(
                        &step.position,
                        format!("for states of version {}", version - 1),
                    )
                    .help(format!(
                        "move it under `\"{}\"`, the version of current states",
                        old.schema_version
                    )),
                );
            }
        }
        upgrade.stated = steps.iter().map(|step| step.value.clone()).collect();
        upgrade
            .derived
            .retain(|step| !upgrade.stated.contains(step));
    }
    new.schema_version = new.schema_version.max(old.schema_version);
    let [before, after] = [old, new].map(|one| BTreeSet::from_iter(one.identity_names()));
    let is_retyped = derived.retyped || keyed_maps::differ(old, new);
    if is_retyped || !derived.steps.is_empty() || before != after {
        new.schema_version = version;
        all.entry(version)
            .or_default()
            .derived
            .clone_from(&derived.steps);
    }
    keyed_maps::enclose(old, new, &mut all);
    let all = all
        .into_iter()
        .map(|(version, one)| Upgrade { version, ..one });
    new.state.upgrades = all.filter(|one| one.steps().next().is_some()).collect();
    (stored, derived)
}

fn mismatched_step(step: &Placed<Migration>, schema: &str, why: &str) -> Diagnostic {
    Diagnostic::error(
        Code::UpgradeMisfit,
        format!("this state upgrade step does not match the resource's {schema} schema"),
    )
    .at(&step.position, why)
    .help(format!(
        "correct the step or move it, since steps run in the order written; {AFRESH}"
    ))
}
