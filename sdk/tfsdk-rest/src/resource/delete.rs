//! Destroys a resource as `on_destroy` says: deletes the object, resets its values, forgets it, or refuses.

use super::concurrency::{etag, lock, shared_object};
use super::identity::{self, instances};
use super::preserve::unmanaged;
use super::side_effects::{resent_secrets, unplanned};
use super::state::settle;
use super::update::{decide, shown};
use super::waiting::{self, lingering};
use super::write::element::neighbours;
use super::write::{self, Write, acceptance, attempts, follow_ups, refusals};
use super::{RestResource, absence, read};
use crate::declaration::Resource;
use crate::declaration::{Literal, OnDestroy, Step};
use crate::exchange::poll::WaitFailure;
use crate::exchange::{Exchange, Refusal, Reply};
use crate::failure::Failure;
use crate::hooks::Known;
use crate::value::{at, literal_value, put};
use crate::wire::request::{Content, Decision};
use tfsdk::resource::{DeleteRequest, DeleteResponse};
use tfsdk::{Diagnostics, Value};

/// Advice for an object in use. Terraform destroys a resource before it updates those that referred to it.
const IN_USE_ADVICE: &str = "If another resource refers to it, remove that reference in a separate apply first, for example \
    with `-target`. To do both in one apply, or to replace the object, first apply `lifecycle { create_before_destroy \
    = true }` to this resource. If an object outside Terraform uses it, detach or delete that one. To keep the \
    object, run `terraform state rm`.";

/// Adds advice to a refused delete if the object may be in use.
fn with_in_use_advice(failure: Failure) -> Failure {
    match failure.status() {
        _ if failure.is_in_use() => {
            failure.or_advise(&format!("The object seems to be in use. {IN_USE_ADVICE}"))
        }
        Some(400 | 409 | 422 | 423 | 424) => failure.or_advise(&format!(
            "Check whether the object is in use, protected or busy. {IN_USE_ADVICE}"
        )),
        _ => failure,
    }
}

/// Names the requests that a failed destroy has sent, such as one that switches the object off.
fn with_earlier_requests(exchange: &Exchange<'_>, failure: Failure) -> Failure {
    let ledger = exchange.ledger();
    let operations = ledger.accepted().map(|entry| entry.operation);
    let calls =
        Vec::from_iter(operations.map(|call| format!("{} {}", call.method.http(), call.path)));
    if calls.is_empty() {
        return failure;
    }
    failure.and(&format!(
        "The API has already accepted {} for this destroy, and the provider does not undo that. The next plan shows \
         what has changed.",
        calls.join(" and ")
    ))
}

/// Carries out `on_destroy`. After a delete request, waits until the object is gone.
pub(super) async fn delete_object(
    resource: &RestResource,
    request: DeleteRequest<'_>,
    response: &mut DeleteResponse,
) -> Result<(), Failure> {
    let declaration = resource.declaration;
    check_destroy_allowed(declaration, request.prior)?;
    let _locks = lock::lock(declaration, request.context, &[request.prior]).await?;
    let binding = declaration.binding;
    let successor = match binding.on_destroy {
        OnDestroy::Forget => None,
        _ => instances::taken_over(resource, request.prior),
    };
    let rest = (successor.as_ref())
        .and_then(|one| instances::left_behind(declaration, request.prior, one));
    if successor.is_some() && rest.is_none() {
        instances::warn_of_takeover(declaration, &mut response.diagnostics);
        return Ok(());
    }
    let prior = rest.as_ref().unwrap_or(request.prior);
    let request = DeleteRequest { prior, ..request };
    let known = Known::nothing().prior(prior);
    match (binding.on_destroy, &binding.delete) {
        (OnDestroy::Forget, _) => {
            let type_name = declaration.type_name;
            response.diagnostics.warning(
                format!("{type_name} was removed from the state, not deleted"),
                "The provider does not delete objects of this resource type. The object \
                 still exists in the API, and Terraform no longer manages it. If you no \
                 longer need it, remove it outside Terraform.",
            );
            Ok(())
        }
        (OnDestroy::Reset(values), _) => {
            let mut values = values.to_vec();
            if successor.is_some() {
                values.retain(|(name, _)| binding.owns_listed.contains(name));
            }
            let plan = with_values(declaration, prior, &values);
            let known = known.config(&plan).plan(&plan);
            let exchange = resource
                .exchange(resource.client()?, request.context, known)
                .keeping_originals();
            let _turn = shared_object::take_turn_for_update(resource, &exchange, prior).await?;
            reset(
                resource,
                &exchange,
                &request,
                &values,
                &mut response.diagnostics,
            )
            .await
        }
        (OnDestroy::Delete | OnDestroy::Error, None) | (OnDestroy::Error, Some(_)) => {
            Err(Failure::new(
                "The API cannot delete objects of this resource type. To stop managing the \
                 object, remove it from the state with `terraform state rm`.",
            ))
        }
        (OnDestroy::Delete, Some(delete)) => {
            let exchange = resource.exchange(resource.client()?, request.context, known);
            let content = Content::unchanged(request.prior);
            let Some(known) =
                waiting::steps::known_to_delete(resource, &exchange, &request).await?
            else {
                return Ok(());
            };
            etag::renew_tag(resource, &exchange, &known, content).await?;
            let prepared = Box::pin(follow_ups::before_delete(
                resource, &exchange, &known, content,
            ))
            .await;
            let prepared = prepared.map_err(|failure| with_earlier_requests(&exchange, failure))?;
            let decision = write::decision(declaration, Content::unchanged(&prepared));
            let write = Write::new(resource, &exchange, delete, &known, &decision);
            let diagnostics = &mut response.diagnostics;
            let sent = Box::pin(send_delete(write, &request, diagnostics)).await;
            let may_linger = sent.map_err(|failure| with_earlier_requests(&exchange, failure))?;
            // A request after the delete may be what removes the object.
            follow_ups::after_delete(resource, &exchange, &known, decision.content()).await?;
            if may_linger {
                lingering::await_lingering(declaration, &exchange, &known, diagnostics).await?;
            }
            Ok(())
        }
    }
}

