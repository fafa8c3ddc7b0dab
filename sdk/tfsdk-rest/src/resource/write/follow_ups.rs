//! Sends the follow-up requests that the mapping declares under `then`, around a create, update or delete. They set
//! attributes that have an endpoint of their own, or complete a step, as `POST /pets/{id}/activate` does.

use super::{FollowUp, Write, acceptance, attempts, current, reported_error};
use crate::convergence::renew_secrets;
use crate::declaration::{Method, Operation, Resource, Step, When};
use crate::exchange::poll::WaitFailure;
use crate::exchange::{Accepted, Exchange, Reply, further_reads};
use crate::failure::Failure;
use crate::private_state::Underway;
use crate::resource::preserve::unmanaged;
use crate::resource::switches::{self, Switching};
use crate::resource::{RestResource, members, read, waiting, write};
use crate::value::{at, declared, member, put};
use crate::wire;
use crate::wire::request::{Content, Decision, Phase};
use tfsdk::Value;

/// The requests for `when`, except further reads and requests for single members of a set.
pub(crate) fn requests_around(
    declaration: &'static Resource,
    when: When,
) -> impl Iterator<Item = &'static Operation> {
    let all = declaration.binding.then.iter();
    let due = all.filter(move |then| then.when.covers(when));
    due.map(|then| &then.operation).filter(move |operation| {
        further_reads::supplied(operation).is_empty()
            && !members::edits_members(declaration, operation)
    })
}

/// Those of them that are no switches.
pub(crate) fn follow_ups(
    resource: &RestResource,
    when: When,
) -> impl Iterator<Item = &'static Operation> {
    requests_around(resource.declaration, when)
        .filter(|operation| switches::switch_of(resource, operation).is_none())
}

/// Sends the `due` requests of a create or an update like its main one, and waits for each. `state` is that after
/// the whole write. Meanwhile, and after a failure, it has the prior values of what is still to be sent.
pub(crate) async fn send_follow_ups(
    resource: &RestResource,
    exchange: &Exchange<'_>,
    (decision, arguments): (&Decision, &Value),
    due: &[FollowUp],
    state: &mut Value,
) -> Result<(), Failure> {
    let mut complete = state.clone();
    let mut switching = Switching::new(resource, exchange, decision);
    for (done, follow_up) in due.iter().enumerate() {
        write::undo(
            resource.declaration,
            &due[done..],
            decision.content().prior,
            state,
        );
        let arguments = with_keys_of(resource.declaration, state, arguments);
        let write = Write::new(
            resource,
            exchange,
            follow_up.operation,
            &arguments,
            decision,
        );
        let states = [&mut complete, &mut *state];
        let sent = match switches::switch_of(resource, follow_up.operation) {
            Some(switch) => {
                let mut object = arguments.clone();
                let reached = Box::pin(switching.reach(switch, &mut object)).await;
                keep_renewed([&arguments, &object], states);
                reached.map_err(|failure| {
                    failure.and(&describe_undone(decision.phase, &follow_up.names))
                })
            }
            None => Box::pin(send_follow_up(write, &due[done..], states)).await,
        };
        sent.inspect_err(|_| switching.keep_in(state))?;
        state.clone_from(&complete);
    }
    Ok(())
}

/// Sends the first of the `pending` requests, and waits for it.
async fn send_follow_up(
    write: Write<'_>,
    pending: &[FollowUp],
    [complete, state]: [&mut Value; 2],
) -> Result<(), Failure> {
    let resource = write.resource;
    let declaration = resource.declaration;
    let (exchange, content) = (write.exchange, write.decision.content());
    let undone = |failure: Failure| failure.and(&describe_undone(content.phase, &pending[0].names));
    let (step, decision) = match content.phase {
        Phase::Update => (Step::Update, write.decision.clone()),
        Phase::Create => (
            Step::Create,
            completion(resource, write.decision, &pending[0], complete),
        ),
    };
    let write = write.with(&decision);
    if content.phase == Phase::Update && !exchange.pre_read().is_current() {
        unmanaged::read_before_write(write).await?;
    }
    let reply = attempts::send_planned(write).await?;
    let accepted = reply.accepted_write().map_err(undone)?;
    // A secret is renewed also if the wait fails.
    for state in [&mut *complete, &mut *state] {
        let outdated = take_secrets(write, &accepted, state);
        exchange.ledger().add_outdated_secrets(outdated);
    }

    let mut after = complete.clone();
    write::undo(declaration, &pending[1..], content.prior, &mut after);
    let is_main = exchange.is_main(write.operation);
    let step = if is_main { Step::Update } else { step };
    let underway = started_by_follow_up(declaration, step, exchange, &accepted, write.arguments);
    let known = with_keys_of(declaration, &after, write.arguments);
    match await_started(resource, exchange, underway.clone(), &known).await {
        Ok(()) => Ok(()),
        Err(error @ WaitFailure::Failed(..)) => Err(undone(error.failure())),
        Err(error) => {
            // The operation continues in the API. If it renames the object, the old name would lose it.
            *state = after;
            resource.private.get().underway = Some(underway);
            Err(error.failure().and(
                "The update was accepted and may still complete. The next plan shows any remaining changes.",
            ))
        }
    }
}

