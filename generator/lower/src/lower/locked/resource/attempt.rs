//! Tries to keep a locked resource with the operations of one proposal.
//!
//! Attributes can only be matched if both sides look at the same object. So the resource is lowered again with the locked
//! envelopes, as if its entry stated them. The merge is then repeated until it fits the document.
//!
//! ```text
//! 1. lower                      data {id, name}, meta
//! 2. lower with `unwrap: data`  id, name
//! 3. merge, and check           the locked `size` has the wrong type
//! 4. merge again                inference decides `size`, and the result fits
//! ```
//!
//! Each misfit adds to the `Concessions`, the decisions that the next merge leaves to inference. The loop ends when
//! there is nothing left to concede.

use super::{deferred, harm, merge, paths, try_lower};
use crate::check;
use crate::lower::context::Subject;
use crate::lower::context::trial::Trial;
use crate::lower::locked::Lock;
use crate::lower::locked::attribute::keep_literal_lines;
use crate::lower::locked::entry::{self, Changed, Digests};
use crate::lower::locked::fit::{Baseline, Concessions, Fit, Verdict};
use crate::lower::locked::index::is_same_call;
use crate::lower::locked::request::LockedRequest;
use crate::lower::locked::role::{self, Role};
use crate::lower::locked::value_names;
use crate::mapping::{OperationMapping, ResourceMapping};
use crate::model::{Operation, Resource};
use crate::source::Position;

#[derive(Clone, Copy)]
pub struct Attempt<'a> {
    /// The proposal with its mapping entry.
    pub subject: Subject<'a>,
    pub lock: &'a Lock<'a>,
    pub locked: &'a Resource,
    /// Selects one of the resources that are split from a `oneOf`.
    pub variant: Option<&'a str>,
}

impl<'a> Attempt<'a> {
    /// The merged resource, with as much of the lock as fits the document. `None` if it would be invalid. A `Trial`
    /// holds back its diagnostics until the caller adopts the result.
    pub fn run(self) -> Option<Trial<Resource>> {
        let fit = Fit {
            api: self.subject.context.api,
            lock: self.lock,
            locked_attributes: &self.locked.attributes,
        };
        let mut concessions = Concessions::default();
        loop {
            let (mut merged, baseline) = self.merge_once(&concessions)?;
            let resource = &mut merged.outcome;
            let misfits = fit.of_resource(resource, &baseline);
            let inferred = &baseline.with_locked_envelopes.attributes;
            let update = resource.operations.update.as_mut();
            match concessions.settle(&misfits, &mut resource.attributes, update, inferred) {
                Verdict::Fits => return check::is_sound(resource).then_some(merged),
                Verdict::MergeAgain => {}
                Verdict::Unfit => return None,
            }
        }
    }

    /// The merged resource, and the inferred ones that it is checked against.
    fn merge_once(self, concessions: &Concessions) -> Option<(Trial<Resource>, Baseline)> {
        let changed = self.changed_keys(concessions);
        let blank = || ResourceMapping::at(&Position::default());
        let mut entry = self.subject.entry.cloned().unwrap_or_else(blank);
        let (mut inferred, open_question) = match self.lower_with(self.subject.entry) {
            Some(inferred) => (inferred, None),
            None => {
                let question = paths::state_locked_update(self, &changed, &mut entry)?;
                (self.lower_with(Some(&entry))?, Some(question))
            }
        };
        let as_inferred = inferred.outcome.clone();
        // Inference has given no resource, so this one shows what else `--update` offers.
        if open_question.is_some() {
            let name = self.subject.proposal.name.clone();
            let offered = &mut self.lock.inferred.borrow_mut().resources;
            offered.insert(name, as_inferred.clone());
        }

        if self.add_locked_envelopes(&as_inferred, &changed, &mut entry) {
            inferred = self.lower_with(Some(&entry))?;
            // Lowering has no doubts about an envelope that an entry states, but the author has not stated this one.
            inferred.outcome.doubts.clone_from(&as_inferred.doubts);
        }
        let mut deferred = ResourceMapping::at(&entry.position);
        // If the lock has an attribute `title` that inference calls `name`, lowering rejects the mapping's entry for
        // `title`. Such entries are taken out, and applied after the merge. If there are none, the errors are real and
        // the attempt fails.
        if inferred.sink.has_errors() {
            deferred.attributes = deferred::take(self, &mut entry)?;
            inferred = self.lower_with(Some(&entry))?;
        }

        let Trial {
            outcome: inferred,
            mut sink,
        } = inferred;
        let mut merged = merge::merged(self, inferred.clone(), &changed, concessions, &deferred)?;
        deferred::apply(
            &deferred,
            &self.subject.proposal.name,
            &mut merged,
            &mut sink,
        );
        let unsafe_delete = paths::refuse_delete(self, &as_inferred, &merged)
            .or_else(|| harm::refuse_unverified_key(self.subject, &as_inferred, &merged));
        for diagnostic in open_question.into_iter().chain(unsafe_delete) {
            sink.push(diagnostic);
        }
        let baseline = Baseline {
            as_inferred,
            with_locked_envelopes: inferred,
        };
        Some((
            Trial {
                outcome: merged,
                sink,
            },
            baseline,
        ))
    }

