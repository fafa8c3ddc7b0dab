//! Keeps the foreign elements of a shared list or set in their places when a request sends them back. No IO.
//!
//! The order may matter, as in a firewall's rules. Terraform's (*managed*) elements are in lower case here, and the *foreign*
//! ones of others in upper case:
//!
//! | Server | Plan | Request | Because `X` stays |
//! | --- | --- | --- | --- |
//! | `a X` | `a b` | `a X b` | between the same managed elements |
//! | `a X` | `b` | `b X` | behind the element that takes the place of `a` |

use super::elements::joined;
use crate::declaration::{Attribute, Kind};
use crate::value::{declared, elements, identifying, pointer};
use crate::wire::request::Order;
use std::collections::{BTreeMap, BTreeSet};
use tfsdk::Value;
use tfsdk::value::json::Json;

/// The indexes, in ascending order, that the foreign elements of the server's list `stored` get among the `managed` ones.
/// `owned` has the list in the plan and in the prior state. An element that neither has is foreign.
pub(super) fn places_of_foreign(
    attribute: &Attribute,
    managed: &Value,
    stored: &Value,
    owned: [&Value; 2],
) -> Vec<usize> {
    let (Kind::List(element), Value::List(managed)) = (attribute.kind, managed) else {
        return Vec::new();
    };
    let key = |value: &Value| identifying(attribute, element, value);
    let owned_keys = BTreeSet::from_iter(owned.into_iter().flat_map(elements).map(key));
    let stored_keys = BTreeSet::from_iter(elements(stored).iter().map(key));
    let managed_positions = BTreeMap::from_iter(managed.iter().map(key).zip(0_usize..));

    let mut places = Vec::new();
    // How many managed elements precede the next foreign one.
    let mut preceding = 0;
    for stored_key in elements(stored).iter().map(key) {
        if let Some(position) = managed_positions.get(&stored_key) {
            // This element stays. If the plan reorders the list, `max` keeps the foreign elements in their order.
            preceding = preceding.max(position + 1);
        } else if owned_keys.contains(&stored_key) {
            // This element is removed, and a new one may take its place.
            let next = managed.get(preceding);
            if next.is_some_and(|next| !stored_keys.contains(&key(next))) {
                preceding += 1;
            }
        } else {
            // This element is foreign. The earlier foreign ones precede it too.
            places.push(preceding + places.len());
        }
    }
    places
}

/// The `managed` and the `foreign` elements together. In a list, the latter get the ascending `places`.
pub(super) fn interleaved(managed: &Value, foreign: &Value, places: Vec<usize>) -> Value {
    let (Value::List(managed), Value::List(foreign)) = (managed, foreign) else {
        return joined(managed.clone(), foreign);
    };
    let mut all = managed.clone();
    for (place, element) in places.into_iter().zip(foreign) {
        all.insert(place, element.clone());
    }
    Value::List(all)
}

/// The order in which `json`, the object as it was read, has the set at `address`. A Terraform set has no order, but the
/// API may care. `None` for any other kind of collection.
pub(super) fn order_of_set(
    attributes: &'static [Attribute],
    address: &str,
    json: &Json,
) -> Option<Order> {
    // For `acl.users`, the chain has the attributes `acl` and `users`.
    let parents = address.match_indices('.').map(|(dot, _)| &address[..dot]);
    let chain = parents
        .chain([address])
        .map(|prefix| declared(attributes, prefix));
    let chain: Vec<&Attribute> = chain.collect::<Option<_>>()?;
    if !matches!(chain.last()?.kind, Kind::Set(_)) {
        return None;
    }
    let in_response = String::from_iter(chain.iter().copied().map(pointer::of_attribute));
    Some(Order {
        pointer: chain.iter().copied().map(pointer::in_request).collect(),
        stored: json.pointer(&in_response)?.as_array()?.to_vec(),
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::declaration::{STRING, list};

    /// Capital letters are the elements of others.
    fn written(stored: &str, plan: &str) -> String {
        let value =
            |text: &str| Value::list(text.chars().map(|one| Value::string(one.to_string())));
        let prior = value(&stored.replace(char::is_uppercase, ""));
        let (rules, planned) = (list("rules", &STRING), value(plan));
        let places = places_of_foreign(&rules, &planned, &value(stored), [&planned, &prior]);
        let mut all = plan.to_owned();
        for (place, foreign) in places.into_iter().zip(stored.matches(char::is_uppercase)) {
            all.insert_str(place, foreign);
        }
        all
    }

    #[test]
    fn the_elements_of_others_keep_their_places() {
        for (stored, plan, expected) in [
            ("XaYbZ", "ab", "XaYbZ"),
            ("XaYbZ", "b", "XYbZ"),
            ("aX", "b", "bX"),
            ("aX", "ab", "aXb"),
            ("Xa", "ba", "Xba"),
            ("aXb", "ba", "baX"),
            ("XY", "a", "XYa"),
            ("abX", "", "X"),
        ] {
            assert_eq!(written(stored, plan), expected, "{stored} to {plan}");
        }
    }
}
