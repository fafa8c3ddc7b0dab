//! Writes the elements of a list in the order of their `Schedule`, in which removals come last. A removal is moved forward
//! if its element is in the way: the list is full, or it has a value that must be unique.
//!
//! ```text
//! prior: old (port 80)        plan: new (port 80)
//!
//! POST   /pools {"name": "new", "port": 80}    409
//! DELETE /pools/old                            only `old` has that port
//! POST   /pools {"name": "new", "port": 80}    201
//! ```

use super::parent::explain_edit;
use super::session::Session;
use super::slots::Need;
use crate::client::observe::Adaptation;
use crate::failure::Failure;
use crate::value::pairing::resembles;
use crate::value::{is_zero, member};
use std::collections::BTreeMap;

impl Session<'_> {
    /// Sends all requests, and waits until a read shows them.
    pub(super) async fn run(&mut self) -> Result<(), Failure> {
        let schedule = self.list.schedule(&self.slots, self.planned);
        let mut removals = schedule.last_removals;
        for slot in schedule.first {
            self.write_before_removals(slot, &mut removals).await?;
        }
        if !removals.is_empty() {
            self.confirm_additions().await?;
            self.confirm_values()?;
        }
        for removal in removals {
            self.complete(removal).await?;
        }
        self.await_sent_edits().await
    }

    /// Completes `slot`. Those of the pending `removals` that are in its way are sent now, and taken off that list.
    async fn write_before_removals(
        &mut self,
        slot: usize,
        removals: &mut Vec<usize>,
    ) -> Result<(), Failure> {
        // With a declared limit (`maxItems`), room is made before the request.
        let is_addition = self.slots[slot].need == Need::Add;
        while is_addition && !removals.is_empty() && self.is_at_limit() {
            let position = self.likely_obstacle(slot, removals).unwrap_or(0);
            self.make_room(removals.remove(position)).await?;
        }
        let Err(failed) = self.advance(slot).await else {
            return Ok(());
        };

        // The request has failed. It is tried once more if a pending removal may be the remedy.
        let failure = self.explained(slot, failed.failure);
        if removals.is_empty() {
            return Err(failure);
        }
        let position = match self.likely_obstacle(slot, removals) {
            Some(position) if failed.is_conflict => position,
            _ if is_addition => return Err(self.with_room_advice(failure)),
            _ => return Err(failure),
        };
        self.parent.exchange.adapt(Adaptation::MakeRoom);
        // If the removal fails too, the first error explains more.
        self.make_room(removals.remove(position))
            .await
            .map_err(|_| failure)?;
        self.complete(slot).await
    }

    fn is_at_limit(&self) -> bool {
        self.list
            .limit()
            .is_some_and(|limit| self.stored_count >= limit)
    }

    /// The position among `removals` of the element that most likely conflicts with `slot`.
    ///
    /// A removal scores for each value configured for `slot`, such as `port = 80`, that only its element has on the
    /// server. A value that two elements have is evidently not unique. The highest score wins.
    fn likely_obstacle(&self, slot: usize, removals: &[usize]) -> Option<usize> {
        let mut scores = BTreeMap::<usize, usize>::new();
        for attribute in self.list.members() {
            let wanted = member(self.config_of(slot), attribute.name);
            if is_zero(wanted) {
                continue;
            }
            let has_value = |other: &usize| {
                resembles(wanted, member(&self.slots[*other].stored, attribute.name))
            };
            let holders = Vec::from_iter((0..self.slots.len()).filter(has_value));
            if let Some(position) = removals.iter().position(|removal| holders == [*removal]) {
                *scores.entry(position).or_default() += 1;
            }
        }
        // `max_by_key` takes the last of equal scores, so `rev` makes the earliest removal win.
        let best = scores.into_iter().rev().max_by_key(|(_, score)| *score);
        best.map(|(position, _)| position)
    }

    /// Without a declared limit, any 4xx response to an addition may mean that the list is full.
    fn with_room_advice(&self, failure: Failure) -> Failure {
        if self.list.limit().is_some() || !matches!(failure.status(), Some(400..500)) {
            return failure;
        }
        let name = self.list.attribute.name;
        failure.and(&format!(
            "Removals come last, so if `{name}` is full, apply them first."
        ))
    }

    async fn make_room(&mut self, removal: usize) -> Result<(), Failure> {
        self.complete(removal).await?;
        self.await_sent_edits().await
    }

    /// Sends all requests for `slot`. An error names its element.
    async fn complete(&mut self, slot: usize) -> Result<(), Failure> {
        let outcome = self.advance(slot).await;
        outcome.map_err(|failed| self.explained(slot, failed.failure))
    }

    /// Adds to `failure` which element it is about, and what was to happen to it.
    fn explained(&self, slot: usize, failure: Failure) -> Failure {
        let (element, verb) = match self.slots[slot].need {
            Need::Raced => (&self.slots[slot].state, "changed in"),
            Need::Add | Need::Conflict => (self.planned_of(slot), "added to"),
            Need::Nothing | Need::Update => (self.planned_of(slot), "updated in"),
            Need::Replace | Need::Remove => (&self.slots[slot].state, "removed from"),
        };
        let key = self.list.key.name;
        let key_text = self.parent.exchange.shown_key(member(element, key));
        let element = format!("The element with the `{key}` {key_text}");
        let change = format!("{verb} `{}`", self.list.attribute.name);
        let may_be_applied = self.sent.get(&slot).is_some_and(|edit| edit.is_doubtful);
        explain_edit(failure, &element, &change, may_be_applied)
    }
}
