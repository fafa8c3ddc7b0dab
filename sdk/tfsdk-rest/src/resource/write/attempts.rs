//! The loop that sends every update-like request (the main one, a follow-up, a repair, or the request for a member) until
//! the server accepts it, or no other body is left. Each accepted or doubtful request goes into the ledger.
//!
//! A *way* is one body that expresses the decision. The *plainest* body has all arguments and no unmanaged property.
//!
//! ```text
//! {"note": null, "created": 1}  400 "created is read-only"  1. the same way, without the named property (`rejection`)
//! {"note": null}                400 "invalid"               2. the next of the `ways`
//! {"note": ""}                  400 "invalid"               3. all ways again, with the plainest body
//! {"note": null, "name": "a"}   200
//! ```

use super::rejection::{self, Fallbacks};
use super::ways::{self, Way};
use super::{Write, acceptance, batches, follow_ups, reported_error};
use crate::client::observe::Adaptation;
use crate::declaration::{Attribute, Body, Step};
use crate::exchange::ledger::Outcome;
use crate::exchange::{PreRead, Refusal, Reply, Retries};
use crate::failure::{Failure, Rejection};
use crate::resource::concurrency::{etag, shared_object};
use crate::resource::members::{MemberWrite, attempt};
use crate::resource::preserve::repeat::{self, Unreturned};
use crate::resource::preserve::{sub_objects, unmanaged};
use crate::resource::update::patch_parents::{self, Parents};
use crate::resource::waiting::references;
use crate::wire::request::{Decision, kind};
use std::sync::Arc;

/// What a write is for. That decides how one attempt is sent, and what happens when the server has rejected every way.
pub(crate) enum Target<'t, 'm> {
    /// A planned request. As a last resort, all ways are tried again with the plainest body, which may erase unmanaged
    /// properties.
    Planned,
    /// A repair, or the reset of values by a destroy. Neither is worth erasing unmanaged properties.
    Correction,
    /// The request for one element of a collection under `members`, which builds and sends its own attempts.
    Member(&'t mut MemberWrite<'m>),
}

/// What the next request of a write takes over from the earlier ones.
#[derive(Default)]
struct Attempt<'a> {
    way_index: usize,
    /// The rejection of the first way, which is reported if all fail.
    first_rejection: Option<Reply>,
    fallbacks: Fallbacks,
    /// The changes that earlier `batches` have made.
    sent: Vec<&'static Attribute>,
    /// The objects that a JSON Patch must add around its values.
    parents: Parents,
    /// The unmanaged properties of the sub-object that a follow-up replaces, as `PUT /repos/1/protection` does.
    other_settings: PreRead,
    /// The pauses while the server does not know a new object that the request refers to.
    reference_pauses: Option<Retries<'a>>,
}

impl Attempt<'_> {
    fn switch_to_way(&mut self, index: usize) {
        self.way_index = index;
        self.reference_pauses = None;
    }
}

/// Sends the main request or a follow-up, in any way that the server accepts.
pub(crate) async fn send_planned(write: Write<'_>) -> Result<Reply, Failure> {
    let ways = ways::ways_to_send(write);
    let reply = send_attempts(write, &ways, Target::Planned).await;
    // After a 5xx or no response, the server may have stored values that no comparison has seen. The memory records
    // that, so that the next comparison does not trust the state.
    if Outcome::of(write.exchange, &reply) == Some(Outcome::Doubtful) {
        Arc::make_mut(&mut write.resource.private.get().memory).mark_missed_write();
    }
    reply
}

/// Sends the update by which a destroy resets some values (`on_destroy: {reset: …}`). The decision marks all other
/// arguments as ignored. They are repeated if the server is known to reset what a partial body omits.
pub(crate) async fn send_reset(write: Write<'_>) -> Result<Reply, Failure> {
    let (declaration, decision) = (write.resource.declaration, write.decision);
    let mut way = Way::new(decision.clone(), []);
    if write.resource.memory().blanks_omitted() && kind(write.operation) == Body::Changed {
        for name in
            repeat::arguments_with_values(declaration, decision.content(), Unreturned::Include)
        {
            if decision.is_ignored(name) {
                way.decision.resend(name);
            }
        }
        way.adaptations.push(Adaptation::RepeatUnchanged);
    }
    send_attempts(write, &[way], Target::Correction).await
}

/// Tries the `ways` to send `write` in turn. Returns the first response that is no rejection, or else the rejection
/// of the first way.
pub(crate) async fn send_attempts<'a>(
    write: Write<'a>,
    ways: &'a [Way],
    mut target: Target<'_, '_>,
) -> Result<Reply, Failure> {
    let in_first_way = write.with(&ways[0].decision);
    let mut attempt = Attempt::default();
    if !matches!(target, Target::Member(_)) {
        attempt.fallbacks = Fallbacks::as_accepted(write);
        attempt.other_settings = Box::pin(sub_objects::read_other_settings(write)).await?;
        attempt.parents = Box::pin(patch_parents::find_parents(in_first_way)).await?;
    }
    loop {
        let way = &ways[attempt.way_index];
        for adaptation in &way.adaptations {
            write.exchange.adapt(*adaptation);
        }
        let in_this_way = write.with(&way.decision);
        let last_reply_to_way = match &mut target {
            Target::Member(member) => {
                Box::pin(attempt::attempt_member(in_this_way, member)).await?
            }
            _ => attempt_object(in_this_way, &mut attempt).await?,
        };
        // Without a reply, the same way needs another request: a retry, or the next batch.
        let Some(mut reply) = last_reply_to_way else {
            continue;
        };

        let is_last_way = attempt.way_index + 1 == ways.len();
        // A JSON Patch may have failed in every way because an object around its value does not exist.
        if is_last_way && attempt.parents.assume_missing(&reply) {
            write.exchange.adapt(Adaptation::AddParent);
            attempt.switch_to_way(0);
            continue;
        }
        // Another way cannot mend a conflict or a 5xx, so only other rejections move on to it.
        if matches!(reply, Reply::Refused(_, Refusal::Other)) {
            if !is_last_way {
                attempt.first_rejection.get_or_insert(reply);
                attempt.switch_to_way(attempt.way_index + 1);
                continue;
            }
            reply = attempt.first_rejection.take().unwrap_or(reply);
        }
        if !simplify_body(in_first_way, &reply, &mut target, &mut attempt) {
            return Ok(reply);
        }
        attempt.first_rejection = None;
        attempt.switch_to_way(0);
    }
}

