//! Repeats a write that gets a 404 because its object or parent is too new.

use super::{Exchange, Reply, Retries};
use crate::client::watch;
use crate::declaration::{Method, Operation};
use crate::failure::Failure;
use crate::wire::request::Request;
use std::time::Duration;

impl Exchange<'_> {
    /// Sets for how long each further write is repeated after a 404.
    pub(crate) fn set_patience(&self, patience: Option<Duration>) {
        *self.patience.lock() = patience;
    }

    pub(crate) fn patience(&self) -> Option<Duration> {
        *self.patience.lock()
    }

    /// Sends a request. A write that gets a 404 has changed nothing, and is repeated while the patience lasts.
    pub(super) async fn send_retrying_not_found(
        &self,
        operation: &Operation,
        request: Request,
    ) -> Result<Reply, Failure> {
        let mut reads = self.object.iter().flat_map(|(binding, _)| &binding.read);
        let is_write = !matches!(operation.method, Method::Get | Method::Delete)
            && !reads.any(|read| std::ptr::eq(read, operation));
        let patience = self.patience();
        if !is_write || patience.is_none() {
            return self.send_conditional(operation, request).await;
        }
        let mut retries = Retries::new(self, patience);
        loop {
            match self.send_conditional(operation, request.clone()).await? {
                Reply::Gone(failure) if !failure.retry().is_doubtful && retries.pause().await => {
                    watch::before_repeat(false).await
                }
                reply => return Ok(reply),
            }
        }
    }
}
