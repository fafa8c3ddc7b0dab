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

/// Where the parent comes from.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Origin {
    /// The write is an update, and its plan has shown the elements of the prior state.
    #[default]
    InState,
    /// This apply has created it.
    Created,
    /// The create has only written an object that always exists. No plan has shown its elements.
    AlwaysExists,
}

/// The circumstances of the write.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Situation {
    pub origin: Origin,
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
        let owns_all_elements = situation.origin == Origin::Created && !situation.is_shared;
        if owns_all_elements {
            slots.extend(unpaired.into_iter().map(|stored| Slot {
                stored: stored.clone(),
                ..Slot::new(None, stored)
            }));
        }
        for slot in &mut slots {
            // The state has only elements that exist.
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
        situation.origin != Origin::InState && self.is_in_create()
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
            slot.state = self.first_state(planned, &slot.stored, was_in_create);
        }
        // No request can change a fixed member, so only a new element could have the planned value.
        let fixed_change = self.fixed_change(planned, &slot.state, situation.is_imported);
        if fixed_change.is_some() {
            match situation.origin {
                // The plan showed an addition, and no replacement.
                Origin::InState if is_taken_over => return Need::Conflict,
                Origin::InState => return Need::Replace,
                Origin::Created if !was_in_create => return Need::Replace,
                // The create has just sent the element, so the server would store it in the same way again. Or no plan
                // has shown the element. In both cases it stays, and the write warns of the value.
                Origin::Created | Origin::AlwaysExists => {}
            }
        }
        if self.updated_members(planned, &slot.state).is_empty() {
            Need::Nothing
        } else {
            Need::Update
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::declaration::{
        Attribute, Binding, Body, Equality, Kind, Resource, delete, list, member_edit, patch, post,
        string,
    };
    use crate::resource::members::list::object_lists;
    use crate::resource::members::schedule::Schedule;
    use crate::value::member;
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
        member_edit(post("/add").body(Body::Fixed(r#""{pools.to-add}""#))),
        member_edit(patch("/update").body(Body::Fixed(r#""{pools.to-patch}""#))),
        member_edit(delete("/remove").body(Body::Fixed(r#""{pools.to-remove}""#))),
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
