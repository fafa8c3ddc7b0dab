//! Decides whether a failed request is retried, and how long to pause first.

use super::SendError;
use super::limits::{Limits, RetryPolicy};
use crate::declaration::Method;
use crate::value::secrets::{Secrets, Shown};
use crate::wire::request::Request;
use crate::wire::response::{Response, says_gone};
use ring::rand::{SecureRandom, SystemRandom};
use std::time::Duration;

/// The pause before the next retry.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Next {
    /// This backoff, with jitter.
    After(Duration),
    /// As the server says, and a little longer, so that requests that were rejected together do not return together.
    Asked(Duration),
    /// Until a rate limit resets. If that is too far away, backing off may still succeed: a token
    /// bucket reports when it is full, not when it has the next token.
    Reset { reset: Duration, backoff: Duration },
}

/// The pause before a retry; `None` if `result` is final.
///
/// Only idempotent requests are retried. A `PATCH` counts as one, unless it adds something. A `POST` without an
/// idempotency key may have created an object, so it is retried only if no connection was made or the response says that
/// it was not processed.
pub(super) fn next(
    retry: RetryPolicy,
    request: &Request,
    result: &Result<Response, SendError>,
    pause: Duration,
) -> Option<Next> {
    let repeatable = request.repeatable;
    match result {
        Ok(response) if says_gone(request.gone, response) && response.status == 500 => None,
        Ok(response) if response.status == 500 && retry.has_default_codes => {
            (repeatable && request.method != Method::Patch).then(|| after(result, pause))
        }
        Ok(response) => {
            let is_limited = response.is_rate_limited();
            let is_listed =
                retry.codes.contains(&response.status) || is_limited && retry.codes.contains(&429);
            let turned_away = is_limited
                || response.status == 408
                || response.status == 503 && response.retry_after.is_some();
            let is_checked_patch = request.is_checked && request.method == Method::Patch;
            (is_listed && (turned_away || repeatable || is_checked_patch))
                .then(|| after(result, pause))
        }
        Err(error) => {
            let transient = (repeatable || error.unsent) && error.transient;
            transient.then_some(Next::After(pause))
        }
    }
}

/// The pause that the response asks for, or else `pause`.
pub(super) fn after(result: &Result<Response, SendError>, pause: Duration) -> Next {
    let response = result.as_ref().ok();
    let asked = response.and_then(Response::asked_pause);
    let asked = asked.filter(|asked| !asked.is_zero());
    match (asked, response.and_then(Response::reset)) {
        (Some(asked), _) => Next::Asked(asked),
        (None, Some(reset)) => Next::Reset {
            reset,
            backoff: pause,
        },
        (None, None) => Next::After(pause),
    }
}

/// Whether an error response contains one of `texts`, the user's `retry_on_errors`. A text with the status code is also
/// matched against the provider's own message, `GET /pets returned 500 …`, which starts with `call`.
pub(super) fn matches_retry_text(
    texts: &[String],
    call: impl FnOnce() -> String,
    result: &Result<Response, SendError>,
) -> bool {
    let error = result.as_ref().ok().filter(|one| one.status >= 400);
    let Some(response) = error.filter(|_| !texts.is_empty()) else {
        return false;
    };
    // JSON may escape characters that the user has read in the message.
    let message = response.explanation(&Secrets::default());
    let body = String::from_utf8_lossy(&response.body);
    let message = message.as_ref().map_or("", Shown::as_str);
    let report = format!("{} returned {}: {message}", call(), response.status_text());
    let [message, body, report] = [message, &body, &report].map(str::to_lowercase);
    texts.iter().any(|text| {
        let has_status = text.contains(&response.status.to_string());
        message.contains(text)
            || body.contains(text)
            || has_status && report.contains(text.trim_end_matches('.'))
    })
}

impl Next {
    /// The pause, if it fits into the time `left`.
    ///
    /// # Errors
    /// A message if the server asks for a longer pause; `None` if there is simply no time left.
    pub(super) fn within(
        self,
        left: Option<Duration>,
        limits: &Limits,
    ) -> Result<Duration, Option<String>> {
        match (self, left) {
            // The backoff is added because servers round the reset time down.
            (Self::Reset { reset, backoff }, left) => {
                let backoff = Self::After(backoff).within(left, limits)?;
                let wait = Self::Asked(reset.saturating_add(backoff)).within(left, limits);
                Ok(wait.unwrap_or(backoff))
            }
            (Self::After(pause), left) => {
                let pause = jittered(pause.min(limits.longest_pause));
                let fits = left.is_none_or(|left| pause < left);
                fits.then_some(pause).ok_or(None)
            }
            (Self::Asked(pause), Some(left)) if pause >= left => Err(Some(format!(
                "The API asks to wait {} s before retrying, but only {} s remain until the \
                 operation times out. Run Terraform again later, or increase the timeout.",
                pause.as_secs(),
                left.as_secs()
            ))),
            (Self::Asked(pause), None) if pause > limits.longest_asked => Err(Some(format!(
                "The API asks to wait {} s before retrying, but the provider waits {} s at most. \
                 Run Terraform again later.",
                pause.as_secs(),
                limits.longest_asked.as_secs()
            ))),
            (Self::Asked(pause), _) => Ok(pause.saturating_add(jittered(limits.pause))),
        }
    }
}

