//! Keeps the requests for a list of objects away from the elements that its plan has not shown. No IO.

use super::session::Session;
use super::slots::{Need, Slot};
use super::snapshot::Snapshot;
use crate::convergence::unplanned::has_another_id;
use crate::declaration::Equality;
use crate::exchange::ledger::Takeover;
use crate::failure::Failure;
use crate::resource::ownership::shared_collections;
use crate::resource::preserve::before;
use crate::value::changes::value_changed;
use crate::value::member;

impl Session<'_> {
    /// Marks the slots whose key belongs to an element that someone else has added since the plan of an update.
    pub(crate) fn mark_races(&mut self) {
        if self.exchange.concurrent_changes().is_adoption() {
            return;
        }
        let list = self.list;
        let prior = Snapshot::of(list, self.exchange.concurrent_changes().prior());
        let found = Snapshot::of(
            list,
            &before::before_writes(self.resource, self.exchange).state,
        );
        for index in 0..self.slots.len() {
            let slot = &self.slots[index];
            let is_raced = match slot.need {
                Need::Update => !prior.has(list, &slot.state) && found.has(list, &slot.state),
                Need::Remove | Need::Replace => self.is_replaced(slot, &prior, &found),
                _ => false,
            };
            if is_raced {
                self.slots[index].need = Need::NewPlan;
            }
        }
    }

    /// Records what the update of `slot` has overwritten, if its element was someone else's. A refresh hides those in a
    /// shared list, so the plan has shown an addition, and so would any other.
    pub(crate) fn note_takeover(&self, slot: usize) {
        let (list, element) = (self.list, &self.slots[slot].stored);
        let prior = self.exchange.concurrent_changes().prior().clone();
        let has_existed = !prior.is_null() && !element.is_null();
        let is_foreign = shared_collections::is_shared(self.resource.declaration, list.attribute)
            && !Snapshot::of(list, &prior).has(list, element);
        if has_existed
            && is_foreign
            && let Some(trace) = self.traces.get(&slot)
            && !trace.members.is_empty()
        {
            let key = self.exchange.shown(member(element, list.key.name));
            self.exchange.ledger().add_takeover(Takeover {
                list: list.attribute.name,
                key: format!("the `{}` {key}", list.key.name),
                sent: Vec::from_iter(trace.members.iter().map(|one| one.name)),
            });
        }
    }

    /// Whether the first read has `found` another element under the key of `slot`. A new id alone does not prove that,
    /// since some servers renew all ids with each write.
    fn is_replaced(&self, slot: &Slot, prior: &Snapshot, found: &Snapshot) -> bool {
        let (list, members) = (self.list, self.list.members());
        let Some(current) = found.with_key(list, &slot.state).first().copied() else {
            return false;
        };
        let has_new_id = [current, &slot.stored]
            .into_iter()
            .all(|read| has_another_id(members, &list.remove.named, [&slot.state, read]));
        if !has_new_id {
            return false;
        }
        let has_new_values = value_changed(list.element, Equality::Exact, current, &slot.state);
        let has_stable_ids = prior.elements.iter().any(|old| {
            let mut namesakes = found.with_key(list, old).into_iter();
            namesakes.any(|new| !has_another_id(members, &list.remove.named, [old, new]))
        });
        let is_alone = prior.elements.len() == 1 && !self.exchange.ledger().has_written();
        has_new_values || has_stable_ids || is_alone
    }
}

pub(super) fn outdated_plan() -> Failure {
    Failure::new(
        "Someone else has added an element with this key since the plan, which did not show it.",
    )
    .or_advise("Plan again to see what an apply would do to that element.")
}
