//! Lowers a resource and, if it differs from its locked form, merges the two. If no merge is valid, the inferred resource
//! is used.
//!
//! ```text
//! locked      key: slug    GET /teams/{id} at /data    title
//! inferred    key: id      GET /teams/{id}             name, colour
//! merged      key: slug    GET /teams/{id} at /data    title, colour
//! ```
//!
//! | Question | Module |
//! | --- | --- |
//! | Which name had it in the lock? | `renamed` |
//! | How often is the resource lowered and merged, and with which entry? | `attempt` |
//! | What becomes of mapping lines for attributes that only the lock has? | `deferred` |
//! | In which order are its parts merged? | `merge` |
//! | Does it keep its key? | `key` |
//! | Would that key leave objects behind without an error? | `harm` |
//! | Which requests does it send, and which attributes do they need? | `requests`, `follow_ups` |
//! | Which attributes fill their paths, and when must the mapping decide that? | `paths` |
//! | Which value marks a deleted object? | `soft_delete` |
//! | What does it wait for? | `waits` |
//! | What refers to attributes that were renamed or dropped? | `references` |

mod attempt;
mod deferred;
mod follow_ups;
mod harm;
mod key;
mod merge;
mod paths;
mod references;
mod renamed;
mod requests;
mod soft_delete;
mod waits;

use self::attempt::Attempt;
use super::operations::{self, fallbacks};
use super::spelling::{parameters, properties};
use super::{Lock, role, value_names};
use crate::compare::equivalence;
use crate::diagnostic::Sink;
use crate::lower::context::Subject;
use crate::lower::context::trial::Trial;
use crate::lower::operation::needed_parameters;
use crate::lower::provider::path_defaults;
use crate::lower::{needed_undos, resource, suspicion};
use crate::model::Resource;
use crate::openapi::Api;

/// Lowers a resource, with the decisions that the lock keeps. If it keeps any, the resource as inferred is stored in
/// `lock.inferred`. `variant` selects one of the resources that are split from a `oneOf`.
pub fn lower(
    subject: Subject<'_>,
    lock: &Lock<'_>,
    variant: Option<&str>,
    sink: &mut Sink,
) -> Result<Resource, String> {
    let resource = lower_and_merge(subject, lock, variant, sink)?;
    if let Some(error) = harm::refuse_id_of_parent(subject, &resource)
        .or_else(|| harm::refuse_element_as_singleton(subject, &resource))
    {
        sink.push(error);
    }
    Ok(resource)
}

fn lower_and_merge(
    subject: Subject<'_>,
    lock: &Lock<'_>,
    variant: Option<&str>,
    sink: &mut Sink,
) -> Result<Resource, String> {
    let inferred = try_lower_named(subject, lock, variant);
    // A merge would take such a line for one about an attribute that only the lock has.
    if lock.keeps_any()
        && let Some(entry) = subject.entry
        && let Some(undone) = needed_undos::in_entry(entry, &inferred.sink)
    {
        let subject = subject.with_entry(Some(&undone));
        let inferred = try_lower_named(subject, lock, variant);
        if inferred.outcome.is_ok() && !inferred.sink.has_errors() {
            return with_lock(subject, lock, variant, inferred, sink);
        }
    }
    with_lock(subject, lock, variant, inferred, sink)
}

fn with_lock(
    subject: Subject<'_>,
    lock: &Lock<'_>,
    variant: Option<&str>,
    inferred: Trial<Result<Resource, String>>,
    sink: &mut Sink,
) -> Result<Resource, String> {
    let Some(mut merged) = try_merge(subject, lock, variant, inferred.outcome.as_ref().ok()) else {
        return inferred.adopt(sink);
    };
    // The requests that the lock has restored also need the type's scopes and required parameters.
    needed_parameters::complete(subject.context, &mut merged.outcome);
    suspicion::show_keys(&mut merged.outcome);
    if let Ok(inferred) = inferred.outcome {
        let name = subject.proposal.name.clone();
        lock.inferred.borrow_mut().resources.insert(name, inferred);
    }
    Ok(merged.adopt(sink))
}

