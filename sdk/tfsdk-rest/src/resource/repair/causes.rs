//! Decides why an attribute is not as planned after a write, and so whether a repair may send it.
//!
//! A value counts as reset only if it was intact before the write, the requests omitted it, and it differs afterwards.

use super::plan::Goal;
use crate::convergence::Theirs;
use crate::convergence::findings::Mismatch;
use crate::convergence::plan::is_default;
use crate::declaration::{Attribute, Operation};
use crate::exchange::ledger::Entry;
use crate::resource::preserve::before;
use crate::resource::state::settle::{Observed, Written};
use crate::resource::write;
use crate::value::{changed, elements, member};
use crate::wire::request::{Phase, View, is_json_patch, is_merge_patch};
use std::collections::{BTreeMap, BTreeSet};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Cause {
    /// A request had the value, and the server has not stored it.
    NotStored,
    /// The server has emptied the omitted value, taken elements from it, or given it its default.
    Reset,
    /// The server has given it another value. A lagging read makes someone else's change look the same.
    Replaced,
    /// It looks reset, but nothing shows that it was intact before.
    Empty,
    /// Someone else has changed it, or may have.
    Others,
}

/// By top-level attribute. Those that are as planned have none.
pub(crate) type Causes = BTreeMap<&'static str, Cause>;

/// What is known of an omitted value that differs from the plan.
#[derive(Clone, Copy, Debug)]
struct Omission {
    was_intact: bool,
    /// The reads before and after the write have the same value.
    is_untouched: bool,
    is_empty: bool,
    has_lost_elements: bool,
    /// The media type of the update defines that omitted values stay.
    stays_by_standard: bool,
    /// An earlier update has reset omitted values, and this one is left out because someone else had changed it.
    was_spared: bool,
}

impl Omission {
    fn cause(self) -> Cause {
        match (self.was_intact, self.is_empty) {
            _ if self.is_untouched => Cause::Others,
            (true, true) => Cause::Reset,
            (true, false) if self.stays_by_standard => Cause::Others,
            (true, false) if self.has_lost_elements => Cause::Reset,
            (true, false) => Cause::Replaced,
            (false, true) => Cause::Empty,
            (false, false) if self.was_spared => Cause::Empty,
            (false, false) => Cause::Others,
        }
    }
}

pub(super) fn causes(
    written: Written<'_>,
    observed: &Observed,
    goal: &Goal,
    update: &Operation,
) -> Causes {
    let resource = written.resource;
    let differing = write::in_body(resource.declaration, update)
        .filter(|attribute| goal.is_missed(attribute.name));
    if written.content.phase == Phase::Create {
        return differing
            .map(|attribute| (attribute.name, Cause::NotStored))
            .collect();
    }
    let (before, memory) = (
        before::before_writes(resource, written.exchange),
        resource.memory(),
    );
    let sent = sent_or_changed(written);
    let theirs = written
        .exchange
        .concurrent_changes()
        .unconfigured()
        .cloned();
    let theirs = BTreeSet::from_iter(theirs.iter().flat_map(Theirs::names));
    let mut main = resource.declaration.binding.update.iter();
    let stays_by_standard = main.any(|main| is_merge_patch(main) || is_json_patch(main));
    // A request for one of the `members` shows nothing about what an update omits.
    let has_updated = !written.exchange.ledger().entries().is_empty();
    let cause = |attribute: &'static Attribute| {
        let name = attribute.name;
        if sent.contains(name) {
            let is_contested = theirs.contains(name)
                || View::of(update) == View::Merge
                    && has_others_members(written, goal, name, before.has_drifted(name));
            return if is_contested {
                Cause::Others
            } else {
                Cause::NotStored
            };
        }
        let [old, new] = [&before.stored, &observed.stored].map(|object| member(object, name));
        let omission = Omission {
            was_intact: has_updated && before.intact.contains(name),
            is_untouched: before.read.contains(name) && !changed(attribute, new, old),
            is_empty: goal.has_lost_filled(name)
                || is_default(attribute, &memory, member(&goal.refreshed, name)),
            has_lost_elements: elements(old)
                .iter()
                .any(|element| !elements(new).contains(element)),
            stays_by_standard,
            was_spared: memory.blanks_omitted() && before.has_drifted(name),
        };
        omission.cause()
    };
    differing
        .map(|attribute| (attribute.name, cause(attribute)))
        .collect()
}

/// The top-level attributes that the plan changes, or that an accepted request had.
fn sent_or_changed(written: Written<'_>) -> BTreeSet<&'static str> {
    let changes = written.decision.changes_from(written.content.prior);
    let mut names = BTreeSet::from_iter(changes.map(|attribute| attribute.name));
    names.extend(written.exchange.ledger().accepted().flat_map(Entry::names));
    names
}

/// Whether someone else has changed a member of the attribute `name` that a merge patch has omitted.
fn has_others_members(written: Written<'_>, goal: &Goal, name: &str, has_drifted: bool) -> bool {
    let content = written.content;
    goal.differences.iter().any(|difference| {
        let is_omitted = content.plan.get(&difference.path) == content.prior.get(&difference.path);
        let is_theirs = match difference.mismatch {
            Mismatch::Changed => true,
            Mismatch::Missing => has_drifted,
            _ => false,
        };
        difference.is_in(name) && is_omitted && is_theirs
    })
}
