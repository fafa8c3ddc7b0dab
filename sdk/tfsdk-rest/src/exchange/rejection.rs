//! Gives the [`Failure`] of an error response what the next attempt depends on: its [`Rejection`] and its [`Retry`].

use super::{Accepted, Exchange};
use crate::failure::{Failure, Rejection, Retry};
use crate::value::secrets::Shown;
use crate::wire::response::Response;
use std::sync::Arc;

impl Exchange<'_> {
    /// The failure for a successful response to a write that reports an error.
    pub(crate) fn refusal_in_success(&self, accepted: &Accepted) -> Failure {
        let message = self
            .explanation(&accepted.response)
            .map_or_else(String::new, |message| format!(": {message}"));
        let failure = Failure::new(format!(
            "{} returned {} with an error{message}.",
            accepted.call,
            accepted.response.status_text()
        ))
        .introduced_by("The API reported an error.");
        self.with_facts_of(&accepted.response, failure)
            .or_advise("Resolve the cause that the API reports, then apply again.")
    }

    pub(super) fn with_facts_of(&self, response: &Response, failure: Failure) -> Failure {
        let [message, explanation] = [self.message(response), self.explanation(response)];
        let rejection = Rejection::new(
            message.as_ref().map_or("", Shown::as_str),
            explanation.as_ref().map_or("", Shown::as_str),
        );
        let retry = Retry {
            is_doubtful: response.doubtful,
            postponed: response.postponed,
            asked_pause: response.asked_pause(),
        };
        failure
            .with_rejection(Arc::new(rejection))
            .with_retry(retry)
    }
}
