//! Prints notes about the changes that the lock (the previous `model.yaml`) holds back, and that `--update` would
//! apply: breaking changes, and the new arguments that would come with them.

use super::diff::{Change, Rule, diff};
use crate::diagnostic::{Code, Diagnostic, Sink, brief, nearest};
use crate::lower::Inferred;
use crate::mapping::Mapping;
use crate::model::{Presence, Provider};
use std::collections::{BTreeMap, BTreeSet};
use tfsdk_conventions::collections::OrderBy;
use tfsdk_conventions::suggestion::{Suggestion, Value};

/// Reports one note for each type whose locked form differs from the `inferred` one in ways that the mapping has not
/// declined.
pub(crate) fn report(model: &Provider, inferred: Inferred, mapping: &Mapping, sink: &mut Sink) {
    let mut by_name: BTreeMap<String, Vec<Change>> = BTreeMap::new();
    let is_offered = |one: &Change| match one.rule {
        // A state upgrade only follows from the other changes.
        Rule::State => false,
        Rule::Presence if !one.breaking => is_read_only(model, one),
        Rule::Added => one.kind == "resource" && !one.attribute.is_empty(),
        _ => one.breaking,
    };
    for change in changes(model, inferred).into_iter().filter(is_offered) {
        by_name.entry(change.name.clone()).or_default().push(change);
    }
    let declined = mapping.declined_offers();
    let mut all = Vec::from_iter(by_name);
    all.order_by_key(|(_, changes)| changes.iter().all(|one| one.kind != "resource"));
    for (name, mut changes) in all {
        let short = name
            .strip_prefix(&format!("{}_", model.name))
            .unwrap_or(&name);
        let ids = BTreeSet::from_iter(changes.iter().map(id));
        let line =
            Suggestion::at(["declined"]).set(short, Value::list(ids.iter().map(String::as_str)));
        changes.retain(|one| {
            declined
                .get(short)
                .is_none_or(|all| !all.value.contains(&id(one)))
        });
        let rank = |one: &&Change| {
            (
                one.kind != "resource",
                !one.breaking,
                matches!(one.rule, Rule::Request),
                !one.attribute.is_empty(),
            )
        };
        let Some(first) = changes.iter().min_by_key(rank) else {
            continue;
        };
        let subject = match first.attribute.as_str() {
            "" => format!("the {}", first.kind),
            attribute if first.kind == "resource" => format!("`{attribute}`"),
            attribute => format!("the {}'s `{attribute}`", first.kind),
        };
        let count = match changes.len() {
            1 => "a change:".to_owned(),
            count => format!("{count} changes, such as:"),
        };
        let message = format!(
            "`--update {name}` offers {count} {subject} {}",
            brief(&first.what)
        );
        let subjects = changes
            .iter()
            .map(|one| format!("{name}.{}", one.attribute));
        let subjects =
            BTreeSet::from_iter(subjects.map(|one| one.trim_end_matches('.').to_owned()));
        sink.push(Diagnostic {
            subjects: Vec::from_iter(subjects),
            ..Diagnostic::note(Code::BreakingChange, message)
                .help(format!("to decline, write {line}"))
        });
    }
}

/// Names an offer in the mapping. Another change of the same attribute has another digest.
fn id(change: &Change) -> String {
    let values = Vec::from_iter(change.what.split('`').skip(1).step_by(2));
    let digest = crc32fast::hash(
        serde_json::json!([change.kind, change.rule, values])
            .to_string()
            .as_bytes(),
    );
    let subject = if change.attribute.is_empty() {
        "itself"
    } else {
        &change.attribute
    };
    format!("{subject}-{:04x}", digest & 0xffff)
}

