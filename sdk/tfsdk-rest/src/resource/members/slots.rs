//! Pairs the objects of a list in the plan, the prior state and a fresh read, and decides what each one needs. No IO.
//!
//! | Plan | Prior state | Server | Need |
//! | --- | --- | --- | --- |
//! | `web` | any | none | `Add` |
//! | `web`, size 2 | `web`, size 1 | `web` | `Update`, or `Replace` if no request can change `size` |
//! | `web`, size 2 | none | `web`, size 1 | `Update`, or `Conflict` if no request can change `size` |
//! | none | `web` | `web` | `Remove` |
//! | none | none | `web` | no slot, so it stays. But `Remove` if the server has put it into a new parent |
//!
//! A [`Slot`] holds the result for one element. A *stored* element is one that the read has. `schedule` orders the slots.

use super::list::List;
use crate::convergence::{is_respelled, is_unread};
use crate::declaration::{Attribute, Kind, Sent};
use crate::value::{member, put};
use tfsdk::Value;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Need {
    Nothing,
    Add,
    Update,
    /// It is removed, and added again.
    Replace,
    Remove,
    /// The plan showed it as new, but the server has one with its key that only a replacement can make equal.
    Conflict,
    /// Someone else has added an element with its key since the plan, and the request would overwrite or remove that.
    Raced,
}

/// One element that Terraform manages.
#[derive(Clone, Debug)]
pub(crate) struct Slot {
    /// Its position in the planned list.
    pub planned: Option<usize>,
    /// What the state says of it so far; null while it does not exist.
    pub state: Value,
    /// The element as last read; null if that read lacked it.
    pub stored: Value,
    pub need: Need,
}

/// The circumstances of the write.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Situation {
    /// Whether this apply has created the parent.
    pub is_new: bool,
    /// Whether that create has only written an object that always exists, whose elements no plan has shown.
    pub has_existed: bool,
    /// Whether others have elements in the list too.
    pub is_shared: bool,
    /// Whether the prior state comes from an import.
    pub is_imported: bool,
}

/// The three versions of a list.
#[derive(Clone, Copy)]
pub(crate) struct Lists<'a> {
    pub planned: &'a [Value],
    pub prior: &'a [Value],
    pub stored: &'a [Value],
}

/// The positions of the slots that need requests, in their order.
pub(crate) struct Schedule {
    /// All that are not in `last_removals`.
    pub first: Vec<usize>,
    /// The removals that can wait until the end.
    pub last_removals: Vec<usize>,
}

impl Slot {
    fn new(planned: Option<usize>, state: &Value) -> Self {
        Self {
            planned,
            state: state.clone(),
            stored: Value::Null,
            need: Need::Nothing,
        }
    }
}

impl List {
    /// One slot for each element of the prior state, then one for each further planned element, and then one for each
    /// that the server has put into a new parent. An update removes only what its plan showed, so the additions of others
    /// get no slot.
    pub(crate) fn slots(&self, lists: Lists<'_>, situation: Situation) -> Vec<Slot> {
        let mut slots = Vec::from_iter(lists.prior.iter().map(|state| Slot::new(None, state)));
        for (index, in_prior) in self
            .match_by_key(lists.planned, lists.prior)
            .into_iter()
            .enumerate()
        {
            match in_prior {
                Some(at) => slots[at].planned = Some(index),
                None => slots.push(Slot::new(Some(index), &Value::Null)),
            }
        }
        let unpaired = self.pair_stored(&mut slots, lists, situation);
        let owns_all_elements = situation.is_new && !situation.has_existed && !situation.is_shared;
        if owns_all_elements {
            slots.extend(unpaired.into_iter().map(|stored| Slot {
                stored: stored.clone(),
                ..Slot::new(None, stored)
            }));
        }
        for slot in &mut slots {
            if slot.stored.is_null() {
                slot.state = Value::Null;
            }
            slot.need = match slot.planned {
                Some(_) if slot.stored.is_null() => Need::Add,
                Some(at) => self.need_of_existing(slot, &lists.planned[at], situation),
                None if slot.stored.is_null() => Need::Nothing,
                None => Need::Remove,
            };
        }
        slots
    }

