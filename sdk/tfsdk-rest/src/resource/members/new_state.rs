//! Decides which elements of a list go into the state after its write.
//!
//! A *slot* tracks one element during the write. Its `state` is null while the element does not exist. After a failure,
//! it is the result of the element's last confirmed request. A *doubtful* request, such as one that has timed out, may
//! or may not have been applied, so one more read decides:
//!
//! | Doubtful request | The state has |
//! | --- | --- |
//! | Removal | the element, unless the read lacks it |
//! | Update | the old element, but null for a changed secret, so that the next apply sends that again |
//! | Addition, not accepted | the element if the read shows it, or if others have elements in the list too (it is *shared*) |
//! | Addition, accepted but not awaited | the same, and also if the read has failed |

use super::sent_edit::SentEdit;
use super::session::Session;
use super::slots::Situation;
use super::snapshot::Snapshot;
use crate::convergence::forget_unread;
use crate::resource::state::settle::{fill_unknown, plan_or_prior};
use crate::value::member;
use tfsdk::Value;

impl Session<'_> {
    /// The planned elements, with their unknown values filled in from the responses.
    pub(super) fn state_after_success(&self) -> Vec<Value> {
        let mut states = self.planned.to_vec();
        for slot in &self.slots {
            if let Some(element) = slot.planned.map(|index| &mut states[index]) {
                fill_unknown_inside(element, &slot.state);
                // Terraform allows no unknown value after an apply, and this removes any that are left.
                *element = plan_or_prior(self.list.members(), element, &slot.state);
            }
        }
        states
    }

    /// The elements as the requests so far have left them. Their unknown values come from one more read.
    pub(super) async fn state_after_failure(&mut self, situation: Situation) -> Vec<Value> {
        let read = if self.sent.is_empty() {
            None
        } else {
            self.read().await.ok()
        };
        let mut states = Vec::new();
        for (index, slot) in self.slots.iter().enumerate() {
            let state = match self.sent.get(&index) {
                Some(edit) if edit.is_doubtful => {
                    self.after_doubtful(index, edit, read.as_ref(), situation)
                }
                _ => slot.state.clone(),
            };
            if state.is_null() {
                continue;
            }
            let stored = read.as_ref().and_then(|read| read.find(self.list, &state));
            states.push(plan_or_prior(
                self.list.members(),
                &state,
                stored.unwrap_or(&Value::Null),
            ));
        }
        states
    }

    /// The state of `slot` after the doubtful `edit`; null for no element. `read` is `None` if it has failed too.
    fn after_doubtful(
        &self,
        slot: usize,
        edit: &SentEdit,
        read: Option<&Snapshot>,
        situation: Situation,
    ) -> Value {
        let mut state = self.slots[slot].state.clone();
        let is_applied = read.is_some_and(|read| edit.is_shown(self.list, read));
        if edit.is_removal() {
            return if is_applied { Value::Null } else { state };
        }
        if edit.is_addition() {
            // A later refresh finds a missing element, but in a shared list it would take it for someone else's.
            let must_keep = is_applied || situation.is_shared;
            // A slot gets its state when the server accepts the addition. After that, only a read can disprove it.
            let was_accepted = !state.is_null();
            return match was_accepted {
                true if must_keep || read.is_none() => state,
                false if must_keep => edit.element.clone(),
                _ => Value::Null,
            };
        }
        // No refresh could tell whether the update has replaced a value that reads hide, such as a password. So
        // the state drops the old value, and the next plan shows a diff.
        let changed = Vec::from_iter(edit.members.iter().map(|member| member.name));
        let element_as_sent = self.decided_of(slot);
        forget_unread(self.list.members(), &changed, element_as_sent, &mut state);
        state
    }
}

/// Replaces the unknown values of `object`, and of its nested objects, with those of `known`.
pub(super) fn fill_unknown_inside(object: &mut Value, known: &Value) {
    fill_unknown(object, known);
    for (name, inner) in object.as_object_mut().into_iter().flatten() {
        fill_unknown_inside(inner, member(known, name));
    }
}
