//! Reads a list of objects between the requests that change it. The server may give its elements new ids with each
//! request, so every update and removal looks its element up again. Reads may lag, so they are repeated until they show
//! the requests so far.
//!
//! ```text
//! DELETE /clusters/7/pools/11
//! GET    /clusters/7    [{id: 11, name: old}, {id: 12, name: web}]    lags, so read again
//! GET    /clusters/7    [{id: 13, name: web}]
//! PATCH  /clusters/7/pools/13
//! ```

use super::list::List;
use super::parent::{contradicted_element, read_parent, unshown_addition};
use super::sent_edit::SentEdit;
use super::session::Session;
use super::snapshot::{Snapshot, StoredElement};
use crate::convergence::findings::Significance;
use crate::convergence::{WriteValues, compare_first_write};
use crate::declaration::{Attribute, Resource};
use crate::exchange::Exchange;
use crate::failure::Failure;
use crate::resource::waiting::consistency;
use crate::value::projection;
use tfsdk::Value;
use tfsdk::value::json::Json;

/// Reads `list` in the parent that has the ids of `object`.
pub(super) async fn read_list(
    declaration: &'static Resource,
    exchange: &Exchange<'_>,
    object: &Value,
    list: &List,
) -> Result<Snapshot, Failure> {
    // The reader also keeps the raw JSON, from which an update sends back the properties without an attribute.
    let (edits_to_overlay, includes_further_reads) = (Vec::new(), true);
    let reader = exchange.capturing(edits_to_overlay, includes_further_reads);
    let parent = Box::pin(read_parent(declaration, &reader, object)).await?;
    let captured = reader.into_captured();
    // If nothing has been written yet, this read may serve as the update's baseline.
    exchange.note_read_of_members(&parent.value, &captured);
    exchange.mask_secrets_of(&parent.value);
    let list_json = projection::read(list.attribute, &captured.json);
    let json_elements = list_json
        .as_deref()
        .and_then(Json::as_array)
        .unwrap_or_default();
    Ok(Snapshot {
        json: json_elements.to_vec(),
        elements: Snapshot::of(list, &parent.value).elements,
        object: parent.value,
    })
}

