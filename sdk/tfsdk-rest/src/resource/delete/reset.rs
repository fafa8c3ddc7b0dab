//! Destroys an object that cannot be deleted, such as settings, by updating it to the values of `on_destroy`. For
//! `theme: default`:
//!
//! ```text
//! GET /settings -> {"theme": "dark", "language": "de"}
//! PUT /settings    {"theme": "default", "language": "de"}    not sent if the object has these values already
//! GET /settings                                              fails if `theme` is still "dark"; warns if `language` has changed
//! ```

use super::reset_check::read_back;
use crate::declaration::{Literal, Resource, Step};
use crate::exchange::poll::WaitFailure;
use crate::exchange::{Exchange, Reply};
use crate::failure::Failure;
use crate::hooks::Known;
use crate::resource::concurrency::{etag, shared_object};
use crate::resource::preserve::{before, unmanaged};
use crate::resource::side_effects::erased;
use crate::resource::side_effects::{resent_secrets, unplanned};
use crate::resource::state::settle;
use crate::resource::update::decide;
use crate::resource::waiting::consistency;
use crate::resource::write::{self, Write, attempts, follow_ups};
use crate::resource::{RestResource, absence, identity, read, waiting};
use crate::value::{at, literal_value, put};
use crate::wire::request::{Content, Decision};
use tfsdk::resource::DeleteRequest;
use tfsdk::{Diagnostics, Value};

/// The attributes to reset, each with its new value.
type ResetValues<'a> = &'a [(&'static str, Literal)];

pub(super) async fn reset(
    resource: &RestResource,
    request: &DeleteRequest<'_>,
    values: ResetValues<'_>,
    diagnostics: &mut Diagnostics,
) -> Result<(), Failure> {
    let (declaration, state) = (resource.declaration, request.prior);
    let planned = with_values(declaration, state, values);
    // Hooks and expressions see the reset as an update from `state` to `planned`.
    let known = Known::nothing()
        .prior(state)
        .config(&planned)
        .plan(&planned);
    // `keeping_originals` also keeps each object's JSON from before the hooks and expressions.
    let exchange = &resource
        .exchange(resource.client()?, request.context, known)
        .keeping_originals();
    // If other resources write the same object, this lock makes them wait until the reset ends.
    let _turn = shared_object::take_turn_for_update(resource, exchange, state).await?;

    Box::pin(waiting::saved::resume_before_delete(
        resource, exchange, state,
    ))
    .await?;
    // Terraform has planned no update, so one is planned here, from the object as the server has it.
    let before = Box::pin(read_current(declaration, exchange, state)).await?;
    let prior = &prior_for_reset(resource, state, before.clone(), values);
    let plan = with_values(declaration, prior, values);
    // A destroy has no configuration, so the plan serves as one.
    let content = Content::update(&plan, &plan, prior);
    exchange.concurrent_changes().check_against(prior.clone());
    // If the update needs `If-Match`, this gets an ETag for it.
    etag::renew_etag(resource, exchange, prior, content).await?;
    let decision = &decide_reset(declaration, content, values);
    write::check::check_updatable_at_all(resource, decision)?;

    // The update has a main request, follow-ups, or both. It has neither if no value changes.
    let requests = decide::update_requests(resource, decision);
    if let Some(update) = requests.main {
        let write = Write::new(resource, exchange, update, prior, decision);
        Box::pin(unmanaged::read_before_write(write)).await?;
        let accepted = match attempts::send_reset(write).await? {
            Reply::Gone(failure) => {
                return absence::destroy::confirm_deleted(write, failure, diagnostics).await;
            }
            reply => reply.accepted_write()?,
        };
        let underway = waiting::underway(resource, Step::Update, exchange, &accepted, prior);
        waiting::wait(resource, exchange, &underway, prior, prior)
            .await
            .map_err(WaitFailure::failure)?;
    }
    // The resource leaves the state, so the values that the follow-ups record are not needed.
    let mut discarded_state = prior.clone();
    let due = &requests.follow_ups;
    follow_ups::send_follow_ups(
        resource,
        exchange,
        (decision, prior),
        due,
        &mut discarded_state,
    )
    .await?;

    // Fail for the values that were not reset, and of others that the requests have changed or erased.
    if let Some(after) = Box::pin(read_back(resource, exchange, decision, diagnostics)).await? {
        let only_reset_values =
            with_values(declaration, &Value::Object(Default::default()), values);
        unplanned::report_reset_on_destroy(
            resource,
            exchange,
            &only_reset_values,
            &before,
            &after,
            diagnostics,
        );
    }
    resent_secrets::log_resent_secrets(exchange);
    erased::report_erased(resource, exchange, prior, decision, diagnostics).await;
    Ok(())
}

/// The object, or null if it was not found. Fails if reads keep returning an older revision than `state` has.
async fn read_current(
    declaration: &'static Resource,
    exchange: &Exchange<'_>,
    state: &Value,
) -> Result<Value, Failure> {
    exchange.concurrent_changes().check_against(state.clone());
    let mut retries = consistency::read_retries(declaration, exchange);
    loop {
        let found = read::fetch(declaration, exchange, state).await?;
        let object = found.map_or(Value::Null, |found| found.value);
        if !before::awaits_newer_read(declaration, exchange, &object, &mut retries).await? {
            return Ok(object);
        }
    }
}

/// `prior` with the reset `values` in place of its own.
pub(crate) fn with_values(
    declaration: &'static Resource,
    prior: &Value,
    values: ResetValues<'_>,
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

/// The prior state for the reset, from the object as it was `found`, or null if it was not. Terraform's `state` may be
/// stale, as under `-refresh=false` or in a saved plan.
fn prior_for_reset(
    resource: &RestResource,
    state: &Value,
    mut found: Value,
    values: ResetValues<'_>,
) -> Value {
    let declaration = resource.declaration;
    if found.is_null() {
        return state.clone();
    }
    identity::keep_identity(declaration, &mut found, state);
    let wanted = with_values(declaration, state, values);
    // A refresh may keep the state's spelling of a value, so the values to reset are also compared as they were read.
    let mut current = settle::refreshed(resource, state, found.clone());
    let stored = settle::managed_part(resource, state, found);
    for (name, _) in values {
        // A read may lag, so a value counts as reset already only if both the state and the read show that.
        let in_state_and_read = [at(state, name), at(&stored, name)];
        let not_yet_reset = in_state_and_read
            .into_iter()
            .find(|value| *value != at(&wanted, name));
        if let Some(not_yet_reset) = not_yet_reset {
            put(&mut current, name, not_yet_reset.clone());
        }
    }
    current
}

/// Sets `values`. The other attributes are sent as a read returns them, like those under `ignore_changes`.
fn decide_reset(
    declaration: &'static Resource,
    content: Content<'_>,
    values: ResetValues<'_>,
) -> Decision {
    let attributes = declaration.attributes;
    let names = attributes.iter().map(|attribute| attribute.name);
    let others = names.filter(|name| values.iter().all(|(reset, _)| reset != name));
    let ignored = others.map(str::to_owned).collect();
    let (plan, prior) = (content.plan.clone(), content.prior.clone());
    Decision::between(attributes, content, plan, prior, ignored)
}
