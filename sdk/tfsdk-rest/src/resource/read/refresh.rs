//! Implements the read RPC: resumes an interrupted wait, reads the object, and compares it with the prior state. For the
//! prior state `name = "Tea"`:
//!
//! | The read returns | New state |
//! | --- | --- |
//! | `"Tea"`, or a spelling such as `"tea"` that the memory knows the server to store for it | `"Tea"` |
//! | `"Cola"` | `"Cola"`, which Terraform shows as drift |
//! | 404, and the list has the object | The prior state |
//! | 404 and the object is gone, or a younger object that has its id | None |
//!
//! The *memory* is the part of the private state that records how the server rewrites values.

use super::{finds_shuffled, from_list, is_same_state};
use crate::convergence::{compare_refresh, without_write_only};
use crate::exchange::{Exchange, check_types, warn_of_misfits};
use crate::failure::Failure;
use crate::hooks::Known;
use crate::private_state::Record;
use crate::resource::absence::{self, Existence};
use crate::resource::identity::object_key::object_key;
use crate::resource::identity::{self, instances, reused_id};
use crate::resource::preserve::before::has_earlier_stamp;
use crate::resource::state::settle;
use crate::resource::update::unconfirmed;
use crate::resource::waiting::{consistency, saved};
use crate::resource::write::follow_ups::unfinished;
use crate::resource::{RestResource, import};
use std::sync::Arc;
use tfsdk::resource::{ReadRequest, ReadResponse};
use tfsdk::{Diagnostics, Value};

/// Sets `response.state`, to `None` if the object is gone.
pub(crate) async fn refresh(
    resource: &RestResource,
    request: ReadRequest<'_>,
    response: &mut ReadResponse,
) -> Result<(), Failure> {
    let declaration = resource.declaration;
    instances::note_new_plan(resource, request.prior);
    let known = Known::nothing().prior(request.prior);
    let exchange = resource.exchange(resource.client()?, request.context, known);
    let diagnostics = &mut response.diagnostics;
    let Some(prior) =
        saved::resume_in_refresh(resource, &exchange, request.prior, diagnostics).await?
    else {
        response.state = None;
        return Ok(());
    };
    if declaration.binding.read.is_none() {
        response.state = Some(prior);
        return Ok(());
    }
    let private_before = resource.private.get().clone();

    let existence = match from_list::read_from_list(resource, &exchange, &prior).await {
        Some(found) => Existence::Read(found),
        None => fetch_current(resource, &exchange, &prior, diagnostics).await?,
    };
    response.state = match existence {
        // The requests after its delete are still due.
        Existence::Gone if private_before.is_half_deleted => Some(prior),
        Existence::Gone => {
            Box::pin(absence::anonymous::rule_out(resource, &exchange, &prior)).await?;
            None
        }
        Existence::Listed => Some(prior),
        Existence::Read(found) if reused_id::has_reused_id(declaration, &prior, &found.value) => {
            reused_id::warn_of_reused_id(declaration, &exchange, &prior, diagnostics);
            None
        }
        Existence::Read(found) => {
            instances::note_found(resource, exchange.client, &prior);
            check_types(&exchange, &found)?;
            warn_of_misfits(&exchange, &found, diagnostics);
            let state = new_state(
                resource,
                &exchange,
                &request,
                &prior,
                found.value,
                private_before,
            );
            Some(state.await)
        }
    };
    Ok(())
}

/// Reads the object, and again while it has an older revision than `prior`. The last read counts, since the server may have
/// restored a backup.
async fn fetch_current(
    resource: &RestResource,
    exchange: &Exchange<'_>,
    prior: &Value,
    diagnostics: &mut Diagnostics,
) -> Result<Existence, Failure> {
    let declaration = resource.declaration;
    let mut retries = consistency::read_retries(declaration, exchange);
    loop {
        let existence = absence::fetch_unless_gone(resource, exchange, prior, diagnostics).await?;
        let lags = matches!(&existence, Existence::Read(found) if has_earlier_stamp(declaration.attributes, &found.value, prior));
        if !lags || !retries.pause().await {
            return Ok(existence);
        }
    }
}

/// The state for the object `found`. Also updates the private state, which was `private_before` before the read.
/// `prior` is the request's prior state, with the ids that a resumed wait has added.
async fn new_state(
    resource: &RestResource,
    exchange: &Exchange<'_>,
    request: &ReadRequest<'_>,
    prior: &Value,
    mut found: Value,
    private_before: Record,
) -> Value {
    let declaration = resource.declaration;
    let attributes = declaration.attributes;
    identity::keep_identity(declaration, &mut found, prior);
    // A value is *unconfirmed* if a write may have changed it, and no response has shown it since. This read may show it.
    let confirmed = unconfirmed::confirmed_by(resource, &found);
    let is_import = private_before.is_being_imported();
    // `stored` lacks the elements of shared collections that belong to others.
    let stored = if is_import {
        import::listed::imported_part(resource, prior, found)
    } else {
        settle::managed_part(resource, prior, found)
    };
    // `moves` has the list elements that have changed their position.
    let (mut state, mut moves) = compare_refresh(attributes, &resource.memory(), prior, &stored);
    // If a list is only in another order, more reads may show that its order is random. The memory then learns to
    // ignore it, and the comparison is repeated.
    let known = prior;
    if finds_shuffled(resource, exchange, known, prior, &state, &stored).await {
        (state, moves) = compare_refresh(attributes, &resource.memory(), prior, &stored);
    }

    unfinished::hide_resent(resource, &mut state);
    let key = object_key(declaration, &state);
    exchange.client.recent.note_read(key, is_import);

    // Terraform counts a change of the private state as drift. So a refresh that finds no drift discards what it has
    // recorded there, unless it is this provider's first read of the object.
    let is_from_other_provider = resource.has_predecessor && private_before.is_foreign();
    let has_drifted = !is_same_state(declaration, &state, request.prior);
    if !is_import && !is_from_other_provider && !has_drifted {
        *resource.private.get() = private_before;
    }
    // These entries are removed even without drift, because later plans would act on them.
    (resource.private.get().unconfirmed).retain(|address| !confirmed.contains(address));
    if let Some(memory) = without_write_only(attributes, &resource.memory(), prior) {
        resource.private.get().memory = memory.into();
    }
    if has_drifted {
        // The memory's entries follow the list elements that have moved.
        moves.apply(Arc::make_mut(&mut resource.private.get().memory));
    }
    state
}
