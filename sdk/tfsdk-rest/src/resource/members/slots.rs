//! Pairs the objects of a list in the plan, the prior state and a fresh read, and decides what each one needs. No IO.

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
    NewPlan,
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

/// What the apply knows beside the lists.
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

impl List {
    /// The elements of `prior` in their order, then the further ones of `planned`, then those that the server has put
    /// into a new parent. An update removes only what its plan showed, so the additions of others get no slot.
    pub(crate) fn slots(
        &self,
        [planned, prior, stored]: [&[Value]; 3],
        situation: Situation,
    ) -> Vec<Slot> {
        let slot = |planned, state: &Value| Slot {
            planned,
            state: state.clone(),
            stored: Value::Null,
            need: Need::Nothing,
        };
        let mut slots = Vec::from_iter(prior.iter().map(|one| slot(None, one)));
        for (index, partner) in self.partners(planned, prior).into_iter().enumerate() {
            match partner {
                Some(at) => slots[at].planned = Some(index),
                None => slots.push(slot(Some(index), &Value::Null)),
            }
        }
        let was_sent = situation.is_new && self.is_in_create();
        let unpaired = self.pair_stored(&mut slots, [planned, stored], was_sent);
        if situation.is_new && !situation.has_existed && !situation.is_shared {
            slots.extend(unpaired.into_iter().map(|one| Slot {
                stored: one.clone(),
                ..slot(None, one)
            }));
        }
        for slot in &mut slots {
            self.decide(slot, slot.planned.map(|at| &planned[at]), situation);
        }
        slots
    }

    /// Gives each slot its stored element, and returns the others. The server may have respelled a key that it was sent.
    fn pair_stored<'a>(
        &self,
        slots: &mut [Slot],
        [planned, stored]: [&'a [Value]; 2],
        was_sent: bool,
    ) -> Vec<&'a Value> {
        let own = slots.iter().map(|slot| match slot.planned {
            Some(at) if slot.state.is_null() => planned[at].clone(),
            _ => slot.state.clone(),
        });
        let own = Vec::from_iter(own);
        let mut free = Vec::from_iter(stored.iter().map(Some));
        for (slot, partner) in slots.iter_mut().zip(self.partners(&own, stored)) {
            let found = partner.and_then(|at| free[at].take());
            slot.stored = found.cloned().unwrap_or_default();
        }
        for (slot, own) in slots.iter_mut().zip(&own) {
            if slot.stored.is_null() && (was_sent || !slot.state.is_null()) {
                let mut all = free.iter_mut();
                let found = all.find_map(|one| one.take_if(|one| self.have_like_keys(own, one)));
                slot.stored = found.cloned().unwrap_or_default();
            }
        }
        free.into_iter().flatten().collect()
    }

    fn decide(&self, slot: &mut Slot, planned: Option<&Value>, situation: Situation) {
        let Some(planned) = planned.filter(|_| !slot.stored.is_null()) else {
            slot.need = match (planned, slot.stored.is_null()) {
                (Some(_), _) => Need::Add,
                (None, false) => Need::Remove,
                (None, true) => Need::Nothing,
            };
            if slot.stored.is_null() {
                slot.state = Value::Null;
            }
            return;
        };
        let was_sent = situation.is_new && self.is_in_create();
        let is_taken_over = slot.state.is_null();
        if is_taken_over {
            slot.state = as_configured(self.members(), planned, &slot.stored, was_sent);
            put(
                &mut slot.state,
                self.key.name,
                member(planned, self.key.name).clone(),
            );
        }
        let fixed = self.fixed_change(planned, &slot.state, situation.is_imported);
        // A replacement would end like the create, so the comparison after it reports such a value.
        let may_replace = !was_sent && !situation.has_existed;
        slot.need = match fixed {
            Some(_) if is_taken_over && !situation.is_new => Need::Conflict,
            Some(_) if may_replace => Need::Replace,
            _ if self.updated_members(planned, &slot.state).is_empty() => Need::Nothing,
            _ => Need::Update,
        };
    }

    /// The positions of the slots that need requests, in their order, and those of the removals that can wait.
    ///
    /// Removals come last, because APIs refuse to be left without elements, and so that a refused addition loses nothing.
    /// But `Web` is removed before `web` is added, or a server that ignores case would lose both.
    pub(crate) fn schedule(&self, slots: &[Slot], planned: &[Value]) -> (Vec<usize>, Vec<usize>) {
        let with = |need| (0..slots.len()).filter(move |at| slots[*at].need == need);
        let added = Vec::from_iter(with(Need::Add).filter_map(|at| slots[at].planned));
        let is_readded = |at: &usize| {
            let mut added = added.iter();
            added.any(|new| self.have_like_keys(&slots[*at].stored, &planned[*new]))
        };
        let (early, late): (Vec<_>, Vec<_>) = with(Need::Remove).partition(is_readded);
        let others = [Need::Update, Need::Add, Need::Replace].into_iter();
        let all = with(Need::Conflict)
            .chain(with(Need::NewPlan))
            .chain(early)
            .chain(others.flat_map(with));
        (all.collect(), late)
    }
}

/// `stored` as the state of an element that has none yet: without the unconfigured values, and in the planned spelling.
/// If the parent's create `was_sent` with it, it has the values that no read shows.
fn as_configured(members: &[Attribute], planned: &Value, stored: &Value, was_sent: bool) -> Value {
    let shown = members.iter().filter(|one| one.is_shown());
    Value::object(shown.map(|one| {
        let [planned, stored] = [planned, stored].map(|object| member(object, one.name));
        let is_hidden = !one.returned || is_unread(one, stored, planned);
        let value = match (one.kind, planned, stored) {
            (_, Value::Unknown(_), _) => stored.clone(),
            (_, Value::Null, _) => Value::Null,
            _ if is_hidden && was_sent && one.sent != Sent::OnUpdate => planned.clone(),
            _ if is_hidden => Value::Null,
            (Kind::Object(inner), _, Value::Object(_)) => {
                as_configured(inner, planned, stored, was_sent)
            }
            _ if is_respelled(planned, stored) && !one.is_strict() => planned.clone(),
            _ => stored.clone(),
        };
        (one.name, value)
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
            let slots = list.slots(lists.each_ref().map(Vec::as_slice), Situation::default());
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
            let (first, last) = list.schedule(&slots, &lists[0]);
            let due = slots.iter().filter(|slot| slot.need != Need::Nothing);
            prop_assert_eq!(first.len() + last.len(), due.count());
            prop_assert!(first.iter().all(|at| slots[*at].need != Need::Remove));
        }
    }
}
