//! Adds the results of `infer::evidence` to a provider of mapping version 2: new resources, and missing updates. No
//! existing type is renamed or loses an operation.

use crate::infer::{self, Proposal};
use crate::lower::reference::lookup;
use crate::mapping::version::Rule;
use crate::mapping::{Extent, Mapping};
use crate::model::{Fact, Topic};
use crate::openapi::{Api, Method};
use crate::source::{Position, Tree};
use std::collections::{HashMap, HashSet};

/// In mapping version 2, adds those resources and updates to `proposals` if nothing else uses their operations or
/// names. In later versions inference already has them, and they only yield to the mapping's entries.
pub fn apply(api: &Api, mapping: &Mapping, proposals: &mut Vec<Proposal>) {
    if mapping.follows(Rule::OperationsByEvidence) {
        return yield_to_entries(api, mapping, proposals);
    }
    if !mapping.follows(Rule::ConventionalOperations) {
        return;
    }
    let (assembled, others): (Vec<_>, Vec<_>) = infer::with_evidence(api, proposals)
        .into_iter()
        .partition(|one| one.is(Fact::Assembled));
    let used = Used::of(api, mapping, proposals);
    add_updates(&others, &used, proposals);
    let names: HashSet<String> = proposals.iter().map(|one| one.name.clone()).collect();
    proposals.extend(assembled.into_iter().filter(|one| {
        let mut writes = [one.create, one.update, one.delete].into_iter().flatten();
        let entry = mapping.resources.get(&one.name);
        !names.contains(&one.name)
            && !one.is(Fact::Unread)
            && !writes.any(|index| used.has(index))
            && entry.is_none_or(|own| own.at.as_ref().is_none_or(|at| at.value == one.at))
    }));
    proposals.sort_by(|a, b| a.name.cmp(&b.name));
}

fn add_updates(completed: &[Proposal], used: &Used<'_>, proposals: &mut [Proposal]) {
    let updated = completed
        .iter()
        .filter(|one| one.is(Fact::UpdateByEvidence));
    let updated: HashMap<_, _> = updated.map(|one| (one.create, one)).collect();
    for proposal in proposals.iter_mut().filter(|one| one.update.is_none()) {
        let is_certain = |one: &&&Proposal| {
            one.doubts.len() == proposal.doubts.len() && one.read == proposal.read
        };
        let found = updated.get(&proposal.create).filter(is_certain);
        if let Some(found) = found.filter(|one| one.update.is_some_and(|index| !used.has(index))) {
            let reasons = found
                .reasons
                .iter()
                .filter(|one| one.is_about(Topic::UPDATE));
            proposal.reasons.extend(reasons.cloned());
            proposal.update = found.update;
        }
    }
}

/// In later versions, drops a proposal whose create an entry uses under another name.
fn yield_to_entries(api: &Api, mapping: &Mapping, proposals: &mut Vec<Proposal>) {
    proposals.retain(|proposal| {
        let Some(create) = proposal.create.filter(|_| proposal.is(Fact::Assembled)) else {
            return true;
        };
        let mut entries = mapping.resources.iter();
        !entries.any(|(name, own)| {
            let call = own.create.as_ref().and_then(|own| own.call.as_deref());
            let is_named =
                call.is_some_and(|call| lookup::is_called(call, &api.operations[create]));
            is_named && own.at.is_none() && own.read.is_some() && *name != proposal.name
        })
    });
}

/// The operations that the provider has another use for.
struct Used<'a> {
    api: &'a Api,
    mapping: &'a Mapping,
    by_proposals: HashSet<usize>,
    /// The strings of the mapping's entries.
    mentioned: HashSet<String>,
}

impl<'a> Used<'a> {
    fn of(api: &'a Api, mapping: &'a Mapping, proposals: &[Proposal]) -> Self {
        let resources = mapping.resources.values().map(|entry| &entry.position);
        let actions = mapping.actions.values().map(|entry| &entry.position);
        let ephemeral = mapping.ephemeral.values().map(|entry| &entry.position);
        let mut mentioned = HashSet::new();
        for Position { file, pointer } in resources.chain(actions).chain(ephemeral) {
            if let Some(entry) = api.sources.file(*file).at(pointer) {
                add_strings(entry, &mut mentioned);
            }
        }
        let creatable = proposals.iter().filter(|one| one.create.is_some());
        Self {
            api,
            mapping,
            by_proposals: creatable.flat_map(Proposal::operations).collect(),
            mentioned,
        }
    }

    fn has(&self, index: usize) -> bool {
        let (operation, generate) = (&self.api.operations[index], self.mapping.generate);
        let is_inferred = [generate.actions, generate.ephemeral].contains(&Extent::Auto);
        self.by_proposals.contains(&index)
            || is_inferred && operation.method == Method::Post
            || self.mentioned.contains(&operation.call())
            || operation
                .id
                .as_ref()
                .is_some_and(|id| self.mentioned.contains(id))
    }
}

fn add_strings(tree: &Tree, strings: &mut HashSet<String>) {
    match tree {
        Tree::String(text) => drop(strings.insert(text.to_string())),
        Tree::Array(all) => all.iter().for_each(|one| add_strings(one, strings)),
        _ => (tree.members().iter()).for_each(|(_, one)| add_strings(one, strings)),
    }
}
