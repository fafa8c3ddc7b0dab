//! Compares two versions of a resource: attributes, import formats, identity, destroy behaviour and upgrades.

use super::attribute::{self, Usage};
use super::consequences::Versions;
use super::{ChangeLog, Rule, code, request, unsent};
use crate::evolve::derive::{PARKED, derive};
use crate::evolve::{pairs, simulate};
use crate::model::{
    Attribute, Attributes, Migration, Nesting, OnDestroy, Predecessor, Presence, Resource, Upgrade,
};
use std::collections::{BTreeMap, BTreeSet};
use tfsdk_conventions::collections::IntoMap;

const IDENTITY_ADVICE: &str = "Update `identity` in `import` blocks.";
const REIMPORT_ADVICE: &str = "Remove its objects from the state and import them again.";

/// Records in `log` all changes between two versions of a resource.
pub(super) fn compare(old: &Resource, new: &Resource, log: &mut ChangeLog) {
    let start = log.changes.len();
    log.deprecation("", &old.deprecated, &new.deprecated);
    // Apply the upgrades' moves first: they reveal renames that the API's property names do not show.
    let mut renamed = old.attributes.clone();
    let mut formats = old.import_formats();
    for step in steps(old, new) {
        // A dropped attribute whose name another one takes would otherwise look unchanged.
        if let Migration::Drop(path) = step
            && steps(old, new).any(|other| other.target() == Some(path.as_str()))
        {
            log.removed(&path.replace(".*", ""));
        }
        if let Migration::Move { from, to } = step
            && !to.contains(PARKED)
            && let Ok(next) = simulate::apply_step(&renamed, step)
        {
            renamed = with_new_parents(&renamed, next, &new.attributes, to);
            log.renamed(&from.replace(".*", ""), &to.replace(".*", ""));
            for format in &mut formats {
                *format = format.replace(&format!("{{{from}}}"), &format!("{{{to}}}"));
            }
        }
    }
    // `destruction` reports the effect of this attribute's default.
    if let Some(switch) = new.attributes.get(&new.protected_by)
        && old.protected_by.is_empty()
        && !renamed.contains_key(&new.protected_by)
    {
        renamed.insert(new.protected_by.clone(), switch.clone());
        log.added(&new.protected_by);
    }
    log.had_update = old.operations.update.is_some();
    attribute::compare(&renamed, &new.attributes, "", Usage::Managed, log);
    log.members("timeouts.", timeouts(old), timeouts(new));
    super::additions::compare(old, new, log);
    layout(old, new, log);
    imports(&formats, &new.import_formats(), log);
    identity(old, new, log);
    destruction(old, new, log);
    let is_relocated = relocation(old, new, log);
    withdrawal(old, new, log);
    request::resource(old, new, is_relocated, log);
    state(old, new, log);
    let entry = log.entry().map_or(&log.name, |entry| &entry.name).clone();
    let versions = Versions {
        old: &renamed,
        new,
        steps: steps(old, new).collect(),
        entry: (&entry, old.schema_version),
    };
    for change in log.changes[start..]
        .iter_mut()
        .filter(|one| one.breaking && !one.attribute.is_empty())
    {
        versions.explain(change);
    }
    unsent::compare(old, new, log);
}

/// Describes the objects that a move `to` a path has made as the `new` schema does, so that only the move is reported.
fn with_new_parents(
    before: &Attributes,
    mut moved: Attributes,
    new: &Attributes,
    to: &str,
) -> Attributes {
    let to = to.replace(".*", "");
    let parents = to.match_indices('.').map(|(end, _)| &to[..end]);
    let mut is_outermost = true;
    for path in parents.filter(|path| {
        before
            .find(path)
            .is_none_or(|one| one.kind.object().is_none())
    }) {
        if let (Some(made), Some(real)) = (moved.find_mut(path), new.find(path)) {
            let is_stricter =
                std::mem::take(&mut is_outermost) && real.presence == Presence::Required;
            let presence = if is_stricter {
                made.presence
            } else {
                real.presence
            };
            *made = Attribute {
                kind: made.kind.clone(),
                presence,
                ..real.clone()
            };
        }
    }
    // Who has not set the value need not set its new parent either.
    if !is_outermost
        && let (Some(own), Some(real)) = (moved.find_mut(&to), new.find(&to))
        && own.presence == Presence::Optional
    {
        own.presence = real.presence;
    }
    moved
}

