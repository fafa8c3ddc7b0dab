//! The last step of an update: reads the object, compares it with the plan, and sets the state.
//!
//! `settle` judges what reads show, and sends a `repair` if a value is missing. For all other values, the ledger must
//! have an accepted request. Each change that fails both tests gets a warning.

use super::progress::Progress;
use super::{aliases, decide, moved, shown, unsent};
use crate::convergence::Carried;
use crate::declaration::{Body, Kind, Presence, Resource, Sent};
use crate::exchange::ledger::Entry;
use crate::exchange::poll::WaitFailure;
use crate::exchange::{check_types, warn_of_misfits};
use crate::failure::Failure;
use crate::resource::preserve::{before, unmanaged};
use crate::resource::state::interrupted;
use crate::resource::state::settle::{self, Written, plan_or_prior};
use crate::resource::waiting::consistency;
use crate::resource::write::{self, Write, acceptance};
use crate::resource::{identity, members, read};
use crate::value::{declared, elements, is_zero, member, put};
use crate::wire;
use crate::wire::request::{Content, Phase, is_merge_patch, kind};
use crate::wire::response::Decoded;
use std::collections::BTreeSet;
use tfsdk::Value;
use tfsdk::resource::UpdateResponse;

/// The results of an accepted update that are errors.
#[derive(Default)]
struct Problems {
    /// The attributes with a new secret that the plan did not expect.
    issued: Vec<&'static str>,
    /// Whether removed values may remain that no plan would show.
    has_leftovers: bool,
}

pub(super) async fn verify(
    written: Written<'_>,
    progress: Progress,
    response: &mut UpdateResponse,
) -> Result<(), Failure> {
    let resource = written.resource;
    let memory = resource.memory();
    resource.private.get().unconfirmed.clear();
    let problems = confirm_by_read(written, progress, response).await?;
    if problems.has_leftovers {
        resource.private.get().memory = memory;
        return Err(Failure::new(
            "The update was accepted, but removed values may remain. The state keeps them, so plan and apply again.",
        ));
    }
    write::check::warn_of_uncarried(
        resource,
        written.exchange,
        written.decision,
        &mut response.diagnostics,
    );
    written.exchange.ledger().check_waits()?;
    acceptance::check_not_renewed(resource.declaration, &problems.issued)
}

/// Reads the object, compares it with the plan, and sets the state.
async fn confirm_by_read(
    written: Written<'_>,
    progress: Progress,
    response: &mut UpdateResponse,
) -> Result<Problems, Failure> {
    let resource = written.resource;
    let declaration = resource.declaration;
    let (exchange, planned, known) = (written.exchange, written.content, written.known);
    let attributes = declaration.attributes;
    let has_written = progress.main.is_some()
        || progress.has_followed
        || acceptance::awaits_status(declaration) && exchange.ledger().has_written();
    let read = read_updated(written, progress.returned, has_written, &mut response.state).await;
    if read.is_err() && exchange.is_cut_short() {
        response.state = plan_or_prior(attributes, known, planned.prior);
        interrupted::warn_of_unconfirmed(resource, "updated", &mut response.diagnostics);
        return Ok(Problems::default());
    }
    let before = match progress.has_followed {
        true => known,
        false => planned.prior,
    };
    let Some(mut stored) = read? else {
        response.state = plan_or_prior(attributes, planned.plan, before);
        return Ok(Problems::default());
    };
    if let Some(update) = progress.main {
        let write = Write::new(resource, exchange, update, known, written.decision);
        stored = Box::pin(aliases::retry_without_aliases(write, stored)).await;
    }
    let diagnostics = &mut response.diagnostics;
    check_types(exchange, &stored)?;
    warn_of_misfits(exchange, &stored, diagnostics);

    let mut plan = with_unread_values(written, before);
    let issued = match progress.has_followed {
        true => take_issued_secrets(declaration, known, &stored.value, &mut plan),
        false => Vec::new(),
    };
    let written = Written {
        content: Content {
            plan: &plan,
            ..planned
        },
        ..written
    };
    let settled = settle::settle(written, stored.value, diagnostics).await;
    response.state = settled.state;
    unsent::warn_of_unsent(written, diagnostics).await;
    unmanaged::warn_of_erased(resource, exchange, known, written.decision, diagnostics).await;
    Ok(Problems {
        issued,
        has_leftovers: settled.has_leftovers,
    })
}

