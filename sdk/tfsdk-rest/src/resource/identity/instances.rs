//! Prevents two wrong deletes: of an object that another resource instance has taken over (`create_before_destroy` with
//! an adopting create), and of a new object to which the server has given a deleted object's id.

use super::evidence::Likeness;
use crate::client::Client;
use crate::declaration::{Attribute, Body, Method, OnDestroy, Operation, Presence, Resource};
use crate::exchange::Exchange;
use crate::private_state::Private;
use crate::resource::ownership::shared_collections;
use crate::resource::waiting::references;
use crate::resource::{RestResource, absence, identity, write};
use crate::value::time::creation_time;
use crate::value::{at, declared, is_empty, put, untyped};
use crate::wire;
use crate::wire::request::Phase;
use std::collections::BTreeSet;
use std::sync::{Mutex, MutexGuard, PoisonError};
use std::time::{Duration, SystemTime, UNIX_EPOCH};
use tfsdk::value::json::Json;
use tfsdk::{Diagnostics, Value};

/// The creation times of the new objects that this process has read since. A refresh cannot save that in the private
/// state. Without it, a long-lived process, as in `gen test`, would wait for each deleted object as if it were new.
fn found() -> MutexGuard<'static, BTreeSet<u64>> {
    static FOUND: Mutex<BTreeSet<u64>> = Mutex::new(BTreeSet::new());
    FOUND.lock().unwrap_or_else(PoisonError::into_inner)
}

/// The values by which requests address the object.
fn object_key(declaration: &'static Resource, state: &Value) -> String {
    let binding = declaration.binding;
    let mut names = wire::identity(declaration);
    let plain_read = binding
        .read
        .as_ref()
        .filter(|read| read.method == Method::Get);
    names.extend(
        plain_read
            .into_iter()
            .flat_map(|read| write::parameters(declaration, read)),
    );
    if plain_read.is_none() || !binding.owns_listed.is_empty() {
        // An optional argument of a delete, such as `force`, does not choose the object.
        let keys = declaration.attributes.iter().filter(|one| {
            let mut operations = binding.read.iter().chain(&binding.delete);
            (one.presence == Presence::Required || one.replaces)
                && !binding.owns_listed.contains(&one.name)
                && operations.any(|operation| has_parameter_for(declaration, operation, one))
        });
        names.extend(keys.map(|one| one.name));
    }
    let values = names
        .iter()
        .map(|name| untyped::json(at(state, name)).unwrap_or_default());
    format!("{} {}", declaration.type_name, Json::from_iter(values))
}

/// Whether a parameter of `operation`, or a body that lists its values, has the top-level `attribute`.
fn has_parameter_for(
    declaration: &'static Resource,
    operation: &Operation,
    attribute: &Attribute,
) -> bool {
    let is_stated = matches!(operation.body, Body::Only(_) | Body::Fixed(_));
    write::is_parameter(declaration, operation, &[attribute])
        || is_stated && write::takes(declaration, operation, &[attribute], Phase::Update)
}

/// Records that this instance has just created or adopted the object.
pub(crate) fn note_created(resource: &RestResource, client: &Client, state: &Value) {
    let declaration = resource.declaration;
    client
        .recent
        .add_keys(references::referable_values(declaration, state));
    let shared = match declaration.binding.owns_listed {
        [] => Value::Null,
        _ => state.clone(),
    };
    let time = client.recent.add(object_key(declaration, state), shared);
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

/// A refresh begins a new plan, so the writes of this process so far belong to an earlier run.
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
    absence::remember_endpoint(resource);
    client
        .recent
        .take(|| object_key(resource.declaration, state));
    if let Some(created) = resource.private.get().unread_since.take() {
        found().insert(created);
    }
}

/// The time of the create, unless the object has been found since.
pub(crate) fn unread_since(private: &Private) -> Option<SystemTime> {
    let created = private.get().unread_since?;
    (!found().contains(&created)).then(|| UNIX_EPOCH + Duration::from_micros(created))
}

/// The new state of another instance that has taken the object over in this run, as the replacement does under
/// `create_before_destroy` if its create adopts. It is null unless the object has shared collections.
pub(crate) fn taken_over(resource: &RestResource, prior: &Value) -> Option<Value> {
    let created = resource
        .client
        .as_ref()?
        .recent
        .take(|| object_key(resource.declaration, prior))?;
    (Some(created.time) != resource.private.get().unread_since).then_some(created.state)
}

/// What is left to destroy of an object that `successor` has taken over: its state, with only the elements of `prior`
/// that it lacks. `None` if there are none, or if no request can remove just those.
pub(crate) fn left_behind(
    declaration: &'static Resource,
    prior: &Value,
    successor: &Value,
) -> Option<Value> {
    let binding = declaration.binding;
    let is_removed = |name: &str| match (binding.on_destroy, &binding.delete) {
        (OnDestroy::Reset(values), _) => values.iter().any(|(own, _)| *own == name),
        (_, Some(delete)) => declared(declaration.attributes, name)
            .is_some_and(|one| has_parameter_for(declaration, delete, one)),
        (_, None) => false,
    };
    let (mut rest, mut has_any) = (successor.clone(), false);
    for name in binding.owns_listed.iter().filter(|name| is_removed(name)) {
        let elements = shared_collections::without_elements_of(declaration, name, prior, successor);
        has_any |= !is_empty(&elements);
        put(&mut rest, name, elements);
    }
    has_any.then_some(rest)
}

pub(crate) fn warn_of_takeover(declaration: &'static Resource, diagnostics: &mut Diagnostics) {
    diagnostics.warning(
        format!("{} was not destroyed", declaration.type_name),
        "A create in this run has returned the same object, which the new instance now manages. To replace \
         the object itself, remove `create_before_destroy` or give the new object another name.",
    );
}

/// Whether the server has given the id of a deleted object to `found`: it is younger, and has another name.
/// Warns if so.
pub(crate) fn is_successor(
    declaration: &'static Resource,
    exchange: &Exchange<'_>,
    prior: &Value,
    found: &Value,
    diagnostics: &mut Diagnostics,
) -> bool {
    let attributes = declaration.attributes;
    let times = creation_time(prior).and_then(|own| Some((own, creation_time(found)?)));
    let is_successor = times
        .is_some_and(|(own, other)| own.is_before(other.time, Duration::from_secs(1)))
        && wire::identity(declaration).last().is_some_and(|id| {
            declared(attributes, id).is_some_and(|one| one.presence == Presence::Computed)
                && Likeness::of(attributes, id, prior, found).is_another()
        });
    if is_successor {
        diagnostics.warning(
            format!("{} counts as deleted", declaration.type_name),
            format!(
                "The object with its ID{} was created later and has other values, so the API has reused the ID. The \
                 resource was removed from the state. If it is the same object, import it before you apply.",
                identity::shown_ids(declaration, exchange, prior)
            ),
        );
    }
    is_successor
}
