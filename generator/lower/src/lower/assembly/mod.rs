//! Fills the provider with its resources, data sources, actions and ephemeral resources.

mod constants_in_braces;
pub mod custom;
mod idle_lines;
pub mod import_lists;
mod pairing;
mod proposals;
mod same_schema;
mod split;

use crate::diagnostic::Sink;
use crate::infer::safety;
use crate::lower::context::Context;
use crate::lower::data_source::named_sources;
use crate::lower::invocation::{action, ephemeral, sessions};
use crate::lower::lint::unused_operations;
use crate::lower::overrides::documentation;
use crate::lower::provider::authentication;
use crate::lower::reference::{lookup, operation_index};
use crate::lower::selection::{self, additions, entities, extent, former_names, opt_in};
use crate::mapping::version::Rule;
use crate::model::Provider;
use std::collections::BTreeSet;

/// Adds all generated types, and lists every other operation under `skipped`. With `only`, a resource's name in
/// the mapping, it adds just that resource and its data sources.
pub(super) fn add_types(
    context: Context<'_>,
    provider: &mut Provider,
    only: Option<&str>,
    sink: &mut Sink,
) {
    let Context { api, mapping, .. } = context;
    let mut decided = vec![None; api.operations.len()];
    let mut proposals = former_names::propose(api, mapping, &provider.name);
    if mapping.follows(Rule::PairedBodies) {
        pairing::complete(context, &provider.name, &mut proposals);
    }
    additions::apply(api, mapping, &mut proposals);
    safety::screen(api, &mut proposals);
    let mut proposals = entities::apply(api, mapping, proposals, sink);
    opt_in::find_lists(api, mapping, &context.objects.pinned, &mut proposals);
    authentication::decide(api, mapping, &mut decided);
    let proposals = context.objects.pinned.proposals(api, mapping, proposals);
    let proposals = selection::select(api, proposals, mapping, &mut decided, sink);
    let mut proposals = selection::without_claimed(api, proposals, mapping);
    let named = named_sources::claim(context, &mut proposals, sink);
    let empty = provider.clone();
    let mut used = vec![false; api.operations.len()];
    let mut of_forms = BTreeSet::new();
    proposals.retain(|proposal| only.is_none_or(|name| proposal.name == name));
    let is_optional = opt_in::find(api, mapping, &proposals);
    let (optional, others): (Vec<_>, Vec<_>) =
        proposals.iter().zip(is_optional).partition(|(_, is)| *is);
    for (proposal, is_optional) in others.into_iter().chain(optional) {
        // An API without resources has nothing else to offer, and what was released stays.
        if is_optional && !provider.resources.is_empty() {
            let reads = [proposal.read, proposal.list].into_iter().flatten();
            let pinned = &context.objects.pinned;
            context
                .uncalled
                .make_opt_in(reads.filter(|read| !pinned.had_data_source(*read)));
        }
        of_forms.extend(proposals::add(context, proposal, provider, &mut used, sink));
    }
    if only.is_some() {
        return constants_in_braces::restore(provider, mapping);
    }
    for (name, own) in &mapping.resources {
        documentation::add(provider, name, own);
    }
    extent::free_names(provider, mapping, &of_forms);
    named_sources::add(context, provider, &named, &mut used, sink);
    let is_ignored = |index: usize| {
        let mut entries = mapping.ignore.iter();
        entries.any(|entry| lookup::means(&entry.value, &api.operations[index]))
    };
    let is_open = |index: usize| !is_ignored(index) && decided[index].is_none();
    ephemeral::add(context, provider, &mut used, sink);
    sessions::add(context, provider, &mut used, is_open, sink);
    action::add(context, provider, &mut used, is_open, sink);
    constants_in_braces::restore(provider, mapping);
    if !sink.has_errors() {
        idle_lines::report(context, &proposals, &empty, sink);
    }
    let called = operation_index::called(provider);
    extent::apply(provider, mapping, &of_forms);
    let before = unused_operations::Before {
        chosen: &used,
        decided: &decided,
        called: &called,
    };
    unused_operations::report(context, provider, before);
}
