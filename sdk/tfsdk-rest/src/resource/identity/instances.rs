//! Records which objects the resource instances of this run have created, to prevent two wrong deletes.
//!
//! - **Takeover.** Under `create_before_destroy`, the create of the new instance returns or adopts object 7, which the old
//!   instance has too. The destroy of the old instance must then not delete 7. The new instance is its *successor*.
//! - **Reused id.** Object 7 was deleted outside Terraform, and the server has given the id 7 to somebody's new object. A
//!   refresh must not take that one into the state.
//!
//! `client.recent` is the provider process's list of the objects that it has created and not read since. A *shared
//! collection* (`owns_listed`, the mapping's `own: listed`) is one of which an instance manages only its configured
//! elements.

use super::likeness::Likeness;
use crate::client::Client;
use crate::declaration::{Attribute, Body, Method, OnDestroy, Operation, Presence, Resource};
use crate::exchange::Exchange;
use crate::private_state::Private;
use crate::resource::absence::endpoint;
use crate::resource::ownership::shared_collections;
use crate::resource::waiting::references;
use crate::resource::{RestResource, identity, write};
use crate::value::time::creation_time;
use crate::value::{at, declared, is_empty, put, untyped};
use crate::wire;
use crate::wire::request::Phase;
use std::collections::BTreeSet;
use std::sync::{Mutex, MutexGuard, PoisonError};
use std::time::{Duration, SystemTime, UNIX_EPOCH};
use tfsdk::value::json::Json;
use tfsdk::{Diagnostics, Value};

/// Records that this instance has just created or adopted the object.
pub(crate) fn note_created(resource: &RestResource, client: &Client, state: &Value) {
    let declaration = resource.declaration;
    client
        .recent
        .add_keys(references::referable_values(declaration, state));
    // The state is kept only if there are shared collections. The destroy of the old instance needs it, to see which
    // elements the new instance has.
    let state_for_takeover = match declaration.binding.owns_listed {
        [] => Value::Null,
        _ => state.clone(),
    };
    let time = client
        .recent
        .add(object_key(declaration, state), state_for_takeover);
    resource.private.get().unread_since = Some(time);
}

/// Whether an instance has created or adopted `object` in this run.
pub(crate) fn is_created_in_this_run(
    declaration: &'static Resource,
    client: &Client,
    object: &Value,
) -> bool {
    client.recent.contains(&object_key(declaration, object))
}

/// Forgets that this process has created the object, and the edits that it has sent. A refresh begins a new plan, so
/// those writes belong to an earlier run.
pub(crate) fn note_new_plan(resource: &RestResource, state: &Value) {
    if let Some(client) = &resource.client {
        client
            .recent
            .take(|| object_key(resource.declaration, state));
        client.edits.forget();
    }
}

/// Records that a refresh or an update has found the object, which is therefore no longer new.
pub(crate) fn note_found(resource: &RestResource, client: &Client, state: &Value) {
    endpoint::remember(resource);
    client
        .recent
        .take(|| object_key(resource.declaration, state));
    if let Some(created) = resource.private.get().unread_since.take() {
        found_since_create().insert(created);
    }
}

/// The time of the create, unless the object has been found since.
pub(crate) fn unread_since(private: &Private) -> Option<SystemTime> {
    let created = private.get().unread_since?;
    (!found_since_create().contains(&created)).then(|| UNIX_EPOCH + Duration::from_micros(created))
}

/// The creation times of the new objects that this process has found since. A refresh without drift discards its
/// changes to the private state, so `unread_since` stays set there. Without this set, a long-lived process such as `gen
/// test` would take the 404 for a deleted object for a lagging read, and wait.
fn found_since_create() -> MutexGuard<'static, BTreeSet<u64>> {
    static FOUND: Mutex<BTreeSet<u64>> = Mutex::new(BTreeSet::new());
    FOUND.lock().unwrap_or_else(PoisonError::into_inner)
}

/// The state of the successor, if another instance has created this object in this run. That state is null unless the
/// object has shared collections.
pub(crate) fn taken_over(resource: &RestResource, prior: &Value) -> Option<Value> {
    let recent = &resource.client.as_ref()?.recent;
    let created = recent.take(|| object_key(resource.declaration, prior))?;
    // The private state has the time of this instance's own create, which tells the two instances apart.
    let is_own_create = Some(created.time) == resource.private.get().unread_since;
    (!is_own_create).then_some(created.state)
}

