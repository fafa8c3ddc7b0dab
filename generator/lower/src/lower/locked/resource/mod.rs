//! Lowers a resource and, if it differs from its form in the previous model (the lock), merges the two. If no merge is
//! valid, the inferred resource is used.

mod merge;
mod then;

use super::attribute::keep_literal_lines;
use super::entry::{self, Changed, Digests};
use super::fit::{Fit, Followed, Verdict};
use super::index::is_same_call;
use super::request::Request;
use super::spelling::wire;
use super::{Locked, operations};
use crate::check;
use crate::compare::equivalence;
use crate::diagnostic::Sink;
use crate::lower::context::Subject;
use crate::lower::context::trial::Trial;
use crate::lower::operation::needed_parameters;
use crate::lower::overrides::{self, renaming};
use crate::lower::provider::path_defaults;
use crate::lower::resource;
use crate::mapping::{OperationMapping, ResourceMapping};
use crate::model::{Fact, Operation, Resource};
use crate::openapi::Api;
use crate::source::Position;

type Lowered = Trial<Resource>;

/// Lowers a resource, with the decisions that the lock keeps. If it keeps any, the resource as inferred is
/// stored in `locked.inferred`.
pub fn lower(
    subject: Subject<'_>,
    locked: &Locked<'_>,
    variant: Option<&str>,
    sink: &mut Sink,
) -> Result<Resource, String> {
    let name = &subject.proposal.name;
    let unlocked = try_with_defaults(subject, variant);
    let inferred = &unlocked.outcome;
    let is_same = |old: &Resource| inferred.as_ref().is_ok_and(|new| is_same(old, new));
    let kept = locked
        .differing(name, |model| &model.resources, is_same)
        .filter(|old| !operations::only_edited(subject.context, locked, old, subject.proposal))
        .and_then(|old| {
            let old = &respelled(subject.context.api, locked, old.clone());
            let attempt = |proposal| {
                let subject = subject.with_proposal(proposal);
                Attempt {
                    subject,
                    locked,
                    old,
                    variant,
                }
                .kept()
            };
            let plain = operations::without_gains(subject.proposal, old);
            let listed = match inferred {
                Ok(_) => None,
                Err(_) => operations::without_read(subject.proposal),
            };
            [subject.proposal]
                .into_iter()
                .chain(&plain)
                .chain(&listed)
                .find_map(attempt)
        });
    let Some(mut kept) = kept else {
        return unlocked.adopt(sink);
    };
    needed_parameters::complete(subject.context, &mut kept.outcome);
    if let Ok(inferred) = unlocked.outcome {
        let all = &mut locked.inferred.borrow_mut().resources;
        all.insert(name.clone(), inferred);
    }
    Ok(kept.adopt(sink))
}

fn respelled(api: &Api, locked: &Locked<'_>, mut old: Resource) -> Resource {
    let further = old.operations.then.iter_mut().map(|one| &mut one.call);
    wire::parameters(
        api,
        &locked.index,
        further.chain(&mut old.find),
        &mut old.attributes,
    );
    let steps = old.operations.steps_mut().into_iter().flatten();
    wire::parameters(api, &locked.index, steps, &mut old.attributes);
    wire::key(api, &locked.index, &mut old);
    old
}

fn try_with_defaults(
    subject: Subject<'_>,
    variant: Option<&str>,
) -> Trial<Result<Resource, String>> {
    let mut trial = resource::try_lower(subject, variant);
    if let Ok(resource) = &mut trial.outcome {
        path_defaults::resource(&subject.context.mapping.provider, resource);
        needed_parameters::complete(subject.context, resource);
    }
    trial
}

/// Ignores the list operation and the state history, which are added later.
fn is_same(old: &Resource, new: &Resource) -> bool {
    old.operations.steps() == new.operations.steps()
        && (&old.operations.then, &old.import, &old.find)
            == (&new.operations.then, &new.import, &new.find)
        && (&old.soft_delete, &old.waiting.timeouts) == (&new.soft_delete, &new.waiting.timeouts)
        && equivalence::attributes(&old.attributes, &new.attributes)
}

/// The index of the update in [`steps`].
const UPDATE: usize = 2;

/// An attempt to keep the resource `old` with the operations of one proposal.
#[derive(Clone, Copy)]
struct Attempt<'a> {
    subject: Subject<'a>,
    locked: &'a Locked<'a>,
    old: &'a Resource,
    variant: Option<&'a str>,
}

impl<'a> Attempt<'a> {
    /// The merged resource, with as much of the lock as fits the document; `None` if it would be invalid.
    fn kept(self) -> Option<Lowered> {
        let fit = Fit {
            api: self.subject.context.api,
            locked: self.locked,
            former: &self.old.attributes,
        };
        let mut followed = Followed::default();
        loop {
            let (mut merged, [plain, enveloped]) = self.merged(&followed)?;
            let misfits = fit.resource(&merged.outcome, [&plain, &enveloped]);

            let (attributes, update) = (
                &mut merged.outcome.attributes,
                merged.outcome.operations.update.as_mut(),
            );
            match followed.settle(&misfits, attributes, update, &enveloped.attributes) {
                Verdict::Fits => return check::is_sound(&merged.outcome).then_some(merged),
                Verdict::MergeAgain => {}
                Verdict::Unfit => return None,
            }
        }
    }

