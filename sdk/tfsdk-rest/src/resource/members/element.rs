//! Sends the requests that one element of a list needs. `order` calls [`Session::advance`] with the index of the element's
//! slot (see `slots`). Each step sends one request, updates the slot's state, and returns the next [`Need`].
//!
//! ```text
//! Replace ──remove──▶ Add ──add──▶ Update ──update──▶ Nothing
//!                     Remove ──remove──▶ Nothing
//! ```
//!
//! `Raced` and `Conflict` are errors without a request: the server has an element with the key that the plan did not
//! expect.
//!
//! An update follows an addition only if the configuration has a member that the addition does not take:
//!
//! ```text
//! POST  /clusters/7/pools        {"name": "web"}
//! PATCH /clusters/7/pools/web    {"paused": true}
//! ```

use super::list::List;
use super::new_state::fill_unknown_inside;
use super::plan::forget_computed;
use super::races;
use super::reads::read_list;
use super::requests::{Bodies, ElementUpdate};
use super::sent_edit::SentEdit;
use super::session::{ElementFailure, Session};
use super::slots::Need;
use super::snapshot::Snapshot;
use crate::client::watch::{Event, Watched};
use crate::convergence::Theirs;
use crate::convergence::unplanned::{self, Sides};
use crate::declaration::Attribute;
use crate::declaration::Sent;
use crate::exchange::Accepted;
use crate::failure::Failure;
use crate::resource::preserve::reads::unread;
use crate::resource::state::settle;
use crate::resource::write::Write;
use crate::resource::write::check::changed_outside;
use crate::value::{changed, decode_quietly};
use crate::value::{collection, member, pointer, put};
use crate::wire::request::Content;
use crate::wire::request::{View, kept};
use crate::wire::response;
use tfsdk::Value;
use tfsdk::value::json::Json;

