//! Detects lists that the server returns in another order with each read, and records in the memory (private state)
//! that their order is no drift. One read cannot distinguish this from an order that someone has set; two can.

use super::compare_read;
use super::memory::{Fact, Memory};
use super::visit::{Peers, entry_key, visit};
use crate::declaration::{Attribute, Equality, Kind};
use crate::value::{View, canonical, elements, member};
use tfsdk::Value;

/// Whether `read`, the new state made from the response `stored`, differs from `state` in the order of a list.
pub(crate) fn differs_by_order(
    attributes: &'static [Attribute],
    memory: &Memory,
    [state, read, stored]: [&Value; 3],
) -> bool {
    if state == read {
        return false;
    }
    let mut assumed = memory.clone();
    let objects = [state, read, state];
    each_list(attributes, objects, &mut |key, _, [read, state]| {
        if read != state && !elements(state).is_empty() {
            assumed.mark(key, Fact::Unordered);
        }
    });
    assumed != *memory && compare_read(attributes, &assumed, state, stored) != *read
}

/// Marks as unordered in `memory` the lists whose order differs between two responses, and returns whether any mark is
/// new. `objects` is the state, then both responses.
pub(crate) fn learn_shuffled(
    attributes: &'static [Attribute],
    memory: &mut Memory,
    objects: [&Value; 3],
) -> bool {
    let mut has_learned = false;
    each_list(attributes, objects, &mut |key, kind, lists| {
        let [mut first, mut second] = lists.map(|list| {
            let list = canonical(kind, Equality::Exact, list, View::Returned);
            Vec::from_iter(elements(&list).iter().map(sorted))
        });
        if first != second && !memory.has(key, Fact::Unordered) {
            first.sort();
            second.sort();
            if first == second {
                memory.mark(key, Fact::Unordered);
                has_learned = true;
            }
        }
    });
    has_learned
}

/// Visits the lists among the arguments of two objects, with the keys that they have in the memory of `state`.
fn each_list(
    attributes: &'static [Attribute],
    [state, first, second]: [&Value; 3],
    visitor: &mut dyn FnMut(&str, &Kind, [&Value; 2]),
) {
    let (copy, root) = (&mut first.clone(), Peers::root(state, second));
    visit(attributes, copy, &root, &mut |attribute, value, peers| {
        if !attribute.is_argument() || attribute.is_strict() || value == peers.other {
            return false;
        }
        match (&attribute.kind, &*value) {
            (kind @ Kind::List(_), list) => visitor(&peers.key, kind, [list, peers.other]),
            (Kind::Map(kind @ Kind::List(_)), Value::Map(entries)) => {
                for (name, list) in entries {
                    let key = entry_key(&peers.key, name);
                    visitor(&key, kind, [list, member(peers.other, name)]);
                }
            }
            _ => {}
        }
        true
    });
}

/// The value with every list inside it sorted.
fn sorted(value: &Value) -> Value {
    match value {
        Value::List(all) => {
            let mut all: Vec<_> = all.iter().map(sorted).collect();
            all.sort();
            Value::List(all)
        }
        Value::Object(all) | Value::Map(all) => {
            Value::map(all.iter().map(|(name, one)| (name.clone(), sorted(one))))
        }
        other => other.clone(),
    }
}
