//! Keeps the writes of one run from undoing each other where several resources read one object and write it back: a
//! parent and its elements, or the owners of a shared collection. They write in turn, and each applies the others' latest
//! edits to its read, which may lag behind them.

use super::lock::{self, Lock};
use crate::client::edits::Recorded;
use crate::declaration::{Attribute, Kind, Operation, Resource};
use crate::exchange::{Exchange, further_reads};
use crate::failure::Failure;
use crate::resource::RestResource;
use crate::resource::lookup::in_list::in_path;
use crate::resource::members::{self, Edit as MemberEdit};
use crate::resource::ownership::shared_collections;
use crate::resource::waiting::consistency;
use crate::resource::write::{self, Write};
use crate::value::{at, declared, decode_quietly, entries, identifying, pointer, untyped};
use crate::wire;
use crate::wire::edit::Edit;
use crate::wire::request::{Content, Masks, Request, View, element_body, path, unseen_secrets};
use std::cell::LazyCell;
use std::collections::BTreeMap;
use std::sync::Arc;
use tfsdk::Value;
use tfsdk::value::json::Json;

/// The resource types that are elements of the object that this one reads.
fn element_types(resource: &RestResource) -> impl Iterator<Item = &'static Resource> {
    let read = resource.declaration.binding.read.as_ref();
    let provider = resource.client.as_ref().and_then(|client| client.provider);
    let all = provider
        .into_iter()
        .flat_map(|one| one.resources.iter().copied());
    all.filter(move |other| {
        let reads = read.zip(other.binding.read.as_ref());
        other.binding.element.is_some()
            && reads.is_some_and(|(own, other)| has_same_path(own, other))
    })
}

/// Names the object that `known` is or belongs to, if other requests of this run may write it too.
pub(crate) fn shared_object(
    resource: &RestResource,
    exchange: &Exchange<'_>,
    known: &Value,
) -> Option<String> {
    let declaration = resource.declaration;
    let binding = declaration.binding;
    let read = binding.read.as_ref()?;
    let has_members = || {
        declaration
            .attributes
            .iter()
            .any(|one| members::has_members(declaration, one))
    };
    let is_shared = binding.element.is_some()
        || read.among.is_empty()
            && (!binding.owns_listed.is_empty()
                || has_members()
                || element_types(resource).next().is_some());
    if !is_shared {
        return None;
    }
    let source = exchange.source(known);
    let path = Request::path_of(read, source).ok()?;
    let url = exchange.client.base_url(read)?;
    // The path of such a read may be that of many objects.
    let keys = wire::identity(declaration)
        .into_iter()
        .filter(|_| binding.element.is_none());
    let keys = keys.filter(|name| !in_path(declaration, read).contains(name));
    let keys = keys.map(|name| {
        untyped::json(at(known, name))
            .unwrap_or_default()
            .to_string()
    });
    Some(url + &path + &String::from_iter(keys))
}

/// Waits until no other resource of this process writes the object.
pub(crate) async fn take_turn(
    resource: &RestResource,
    exchange: &Exchange<'_>,
    known: &Value,
) -> Result<Option<Lock>, Failure> {
    let Some(object) = shared_object(resource, exchange, known) else {
        return Ok(None);
    };
    if let Some(lock) = lock::try_acquire(&object) {
        return Ok(Some(lock));
    }
    let lock = lock::acquire(&object, exchange.context);
    match resource.writing() {
        Some(writing) => writing.standing_by(lock).await.map(Some),
        None => lock.await.map(Some),
    }
}

/// Like `take_turn`, for all requests of an update. An element takes its turn for each write of its parent instead.
pub(crate) async fn take_turn_for_update(
    resource: &RestResource,
    exchange: &Exchange<'_>,
    known: &Value,
) -> Result<Option<Lock>, Failure> {
    match resource.declaration.binding.element {
        None => take_turn(resource, exchange, known).await,
        Some(_) => Ok(None),
    }
}

