//! Sends one attempt of an update. With a [`Body::Echo`], that is a read-modify-write: the body is the object as the
//! API returns it, with the planned changes applied.

use super::keeping::unread;
use crate::declaration::{Body, Kind, Operation};
use crate::exchange::{Accepted, Exchange, Reply};
use crate::failure::Failure;
use crate::resource::element::Intent;
use crate::resource::etag::explain_version_conflict;
use crate::resource::{RestResource, write::Write};
use crate::value::{at, changed, pointer};
use crate::wire::request::{Decision, Effect, Masks, address, kind};
use crate::wire::response;
use tfsdk::Value;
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
                let mut decision = self.keeping_changes_of_others(write);
                self.narrow_json_patch(write, &mut decision).await;
                let reply = self.send_onto(write.with(&decision), None).await?;
                return Ok(explain_version_conflict(reply, update));
            }
        };
        let attributes = self.declaration.attributes;
        let mut retries = self.read_retries(exchange);
        let mut current = loop {
            let accepted = match exchange.call(read, arguments, None).await? {
                gone @ Reply::Gone(_) => return Ok(gone),
                reply => reply.accepted().map_err(unread)?,
            };
            let current = self.object_to_echo(exchange, read, &accepted)?;
            let stored = response::decode(attributes, &current, "").value;
            if !self
                .awaits_newer_read(exchange, &stored, &mut retries)
                .await
            {
                break current;
            }
        };
        exchange.catch_up(&self.recent_edits(write), &mut current);
        exchange.note_json_before_write(&current)?;
        let current = exchange.writable(&current)?;
        let current = &self.without_secrets_of_elements(write, current);
        let stored = response::decode(attributes, current, "").value;
        exchange.mask_secrets_of(&stored);
        self.note_changes_of_others(write, &stored);
        let decision = self.decision_for_echo(write);
        let masks = Masks::of(attributes, decision.content(), &stored);
        let mut echoed = self.unmasked(exchange, &masks, current);
        for list in self.lists_in_update() {
            if let Some(elements) = self.list_to_send_back(exchange, &decision, &list, current) {
                echoed.insert(&pointer::of_attribute(list.attribute), elements);
            }
        }
        let reply = self.send_onto(write.with(&decision), Some(&echoed)).await?;
        Ok(explain_version_conflict(reply, update))
    }

    fn object_to_echo(
        &self,
        exchange: &Exchange<'_>,
        read: &'static Operation,
        accepted: &Accepted,
    ) -> Result<Json, Failure> {
        let json = exchange.json(read, accepted, self.declaration.attributes)?;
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
        Ok(current.clone())
    }

    /// The decision for a body that starts from the last read. It sets the configured values in which that read differs,
    /// because reads lag.
    pub(in crate::resource) fn decision_for_echo(&self, write: Write<'_>) -> Decision {
        let mut decision = self.keeping_changes_of_others(write);
        let state = write.exchange.concurrent_changes().prior().clone();
        let read = write.exchange.pre_read().latest();
        let (Some(read), false) = (read, state.is_null()) else {
            return decision;
        };
        let current = self.refreshed(&state, read.value.clone());
        let (config, identity) = (decision.content().config, self.identity());
        let mut outdated = Vec::new();
        decision.walk(&mut |attribute, chain, step| {
            if matches!(attribute.kind, Kind::Object(_)) {
                return true;
            }
            let address = address(chain);
            let is_own = !at(config, &address).is_null()
                && !decision.is_ignored(&address)
                && !identity.contains(&address.as_str())
                && !self.is_shared(chain[0])
                && !self.has_members(chain[0]);
            let differs = |known| changed(attribute, known, at(&current, &address));
            if is_own
                && step.effect(attribute) == Effect::Keep
                && differs(step.wanted)
                && differs(at(&state, &address))
            {
                outdated.push(address);
            }
            false
        });
        for address in &outdated {
            decision.assume(address, Value::Null);
        }
        decision
    }
}