/// `arguments` with the configured keys that `state` has, since an earlier request may have renamed the object.
fn with_keys_of(declaration: &'static Resource, state: &Value, arguments: &Value) -> Value {
    let mut arguments = arguments.clone();
    for name in wire::identity(declaration) {
        let key = at(state, name);
        let is_configured =
            declared(declaration.attributes, name).is_some_and(|key| key.is_argument());
        if is_configured && !key.is_null() && !key.is_unknown() {
            put(&mut arguments, name, key.clone());
        }
    }
    arguments
}

/// The update by which `follow_up` sends what the `created` object has only in the state so far.
pub(crate) fn completion(
    resource: &RestResource,
    create: &Decision,
    follow_up: &FollowUp,
    created: &Value,
) -> Decision {
    let mut decision = create.completing(created.clone());
    let is_then =
        follow_ups(resource, When::Create).any(|one| std::ptr::eq(one, follow_up.operation));
    let others = write::in_body(resource.declaration, follow_up.operation).filter(|_| is_then);
    for name in others.map(|one| &one.name).chain(&follow_up.names) {
        decision.resend_over(name, Value::Null);
    }
    decision
}

/// Puts the secrets that the response to a follow-up request shows into `state`. No read may show them again.
pub(crate) fn take_secrets(
    write: Write<'_>,
    accepted: &Accepted,
    state: &mut Value,
) -> Vec<String> {
    let config = write.decision.content().config;
    let shown = acceptance::objects_in_response(write, accepted).into_iter();
    Vec::from_iter(
        shown
            .flat_map(|object| renew_secrets(write.resource.declaration, [config, &object], state)),
    )
}

/// Waits for the operations that a further write of `step` has started. Unless it belongs to a delete, it is an
/// update of the object, and so has the waits of one.
pub(crate) async fn await_follow_up(
    resource: &RestResource,
    exchange: &Exchange<'_>,
    step: Step,
    accepted: &Accepted,
    known: &Value,
) -> Result<(), WaitFailure> {
    let underway = started_by_follow_up(resource.declaration, step, exchange, accepted, known);
    await_started(resource, exchange, underway, known).await
}

fn started_by_follow_up(
    declaration: &'static Resource,
    step: Step,
    exchange: &Exchange<'_>,
    accepted: &Accepted,
    known: &Value,
) -> Underway {
    let mut underway = waiting::underway(declaration, step, exchange, accepted, known);
    if step == Step::Create && !underway.has_operations() {
        // The create itself may return no task, so that only the waits of an update know it.
        underway.operations =
            (waiting::underway(declaration, Step::Update, exchange, accepted, known)).operations;
    }
    underway
}

async fn await_started(
    resource: &RestResource,
    exchange: &Exchange<'_>,
    mut underway: Underway,
    known: &Value,
) -> Result<(), WaitFailure> {
    let step = underway.step;
    // Only an update can resume its wait in the next run.
    let confirming = (step != Step::Update).then(|| exchange.confirming());
    let exchange = confirming.as_deref().unwrap_or(exchange);
    if step == Step::Delete {
        return waiting::wait_for_operations(resource, exchange, &underway, known)
            .await
            .map(drop);
    }
    underway.step = Step::Update;
    waiting::wait(resource, exchange, &underway, known, &Value::Null)
        .await
        .map(drop)
}

