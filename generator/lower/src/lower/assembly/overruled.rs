//! Handles resources that keep the operations of the lock (the previous model) although inference now chooses others.
//! Each is lowered again without the lock, to show what `--update` would change.

use super::proposals;
use crate::diagnostic::Sink;
use crate::infer::Proposal;
use crate::lower::context::Context;
use crate::lower::context::trial::{self, Isolation};
use crate::lower::locked::Lock;
use crate::lower::reference::operation_index;
use crate::model::Provider;

/// Lowers the `overruled` proposals as inferred, on a copy of `empty` (the provider without types), and stores the
/// resources in `locked.inferred`. Their data sources are added to `provider` if it has the resource and does not use
/// their read operation yet. `all_inferred` are all proposals before the lock was applied.
pub fn lower(
    context: Context<'_>,
    locked: &Lock<'_>,
    all_inferred: Vec<Proposal>,
    overruled: &[Proposal],
    empty: &Provider,
    provider: &mut Provider,
) {
    let objects = &context.objects.fresh(context.objects.pinned.clone());
    let trial = trial::run(context, Isolation::Notes { objects }, |context, sink| {
        lower_unlocked(context, all_inferred, overruled, empty, sink)
    });
    let inferred = trial.outcome;
    let called = operation_index::called(provider);
    let prefix = format!("{}_", provider.name);
    for (name, mut source) in inferred.data_sources {
        let is_unused = !called.contains(&(source.read.method, source.read.path.clone()));
        if is_unused && provider.resources.contains_key(&name) {
            context.share(&mut source.attributes);
            provider.data_sources.insert(name, source);
        }
    }
    let resources = inferred.resources.into_iter();
    let resources = resources
        .filter_map(|(name, resource)| Some((name.strip_prefix(&prefix)?.to_owned(), resource)));
    locked.inferred.borrow_mut().resources.extend(resources);
}

fn lower_unlocked(
    context: Context<'_>,
    all_inferred: Vec<Proposal>,
    overruled: &[Proposal],
    empty: &Provider,
    sink: &mut Sink,
) -> Provider {
    let count = context.api.operations.len();
    let (mut inferred, used) = (empty.clone(), &mut vec![false; count]);
    for proposal in proposals::select(context, all_inferred, &mut vec![None; count], sink) {
        let mut creates = overruled.iter().filter_map(|other| other.create);
        if creates.any(|create| proposal.create == Some(create)) {
            let unlocked = &Lock::default();
            proposals::add(context, unlocked, &proposal, &mut inferred, used, sink);
        }
    }
    inferred
}
