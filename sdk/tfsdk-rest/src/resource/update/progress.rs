//! Follows an accepted main request: takes the object and its id from the response, and waits for it. The plan has an
//! unknown id if the update may change it.
//!
//! | Response to `PATCH /pages/old` | The id for later requests |
//! | --- | --- |
//! | Has it where the mapping says, as in a `Location` header | That one |
//! | The object, `{"id": "new", …}` | That one |
//! | Has none | `old` if that still reads the object, or else the one that `moved` finds |

use super::{Update, moved};
use crate::convergence::{keep_secrets, renew_secrets};
use crate::declaration::{Operation, Resource, Step};
use crate::exchange::Accepted;
use crate::failure::Failure;
use crate::private_state::Seen;
use crate::resource::state::settle::fill_unknown;
use crate::resource::waiting::{self, consistency};
use crate::resource::write::renewed_secrets;
use crate::resource::{create, identity};
use crate::value::{at, fill, put};
use crate::wire;
use crate::wire::response::Decoded;
use tfsdk::Value;
use tfsdk::resource::UpdateResponse;

/// What the requests of an update have shown so far.
pub(super) struct Progress {
    /// The main request, if one was needed.
    pub main: Option<&'static Operation>,
    pub has_follow_ups: bool,
    /// The values for paths, queries and headers. Its keys are the prior ones until a new id is known.
    pub arguments: Value,
    /// The object in the latest response, unless a later request has outdated it.
    pub returned: Option<Decoded>,
    /// An object with the id that the update has assigned.
    pub new_id: Option<Value>,
}

#[derive(PartialEq)]
pub(super) enum Waited {
    Done,
    /// By Ctrl-C.
    Interrupted,
}

/// Takes the object and its id from the response to `main` into `progress` and `state`, by the rows of the table above.
pub(super) async fn locate_updated(
    update: Update<'_>,
    main: &'static Operation,
    accepted: &Accepted,
    progress: &mut Progress,
    state: &mut Value,
) -> Result<(), Failure> {
    let (declaration, exchange, plan) = (
        update.resource.declaration,
        update.exchange,
        update.request.plan,
    );
    let keys = wire::identity(declaration);
    let has_declared_id_place = main.told.is_some();
    if has_declared_id_place {
        let id = create::response::returned_ids(declaration, exchange, main, accepted, plan);
        take_new_id(update, id, progress, state);
        return Ok(());
    }
    // The response to the write of an element is its parent, whose id is not the resource's.
    let returns_parent = declaration.binding.element.is_some();
    if !returns_parent && let Ok(Some(mut returned)) = exchange.object(main, accepted) {
        let prior = update.request.prior;
        renewed_secrets::keep_in_response(declaration, exchange, prior, &mut returned.value);
        copy_if_unknown(&keys, plan, &returned.value, &mut progress.arguments);
        let has_keys_of =
            |object| identity::differing_ids(declaration, object, &returned.value).is_empty();
        // The rename may be asynchronous, so a response with the old name is no error yet. `rename::confirm_rename`
        // checks it after the wait. `progress.arguments` still has the old name, and `plan` the new one.
        let has_old_name = has_keys_of(&progress.arguments) && !has_keys_of(plan);
        if has_old_name {
            return Ok(());
        }
        // If the object has moved to an id that was not planned, this puts that id into `state` and fails.
        moved::check_changed_ids(declaration, exchange, plan, &returned.value, state).await?;
        // The last key is the object's own id. Those before it belong to its parents.
        let has_id = keys
            .last()
            .is_some_and(|id| !at(&returned.value, id).is_null());
        progress.returned = Some(returned);
        if has_id {
            return Ok(());
        }
    }
    if let Some(moved) = Box::pin(moved::locate_renamed(update)).await? {
        take_new_id(update, moved, progress, state);
    }
    Ok(())
}

/// Copies the keys of `object` that the plan leaves unknown into the later requests and into `state`.
fn take_new_id(update: Update<'_>, object: Value, progress: &mut Progress, state: &mut Value) {
    let keys = wire::identity(update.resource.declaration);
    copy_if_unknown(&keys, update.request.plan, &object, &mut progress.arguments);
    copy_if_unknown(&keys, update.request.plan, &object, state);
    progress.new_id = Some(object);
}

/// Runs the declared waits, and keeps the object that they read in `progress`.
pub(super) async fn await_update(
    update: Update<'_>,
    accepted: &Accepted,
    progress: &mut Progress,
    response: &mut UpdateResponse,
) -> Result<Waited, Failure> {
    let (resource, exchange, request) = (update.resource, update.exchange, update.request);
    let (declaration, arguments) = (resource.declaration, &progress.arguments);
    let mut underway = waiting::underway(resource, Step::Update, exchange, accepted, arguments);
    // A response that starts a task does not show its result.
    if underway.has_tasks() {
        progress.returned = None;
    }
    // The state gets the returned values now, in case the wait fails.
    if let Some(returned) = &progress.returned {
        underway.seen = Seen::Response(Box::new(returned.clone()));
        copy_if_unknown(
            &returned_attributes(declaration),
            request.plan,
            &returned.value,
            &mut response.state,
        );
        keep_secrets(declaration.attributes, request.prior, &mut response.state);
    }
    let waited = waiting::steps::wait_after_update(
        resource, exchange, &underway, request, arguments, response,
    );
    let Some(waited) = waited.await? else {
        return Ok(Waited::Interrupted);
    };
    // An object that the wait has read is newer than the response. If the mapping demands several equal reads in a row
    // (`consistency`), the response is dropped even without one, so that the object is read.
    if waited.object.is_some() || consistency::reads_must_agree(declaration) {
        progress.returned = waited.object;
    }
    Ok(Waited::Done)
}

/// The plan, with the latest known value wherever it has an unknown one.
pub(super) fn known_after(update: Update<'_>, progress: &Progress, state: &Value) -> Value {
    let (declaration, request) = (update.resource.declaration, update.request);
    let returned = progress.returned.as_ref().map(|returned| &returned.value);
    let newest_first = [
        returned,
        progress.new_id.as_ref(),
        Some(state),
        Some(request.prior),
    ];
    let mut known = request.plan.clone();
    for source in newest_first.into_iter().flatten() {
        fill_unknown(&mut known, source);
    }
    // A key that no response had stays as it was.
    fill(&mut known, &wire::identity(declaration), request.prior);
    // A follow-up may have renewed a secret, which only `state` has so far.
    if progress.has_follow_ups {
        renew_secrets(declaration, request.config, state, &mut known);
    }
    // The generated secrets that the response hides keep their values from `state`.
    keep_secrets(declaration.attributes, state, &mut known);
    known
}

/// The attributes that responses contain, and the keys.
fn returned_attributes(declaration: &'static Resource) -> Vec<&'static str> {
    let keys = wire::identity(declaration);
    let attributes = declaration.attributes.iter();
    let returned =
        attributes.filter(|attribute| attribute.returned && !keys.contains(&attribute.name));
    let names = Vec::from_iter(returned.map(|attribute| attribute.name));
    [names, keys].concat()
}

/// Copies those of `names` that are unknown in `plan` from `source` to `target`.
fn copy_if_unknown(names: &[&'static str], plan: &Value, source: &Value, target: &mut Value) {
    for name in names {
        if at(plan, name).is_unknown() && !at(source, name).is_null() {
            put(target, name, at(source, name).clone());
        }
    }
}
