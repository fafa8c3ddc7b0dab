//! Offers the `rename` that keeps an attribute whose property the API seems to have renamed.
//!
//! If `volume` goes and `litres` comes, `litres: {rename: volume}` keeps configurations and states as they are.

use crate::compare::equivalence;
use crate::diagnostic::nearest;
use crate::evolve::pairs::{Pairs, call};
use crate::model::{Attribute, Lookup, Presence, Provider};
use std::collections::{BTreeMap, BTreeSet};
use tfsdk_conventions::suggestion::Suggestion;

/// The entries of the mapping, by the kind and the name that a `Change` has.
pub(super) type Entries = BTreeMap<(&'static str, String), Entry>;

pub(super) struct Entry {
    section: &'static str,
    pub(super) name: String,
    /// The attribute of a list data source that has the elements, with a dot. Addresses in the mapping omit it.
    list: String,
}

impl Entry {
    /// `path` is that of the new attribute.
    pub(super) fn hint(&self, path: &str, old_name: &str) -> String {
        let address = path.strip_prefix(&self.list).unwrap_or(path);
        let line = Suggestion::at([self.section, self.name.as_str(), "attributes", address]);
        let line = line.set("rename", old_name);
        format!("If the API renamed it, {line} keeps its name and value.")
    }
}

/// A resource's data sources have no entry: they follow that of the resource.
pub(super) fn entries(model: &Provider) -> Entries {
    let entry = |section, name: &str| Entry {
        section,
        name: model.entry_of(name).to_owned(),
        list: String::new(),
    };
    let mut entries = Entries::new();
    let mut resource_reads = BTreeSet::new();
    for (name, resource) in &model.resources {
        entries.insert(("resource", name.clone()), entry("resources", name));
        let operations = &resource.operations;
        resource_reads.extend(operations.read.iter().chain(&operations.list).map(call));
    }
    for (name, source) in &model.data_sources {
        if resource_reads.contains(&call(&source.read)) {
            continue;
        }
        let mut own = entry("data_sources", name);
        if let Lookup::Many(list) = &source.lookup {
            own.list = format!("{list}.");
        }
        entries.insert(("data source", name.clone()), own);
    }
    for name in model.actions.keys() {
        entries.insert(("action", name.clone()), entry("actions", name));
    }
    for name in model.ephemeral.keys() {
        entries.insert(
            ("ephemeral resource", name.clone()),
            entry("ephemeral", name),
        );
    }
    entries
}

/// The new names by the removed ones. The stronger evidence chooses first, and no new attribute is offered twice.
pub(super) fn successors<'a>(attributes: &Pairs<'a, Attribute>) -> BTreeMap<&'a str, &'a str> {
    let mut found = BTreeMap::<&'a str, &'a str>::new();
    for has_same_description in [true, false] {
        for (&name, &gone) in &attributes.removed {
            if found.contains_key(name) {
                continue;
            }
            let alike: Vec<(&'a str, &'a Attribute)> = attributes
                .added
                .iter()
                .map(|(&new_name, &new)| (new_name, new))
                .filter(|(new_name, _)| !found.values().any(|taken| taken == new_name))
                .filter(|(_, new)| can_replace(new, gone))
                .filter(|(_, new)| (new.description == gone.description) == has_same_description)
                .collect();
            let similar = nearest(alike.iter().map(|(new_name, _)| *new_name), name);
            let successor = match alike[..] {
                [(only, _)] if has_same_description && is_distinct(gone, attributes) => Some(only),
                _ => similar,
            };
            if let Some(successor) = successor {
                found.insert(name, successor);
            }
        }
    }
    found
}

/// A read-only attribute cannot keep an argument.
fn can_replace(new: &Attribute, old: &Attribute) -> bool {
    let loses_argument = new.presence == Presence::Computed && old.presence != Presence::Computed;
    !loses_argument && equivalence::kinds(&new.kind, &old.kind)
}

/// Whether no other removed attribute has its type and description.
fn is_distinct(gone: &Attribute, attributes: &Pairs<'_, Attribute>) -> bool {
    let twins = attributes.removed.values().filter(|other| {
        other.description == gone.description && equivalence::kinds(&other.kind, &gone.kind)
    });
    twins.count() == 1
}
