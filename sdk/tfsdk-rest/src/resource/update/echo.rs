//! Sends one attempt of an update. With a [`Body::Echo`], that is a read-modify-write: the body is the object as the
//! API returns it, with the planned changes applied.

use super::keeping::unread;
use crate::declaration::Body;
use crate::exchange::Reply;
use crate::failure::Failure;
use crate::resource::element::Intent;
use crate::resource::etag::explain_version_conflict;
use crate::resource::{RestResource, write::Write};
use crate::wire::request::{Masks, kind};
use crate::wire::response;
use tfsdk::value::json::Json;

impl RestResource {
    /// Sends the update, after reading the values that it must send back unchanged.
    pub(in crate::resource) async fn send_update_once(
        &self,
        write: Write<'_>,
    ) -> Result<Reply, Failure> {
        let (exchange, update, arguments) = (write.exchange, write.operation, write.arguments);
        // Keep the ETag from the plan: this read may find a newer version, on which the body is not based.
        let planned = self.private.etag();
        let completed = self.with_foreign(write).await;
        if planned.is_some() {
            self.private.get().etag = planned;
        }
        let completed = completed?;
        let write = write.with(completed.as_ref().unwrap_or(write.decision));
        if self.declaration.binding.element.is_some() {
            return self.send_as(write, Intent::Put).await;
        }
        let read = match (kind(update), &self.declaration.binding.read) {
            (Body::Echo, Some(read)) => read,
            _ => {
                let decision = self.keeping_changes_of_others(write);
                let reply = self.send_onto(write.with(&decision), None).await?;
                return Ok(explain_version_conflict(reply, update));
            }
        };
        let accepted = match exchange.call(read, arguments, None).await? {
            gone @ Reply::Gone(_) => return Ok(gone),
            reply => reply.accepted().map_err(unread)?,
        };
        let attributes = self.declaration.attributes;
        let json = exchange.json(read, &accepted, attributes)?;
        let current = json
            .as_ref()
            .and_then(|json| response::unwrap(json, read.unwraps));
        let Some(current @ Json::Object(_)) = current else {
            return Err(Failure::new(format!(
                "{} returned no object, and the provider needs the current object to build the \
                 update. Nothing was changed. Report this to the provider's maintainer.",
                accepted.call
            )));
        };
        let mut current = current.clone();
        exchange.catch_up(&self.recent_edits(write), &mut current);
        exchange.note_json_before_write(&current)?;
        let current = exchange.writable(&current)?;
        let current = &self.without_secrets_of_elements(write, current);
        let stored = response::decode(attributes, current, "").value;
        exchange.mask_secrets_of(&stored);
        self.note_changes_of_others(write, &stored);
        let decision = self.keeping_changes_of_others(write);
        let masks = Masks::of(attributes, decision.content(), &stored);
        let current = self.unmasked(exchange, &masks, current);
        let reply = self
            .send_onto(write.with(&decision), Some(&current))
            .await?;
        Ok(explain_version_conflict(reply, update))
    }
}
