//! Polls the asynchronous operations that a response announces, until they end.

pub(crate) mod judge;
mod operation;
mod track;
pub(crate) mod undeclared;

pub(crate) use judge::at;
pub(crate) use operation::{STANDARD, addresses};
pub(crate) use track::track;

use crate::declaration::Wait;
use crate::exchange::Exchange;
use crate::failure::{Failure, RETRY, RUN_AGAIN};
use crate::schema::timeouts::LIMIT;
use crate::wire::response::Decoded;
use std::time::Duration;
use tfsdk::wait::{Poll, WaitError};
use tfsdk::{Context, Diagnostics};

/// Why waiting ended before that.
#[derive(Debug)]
pub(crate) enum WaitFailure {
    /// Terraform asked to stop.
    Stopped,
    /// Time ran out.
    Late(Failure),
    /// It has failed, says the API; with the object as it is now.
    Failed(Failure, Option<Box<Decoded>>),
    /// The API cannot be asked.
    Fault(Failure),
}

impl WaitFailure {
    /// Whether an operation failed because the name is taken.
    pub(crate) fn is_conflict(&self) -> bool {
        const PHRASES: [&str; 6] = [
            "already exist",
            "already_exist",
            "exists already",
            "taken",
            "duplicate",
            "conflict",
        ];
        let Self::Failed(failure, None) = self else {
            return false;
        };
        let text = failure.cause().to_lowercase();
        PHRASES.iter().any(|phrase| text.contains(phrase))
    }

    /// As an error of a step that cannot go on later.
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

type Asked<T> = Result<Poll<Result<Option<T>, WaitFailure>>, Diagnostics>;

pub(crate) fn pending<T>(exchange: &Exchange<'_>, state: String) -> Asked<T> {
    let state = exchange.shown_text(&state).to_string();
    Ok(match exchange.asked_pause() {
        Some(pause) => Poll::Later(state, pause),
        None => Poll::Pending(state),
    })
}

/// A temporary failure of a poll does not end the operation.
pub(crate) fn pending_or<T>(exchange: &Exchange<'_>, failure: Failure) -> Asked<T> {
    match failure.is_passing() {
        true => pending(exchange, format!("{UNREAD}: {}", failure.cause())),
        false => Ok(Poll::Done(Err(WaitFailure::Fault(failure)))),
    }
}

/// The operation's own limit ends the wait, so that the message can name what to set.
pub(crate) fn waiter(
    what: String,
    wait: &Wait,
    exchange: &Exchange<'_>,
    asked: Option<Duration>,
) -> tfsdk::wait::Wait {
    let longest = Duration::from_secs(7 * 24 * 60 * 60);
    let limit = exchange.context.time_left().map_or(LIMIT, |_| longest);
    let waiter = tfsdk::wait::Wait::new(what)
        .limit(limit)
        .delay(wait.delay.max(asked.unwrap_or_default()))
        .spread();
    match wait.every {
        Some(every) => waiter.pauses(every, every),
        None => waiter,
    }
}

pub(crate) const UNREAD: &str = "the status could not be read";

pub(crate) const FAILED: &str =
    "Correct the cause that the API reports, or ask the API's operator why the operation failed.";

pub(crate) fn outcome<T>(
    context: &Context,
    outcome: Result<Result<Option<T>, WaitFailure>, WaitError>,
) -> Result<Option<T>, WaitFailure> {
    match outcome {
        Ok(done) => done,
        Err(WaitError::Cancelled { .. }) if !context.is_overdue() => Err(WaitFailure::Stopped),
        // More time is not the likely remedy.
        Err(WaitError::TimedOut {
            what,
            limit,
            last: Some(last),
            ..
        }) if last.starts_with(UNREAD) => {
            let limit = tfsdk::custom::Duration::from(limit);
            let text = format!("The provider waited {limit} for {what}, and at the end {last}");
            Err(WaitFailure::Late(
                Failure::new(text).or_advise(RETRY).under("Timed out"),
            ))
        }
        Err(error) => {
            let messages = Diagnostics::from(error);
            let text = messages.iter().map(|message| message.detail.clone());
            let text = text.collect::<Vec<_>>().join(" ");
            Err(WaitFailure::Late(Failure::new(text).under("Timed out")))
        }
    }
}