/// Records changes between attribute and block syntax, and of derived attributes.
fn layout(old: &Resource, new: &Resource, log: &mut ChangeLog) {
    let (from, to) = (&old.state, &new.state);
    let exists = |resource: &Resource, address: &str| match address {
        "timeouts" => !resource.waiting.timeouts.is_empty(),
        _ => simulate::find(&resource.attributes, address).is_ok(),
    };
    for address in BTreeSet::from_iter(from.blocks.keys().chain(to.blocks.keys())) {
        let [was, is] = [from, to].map(|state| match state.blocks.get(address) {
            None => "an attribute",
            Some(Nesting::List) => "a list block",
            Some(Nesting::Set) => "a set block",
            Some(_) => "a single block",
        });
        if was != is && exists(old, address) && exists(new, address) {
            let advice = "Rewrite it in configurations and references.";
            log.breaking(
                address,
                Rule::Type,
                &format!("is {is} instead of {was}"),
                advice,
            );
        }
    }
    for (name, template) in &from.derived {
        match to.derived.get(name) {
            Some(other) if other == template => {}
            Some(other) => {
                let what = format!(
                    "has the format {} instead of {}",
                    code(other),
                    code(template)
                );
                log.breaking(name, Rule::Id, &what, "Update what depends on its format.");
            }
            None if new.attributes.contains_key(name) => {
                log.breaking(
                    name,
                    Rule::Id,
                    "is no longer derived",
                    "Update what depends on its value.",
                );
            }
            None => log.removed(name),
        }
    }
    for name in to
        .derived
        .keys()
        .filter(|name| !from.derived.contains_key(*name))
    {
        match old.attributes.contains_key(name) {
            true => log.breaking(
                name,
                Rule::Id,
                "is now derived",
                "Update what depends on its value.",
            ),
            false => log.added(name),
        }
    }
    // Without `takes_over`, the identity's version falls, and stored zero values become changes.
    if from.takes_over.is_some()
        && to.takes_over != from.takes_over
        && to.takes_over != Some(Predecessor::SdkV2)
    {
        log.breaking(
            "",
            Rule::State,
            "no longer takes over the states of its predecessor",
            REIMPORT_ADVICE,
        );
    }
}

fn identity(old: &Resource, new: &Resource, log: &mut ChangeLog) {
    let [from, to] = [old, new].map(|one| {
        let mut names = one.identity().to_vec();
        names.sort();
        if names.is_empty() {
            "nothing".to_owned()
        } else {
            code(&names.join(", "))
        }
    });
    if from != to {
        let what = format!("is identified by {to} instead of {from}");
        log.breaking("", Rule::Id, &what, IDENTITY_ADVICE);
    }
    let names: BTreeMap<_, _> = new.identity_names().into_map();
    for (address, from) in old.identity_names() {
        if let Some(to) = names.get(address).filter(|to| **to != from) {
            let what = format!(
                "has {} instead of {} in its identity",
                code(to),
                code(&from)
            );
            log.breaking("", Rule::Id, &what, IDENTITY_ADVICE);
        }
    }
}

fn destruction(old: &Resource, new: &Resource, log: &mut ChangeLog) {
    if old.on_destroy != new.on_destroy {
        let what = match new.on_destroy {
            OnDestroy::Delete => "now deletes the object on destroy",
            OnDestroy::Forget => "now leaves the object in place on destroy",
            OnDestroy::Error => "can no longer be destroyed",
            OnDestroy::Reset(_) => "now resets the object to other values on destroy",
        };
        log.breaking(
            "",
            Rule::Destroy,
            what,
            "Review plans that destroy or replace it.",
        );
    }
    if old.protected_by.is_empty() && !new.protected_by.is_empty() {
        let advice = format!(
            "Apply `{} = false` before destroying or replacing it.",
            new.protected_by
        );
        log.breaking("", Rule::Destroy, "is now protected from deletion", &advice);
    }
}

