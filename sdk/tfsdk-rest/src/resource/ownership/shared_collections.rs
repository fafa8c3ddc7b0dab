//! Handles collections that Terraform shares with others (`owns_listed`, and maps with system keys). Only the
//! configured elements are managed. The *foreign* ones are hidden on reads, and sent back unchanged on writes.

use super::foreign_secrets::resends_foreign;
use super::system_keys;
use crate::convergence::{is_respelled, typed};
use crate::declaration::{Attribute, Kind, Operation, Presence, Resource};
use crate::failure::Failure;
use crate::resource::concurrency::shared_object;
use crate::resource::preserve::unmanaged::{self, unread};
use crate::resource::preserve::{before, read_first};
use crate::resource::waiting::consistency;
use crate::resource::write::Write;
use crate::resource::{members, read};
use crate::value::{
    at, collection, declared, elements, identifying, is_empty, pointer, put, untyped,
};
use crate::wire::request::kept::is_subset;
use crate::wire::request::{
    Decision, Masks, Order, Phase, is_json_object, is_of_another_variant, unseen_secrets,
};
use std::collections::{BTreeMap, BTreeSet};
use tfsdk::Value;
use tfsdk::value::json::Json;

/// The shared collections with their dotted addresses.
fn shared_collections(
    declaration: &'static Resource,
) -> impl Iterator<Item = (&'static str, &'static Attribute)> {
    let attributes = declaration.attributes;
    let listed = declaration.binding.owns_listed;
    let shared = system_keys::maps(attributes).filter(|name| !listed.contains(name));
    let names = listed.iter().copied().chain(shared);
    names.filter_map(move |name| Some((name, declared(attributes, name)?)))
}

/// Whether reads hide the parts of the top-level attribute that the state lacks.
pub(crate) fn is_shared(declaration: &'static Resource, attribute: &Attribute) -> bool {
    let mut listed = declaration.binding.owns_listed.iter();
    is_subset(attribute)
        || attribute.kind.has(is_subset)
        || listed.any(|name| name.split('.').next() == Some(attribute.name))
}

/// Whether a `path` such as `accounts/ann/password` leads into a shared element whose key `state` lacks.
pub(crate) fn is_in_foreign_element(
    declaration: &'static Resource,
    path: &str,
    state: &Value,
) -> bool {
    let own = untyped::json(state).unwrap_or_default().to_string();
    let shared = (shared_collections(declaration)).map(|(_, one)| pointer::of_attribute(one));
    let parent = declaration.binding.element;
    let mut places = shared.chain(parent.map(|one| pointer::of(one.at)));
    let path = format!("/{path}");
    places.any(|place| {
        let rest = path.split_once(&(place + "/")).map_or("", |(_, rest)| rest);
        rest.split_once('/')
            .is_some_and(|(key, _)| !own.contains(&Json::from(key).to_string()))
    })
}

/// Splits the collection `stored` into its managed and its foreign elements.
pub(crate) fn split(
    declaration: &'static Resource,
    (name, attribute): (&str, &Attribute),
    known: &[&Value],
    stored: &Value,
) -> (Value, Value) {
    match declaration.binding.owns_listed.contains(&name) {
        true if members::has_members(declaration, attribute) => {
            let respelled = respelled_elements(attribute, known, stored);
            partition_elements(attribute, &[known, &[&respelled]].concat(), stored)
        }
        true => partition_elements(attribute, known, stored),
        false => system_keys::split(known, stored),
    }
}

/// Removes the foreign elements from `found`, an object that was read: those that none of `own` has.
pub(crate) fn take_foreign(declaration: &'static Resource, own: &[&Value], found: &mut Value) {
    for (name, attribute) in shared_collections(declaration) {
        let own = Vec::from_iter(own.iter().map(|object| at(object, name)));
        let (managed, _) = split(declaration, (name, attribute), &own, at(found, name));
        put(found, name, managed);
    }
}

/// The shared collection of `state` at `address`, without the elements that `other` has there.
pub(crate) fn without_elements_of(
    declaration: &'static Resource,
    address: &str,
    state: &Value,
    other: &Value,
) -> Value {
    declared(declaration.attributes, address).map_or(Value::Null, |attribute| {
        partition_elements(attribute, &[at(other, address)], at(state, address)).1
    })
}

/// Adds to the shared collections of `state` the elements that only `other` has.
pub(crate) fn unite_shared(declaration: &'static Resource, other: &Value, state: &mut Value) {
    let shared = shared_collections(declaration);
    for (name, attribute) in shared.filter(|(_, one)| !members::has_members(declaration, one)) {
        let (_, further) = partition_elements(attribute, &[at(state, name)], at(other, name));
        put(state, name, joined(at(state, name).clone(), &further));
    }
}

/// The shared collections that `update` replaces. A nested one is sent whenever its top-level attribute is.
pub(crate) fn shared_in(
    declaration: &'static Resource,
    update: &Operation,
    decision: &Decision,
) -> Vec<(&'static str, &'static Attribute)> {
    let mut all = Vec::from_iter(shared_collections(declaration));
    if !all.is_empty() {
        let (replaced, content) = (decision.replaced_by(update), decision.content());
        all.retain(|(name, _)| {
            let (top, objects) = (name.split('.').next(), [content.plan, content.prior]);
            replaced.iter().any(|one| top == Some(one.name))
                && !goes_with_holder(declaration.attributes, name, objects)
        });
    }
    all
}

