//! Fills the provider with its resources, data sources, actions and ephemeral resources.
//!
//! The order is: infer proposals (groups of operations), complete them by `pairing`, screen them with `infer::safety`,
//! restore the operations of the previous model, apply the mapping's selection, lower each proposal, and report the
//! mapping keys without effect and the unused operations.
//!
//! | Question | Modules |
//! | --- | --- |
//! | How are incomplete proposals completed? | `pairing` |
//! | Which proposals does a command about one resource need? | `vicinity` |
//! | Which types does a proposal become? | `proposals`, `split` |
//! | Is a resource certain not to work? | `unworkable` |
//! | Which objects are still missing, and which entry would add each? | `candidates` |
//! | Why does a document give no type at all? | `refusal` |
//! | Does a resource keep the lock's operations against inference? | `overruled` |
//! | What is added to the finished types? | `expressions`, `canonical_forms`, `constraints`, `twins`, `import_lists`, `custom` |
//! | Is a text in braces a misspelled placeholder? | `braces` |
//! | Does a mapping key have no effect? | `ineffective_keys`, `used_keys`, `other_values` |

mod braces;
pub mod candidates;
mod canonical_forms;
mod constraints;
pub mod custom;
mod expressions;
pub mod import_lists;
mod ineffective_keys;
mod other_values;
mod overruled;
mod pairing;
mod proposals;
pub mod refusal;
mod split;
mod twins;
mod unworkable;
mod used_keys;
pub mod vicinity;

pub(crate) use proposals::why_held_back;

use crate::audit::Audit;
use crate::diagnostic::Sink;
use crate::infer::{Proposal, real_create, safety, second_paths};
use crate::lower::context::Context;
use crate::lower::context::relatives::Relatives;
use crate::lower::data_source::named_sources;
use crate::lower::invocation::{action, ephemeral, sessions};
use crate::lower::lint::unused_operations;
use crate::lower::locked::{self, Lock};
use crate::lower::operation::needed_parameters;
use crate::lower::overrides::documentation;
use crate::lower::provider::{authentication, path_defaults};
use crate::lower::reference::operation_index;
use crate::lower::selection::{self, draft_names, entities, extent, opt_in};
use crate::lower::suspicion;
use crate::model::Provider;
use std::collections::BTreeSet;
use vicinity::Vicinity;

/// The proposals of a document, which no resource's entry changes. They take most of the time of lowering one resource.
pub(crate) type Proposed = std::cell::OnceCell<Vec<Proposal>>;

/// The reason of an operation that is beyond the vicinity. No model stores it.
const OUT_OF_REACH: &str = "the command is about other types";

/// What is lowered of a provider, from proposals that are kept for its other parts.
#[derive(Clone, Copy)]
pub(crate) struct Part<'a> {
    /// Only these resources and their data sources, without the passes over the whole provider.
    pub names: Option<&'a BTreeSet<&'a str>>,
    /// Only its proposals, with all passes.
    pub vicinity: Option<&'a Vicinity>,
    proposed: &'a Proposed,
}

impl<'a> Part<'a> {
    pub fn whole(proposed: &'a Proposed) -> Self {
        Self {
            names: None,
            vicinity: None,
            proposed,
        }
    }

    /// By their names in the mapping.
    pub fn resources(names: &'a BTreeSet<&'a str>, proposed: &'a Proposed) -> Self {
        Self {
            names: Some(names),
            ..Self::whole(proposed)
        }
    }

    pub fn vicinity(vicinity: &'a Vicinity, proposed: &'a Proposed) -> Self {
        Self {
            vicinity: Some(vicinity),
            ..Self::whole(proposed)
        }
    }
}