/// Records that both the create and the read have moved to other paths. Returns whether they have.
fn relocation(old: &Resource, new: &Resource, log: &mut ChangeLog) -> bool {
    let [from, to] = [old, new].map(|one| {
        [Some(&one.operations.create), one.operations.read.as_ref()]
            .map(|call| call.map(pairs::call))
    });
    if let ([Some(was), _], [Some(is), _]) = (&from, &to)
        && was != is
        && from[1] != to[1]
    {
        let what = format!(
            "manages the objects of {} instead of {}",
            code(is),
            code(was)
        );
        log.breaking(
            "",
            Rule::Id,
            &what,
            "Check that stored ids name the same objects there.",
        );
        return true;
    }
    false
}

/// Records that the create has given way to an operation that may not make an object from the same configuration: the
/// former update, or one whose path needs a value that the server used to assign.
fn withdrawal(old: &Resource, new: &Resource, log: &mut ChangeLog) {
    let create = &new.operations.create;
    let was = pairs::call(&old.operations.create);
    let is = pairs::call(create);
    let was_update = (old.operations.update.iter()).any(|update| pairs::call(update) == is);
    let was_assigned = |name: &String| {
        let is_open = |one: &Attribute| one.presence != Presence::Required && one.default.is_none();
        old.attributes.find(name).is_some_and(is_open)
            && old.operations.create.inputs().all(|input| input != name)
    };
    if was != is && (was_update || create.path_parameters.values().any(was_assigned)) {
        let what = format!(
            "has lost its create {}, and {} may only change existing objects",
            code(&old.operations.create.call()),
            code(&create.call())
        );
        let advice =
            "Try a create on a test object. If it fails, create objects elsewhere and import them.";
        log.breaking("", Rule::Request, &what, advice);
    }
}

/// The steps that a state written by `old` goes through.
fn steps<'a>(old: &'a Resource, new: &'a Resource) -> impl Iterator<Item = &'a Migration> {
    let upgrades = new.state.upgrades.iter();
    upgrades
        .filter(|one| one.version > old.schema_version)
        .flat_map(Upgrade::steps)
}

fn timeouts(resource: &Resource) -> Vec<&'static str> {
    let steps = resource.waiting.timeouts.keys();
    steps.map(|step| step.as_str()).collect()
}

fn imports(old: &[String], new: &[String], log: &mut ChangeLog) {
    for format in old.iter().filter(|format| !new.contains(format)) {
        let instead = new.first().map_or("any id".to_owned(), |first| code(first));
        let what = format!("is no longer imported as {}", code(format));
        log.breaking(
            "",
            Rule::Import,
            &what,
            &format!("Use {instead} in imports."),
        );
    }
    for format in new.iter().filter(|format| !old.contains(format)) {
        log.compatible(
            "",
            Rule::Added,
            &format!("can be imported as {}", code(format)),
        );
    }
}

/// Records whether states of the old schema can be upgraded.
fn state(old: &Resource, new: &Resource, log: &mut ChangeLog) {
    let (from, to) = (old.schema_version, new.schema_version);
    if to < from {
        let what = format!("cannot read old states: its schema version fell from {from} to {to}");
        return log.breaking("", Rule::State, &what, REIMPORT_ADVICE);
    }
    let stored = steps(old, new).fold(old.attributes.clone(), |stored, step| {
        simulate::apply_step(&stored, step).unwrap_or(stored)
    });
    let unhandled = derive(old, &stored, new);
    for loss in &unhandled.losses {
        let what = "has no state upgrade, and the API may never return its value again";
        log.breaking(
            &loss.path.replace(".*", ""),
            Rule::State,
            what,
            "Save the value before upgrading.",
        );
    }
    // Attributes that the schema no longer has are skipped when a state is read.
    let needed = unhandled.steps.iter().filter(|step| {
        let is_there = simulate::find(&new.attributes, step.source()).is_ok();
        (is_there || step.target().is_some()) && !step.source().contains(PARKED)
    });
    let needed = needed.map(|step| format!("`{}` changes", step.source()));
    let missing: Vec<_> = needed
        .chain(unhandled.obstacles.into_iter().map(|one| one.what))
        .collect();
    for what in &missing {
        log.breaking(
            "",
            Rule::State,
            &format!("has no state upgrade, although {what}"),
            REIMPORT_ADVICE,
        );
    }
    if to > from && missing.is_empty() {
        log.compatible(
            "",
            Rule::State,
            &format!("upgrades existing states to schema version {to}"),
        );
    }
}