/// The edits of this run that a read for `write` may still lack.
pub(crate) fn recent_edits(write: Write<'_>) -> Vec<Recorded> {
    let (exchange, edits) = (write.exchange, &write.exchange.client.edits);
    let object = shared_object(write.resource, exchange, write.arguments);
    object.map_or_else(Vec::new, |object| {
        edits.within(
            &object,
            consistency::lag(write.resource.declaration, exchange),
        )
    })
}

/// Records what an accepted update has changed.
pub(crate) fn record_update(write: Write<'_>) {
    let declaration = write.resource.declaration;
    let (exchange, decision) = (write.exchange, write.decision);
    if declaration.binding.element.is_some() {
        return;
    }
    let Some(object) = shared_object(write.resource, exchange, write.arguments) else {
        return;
    };
    let unchanged = write::decision(declaration, Content::unchanged(&decision.object_before()));
    let sides = [&unchanged, decision];
    let plain = sides.map(|side| element_body(side, None).unwrap_or_default());
    let converted = LazyCell::new(|| sides.map(|side| exchange.element_body(side).ok()));
    let (sent, mut edits) = (decision.sent_by(write.operation), Vec::new());
    let read = exchange.pre_read().latest();
    for attribute in decision
        .changes()
        .filter(|one| sent.contains(&one.name) && !one.inline)
    {
        let place = pointer::in_request(attribute);
        let mut bodies = plain.each_ref();
        if exchange
            .transforms
            .is_some_and(|all| all.reshapes(attribute.name))
        {
            // An edit is applied to the API's JSON, so the read must have had the old value in its converted form.
            let stored = read.as_ref().and_then(|read| read.raw().pointer(&place));
            bodies = match &*converted {
                [Some(before), Some(after)]
                    if stored.is_some() && stored == before.pointer(&place) =>
                {
                    [before, after]
                }
                _ => continue,
            };
        }
        let [before, after] = bodies.map(|body| body.pointer(&place).unwrap_or(&Json::Null));
        edits.extend(edits_of(
            declaration,
            attribute.name,
            &place,
            [before, after],
        ));
    }
    exchange.record_edits(&object, edits);
}

/// The edits of the attribute at `address`. Those of a shared collection leave the elements of others alone.
fn edits_of(
    declaration: &'static Resource,
    address: &str,
    place: &str,
    [before, after]: [&Json; 2],
) -> Vec<Edit> {
    let listed = declaration.binding.owns_listed;
    let Some(attribute) = declared(declaration.attributes, address) else {
        return Vec::new();
    };
    let is_listed = listed.contains(&address);
    match attribute.kind {
        Kind::List(_) | Kind::Set(_) if is_listed => {
            edits_of_elements(attribute, place, [before, after])
        }
        Kind::Object(members) if is_around_shared(declaration, address) => {
            let edits = members.iter().flat_map(|member| {
                let inner = pointer::in_request(member);
                let values = [before, after].map(|one| one.pointer(&inner).unwrap_or(&Json::Null));
                edits_of(
                    declaration,
                    &format!("{address}.{}", member.name),
                    &format!("{place}{inner}"),
                    values,
                )
            });
            edits.collect()
        }
        _ if is_listed || shared_collections::is_shared(declaration, attribute) => {
            let empty = Json::object();
            let [before, after] =
                [before, after].map(|one| if one.is_null() { &empty } else { one });
            Edit::between(place, before, after)
        }
        _ => Edit::between(place, before, after),
    }
}

fn is_around_shared(declaration: &'static Resource, address: &str) -> bool {
    let mut listed = declaration.binding.owns_listed.iter();
    listed.any(|name| {
        name.strip_prefix(address)
            .is_some_and(|rest| rest.starts_with('.'))
    })
}

