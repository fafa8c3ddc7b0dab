//! Sends one request for the object itself, records it in the ledger, and decides whether the same *way* (one body that
//! expresses the decision) needs another request. The loop in `attempts` calls it.
//!
//! | Response | Next step |
//! | --- | --- |
//! | A rejection of a reference to an object that this run has just created | Pause, and send again |
//! | A rejection that names a property to drop or to add | Send again with that change |
//! | Accepted, and `maxProperties` has left changes for another batch | Wait, and send that batch |
//! | Any other | Return it |

use super::attempts::Attempted;
use super::rejection;
use super::{Write, acceptance, batches, check, reported_error};
use crate::client::observe::Adaptation;
use crate::declaration::{Attribute, Step};
use crate::exchange::{Omission, PreRead, Reply, Retries};
use crate::failure::{Failure, Rejection};
use crate::resource::concurrency::{etag, shared_object};
use crate::resource::preserve::{read_first, unmanaged};
use crate::resource::update::patch_parents::Parents;
use crate::resource::waiting::{self, references};
use crate::wire::request::Decision;

/// What the next request of a write takes over from the earlier ones.
#[derive(Default)]
pub(super) struct Attempt<'a> {
    /// The unchanged arguments that a rejection has named, which a partial body then has.
    pub demanded: Vec<&'static str>,
    /// The changes that earlier `batches` have made.
    sent: Vec<&'static Attribute>,
    /// The objects that a JSON Patch must add around its values.
    pub parents: Parents,
    /// The unmanaged properties of the sub-object that a follow-up replaces, as `PUT /repos/1/protection` does.
    pub other_settings: PreRead,
    /// The pauses while the server does not know a new object that the request refers to.
    pub reference_pauses: Option<Retries<'a>>,
}

/// Sends one request in this `way`. If another must follow, `attempt` is changed to describe that.
pub(super) async fn attempt_object<'a>(
    way: Write<'a>,
    attempt: &mut Attempt<'a>,
) -> Result<Attempted, Failure> {
    let (resource, exchange, arguments) = (way.resource, way.exchange, way.arguments);
    let batch = batches::next(way, &attempt.sent);
    let has_more = !batch.later.is_empty();
    let decision = decision_for_request(way, attempt, &batch.later);
    let write = way.with(&decision);
    let reply = send_and_record(write, !attempt.demanded.is_empty(), has_more).await?;
    if reply.is_turned_away() {
        return Ok(Attempted::Final(reply));
    }

    let rejection = reply.rejection();
    // The server may not know yet of an object that this run has just created, and that the body refers to.
    let (rejected, pauses) = ((&reply, &rejection), &mut attempt.reference_pauses);
    if references::pause_for_reference(resource.declaration, exchange, &decision, rejected, pauses)
        .await
    {
        if read_first::replaces_values(write) && exchange.pre_read().latest().is_some() {
            Box::pin(read_first::read_again(write)).await?;
        }
        return Ok(Attempted::Again);
    }
    if let Some(adaptation) = adapt_to_named_properties(write, &reply, &rejection, attempt).await {
        exchange.adapt(adaptation);
        return Ok(Attempted::Again);
    }
    let Reply::Accepted(accepted) = &reply else {
        return Ok(Attempted::Final(reply));
    };

    if !has_more {
        return Ok(Attempted::Final(reply));
    }
    // This batch is accepted. The next one is sent once the server has finished it.
    let waited = waiting::await_follow_up(resource, exchange, Step::Update, accepted, arguments);
    waited.await.map_err(|error| error.failure())?;
    attempt.sent.extend(batch.now);
    attempt.parents = Parents::default();
    attempt.reference_pauses = None;
    Ok(Attempted::Again)
}

/// `None` unless `reply` is a rejection that names a property to drop or to add.
async fn adapt_to_named_properties(
    write: Write<'_>,
    reply: &Reply,
    rejection: &Rejection,
    attempt: &mut Attempt<'_>,
) -> Option<Adaptation> {
    let omission = Omission::after(rejection, write.exchange);
    if is_invalid_request(reply) && attempt.other_settings.withhold_mentioned(omission) {
        return Some(Adaptation::DropNamedProperty);
    }
    rejection::follow_rejection(write, reply, rejection, &mut attempt.demanded).await
}

/// The decision of `way` with the additions of `attempt`, without masks, and without the changes of other batches.
fn decision_for_request(way: Write<'_>, attempt: &Attempt<'_>, later: &[&Attribute]) -> Decision {
    let mut decision = way.decision.only(&attempt.sent, later);
    decision.omit_masks(way.decision.content().config);
    decision.add_parents(&attempt.parents.missing);
    // The body has these properties beside its attributes.
    decision.beside = attempt.other_settings.kept().to_vec();
    for name in &attempt.demanded {
        decision.resend(name);
    }
    decision
}

/// Sends the request with its ETag, treats an error in a 200 as a refusal, and records the result.
async fn send_and_record(
    write: Write<'_>,
    has_additions: bool,
    has_more: bool,
) -> Result<Reply, Failure> {
    let exchange = write.exchange;
    // The read before the update was made for its first body. A further request, or one with more arguments, may replace
    // other unmanaged properties.
    let may_need_new_read = exchange.ledger().has_accepted(write.operation) || has_additions;
    if may_need_new_read && !exchange.pre_read().is_current() {
        Box::pin(unmanaged::read_before_write(write)).await?;
    }
    let reply = match etag::send_write(write).await {
        Ok(reply) => Ok(Box::pin(reported_error::unless_refused(write, reply)).await),
        failure => failure,
    };
    if matches!(reply, Ok(Reply::Accepted(_))) {
        shared_object::record_update(write);
        check::note_unset(write);
    }
    acceptance::record_write(write, &reply, has_more);
    reply
}

fn is_invalid_request(reply: &Reply) -> bool {
    matches!(reply, Reply::Refused(failure, _) if failure.is_invalid_request())
}