/// A random pause between half and all of `pause`, so that requests that were rejected together do not return together.
fn jittered(pause: Duration) -> Duration {
    let mut byte = [u8::MAX];
    // Without random numbers, the whole pause applies.
    let _ = SystemRandom::new().fill(&mut byte);
    pause.mul_f64(0.5 + f64::from(byte[0]) / 510.0)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::failure::Failure;
    use crate::wire::response::rate_limit::retry_after;
    use std::time::SystemTime;

    const PAUSE: Duration = Duration::from_millis(5);

    /// A `GET`, or else a `POST`.
    fn request(repeatable: bool) -> Request {
        Request {
            method: if repeatable {
                Method::Get
            } else {
                Method::Post
            },
            repeatable,
            ..crate::client::tests::look("/x")
        }
    }

    fn answered(status: u16, retry_after: Option<&str>) -> Result<Response, SendError> {
        Ok(Response {
            status,
            retry_after: retry_after.map(str::to_owned),
            ..Response::default()
        })
    }

    #[test]
    fn only_repeatable_requests_are_repeated() {
        let failed = answered(503, None);
        for repeatable in [true, false] {
            let waits =
                next(RetryPolicy::default(), &request(repeatable), &failed, PAUSE).is_some();
            assert_eq!(waits, repeatable);
        }
    }

    #[test]
    fn what_was_turned_away_is_sent_again() {
        let wait = |status, asked| {
            next(
                RetryPolicy::default(),
                &request(false),
                &answered(status, asked),
                PAUSE,
            )
        };
        assert_eq!(wait(429, None), Some(Next::After(PAUSE)));
        assert_eq!(
            wait(503, Some("2")),
            Some(Next::Asked(Duration::from_secs(2)))
        );
        assert_eq!(wait(503, None), None);
        assert_eq!(wait(504, Some("2")), None);
    }

    #[test]
    fn only_passing_troubles_are_worth_it() {
        for (status, repeated) in [
            (429, true),
            (502, true),
            (504, true),
            (500, true),
            (501, false),
            (404, false),
            (200, false),
        ] {
            let waits = next(
                RetryPolicy::default(),
                &request(true),
                &answered(status, None),
                PAUSE,
            )
            .is_some();
            assert_eq!(waits, repeated, "{status}");
        }
        let broken = Err(SendError::transient(Failure::new("")));
        assert_eq!(
            next(RetryPolicy::default(), &request(true), &broken, PAUSE),
            Some(Next::After(PAUSE))
        );
        let post = |result: &_| next(RetryPolicy::default(), &request(false), result, PAUSE);
        assert_eq!(post(&broken), None);
        let unsent = Err(SendError {
            unsent: true,
            ..SendError::transient(Failure::new(""))
        });
        assert_eq!(
            post(&unsent),
            Some(Next::After(PAUSE)),
            "it has not arrived"
        );
        let hopeless = Err(SendError::permanent(Failure::new("")));
        assert_eq!(
            next(RetryPolicy::default(), &request(true), &hopeless, PAUSE),
            None
        );
    }

    #[test]
    fn the_server_may_name_the_wait() {
        let wait = |text| {
            next(
                RetryPolicy::default(),
                &request(true),
                &answered(429, Some(text)),
                PAUSE,
            )
        };
        assert_eq!(wait("7"), Some(Next::Asked(Duration::from_secs(7))));
        assert_eq!(wait("nonsense"), Some(Next::After(PAUSE)));
        let now = SystemTime::UNIX_EPOCH + Duration::from_secs(784_111_770);
        assert_eq!(
            retry_after("Sun, 06 Nov 1994 08:49:37 GMT", now),
            Some(Duration::from_secs(7))
        );
        let past = wait("Sun, 06 Nov 1994 08:49:37 GMT");
        assert_eq!(past, Some(Next::After(PAUSE)));
    }

    #[test]
    fn a_reset_is_waited_for_unless_it_is_too_far_away() {
        for (reset, expected) in [(30, 30), (3_600, 0)] {
            let mut limited = answered(429, None).unwrap();
            limited.headers.insert("ratelimit-reset", reset.into());
            let next = next(RetryPolicy::default(), &request(false), &Ok(limited), PAUSE).unwrap();
            assert_eq!(
                next.within(None, &Limits::default()).unwrap().as_secs(),
                expected
            );
        }
    }

    #[test]
    fn pauses_differ_and_end_before_the_operation() {
        let limits = Limits::default();
        let second = Duration::from_secs(1);
        let pauses: std::collections::BTreeSet<_> = (0..64)
            .map(|_| Next::After(second).within(None, &limits).unwrap())
            .collect();
        assert!(pauses.len() > 1);
        assert!(
            pauses
                .iter()
                .all(|pause| (second / 2..=second).contains(pause))
        );
        let long = Next::After(second * 1_000).within(None, &limits).unwrap();
        assert!(long <= limits.longest_pause);
        assert_eq!(
            Next::After(second).within(Some(second / 4), &limits),
            Err(None)
        );
    }

    #[test]
    fn what_a_server_asks_for_is_kept_or_refused() {
        let limits = Limits::default();
        let asked = |seconds, left: Option<u64>| {
            let left = left.map(Duration::from_secs);
            let found = Next::Asked(Duration::from_secs(seconds)).within(left, &limits);
            found
                .map(|pause| pause.as_secs())
                .map_err(Option::unwrap_or_default)
        };
        assert_eq!(asked(90, None), Ok(90));
        assert_eq!(asked(900, Some(1_000)), Ok(900));
        let error = asked(900, Some(60)).unwrap_err();
        assert!(
            error.contains("wait 900 s") && error.contains("only 60 s"),
            "{error}"
        );
        let error = asked(900, None).unwrap_err();
        assert!(error.contains("waits 300 s at most"), "{error}");
    }
}
