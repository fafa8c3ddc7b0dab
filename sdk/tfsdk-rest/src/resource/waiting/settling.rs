//! Waits after a create or an update until the object's own status has settled, where no wait is declared for that.
//!
//! ```text
//! POST /clusters  -> 202 {"id": 7, "status": "provisioning"}
//! GET /clusters/7 -> {"status": "provisioning"}, …, {"status": "failed"}    so the create fails
//! ```
//!
//! `own_status` judges each view of the object. A complete response with a settled status needs no read.

use super::own_status::{self, Judge, Judgement, OwnStatus};
use super::status::{StatusWait, failure_of};
use super::{consistency, saved};
use crate::declaration::{Resource, Step, Wait, status};
use crate::exchange::Exchange;
use crate::exchange::poll::{Polled, WaitFailure};
use crate::private_state::{Seen, Underway};
use crate::resource::{RestResource, identity, read};
use crate::wire::response::Decoded;
use std::time::Instant;
use tfsdk::Value;
use tfsdk_conventions::status::Activity;

/// Whether the resource has a status that the mapping lets the provider judge.
pub(super) fn has_judged_status(declaration: &'static Resource) -> bool {
    !declaration.binding.ignores_status && own_status::has_status(declaration)
}

/// The live test polls the object itself, to find the `wait` for the mapping.
pub(super) fn applies(declaration: &'static Resource, exchange: &Exchange<'_>) -> bool {
    has_judged_status(declaration) && !exchange.client.is_inspected()
}

/// Returns the settled object, if a read has shown it that can serve as the write's read-back.
pub(super) async fn await_settled(
    resource: &RestResource,
    exchange: &Exchange<'_>,
    underway: &Underway,
    known: &Value,
) -> Result<Option<Decoded>, WaitFailure> {
    let declaration = resource.declaration;
    // An earlier write of this RPC may have left a status that was judged then.
    let judged = resource.judged_object.lock().clone();
    let judge = Judge {
        declaration,
        step: underway.step,
        is_deferred: underway.is_deferred,
        config: exchange.config,
        before: judged.as_ref().unwrap_or(exchange.prior),
    };
    let read = first_read(judge, exchange, underway, known).await;
    let latest = match (&read, &underway.seen) {
        (Some(object), _) => object,
        (None, Seen::Response(object) | Seen::Read(object)) => &**object,
        (None, Seen::Nothing) => return Ok(None),
    };
    *resource.judged_object.lock() = Some(latest.value.clone());
    match judge.judge(&latest.value) {
        Judgement::Failed(status) => Err(failure(declaration, exchange, &status, latest.clone())),
        Judgement::Wait(_) | Judgement::WaitBriefly(_) if can_read(declaration, known) => {
            saved::save(resource, underway);
            poll(resource, exchange, judge, underway, known).await
        }
        // `find` is still to check the id that a task has left.
        _ if underway.has_finished && declaration.binding.find.is_some() => Ok(None),
        _ if consistency::reads_must_agree(declaration) => Ok(None),
        _ => Ok(read),
    }
}

fn can_read(declaration: &'static Resource, known: &Value) -> bool {
    declaration.binding.read.is_some() && identity::is_complete(declaration, known)
}

/// Reads the object, unless what `underway` has seen is enough. A failure is left to the write's own read-back.
async fn first_read(
    judge: Judge<'_>,
    exchange: &Exchange<'_>,
    underway: &Underway,
    known: &Value,
) -> Option<Decoded> {
    let declaration = judge.declaration;
    let is_enough = match &underway.seen {
        Seen::Nothing => false,
        Seen::Read(_) => true,
        Seen::Response(object) => {
            let is_final = object.lacks.is_empty() && !underway.is_deferred;
            is_final || matches!(judge.judge(&object.value), Judgement::Wait(_))
        }
    };
    if is_enough || !can_read(declaration, known) {
        return None;
    }
    let mut retries = consistency::read_retries(declaration, exchange);
    loop {
        let found = read::fetch_with(declaration, exchange, known, read::NO_ATTRIBUTE);
        let found = Box::pin(found).await.ok()?;
        if found.is_some() || !underway.is_main(Step::Create) || !retries.pause().await {
            return found;
        }
    }
}

async fn poll(
    resource: &RestResource,
    exchange: &Exchange<'_>,
    judge: Judge<'_>,
    underway: &Underway,
    known: &Value,
) -> Result<Option<Decoded>, WaitFailure> {
    static ANY_STATUS: Wait = status(read::NO_ATTRIBUTE);
    let declaration = resource.declaration;
    // After work, even the status from before the write is its result.
    let judge = Judge {
        before: &Value::Null,
        ..judge
    };
    let (started, patience) = (Instant::now(), consistency::patience(declaration, exchange));
    let outcome = |object: Decoded| match judge.judge(&object.value) {
        Judgement::Failed(status) => {
            Polled::Failed(failure(declaration, exchange, &status, object))
        }
        Judgement::WaitBriefly(status) if started.elapsed() >= patience => {
            exchange.log(&format!(
                "`{}` has not changed, so the wait for it ends",
                status.address
            ));
            Polled::Done(Some(object))
        }
        Judgement::Wait(status) | Judgement::WaitBriefly(status) => {
            Polled::Pending(status.value, object.asked_pause)
        }
        Judgement::Done => Polled::Done(Some(object)),
    };
    let what = format!("the status of {} to settle", declaration.type_name);
    let status_wait = StatusWait::new(&ANY_STATUS, underway.step, &Value::Null);
    let settled = status_wait
        .poll_with(
            resource,
            exchange,
            known,
            (what, underway.retry_after),
            outcome,
        )
        .await?;
    if let Some(object) = &settled {
        *resource.judged_object.lock() = Some(object.value.clone());
    }
    Ok(settled)
}

fn failure(
    declaration: &'static Resource,
    exchange: &Exchange<'_>,
    status: &OwnStatus,
    object: Decoded,
) -> WaitFailure {
    let message = own_status::explanation(declaration, status, &object.value);
    let failure = failure_of(exchange, &status.address, &status.value, message).for_maintainer(
        "if that status is no failure, list it under `done` of the resource's `wait` in the mapping, or set `wait` to `none`.",
    );
    WaitFailure::Failed(failure, Some(Box::new(object)))
}

/// Waits while `object` shows work that someone else has started. `None` if it shows none.
pub(super) async fn await_earlier_work(
    resource: &RestResource,
    exchange: &Exchange<'_>,
    object: &Value,
    known: &Value,
) -> Option<Result<Option<Decoded>, WaitFailure>> {
    let judge = Judge {
        declaration: resource.declaration,
        step: Step::Update,
        is_deferred: false,
        config: &Value::Null,
        before: object,
    };
    let Judgement::Wait(_) = judge.judge(object) else {
        return None;
    };
    Some(
        poll(
            resource,
            exchange,
            judge,
            &Underway::after(Step::Update),
            known,
        )
        .await,
    )
}

/// Whether an update has given `object` a status such as `pending`, under which it may still show its old values.
pub(crate) fn has_become_pending(
    declaration: &'static Resource,
    exchange: &Exchange<'_>,
    object: &Value,
) -> bool {
    let is_pending = |object| {
        let statuses = own_status::own_statuses(declaration, object);
        statuses
            .iter()
            .any(|status| matches!(status.activity, Activity::Pending | Activity::Unclear))
    };
    applies(declaration, exchange) && is_pending(object) && !is_pending(exchange.prior)
}
