//! The loop that sends every update-like request (the main one, a follow-up, a repair, or the request for a member) until
//! the server accepts it, or no other body is left. `object_attempt` and `members::attempt` send the single requests.
//!
//! A *way* is one body that expresses the decision. A later request has no more secrets and no fewer values than the first,
//! except for a property that the server has named.
//!
//! ```text
//! {"note": null, "created": 1}  400 "created is read-only"  1. the same way, without the named property (`rejection`)
//! {"note": null}                400 "invalid"               2. the next of the `ways`
//! {"note": ""}                  200
//! ```

use super::delayed::Restarts;
use super::object_attempt::{Attempt, attempt_object};
use super::rejection;
use super::ways::{self, Way};
use super::{Write, acceptance};
use crate::client::observe::Adaptation;
use crate::declaration::Body;
use crate::exchange::ledger::Outcome;
use crate::exchange::{Guarded, Refusal, Reply};
use crate::failure::{Failure, Rejection};
use crate::resource::members::MemberWrite;
use crate::resource::members::attempt::attempt_member;
use crate::resource::preserve::repeat::{self, Unreturned};
use crate::resource::preserve::{read_first, sub_objects};
use crate::resource::update::patch_parents;
use crate::wire::request::kind;
use std::sync::Arc;

/// What a write is for, which decides how one attempt is sent.
pub(crate) enum Target<'t, 'm> {
    Planned,
    /// A repair, or the reset of values by a destroy.
    Correction,
    /// The request for one element of a collection under `members`, which builds and sends its own attempts.
    Member(&'t mut MemberWrite<'m>),
}

/// The result of one request.
pub(crate) enum Attempted {
    /// The server's last word on this way.
    Final(Reply),
    /// The same way needs another request: a retry, or the next batch.
    Again,
}

/// Sends the main request or a follow-up, in any way that the server accepts.
pub(crate) async fn send_planned(write: Write<'_>) -> Result<Reply, Failure> {
    let ways = ways::ways_to_send(write);
    let reply = send_attempts(write, &ways, Target::Planned).await;
    // After a 5xx or no response, the server may have stored values that no comparison has seen. The memory records
    // that, so that the next comparison does not trust the state.
    if Outcome::of(&reply) == Some(Outcome::Doubtful) {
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
            if decision.is_ignored(name) && !repeat::is_kept_if_omitted(write.resource, name) {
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
    if let Target::Member(_) = target {
        return try_ways(write, ways, &mut target).await;
    }
    let mut restarts = Restarts::of(write);
    let result = loop {
        match try_ways(write, ways, &mut target).await {
            Err(failure) if restarts.allow(&failure).await => {}
            result => break result,
        }
        if let Err(failure) = Box::pin(read_first::read_again(write)).await {
            break Err(failure);
        }
    };
    let is_recorded = Outcome::of(&result).is_some();
    if is_recorded || !restarts.is_doubtful {
        return result;
    }
    let result = restarts.conclude(result);
    acceptance::record_write(write, &result, false);
    result
}

async fn try_ways<'a>(
    write: Write<'a>,
    ways: &'a [Way],
    target: &mut Target<'_, '_>,
) -> Result<Reply, Failure> {
    let in_first_way = write.with(&ways[0].decision);
    let mut attempt = Attempt::default();
    // The request for a member keeps its own state in `MemberWrite`.
    if !matches!(target, Target::Member(_)) {
        attempt.demanded = rejection::demanded_earlier(write);
        attempt.other_settings = Box::pin(sub_objects::read_other_settings(write)).await?;
        attempt.parents = Box::pin(patch_parents::find_parents(in_first_way)).await?;
    }
    let (mut way_index, mut first_rejection) = (0, None);
    loop {
        let mut reply = send_way(write, &ways[way_index], target, &mut attempt).await?;
        let is_last_way = way_index + 1 == ways.len();
        // A JSON Patch may have failed in every way because an object around its value does not exist.
        if is_last_way && attempt.parents.assume_missing(&reply) {
            write.exchange.adapt(Adaptation::AddParent);
            way_index = 0;
            continue;
        }

        // Another way cannot mend a conflict, a 5xx or a rate limit, so only other rejections move on to it.
        if matches!(reply, Reply::Refused(_, Refusal::Other)) && !reply.is_turned_away() {
            if !is_last_way {
                first_rejection.get_or_insert(reply);
                way_index += 1;
                continue;
            }
            reply = first_rejection.take().unwrap_or(reply);
        }
        let guarded = guarded(write, target, &attempt, &reply.rejection());
        return Ok(rejection::with_body_advice(in_first_way, reply, &guarded));
    }
}

/// The unmanaged properties that the requests for `target` have kept to the end.
fn guarded(
    write: Write<'_>,
    target: &Target<'_, '_>,
    attempt: &Attempt<'_>,
    rejection: &Rejection,
) -> Guarded {
    match target {
        Target::Member(member) => member.unmanaged.guarded(rejection),
        Target::Planned if write.is_main() => write.exchange.pre_read().guarded(rejection),
        Target::Planned | Target::Correction => attempt.other_settings.guarded(rejection),
    }
}

/// Sends requests in one `way`, until one gets a final reply.
async fn send_way<'a>(
    write: Write<'a>,
    way: &'a Way,
    target: &mut Target<'_, '_>,
    attempt: &mut Attempt<'a>,
) -> Result<Reply, Failure> {
    let write = write.with(&way.decision);
    attempt.reference_pauses = None;
    loop {
        for adaptation in &way.adaptations {
            write.exchange.adapt(*adaptation);
        }
        let attempted = match target {
            Target::Member(member) => Box::pin(attempt_member(write, member)).await?,
            Target::Planned | Target::Correction => attempt_object(write, attempt).await?,
        };
        if let Attempted::Final(reply) = attempted {
            return Ok(reply);
        }
    }
}
