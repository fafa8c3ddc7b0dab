//! Decides why an attribute is not as planned after a write, and so whether a repair may send it. A repair must not undo
//! a change that someone else has made.
//!
//! `note` is `"a"` in the plan. A repair sends it for every cause but `Others`.
//!
//! | The request | Read before | Read after | Cause |
//! | --- | --- | --- | --- |
//! | Had it | | `""` | `NotStored` |
//! | Omitted it | `"a"` | `""` or `"b"` | `Reset` |
//! | Omitted it | Failed, or `"b"` | `""` | `Empty` |
//! | Omitted it | Failed, or `"b"` | `"b"` | `Others` |

use super::goal::Goal;
use crate::convergence::Theirs;
use crate::convergence::findings::Mismatch;
use crate::convergence::plan::is_default;
use crate::declaration::{Attribute, Operation};
use crate::exchange::ledger::Entry;
use crate::resource::preserve::before::{self, Before};
use crate::resource::state::settle::{Observed, Written};
use crate::resource::write;
use crate::value::{changed, member};
use crate::wire::request::{Phase, View, is_json_patch, is_merge_patch};
use std::collections::{BTreeMap, BTreeSet};
use tfsdk_conventions::collections::IntoMap;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Cause {
    /// A request had the value, and the server has not stored it.
    NotStored,
    /// The server has emptied or replaced the omitted value.
    Reset,
    /// It looks reset, but nothing shows that it was intact before.
    Empty,
    /// Someone else has changed it, or may have.
    Others,
}

/// By top-level attribute. Those that are as planned have none.
pub(super) type Causes = BTreeMap<&'static str, Cause>;

/// The object before and after a write.
struct Case<'a> {
    written: Written<'a>,
    before: Before,
    after: &'a Observed,
    goal: &'a Goal,
}

/// The causes for the attributes that `operation` can send.
pub(super) fn causes(
    written: Written<'_>,
    observed: &Observed,
    goal: &Goal,
    operation: &Operation,
) -> Causes {
    let missed = write::in_body(written.resource.declaration, operation)
        .filter(|attribute| goal.is_missed(attribute.name));
    // Nobody else knows a new object yet.
    if written.content.phase == Phase::Create {
        return missed
            .map(|attribute| (attribute.name, Cause::NotStored))
            .into_map();
    }
    let before = before::before_writes(written.resource, written.exchange);
    let case = Case {
        written,
        before,
        after: observed,
        goal,
    };
    let sent = sent_or_changed(written);
    let mut causes = Causes::new();
    for attribute in missed {
        let cause = if sent.contains(attribute.name) {
            case.cause_for_sent(attribute.name, operation)
        } else {
            case.cause_for_omitted(attribute)
        };
        causes.insert(attribute.name, cause);
    }
    causes
}

/// The top-level attributes that the plan changes, or that an accepted request had.
fn sent_or_changed(written: Written<'_>) -> BTreeSet<&'static str> {
    let changes = written.decision.changes_from(written.content.prior);
    let mut names = BTreeSet::from_iter(changes.map(|attribute| attribute.name));
    names.extend(written.exchange.ledger().accepted().flat_map(Entry::names));
    names
}

impl Case<'_> {
    /// The cause for a value that a request had. The server is to blame, unless the request has deliberately kept an
    /// unconfigured value that someone else has set.
    fn cause_for_sent(&self, name: &str, operation: &Operation) -> Cause {
        let exchange = self.written.exchange;
        let changes_of_others = exchange.concurrent_changes().unconfigured().cloned();
        let is_set_by_others = changes_of_others
            .iter()
            .flat_map(Theirs::names)
            .any(|changed| changed == name);
        if is_set_by_others {
            return Cause::Others;
        }
        if View::of(operation) == View::Merge && self.has_member_changed_by_others(name) {
            return Cause::Others;
        }
        Cause::NotStored
    }

    /// Whether the difference is in a member that a merge patch has omitted. A patch of `limits.cpu` does not touch
    /// `limits.memory`, so another value there is someone else's. So is a missing value, if the read before the write
    /// already differed from the state.
    fn has_member_changed_by_others(&self, name: &str) -> bool {
        let content = self.written.content;
        self.goal.differences.iter().any(|difference| {
            let is_omitted =
                content.plan.get(&difference.path) == content.prior.get(&difference.path);
            let looks_like_others = match difference.mismatch {
                Mismatch::Changed => true,
                Mismatch::Missing => self.before.has_drifted(name),
                _ => false,
            };
            difference.is_in(name) && is_omitted && looks_like_others
        })
    }

    /// The cause for a value that no request had.
    fn cause_for_omitted(&self, attribute: &Attribute) -> Cause {
        let name = attribute.name;
        let (old, new) = (
            member(&self.before.stored, name),
            member(&self.after.stored, name),
        );
        let is_untouched_by_write =
            self.before.read.contains(name) && !changed(attribute, new, old);
        if is_untouched_by_write {
            Cause::Others
        } else if self.was_intact(name) {
            self.cause_if_intact(attribute)
        } else {
            self.cause_if_not_intact(attribute)
        }
    }

    /// The value was as planned until the write, so it has changed at about that time.
    fn cause_if_intact(&self, attribute: &Attribute) -> Cause {
        if self.is_standard_patch() && !self.is_empty_or_default(attribute) {
            Cause::Others
        } else {
            Cause::Reset
        }
    }

    /// Someone else had changed the value before the write, or no read shows what it was.
    fn cause_if_not_intact(&self, attribute: &Attribute) -> Cause {
        // The server is known to reset omitted values, and the update has omitted this one to keep someone else's
        // change. Its new value is then the server's, even if it is not empty.
        let resets_omitted = self.written.resource.memory().blanks_omitted();
        let is_expected_reset = resets_omitted && self.before.has_drifted(attribute.name);
        if self.is_empty_or_default(attribute) || is_expected_reset {
            Cause::Empty
        } else {
            Cause::Others
        }
    }

    fn is_empty_or_default(&self, attribute: &Attribute) -> bool {
        let (name, memory) = (attribute.name, self.written.resource.memory());
        self.goal.has_lost_filled(name)
            || is_default(attribute, &memory, member(&self.goal.refreshed, name))
    }

    /// Whether the attribute was as in the prior state when an update omitted it. The ledger has no `entries` if only
    /// requests for `members` were sent, and those show nothing about what an update omits.
    fn was_intact(&self, name: &str) -> bool {
        let has_updated = !self.written.exchange.ledger().entries().is_empty();
        has_updated && self.before.intact.contains(name)
    }

    /// A merge patch (RFC 7396) and a JSON Patch (RFC 6902) keep what they omit, so a new value there is someone
    /// else's.
    fn is_standard_patch(&self) -> bool {
        let update = self.written.resource.declaration.binding.update.as_ref();
        update.is_some_and(|update| is_merge_patch(update) || is_json_patch(update))
    }
}
