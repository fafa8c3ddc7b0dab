//! Brings one list of objects to its plan, one request at a time, and knows after each what the state must say.

use super::list::List;
use super::plan::forget_computed;
use super::requests::Bodies;
use super::slots::{Need, Situation, Slot};
use super::snapshot::{Snapshot, Trace};
use super::{adoption, explain_edit, races};
use crate::client::observe::Adaptation;
use crate::convergence::{Theirs, forget_unread, keep_secrets};
use crate::declaration::{Attribute, Presence, Sent};
use crate::exchange::{Accepted, Exchange};
use crate::failure::Failure;
use crate::resource::RestResource;
use crate::resource::preserve::read_first;
use crate::resource::state::settle::{self, fill_unknown, plan_or_prior};
use crate::value::pairing::resembles;
use crate::value::{collection, elements, is_zero, member, pointer, put};
use crate::wire::request::{Content, Decision, Phase};
use crate::wire::response;
use std::collections::{BTreeMap, BTreeSet};
use tfsdk::Value;

pub(crate) struct Session<'a> {
    pub resource: &'a RestResource,
    pub exchange: &'a Exchange<'a>,
    /// The write of the parent, and the parent as far as it is known.
    pub decision: &'a Decision,
    pub known: &'a Value,
    pub list: &'a List,
    planned: &'a [Value],
    configs: Vec<&'a Value>,
    pub slots: Vec<Slot>,
    /// By slot, the last request that the server has accepted or may have applied.
    pub traces: BTreeMap<usize, Trace>,
    /// The last read, until a request outdates it.
    pub snapshot: Option<Snapshot>,
    /// Whether a response has said that its request is still being processed.
    pub is_processing: bool,
    /// How many elements the server has.
    count: usize,
    /// The slots whose elements this session has added.
    added: BTreeSet<usize>,
}

/// Why an element is not as planned.
pub(crate) struct Stop {
    pub failure: Failure,
    /// Whether the status was 409: another element may have a value that must be unique.
    pub is_conflict: bool,
}

impl From<Failure> for Stop {
    fn from(failure: Failure) -> Self {
        Self {
            failure,
            is_conflict: false,
        }
    }
}

