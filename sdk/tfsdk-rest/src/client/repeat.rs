//! Sends a request until it succeeds, or `retry` allows no further attempt.

use super::{Client, SendError, log, retry};
use crate::declaration::Method;
use crate::failure::Failure;
use crate::value::secrets::Secrets;
use crate::wire::request::Request;
use crate::wire::response::Response;
use std::sync::atomic::Ordering;
use tfsdk::Context;

impl Client {
    /// Sends `request`, retries it where that is safe, and returns the response whatever its status.
    pub(crate) async fn send_with_retries(
        &self,
        context: &Context,
        request: &Request,
        secrets: &Secrets,
    ) -> Result<Response, Failure> {
        let limits = &self.settings.limits;
        let mut pause = limits.pause;
        let choice = self.choice(request)?;
        let _writing = (request.method != Method::Get).then(|| self.until_write.writing());
        let mut doubtful = false;
        let mut repetition = 0;
        let mut successes = self.successes.load(Ordering::Relaxed);
        let (result, late) = loop {
            let result = self.send_signed(context, request, secrets, &choice).await;
            if self.lost_to_others(&result, &mut successes) {
                (repetition, pause) = (0, limits.pause);
            }
            let next = retry::next(limits.retry, request, &result, repetition, pause);
            let is_named = || {
                let (texts, call) = (&self.settings.retry_texts, || request.describe(secrets));
                repetition < limits.retry.most && retry::matches_retry_text(texts, call, &result)
            };
            let is_checked = request.is_checked && !is_named();
            let next = next.or_else(|| is_named().then(|| retry::after(&result, pause)));
            let wait = match next.map(|next| next.within(context.time_left(), limits)) {
                Some(Ok(wait)) => wait,
                beyond => break (result, beyond.and_then(Result::err).flatten()),
            };
            if is_checked && let Ok(response @ Response { status: 500.., .. }) = result {
                break (
                    Ok(Response {
                        postponed: Some(wait),
                        ..response
                    }),
                    None,
                );
            }
            repetition += 1;
            log(context, request, secrets).retry(repetition, wait);
            self.pause_for(context, wait).await;
            if context.is_cancelled() {
                break (result, None);
            }
            doubtful |= request.method != Method::Get
                && result
                    .as_ref()
                    .map_or_else(|error| !error.unsent, Response::may_have_happened);
            pause = pause.saturating_mul(2);
            if request.method != Method::Get {
                super::watch::before_repeat(doubtful).await;
            }
        };
        let would_go_on = retry::next(limits.retry, request, &result, 0, pause).is_some();
        let is_exhausted = would_go_on && repetition >= limits.retry.most;
        let error = match result {
            Ok(response) => {
                return Ok(Response {
                    doubtful,
                    late,
                    is_exhausted,
                    ..response
                });
            }
            Err(error) => error,
        };
        let follows_doubtful = doubtful && error.unsent;
        let mut failure = error.into_failure();
        if is_exhausted {
            failure = self.after_last_retry(failure);
        }
        Err(if follows_doubtful {
            failure.after_doubtful_attempt()
        } else {
            failure
        })
    }

    /// Whether this request was rate-limited while others succeeded, judged by `successes`, which it updates. The run
    /// is then making progress, and must not fail because one request keeps losing the race.
    fn lost_to_others(&self, result: &Result<Response, SendError>, successes: &mut u64) -> bool {
        let Ok(response) = result else { return false };
        let now = self
            .successes
            .fetch_add(response.is_success().into(), Ordering::Relaxed);
        std::mem::replace(successes, now) != now && response.is_rate_limited()
    }
}
