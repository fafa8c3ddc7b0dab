//! Finds the elements that someone else has added between the plan and the apply, by comparing the prior state with the
//! first read of the apply. The plan has not shown them, so no request may overwrite or remove them. No IO.
//!
//! | Plan | Prior state | First read | Result |
//! | --- | --- | --- | --- |
//! | Add `web` | none | `web`, with other values | Error: plan again |
//! | Remove `web` | `web`, id 1 | `web`, id 2 | The same error, unless the server may only have renewed the id |
//!
//! In a list that others share, their elements are hidden from that read as from a refresh. An addition with the key of
//! one is therefore no race, and planning again would not help. It takes the element over only if it overwrites nothing.
//!
//! A *slot* is one element that Terraform manages.

use super::session::Session;
use super::slots::{Need, Situation, Slot};
use super::snapshot::Snapshot;
use crate::convergence::unplanned::has_another_id;
use crate::declaration::{Attribute, Equality};
use crate::failure::{Failure, Stop};
use crate::resource::preserve::before;
use crate::value::changes::value_changed;
use crate::value::{is_empty, member};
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

    /// Fails if the plan adds an element to a shared list, in which someone else's has its key and other values.
    pub(super) fn require_no_takeover(&self, situation: Situation) -> Result<(), Failure> {
        let (list, exchange) = (self.list, self.parent.exchange);
        if !situation.is_shared || exchange.concurrent_changes().is_adoption() {
            return Ok(());
        }
        let prior = Snapshot::of(list, self.parent.content.prior);
        for (index, slot) in self.slots.iter().enumerate() {
            let is_existing = matches!(slot.need, Need::Update | Need::Conflict);
            if !is_existing || prior.has(list, &slot.state) {
                continue;
            }
            let names = self.overwritten_members(index, situation);
            if names.is_empty() {
                continue;
            }
            let key = exchange.shown_key(member(&slot.state, list.key.name));
            let text = format!(
                "The plan shows a new element of `{}`, but the API already has one with the `{}` {key}. The provider has \
                 not overwritten its `{}`.",
                list.attribute.name,
                list.key.name,
                names.join("`, `")
            );
            let advice = "Choose another key. Or, to take that element over, first apply it with the values that it has \
                          and without secrets, and then change it.";
            let failure = Failure::of_attribute(list.attribute.name, text).or_advise(advice);
            return Err(failure.stopping(Stop::ExistingElement));
        }
        Ok(())
    }

    /// The members for which the stored element of `slot` has, or may have, another value than the plan.
    fn overwritten_members(&self, slot: usize, situation: Situation) -> Vec<String> {
        let (planned, Slot { state, stored, .. }) = (self.decided_of(slot), &self.slots[slot]);
        let is_overwritten = |attribute: &&Attribute| {
            if !member(state, attribute.name).is_null() {
                return !is_empty(member(state, attribute.name));
            }
            // No import can read a secret, so the first apply after it sends that.
            let may_have_secret = !attribute.returned || !is_empty(member(stored, attribute.name));
            may_have_secret && !situation.is_imported
        };
        let updated = self.list.updated_members(planned, state).into_iter();
        let names = updated
            .filter(is_overwritten)
            .map(|attribute| attribute.name.to_owned());
        let fixed = self
            .list
            .fixed_change(planned, state, situation.is_imported);
        names.chain(fixed).collect()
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
