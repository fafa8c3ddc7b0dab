//! Matches each type or attribute of an old model to its counterpart in the new model, also across renames.

use crate::infer;
use crate::model::{Attribute, AttributeMap, Operation, Presence, Provider, Resource};
use std::collections::BTreeMap;
use tfsdk_conventions::collections::IntoMap;

pub(super) type Named<'a, T> = (&'a str, &'a T);

/// Old and new items, matched by successive calls of [`Pairs::by`]. Those that stay unmatched are removed or added.
pub(super) struct Pairs<'a, T> {
    pub(super) kept: Vec<(Named<'a, T>, Named<'a, T>)>,
    pub(super) removed: BTreeMap<&'a str, &'a T>,
    pub(super) added: BTreeMap<&'a str, &'a T>,
}

impl<'a, T> Pairs<'a, T> {
    pub(super) fn new(
        old: impl Iterator<Item = Named<'a, T>>,
        new: impl Iterator<Item = Named<'a, T>>,
    ) -> Self {
        Self {
            kept: Vec::new(),
            removed: old.into_map(),
            added: new.into_map(),
        }
    }

    fn pair(&mut self, old: &str, new: &str) {
        if self.removed.contains_key(old) && self.added.contains_key(new) {
            self.kept.extend(
                self.removed
                    .remove_entry(old)
                    .zip(self.added.remove_entry(new)),
            );
        }
    }

    /// Pairs those whose key is found exactly once on each side.
    pub(super) fn by<K: Ord>(mut self, key: impl Fn(&'a str, &'a T) -> K) -> Self {
        let mut groups: BTreeMap<K, [Vec<&'a str>; 2]> = BTreeMap::new();
        for (side, all) in [&self.removed, &self.added].into_iter().enumerate() {
            for (&name, &one) in all {
                groups.entry(key(name, one)).or_default()[side].push(name);
            }
        }
        for [old, new] in groups.values() {
            if let ([old], [new]) = (&old[..], &new[..]) {
                self.pair(old, new);
            }
        }
        self
    }
}

/// An operation's method and path, without the names of its parameters.
pub(super) fn call(operation: &Operation) -> String {
    format!(
        "{} {}",
        operation.method.as_str(),
        infer::key(&operation.path)
    )
}

/// Types, paired by name.
pub(super) fn types<'a, T>(
    old: &'a BTreeMap<String, T>,
    new: &'a BTreeMap<String, T>,
) -> Pairs<'a, T> {
    let named = |all: &'a BTreeMap<String, T>| all.iter().map(|(name, one)| (name.as_str(), one));
    Pairs::new(named(old), named(new)).by(|name, _| name)
}

/// Resources, paired by name, then by `moved_from`, then by the call that creates them. One that has just been taken
/// over from an old provider has no predecessor here.
pub(super) fn resources<'a>(old: &'a Provider, new: &'a Provider) -> Pairs<'a, Resource> {
    let mut pairs = types(&old.resources, &new.resources);
    let taken_over = pairs
        .added
        .extract_if(.., |name, _| new.extensions.is_old_type(name));
    let taken_over = Vec::from_iter(taken_over);
    for (name, resource) in &new.resources {
        for former in &resource.state.moved_from {
            pairs.pair(former, name);
        }
    }
    pairs = pairs.by(|_, one| {
        // The variants of a split resource share their operations and differ in constants.
        let constants = one
            .attributes
            .values()
            .filter(|one| one.presence == Presence::Constant);
        let constants: Vec<_> = constants.map(|one| format!("{:?}", one.default)).collect();
        let element = one.element.as_ref().map(|element| &element.at);
        (call(&one.operations.create), element, constants)
    });
    pairs.added.extend(taken_over);
    pairs
}

/// The attributes that Terraform sees, paired by the API's property, then by name.
pub(super) fn attributes<'a>(old: &'a AttributeMap, new: &'a AttributeMap) -> Pairs<'a, Attribute> {
    let visible = |all: &'a AttributeMap| {
        let all = all.iter().map(|(name, one)| (name.as_str(), one));
        all.filter(|(_, one)| one.presence != Presence::Constant)
    };
    Pairs::new(visible(old), visible(new))
        .by(|name, one| (name, &one.wire))
        .by(|_, one| &one.wire)
        .by(|name, _| name)
        // A variant is no property, so only its members identify it.
        .by(|name, one| match one.kind.object().filter(|_| one.inline) {
            Some(members) => Ok(Vec::from_iter(members.values().map(|own| {
                (
                    &own.wire,
                    format!("{:?}", own.default),
                    super::type_name(&own.kind),
                )
            }))),
            None => Err(name),
        })
}