    /// Whether this apply has sent the planned elements already, in the body of the parent's create.
    pub(crate) fn was_in_create(&self, situation: Situation) -> bool {
        situation.is_new && self.is_in_create()
    }

    /// Gives each slot its stored element, and returns the stored elements that are left.
    fn pair_stored<'a>(
        &self,
        slots: &mut [Slot],
        lists: Lists<'a>,
        situation: Situation,
    ) -> Vec<&'a Value> {
        // A slot is looked up by the key in its state, or by the planned key if it is new.
        let sought = Vec::from_iter(slots.iter().map(|slot| match slot.planned {
            Some(at) if slot.state.is_null() => lists.planned[at].clone(),
            _ => slot.state.clone(),
        }));
        let mut unpaired = Vec::from_iter(lists.stored.iter().map(Some));
        for (slot, position) in slots
            .iter_mut()
            .zip(self.match_by_key(&sought, lists.stored))
        {
            let same_key = position.and_then(|at| unpaired[at].take());
            slot.stored = same_key.cloned().unwrap_or_default();
        }
        // The server may have stored `Web` as `web`. But if `Web` was never sent, `web` is another element.
        for (slot, sought) in slots.iter_mut().zip(&sought) {
            let was_sent = self.was_in_create(situation) || !slot.state.is_null();
            if slot.stored.is_null() && was_sent {
                let similar_key = unpaired.iter_mut().find_map(|candidate| {
                    candidate.take_if(|stored| self.have_similar_keys(sought, stored))
                });
                slot.stored = similar_key.cloned().unwrap_or_default();
            }
        }
        unpaired.into_iter().flatten().collect()
    }

    /// The need of a `planned` element that the server has. If the prior state lacks it, `slot` gets its first state.
    fn need_of_existing(&self, slot: &mut Slot, planned: &Value, situation: Situation) -> Need {
        let was_in_create = self.was_in_create(situation);
        // The parent's create, the server or someone else has added the element.
        let is_taken_over = slot.state.is_null();
        if is_taken_over {
            slot.state = as_configured(self.members(), planned, &slot.stored, was_in_create);
            put(
                &mut slot.state,
                self.key.name,
                member(planned, self.key.name).clone(),
            );
        }
        // No request can change a fixed member, so only a new element could have the planned value.
        let fixed_change = self.fixed_change(planned, &slot.state, situation.is_imported);
        if fixed_change.is_some() {
            // The plan of this update showed an addition, and no replacement.
            if is_taken_over && !situation.is_new {
                return Need::Conflict;
            }
            // If the create has just sent the element, the server would store it in the same way again. If the parent
            // always exists, no plan has shown the element. In both cases it stays, and the write warns of the value.
            if !was_in_create && !situation.has_existed {
                return Need::Replace;
            }
        }
        if self.updated_members(planned, &slot.state).is_empty() {
            Need::Nothing
        } else {
            Need::Update
        }
    }

    /// Orders the slots. Those that will fail come first, before anything is changed.
    ///
    /// Removals come last, because APIs refuse to be left without elements, and so that a refused addition loses nothing.
    /// But `Web` is removed before `web` is added, or a server that ignores case would lose both.
    pub(crate) fn schedule(&self, slots: &[Slot], planned: &[Value]) -> Schedule {
        let needing = |need| (0..slots.len()).filter(move |at| slots[*at].need == need);
        let added = Vec::from_iter(needing(Need::Add).filter_map(|at| slots[at].planned));
        let is_readded = |at: &usize| {
            let mut added = added.iter();
            added.any(|new| self.have_similar_keys(&slots[*at].stored, &planned[*new]))
        };
        let (early, late): (Vec<_>, Vec<_>) = needing(Need::Remove).partition(is_readded);
        let mut first = Vec::from_iter(needing(Need::Conflict).chain(needing(Need::Raced)));
        first.extend(early);
        for need in [Need::Update, Need::Add, Need::Replace] {
            first.extend(needing(need));
        }
        Schedule {
            first,
            last_removals: late,
        }
    }
}

