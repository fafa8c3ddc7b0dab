//! The loop that sends every update-like request: the main one, a follow-up, a repair, or the request for a member.
//!
//! A write has one or more *ways* (bodies) to be sent, which [`send_attempts`] tries in turn. A `rejection` gives the
//! next attempt, and each attempt that the server has accepted or may have applied goes into the ledger.

use super::rejection::{self, Fallbacks};
use super::{Write, acceptance, follow_ups, reported_error};
use crate::client::observe::Adaptation;
use crate::declaration::{Attribute, Body, Step};
use crate::exchange::ledger::Outcome;
use crate::exchange::{PreRead, Refusal, Reply, Retries};
use crate::failure::Failure;
use crate::resource::concurrency::{etag, shared_object};
use crate::resource::members::{MemberWrite, attempt};
use crate::resource::preserve::{sub_objects, unmanaged};
use crate::resource::update::decide::{self, Way};
use crate::resource::update::patch_parents::{self, Parents};
use crate::resource::waiting::references;
use crate::wire;
use crate::wire::request::{Decision, Phase, carries, kind};
use std::sync::Arc;
use tfsdk_conventions::id;

/// The next request for one write.
#[derive(Default)]
struct Attempt<'a> {
    /// The index of the way in which it is sent.
    way: usize,
    /// The rejection of the first way, which is reported if all fail.
    first_rejection: Option<Reply>,
    fallbacks: Fallbacks,
    /// The changes that earlier requests have made, if the document limits the properties of one (`maxProperties`).
    sent: Vec<&'static Attribute>,
    /// What a JSON Patch needs around its values.
    parents: Parents,
    /// The other settings of the sub-object that it replaces.
    beside: PreRead,
    /// The pauses for a new object that the write refers to.
    pauses: Option<Retries<'a>>,
}

impl Attempt<'_> {
    fn choose(&mut self, way: usize) {
        self.way = way;
        self.pauses = None;
    }
}

/// What a write is for. That decides how one attempt is sent, and what happens when the server has rejected every way.
pub(crate) enum Target<'t, 'm> {
    /// A planned request. At last, all ways are tried again with the plainest body, which may lose the values of others.
    Planned,
    /// A repair or a reset, which is not worth such a loss.
    Correction,
    Member(&'t mut MemberWrite<'m>),
}

/// Sends the main request or a follow-up one, in any way that the server accepts.
pub(crate) async fn send_planned(write: Write<'_>) -> Result<Reply, Failure> {
    let ways = decide::ways_to_send(write);
    let reply = send_attempts(write, &ways, Target::Planned).await;
    if Outcome::of(write.exchange, &reply) == Some(Outcome::Doubtful) {
        Arc::make_mut(&mut write.resource.private.get().memory).mark_missed_write();
    }
    reply
}

/// Sends the update by which a destroy resets values, with all others if the server would reset those too.
pub(crate) async fn send_reset(write: Write<'_>) -> Result<Reply, Failure> {
    let (content, mut way) = (
        write.decision.content(),
        Way::new(write.decision.clone(), []),
    );
    if write.resource.memory().blanks_omitted() && kind(write.operation) == Body::Changed {
        for name in decide::attributes_to_resend(write.resource.declaration, content, true) {
            if write.decision.is_ignored(name) {
                way.decision.resend(name);
            }
        }
        way.adaptations.push(Adaptation::RepeatUnchanged);
    }
    let ways = [way];
    send_attempts(write, &ways, Target::Correction).await
}

/// Tries the `ways` to send `write` in turn. Returns the first response that is no rejection, or else the rejection
/// of the first way.
pub(crate) async fn send_attempts<'a>(
    write: Write<'a>,
    ways: &'a [Way],
    mut target: Target<'_, '_>,
) -> Result<Reply, Failure> {
    let mut attempt = Attempt::default();
    if !matches!(target, Target::Member(_)) {
        attempt.fallbacks = Fallbacks::as_accepted(write);
        attempt.beside = Box::pin(sub_objects::settings_beside(write)).await?;
        attempt.parents =
            Box::pin(patch_parents::find_parents(write.with(&ways[0].decision))).await?;
    }
    loop {
        for adaptation in &ways[attempt.way].adaptations {
            write.exchange.adapt(*adaptation);
        }
        let way = write.with(&ways[attempt.way].decision);
        let reply = match &mut target {
            Target::Member(member) => Box::pin(attempt::attempt_member(way, member)).await?,
            _ => attempt_object(way, &mut attempt).await?,
        };
        let Some(reply) = reply else {
            continue;
        };
        let last = match reply {
            _ if attempt.way + 1 == ways.len() && attempt.parents.assume_missing(&reply) => {
                write.exchange.adapt(Adaptation::AddParent);
                attempt.choose(0);
                continue;
            }
            Reply::Refused(_, Refusal::Other) if attempt.way + 1 < ways.len() => {
                attempt.first_rejection.get_or_insert(reply);
                attempt.choose(attempt.way + 1);
                continue;
            }
            Reply::Refused(_, Refusal::Other) => attempt.first_rejection.take().unwrap_or(reply),
            reply => reply,
        };
        let first = write.with(&ways[0].decision);
        let rejection = write.exchange.last_rejection();
        let is_invalid =
            matches!(&last, Reply::Refused(failure, _) if failure.is_invalid_request());
        let is_simplified = match &mut target {
            _ if is_invalid && attempt.beside.withhold_all() => {
                write.exchange.adapt(Adaptation::DropUnmanaged);
                true
            }
            Target::Planned => {
                rejection::simplify_body(first, (&last, &rejection), &mut attempt.fallbacks)
            }
            Target::Correction => false,
            Target::Member(member) => member.simplify_body(write.exchange, &last),
        };
        if !is_simplified {
            return Ok(last);
        }
        attempt.first_rejection = None;
        attempt.choose(0);
    }
}

