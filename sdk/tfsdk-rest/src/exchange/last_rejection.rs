//! Reads the [`Rejection`] of each error response. The response's [`Failure`] carries it, and the exchange keeps the last.

use super::{Accepted, Exchange};
use crate::failure::{Failure, Rejection};
use crate::value::secrets::Shown;
use crate::wire::response::Response;
use std::sync::Arc;

impl Exchange<'_> {
    /// The rejection of the last error response to any request, also to a read. It is for a caller that reports an
    /// earlier failure than the last. Others use [`Failure::rejection`].
    pub(crate) fn last_rejection(&self) -> Arc<Rejection> {
        self.last_rejection.lock().clone()
    }

    /// The failure for a successful response to a write that reports an error.
    pub(crate) fn refusal_in_success(&self, accepted: &Accepted) -> Failure {
        let message = self
            .explanation(&accepted.response)
            .map_or_else(String::new, |message| format!(": {message}"));
        Failure::new(format!(
            "{} returned {} with an error{message}.",
            accepted.call,
            accepted.response.status_text()
        ))
        .with_rejection(self.note_rejection(&accepted.response))
        .or_advise("Resolve the cause that the API reports, then apply again.")
    }

    pub(super) fn note_rejection(&self, response: &Response) -> Arc<Rejection> {
        let rejection = Arc::new(Rejection::new(
            self.message(response).as_ref().map_or("", Shown::as_str),
            self.explanation(response)
                .as_ref()
                .map_or("", Shown::as_str),
        ));
        *self.last_rejection.lock() = Arc::clone(&rejection);
        rejection
    }
}
