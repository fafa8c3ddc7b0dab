//! Follows an accepted update: takes the object and its id from the response, and waits for it.

use super::moved;
use crate::convergence::{keep_secrets, renew_secrets};
use crate::declaration::{Operation, Resource, Step};
use crate::exchange::{Accepted, Exchange};
use crate::failure::Failure;
use crate::resource::state::settle::fill_unknown;
use crate::resource::waiting::{self, consistency};
use crate::resource::{RestResource, create, identity};
use crate::value::{at, fill, look_up, put};
use crate::wire;
use crate::wire::response::Decoded;
use tfsdk::Value;
use tfsdk::resource::{UpdateRequest, UpdateResponse};

pub(crate) struct Progress {
    /// The main request, if one was needed.
    pub main: Option<&'static Operation>,
    /// Whether follow-up requests were sent.
    pub has_followed: bool,
    /// The values for paths, queries and headers.
    pub arguments: Value,
    /// The object in the latest response, while that is current.
    pub returned: Option<Decoded>,
    /// The id that the update gave the object.
    pub new_id: Option<Value>,
}

/// Takes the object and its id from the response into `progress` and `state`, since an update may change the id.
pub(super) async fn locate_updated(
    declaration: &'static Resource,
    exchange: &Exchange<'_>,
    (update, accepted): (&'static Operation, &Accepted),
    [plan, prior]: [&Value; 2],
    progress: &mut Progress,
    state: &mut Value,
) -> Result<(), Failure> {
    let identity = wire::identity(declaration);
    if update.told.is_some() {
        let id = create::response::returned_ids(declaration, exchange, update, accepted, plan);
        fill_unknown_of(&mut progress.arguments, plan, &id, &identity);
        fill_unknown_of(state, plan, &id, &identity);
        progress.new_id = Some(id);
    // The update of an element returns its parent.
    } else if declaration.binding.element.is_none()
        && let Ok(Some(returned)) = exchange.object(update, accepted)
    {
        fill_unknown_of(&mut progress.arguments, plan, &returned.value, &identity);
        // A response with the old name is judged after the wait, by `confirm_rename`.
        if identity::differing_ids(declaration, &progress.arguments, &returned.value).is_empty()
            && !identity::differing_ids(declaration, plan, &returned.value).is_empty()
        {
            return Ok(());
        }
        moved::check_changed_ids(declaration, exchange, plan, &returned.value, state).await?;
        progress.returned = Some(returned);
    }
    let shows_id = |returned: &Decoded| {
        identity
            .last()
            .is_some_and(|id| !at(&returned.value, id).is_null())
    };
    if progress.new_id.is_none()
        && !progress.returned.as_ref().is_some_and(shows_id)
        && let Some(moved) =
            Box::pin(moved::locate_renamed(declaration, exchange, plan, prior)).await?
    {
        fill_unknown_of(&mut progress.arguments, plan, &moved, &identity);
        fill_unknown_of(state, plan, &moved, &identity);
        progress.new_id = Some(moved);
    }
    Ok(())
}

/// Runs the declared waits, and keeps the object that they read in `progress`. Returns false after Ctrl-C.
pub(super) async fn await_update(
    resource: &RestResource,
    exchange: &Exchange<'_>,
    accepted: &Accepted,
    request: &UpdateRequest<'_>,
    progress: &mut Progress,
    response: &mut UpdateResponse,
) -> Result<bool, Failure> {
    let declaration = resource.declaration;
    let underway = waiting::underway(
        declaration,
        Step::Update,
        exchange,
        accepted,
        &progress.arguments,
    );
    let returned = progress
        .returned
        .take()
        .filter(|_| !underway.has_operations());
    if let Some(returned) = &returned {
        let open = [
            returned_attributes(declaration),
            wire::identity(declaration),
        ]
        .concat();
        fill_unknown_of(&mut response.state, request.plan, &returned.value, &open);
        let attributes = declaration.attributes;
        keep_secrets(attributes, request.prior, &mut response.state);
    }
    let waited = waiting::steps::wait_changed(
        resource,
        exchange,
        &underway,
        request,
        &progress.arguments,
        response,
    );
    let Some(waited) = waited.await? else {
        return Ok(false);
    };
    progress.returned = waited
        .object
        .or(returned.filter(|_| !consistency::reads_must_agree(declaration)));
    Ok(true)
}

/// The plan, with the latest known value wherever it has an unknown one.
pub(super) fn known_after(
    declaration: &'static Resource,
    request: &UpdateRequest<'_>,
    progress: &Progress,
    state: &Value,
) -> Value {
    let mut known = request.plan.clone();
    let returned = progress.returned.iter().map(|returned| &returned.value);
    for value in returned
        .chain(&progress.new_id)
        .chain([state, request.prior])
    {
        fill_unknown(&mut known, value);
    }
    fill(&mut known, &wire::identity(declaration), request.prior);
    if progress.has_followed {
        renew_secrets(declaration, [request.config, state], &mut known);
    }
    keep_secrets(declaration.attributes, state, &mut known);
    known
}

/// The attributes that responses contain, except the identity.
fn returned_attributes(declaration: &'static Resource) -> Vec<&'static str> {
    let identity = wire::identity(declaration);
    let attributes = declaration.attributes.iter();
    let returned = attributes.filter(|one| one.returned && !identity.contains(&one.name));
    returned.map(|one| one.name).collect()
}

/// Copies `names` from `known` to `arguments` where `plan` has them unknown.
fn fill_unknown_of(arguments: &mut Value, plan: &Value, known: &Value, names: &[&'static str]) {
    for name in names {
        let open = look_up(plan, name).is_some_and(Value::is_unknown);
        let known = look_up(known, name).filter(|known| !known.is_null());
        if let Some(known) = known.filter(|_| open) {
            put(arguments, name, known.clone());
        }
    }
}
