//! Polls tasks and objects until a write has ended.
//!
//! A *task* is work that the server finishes after its response. It has a URL, and is running, succeeded, failed or
//! unknown. Only the way in which it is found depends on the mapping.
//!
//! | Question | Module |
//! | --- | --- |
//! | Which tasks does a response name? | `find`, with `template` for a declared URL |
//! | What does a body say about the progress? | `verdict` |
//! | Is the response to a poll the task, or its result? | `response` |
//! | When do the polls of a task end? | `track` |
//! | Which mapping line would settle an unknown outcome? | `advice` |
//!
//! A task and an object's own status are read by one table, in `tfsdk_conventions::status`.

mod advice;
pub(crate) mod find;
mod response;
mod template;
mod track;
pub(crate) mod verdict;
#[cfg(test)]
mod verdict_tests;

pub(crate) use advice::{unfollowed, without_task};
pub(crate) use track::{Finished, Tracker};
pub(crate) use verdict::at;

use crate::declaration::Wait;
use crate::exchange::{Exchange, Shared};
use crate::failure::{Failure, RETRY, RUN_AGAIN};
use crate::schema::timeouts::LIMIT;
use crate::wire::response::Decoded;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;
use tfsdk::Diagnostics;
use tfsdk::wait::{Poll, WaitError};

pub(crate) const AFTER_FAILURE: &str =
    "Correct the cause that the API reports, or ask the API's operator why the operation failed.";

/// Why a wait ended without success.
#[derive(Debug)]
pub(crate) enum WaitFailure {
    /// Terraform asked to stop.
    Stopped,
    /// Time ran out.
    Late(Failure),
    /// The API reports a failure; with the object, if that reported it.
    Failed(Failure, Option<Box<Decoded>>),
    /// The status cannot be read.
    Fault(Failure),
}

impl WaitFailure {
    /// Converts to an error, for a step that a later run cannot resume.
    pub(crate) fn failure(self) -> Failure {
        match self {
            Self::Stopped => {
                Failure::new("Terraform was interrupted before the operation finished.")
                    .or_advise(RUN_AGAIN)
            }
            Self::Late(failure) | Self::Failed(failure, _) | Self::Fault(failure) => failure,
        }
    }
}

/// Configures the polling for `wait`. The RPC's timeout, if any, ends it, so that the message can name what to raise.
pub(crate) fn waiter(
    what: String,
    wait: &Wait,
    exchange: &Exchange<'_>,
    asked: Option<Duration>,
) -> tfsdk::wait::Wait {
    let longest = Duration::from_secs(7 * 24 * 60 * 60);
    let limit = exchange.context.time_left().map_or(LIMIT, |_| longest);
    let asked = within_time(exchange, asked);
    let waiter = tfsdk::wait::Wait::new(what)
        .limit(limit)
        .delay(wait.delay.max(asked.unwrap_or_default()))
        .spread();
    let first = exchange.client.first_pause() * 2;
    match wait.every {
        Some(every) => waiter.pauses(every, every),
        None => waiter.pauses(first, first * 15),
    }
}

/// The pause that the API has `asked` for, unless it would use up the remaining time.
fn within_time(exchange: &Exchange<'_>, asked: Option<Duration>) -> Option<Duration> {
    let left = exchange.context.time_left().unwrap_or(LIMIT);
    asked.filter(|asked| !asked.is_zero() && *asked < left)
}

/// The result of one poll.
pub(crate) enum Polled<T> {
    Done(T),
    /// With the status, for the message when time runs out, and the pause that the response asks for.
    Pending(String, Option<Duration>),
    /// The status cannot be read for the moment, and the operation goes on.
    Unreadable(Failure),
    Failed(WaitFailure),
}

impl<T> Polled<T> {
    /// The API reports a failure; with the `object`, if that has reported it.
    pub(crate) fn failed(failure: Failure, object: Option<Decoded>) -> Self {
        Self::Failed(WaitFailure::Failed(
            failure.or_advise(AFTER_FAILURE),
            object.map(Box::new),
        ))
    }
}

impl<T> From<Failure> for Polled<T> {
    fn from(failure: Failure) -> Self {
        match failure.is_transient() {
            true => Self::Unreadable(failure),
            false => Self::Failed(WaitFailure::Fault(failure)),
        }
    }
}

/// Polls until the operation is done, has failed, or time runs out.
pub(crate) async fn until<T, F: Future<Output = Polled<T>>>(
    exchange: &Exchange<'_>,
    waiter: tfsdk::wait::Wait,
    poll: impl Fn() -> F,
) -> Result<T, WaitFailure> {
    let is_unreadable = AtomicBool::new(false);
    let last_status = Shared::<String>::default();
    let ask = || async {
        let polled = poll().await;
        is_unreadable.store(matches!(polled, Polled::Unreadable(_)), Ordering::Relaxed);
        let (status, asked) = match polled {
            Polled::Done(result) => return Ok(Poll::Done(Ok(result))),
            Polled::Failed(failure) => return Ok(Poll::Done(Err(failure))),
            Polled::Pending(status, asked) => (status, asked),
            Polled::Unreadable(failure) => (
                format!("the status could not be read: {}", failure.cause()),
                failure.retry().asked_pause,
            ),
        };
        let status = exchange.shown_text(&status).to_string();
        // `Retry-After: 0` counts only while the status changes, so that the polls cannot flood the server.
        let is_new = std::mem::replace(&mut *last_status.lock(), status.clone()) != status;
        let at_once = asked.filter(|asked| asked.is_zero() && is_new);
        Ok::<_, Diagnostics>(match within_time(exchange, asked).or(at_once) {
            Some(pause) => Poll::Later(status, pause),
            None => Poll::Pending(status),
        })
    };
    let failure = match waiter.until(exchange.context, ask).await {
        Ok(result) => return result,
        Err(WaitError::Cancelled { .. }) if !exchange.context.is_overdue() => {
            return Err(WaitFailure::Stopped);
        }
        // More time is not the likely remedy.
        Err(WaitError::TimedOut {
            what,
            limit,
            last: Some(last),
            attribute,
        }) if is_unreadable.load(Ordering::Relaxed) => {
            let limit = tfsdk::custom::Duration::from(limit);
            let text = format!("The provider waited {limit} for {what}, and at the end {last}");
            let limit = attribute.map(|name| format!(" The limit is that of {name}."));
            Failure::new(text).or_advise(&format!("{RETRY}{}", limit.unwrap_or_default()))
        }
        Err(error) => {
            let messages = Diagnostics::from(error);
            let details = Vec::from_iter(messages.iter().map(|one| one.detail.as_str()));
            Failure::new(details.join(" "))
        }
    };
    let failure = match exchange.context.time_left() {
        Some(_) => failure,
        None => failure.for_maintainer(advice::WITHOUT_TIMEOUTS),
    };
    Err(WaitFailure::Late(failure.with_summary("Timed out")))
}
