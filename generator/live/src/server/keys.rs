//! Finds the attributes that identify an object, and where a request body has them, so that the live test can tell
//! which object a request addresses.

use crate::body;
use gen_model::model::{Argument, Body, Kind, Method, Operation, Presence, Resource, Sent};
use gen_search::tree::{self, pointer};
use serde::{Deserialize, Serialize};
use serde_json::Value as Json;
use std::collections::{BTreeMap, BTreeSet};
use tfsdk_conventions::Template;
use tfsdk_conventions::collections::{IntoMap, OrderBy};

/// An attribute in a request body.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct BodyKey {
    pub attribute: String,
    pub is_number: bool,
}

/// The attributes that identify an object, its own id last.
pub fn identity(resource: &Resource) -> Vec<String> {
    let (operations, state) = (&resource.operations, &resource.state);
    let read = operations.read.as_ref().filter(|one| one.among.is_empty());
    let [read, delete] = [read, operations.delete.as_ref()].map(|one| one.map(inputs));
    let has = |name: &String, presence| {
        let attribute = resource.attributes.find(name);
        attribute.is_some_and(|one| one.presence == presence && is_scalar(&one.kind))
    };
    let addressing: Vec<_> = match (read, delete) {
        (Some(read), delete) => {
            let is_shared = |name| delete.as_ref().is_some_and(|all| all.contains(name));
            let keys = read.iter().filter(|name| {
                has(name, Presence::Computed) || is_shared(*name) && !has(name, Presence::Optional)
            });
            keys.cloned().collect()
        }
        (None, delete) => (delete.into_iter().flatten())
            .filter(|name| has(name, Presence::Computed) || has(name, Presence::Required))
            .collect(),
    };
    let formats = state.import_formats.iter();
    let in_formats = formats.flat_map(|format| Template::new(format).parameters());
    let mut all: Vec<_> = addressing
        .into_iter()
        .chain(state.identity.clone())
        .collect();
    all.extend(in_formats.map(str::to_owned).chain(resource.import.clone()));
    // The last one is the id, also in a resource that has no other source for it than its requests.
    all.order_by_key(|name| !crate::plan::is_optional_scope(resource, name));
    all
}

/// The attributes that the operation sends in its query, or in a body that the mapping specifies.
fn inputs(operation: &Operation) -> BTreeSet<String> {
    let in_query = operation.query.values().filter_map(Argument::attribute);
    let in_body = match &operation.body {
        Body::Only(names) => names.clone(),
        _ => placeholders(&template(operation)).into_values().collect(),
    };
    in_query.cloned().chain(in_body).collect()
}

fn is_scalar(kind: &Kind) -> bool {
    matches!(kind, Kind::String | Kind::Integer | Kind::Number)
}

/// The operation's fixed body; null if it has none.
pub fn template(operation: &Operation) -> Json {
    match &operation.body {
        Body::Fixed(text) => serde_json::from_str(text).unwrap_or_default(),
        _ => Json::Null,
    }
}

/// The attributes of a template by JSON pointer.
pub fn placeholders(template: &Json) -> BTreeMap<String, String> {
    let leaves = tree::leaves(template).into_iter();
    let named =
        leaves.filter_map(|(steps, one)| Some((pointer(&steps), placeholder(one)?.to_owned())));
    named.into_map()
}

pub fn placeholder(value: &Json) -> Option<&str> {
    let name = value.as_str()?.strip_prefix('{')?.strip_suffix('}')?;
    gen_model::naming::is_legal(name).then_some(name)
}

/// Where the body of `operation` has the attributes `names`, by JSON pointer.
pub fn in_body(
    operation: &Operation,
    resource: &Resource,
    names: &[String],
) -> BTreeMap<String, BodyKey> {
    let key = |name: &String| {
        let kind = &resource.attributes.find(name)?.kind;
        (names.contains(name) && is_scalar(kind)).then(|| BodyKey {
            attribute: name.clone(),
            is_number: *kind != Kind::String,
        })
    };
    let is_create = *operation == resource.operations.create;
    let sent = names.iter().filter_map(|name| {
        let attribute = resource.attributes.get(name)?;
        let is_sendable = attribute.presence != Presence::Computed
            && [
                Sent::Always,
                if is_create {
                    Sent::OnCreate
                } else {
                    Sent::OnUpdate
                },
            ]
            .contains(&attribute.sent);
        let is_sent = match (&operation.body, operation.method) {
            (Body::Only(own), _) => own.contains(name),
            (Body::Fixed(_) | Body::None | Body::JsonPatch, _)
            | (Body::ByMethod, Method::Get | Method::Delete) => false,
            (Body::Changed, _) | (Body::ByMethod, Method::Patch) => operation.always.contains(name),
            _ => is_sendable || operation.always.contains(name),
        };
        let envelope = body::as_pointer(&operation.wraps);
        let path = attribute.request_path();
        is_sent.then(|| (envelope + &pointer(&path), name.clone()))
    });
    let places = placeholders(&template(operation)).into_iter().chain(sent);
    places
        .filter_map(|(pointer, name)| Some((pointer, key(&name)?)))
        .into_map()
}

impl BodyKey {
    /// Its value in `sent`, unless the list around it names further objects.
    pub fn read(sent: &Json, pointer: &str) -> Option<String> {
        let mut outer = pointer.match_indices('/').map(|(end, _)| &pointer[..end]);
        let is_bulk = outer.any(|start| {
            let list = sent.pointer(start).and_then(Json::as_array);
            list.is_some_and(|all| all.len() > 1)
        });
        body::text(sent.pointer(pointer).filter(|_| !is_bulk)?)
    }

    pub fn value(&self, text: &str) -> Json {
        let number = text.parse().ok().filter(|_| self.is_number);
        number.map_or_else(|| text.into(), Json::Number)
    }
}

/// Sets the value at `pointer`, with the objects and lists of one that lead there. Null removes a property.
pub fn put(target: &mut Json, pointer: &str, value: Json) {
    let Some(rest) = pointer.strip_prefix('/') else {
        return *target = value;
    };
    let (step, rest) = rest.split_at(rest.find('/').unwrap_or(rest.len()));
    let key = gen_model::source::Pointer::unescape(step).into_owned();
    match target {
        Json::Object(all) if rest.is_empty() && value.is_null() => drop(all.remove(&key)),
        Json::Object(all) => put(all.entry(key).or_insert(Json::Null), rest, value),
        Json::Array(all) => {
            if let Some(one) = key.parse().ok().and_then(|index: usize| all.get_mut(index)) {
                put(one, rest, value);
            }
        }
        _ => {
            *target = match step {
                "0" => Json::Array(vec![Json::Null]),
                _ => Json::Object(serde_json::Map::new()),
            };
            put(target, pointer, value);
        }
    }
}

pub(super) fn is_id(key: &str) -> bool {
    tfsdk_conventions::id::OPAQUE.contains(&key)
}