/// Warns of an entry of `declined` for a type that the provider does not have.
pub(crate) fn check_declined(model: &Provider, mapping: &Mapping, sink: &mut Sink) {
    let prefix = format!("{}_", model.name);
    let known = type_names(model).filter_map(|name| name.strip_prefix(&prefix));
    for (name, entry) in mapping.declined_offers() {
        // The review has questions about the provider itself.
        if name == "provider" && entry.value.is_empty() {
            continue;
        }
        if known.clone().all(|one| one != name) && !model.candidates.contains_key(name) {
            let help = nearest(known.clone(), name).map_or("remove the entry".to_owned(), |near| {
                format!("did you mean `{near}`?")
            });
            let message = format!("`declined` names `{name}`, but the provider has no such type");
            sink.push(
                Diagnostic::warning(Code::MappingUnmatched, message)
                    .at(&entry.position, "")
                    .help(help),
            );
        }
    }
}

fn type_names(model: &Provider) -> impl Iterator<Item = &String> + Clone {
    (model.resources.keys())
        .chain(model.data_sources.keys())
        .chain(model.actions.keys())
        .chain(model.ephemeral.keys())
}

/// Whether the lock keeps the attribute of a resource from becoming an argument.
fn is_read_only(model: &Provider, change: &Change) -> bool {
    let resource = model
        .resources
        .get(&change.name)
        .filter(|_| change.kind == "resource");
    let attribute = resource.and_then(|one| one.attributes.find(&change.attribute));
    attribute.is_some_and(|one| one.presence == Presence::Computed)
}

/// The changes from the locked types to the inferred ones.
fn changes(model: &Provider, inferred: Inferred) -> Vec<Change> {
    fn pairs<T: Clone>(
        prefix: &str,
        kept: &BTreeMap<String, T>,
        inferred: impl IntoIterator<Item = (String, Option<T>)>,
    ) -> (BTreeMap<String, T>, BTreeMap<String, T>) {
        let (mut old, mut new) = (BTreeMap::new(), BTreeMap::new());
        for (name, inferred) in inferred {
            let name = format!("{prefix}_{name}");
            if let Some(kept) = kept.get(&name) {
                new.extend(inferred.map(|one| (name.clone(), one)));
                old.insert(name, kept.clone());
            }
        }
        (old, new)
    }
    fn present<T>(all: BTreeMap<String, T>) -> impl Iterator<Item = (String, Option<T>)> {
        all.into_iter().map(|(name, one)| (name, Some(one)))
    }
    if inferred.is_empty() {
        return Vec::new();
    }
    let (mut old, mut new, name) = (model.clone(), model.clone(), &model.name);
    (old.resources, new.resources) = pairs(name, &model.resources, present(inferred.resources));
    // Twins are added after the lock is merged, so the inferred form lacks them.
    for (inferred, kept) in new.resources.values_mut().zip(old.resources.values()) {
        inferred.twins.clone_from(&kept.twins);
    }
    (old.data_sources, new.data_sources) = pairs(name, &model.data_sources, inferred.data_sources);
    (old.actions, new.actions) = pairs(name, &model.actions, present(inferred.actions));
    (old.ephemeral, new.ephemeral) = pairs(name, &model.ephemeral, present(inferred.ephemeral));
    diff(&old, &new)
}

/// Refuses a name after `--update` that the lock does not have.
pub(crate) fn check_names(updates: &[String], previous: &Provider, sink: &mut Sink) {
    let types = type_names(previous);
    for name in updates.iter().filter(|name| !name.is_empty()) {
        let full = format!("{}_{name}", previous.name);
        if types.clone().all(|one| one != name && *one != full) {
            let help = match nearest(types.clone(), name).or_else(|| nearest(types.clone(), &full))
            {
                Some(nearest) => format!("did you mean `{nearest}`?"),
                None => "name a type that a note offers, or pass `--update` alone for all types"
                    .to_owned(),
            };
            let message = format!("`--update` names `{name}`, but the lock has no such type");
            sink.push(Diagnostic::error(Code::BreakingChange, message).help(help));
        }
    }
}