/// Sends the delete, and runs its waits. Returns whether nothing has shown yet that the object is gone.
async fn send_delete(
    write: Write<'_>,
    request: &DeleteRequest<'_>,
    diagnostics: &mut Diagnostics,
) -> Result<bool, Failure> {
    let resource = write.resource;
    let declaration = resource.declaration;
    let (exchange, known) = (write.exchange, write.arguments);
    let explain = |failure| {
        refusals::with_deactivation_advice(
            resource,
            exchange,
            request.prior,
            with_in_use_advice(failure),
        )
    };
    let mut reply = etag::send_write(write).await?;
    if let Reply::Refused(failure, Refusal::Conflict) = reply {
        if waiting::steps::await_blocking_operation(resource, exchange, request, explain(failure))
            .await?
        {
            return Ok(false);
        }
        reply = etag::send_write(write).await?;
    }
    let mut may_linger = false;
    match reply {
        Reply::Gone(failure) => absence::confirm_deleted(write, failure, diagnostics).await?,
        Reply::Refused(failure, _)
            if Box::pin(absence::means_gone(resource, exchange, &failure, known)).await => {}
        reply => {
            let accepted = reply.accepted_write().map_err(explain)?;
            absence::check_reported_error(declaration, exchange, &accepted, known)
                .await
                .map_err(with_in_use_advice)?;
            let underway = waiting::underway(declaration, Step::Delete, exchange, &accepted, known);
            waiting::steps::wait_gone(resource, exchange, &underway, known).await?;
            may_linger = !waiting::is_waited_for(declaration, &underway)
                && !neighbours::shows_removal(write, &accepted);
        }
    }
    unmanaged::warn_of_erased(resource, exchange, known, write.decision, diagnostics).await;
    Ok(may_linger)
}