/// Records an accepted request for one member of `set`, if a write of the object may send that set back.
pub(crate) fn record_member(
    resource: &RestResource,
    exchange: &Exchange<'_>,
    known: &Value,
    (set, edit, element): (&'static Attribute, MemberEdit, &Value),
) {
    let mut supplied = further_reads::of(resource.declaration).flat_map(further_reads::supplied);
    if supplied.any(|name| *name == set.name) {
        return;
    }
    let (Some(object), Ok(value)) = (
        shared_object(resource, exchange, known),
        untyped::json(element),
    ) else {
        return;
    };
    let place = pointer::of_attribute(set);
    let (list, steps) = pointer::split_projection(&place);
    // The elements may be objects, of which the set has one property.
    let key = steps.trim_start_matches("/*").to_owned();
    let listed = entries::element(value.clone(), &key);
    let (before, after) = match edit {
        MemberEdit::Add => (Json::Null, listed),
        MemberEdit::Remove => (listed, Json::Null),
    };
    let is_own =
        move |one: &Json| one.pointer(&key).unwrap_or(one).scalar_text() == value.scalar_text();
    let edit = Edit {
        pointer: list.to_owned(),
        element: Some(Arc::new(is_own)),
        before,
        after,
    };
    exchange.record_edits(&object, vec![edit]);
}

/// The secrets that no read shows in the elements of other types, which the `body` of an element's write sends back.
pub(crate) fn unseen_secrets_of_siblings(resource: &RestResource, body: &Json) -> Vec<String> {
    let own = resource.declaration.binding.element.map(|one| one.at);
    let lists = element_types(resource).filter_map(|element_type| {
        let name = element_type.binding.element?.at;
        let sent = body.pointer(&pointer::of(name))?;
        let is_other = Some(name) != own && has_elements(sent);
        is_other.then(|| unseen_secrets(element_type.attributes, sent, name))
    });
    lists.flatten().collect()
}

/// `json`, the object as just read, without the masks in the elements that other resources manage. Records the secrets
/// in them that `write` cannot send back.
pub(crate) fn without_secrets_of_elements(write: Write<'_>, mut json: Json) -> Json {
    if View::of(write.operation) != View::Whole || !write.exchange.is_main(write.operation) {
        return json;
    }
    for element_type in element_types(write.resource) {
        let name = element_type
            .binding
            .element
            .map_or("", |element| element.at);
        let place = pointer::of(name);
        let Some(stored) = json.pointer_mut(&place).filter(|one| has_elements(one)) else {
            continue;
        };
        let masks = Masks::of(
            element_type.attributes,
            Content::unchanged(&Value::Null),
            &Value::Null,
        );
        let stripped = masks.strip(stored);
        let masked = masks.erased(stored, &stripped).into_iter();
        let name = name.trim_start_matches('/');
        let mut omitted = write.exchange.omitted_secrets();
        omitted.add_paths(masked.map(|path| format!("{name}/{path}")));
        omitted.add_paths(unseen_secrets(element_type.attributes, stored, name));
        *stored = stripped;
    }
    json
}

fn has_elements(json: &Json) -> bool {
    json.as_array().is_some_and(|all| !all.is_empty())
        || json.as_object().is_some_and(|all| !all.is_empty())
}

/// Whether both operations have one path, apart from the names of its parameters.
fn has_same_path(one: &Operation, other: &Operation) -> bool {
    let shape = |operation: &Operation| {
        let segments = path::segments(operation.path);
        Vec::from_iter(segments.map(|one| if one.starts_with('{') { "{}" } else { one }))
    };
    one.server == other.server && shape(one) == shape(other)
}

/// One edit for each element that differs between the two lists of `attribute`.
fn edits_of_elements(attribute: &'static Attribute, place: &str, lists: [&Json; 2]) -> Vec<Edit> {
    let kind = attribute.kind.element().unwrap_or(&attribute.kind);
    let key = move |json: &Json| identifying(attribute, kind, &decode_quietly(kind, json));
    let [before, after] = lists.map(|list| {
        let all = list.as_array().unwrap_or_default().iter();
        BTreeMap::from_iter(all.map(|one| (key(one), one)))
    });
    let added = after.keys().filter(|one| !before.contains_key(one));
    let edits = before.keys().chain(added).filter_map(|own| {
        let [before, after] = [&before, &after].map(|all| all.get(own).copied().cloned());
        let own = own.clone();
        (before != after).then(|| Edit {
            pointer: place.to_owned(),
            element: Some(Arc::new(move |json| key(json) == own)),
            before: before.unwrap_or_default(),
            after: after.unwrap_or_default(),
        })
    });
    edits.collect()
}
