//! Finds the shared collections of a resource, and hides their foreign elements from the state. No IO, except in `send_back`.
//!
//! With `users = ["ann"]` in the state and `["ann", "eve"]` on the server, a refresh gives `["ann"]`. Here `ann` is *managed*
//! and `eve` is *foreign*. A collection is shared by `own: listed` in the mapping (`owns_listed`), or because it has the
//! labels, annotations, finalizers or owners of a Kubernetes-style object.
//!
//! | Question | Module |
//! | --- | --- |
//! | Which elements of one collection are managed? | `elements` |
//! | Which shared collections does a request overwrite? | `overwritten` |
//! | How does a write get the foreign elements? | `send_back` |
//! | Where do they go among the managed ones? | `order` |
//! | Would a new element overwrite one of them? | `takeover` |

mod elements;
mod order;
mod overwritten;
mod send_back;
mod takeover;

pub(crate) use overwritten::shared_in;
pub(crate) use send_back::decision_with_foreign_elements;

use super::system_keys;
use crate::declaration::{Attribute, Kind, Resource};
use crate::resource::{RestResource, members};
use crate::value::{at, declared, nothing, put};
use crate::wire::request::kept::is_subset;
use elements::{joined, partition, respelled_elements, without_cleared};
use tfsdk::Value;

/// The shared collections with their dotted addresses.
fn shared_collections(
    declaration: &'static Resource,
) -> impl Iterator<Item = (&'static str, &'static Attribute)> {
    let attributes = declaration.attributes;
    let listed = declaration.binding.owns_listed;
    let of_system = system_keys::maps(attributes).chain(system_keys::lists(attributes));
    let of_system = of_system.filter(|address| !listed.contains(address));
    let addresses = listed.iter().copied().chain(of_system);
    addresses.filter_map(move |address| Some((address, declared(attributes, address)?)))
}

/// Whether a refresh hides parts of this top-level attribute: foreign elements, or the extra properties under `equal: subset`.
pub(crate) fn is_shared(declaration: &'static Resource, attribute: &Attribute) -> bool {
    let mut listed = declaration.binding.owns_listed.iter();
    is_subset(attribute)
        || attribute.kind.has(is_subset)
        || listed.any(|name| name.split('.').next() == Some(attribute.name))
}

/// The managed and the foreign elements of the collection `stored`. `owned` has that collection in the plan and the state.
pub(crate) fn split(
    resource: &RestResource,
    (address, attribute): (&str, &Attribute),
    owned: &[&Value],
    stored: &Value,
) -> (Value, Value) {
    let declaration = resource.declaration;
    let is_kubernetes_map = matches!(attribute.kind, Kind::Map(_))
        && !declaration.binding.owns_listed.contains(&address);
    if is_kubernetes_map {
        return system_keys::split(owned, stored);
    }
    // `alice` is the owned `Alice` only if its addition has shown that. Otherwise someone else may have added it.
    let mut respelled = respelled_members(declaration, attribute, owned, stored);
    respelled.retain(|element| resource.memory().has_spelling(attribute, element));
    let parts = partition(attribute, &[owned, &[&or_null(respelled)]].concat(), stored);
    (parts.managed, parts.foreign)
}

/// An owner for [`remove_foreign`] with the elements that a write has just added, as the server spells them.
pub(crate) fn added_as_stored(
    declaration: &'static Resource,
    [plan, prior]: [&Value; 2],
    stored: &Value,
) -> Value {
    let mut owner = nothing(declaration.attributes);
    for (address, attribute) in shared_collections(declaration) {
        if members::has_members(declaration, attribute) {
            let added = without_elements_of(declaration, address, plan, prior);
            let respelled = respelled_elements(attribute, &[&added], at(stored, address));
            put(&mut owner, address, or_null(respelled));
        }
    }
    owner
}

/// Only an element with a request of its own may be stored in another spelling, and still be Terraform's.
fn respelled_members(
    declaration: &'static Resource,
    attribute: &Attribute,
    owned: &[&Value],
    stored: &Value,
) -> Vec<Value> {
    match members::has_members(declaration, attribute) {
        true => respelled_elements(attribute, owned, stored),
        false => Vec::new(),
    }
}

/// An owner with an empty collection would count as configuring it.
fn or_null(elements: Vec<Value>) -> Value {
    match elements.is_empty() {
        true => Value::Null,
        false => Value::List(elements),
    }
}

/// Removes the foreign elements from `stored`, an object that was read: those that none of the `owners`, such as
/// the plan and the prior state, has.
pub(crate) fn remove_foreign(resource: &RestResource, owners: &[&Value], stored: &mut Value) {
    for (address, attribute) in shared_collections(resource.declaration) {
        let owned = Vec::from_iter(owners.iter().map(|object| at(object, address)));
        let (managed, _) = split(resource, (address, attribute), &owned, at(stored, address));
        put(stored, address, managed);
    }
}

/// Removes from `stored`, the object after a write, the elements that `plan` drops and the server has
/// cleared. Some servers list every element that they know, also without a value. `before` is the read before the write.
pub(crate) fn remove_cleared(
    declaration: &'static Resource,
    [plan, before]: [&Value; 2],
    stored: &mut Value,
) {
    for (address, attribute) in shared_collections(declaration) {
        let versions = [plan, before, &*stored].map(|object| at(object, address));
        if let Some(remaining) = without_cleared(attribute, versions) {
            put(stored, address, remaining);
        }
    }
}

/// The shared collection of `state` at `address`, without the elements that `other`, another state or plan, has there.
pub(crate) fn without_elements_of(
    declaration: &'static Resource,
    address: &str,
    state: &Value,
    other: &Value,
) -> Value {
    declared(declaration.attributes, address).map_or(Value::Null, |attribute| {
        partition(attribute, &[at(other, address)], at(state, address)).foreign
    })
}

/// Adds to the shared collections of `state` the elements that only `other` has. After a failed update, the server may have
/// both the prior and the sent elements, and those that the state lacked would become foreign. A collection with a request
/// for each element is left out, because `members` tracks its elements.
pub(crate) fn add_missing_elements(
    declaration: &'static Resource,
    other: &Value,
    state: &mut Value,
) {
    let shared = shared_collections(declaration);
    for (address, attribute) in
        shared.filter(|(_, attribute)| !members::has_members(declaration, attribute))
    {
        let missing = partition(attribute, &[at(state, address)], at(other, address)).foreign;
        put(state, address, joined(at(state, address).clone(), &missing));
    }
}