/// What is left to destroy after a takeover: the state of `successor`, with only the shared elements of `prior` that it
/// lacks. For the members `[a, b]` and then `[b, c]`, that is `[a]`. `None` if no request could remove any.
pub(crate) fn left_behind(
    declaration: &'static Resource,
    prior: &Value,
    successor: &Value,
) -> Option<Value> {
    let mut to_destroy = successor.clone();
    let mut has_any = false;
    for name in declaration.binding.owns_listed {
        if destroy_removes_elements(declaration, name) {
            let elements =
                shared_collections::without_elements_of(declaration, name, prior, successor);
            has_any |= !is_empty(&elements);
            put(&mut to_destroy, name, elements);
        }
    }
    has_any.then_some(to_destroy)
}

/// Whether a destroy can remove single elements of the collection `name`.
fn destroy_removes_elements(declaration: &'static Resource, name: &str) -> bool {
    let binding = declaration.binding;
    match (binding.on_destroy, &binding.delete) {
        (OnDestroy::Reset(values), _) => values.iter().any(|(reset, _)| *reset == name),
        (_, Some(delete)) => declared(declaration.attributes, name)
            .is_some_and(|attribute| has_parameter_for(declaration, delete, attribute)),
        (_, None) => false,
    }
}

pub(crate) fn warn_of_takeover(declaration: &'static Resource, diagnostics: &mut Diagnostics) {
    diagnostics.warning(
        format!("{} was not destroyed", declaration.type_name),
        "A create in this run has returned the same object, which the new instance now manages. To replace \
         the object itself, remove `create_before_destroy` or give the new object another name.",
    );
}

/// Whether the server has given the id of a deleted object to `found`: the server assigns the ids, and `found` is
/// younger than `prior` and has other values.
pub(crate) fn has_reused_id(declaration: &'static Resource, prior: &Value, found: &Value) -> bool {
    let (Some(prior_created), Some(found_created)) = (creation_time(prior), creation_time(found))
    else {
        return false;
    };
    let Some(id) = identity::own_id(declaration) else {
        return false;
    };
    let is_younger = prior_created.is_before(found_created.time, Duration::from_secs(1));
    let is_id_assigned =
        declared(declaration.attributes, id).is_some_and(|id| id.presence == Presence::Computed);
    is_younger
        && is_id_assigned
        && Likeness::of(declaration.attributes, id, prior, found).is_another()
}

pub(crate) fn warn_of_reused_id(
    declaration: &'static Resource,
    exchange: &Exchange<'_>,
    prior: &Value,
    diagnostics: &mut Diagnostics,
) {
    diagnostics.warning(
        format!("{} counts as deleted", declaration.type_name),
        format!(
            "The object with its ID{} was created later and has other values, so the API has reused the ID. The \
             resource was removed from the state. If it is the same object, import it before you apply.",
            identity::shown_ids(declaration, exchange, prior)
        ),
    );
}

/// The type and the values by which requests address the object, such as `kiosk_drink ["north",7]`.
fn object_key(declaration: &'static Resource, state: &Value) -> String {
    let binding = declaration.binding;
    let mut names = wire::identity(declaration);
    let get_read = binding
        .read
        .as_ref()
        .filter(|read| read.method == Method::Get);
    if let Some(read) = get_read {
        names.extend(write::parameters(declaration, read));
    }
    // Without a `GET`, and for shared collections, the arguments by which the read or the delete selects the object
    // count too.
    if get_read.is_none() || !binding.owns_listed.is_empty() {
        let keys = declaration
            .attributes
            .iter()
            .filter(|attribute| chooses_object(declaration, attribute));
        names.extend(keys.map(|attribute| attribute.name));
    }
    let values = names
        .iter()
        .map(|name| untyped::json(at(state, name)).unwrap_or_default());
    format!("{} {}", declaration.type_name, Json::from_iter(values))
}

/// Whether the read or the delete selects the object by `attribute`. An optional argument, such as `force`, does not.
fn chooses_object(declaration: &'static Resource, attribute: &Attribute) -> bool {
    let binding = declaration.binding;
    let may_be_key = attribute.presence == Presence::Required || attribute.replaces;
    let mut operations = binding.read.iter().chain(&binding.delete);
    may_be_key
        && !binding.owns_listed.contains(&attribute.name)
        && operations.any(|operation| has_parameter_for(declaration, operation, attribute))
}

/// Whether `operation` takes the top-level `attribute` as a parameter, or in a body that has only named attributes,
/// such as `{"id": "{id}"}`. A body with the whole object does not count.
fn has_parameter_for(
    declaration: &'static Resource,
    operation: &Operation,
    attribute: &Attribute,
) -> bool {
    if write::is_parameter(declaration, operation, &[attribute]) {
        return true;
    }
    matches!(operation.body, Body::Only(_) | Body::Fixed(_))
        && write::takes(declaration, operation, &[attribute], Phase::Update)
}
