//! Sends the create request, and decides after each refusal whether to send it again.
//!
//! | Response | Next step |
//! | --- | --- |
//! | `503` with `Retry-After`, which a gateway may return after the API has created the object | Search for orphans, and send again. With the safeguard `duplicates`, fail if there are any |
//! | `400 "team 7 not found"`, and this run has just created team 7 | Pause, and send again |
//! | A rejection that names a property which the provider has sent back | Send again without it |
//! | A timeout, or another server fault | Fail, and name the orphans |
//!
//! An *orphan* is an object that the request has made despite its error. `before` is what was found before the create.
//! The exchange's *patience* is the time for which it repeats a write that gets a 404.

use super::conflict::Before;
use super::{ORPHAN_ADVICE, orphans, singleton};
use crate::client::observe::Adaptation;
use crate::declaration::{Operation, Safeguard};
use crate::exchange::{Exchange, Refusal, Reply, Retries};
use crate::failure::Failure;
use crate::resource::RestResource;
use crate::resource::concurrency::shared_object;
use crate::resource::members::adoption;
use crate::resource::waiting::{consistency, references};
use crate::resource::write::Write;
use crate::resource::write::delayed::Restarts;
use crate::resource::write::element::{self, Intent};
use crate::resource::write::rejection;
use crate::resource::write::{check, echo};
use crate::wire::request::Decision;
use tfsdk::Value;
use tfsdk_conventions::Template;

/// How the last attempt has ended.
enum Ending {
    /// Success, or a failure that needs no search for orphans.
    Plain(Result<Reply, Failure>),
    /// A timeout or a server fault, after which the object may exist.
    InDoubt(Failure),
    /// An error, and the orphans that a search has found after it.
    Orphaned(Failure, Vec<Value>),
}

/// `look_alikes` gets the possible orphans in spite of which the create was repeated.
pub(super) async fn request_create(
    resource: &RestResource,
    exchange: &Exchange<'_>,
    create: &'static Operation,
    decision: &Decision,
    before: &Before,
    look_alikes: &mut Vec<Value>,
) -> Result<Reply, Failure> {
    let write = Write::new(
        resource,
        exchange,
        create,
        decision.content().plan,
        decision,
    );
    // Any other `before` means that a check has shown the id to be free, so there are no values to preserve.
    if *before == Before::Unknown && adoption::always_exists(resource.declaration) {
        return write_singleton(write, before).await;
    }
    send_create(write, before, look_alikes).await
}

/// Sends the first write of an object that always exists, such as `/settings`. Like an update, it first reads the
/// object, and sends back the unconfigured values and the elements that others own in shared collections.
async fn write_singleton(write: Write<'_>, before: &Before) -> Result<Reply, Failure> {
    // Other resources of this run may write the same object, so the read and the write happen under a lock.
    let _turn =
        shared_object::take_turn_for_update(write.resource, write.exchange, write.arguments)
            .await?;
    let mut restarts = Restarts::of(write);
    let reply = loop {
        Box::pin(singleton::read_unconfigured_values(write)).await?;
        singleton::keep_version(write);
        match Box::pin(send_create(write, before, &mut Vec::new())).await {
            Err(failure) if restarts.allow(&failure).await => {}
            result => break restarts.conclude(result)?,
        }
    };
    if matches!(reply, Reply::Accepted(_)) {
        shared_object::record_update(write);
        check::note_unset(write);
    }
    Ok(reply)
}

async fn send_create(
    write: Write<'_>,
    before: &Before,
    look_alikes: &mut Vec<Value>,
) -> Result<Reply, Failure> {
    let (declaration, exchange) = (write.resource.declaration, write.exchange);
    let lag = consistency::lag(declaration, exchange);
    // A parent that this run has just created may not be visible yet.
    let has_parent = Template::new(write.operation.path).has_parameters();
    if has_parent && exchange.client.recent.has_any_within(lag) {
        exchange.set_patience(Some(references::patience_for_new(declaration, exchange)));
    }
    match send_attempts(write, before, look_alikes).await {
        Ending::Plain(reply) => {
            // The writes that complete the new object may not find it at once.
            exchange.set_patience(Some(lag));
            reply
        }
        Ending::InDoubt(failure) => {
            Err(Box::pin(orphans::with_orphans(write, before, failure)).await)
        }
        Ending::Orphaned(failure, found) => {
            Err(orphans::with_import_advice(write, failure, &found))
        }
    }
}

async fn send_attempts(write: Write<'_>, before: &Before, look_alikes: &mut Vec<Value>) -> Ending {
    let exchange = write.exchange;
    // The client normally repeats a request after a 503, but a second `POST` could make a second object. With this
    // exchange, it only notes that a retry is due. Writing a singleton twice does no harm.
    let without_client_retries = exchange.adding();
    let mut attempt = write;
    if !adoption::always_exists(write.resource.declaration) {
        attempt.exchange = &without_client_retries;
    }

    // `None` until the API first fails to see a new object that the request refers to.
    let mut reference_pauses = None;
    loop {
        let is_existing = exchange.pre_read().baseline().is_some()
            && write.resource.declaration.binding.element.is_none();
        let sent = match is_existing {
            true => Box::pin(echo::send_update_once(attempt)).await,
            false => element::send_or_edit_parent(attempt, Intent::Put).await,
        };
        let reply = match sent {
            Ok(reply) => reply,
            Err(failure) if failure.is_unanswered() => return Ending::InDoubt(failure),
            Err(failure) => return Ending::Plain(Err(failure)),
        };
        // `pause_before_check` is true if the client has noted such a retry, and its limit of retries is not reached.
        if let Reply::Refused(failure, _) = &reply
            && exchange.pause_before_check(failure).await
        {
            let found = Box::pin(orphans::find_orphans(write, before)).await;
            if !found.is_empty() && exchange.has(Safeguard::Duplicates) {
                return Ending::Orphaned(failure.clone(), found);
            }
            // An older object with the same values is found too, and must not stop a mapping that has always worked.
            *look_alikes = found;
            continue;
        }
        if prepare_retry(write, &reply, &mut reference_pauses).await {
            continue;
        }
        return match reply {
            Reply::Refused(failure, Refusal::Fault) => Ending::InDoubt(failure.and(&format!(
                "The API may have created the object despite the error: {ORPHAN_ADVICE}. Do not delete one that \
                 existed before: a duplicate may be the cause."
            ))),
            reply => {
                let guarded = exchange.pre_read().guarded(&reply.rejection());
                Ending::Plain(Ok(rejection::with_body_advice(write, reply, &guarded)))
            }
        };
    }
}

/// Pauses or simplifies the body if that may overcome the refusal in `reply`. Returns whether to send again.
async fn prepare_retry<'a>(
    write: Write<'a>,
    reply: &Reply,
    reference_pauses: &mut Option<Retries<'a>>,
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
        reference_pauses,
    )
    .await
    {
        return true;
    }
    // The write of a singleton sends back properties from its read. If the error names one, it is left out.
    if matches!(reply, Reply::Refused(_, Refusal::Other))
        && exchange
            .pre_read()
            .withhold_mentioned(rejection::omission(write, rejection))
    {
        exchange.adapt(Adaptation::DropNamedProperty);
        return true;
    }
    false
}