impl Session<'_> {
    /// Reads the parent once.
    pub(crate) async fn read(&self) -> Result<Snapshot, Failure> {
        read_list(
            self.parent.resource.declaration,
            self.parent.exchange,
            self.parent.object,
            self.list,
        )
        .await
    }

    /// Reads until `is_current` holds, or for as long as reads may lag. Returns the last read.
    pub(crate) async fn read_until(
        &self,
        is_current: impl Fn(&Snapshot) -> bool,
    ) -> Result<Snapshot, Failure> {
        let (declaration, exchange) = (self.parent.resource.declaration, self.parent.exchange);
        let mut retries = consistency::read_retries(declaration, exchange);
        // After a 202, the server may not even have begun the change, so it gets more time than a lagging read.
        if self.is_processing {
            retries.extend(consistency::lag(declaration, exchange) * 4);
        }
        loop {
            let snapshot = self.read().await?;
            if is_current(&snapshot) || !retries.pause().await {
                return Ok(snapshot);
            }
        }
    }

    /// Reads until the list shows all requests so far. Does nothing if no request was sent since the last read.
    pub(crate) async fn await_sent_edits(&mut self) -> Result<(), Failure> {
        // A request that may have changed the list discards the snapshot.
        if self.snapshot.is_some() {
            return Ok(());
        }
        // An edit is *visible* if a read can show it at all. An update of only a secret is not.
        let can_be_awaited = |edit: &&SentEdit| edit.is_visible() && !self.is_key_reused(edit);
        let awaited = Vec::from_iter(self.sent.values().filter(can_be_awaited));
        let list = self.list;
        let has_all = |read: &Snapshot| awaited.iter().all(|edit| edit.is_shown(list, read));
        self.snapshot = Some(self.read_until(has_all).await?);
        self.is_processing = false;
        Ok(())
    }

    /// Fails unless a read shows every added element. The server may have skipped one, and the removals that follow
    /// would then leave nothing in its place.
    pub(crate) async fn confirm_additions(&mut self) -> Result<(), Failure> {
        self.await_sent_edits().await?;
        let list = self.list;
        let is_missing =
            |edit: &SentEdit, read: &Snapshot| edit.is_addition() && !edit.is_shown(list, read);
        let has_all = |read: &Snapshot| !self.sent.values().any(|edit| is_missing(edit, read));
        if self.snapshot.as_ref().is_none_or(has_all) {
            return Ok(());
        }
        let read = self.read_until(has_all).await?;
        if has_all(&read) {
            self.snapshot = Some(read);
            return Ok(());
        }
        // The state after a failure has a doubtful element only if a read shows it.
        for edit in self.sent.values_mut() {
            edit.is_doubtful |= is_missing(edit, &read);
        }
        Err(unshown_addition(
            self.parent.resource.declaration,
            list.attribute,
        ))
    }

    /// Fails if the last read has an added or updated element with another value than the planned one, such as a lower role.
    /// The apply would fail for that anyway, but only after the removals.
    pub(crate) fn confirm_values(&self) -> Result<(), Failure> {
        let Some(read) = &self.snapshot else {
            return Ok(());
        };
        // The live test needs the finding of the final comparison.
        if self.parent.exchange.client.is_inspected() {
            return Ok(());
        }
        let mut written = self.sent.iter().filter(|(_, edit)| !edit.is_removal());
        match written.find_map(|(slot, edit)| self.contradicted_member(*slot, edit, read)) {
            Some(member) => Err(contradicted_element(
                self.parent.resource.declaration,
                self.list.attribute,
                member,
            )),
            None => Ok(()),
        }
    }

    fn contradicted_member(
        &self,
        slot: usize,
        edit: &SentEdit,
        read: &Snapshot,
    ) -> Option<&'static Attribute> {
        let (members, plan) = (self.list.members(), self.planned_of(slot));
        let stored = read.find(self.list, plan)?;
        let values = WriteValues {
            config: self.config_of(slot),
            plan,
            prior: &Value::Null,
            stored,
        };
        let compared = compare_first_write(members, values);
        let mut differences = Vec::from_iter(compared.differences.iter().chain(&compared.similar));
        differences.retain(|one| {
            let is_shown = stored.get(&one.path).is_some_and(|value| !value.is_null());
            one.significance == Significance::Contradiction && is_shown
        });
        let sent = match self.added.contains(&slot) {
            true => Vec::from_iter(members),
            false => edit.members.clone(),
        };
        sent.into_iter()
            .find(|member| differences.iter().any(|one| one.is_in(member.name)))
    }

    /// Whether `edit` is a removal that a read may never show, because a remaining element has a similar key.
    fn is_key_reused(&self, edit: &SentEdit) -> bool {
        let mut staying = self.slots.iter().filter(|slot| !slot.state.is_null());
        edit.is_removal()
            && staying.any(|slot| self.list.have_similar_keys(&slot.state, &edit.element))
    }

    /// The element of `slot` as the server has it after all requests so far; `None` if it is gone.
    pub(crate) async fn locate(&mut self, slot: usize) -> Result<Option<StoredElement>, Failure> {
        self.await_sent_edits().await?;
        let (list, slot) = (self.list, &self.slots[slot]);
        let Some(snapshot) = &self.snapshot else {
            return Ok(None);
        };
        // After an addition, the spelling in which the server has stored the key is not known yet.
        let mut candidates = match slot.stored.is_null() {
            true => snapshot.with_key(list, &slot.state),
            false => snapshot.with_exact_key(list, &slot.stored),
        };
        if candidates.len() > 1 {
            // Among several elements with this key, only one that is exactly as it was read is safe to change.
            candidates.retain(|candidate| **candidate == slot.stored);
            if candidates.is_empty() {
                let text = "The API has several elements with one key, so the provider cannot identify this one.";
                return Err(Failure::new(text).or_advise("Remove the others outside Terraform."));
            }
        }
        Ok(candidates
            .first()
            .map(|element| snapshot.with_json(list, element)))
    }
}