/// Lowers the resource without the lock.
fn try_lower(subject: Subject<'_>, variant: Option<&str>) -> Trial<Result<Resource, String>> {
    let mut trial = resource::try_lower(subject, variant);
    if let Ok(resource) = &mut trial.outcome {
        path_defaults::resource(&subject.context.mapping.provider, resource);
        needed_parameters::complete(subject.context, resource);
        suspicion::hide_in_resource(subject, resource);
    }
    trial
}

/// Like [`try_lower`], with the names of enum values that the lock allows.
fn try_lower_named(
    subject: Subject<'_>,
    lock: &Lock<'_>,
    variant: Option<&str>,
) -> Trial<Result<Resource, String>> {
    let mut trial = try_lower(subject, variant);
    if let Ok(resource) = &mut trial.outcome {
        let former = if variant.is_none() {
            renamed::former_name(subject, lock)
        } else {
            None
        };
        let name = former.unwrap_or(&subject.proposal.name);
        let locked = value_names::of_locked_resource(lock, name, &resource.attributes);
        value_names::in_resource(resource, locked);
    }
    trial
}

/// The first valid merge with the proposal or one of its fallbacks. `None` also if the lock has nothing to keep.
fn try_merge(
    subject: Subject<'_>,
    lock: &Lock<'_>,
    variant: Option<&str>,
    inferred: Option<&Resource>,
) -> Option<Trial<Resource>> {
    let (context, proposal) = (subject.context, subject.proposal);
    let is_same = |locked: &Resource| inferred.is_some_and(|inferred| is_same(locked, inferred));
    let name = proposal.name.as_str();
    let former = renamed::former_name(subject, lock).filter(|_| variant.is_none());
    let locked_name = former.unwrap_or(name);
    let locked = lock.differing_from(locked_name, name, |model| &model.resources, is_same)?;
    // The locked create would overwrite an existing object, so nothing of it is kept.
    if operations::only_edited(context, &lock.index, locked, proposal) {
        return None;
    }
    let locked = &respelled(context.api, lock, locked.clone());

    let mut fallback_proposals =
        Vec::from_iter(fallbacks::without_new_operations(proposal, locked));
    if inferred.is_none() {
        fallback_proposals.extend(fallbacks::with_list_as_read(proposal));
    }
    [proposal]
        .into_iter()
        .chain(&fallback_proposals)
        .find_map(|proposal| {
            let subject = subject.with_proposal(proposal);
            Attempt {
                subject,
                lock,
                locked,
                variant,
            }
            .run()
        })
}

/// Whether the lock has nothing to keep. The list operation and the state history are ignored, because they are added
/// later.
fn is_same(locked: &Resource, inferred: &Resource) -> bool {
    locked.operations.steps() == inferred.operations.steps()
        && locked.operations.then == inferred.operations.then
        && locked.import == inferred.import
        && locked.find == inferred.find
        && locked.soft_delete == inferred.soft_delete
        && locked.waiting.timeouts == inferred.waiting.timeouts
        && locked.waiting.waits == inferred.waiting.waits
        && equivalence::attributes(&locked.attributes, &inferred.attributes)
}

/// The locked resource with the document's names for its parameters and its key.
fn respelled(api: &Api, lock: &Lock<'_>, mut locked: Resource) -> Resource {
    let follow_ups = locked
        .operations
        .then
        .iter_mut()
        .map(|follow_up| &mut follow_up.call);
    for call in follow_ups.chain(&mut locked.find) {
        parameters::respell(api, &lock.index, call, &mut locked.attributes);
    }
    for (_, call) in role::calls_mut(&mut locked.operations) {
        parameters::respell(api, &lock.index, call, &mut locked.attributes);
    }
    properties::respell_key(api, &lock.index, &mut locked);
    locked
}