    /// The merged resource, and the inferred one without and with the locked envelopes.
    fn merged(self, followed: &Followed) -> Option<(Lowered, [Resource; 2])> {
        let context = self.subject.context;
        let stated = entry::of_resource(context, &self.subject.proposal.name, self.old)
            .or(self.subject.user_entry());
        let changed = Digests::of_resource(context, stated, self.old)
            .changed_since(&self.old.reasons)
            .with(followed);
        let mut entry = (self.subject.entry.cloned())
            .unwrap_or_else(|| ResourceMapping::at(&Position::default()));
        let mut lowered = self.lowered(self.subject.entry)?;
        let plain = lowered.outcome.clone();
        if self.add_envelopes(&lowered.outcome, &changed, &mut entry) {
            lowered = self.lowered(Some(&entry))?;
            lowered.outcome.doubts.clone_from(&plain.doubts);
        }
        let mut deferred = ResourceMapping::at(&entry.position);
        if lowered.sink.has_errors() {
            deferred.attributes = self.defer(&mut entry)?;
            lowered = self.lowered(Some(&entry))?;
        }
        let Trial {
            outcome: resource,
            mut sink,
        } = lowered;
        let inferred = [plain, resource.clone()];
        let mut resource = merge::merged(self, resource, &changed, followed, &deferred)?;
        let name = &self.subject.proposal.name;
        apply_deferred(&deferred, name, &mut resource, &mut sink);
        let merged = Trial {
            outcome: resource,
            sink,
        };
        Some((merged, inferred))
    }

    fn lowered(self, entry: Option<&ResourceMapping>) -> Option<Lowered> {
        let subject = self.subject.with_entry(entry);
        let Trial { outcome, sink } = try_with_defaults(subject, self.variant);
        let mut outcome = outcome.ok()?;
        keep_literal_lines(self.old, &mut outcome);
        Some(Trial { outcome, sink })
    }

    /// The locked form of `call`, which is one of the [`steps`].
    fn request(self, step: usize, call: &Operation) -> Option<Request<'a>> {
        let api = self.subject.context.api;
        let locked = self.old.operations.steps()[step].filter(|one| is_same_call(one, call))?;
        Some(Request {
            api,
            locked,
            documented: self.locked.index.operation(api, locked)?,
            attributes: &self.old.attributes,
            is_update: step == UPDATE,
        })
    }

    /// Adds the locked envelopes to the mapping entry where inference has chosen others. Returns whether it added any.
    fn add_envelopes(
        self,
        inferred: &Resource,
        changed: &Changed,
        type_entry: &mut ResourceMapping,
    ) -> bool {
        let (position, mut is_added) = (type_entry.position.clone(), false);
        let entries = [
            &mut type_entry.create,
            &mut type_entry.read,
            &mut type_entry.update,
        ];
        let calls = inferred.operations.steps();
        for (step, (call, entry)) in calls.into_iter().zip(entries).enumerate() {
            let Some((call, request)) = call
                .filter(|_| !changed.has_request(step))
                .and_then(|call| Some((call, self.request(step, call)?)))
            else {
                continue;
            };
            let wrap = request
                .keeps_wraps(call)
                .then(|| request.locked.wraps.clone());
            let unwrap = request
                .keeps_unwraps(call)
                .then(|| request.locked.unwraps.clone());
            if wrap.is_some() || unwrap.is_some() {
                let entry = entry.get_or_insert_with(|| OperationMapping::at(&position));
                entry.wrap = wrap.or(entry.wrap.take());
                entry.unwrap = unwrap.or(entry.unwrap.take());
                is_added = true;
            }
        }
        is_added
    }

    /// Removes from the mapping entry, and returns, the entries of attributes that only the lock has under that name.
    fn defer(self, type_entry: &mut ResourceMapping) -> Option<overrides::Entries> {
        let plain = ResourceMapping {
            attributes: Default::default(),
            ..type_entry.clone()
        };
        let inferred = self.lowered(Some(&plain))?.outcome.attributes;
        let all = type_entry.attributes.iter().filter_map(|(address, entry)| {
            let renamed = renaming::followed(address, type_entry);
            let locked = [&renamed, address]
                .into_iter()
                .find(|one| self.old.attributes.find(one).is_some())?;
            let mut entry = entry.clone();
            entry.rename.take_if(|_| *locked == renamed);
            let is_unknown = inferred.find(address).is_none()
                && !entry.extra
                && entry.from.is_none()
                && entry.to.is_none();
            is_unknown.then(|| (address.clone(), (locked.clone(), entry)))
        });
        let (addresses, deferred): (Vec<_>, _) = all.unzip();
        type_entry
            .attributes
            .retain(|address, _| !addresses.contains(address));
        (!addresses.is_empty()).then_some(deferred)
    }
}

/// Applies the entries that `defer` set aside to the merged attributes, without repeating reasons from an earlier run.
fn apply_deferred(
    deferred: &ResourceMapping,
    name: &str,
    resource: &mut Resource,
    sink: &mut Sink,
) {
    let mut entries = deferred.attributes.clone();
    for (address, entry) in &mut entries {
        let known = resource
            .attributes
            .find(address)
            .map(|one| one.reasons.clone());
        entry
            .reasons
            .retain(|one| known.as_ref().is_none_or(|known| !known.contains(one)));
    }
    if !entries.is_empty() {
        overrides::entry::apply(&mut resource.attributes, name, &entries, sink);
        renaming::follow(resource, deferred);
    }
    // Drop `Fact::Kept`, which would otherwise depend on whether an earlier run has already renamed the attribute.
    for address in entries
        .keys()
        .map(|address| renaming::followed(address, deferred))
    {
        let found = resource.attributes.find_mut(&address);
        found
            .into_iter()
            .for_each(|one| one.reasons.retain(|reason| !reason.is(Fact::Kept)));
    }
}
