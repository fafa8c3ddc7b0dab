//! Names the candidates of a family: after its object, and after the create if it has several.

use super::families::Family;
use crate::infer::evidence::fields;
use crate::infer::evidence::meaning::Route;
use crate::infer::{self, Proposal};
use crate::lower::context::Context;
use crate::model::Provider;
use crate::naming;
use crate::openapi::Api;
use std::collections::BTreeSet;
use tfsdk_conventions::collections::OrderBy;

/// The names that are taken. An entry with the name of another proposal would change that one.
pub struct Names(BTreeSet<String>);

impl Names {
    pub fn new(context: Context<'_>, proposals: &[Proposal], provider: &Provider) -> Self {
        let prefix = format!("{}_", provider.name);
        let types = provider
            .resources
            .keys()
            .chain(provider.data_sources.keys());
        let types = types.filter_map(|name| name.strip_prefix(&prefix));
        let entries = context.mapping.resources.keys().map(String::as_str);
        let proposed = proposals.iter().map(|proposal| proposal.name.as_str());
        Self(
            types
                .chain(entries)
                .chain(proposed)
                .map(str::to_owned)
                .collect(),
        )
    }

    /// That of inference, or else the last nouns of the path: one at the top, and two below a parent.
    pub fn of_object(&mut self, api: &Api, family: &Family<'_>) -> String {
        if let Some(known) = family.known {
            return known.name.clone();
        }
        let item = family
            .object
            .delete
            .or(family.object.read)
            .unwrap_or_default();
        let nouns = nouns(api, item);
        let has_parent = api.operations[item].path.contains("}/");
        let widths = 1 + usize::from(has_parent)..=nouns.len();
        let mut names = widths.map(|width| nouns[nouns.len() - width..].join("_"));
        let name = names.find(|name| !self.0.contains(name));
        self.unique(&name.unwrap_or_else(|| nouns.join("_")))
    }

    pub fn unique(&mut self, wanted: &str) -> String {
        let legal = if naming::is_legal(wanted) {
            wanted
        } else {
            "object"
        };
        let mut name = legal.to_owned();
        while !self.0.insert(name.clone()) {
            name.push_str("_item");
        }
        name
    }
}

/// The family's creates by the word that only their path has, such as `public` in `/programs/public`.
pub fn kinds(api: &Api, family: &Family<'_>) -> Vec<(Option<String>, Vec<usize>)> {
    let item = family
        .object
        .delete
        .or(family.object.read)
        .unwrap_or_default();
    // A singleton is one object, however many operations write it.
    if family.key.is_none() && !family.creates.is_empty() {
        let mut creates = family.creates.clone();
        creates.order_by_key(|create| fields::request(&api.operations[*create]).is_none());
        return vec![(None, creates)];
    }
    let of_item = nouns(api, item);
    let mut kinds: Vec<(Option<String>, Vec<usize>)> = Vec::new();
    for &create in &family.creates {
        let kind = nouns(api, create)
            .into_iter()
            .rfind(|noun| !of_item.contains(noun));
        match kinds.iter_mut().find(|(other, _)| *other == kind) {
            Some((_, creates)) => creates.push(create),
            None => kinds.push((kind, vec![create])),
        }
    }
    kinds
}

/// The singulars of the fixed segments of an operation's path, without its verb.
fn nouns(api: &Api, index: usize) -> Vec<String> {
    let operation = &api.operations[index];
    let path = Route::of(operation.method, &operation.path).path_for_names();
    let segments = infer::fixed_segments(&path).into_iter();
    let names = segments.filter_map(|segment| naming::attribute(segment).ok());
    names.map(|name| naming::singular(&name)).collect()
}
