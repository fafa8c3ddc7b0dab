//! Brings one list of objects to its plan. A [`Session`] has a [`Slot`] for each element, and sends one request at a time.
//!
//! ```text
//! prior: web (size 1), old        plan: web (size 2), db
//!
//! GET    /clusters/7              `begin` decides: update web, add db, remove old
//! PATCH  /clusters/7/pools/web    `order` takes one slot after the other, and `element` sends its requests
//! POST   /clusters/7/pools
//! DELETE /clusters/7/pools/old    `new_state` then gives the list for the state, also after a failure
//! ```

use super::adoption;
use super::list::List;
use super::parent::ParentWrite;
use super::sent_edit::SentEdit;
use super::slots::{Lists, Origin, Situation, Slot};
use super::snapshot::Snapshot;
use crate::convergence::{keep_secrets, unshown};
use crate::declaration::{Attribute, Presence};
use crate::failure::Failure;
use crate::resource::preserve::contested;
use crate::value::{collection, elements, member, put};
use crate::wire::request::Phase;
use std::collections::{BTreeMap, BTreeSet};
use tfsdk::Value;

/// The write of one list.
pub(crate) struct Session<'a> {
    pub parent: ParentWrite<'a>,
    pub list: &'a List,
    pub planned: &'a [Value],
    /// The configuration of each planned element.
    configs: Vec<&'a Value>,
    pub slots: Vec<Slot>,
    /// By slot, the last request that the server has accepted or may have applied.
    pub sent: BTreeMap<usize, SentEdit>,
    /// The last read, until a request outdates it.
    pub snapshot: Option<Snapshot>,
    /// Whether a response since the last read had the status 202, so that reads may lag for longer.
    pub is_processing: bool,
    /// How many elements the server has.
    pub stored_count: usize,
    /// The slots whose elements this session has added.
    pub added: BTreeSet<usize>,
}

/// Why an element is not as planned.
pub(crate) struct ElementFailure {
    pub failure: Failure,
    /// Whether the status was 409: another element may have a value that must be unique.
    pub is_conflict: bool,
}

impl From<Failure> for ElementFailure {
    fn from(failure: Failure) -> Self {
        Self {
            failure,
            is_conflict: false,
        }
    }
}

/// Adds, updates and removes objects until `list` is as planned. Sets `new_state`, also after a failure.
pub(super) async fn write_list(
    parent: ParentWrite<'_>,
    list: &List,
    new_state: &mut Value,
) -> Result<(), Failure> {
    let (resource, content) = (parent.resource, parent.content);
    let name = list.attribute.name;
    let [config, plan] = [content.config, content.plan].map(|object| member(object, name));
    // The list is computed and not configured, so its elements are left to the server.
    if config.is_null() && !plan.is_null() {
        return Ok(());
    }
    let origin = match content.phase {
        Phase::Update => Origin::InState,
        Phase::Create if adoption::always_exists(resource.declaration) => Origin::AlwaysExists,
        Phase::Create => Origin::Created,
    };
    let situation = Situation {
        origin,
        is_shared: resource.declaration.binding.owns_listed.contains(&name),
        is_imported: resource.memory().is_imported(),
    };
    let mut session = Session {
        parent,
        list,
        planned: elements(plan),
        configs: list.configs_of(elements(plan), elements(config)),
        slots: Vec::new(),
        sent: BTreeMap::new(),
        snapshot: None,
        is_processing: false,
        stored_count: 0,
        added: BTreeSet::new(),
    };
    session.begin(situation).await?;
    let outcome = Box::pin(session.run()).await;
    let state_elements = match &outcome {
        Ok(()) => session.state_after_success(),
        Err(_) => Box::pin(session.state_after_failure(situation)).await,
    };
    // Terraform distinguishes null from `[]`, so a list that was planned as null stays null.
    *new_state = match state_elements.is_empty() && plan.is_null() {
        true => Value::Null,
        false => collection(&list.attribute.kind, state_elements),
    };
    outcome
}

impl<'a> Session<'a> {
    /// Reads the list, and decides what each element needs.
    async fn begin(&mut self, situation: Situation) -> Result<(), Failure> {
        let ParentWrite {
            resource,
            exchange,
            content,
            ..
        } = self.parent;
        let list = self.list;
        let held = unshown::with_removed(self.parent.decision, &resource.memory(), content.prior);
        let prior = elements(member(&held, list.attribute.name));
        let decided = self.decided();
        let were_sent_with_parent = list.was_in_create(situation);

        // Wait for a read with the elements that should exist already. One that a lagging read lacks would be added twice.
        let mut expected = Vec::new();
        for (element, in_prior) in decided.iter().zip(list.match_by_key(decided, prior)) {
            if were_sent_with_parent || in_prior.is_some() {
                expected.push(element);
            }
        }
        let has_all = |read: &Snapshot| expected.iter().all(|element| read.has(list, element));
        let snapshot = self.read_until(has_all).await?;
        // What someone else has changed since the plan must not be mistaken for an effect of this write.
        if situation.origin != Origin::Created {
            let current = snapshot.object.clone();
            contested::note_read_of_members(
                resource,
                exchange,
                [list.attribute],
                content.prior,
                current,
            );
        }

        let lists = Lists {
            planned: decided,
            prior,
            stored: &snapshot.elements,
        };
        self.slots = list.slots(lists, situation);
        if situation.origin == Origin::InState {
            // A *race* is an element that someone else has added since the plan, under the key of a slot.
            self.mark_races();
            self.require_no_takeover(situation)?;
        } else if were_sent_with_parent {
            self.keep_secrets_from_create();
        }
        self.stored_count = snapshot.elements.len();
        self.snapshot = Some(snapshot);
        Ok(())
    }

    /// Keeps the values that only the response to the parent's create has shown.
    fn keep_secrets_from_create(&mut self) {
        let (list, created) = (self.list, Snapshot::of(self.list, self.parent.object));
        for slot in self.slots.iter_mut().filter(|slot| !slot.state.is_null()) {
            if let Some(returned) = created.find(list, &slot.state) {
                keep_returned_once(list.members(), returned, &mut slot.state);
            }
        }
    }

    /// The planned element of `slot`; null if the plan removes it.
    pub(super) fn planned_of(&self, slot: usize) -> &'a Value {
        let (planned, position) = (self.planned, self.slots[slot].planned);
        position.map_or(&Value::Null, |at| &planned[at])
    }

    /// The planned elements as they are sent: a removed argument is null, even if the plan has it as unknown, and
    /// a secret that is planned as unknown has its prior value.
    fn decided(&self) -> &'a [Value] {
        let plan = self.parent.decision.content().plan;
        elements(member(plan, self.list.attribute.name))
    }

    /// The element of `slot` among the `decided` ones. One that was just added must not inherit the secrets of the
    /// element that it replaces, so it is as planned.
    pub(super) fn decided_of(&self, slot: usize) -> &'a Value {
        if self.added.contains(&slot) {
            return self.planned_of(slot);
        }
        self.slots[slot]
            .planned
            .map_or(&Value::Null, |at| &self.decided()[at])
    }

    pub(super) fn config_of(&self, slot: usize) -> &'a Value {
        let position = self.slots[slot].planned;
        position.map_or(&Value::Null, |at| self.configs[at])
    }
}

/// Copies the generated values of a `returned` element that reads omit or mask into `state`.
fn keep_returned_once(members: &'static [Attribute], returned: &Value, state: &mut Value) {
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