/// The decision with the foreign elements, as they are read now; `None` if the request has no shared
/// collection, or the object is gone.
pub(crate) async fn with_foreign(write: Write<'_>) -> Result<Option<Decision>, Failure> {
    let declaration = write.resource.declaration;
    let (exchange, update) = (write.exchange, write.operation);
    let (attributes, content) = (declaration.attributes, write.decision.content());
    let due = shared_in(declaration, update, write.decision);
    if due.is_empty() {
        return Ok(None);
    }
    let has_parts = exchange.pre_read().needs_parts();
    let mut retries = consistency::read_retries(declaration, exchange);
    let (current, captured) = loop {
        let reader = exchange.capturing(shared_object::recent_edits(write), has_parts);
        let found = read::fetch(declaration, &reader, write.arguments)
            .await
            .map_err(unread)?;
        let Some(current) = found else {
            return Ok(None);
        };
        let captured = reader.into_captured();
        if !before::awaits_newer_read(declaration, exchange, &current.value, &mut retries).await {
            break (current, captured);
        }
    };
    exchange.note_read_before_write(&current.value, &captured);
    let json = shared_object::without_secrets_of_elements(write, captured.json);
    exchange.mask_secrets_of(&current.value);
    read_first::note_changes_of_others(write, &current.value);
    let mut masks = Masks::of(attributes, content, &current.value);
    masks.is_foreign = true;
    let mut decision = write.decision.clone();
    let orders = due
        .iter()
        .filter_map(|(name, _)| order_of_set(attributes, name, &json));
    exchange.pre_read().set_orders(orders.collect());
    for (name, attribute) in due {
        let (plan, prior) = (at(content.plan, name), at(content.prior, name));
        let stored = at(&current.value, name);
        let (own, foreign) = split(declaration, (name, attribute), &[plan, prior], stored);
        if resends_foreign(update, &foreign) {
            let all = untyped::json(&joined(own, &foreign)).unwrap_or_default();
            let unseen = unseen_secrets(attribute.kind.members(), &all, name);
            exchange.omitted_secrets().add_paths(unseen);
        }
        let foreign = masks.strip_value(&untyped::json(&foreign).unwrap_or_default(), attribute);
        let foreign = typed(&attribute.kind, &foreign);
        if attribute.kind.has(|member| member.write_only) {
            let places = places_of_foreign(attribute, plan, stored, [plan, prior]);
            decision.make_room(name, &places);
        }
        let sides = [decision.content().plan, decision.content().prior];
        let collections = sides.map(|object| {
            let managed = at(object, name);
            let places = places_of_foreign(attribute, managed, stored, [plan, prior]);
            match interleaved(managed, &foreign, places) {
                all if !all.is_null() => Some(all),
                _ if update.always.contains(&name) => Some(empty(&attribute.kind)),
                _ => None,
            }
        });
        decision.include_foreign(name, collections);
    }
    // A removed object that stays for the foreign elements loses its other members.
    decision.clear_members_of_removed(content);
    unmanaged::unmasked(exchange, &masks, &json);
    let is_known = exchange.pre_read().is_current() && exchange.ledger().has_accepted(update);
    if content.phase == Phase::Update && is_json_object(update) && !is_known {
        // The foreign elements have undocumented members too, and they move those of a set.
        unmanaged::keep_unmanaged(write.resource, exchange, &decision, &json);
    }
    Ok(Some(decision))
}

/// The order of the set at `address` in `json`, the object as it was read.
fn order_of_set(attributes: &'static [Attribute], address: &str, json: &Json) -> Option<Order> {
    let outer = address.match_indices('.').map(|(dot, _)| &address[..dot]);
    let chain = outer.chain([address]).map(|one| declared(attributes, one));
    let chain: Vec<&Attribute> = chain.collect::<Option<_>>()?;
    if !matches!(chain.last()?.kind, Kind::Set(_)) {
        return None;
    }
    let place = String::from_iter(chain.iter().map(|one| pointer::of_attribute(one)));
    Some(Order {
        pointer: chain.iter().map(|one| pointer::in_request(one)).collect(),
        stored: json.pointer(&place)?.as_array()?.to_vec(),
    })
}

/// Whether the plan drops a variant around the collection at `address`, or an object that cannot exist with it alone.
fn goes_with_holder(attributes: &[Attribute], address: &str, objects: [&Value; 2]) -> bool {
    let (name, rest) = address.split_once('.').unwrap_or((address, ""));
    let inner @ [plan, prior] = objects.map(|object| at(object, name));
    attributes.iter().filter(|one| one.name == name).any(|one| {
        let members = one.kind.members();
        let has_required = members.iter().any(|one| one.presence == Presence::Required);
        let needs_more = one.is_form() || has_required && !rest.is_empty();
        needs_more && plan.is_null() && !prior.is_null()
            || is_of_another_variant(one, objects[0])
            || goes_with_holder(members, rest, inner)
    })
}