    /// The keys of the mapping entry that have changed since the lock recorded their digests, and those whose decisions
    /// the lock has had to give up.
    fn changed_keys(self, concessions: &Concessions) -> Changed {
        let context = self.subject.context;
        let entry_in_mapping =
            entry::of_resource(context, &self.subject.proposal.name, self.locked);
        // Only what the author wrote counts. `subject.entry` may also have keys that inference has found.
        let entry = entry_in_mapping.or(self.subject.user_entry());
        let digests = Digests::of_resource(context, entry, self.locked);
        let mut changed = digests.changed_since(&self.locked.reasons);
        for key in concessions.mapping_keys() {
            changed.insert(key);
        }
        changed
    }

    /// Lowers the proposal with `entry` in place of its own. `None` if that gives no resource.
    pub fn lower_with(self, entry: Option<&ResourceMapping>) -> Option<Trial<Resource>> {
        let Trial { outcome, sink } = try_lower(self.subject.with_entry(entry), self.variant);
        let mut outcome = outcome.ok()?;
        // An unchanged `from` or `undocumented` keeps the meaning that it had in the release that wrote the lock.
        keep_literal_lines(self.locked, &mut outcome);
        value_names::in_resource(&mut outcome, Some(&*self.locked.attributes));
        Some(Trial { outcome, sink })
    }

    /// The locked request with this role, if it has the operation of the `inferred` one.
    pub fn locked_request(self, role: Role, inferred: &Operation) -> Option<LockedRequest<'a>> {
        let call = role::call(&self.locked.operations, role)?;
        if !is_same_call(call, inferred) {
            return None;
        }
        LockedRequest::new(
            self.subject.context.api,
            &self.lock.index,
            role,
            call,
            &self.locked.attributes,
        )
    }

    /// States the locked envelopes in `entry` where inference has chosen others. Returns whether there were any.
    fn add_locked_envelopes(
        self,
        inferred: &Resource,
        changed: &Changed,
        entry: &mut ResourceMapping,
    ) -> bool {
        let mut has_added = false;
        let requests = [
            (Role::Create, &mut entry.create),
            (Role::Read, &mut entry.read),
            (Role::Update, &mut entry.update),
        ];
        for (role, settings) in requests {
            if !changed.affects_request(role)
                && let Some(call) = role::call(&inferred.operations, role)
                && let Some(locked) = self.locked_request(role, call)
            {
                let blank = || OperationMapping::at(&entry.position);
                if locked.keeps_request_envelope(call) {
                    settings.get_or_insert_with(blank).wrap = Some(locked.call.wraps.clone());
                    has_added = true;
                }
                if locked.keeps_response_envelope(call) {
                    settings.get_or_insert_with(blank).unwrap = Some(locked.call.unwraps.clone());
                    has_added = true;
                }
            }
        }
        has_added
    }
}