/// The first state of an element that the server already has: `stored` without the unconfigured values, and in the planned
/// spelling. A value that no read shows is as planned if the parent's create has sent it, and otherwise null.
fn as_configured(
    members: &[Attribute],
    planned: &Value,
    stored: &Value,
    was_in_create: bool,
) -> Value {
    let in_schema = members.iter().filter(|attribute| attribute.is_shown());
    Value::object(in_schema.map(|attribute| {
        let [planned, stored] = [planned, stored].map(|object| member(object, attribute.name));
        let is_hidden = !attribute.returned || is_unread(attribute, stored, planned);
        let was_sent = was_in_create && attribute.sent != Sent::OnUpdate;
        let value = match (attribute.kind, planned, stored) {
            (_, Value::Unknown(_), _) => stored.clone(),
            (_, Value::Null, _) => Value::Null,
            _ if is_hidden && was_sent => planned.clone(),
            // Null differs from the plan, so the value is still to be sent.
            _ if is_hidden => Value::Null,
            (Kind::Object(inner), _, Value::Object(_)) => {
                as_configured(inner, planned, stored, was_in_create)
            }
            _ if is_respelled(planned, stored) && !attribute.is_strict() => planned.clone(),
            _ => stored.clone(),
        };
        (attribute.name, value)
    }))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::declaration::{
        Binding, Body, Equality, Resource, after_either, delete, list, patch, post, string,
    };
    use crate::resource::members::list::object_lists;
    use proptest::collection::btree_map;
    use proptest::prelude::*;
    use std::collections::BTreeMap;

    static POOL: Kind = Kind::Object(&[
        string("name").required().sent_on_create(),
        string("size").required(),
        string("zone").required().sent_on_create(),
    ]);
    static ATTRIBUTES: &[Attribute] = &[list("pools", &POOL)
        .required()
        .equality(Equality::KeyedBy("name"))];
    static BINDING: Binding = Binding::new().then(&[
        after_either(post("/add").body(Body::Fixed(r#""{pools.to-add}""#))),
        after_either(patch("/update").body(Body::Fixed(r#""{pools.to-patch}""#))),
        after_either(delete("/remove").body(Body::Fixed(r#""{pools.to-remove}""#))),
    ]);
    static RESOURCE: Resource = Resource::new("acme_cluster", ATTRIBUTES, &BINDING);

    type Pools = BTreeMap<String, (String, String)>;

    fn pools() -> impl Strategy<Value = Pools> {
        btree_map("[a-e]", ("[12]", "[xy]"), 0..5)
    }

    fn values(pools: &Pools) -> Vec<Value> {
        let pool = |(name, (size, zone)): (&String, &(String, String))| {
            let members = [("name", name), ("size", size), ("zone", zone)];
            Value::object(members.map(|(member, text)| (member, Value::string(text))))
        };
        pools.iter().map(pool).collect()
    }

    proptest! {
        #[test]
        fn only_what_the_plan_showed_is_removed(planned in pools(), prior in pools(), stored in pools()) {
            let list = object_lists(&RESOURCE).remove(0);
            let lists = [&planned, &prior, &stored].map(values);
            let slots = list.slots(Lists { planned: &lists[0], prior: &lists[1], stored: &lists[2] }, Situation::default());
            prop_assert_eq!(slots.iter().filter(|slot| slot.planned.is_some()).count(), planned.len());
            for slot in &slots {
                let own = slot.planned.map_or(&slot.stored, |at| &lists[0][at]);
                let name = member(own, "name").as_str().unwrap_or_default();
                let wanted = match [&planned, &prior, &stored].map(|all| all.get(name)) {
                    [Some(_), _, None] => Need::Add,
                    [None, Some(_), Some(_)] => Need::Remove,
                    [Some(new), Some(old), _] if new.1 != old.1 => Need::Replace,
                    [Some(new), None, Some(old)] if new.1 != old.1 => Need::Conflict,
                    [Some(new), Some(old), _] | [Some(new), None, Some(old)] if new != old => Need::Update,
                    _ => Need::Nothing,
                };
                prop_assert_eq!(slot.need, wanted);
            }
            let Schedule { first, last_removals: last } = list.schedule(&slots, &lists[0]);
            let due = slots.iter().filter(|slot| slot.need != Need::Nothing);
            prop_assert_eq!(first.len() + last.len(), due.count());
            prop_assert!(first.iter().all(|at| slots[*at].need != Need::Remove));
        }
    }
}
