//! Records which objects the resource instances of this run have created, so that a destroy can notice a *takeover*.
//! Under `create_before_destroy`:
//!
//! ```text
//! create of the new instance     POST /drinks -> {"id": 7}, which the old instance has too    `note_created`
//! destroy of the old instance    must not delete 7                                            `taken_over`
//! ```
//!
//! The new instance is the *successor*. A create is recorded in two places, until a read or an update finds the object:
//!
//! | Place | Has | Serves to |
//! | --- | --- | --- |
//! | `client.recent`, in this process | The time of each object's create | Notice a takeover |
//! | `unread_since`, in the instance's private state | The time of its own create | Tell the instances apart, and retry a lagging read |
//!
//! A *shared collection* (`owns_listed`, the mapping's `own: listed`) is one of which an instance manages only its
//! configured elements.

use super::object_key::{has_parameter_for, object_key};
use crate::client::Client;
use crate::declaration::{OnDestroy, Resource};
use crate::failure::Warning;
use crate::private_state::Private;
use crate::resource::RestResource;
use crate::resource::absence::{anonymous, endpoint};
use crate::resource::ownership::shared_collections;
use crate::resource::waiting::references;
use crate::value::{declared, is_empty, put};
use std::collections::BTreeSet;
use std::sync::{Mutex, MutexGuard, PoisonError};
use std::time::{Duration, SystemTime, UNIX_EPOCH};
use tfsdk::{Diagnostics, Value};

/// Records that this instance has just created or adopted the object.
pub(crate) fn note_created(resource: &RestResource, client: &Client, state: &Value) {
    let declaration = resource.declaration;
    // Writes that refer to these values are repeated if the API does not see the object yet.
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
    let deletions = client.deletions.of(declaration.type_name);
    deletions.remove_object(&object_key(declaration, state));
    anonymous::remember(resource);
}

/// Records that this run has destroyed the object, so that a list that still shows it does not stop the delete of its parent.
pub(crate) fn note_destroyed(resource: &RestResource, prior: &Value) {
    if let Some(client) = &resource.client {
        let deletions = client.deletions.of(resource.declaration.type_name);
        deletions.add_object(object_key(resource.declaration, prior));
    }
}

/// Records `object` as soon as its id is known, since creates run in parallel. Returns whether no other instance has it.
pub(crate) fn claim(declaration: &'static Resource, client: &Client, object: &Value) -> bool {
    client.recent.claim(object_key(declaration, object))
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
        forget_create(resource.declaration, client, state);
        client.edits.forget();
    }
}

/// Records that a refresh or an update has found the object, which is therefore no longer new.
pub(crate) fn note_found(resource: &RestResource, client: &Client, state: &Value) {
    endpoint::remember(resource);
    anonymous::remember(resource);
    forget_create(resource.declaration, client, state);
    if let Some(created) = resource.private.get().unread_since.take() {
        found_since_create().insert(created);
    }
}

fn forget_create(declaration: &'static Resource, client: &Client, state: &Value) {
    client.recent.take(|| object_key(declaration, state));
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
    Warning::LeftBehind.report(
        format!("{} was not destroyed", declaration.type_name),
        "A create in this run has returned the same object, which the new instance now manages. To replace \
         the object itself, remove `create_before_destroy` or give the new object another name.",
        diagnostics,
    );
}