impl Session<'_> {
    /// Sends requests until the element needs nothing. After a failure, it can go on from there.
    pub(super) async fn advance(&mut self, slot: usize) -> Result<(), ElementFailure> {
        loop {
            self.slots[slot].need = match self.slots[slot].need {
                Need::Nothing => return Ok(()),
                Need::Add => Box::pin(self.add(slot)).await?,
                Need::Update => Box::pin(self.update(slot)).await?,
                Need::Remove => Box::pin(self.remove(slot)).await?,
                Need::Replace => {
                    Box::pin(self.remove(slot)).await?;
                    Need::Add
                }
                Need::Raced => return Err(races::outdated_plan().into()),
                Need::Conflict => {
                    let text = "The API already has an element with this key, and no request can give it the \
                                planned values.";
                    let advice = "The state now has it, so the next plan shows its replacement.";
                    return Err(Failure::new(text).or_advise(advice).into());
                }
            };
        }
    }

    async fn add(&mut self, slot: usize) -> Result<Need, ElementFailure> {
        let (list, planned, config) = (self.list, self.planned_of(slot), self.config_of(slot));
        self.await_removal_of_key(planned).await?;
        let state = self.state_after_add(slot);
        let mut body = Bodies::only(list.add.element(list.full_write(config, planned)));
        let accepted = self
            .send(slot, &list.add, &mut body, SentEdit::added(&state))
            .await?;
        self.slots[slot].state = state;
        // `None` means that the response to an earlier attempt was lost, and a read has shown the element.
        if let Some(accepted) = &accepted {
            let returned = self.element_in_response(accepted, planned);
            fill_unknown_inside(&mut self.slots[slot].state, &returned);
        }
        // No read has shown the new element yet.
        self.slots[slot].stored = Value::Null;
        self.stored_count += 1;
        self.added.insert(slot);
        self.confirm(slot, accepted).await?;
        let unsent = list.updated_members(planned, &self.slots[slot].state);
        let needs_update = unsent
            .iter()
            .any(|attribute| !member(config, attribute.name).is_null());
        Ok(if needs_update {
            Need::Update
        } else {
            Need::Nothing
        })
    }

    /// Waits for an earlier removal of the key of `element`. While the server processes that, it would delete the new one too.
    async fn await_removal_of_key(&mut self, element: &Value) -> Result<(), Failure> {
        let mut removals = self.sent.values().filter(|edit| edit.is_removal());
        if removals.any(|removal| self.list.have_similar_keys(&removal.element, element)) {
            self.await_sent_edits().await?;
        }
        Ok(())
    }

    /// The planned element as its addition leaves it: computed values are unknown, and update-only members are null.
    fn state_after_add(&self, slot: usize) -> Value {
        let (members, config) = (self.list.members(), self.config_of(slot));
        let mut state = self.planned_of(slot).clone();
        forget_computed(members, config, &mut state);
        for attribute in members {
            if attribute.sent == Sent::OnUpdate && !member(config, attribute.name).is_null() {
                put(&mut state, attribute.name, Value::Null);
            }
        }
        state
    }

    /// The element in the response to its addition, which may have a secret that no read shows; null if it has none.
    fn element_in_response(&self, accepted: &Accepted, planned: &Value) -> Value {
        let (exchange, attribute) = (self.parent.exchange, self.list.attribute);
        let body = response::parse_quietly(&accepted.response.body).unwrap_or_default();
        let json = response::unwrap(&body, self.list.add.operation.unwraps);
        // The response may be the element, or the parent with its whole list.
        let list_pointer = pointer::of_attribute(attribute);
        let list_in_parent = json.and_then(|json| json.pointer(&list_pointer)?.as_array());
        let candidates = list_in_parent.into_iter().flatten().chain(json);
        let mut decoded = candidates
            .filter_map(|json| exchange.decoded_element(attribute, json))
            .map(|json| response::decode(self.list.members(), &json, "").value);
        let element = decoded.rfind(|element| self.list.have_similar_keys(element, planned));
        let element = element.unwrap_or_default();

        // Logs and errors must not show the new secrets.
        let list = collection(&attribute.kind, vec![element.clone()]);
        exchange.mask_secrets_of(&Value::object([(attribute.name, list)]));
        element
    }

    async fn update(&mut self, slot: usize) -> Result<Need, ElementFailure> {
        let list = self.list;
        let Some(request) = &list.update else {
            return Ok(Need::Nothing);
        };
        let Some(stored) = self.locate(slot).await? else {
            let text = "The API no longer returns the element.";
            return Err(Failure::new(text).or_advise("Plan and apply again.").into());
        };
        // `decided` is the planned element as it is sent: a removed argument is null, even if the plan has it unknown.
        let (decided, state) = (self.decided_of(slot), self.slots[slot].state.clone());
        let changes_of_others = self.changes_of_others(slot);
        let update = ElementUpdate {
            content: Content::update(self.config_of(slot), decided, &state),
            stored: &stored,
            changes_of_others: changes_of_others.as_ref(),
        };
        let mut bodies = list.update_bodies(request, update);
        let edit = SentEdit::updated(
            &stored.value,
            list.updated_members(decided, &state),
            decided,
        );
        let parent = self.parent;
        let write = Write::new(
            parent.resource,
            parent.exchange,
            request.operation,
            parent.object,
            parent.decision,
        );
        let mut added = self.added.iter();
        let is_new =
            added.any(|slot| list.have_similar_keys(&self.slots[*slot].state, &stored.value));
        list.check_secrets(write, &bodies, &stored, is_new)?;
        if !is_new {
            self.check_changes_of_others(write, slot, &bodies)?;
        }
        let is_whole = View::of(&request.style()) == View::Whole;
        let mut sending = Watched::new(self.send(slot, request, &mut bodies, edit));
        let accepted = loop {
            match sending.next().await {
                Event::Finished(sent) => break sent?,
                Event::Repeating { is_doubtful } if is_whole => {
                    Box::pin(require_unchanged(
                        write,
                        list,
                        [&stored.value, decided],
                        &stored.json,
                    ))
                    .await
                    .map_err(|failure| {
                        if is_doubtful {
                            failure.after_doubtful_attempt()
                        } else {
                            failure
                        }
                    })?;
                }
                Event::Repeating { .. } => {}
            }
        };
        drop(sending);
        self.confirm(slot, accepted).await?;

        self.slots[slot].state = decided.clone();
        fill_unknown_inside(&mut self.slots[slot].state, &state);
        // The other bodies only clear removed values in other ways.
        let planned_body = &bodies.ways[0];
        self.note_reset_secrets(slot, planned_body, &stored.value)
            .await?;

        Ok(Need::Nothing)
    }

    /// Fails if the first of `bodies` would undo what someone else has changed in the element since the plan.
    fn check_changes_of_others(
        &self,
        write: Write<'_>,
        slot: usize,
        bodies: &Bodies,
    ) -> Result<(), Failure> {
        let (list, element) = (self.list, &bodies.ways[0]);
        let was_planned = write.exchange.concurrent_changes().planned().is_some();
        let is_merged = View::of(&element.style) == View::Merge;
        let Some(current) = self.refreshed(slot) else {
            return Ok(());
        };
        if !was_planned || is_merged {
            return Ok(());
        }
        let (plan, prior) = (self.decided_of(slot), &self.slots[slot].state);
        let mut replaced = element.decision.replaced_by(&element.style);
        replaced.retain(|one| {
            !list.is_key(one) && changed(one, member(&current, one.name), member(prior, one.name))
        });
        let mut expected = plan.clone();
        if let Some(theirs) = self.changes_of_others(slot) {
            theirs.put_into(&mut expected);
        }
        let sides = Sides {
            plan,
            prior,
            refreshed: &current,
            before: &current,
            after: &expected,
        };
        let content = Content::update(self.config_of(slot), plan, prior);
        let undone = unplanned::find(list.members(), &replaced, content, sides);
        if undone.is_empty() {
            return Ok(());
        }
        let name = list.attribute.name;
        Err(changed_outside(
            write,
            undone.iter().map(|address| format!("{name}.{address}")),
        ))
    }

    /// The element of `slot` as a refresh would take it from the last read.
    fn refreshed(&self, slot: usize) -> Option<Value> {
        let (list, state) = (self.list, &self.slots[slot].state);
        let read = self.snapshot.as_ref()?;
        let refreshed = settle::refreshed(
            self.parent.resource,
            self.parent.decision.content().prior,
            read.object.clone(),
        );
        let refreshed = Snapshot::of(list, &refreshed);
        refreshed.find(list, state).cloned()
    }

    /// The values of the element that someone else has changed since the plan, and that the update must keep: those that
    /// are not configured, or are under `ignore_changes`.
    fn changes_of_others(&self, slot: usize) -> Option<Theirs> {
        let (list, state) = (self.list, &self.slots[slot].state);
        let current = self.refreshed(slot)?;
        let name = list.attribute.name;
        let is_ignored =
            |member: &str| self.parent.decision.is_ignored(&format!("{name}.{member}"));
        Theirs::find(
            list.members(),
            self.config_of(slot),
            state,
            current,
            is_ignored,
        )
    }

    async fn remove(&mut self, slot: usize) -> Result<Need, ElementFailure> {
        // An element that is gone already needs no request.
        if let Some(located) = self.locate(slot).await? {
            let stored = located.value;
            let (list, edit) = (self.list, SentEdit::removed(&stored));
            let mut body = Bodies::only(list.removal(&self.slots[slot].state, &stored));
            let sent = self.send(slot, &list.remove, &mut body, edit).await;
            // This drops `is_conflict`, because no other removal can resolve a 409 to this one.
            let accepted = sent.map_err(|failed| failed.failure)?;
            self.confirm(slot, accepted).await?;
        }
        self.slots[slot].state = Value::Null;
        self.stored_count = self.stored_count.saturating_sub(1);
        Ok(Need::Nothing)
    }
}

/// Fails if someone has changed the element while its update waited for a retry. `values` has it as it was read and as it
/// is planned, which an earlier attempt may have achieved.
async fn require_unchanged(
    write: Write<'_>,
    list: &List,
    values: [&Value; 2],
    json: &Json,
) -> Result<(), Failure> {
    let read = read_list(
        write.resource.declaration,
        write.exchange,
        write.arguments,
        list,
    );
    let read = read.await.map_err(unread)?;
    let is_unchanged = |current: &Json| {
        let stored = decode_quietly(list.element, current);
        let is_expected = |one: &Attribute| {
            values
                .iter()
                .any(|value| !changed(one, member(value, one.name), member(&stored, one.name)))
        };
        let mut arguments = list.members().iter().filter(|one| one.is_argument());
        let [before, now] =
            [json, current].map(|json| kept::of(list.members(), Content::unchanged(&stored), json));
        arguments.all(is_expected) && before == now
    };
    match read.json.iter().any(is_unchanged) {
        true => Ok(()),
        false => Err(changed_outside(write, [list.attribute.name])),
    }
}