/// Adds all generated types, and lists every other operation under `skipped`. With `only`, it adds just that part.
/// Returns the selected proposals.
pub(super) fn add_types(
    context: Context<'_>,
    locked: &Lock<'_>,
    provider: &mut Provider,
    only: Option<Part<'_>>,
    sink: &mut Sink,
) -> Vec<Proposal> {
    let Context { api, mapping, .. } = context;
    let infer = || propose(context, &provider.name);
    let proposed = only.map_or_else(infer, |part| part.proposed.get_or_init(infer).clone());
    let mut proposals = with_entries(context, proposed, sink);
    let inferred = locked.keeps_any().then(|| proposals.clone());
    let overruled = locked::operations::restore(context, locked, &mut proposals);
    let mut decided = vec![None; api.operations.len()];
    authentication::decide(api, mapping, &mut decided);
    let mut proposals = proposals::select(context, proposals, &mut decided, sink);
    let named = named_sources::claim(context, &mut proposals, sink);
    let relatives = Relatives::new(proposals.clone());
    let empty = provider.clone();
    let audit = Audit::new(api, &empty);
    let context = Context {
        relatives: &relatives,
        audit: Some(&audit),
        ..context
    };
    let mut used = vec![false; api.operations.len()];
    let names = only.and_then(|part| part.names);
    proposals.retain(|proposal| names.is_none_or(|names| names.contains(&*proposal.name)));
    // That depends on all proposals, also on those that a vicinity lacks.
    let optional = optional_names(context, &proposals);
    let out_of_reach = match only.and_then(|part| part.vicinity) {
        Some(vicinity) => vicinity.narrow(context, &mut proposals),
        None => vec![false; api.operations.len()],
    };
    for (decided, _) in decided.iter_mut().zip(&out_of_reach).filter(|(_, is)| **is) {
        decided.get_or_insert(OUT_OF_REACH);
    }
    let split_names = add_proposals(
        context,
        locked,
        (&proposals, &optional),
        provider,
        &mut used,
        sink,
    );
    if names.is_some() {
        locked::value_names::in_other_types(locked, provider);
        braces::respell(provider, mapping);
        return proposals;
    }
    if let Some(inferred) = inferred.filter(|_| !overruled.is_empty()) {
        overruled::lower(context, locked, inferred, &overruled, &empty, provider);
    }
    for (name, entry) in &mapping.resources {
        documentation::add(provider, name, entry);
    }
    extent::free_names(provider, mapping, &split_names);
    add_named_sources(context, provider, &named, &mut used, sink);
    let is_open = |index: usize| !locked::is_ignored(context, index) && decided[index].is_none();
    ephemeral::add(context, provider, &mut used, sink);
    sessions::add(context, provider, &mut used, is_open, sink);
    action::add(context, provider, &mut used, is_open, sink);
    braces::respell(provider, mapping);
    braces::report(mapping, provider, sink);
    path_defaults::others(provider, &mapping.provider);
    suspicion::hide_in_invocations(context, provider);
    locked::value_names::in_other_types(locked, provider);
    locked::data_source::keep(
        context,
        locked,
        &proposals,
        &|index| !is_open(index),
        provider,
    );
    locked::invocation::keep(context, locked, provider);
    locked::value_names::offer(locked, provider);
    needed_parameters::add_polls(context, provider);
    locked::record(context, &proposals, provider);
    expressions::report(context, provider, sink);
    if !sink.has_errors() {
        ineffective_keys::report(context, locked, &proposals, (&empty, provider), sink);
    }
    let called = operation_index::called(provider);
    extent::apply(provider, mapping, &split_names);
    for index in overruled.iter().flat_map(Proposal::operations) {
        decided[index]
            .get_or_insert("the lock keeps its resource as it was; `--update` lets that use it");
    }
    let before = unused_operations::Decisions {
        chosen: &used,
        decided: &decided,
        called: &called,
        out_of_reach: &out_of_reach,
    };
    unused_operations::report(context, provider, before);
    proposals
}

/// Adds the entries of `data_sources`, each with its expressions.
fn add_named_sources(
    context: Context<'_>,
    provider: &mut Provider,
    named: &[named_sources::Named<'_>],
    used: &mut [bool],
    sink: &mut Sink,
) {
    for source @ (_, entry) in named {
        let earlier = expressions::Earlier::of(provider, entry);
        named_sources::add(context, provider, std::slice::from_ref(source), used, sink);
        if let Some(earlier) = earlier {
            expressions::add(context, entry, &earlier, provider, sink);
        }
    }
}

fn propose(context: Context<'_>, provider: &str) -> Vec<Proposal> {
    let Context { api, mapping, .. } = context;
    let mut proposals = draft_names::propose(api, mapping, provider);
    real_create::choose(api, &mut proposals);
    pairing::complete(context, provider, &mut proposals);
    second_paths::hold_back(api, &mut proposals);
    safety::screen(api, &mut proposals);
    proposals
}

/// Adds the mapping's own resources.
fn with_entries(
    context: Context<'_>,
    mut proposals: Vec<Proposal>,
    sink: &mut Sink,
) -> Vec<Proposal> {
    let Context { api, mapping, .. } = context;
    selection::yield_to_entries(api, mapping, &mut proposals);
    let mut proposals = entities::apply(api, proposals, sink);
    opt_in::find_lists(api, mapping, &context.objects.pinned, &mut proposals);
    proposals
}

/// The names of the proposals whose data sources are opt-in.
fn optional_names(context: Context<'_>, proposals: &[Proposal]) -> BTreeSet<String> {
    let is_optional = opt_in::find(context.api, context.mapping, proposals);
    let optional = proposals.iter().zip(is_optional).filter(|(_, is)| *is);
    optional.map(|(one, _)| one.name.clone()).collect()
}

/// Adds the types of all proposals, and returns the names of the resources that were split off by variant.
fn add_proposals(
    context: Context<'_>,
    locked: &Lock<'_>,
    (proposals, optional): (&[Proposal], &BTreeSet<String>),
    provider: &mut Provider,
    used: &mut [bool],
    sink: &mut Sink,
) -> BTreeSet<String> {
    let mut split_names = BTreeSet::new();
    let is_optional = |proposal: &Proposal| optional.contains(&proposal.name);
    let (last, first): (Vec<&Proposal>, Vec<&Proposal>) =
        proposals.iter().partition(|one| is_optional(one));
    for proposal in first.into_iter().chain(last) {
        // Data sources become opt-in only if the API has resources, and released ones stay.
        if is_optional(proposal) && !provider.resources.is_empty() {
            let reads = [proposal.read, proposal.list].into_iter().flatten();
            let pinned = &context.objects.pinned;
            context
                .skip_reasons
                .make_opt_in(reads.filter(|read| !pinned.lacks_data_source(provider, *read)));
        }
        split_names.extend(proposals::add(
            context, locked, proposal, provider, used, sink,
        ));
    }
    split_names
}