/// Sends a request that comes before or after a delete, and waits for it.
async fn send_with_delete(
    resource: &RestResource,
    exchange: &Exchange<'_>,
    (when, then): (When, &'static Operation),
    known: &Value,
    content: Content<'_>,
) -> Result<(), Failure> {
    let decision = write::decision(resource.declaration, content);
    let write = Write::new(resource, exchange, then, known, &decision);
    let mut reply = current::send_onto(write, None).await?;
    let is_exact = resource.options.has_exact_writes;
    if is_exact {
        reply = Box::pin(reported_error::refusal_unless(
            resource,
            exchange,
            known,
            reply,
            |_| false,
        ))
        .await;
    }
    // What a `DELETE` does not find is removed already. Any other 404 may be about something else, such as a vault.
    let expects_404 =
        !is_exact || when == When::Delete || then.method == Method::Delete || !then.gone.is_empty();
    let reply = Ok(reply);
    acceptance::record_write(write, &reply, false);
    let accepted = match reply? {
        Reply::Gone(_) if expects_404 => return Ok(()),
        Reply::Gone(failure) => {
            if Box::pin(read::fetch_main(resource.declaration, exchange, known))
                .await?
                .is_none()
            {
                return Ok(());
            }
            return Err(failure.for_maintainer(
                "if this response means that nothing is left to do, add 404 to the request's `gone` in the \
                 mapping.",
            ));
        }
        reply => reply.accepted()?,
    };
    let waited = await_follow_up(resource, exchange, Step::Delete, &accepted, known);
    waited.await.map_err(WaitFailure::failure)
}

/// Sends the requests that precede a delete. Returns the prior state with the values that they have switched.
pub(crate) async fn before_delete(
    resource: &RestResource,
    exchange: &Exchange<'_>,
    known: &Value,
    content: Content<'_>,
) -> Result<Value, Failure> {
    let decision = write::decision(resource.declaration, content);
    let mut switching = Switching::new(resource, exchange, &decision);
    for then in requests_around(resource.declaration, When::BeforeDelete) {
        let done = match switches::switch_of(resource, then) {
            Some(switch) => switching.prepare_delete(switch, &mut known.clone()).await,
            None => {
                send_with_delete(
                    resource,
                    exchange,
                    (When::BeforeDelete, then),
                    known,
                    content,
                )
                .await
            }
        };
        done.map_err(|failure| {
            failure.and(
                "This request must succeed before the deletion, so the object was not deleted.",
            )
        })?;
    }
    let mut prepared = content.prior.clone();
    switching.keep_in(&mut prepared);
    Ok(prepared)
}

/// Sends the requests that follow a delete. All are tried even if one fails, because no later run retries them.
pub(crate) async fn after_delete(
    resource: &RestResource,
    exchange: &Exchange<'_>,
    known: &Value,
    content: Content<'_>,
) -> Result<(), Failure> {
    let mut failed = None;
    for then in follow_ups(resource, When::Delete) {
        let done = send_with_delete(resource, exchange, (When::Delete, then), known, content).await;
        failed = failed.or(done.err());
    }
    failed.map_or(Ok(()), |failure| {
        Err(failure.and(
            "The object was deleted, but this follow-up request failed. The next plan \
             removes the resource from the state and does not retry the request, so complete \
             that step in the API yourself.",
        ))
    })
}

/// Copies to `states` the attributes whose secrets the responses to switches have renewed.
fn keep_renewed([before, after]: [&Value; 2], states: [&mut Value; 2]) {
    for state in states {
        for (name, value) in after.as_object().into_iter().flatten() {
            if value != member(before, name) {
                put(state, name, value.clone());
            }
        }
    }
}

/// Says what a failed follow-up request with the attributes `names` leaves undone.
fn describe_undone(phase: Phase, names: &[&str]) -> String {
    let verb = if names.len() == 1 { "is" } else { "are" };
    let subject = format!("`{}` {verb}", names.join("` and `"));
    match (phase, names) {
        (Phase::Create, []) => {
            "The object was created, but this follow-up request did not complete.".to_owned()
        }
        (Phase::Create, _) => format!("The object was created, but {subject} not set yet."),
        (Phase::Update, []) => "Any earlier requests of this update succeeded.".to_owned(),
        (Phase::Update, _) => format!(
            "Any earlier requests of this update succeeded, but {subject} not updated until a later apply succeeds."
        ),
    }
}
