//! Finds the elements that someone else has added between the plan and the apply, by comparing the prior state with the
//! first read of the apply. The plan has not shown them, so no request may overwrite or remove them. No IO.
//!
//! | Plan | Prior state | First read | Result |
//! | --- | --- | --- | --- |
//! | Add `web` | none | `web`, with other values | Error: plan again |
//! | Remove `web` | `web`, id 1 | `web`, id 2 | The same error, unless the server may only have renewed the id |
//!
//! In a list that others share, their elements are hidden from that read as from a refresh. An addition with the key of
//! one is therefore no race: the update overwrites it, and `note_takeover` records a warning.
//!
//! A *slot* is one element that Terraform manages.

use super::session::Session;
use super::slots::{Need, Slot};
use super::snapshot::Snapshot;
use crate::convergence::unplanned::has_another_id;
use crate::declaration::Equality;
use crate::exchange::ledger::Takeover;
use crate::failure::{Failure, Stop};
use crate::resource::ownership::shared_collections;
use crate::resource::preserve::before;
use crate::value::changes::value_changed;
use crate::value::member;
use tfsdk::Value;

impl Session<'_> {
    /// Marks the slots whose key belongs to an element that someone else has added since the plan of an update.
    pub(crate) fn mark_races(&mut self) {
        // A create that adopts an existing parent expects to find elements that no plan has shown.
        if self.parent.exchange.concurrent_changes().is_adoption() {
            return;
        }
        let list = self.list;
        let (resource, exchange) = (self.parent.resource, self.parent.exchange);
        let prior = Snapshot::of(list, exchange.concurrent_changes().prior());
        let first_read = Snapshot::of(list, &before::before_writes(resource, exchange).state);
        for index in 0..self.slots.len() {
            let slot = &self.slots[index];
            let is_raced = match slot.need {
                // The plan showed an addition, which has become an update because the element exists.
                Need::Update => !prior.has(list, &slot.state) && first_read.has(list, &slot.state),
                Need::Remove | Need::Replace => self.is_replaced(slot, &prior, &first_read),
                _ => false,
            };
            if is_raced {
                self.slots[index].need = Need::Raced;
            }
        }
    }

    /// Records, for a warning, the members that the update of `slot` has overwritten in someone else's element of a shared
    /// list. A refresh hides such elements, so every plan shows an addition, and planning again would not help.
    pub(crate) fn note_takeover(&self, slot: usize) {
        let (list, element) = (self.list, &self.slots[slot].stored);
        let prior = self.parent.exchange.concurrent_changes().prior().clone();
        // A new parent has no elements of others, and a null element was just added by this write.
        if prior.is_null() || element.is_null() {
            return;
        }
        let is_foreign =
            shared_collections::is_shared(self.parent.resource.declaration, list.attribute)
                && !Snapshot::of(list, &prior).has(list, element);
        let Some(edit) = self.sent.get(&slot) else {
            return;
        };
        if is_foreign && !edit.members.is_empty() {
            let key = self
                .parent
                .exchange
                .shown_key(member(element, list.key.name));
            self.parent.exchange.ledger().add_takeover(Takeover {
                list: list.attribute.name,
                key: format!("the `{}` {key}", list.key.name),
                sent: Vec::from_iter(edit.members.iter().map(|member| member.name)),
            });
        }
    }

    /// Whether someone else has removed the element of `slot`, and added another with its key.
    fn is_replaced(&self, slot: &Slot, prior: &Snapshot, first_read: &Snapshot) -> bool {
        let (list, in_state, in_latest_read) = (self.list, &slot.state, &slot.stored);
        let Some(in_first_read) = first_read.find(list, in_state) else {
            return false;
        };
        if !self.ids_differ(in_state, in_first_read) || !self.ids_differ(in_state, in_latest_read) {
            return false;
        }
        // Some servers renew all ids with each write, so a new id needs one more piece of evidence.
        let has_new_values = value_changed(list.element, Equality::Exact, in_first_read, in_state);
        has_new_values || self.rules_out_renewed_ids(prior, first_read)
    }

    /// Whether another element has kept its id. A single element has no other, so then this apply must not have written.
    fn rules_out_renewed_ids(&self, prior: &Snapshot, first_read: &Snapshot) -> bool {
        let has_kept_id = |old: &Value| {
            let mut with_same_key = first_read.with_key(self.list, old).into_iter();
            with_same_key.any(|new| !self.ids_differ(old, new))
        };
        let is_single_and_unwritten =
            prior.elements.len() == 1 && !self.parent.exchange.ledger().has_written();
        prior.elements.iter().any(has_kept_id) || is_single_and_unwritten
    }

    fn ids_differ(&self, old: &Value, new: &Value) -> bool {
        let members_in_remove_request = &self.list.remove.named;
        has_another_id(self.list.members(), members_in_remove_request, [old, new])
    }
}

pub(super) fn outdated_plan() -> Failure {
    Failure::new(
        "Someone else has added an element with this key since the plan, which did not show it.",
    )
    .or_advise("Plan again to see what an apply would do to that element.")
    .stopping(Stop::ExistingElement)
}