/// The elements of `stored` that stand for known ones in another spelling, as `alice` for `Alice`; null if it has none.
fn respelled_elements(attribute: &Attribute, known: &[&Value], stored: &Value) -> Value {
    let (Kind::List(element) | Kind::Set(element), false) = (attribute.kind, attribute.is_strict())
    else {
        return Value::Null;
    };
    let key = |value: &Value| identifying(attribute, element, value);
    let stored_keys = BTreeSet::from_iter(elements(stored).iter().map(key));
    let mut missing = Vec::from_iter(
        known
            .iter()
            .flat_map(|collection| elements(collection))
            .map(key),
    );
    missing.retain(|own| !stored_keys.contains(own));
    let mut respelled = elements(stored).to_vec();
    respelled.retain(|value| missing.iter().any(|own| is_respelled(own, &key(value))));
    if respelled.is_empty() {
        return Value::Null;
    }
    Value::List(respelled)
}

/// Splits `stored` into the elements that one of `known` has, and the rest.
fn partition_elements(attribute: &Attribute, known: &[&Value], stored: &Value) -> (Value, Value) {
    match (attribute.kind, stored) {
        (Kind::Map(_), Value::Map(members)) => {
            let is_own = |name: &String| {
                let mut known = known.iter().filter_map(|value| value.as_map());
                known.any(|members| members.contains_key(name))
            };
            let (managed, foreign) = members
                .clone()
                .into_iter()
                .partition(|(name, _)| is_own(name));
            (
                unless_unconfigured(known, Value::Map(managed)),
                Value::Map(foreign),
            )
        }
        (Kind::List(element), Value::List(all)) | (Kind::Set(element), Value::Set(all)) => {
            let key = |value: &Value| identifying(attribute, element, value);
            let keys = BTreeSet::from_iter(known.iter().flat_map(|one| elements(one)).map(key));
            let (managed, foreign) = all
                .iter()
                .cloned()
                .partition(|one| keys.contains(&key(one)));
            let [managed, foreign] =
                [managed, foreign].map(|part| collection(&attribute.kind, part));
            (unless_unconfigured(known, managed), foreign)
        }
        (_, stored) => (stored.clone(), Value::Null),
    }
}

/// The index that each foreign element of the list `stored` gets among the `managed` ones, in ascending order. It stays
/// between the same managed elements, and behind those that take the place of removed ones.
fn places_of_foreign(
    attribute: &Attribute,
    managed: &Value,
    stored: &Value,
    known: [&Value; 2],
) -> Vec<usize> {
    let (Kind::List(element), Value::List(managed)) = (attribute.kind, managed) else {
        return Vec::new();
    };
    let key = |value: &Value| identifying(attribute, element, value);
    let own = BTreeSet::from_iter(known.into_iter().flat_map(elements).map(key));
    let positions = BTreeMap::from_iter(managed.iter().map(key).zip(0_usize..));
    let staying = BTreeSet::from_iter(elements(stored).iter().map(key));
    let is_new =
        |index: usize| (managed.get(index)).is_some_and(|one| !staying.contains(&key(one)));
    let (mut places, mut passed) = (Vec::new(), 0);
    for one in elements(stored).iter().map(key) {
        match positions.get(&one) {
            Some(position) => passed = passed.max(position + 1),
            None if own.contains(&one) => passed += usize::from(is_new(passed)),
            None => places.push(passed + places.len()),
        }
    }
    places
}

/// Null if the collection is not configured, else `managed`.
fn unless_unconfigured(known: &[&Value], managed: Value) -> Value {
    match known.iter().all(|value| value.is_null()) {
        true => Value::Null,
        false => managed,
    }
}

fn empty(kind: &Kind) -> Value {
    match kind {
        Kind::Map(_) => Value::Map(BTreeMap::new()),
        _ => collection(kind, Vec::new()),
    }
}

/// The `managed` and the `foreign` elements together. In a list, the latter get the ascending `places`.
fn interleaved(managed: &Value, foreign: &Value, places: Vec<usize>) -> Value {
    let (Value::List(own), Value::List(foreign)) = (managed, foreign) else {
        return joined(managed.clone(), foreign);
    };
    let mut all = own.clone();
    for (place, element) in places.into_iter().zip(foreign) {
        all.insert(place, element.clone());
    }
    Value::List(all)
}

fn joined(managed: Value, foreign: &Value) -> Value {
    match (managed, foreign) {
        (managed, foreign) if managed.is_null() && !is_empty(foreign) => foreign.clone(),
        (Value::Map(mut managed), Value::Map(foreign)) => {
            managed.extend(foreign.clone());
            Value::Map(managed)
        }
        (Value::List(managed), Value::List(foreign)) => {
            Value::list(managed.into_iter().chain(foreign.clone()))
        }
        (Value::Set(managed), Value::Set(foreign)) => {
            Value::set(managed.into_iter().chain(foreign.clone()))
        }
        (managed, _) => managed,
    }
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
