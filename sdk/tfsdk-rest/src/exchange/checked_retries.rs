//! Lets the sender of a request that adds something decide on its retries. A gateway may return 503 after the API has
//! applied the request, so the sender first reads whether the addition exists.

use super::Exchange;
use crate::declaration::{Method, Operation};
use crate::failure::Failure;
use crate::wire::request::Request;

impl Exchange<'_> {
    /// A copy whose writes add something.
    pub(crate) fn adding(&self) -> Box<Self> {
        Box::new(Self {
            is_adding: true,
            ..self.clone()
        })
    }

    /// Keeps the client from repeating `request`, a write, unless a second attempt would add nothing.
    pub(super) fn check_retries_of(&self, operation: &Operation, request: &mut Request) {
        let is_idempotent = !matches!(operation.method, Method::Post | Method::Patch)
            || !operation.idempotency_key.is_empty();
        if self.is_adding && !is_idempotent {
            (request.repeatable, request.is_checked) = (false, true);
        }
    }

    /// Pauses if the write that has ended in `failure` may be repeated unless a read shows it.
    pub(crate) async fn pause_before_check(&self, failure: &Failure) -> bool {
        let Some(pause) = failure.retry().postponed else {
            return false;
        };
        self.client.pause_for(self.context, pause).await;
        !self.context.is_cancelled()
    }
}
