//! Reads the object before an update where that is needed: to send back the properties that the update would erase, or
//! to notice changes that someone else has made since the plan. Most partial updates need no read.

use crate::convergence::Theirs;
use crate::declaration::{Attribute, Kind};
use crate::exchange::Exchange;
use crate::failure::Failure;
use crate::resource::{RestResource, write::Write};
use crate::value::{changed, is_empty_for, member};
use crate::wire::request::Decision;
use tfsdk::Value;

impl RestResource {
    /// Reads the object if the update could erase undocumented properties, or leaves a value to the server. Records
    /// what others have changed since the plan, so that their values are not later learned as the server's defaults.
    pub(super) async fn read_first(&self, write: Write<'_>) -> Result<(), Failure> {
        let (exchange, content) = (write.exchange, write.decision.content());
        let mut current = self.read_before_write(write).await?;
        let mut left_to_server = Vec::from_iter(self.declaration.attributes);
        left_to_server
            .retain(|attribute| leaves_to_server(attribute, [content.plan, content.prior], true));
        // A conditional update notices other changes by itself.
        if left_to_server.is_empty() || write.operation.if_match.is_some() {
            return Ok(());
        }
        if current.is_none() {
            // A failed read is ignored: the update may still succeed.
            let read = self.read_whole(exchange, write.arguments).await;
            current = read.ok().flatten().map(|(value, _)| value);
        }
        if let Some(current) = current {
            self.mark_contested(exchange, left_to_server, content.prior, current);
        }
        Ok(())
    }

    /// Records the unconfigured values that someone else has changed since the plan. `current` was read for `write`.
    pub(in crate::resource) fn note_changes_of_others(&self, write: Write<'_>, current: &Value) {
        let (exchange, decision) = (write.exchange, write.decision);
        let Some(prior) = exchange.concurrent_changes().take_unchecked_prior() else {
            return;
        };
        // After a write, the server itself may have changed them.
        if !exchange.ledger().entries().is_empty() {
            return;
        }
        let current = self.refreshed(&prior, current.clone());
        let objects = [decision.content().config, &prior];
        let is_ignored = |address: &str| decision.is_ignored(address);
        if let Some(theirs) =
            Theirs::find(self.declaration.attributes, objects, current, is_ignored)
        {
            exchange.concurrent_changes().record_unconfigured(theirs);
        }
    }

    /// The decision of `write` with those values in place of the planned ones.
    pub(in crate::resource) fn keeping_changes_of_others(&self, write: Write<'_>) -> Decision {
        let mut decision = write.decision.clone();
        if let Some(theirs) = write.exchange.concurrent_changes().unconfigured() {
            decision.keep_theirs(theirs);
        }
        decision
    }

    /// Records which of `attributes` someone else has changed since the plan.
    pub(in crate::resource) fn mark_contested(
        &self,
        exchange: &Exchange<'_>,
        attributes: impl IntoIterator<Item = &'static Attribute>,
        prior: &Value,
        current: Value,
    ) {
        let current = self.refreshed(prior, current);
        let contested = attributes.into_iter().filter(|attribute| {
            let [current, prior] = [&current, prior].map(|object| member(object, attribute.name));
            !is_empty_for(attribute, current) && changed(attribute, current, prior)
        });
        let names = contested.map(|attribute| attribute.name).collect();
        exchange
            .concurrent_changes()
            .record_contested(names, current);
    }
}

/// Whether the plan removes the value of `attribute` or of a member, or sets an object without all its members.
fn leaves_to_server(attribute: &Attribute, objects: [&Value; 2], has_existed: bool) -> bool {
    let [plan, prior] = objects.map(|object| member(object, attribute.name));
    attribute.is_argument()
        && attribute.returned
        && match (attribute.kind, plan) {
            (Kind::Object(members), Value::Object(_)) => members
                .iter()
                .any(|one| leaves_to_server(one, [plan, prior], !prior.is_null())),
            _ if attribute.is_form() => false,
            _ if !has_existed => plan.is_null() || plan.is_unknown(),
            _ => plan.is_null() && !prior.is_null(),
        }
}
