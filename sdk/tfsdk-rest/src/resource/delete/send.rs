//! Deletes an object, and makes sure that it is gone before it leaves the state.
//!
//! ```text
//! GET /drinks/7/notes             the children that the delete would take
//! POST /drinks/7/disable          requests that the mapping puts before the delete
//! DELETE /drinks/7 -> 409         an operation is in progress: wait for it, and send again
//! DELETE /drinks/7 -> 202         run the declared waits
//! POST /drinks/7/purge            requests that the mapping puts after the delete
//! GET /drinks/7    -> 404         only if no wait has shown that the object is gone
//! ```

use super::cascade;
use crate::declaration::{Operation, Step};
use crate::exchange::{Exchange, Refusal, Reply};
use crate::failure::Failure;
use crate::hooks::Known;
use crate::resource::concurrency::etag;
use crate::resource::side_effects::erased;
use crate::resource::waiting::deletion::{self, Unblocked};
use crate::resource::waiting::saved::{self, Remaining};
use crate::resource::waiting::{self, lingering};
use crate::resource::write::element::neighbours;
use crate::resource::write::{self, Write, follow_ups, refusals};
use crate::resource::{RestResource, absence, identity};
use crate::value::at;
use crate::wire::request::Content;
use tfsdk::resource::DeleteRequest;
use tfsdk::{Diagnostics, Value};

/// Advice for an object in use. Terraform destroys a resource before it updates those that referred to it.
const IN_USE_ADVICE: &str = "If another resource refers to it, remove that reference in a separate apply first, for example \
    with `-target`. To do both in one apply, or to replace the object, first apply `lifecycle { create_before_destroy \
    = true }` to this resource. If an object outside Terraform uses it, detach or delete that one. To keep the \
    object, run `terraform state rm`.";

/// What is known of the object after its delete.
#[derive(PartialEq)]
enum Outcome {
    Gone,
    /// The delete was accepted, but nothing has shown yet that the object is gone.
    MayLinger,
}

pub(super) async fn delete(
    resource: &RestResource,
    operation: &'static Operation,
    request: &DeleteRequest<'_>,
    diagnostics: &mut Diagnostics,
) -> Result<(), Failure> {
    let (declaration, prior) = (resource.declaration, request.prior);
    let exchange = resource.exchange(
        resource.client()?,
        request.context,
        Known::nothing().prior(prior),
    );
    let content = Content::unchanged(prior);
    let known = match Box::pin(saved::resume_before_delete(resource, &exchange, prior)).await? {
        Remaining::Object(known) => known,
        Remaining::FollowUps(known) => {
            return Box::pin(follow_ups::after_delete(
                resource, &exchange, &known, content,
            ))
            .await;
        }
        Remaining::Nothing => return Ok(()),
    };
    Box::pin(cascade::check(resource, &exchange, prior)).await?;
    etag::renew_etag(resource, &exchange, &known, content).await?;

    // A request before the delete may change a value such as `enabled`, and the delete is built from the state after
    // that.
    let prepared_state = Box::pin(follow_ups::before_delete(
        resource, &exchange, &known, content,
    ))
    .await;
    let prepared_state =
        prepared_state.map_err(|failure| with_earlier_requests(&exchange, failure))?;
    let decision = write::decision(declaration, Content::unchanged(&prepared_state));
    let write = Write::new(resource, &exchange, operation, &known, &decision);
    // A parallel create may get the id as soon as the server has freed it.
    if let Some(name) = identity::own_id(declaration) {
        let deletions = exchange.client.deletions.of(declaration.type_name);
        deletions.add_id(at(&known, name).clone());
    }
    let outcome = Box::pin(send_and_wait(write, prior, diagnostics)).await;
    let outcome = outcome.map_err(|failure| with_earlier_requests(&exchange, failure))?;
    // A request after the delete, such as a purge, may be what removes the object. So it precedes the wait.
    follow_ups::after_delete(resource, &exchange, &known, decision.content()).await?;
    if outcome == Outcome::MayLinger {
        lingering::await_lingering(declaration, &exchange, &known, diagnostics).await?;
    }
    Ok(())
}

async fn send_and_wait(
    write: Write<'_>,
    prior: &Value,
    diagnostics: &mut Diagnostics,
) -> Result<Outcome, Failure> {
    let (resource, exchange, known) = (write.resource, write.exchange, write.arguments);
    let declaration = resource.declaration;
    let with_advice =
        |failure| refusals::with_deactivation_advice(resource, prior, with_in_use_advice(failure));
    let mut reply = etag::send_write(write).await?;
    if let Reply::Refused(failure, _) = &reply
        && deletion::may_meet_own_task(declaration, failure)
    {
        Box::pin(deletion::await_lost_delete(
            resource, exchange, known, failure,
        ))
        .await?;
        return Ok(Outcome::Gone);
    }
    if let Reply::Refused(failure, Refusal::Conflict) = reply {
        let refusal = with_advice(failure);
        reply = match deletion::await_blocking_operation(resource, exchange, prior, refusal).await?
        {
            Unblocked::ObjectGone => return Ok(Outcome::Gone),
            Unblocked::MayRetry => etag::send_write(write).await?,
        };
    }
    let outcome = match reply {
        Reply::Gone(failure) => {
            absence::destroy::confirm_deleted(write, failure, diagnostics).await?;
            Outcome::Gone
        }
        // Many APIs deny everything below a deleted parent.
        Reply::Refused(failure, _)
            if Box::pin(absence::has_gone_parent(
                resource, exchange, &failure, known,
            ))
            .await =>
        {
            Outcome::Gone
        }
        reply => {
            let accepted = reply.accepted_write().map_err(with_advice)?;
            absence::destroy::check_reported_error(declaration, exchange, &accepted, known)
                .await
                .map_err(with_in_use_advice)?;
            let underway = waiting::underway(resource, Step::Delete, exchange, &accepted, known);
            if accepted.response.status == 202 {
                exchange.ledger().mark_processing();
            }
            deletion::wait_gone(resource, exchange, &underway, known).await?;
            // For an element of a parent's list, the response may already show the list without it.
            if waiting::shows_deletion(resource, exchange, &underway)
                || neighbours::shows_removal(write, &accepted)
            {
                Outcome::Gone
            } else {
                Outcome::MayLinger
            }
        }
    };
    erased::report_erased(resource, exchange, known, write.decision, diagnostics).await;
    Ok(outcome)
}

/// Adds advice to a refused delete if the object may be in use.
fn with_in_use_advice(failure: Failure) -> Failure {
    match failure.status() {
        _ if failure.is_in_use() => {
            failure.or_advise(&format!("The object seems to be in use. {IN_USE_ADVICE}"))
        }
        // Bad Request, Conflict, Unprocessable Content, Locked and Failed Dependency.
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
