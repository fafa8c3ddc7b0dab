//! Detects lists that the server returns in another order with each read, and records in the memory that their order is
//! no drift. One read cannot distinguish this from an order that someone has set; two can.
//!
//! ```text
//! state     first read    second read
//! [a, b]    [b, a]        [b, a]         drift
//! [a, b]    [b, a]        [a, b]         the server shuffles the list
//! ```

use super::compare_read;
use super::memory::{Fact, Memory, entry_key};
use super::visit::{Then, Traversal};
use crate::declaration::{Attribute, Equality, Kind};
use crate::value::{View, canonical, elements, member};
use tfsdk::Value;

/// Whether a second read is worth its request: some of the drift from `state` to `refreshed` would vanish if the order
/// of the changed lists did not count. `refreshed` is the new state made from the response `stored`.
pub(crate) fn differs_by_order(
    attributes: &'static [Attribute],
    memory: &Memory,
    state: &Value,
    refreshed: &Value,
    stored: &Value,
) -> bool {
    if state == refreshed {
        return false;
    }
    let mut ignoring_order = memory.clone();
    each_list(
        attributes,
        state,
        [refreshed, state],
        |key, _, [new, old]| {
            if new != old && !elements(old).is_empty() {
                ignoring_order.mark(key, Fact::Unordered);
            }
        },
    );
    ignoring_order != *memory
        && compare_read(attributes, &ignoring_order, state, stored) != *refreshed
}

/// Marks as unordered in `memory` the lists whose order differs between two reads. Returns whether any mark is new.
pub(crate) fn learn_shuffled(
    attributes: &'static [Attribute],
    memory: &mut Memory,
    state: &Value,
    first_read: &Value,
    second_read: &Value,
) -> bool {
    let mut has_learned = false;
    each_list(
        attributes,
        state,
        [first_read, second_read],
        |key, kind, lists| {
            if !memory.has(key, Fact::Unordered) && differ_only_in_order(kind, lists) {
                memory.mark(key, Fact::Unordered);
                has_learned = true;
            }
        },
    );
    has_learned
}

/// Whether two lists have the same elements in different orders. The order of lists inside the elements is ignored.
fn differ_only_in_order(kind: &Kind, lists: [&Value; 2]) -> bool {
    let [mut first, mut second] = lists.map(|list| {
        let list = canonical(kind, Equality::Exact, list, View::Returned);
        Vec::from_iter(elements(&list).iter().map(sorted))
    });
    if first == second {
        return false;
    }
    first.sort();
    second.sort();
    first == second
}

/// Calls `visitor` for the lists in the arguments that differ between two objects, with the list's key in the memory of
/// `state`, its type, and both values.
fn each_list(
    attributes: &'static [Attribute],
    state: &Value,
    [first, second]: [&Value; 2],
    mut visitor: impl FnMut(&str, &Kind, [&Value; 2]),
) {
    // `state` is there only to give the elements their memory keys.
    let traversal = Traversal::new(attributes, [state, second]);
    traversal.inspect(first, |place, first, [_, second]| {
        let attribute = place.attribute;
        // The order of a computed list is no drift, and that of an exactly compared list always is.
        if !attribute.is_argument() || attribute.is_strict() || first == second {
            return Then::Skip;
        }
        match (&attribute.kind, first) {
            (kind @ Kind::List(_), _) => visitor(&place.key, kind, [first, second]),
            (Kind::Map(kind @ Kind::List(_)), Value::Map(entries)) => {
                for (name, list) in entries {
                    let key = entry_key(&place.key, name);
                    visitor(&key, kind, [list, member(second, name)]);
                }
            }
            _ => {}
        }
        Then::Descend
    });
}

/// The value with every list inside it sorted.
fn sorted(value: &Value) -> Value {
    match value {
        Value::List(elements) => {
            let mut elements = Vec::from_iter(elements.iter().map(sorted));
            elements.sort();
            Value::List(elements)
        }
        Value::Object(entries) | Value::Map(entries) => {
            Value::map((entries.iter()).map(|(name, entry)| (name.clone(), sorted(entry))))
        }
        other => other.clone(),
    }
}