/// Adds, updates and removes objects until `list` is as planned. Sets `applied` to its state, also after a failure.
pub(super) async fn write_objects(
    resource: &RestResource,
    exchange: &Exchange<'_>,
    (content, decision): (Content<'_>, &Decision),
    (list, known): (&List, &Value),
    applied: &mut Value,
) -> Result<(), Failure> {
    let name = list.attribute.name;
    let [config, plan] = [content.config, content.plan].map(|object| member(object, name));
    if config.is_null() && !plan.is_null() {
        return Ok(());
    }
    let situation = Situation {
        is_new: content.phase == Phase::Create,
        has_existed: content.phase == Phase::Create
            && adoption::always_exists(resource.declaration),
        is_shared: resource.declaration.binding.owns_listed.contains(&name),
        is_imported: resource.memory().is_imported(),
    };
    let mut session = Session {
        resource,
        exchange,
        decision,
        known,
        list,
        planned: elements(plan),
        configs: list.configs_of(elements(plan), elements(config)),
        slots: Vec::new(),
        traces: BTreeMap::new(),
        snapshot: None,
        is_processing: false,
        count: 0,
        added: BTreeSet::new(),
    };
    session.begin(content, situation).await?;
    let outcome = Box::pin(session.run()).await;
    let state = match &outcome {
        Ok(()) => session.completed(),
        Err(_) => Box::pin(session.interrupted(situation)).await,
    };
    *applied = match state.is_empty() && plan.is_null() {
        true => Value::Null,
        false => collection(&list.attribute.kind, state),
    };
    outcome
}

impl<'a> Session<'a> {
    /// Reads the list, and decides what each element needs.
    async fn begin(&mut self, content: Content<'_>, situation: Situation) -> Result<(), Failure> {
        let (list, name) = (self.list, self.list.attribute.name);
        let prior = elements(member(content.prior, name));
        // The decision has null for the removed values that the plan leaves to the server.
        let decided = elements(member(self.decision.content().plan, name));
        // An element that a lagging read lacks would be added twice.
        let was_sent = situation.is_new && list.is_in_create();
        let known = decided.iter().zip(list.partners(decided, prior));
        let known = known.filter(|(_, partner)| was_sent || partner.is_some());
        let expected = Vec::from_iter(known.map(|(element, _)| element));
        let has_all = |read: &Snapshot| expected.iter().all(|one| read.has(list, one));
        let snapshot = self.read_until(has_all).await?;
        if !situation.is_new || situation.has_existed {
            let current = snapshot.object.clone();
            read_first::mark_contested(
                self.resource,
                self.exchange,
                [list.attribute],
                content.prior,
                current,
            );
        }
        self.slots = list.slots([decided, prior, &snapshot.elements], situation);
        if !situation.is_new {
            self.mark_races();
        } else if was_sent {
            self.keep_first_secrets();
        }
        self.count = snapshot.elements.len();
        self.snapshot = Some(snapshot);
        Ok(())
    }

    /// Keeps the values that only the response to the parent's create has shown.
    fn keep_first_secrets(&mut self) {
        let (list, created) = (self.list, Snapshot::of(self.list, self.known));
        for slot in self.slots.iter_mut().filter(|slot| !slot.state.is_null()) {
            if let Some(returned) = created.with_key(list, &slot.state).first() {
                keep_shown_once(list.members(), returned, &mut slot.state);
            }
        }
    }

    async fn run(&mut self) -> Result<(), Failure> {
        let (due, mut removals) = self.list.schedule(&self.slots, self.planned);
        for slot in due {
            let is_added = self.slots[slot].need == Need::Add;
            while is_added
                && !removals.is_empty()
                && self.list.limit().is_some_and(|limit| self.count >= limit)
            {
                let position = self.rival_of(slot, &removals).unwrap_or(0);
                self.make_room(removals.remove(position)).await?;
            }
            let Err(stop) = self.advance(slot).await else {
                continue;
            };
            let is_full = self.list.is_reported_full(self.exchange, &stop.failure);
            let failure = self.explained(slot, stop.failure);
            let mut obstacle = self.rival_of(slot, &removals);
            if is_full && !removals.is_empty() {
                obstacle.get_or_insert(0);
            }
            match obstacle {
                Some(position) if stop.is_conflict || is_full => {
                    self.exchange.adapt(Adaptation::MakeRoom);
                    let removed = self.make_room(removals.remove(position)).await;
                    removed.map_err(|_| failure)?;
                }
                _ if is_added && !removals.is_empty() => return Err(self.with_room_advice(failure)),
                _ => return Err(failure),
            }
            self.complete(slot).await?;
        }
        for removal in removals {
            self.complete(removal).await?;
        }
        self.await_traces().await
    }

    /// The position among `removals` of the element that has most of the values configured for `slot` to itself. A value
    /// that two elements have need not be unique.
    fn rival_of(&self, slot: usize, removals: &[usize]) -> Option<usize> {
        let mut counts = BTreeMap::<usize, usize>::new();
        for attribute in self.list.members() {
            let wanted = member(self.config_of(slot), attribute.name);
            let has_it = |other: &usize| {
                resembles(wanted, member(&self.slots[*other].stored, attribute.name))
            };
            let holders = Vec::from_iter((0..self.slots.len()).filter(has_it));
            let position = removals.iter().position(|removal| holders == [*removal]);
            if let Some(position) = position
                && !is_zero(wanted)
            {
                *counts.entry(position).or_default() += 1;
            }
        }
        let best = counts.into_iter().rev().max_by_key(|(_, count)| *count);
        best.map(|(position, _)| position)
    }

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
        self.await_traces().await
    }

    async fn complete(&mut self, slot: usize) -> Result<(), Failure> {
        let outcome = self.advance(slot).await;
        outcome.map_err(|stop| self.explained(slot, stop.failure))
    }

    /// Sends requests until the element needs nothing. After a failure, it can go on from there.
    async fn advance(&mut self, slot: usize) -> Result<(), Stop> {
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
                Need::NewPlan => return Err(races::outdated_plan().into()),
                Need::Conflict => {
                    let text = "The API already has an element with this key, and no request can give it the \
                                planned values.";
                    let advice = "The state now has it, so the next plan shows its replacement.";
                    return Err(Failure::new(text).or_advise(advice).into());
                }
            };
        }
    }

    async fn add(&mut self, slot: usize) -> Result<Need, Stop> {
        let (list, planned, config) = (self.list, self.planned_of(slot), self.config_of(slot));
        // A removal that is still being processed would also take a new element with its key.
        let mut removed = self.traces.values().filter(|one| one.is_removal());
        if removed.any(|trace| list.have_like_keys(&trace.element, planned)) {
            self.await_traces().await?;
        }
        let mut state = planned.clone();
        forget_computed(list.members(), config, &mut state);
        let update_only = list
            .members()
            .iter()
            .filter(|one| one.sent == Sent::OnUpdate);
        for one in update_only.filter(|one| !member(config, one.name).is_null()) {
            put(&mut state, one.name, Value::Null);
        }
        let mut body = Bodies::only(list.add.element(list.whole(config, planned)));
        let accepted = self
            .send(slot, &list.add, &mut body, Trace::added(&state))
            .await?;
        self.slots[slot].state = state;
        if let Some(accepted) = &accepted {
            let returned = self.returned(accepted, planned);
            fill_unknown_inside(&mut self.slots[slot].state, &returned);
        }
        self.slots[slot].stored = Value::Null;
        self.count += 1;
        self.added.insert(slot);
        self.confirm(slot, accepted).await?;
        let mut missing = list.updated_members(planned, &self.slots[slot].state);
        missing.retain(|one| !member(config, one.name).is_null());
        Ok(match missing.is_empty() {
            true => Need::Nothing,
            false => Need::Update,
        })
    }

    /// The element in the response to its addition, which may have a secret that no read shows; null if it has none.
    fn returned(&self, accepted: &Accepted, planned: &Value) -> Value {
        let body = response::parse_quietly(&accepted.response.body).unwrap_or_default();
        let json = response::unwrap(&body, self.list.add.operation.unwraps);
        // The response may be the parent.
        let in_parent = json.and_then(|json| {
            json.pointer(&pointer::of_attribute(self.list.attribute))?
                .as_array()
        });
        let candidates = in_parent.into_iter().flatten().chain(json);
        let mut decoded = candidates
            .filter_map(|json| self.exchange.decoded_element(self.list.attribute, json))
            .map(|json| response::decode(self.list.members(), &json, "").value);
        let element = decoded.rfind(|element| self.list.have_like_keys(element, planned));
        let element = element.unwrap_or_default();
        let list = collection(&self.list.attribute.kind, vec![element.clone()]);
        (self.exchange).mask_secrets_of(&Value::object([(self.list.attribute.name, list)]));
        element
    }

    async fn update(&mut self, slot: usize) -> Result<Need, Stop> {
        let list = self.list;
        let Some(request) = &list.update else {
            return Ok(Need::Nothing);
        };
        let Some((stored, json)) = self.locate(slot).await? else {
            let text = "The API no longer returns the element.";
            return Err(Failure::new(text).or_advise("Plan and apply again.").into());
        };
        let (decided, state) = (self.decided_of(slot), self.slots[slot].state.clone());
        let objects = [self.config_of(slot), decided, &state];
        let theirs = self.changes_of_others(slot);
        let mut update = list.update(request, objects, (&stored, &json), theirs.as_ref());
        let trace = Trace::updated(&stored, list.updated_members(decided, &state), decided);
        let accepted = self.send(slot, request, &mut update, trace).await?;
        self.note_takeover(slot);
        self.confirm(slot, accepted).await?;
        self.slots[slot].state = decided.clone();
        fill_unknown_inside(&mut self.slots[slot].state, &state);
        self.note_reset_secrets(slot, &update.ways[0], &stored)
            .await?;
        let withheld = update.unmanaged.take_withheld();
        if !withheld.is_empty() {
            self.await_traces().await?;
            let now = self.locate(slot).await?.unwrap_or_default().1;
            let erased = withheld.iter().filter(|one| {
                !one.value.is_null() && now.pointer(&one.pointer).is_none_or(|now| now.is_null())
            });
            let place = pointer::of_attribute(list.attribute);
            let paths = erased.map(|one| format!("{}/*{}", &place[1..], one.pointer));
            self.exchange.omitted_secrets().add_paths(paths);
        }
        Ok(Need::Nothing)
    }

    /// The unconfigured and ignored values of the element in which the last read differs from the state.
    fn changes_of_others(&self, slot: usize) -> Option<Theirs> {
        let (list, state) = (self.list, &self.slots[slot].state);
        let read = self.snapshot.as_ref()?;
        let refreshed = settle::refreshed(
            self.resource,
            self.decision.content().prior,
            read.object.clone(),
        );
        let refreshed = Snapshot::of(list, &refreshed);
        let current = Value::clone(refreshed.with_key(list, state).first()?);
        let name = list.attribute.name;
        let is_ignored = |member: &str| self.decision.is_ignored(&format!("{name}.{member}"));
        Theirs::find(
            list.members(),
            [self.config_of(slot), state],
            current,
            is_ignored,
        )
    }

    async fn remove(&mut self, slot: usize) -> Result<Need, Stop> {
        if let Some((stored, _)) = self.locate(slot).await? {
            let (list, trace) = (self.list, Trace::removed(&stored));
            let mut body = Bodies::only(list.removal(&self.slots[slot].state, &stored));
            let sent = self.send(slot, &list.remove, &mut body, trace).await;
            self.confirm(slot, sent.map_err(|stop| stop.failure)?)
                .await?;
        }
        self.slots[slot].state = Value::Null;
        self.count = self.count.saturating_sub(1);
        Ok(Need::Nothing)
    }

    fn planned_of(&self, slot: usize) -> &'a Value {
        let (planned, position) = (self.planned, self.slots[slot].planned);
        position.map_or(&Value::Null, |at| &planned[at])
    }

    /// The planned element as the update has decided it. One that was just added has none of the old one's secrets.
    fn decided_of(&self, slot: usize) -> &'a Value {
        if self.added.contains(&slot) {
            return self.planned_of(slot);
        }
        let plan = self.decision.content().plan;
        let decided = elements(member(plan, self.list.attribute.name));
        let position = self.slots[slot].planned;
        position.map_or(&Value::Null, |at| &decided[at])
    }

    fn config_of(&self, slot: usize) -> &'a Value {
        let position = self.slots[slot].planned;
        position.map_or(&Value::Null, |at| self.configs[at])
    }

    fn explained(&self, slot: usize, failure: Failure) -> Failure {
        let (element, verb) = match self.slots[slot].need {
            Need::NewPlan => (&self.slots[slot].state, "changed in"),
            Need::Add | Need::Conflict => (self.planned_of(slot), "added to"),
            Need::Nothing | Need::Update => (self.planned_of(slot), "updated in"),
            Need::Replace | Need::Remove => (&self.slots[slot].state, "removed from"),
        };
        let key = self.list.key.name;
        let shown = self.exchange.shown(member(element, key));
        let element = format!("The element with the `{key}` {shown}");
        let change = format!("{verb} `{}`", self.list.attribute.name);
        let may_be_applied = self
            .traces
            .get(&slot)
            .is_some_and(|trace| trace.is_doubtful);
        explain_edit(failure, &element, &change, may_be_applied)
    }

    /// The planned elements, with what the responses have shown of their unknown values.
    fn completed(&self) -> Vec<Value> {
        let mut all = self.planned.to_vec();
        for slot in &self.slots {
            if let Some(element) = slot.planned.map(|at| &mut all[at]) {
                fill_unknown_inside(element, &slot.state);
                *element = plan_or_prior(self.list.members(), element, &slot.state);
            }
        }
        all
    }

    /// The elements for the state after a failure. A read settles the request that may have been applied.
    async fn interrupted(&mut self, situation: Situation) -> Vec<Value> {
        let (list, members) = (self.list, self.list.members());
        let snapshot = match self.traces.is_empty() {
            true => None,
            false => self.read().await.ok(),
        };
        let mut all = Vec::new();
        for (index, slot) in self.slots.iter().enumerate() {
            let mut state = slot.state.clone();
            if let Some(trace) = self.traces.get(&index).filter(|one| one.is_doubtful) {
                let is_shown = (snapshot.as_ref()).is_some_and(|read| trace.is_shown(list, read));
                if trace.is_removal() {
                    state = if is_shown { Value::Null } else { state };
                } else if !trace.is_addition() {
                    let names = Vec::from_iter(trace.members.iter().map(|one| one.name));
                    forget_unread(members, &names, self.decided_of(index), &mut state);
                } else if !is_shown
                    && !situation.is_shared
                    && (snapshot.is_some() || state.is_null())
                {
                    // A refresh finds it later, unless it would take it for someone else's.
                    state = Value::Null;
                } else if state.is_null() {
                    state = trace.element.clone();
                }
            }
            if !state.is_null() {
                let stored = snapshot.as_ref().map(|read| read.with_key(list, &state));
                let stored = stored.and_then(|all| all.first().copied());
                all.push(plan_or_prior(
                    members,
                    &state,
                    stored.unwrap_or(&Value::Null),
                ));
            }
        }
        all
    }
}

/// Gives the unknown values of `object`, and of the objects in it, those of `known`.
fn fill_unknown_inside(object: &mut Value, known: &Value) {
    fill_unknown(object, known);
    for (name, inner) in object.as_object_mut().into_iter().flatten() {
        fill_unknown_inside(inner, member(known, name));
    }
}

/// Copies the generated values of a `returned` element that reads omit or mask into `state`.
fn keep_shown_once(members: &'static [Attribute], returned: &Value, state: &mut Value) {
    keep_secrets(members, returned, state);
    for attribute in members {
        if !attribute.returned && attribute.presence == Presence::Computed {
            put(
                state,
                attribute.name,
                member(returned, attribute.name).clone(),
            );
        }
    }
}