/// Returns whether `reply` is a rejection, and a plainer body is left with which to try all ways again.
fn simplify_body(
    write: Write<'_>,
    reply: &Reply,
    target: &mut Target<'_, '_>,
    attempt: &mut Attempt<'_>,
) -> bool {
    let rejection = write.exchange.last_rejection();
    if is_invalid_request(reply) && attempt.other_settings.withhold_all() {
        write.exchange.adapt(Adaptation::DropUnmanaged);
        return true;
    }
    match target {
        Target::Planned => {
            rejection::simplify_body(write, (reply, &rejection), &mut attempt.fallbacks)
        }
        Target::Correction => false,
        Target::Member(member) => member.simplify_body(write.exchange, reply),
    }
}

/// Sends one request for the object itself, and returns the final reply to this `way`. Returns `None` if the way needs
/// another request, and changes `attempt` to describe that.
async fn attempt_object<'a>(
    way: Write<'a>,
    attempt: &mut Attempt<'a>,
) -> Result<Option<Reply>, Failure> {
    let (resource, exchange, arguments) = (way.resource, way.exchange, way.arguments);
    let batch = batches::next(way, &attempt.sent);
    let has_more = !batch.later.is_empty();
    let decision = decision_for_request(way, attempt, &batch.later);
    let write = way.with(&decision);
    let reply = send_and_record(write, attempt.fallbacks, has_more).await?;

    let rejection = exchange.last_rejection();
    // The server may not know yet of an object that this run has just created, and that the body refers to.
    let (rejected, pauses) = ((&reply, &*rejection), &mut attempt.reference_pauses);
    if references::pause_for_reference(resource.declaration, exchange, &decision, rejected, pauses)
        .await
    {
        return Ok(None);
    }
    if let Some(adaptation) = adapt_to_named_properties(write, &reply, &rejection, attempt).await {
        exchange.adapt(adaptation);
        return Ok(None);
    }
    let Reply::Accepted(accepted) = &reply else {
        return Ok(Some(reply));
    };
    Box::pin(sub_objects::note_lost_settings(
        write,
        &mut attempt.other_settings,
    ))
    .await;
    if !has_more {
        return Ok(Some(reply));
    }
    // This batch is accepted. The next one is sent once the server has finished it.
    let waited = follow_ups::await_follow_up(resource, exchange, Step::Update, accepted, arguments);
    waited.await.map_err(|error| error.failure())?;
    attempt.sent.extend(batch.now);
    attempt.parents = Parents::default();
    attempt.reference_pauses = None;
    Ok(None)
}

/// `None` unless `reply` is a rejection that names a property to drop or to add.
async fn adapt_to_named_properties(
    write: Write<'_>,
    reply: &Reply,
    rejection: &Rejection,
    attempt: &mut Attempt<'_>,
) -> Option<Adaptation> {
    if is_invalid_request(reply) && attempt.other_settings.withhold_mentioned(rejection) {
        return Some(Adaptation::DropNamedProperty);
    }
    rejection::follow_rejection(write, reply, rejection, &mut attempt.fallbacks).await
}

/// The decision of `way` with the additions of `attempt`, without masks, and without the changes of other batches.
fn decision_for_request(way: Write<'_>, attempt: &Attempt<'_>, later: &[&Attribute]) -> Decision {
    let mut decision = way.decision.only(&attempt.sent, later);
    decision.omit_masks(way.decision.content().config);
    decision.add_parents(&attempt.parents.missing);
    decision.beside = attempt.other_settings.kept().to_vec();
    if attempt.fallbacks.sends_all_arguments {
        for attribute in rejection::omitted_arguments(way.with(&decision)) {
            decision.resend(attribute.name);
        }
    }
    decision
}

/// Sends the request with its ETag, treats an error in a 200 as a refusal, and records the result.
async fn send_and_record(
    write: Write<'_>,
    fallbacks: Fallbacks,
    has_more: bool,
) -> Result<Reply, Failure> {
    let exchange = write.exchange;
    // The read before the update was made for its first body. A further request, or one with all arguments, may replace
    // other unmanaged properties.
    let may_need_new_read =
        exchange.ledger().has_accepted(write.operation) || fallbacks.sends_all_arguments;
    if may_need_new_read && !exchange.pre_read().is_current() {
        Box::pin(unmanaged::read_before_write(write)).await?;
    }
    let reply = match etag::send_write(write).await {
        Ok(reply) => Ok(Box::pin(reported_error::unless_refused(write, reply)).await),
        failure => failure,
    };
    if matches!(reply, Ok(Reply::Accepted(_))) {
        shared_object::record_update(write);
    }
    acceptance::record_write(write, &reply, has_more);
    reply
}

fn is_invalid_request(reply: &Reply) -> bool {
    matches!(reply, Reply::Refused(failure, _) if failure.is_invalid_request())
}
