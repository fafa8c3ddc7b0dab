//! Sends a request until it succeeds, or `retry` and the `budget` allow no further attempt.

use super::budget::Budget;
use super::{Client, log, retry};
use crate::declaration::Method;
use crate::failure::Failure;
use crate::value::secrets::Secrets;
use crate::wire::request::Request;
use crate::wire::response::Response;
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
        let choice = self.choice(request)?;
        let _writing = (request.method != Method::Get).then(|| self.until_write.writing());
        let budget = Budget::of(self, context, request);
        let (mut doubtful, mut is_exhausted, mut late) = (false, false, None);
        let result = loop {
            if let Err(error) = budget.admit(context, secrets).await {
                break Err(error);
            }
            let mut result = self.send_signed(context, request, secrets, &choice).await;
            budget.record(&result);

            let (texts, call) = (&self.settings.retry_texts, || request.describe(secrets));
            let is_named = retry::matches_retry_text(texts, call, &result);
            let backoff = budget.backoff();
            let usual = retry::next(limits.retry, request, &result, backoff);
            let Some(next) = usual.or_else(|| is_named.then(|| retry::after(&result, backoff)))
            else {
                budget.conclude(&result);
                break result;
            };
            if !budget.has_retry() {
                is_exhausted = usual.is_some();
                break result;
            }
            let wait = match next.within(context.time_left(), limits) {
                Ok(wait) => wait,
                Err(explanation) => {
                    late = explanation;
                    break result;
                }
            };
            let attempts = budget.spend_retry();
            // The sender of an addition first reads whether it was applied.
            if request.is_checked
                && !is_named
                && let Ok(response @ Response { status: 500.., .. }) = &mut result
            {
                response.postponed = Some(wait);
                break result;
            }

            log(context, request, secrets).retry(attempts, wait);
            self.pause_for(context, wait).await;
            if context.is_cancelled() {
                break result;
            }
            if request.method != Method::Get {
                doubtful |= result
                    .as_ref()
                    .map_or_else(|error| !error.unsent, Response::may_have_happened);
                super::watch::before_repeat(doubtful).await;
            }
        };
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
}
