//! Lowers, as inferred, the proposals whose operations the lock (the previous model) has overruled. The result shows
//! what `--update` would change.

use super::proposals;
use crate::diagnostic::Sink;
use crate::infer::Proposal;
use crate::lower::attribute::cache::Objects;
use crate::lower::context::Context;
use crate::lower::locked::Locked;
use crate::lower::reference::operation_index;
use crate::model::Provider;
use std::rc::Rc;

/// `all` are the proposals as inferred. Data sources of otherwise unused operations are added to `provider`.
pub fn lower(
    context: Context<'_>,
    locked: &Locked<'_>,
    all: Vec<Proposal>,
    overruled: &[Proposal],
    empty: &Provider,
    provider: &mut Provider,
) {
    let trial = Context {
        undeleted: &Default::default(),
        uncalled: &Default::default(),
        objects: &Rc::new(Objects::new(context.objects.pinned.clone())),
        ..context
    };
    let (count, sink) = (context.api.operations.len(), &mut Sink::default());
    let (mut inferred, used) = (empty.clone(), &mut vec![false; count]);
    for proposal in proposals::select(trial, all, &mut vec![None; count], sink) {
        let mut creates = overruled.iter().filter_map(|one| one.create);
        if creates.any(|create| proposal.create == Some(create)) {
            proposals::add(
                trial,
                &Locked::default(),
                &proposal,
                &mut inferred,
                used,
                sink,
            );
        }
    }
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
    let resources =
        resources.filter_map(|(name, one)| Some((name.strip_prefix(&prefix)?.to_owned(), one)));
    locked.inferred.borrow_mut().resources.extend(resources);
}