/// Sends one request for the object itself. `None` if `way` needs another, which `attempt` then describes.
async fn attempt_object<'a>(
    way: Write<'a>,
    attempt: &mut Attempt<'a>,
) -> Result<Option<Reply>, Failure> {
    let (batch, later) = next_batch(way, &attempt.sent);
    let decision = decision_of(way, attempt, &later);
    let write = way.with(&decision);
    let reply = send_attempt(write, attempt.fallbacks, !later.is_empty()).await?;
    let rejection = way.exchange.last_rejection();
    let rejected = (&reply, &*rejection);
    if references::awaits_reference(
        way.resource.declaration,
        way.exchange,
        &decision,
        rejected,
        &mut attempt.pauses,
    )
    .await
    {
        return Ok(None);
    }
    match &reply {
        Reply::Accepted(_) => {
            Box::pin(sub_objects::note_lost_beside(write, &mut attempt.beside)).await
        }
        Reply::Refused(failure, _)
            if failure.is_invalid_request() && attempt.beside.withhold_mentioned(&rejection) =>
        {
            write.exchange.adapt(Adaptation::DropNamedProperty);
            return Ok(None);
        }
        _ => {}
    }
    if let Some(adaptation) =
        rejection::follow_rejection(write, rejected, &mut attempt.fallbacks).await
    {
        write.exchange.adapt(adaptation);
        return Ok(None);
    }
    match reply {
        Reply::Accepted(accepted) if !later.is_empty() => {
            let (exchange, known) = (write.exchange, write.arguments);
            let waited =
                follow_ups::await_follow_up(way.resource, exchange, Step::Update, &accepted, known);
            waited.await.map_err(|error| error.failure())?;
            attempt.sent.extend(batch);
            attempt.parents = Parents::default();
            attempt.pauses = None;
            Ok(None)
        }
        reply => Ok(Some(reply)),
    }
}

/// The decision for one request: without masks, and without the changes that are left for `later`.
fn decision_of(way: Write<'_>, attempt: &Attempt<'_>, later: &[&Attribute]) -> Decision {
    let config = way.decision.content().config;
    let mut decision = way.decision.only(&attempt.sent, later);
    decision.omit_masks(config);
    decision.add_parents(&attempt.parents.missing);
    decision.beside = attempt.beside.kept().to_vec();
    if attempt.fallbacks.sends_all {
        for attribute in rejection::left_unsent(way.with(&decision)) {
            decision.resend(attribute.name);
        }
    }
    decision
}

/// Sends one request, and adds it to the ledger unless it has certainly changed nothing.
async fn send_attempt(
    write: Write<'_>,
    fallbacks: Fallbacks,
    has_more: bool,
) -> Result<Reply, Failure> {
    let exchange = write.exchange;
    // A repeated request may replace more than the first.
    let is_repeated = exchange.ledger().has_accepted(write.operation);
    if (is_repeated || fallbacks.sends_all) && !exchange.pre_read().is_current() {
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

/// Splits the changes that were not `sent` yet into those of the next request and the later ones, if the document
/// limits the properties of a request. A new key comes last, since the path has the old one.
fn next_batch(
    write: Write<'_>,
    sent: &[&Attribute],
) -> (Vec<&'static Attribute>, Vec<&'static Attribute>) {
    let update = write.operation;
    let is_limited = kind(update) == Body::Changed && write.exchange.is_main(update);
    let (Some(limit), true) = (write.resource.options.max_properties, is_limited) else {
        return Default::default();
    };
    let mut changes = Vec::from_iter(write.decision.changes().filter(|one| {
        carries(update, one, Phase::Update)
            && !update.always.contains(&one.name)
            && sent.iter().all(|other| other.name != one.name)
    }));
    let identity = wire::identity(write.resource.declaration);
    changes.sort_by_key(|one| {
        let is_key = identity.contains(&one.name);
        (!one.is_form(), is_key, id::is_name(one.name))
    });
    // One variant replaces another in a single request.
    let variants = changes.iter().take_while(|one| one.is_form()).count();
    let size = limit
        .saturating_sub(update.always.len())
        .max(variants)
        .max(1);
    let later = changes.split_off(size.min(changes.len()));
    (changes, later)
}
