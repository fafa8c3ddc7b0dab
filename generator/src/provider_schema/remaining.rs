//! Compares schemas for a generated provider that runs beside an old one (`--beside`): what changes in the types that
//! it has taken over, and which types the old one still serves.

use super::compare::{compare_served, distance};
use super::{ProviderSchema, Types, served};
use crate::evolve::{Change, serves};
use crate::model::Provider;
use serde::Serialize;
use std::collections::BTreeMap;
use tfsdk_conventions::collections::OrderBy;

/// A type or function that the old provider serves.
#[derive(Debug, Serialize)]
pub struct Remaining {
    pub kind: &'static str,
    pub name: String,
    /// The generated type that could take its place.
    pub counterpart: Option<String>,
    /// The breaking changes of attributes, if it did.
    pub differences: Option<usize>,
}

/// The changes from `earlier` to the combined provider: `model`, with the old provider `beside` serving all other
/// types.
pub fn compare_beside(
    mut earlier: ProviderSchema,
    beside: &ProviderSchema,
    model: &Provider,
) -> Vec<Change> {
    let mut new = served::schema(model);
    let forget_kept = |earlier: &mut Types, beside: &Types, new: &Types| {
        earlier.retain(|name, _| new.contains_key(name) || !beside.contains_key(name));
    };
    forget_kept(&mut earlier.resources, &beside.resources, &new.resources);
    forget_kept(
        &mut earlier.list_resources,
        &beside.list_resources,
        &new.resources,
    );
    forget_kept(
        &mut earlier.data_sources,
        &beside.data_sources,
        &new.data_sources,
    );
    forget_kept(&mut earlier.ephemeral, &beside.ephemeral, &new.ephemeral);
    forget_kept(&mut earlier.actions, &beside.actions, &new.actions);
    new.functions.extend(beside.functions.iter().cloned());
    new.arguments
        .retain(|name, _| model.extensions.offers(name));
    new.arguments.extend(beside.arguments.clone());
    compare_served(&earlier, &new, model)
}

/// Lists the types that `old` still serves, the closest match first. `full_model` has all types that could be
/// generated, and `resembling` maps an old type's address to a generated type of another name.
pub fn remaining(
    old: &ProviderSchema,
    model: &Provider,
    full_model: &Provider,
    resembling: &BTreeMap<String, String>,
) -> Vec<Remaining> {
    let possible = served::schema(full_model);
    let mut all = Vec::new();
    for ((prefix, kind, types), (.., possible)) in old.kinds().into_iter().zip(possible.kinds()) {
        for (name, schema) in types.iter().filter(|(name, _)| !serves(model, kind, name)) {
            // A generated type with the name of another old type is the counterpart of that one.
            let other = resembling
                .get(&format!("{prefix}{name}"))
                .filter(|other| !types.contains_key(*other));
            let counterpart = [name]
                .into_iter()
                .chain(other)
                .find_map(|name| possible.get_key_value(name));
            let resource = |name| full_model.resources.get(name).filter(|_| prefix.is_empty());
            all.push(Remaining {
                kind,
                name: name.clone(),
                counterpart: counterpart.map(|(name, _)| name.clone()),
                differences: counterpart.map(|(name, new)| distance(schema, new, resource(name))),
            });
        }
    }
    all.extend(
        old.functions
            .iter()
            .filter(|name| !model.custom.functions.contains(name))
            .map(|name| Remaining {
                kind: "function",
                name: name.clone(),
                counterpart: None,
                differences: None,
            }),
    );
    all.order_by_key(|one| one.differences.unwrap_or(usize::MAX));
    all
}
