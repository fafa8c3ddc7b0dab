//! Sends the create request, and decides after each refusal whether to send it again.
//!
//! | Response | Next step |
//! | --- | --- |
//! | `503` with `Retry-After`, which a gateway may return after the API has created the object | Send again if there is no orphan |
//! | `400 "team 7 not found"`, and this run has just created team 7 | Pause, and send again |
//! | A rejection of a part that the provider has added to the body | Send again without that part |
//! | A timeout, or another server fault | Fail, and name the orphans |
//!
//! An *orphan* is an object that the request has made despite its error. `before` is what was found before the create.

use super::conflict::Before;
use super::{ORPHAN_ADVICE, orphans, singleton};
use crate::client::observe::Adaptation;
use crate::declaration::Operation;
use crate::exchange::{Exchange, Refusal, Reply, Retries};
use crate::failure::Failure;
use crate::resource::RestResource;
use crate::resource::concurrency::shared_object;
use crate::resource::members::adoption;
use crate::resource::ownership::shared_collections;
use crate::resource::waiting::{consistency, references};
use crate::resource::write::Write;
use crate::resource::write::element::{self, Intent};
use crate::resource::write::rejection::{self, Fallbacks};
use crate::wire::request::Decision;
use tfsdk_conventions::Template;

pub(super) async fn request_create(
    resource: &RestResource,
    exchange: &Exchange<'_>,
    create: &'static Operation,
    decision: &Decision,
    before: &Before,
) -> Result<Reply, Failure> {
    let write = Write::new(
        resource,
        exchange,
        create,
        decision.content().plan,
        decision,
    );
    // If the check before the create has found nothing to overwrite, there are no values to keep.
    if *before == Before::Unknown && adoption::always_exists(resource.declaration) {
        return write_singleton(write, before).await;
    }
    send_create(write, before).await
}

/// Sends the first write of an object that always exists, such as `/settings`. Like an update, it first reads the
/// object, and sends back the unconfigured values and the elements that others own in shared collections.
async fn write_singleton(write: Write<'_>, before: &Before) -> Result<Reply, Failure> {
    // Other resources of this run may write the same object, so the read and the write happen under a lock.
    let _turn =
        shared_object::take_turn_for_update(write.resource, write.exchange, write.arguments)
            .await?;
    Box::pin(singleton::read_unconfigured_values(write)).await?;
    let decision_with_foreign_elements =
        Box::pin(shared_collections::decision_with_foreign_elements(write))
            .await
            .ok()
            .flatten();
    Box::pin(singleton::read_version(write)).await;
    let decision = decision_with_foreign_elements
        .as_ref()
        .unwrap_or(write.decision);
    let reply = Box::pin(send_create(write.with(decision), before)).await?;
    if matches!(reply, Reply::Accepted(_)) {
        shared_object::record_update(write);
    }
    Ok(reply)
}

async fn send_create(write: Write<'_>, before: &Before) -> Result<Reply, Failure> {
    let (declaration, exchange) = (write.resource.declaration, write.exchange);
    let lag = consistency::lag(declaration, exchange);
    // If this run has just created something, that may be the parent in the path, and not be visible yet. The
    // exchange's *patience* is the time for which it repeats a write that gets a 404.
    if Template::new(write.operation.path).has_parameters()
        && exchange.client.recent.has_any_within(lag)
    {
        exchange.set_patience(Some(references::patience_for_new(declaration, exchange)));
    }
    // The client must not repeat a `POST` by itself, because that could make a second object. With this exchange, it
    // leaves such retries to the loop below. Writing a singleton twice does no harm.
    let adding = exchange.adding();
    let mut attempt = write;
    if !adoption::always_exists(declaration) {
        attempt.exchange = &adding;
    }

    let mut fallbacks = Fallbacks::default();
    let mut reference_retries = None;
    let mut orphan_checks = 0;
    let failure_after_possible_create = loop {
        let reply = match element::send_or_edit_parent(attempt, Intent::Put).await {
            Ok(reply) => reply,
            Err(failure) if failure.is_unanswered() => break failure,
            Err(failure) => {
                exchange.set_patience(Some(lag));
                return Err(failure);
            }
        };
        // If the client would have repeated the request, it is sent again only if it has left no object.
        if let Reply::Refused(failure, _) = &reply
            && exchange.pause_before_check(&mut orphan_checks).await
        {
            let orphans_found = Box::pin(orphans::find_orphans(write, before)).await;
            if orphans_found.is_empty() {
                continue;
            }
            return Err(orphans::with_import_advice(
                write,
                failure.clone(),
                &orphans_found,
            ));
        }
        if prepare_retry(write, &reply, &mut reference_retries, &mut fallbacks).await {
            continue;
        }
        if let Reply::Refused(failure, Refusal::Fault) = reply {
            break failure.and(&format!(
                "The API may have created the object despite the error: {ORPHAN_ADVICE}."
            ));
        }
        // The writes that complete the new object may not find it at once.
        exchange.set_patience(Some(lag));
        return Ok(reply);
    };
    Err(Box::pin(orphans::with_orphans(
        write,
        before,
        failure_after_possible_create,
    ))
    .await)
}

/// Pauses or simplifies the body if that may overcome the refusal in `reply`. Returns whether to send again.
async fn prepare_retry<'a>(
    write: Write<'a>,
    reply: &Reply,
    reference_retries: &mut Option<Retries<'a>>,
    fallbacks: &mut Fallbacks,
) -> bool {
    let (declaration, exchange) = (write.resource.declaration, write.exchange);
    let (Reply::Gone(failure) | Reply::Refused(failure, _)) = reply else {
        return false;
    };
    let rejection = failure.rejection();
    if references::pause_for_reference(
        declaration,
        exchange,
        write.decision,
        (reply, rejection),
        reference_retries,
    )
    .await
    {
        return true;
    }
    // The write of a singleton sends back properties from its read. If the error names one, it is left out.
    if matches!(reply, Reply::Refused(_, Refusal::Other))
        && exchange.pre_read().withhold_mentioned(rejection)
    {
        exchange.adapt(Adaptation::DropNamedProperty);
        return true;
    }
    rejection::simplify_body(write, (reply, rejection), fallbacks)
}