/// Completes the sentence "Terraform now manages it, and …".
pub(super) fn describe_destroy(declaration: &'static Resource) -> &'static str {
    let binding = declaration.binding;
    match (binding.on_destroy, &binding.delete) {
        (OnDestroy::Delete, Some(_)) => "destroying the resource deletes the object",
        (OnDestroy::Forget, _) => "destroying the resource only removes it from the state",
        (OnDestroy::Reset(_), _) => "destroying the resource resets some of its values",
        (OnDestroy::Delete | OnDestroy::Error, _) => "the provider refuses to destroy it",
    }
}

/// Fails if `on_destroy` or the deletion protection attribute forbids the destroy.
pub(super) fn check_destroy_allowed(
    declaration: &'static Resource,
    prior: &Value,
) -> Result<(), Failure> {
    let binding = declaration.binding;
    if binding.on_destroy == OnDestroy::Error {
        return Err(Failure::new(
            "The provider does not destroy objects of this resource type. To stop managing \
             the object and leave it in the API, use a `removed` block with `lifecycle { \
             destroy = false }`, or run `terraform state rm`.",
        ));
    }
    let name = binding.protected_by;
    // Only an explicit false ends the protection: after an import, the value may be null.
    if name.is_empty() || prior.attribute(name) == Some(&Value::Bool(false)) {
        return Ok(());
    }
    Err(Failure::of_attribute(
        name,
        format!(
            "The object is protected from deletion. Set `{name} = false` and apply that \
             change before you destroy or replace it."
        ),
    ))
}

/// Turns deletion protection on for an imported object, as it is for a created one.
pub(super) fn protect(declaration: &'static Resource, state: &mut Value) {
    let name = declaration.binding.protected_by;
    if !name.is_empty() && state.as_object().is_some() {
        put(state, name, Value::Bool(true));
    }
}

pub(super) fn with_values(
    declaration: &'static Resource,
    prior: &Value,
    values: &[(&'static str, Literal)],
) -> Value {
    let mut plan = prior.clone();
    for (name, literal) in values {
        let mut attributes = declaration.attributes.iter();
        if let Some(attribute) = attributes.find(|attribute| attribute.name == *name) {
            let value = literal_value(&attribute.kind, literal).unwrap_or_default();
            put(&mut plan, name, value);
        }
    }
    plan
}

/// The state for the object as it was `found`. `state` may be stale, as under `-refresh=false` or in a saved plan.
fn before_reset(
    resource: &RestResource,
    state: &Value,
    mut found: Value,
    values: &[(&'static str, Literal)],
) -> Value {
    let declaration = resource.declaration;
    if found.is_null() {
        return state.clone();
    }
    identity::keep_identity(declaration, &mut found, state);
    let wanted = with_values(declaration, state, values);
    let mut current = settle::refreshed(resource, state, found.clone());
    let stored = settle::managed_part(declaration, state, found);
    for (name, _) in values {
        // A read may lag, so a value counts as reset only if the state agrees.
        let seen = [at(state, name), at(&stored, name)];
        let other = seen.into_iter().find(|one| *one != at(&wanted, name));
        if let Some(other) = other {
            put(&mut current, name, other.clone());
        }
    }
    current
}

/// Reads the object after a reset, and warns of the values that it has kept. `None` if it is not read.
async fn read_reset(
    resource: &RestResource,
    exchange: &Exchange<'_>,
    decision: &Decision,
    diagnostics: &mut Diagnostics,
) -> Result<Option<Value>, Failure> {
    let content = decision.content();
    if !exchange.ledger().has_written() {
        return Ok(None);
    }
    let Ok(Some(found)) = read::fetch(resource.declaration, exchange, content.prior).await else {
        return Ok(None);
    };
    let kept = |stored: &Value| {
        let mut kept = shown::ignored_changes(resource, decision, stored);
        // The server may choose the same value again, and a mask is the same for any secret.
        kept.retain(|attribute| {
            !attribute.may_be_computed() || !at(content.plan, attribute.name).is_null()
        });
        kept.retain(|attribute| !attribute.sensitive);
        kept
    };
    let shown = acceptance::read_until_shown(resource, exchange, content.prior, found, |stored| {
        !kept(stored).is_empty()
    });
    let after = match shown.await {
        Ok(found) => found.value,
        Err(WaitFailure::Failed(failure, _)) => return Err(failure),
        Err(_) => return Ok(None),
    };
    for name in kept(&after).iter().map(|attribute| attribute.name) {
        diagnostics.warning(
            format!("The destroy has not reset `{name}`"),
            format!(
                "The API accepted the request, but still returns the old value of `{name}`. Reset it outside \
                 Terraform."
            ),
        );
    }
    Ok(Some(after))
}

/// Updates the object to `values`. Sends nothing if a read shows that it has them already.
async fn reset(
    resource: &RestResource,
    exchange: &Exchange<'_>,
    request: &DeleteRequest<'_>,
    values: &[(&'static str, Literal)],
    diagnostics: &mut Diagnostics,
) -> Result<(), Failure> {
    let declaration = resource.declaration;
    let found = Box::pin(read::fetch(declaration, exchange, request.prior)).await?;
    let found = found.map(|found| found.value).unwrap_or_default();
    let prior = &before_reset(resource, request.prior, found.clone(), values);
    let plan = with_values(declaration, prior, values);
    let content = Content::update(&plan, &plan, prior);
    etag::renew_tag(resource, exchange, prior, content).await?;
    // The other values come from the read, like those under `ignore_changes`.
    let attributes = declaration.attributes;
    let names = attributes.iter().map(|attribute| attribute.name);
    let others = names.filter(|name| values.iter().all(|(reset, _)| reset != name));
    let others = others.map(str::to_owned).collect();
    let decision = &Decision::between(attributes, content, plan.clone(), prior.clone(), others);
    write::check::check_updatable_at_all(resource, decision)?;
    let requests = decide::update_requests(resource, decision);
    if let Some(update) = requests.main {
        let write = Write::new(resource, exchange, update, prior, decision);
        Box::pin(unmanaged::read_before_write(write)).await?;
        match attempts::send_reset(write).await? {
            Reply::Gone(failure) => {
                return absence::confirm_deleted(write, failure, diagnostics).await;
            }
            reply => {
                let accepted = reply.accepted_write()?;
                let underway =
                    waiting::underway(declaration, Step::Update, exchange, &accepted, prior);
                let waited = waiting::wait(resource, exchange, &underway, prior, prior).await;
                waited.map(|_| ()).map_err(WaitFailure::failure)?;
            }
        }
    }
    let (due, mut state) = (&requests.follow_ups, prior.clone());
    follow_ups::send_follow_ups(resource, exchange, (decision, prior), due, &mut state).await?;
    let wanted = with_values(declaration, &Value::Object(Default::default()), values);
    if let Some(after) = Box::pin(read_reset(resource, exchange, decision, diagnostics)).await? {
        unplanned::warn_of_reset_on_destroy(
            declaration,
            exchange,
            [&wanted, &found, &after],
            diagnostics,
        );
    }
    resent_secrets::warn_of_resent_secrets(resource, exchange, decision, diagnostics);
    unmanaged::warn_of_erased(resource, exchange, prior, decision, diagnostics).await;
    Ok(())
}
