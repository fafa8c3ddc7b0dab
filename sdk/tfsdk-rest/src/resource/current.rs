//! Reads the object for an expression that names `$current`, before each attempt of a write.

use super::update::keeping::unread;
use super::{RestResource, write::Write};
use crate::exchange::Reply;
use crate::failure::Failure;
use crate::wire::request::Phase;
use tfsdk::value::json::Json;

impl RestResource {
    /// Sends the request as it is decided. An echo is built on top of `object`.
    pub(super) async fn send_onto(
        &self,
        write: Write<'_>,
        object: Option<&Json>,
    ) -> Result<Reply, Failure> {
        let (exchange, operation, decision) = (write.exchange, write.operation, write.decision);
        if exchange.needs_current(operation, decision) {
            let current = match Box::pin(self.read_current(write)).await? {
                Some(current) => current,
                None if decision.phase == Phase::Create => Json::Null,
                None => return Ok(Reply::Gone(Failure::new(MISSING))),
            };
            exchange.writes().current = Some(current);
        }
        (exchange.call_onto(operation, write.arguments, Some(decision), object)).await
    }

    /// The object before any hook or expression has changed it; `None` if it does not exist, or has no id yet.
    async fn read_current(&self, write: Write<'_>) -> Result<Option<Json>, Failure> {
        let exchange = write.exchange;
        if !self.missing_identity(write.arguments).is_empty() {
            return Ok(None);
        }
        exchange.writes().edits = self.recent_edits(write);
        let found = self.read_whole(exchange, write.arguments).await;
        let original = exchange.writes().original.take();
        Ok(found.map_err(unread)?.map(|(value, json)| {
            exchange.mask_secrets_of(&value);
            original.unwrap_or(json)
        }))
    }
}

const MISSING: &str = "The read before the request did not find the object.";