/// The object after the update. It is read unless the response had all of it.
async fn read_updated(
    written: Written<'_>,
    returned: Option<Decoded>,
    has_written: bool,
    state: &mut Value,
) -> Result<Option<Decoded>, Failure> {
    let resource = written.resource;
    let declaration = resource.declaration;
    let (exchange, known) = (written.exchange, written.known);
    // The response to an update may leave out the parents that a read expands.
    let blanks_parent = |returned: &Decoded| {
        declaration.attributes.iter().any(|one| {
            one.returned
                && one.presence == Presence::Required
                && one.sent == Sent::Never
                && !wire::identity(declaration).contains(&one.name)
                && member(&returned.value, one.name).is_null()
        })
    };
    let object = Kind::Object(declaration.attributes);
    let is_like_read = |returned: &Decoded| {
        returned.lacks.is_empty()
            && !blanks_parent(returned)
            && !fills_in_computed(&object, written.content.plan, &returned.value)
    };
    let may_be_early = |returned: &Decoded| {
        acceptance::awaits_status(declaration) && shown::lacks_update(written, &returned.value)
    };
    let is_final = |returned: &Decoded| is_like_read(returned) && !may_be_early(returned);
    if returned.as_ref().is_some_and(is_final) || declaration.binding.read.is_none() {
        return Ok(returned);
    }
    match (
        read::fetch(declaration, exchange, known).await?,
        has_written,
    ) {
        (Some(found), true) => {
            let lacks_update = |stored: &Value| shown::lacks_update(written, stored);
            let found = match Box::pin(acceptance::read_until_shown(
                resource,
                exchange,
                known,
                found,
                lacks_update,
            ))
            .await
            {
                Ok(found) => found,
                Err(WaitFailure::Failed(failure, Some(mut failed))) => {
                    identity::keep_identity(declaration, &mut failed.value, known);
                    *state = settle::refreshed(resource, written.content.prior, failed.value);
                    return Err(failure);
                }
                Err(error) => return Err(error.failure()),
            };
            consistency::read_until_stable(declaration, exchange, known, found)
                .await
                .map(Some)
        }
        (Some(found), false) => Ok(Some(found)),
        (None, _) => {
            if let Some(moved) =
                Box::pin(moved::find_moved(declaration, exchange, known, None)).await
            {
                moved::check_changed_ids(declaration, exchange, known, &moved, state).await?;
            }
            Err(Failure::new(
                "The update was accepted, but the API now reports that the object does not exist. Plan and apply again to \
                 recreate it. If the update has given it a new ID, run `terraform state rm` and import that ID instead.",
            ))
        }
    }
}

/// The plan, in which each value that no read returns is known: null if it was removed, or else as it was `before`.
fn with_unread_values(written: Written<'_>, before: &Value) -> Value {
    let declaration = written.resource.declaration;
    let mut plan = settle::with_known_unreturned(declaration, written.content.plan, before);
    let decided = written.decision.content().plan;
    for attribute in declaration.attributes {
        if !attribute.returned && member(decided, attribute.name).is_null() {
            put(&mut plan, attribute.name, Value::Null);
        }
    }
    plan
}

/// Puts the secrets that a follow-up request has renewed into `plan`, and returns their names. Only the state can keep
/// a secret that no read shows, also against the plan.
fn take_issued_secrets(
    declaration: &'static Resource,
    known: &Value,
    stored: &Value,
    plan: &mut Value,
) -> Vec<&'static str> {
    let mut issued = Vec::new();
    for name in declaration.attributes.iter().map(|one| one.name) {
        let [planned, new, read] = [&*plan, known, stored].map(|one| member(one, name));
        if planned != new && planned.is_wholly_known() && ![planned, new].contains(&read) {
            put(plan, name, member(known, name).clone());
            issued.push(name);
        }
    }
    issued
}

/// The attributes that the requests of this write have sent so far. Only from those does the provider learn how
/// the server rewrites values.
pub(crate) fn carried_by(written: Written<'_>) -> Carried {
    let resource = written.resource;
    let declaration = resource.declaration;
    if written.content.phase == Phase::Create {
        return Carried::Everything;
    }
    let contested = written.exchange.concurrent_changes().contested().clone();
    let changes = written.decision.changes_from(written.content.prior);
    let mut names = BTreeSet::from_iter(changes.map(|attribute| attribute.name));
    if !written.may_be_stale {
        names.extend(written.exchange.ledger().accepted().flat_map(Entry::names));
    }
    // The server derives these attributes from the sent ones, as a slug from a name.
    names.extend(decide::followers(declaration, &resource.memory(), written.content).names());
    // A set that is edited one member at a time keeps what someone else added, so it was not sent in full.
    let has_members = |name| {
        declared(declaration.attributes, name)
            .is_some_and(|set| members::has_members(declaration, set))
    };
    names.retain(|name| !contested.contains(name) || !has_members(*name));
    let update = declaration.binding.update.as_ref();
    let body = update.map_or(Body::Changed, kind);
    Carried::Update {
        names,
        contested,
        intact: before::before_writes(resource, written.exchange).intact,
        is_partial: matches!(body, Body::Changed | Body::JsonPatch),
        has_only_changes: body == Body::Echo || update.is_some_and(is_merge_patch),
    }
}

/// Whether `returned` has a computed value that is planned as null. The last read lacked it, so only writes may return it.
fn fills_in_computed(kind: &Kind, planned: &Value, returned: &Value) -> bool {
    match (kind, planned) {
        (Kind::Object(attributes), Value::Object(_)) => attributes.iter().any(|attribute| {
            let [planned, returned] =
                [planned, returned].map(|object| member(object, attribute.name));
            match planned.is_null() {
                true => attribute.may_be_computed() && attribute.returned && !is_zero(returned),
                false => fills_in_computed(&attribute.kind, planned, returned),
            }
        }),
        (Kind::Map(value), Value::Map(entries)) => entries
            .iter()
            .any(|(key, planned)| fills_in_computed(value, planned, member(returned, key))),
        (Kind::List(element) | Kind::Set(element), _) => {
            let mut pairs = elements(planned).iter().zip(elements(returned));
            pairs.any(|(planned, returned)| fills_in_computed(element, planned, returned))
        }
        _ => false,
    }
}
