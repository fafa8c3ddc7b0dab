//! Sends the create request. After a timeout or a 5xx, looks for the object that it may have created.

use super::ORPHAN_ADVICE;
use super::conflict::Before;
use crate::client::observe::Adaptation;
use crate::declaration::Operation;
use crate::exchange::{Exchange, Refusal, Reply, Retries};
use crate::failure::Failure;
use crate::resource::evidence::Likeness;
use crate::resource::update::Fallbacks;
use crate::resource::{RestResource, element::Intent, write::Write};
use crate::value::fill;
use crate::wire::request::Decision;
use tfsdk::Value;
use tfsdk_conventions::Template;

impl RestResource {
    /// Sends the create. That of a singleton keeps what the object has, as an update does.
    pub(super) async fn request_create(
        &self,
        exchange: &Exchange<'_>,
        create: &'static Operation,
        decision: &Decision,
        before: &Before,
    ) -> Result<Reply, Failure> {
        let plan = decision.content().plan;
        let write = Write::new(exchange, create, plan, decision);
        if *before != Before::Unknown || !self.always_exists() {
            return self.send_create(write, before).await;
        }
        // A singleton exists already, and others may have elements in it.
        let _turn = self.take_turn_for_update(exchange, plan).await?;
        Box::pin(self.read_singleton(write)).await?;
        let shared = Box::pin(self.with_foreign(write)).await.ok().flatten();
        Box::pin(self.build_on_singleton(write)).await;
        let with_foreign = write.with(shared.as_ref().unwrap_or(decision));
        let reply = Box::pin(self.send_create(with_foreign, before)).await?;
        if matches!(reply, Reply::Accepted(_)) {
            self.record_update(write);
        }
        Ok(reply)
    }

    /// Sends the request, again with a simpler body if the API rejects a part that the provider added.
    async fn send_create(&self, write: Write<'_>, before: &Before) -> Result<Reply, Failure> {
        let (exchange, create, decision) = (write.exchange, write.operation, write.decision);
        let plan = write.arguments;
        // The parent in the path may be new and not visible yet, so allow time for retries.
        if Template::new(create.path).has_parameters()
            && exchange.client.recent.has_any_within(self.lag(exchange))
        {
            exchange.set_patience(Some(self.patience_for_new(exchange)));
        }
        let mut fallbacks = Fallbacks::default();
        let (mut retries, mut checks) = (None, 0);
        let adding = exchange.adding();
        let sent = if self.always_exists() {
            write
        } else {
            Write {
                exchange: &adding,
                ..write
            }
        };
        let failure = loop {
            let reply = self.send_as(sent, Intent::Put).await;
            if let Ok(Reply::Refused(failure, _)) = &reply
                && exchange.pause_before_check(&mut checks).await
            {
                let orphans = Box::pin(self.orphans(exchange, plan, before)).await;
                if orphans.is_empty() {
                    continue;
                }
                return Err(self.with_import_advice(exchange, failure.clone(), &orphans));
            }
            if let Ok(reply @ (Reply::Gone(failure) | Reply::Refused(failure, _))) = &reply {
                let rejection = failure.rejection();
                if self
                    .awaits_reference(exchange, decision, (reply, rejection), &mut retries)
                    .await
                {
                    continue;
                }
                if matches!(reply, Reply::Refused(_, Refusal::Other))
                    && exchange.pre_read().withhold_mentioned(rejection)
                {
                    exchange.adapt(Adaptation::DropNamedProperty);
                    continue;
                }
                if self.simplify_body(write, (reply, rejection), &mut fallbacks) {
                    continue;
                }
            }
            match reply {
                Ok(Reply::Refused(failure, Refusal::Fault)) => {
                    break failure.and(&format!(
                        "The API may have created the object despite the error: {ORPHAN_ADVICE}."
                    ));
                }
                Err(failure) if failure.is_unanswered() => break failure,
                reply => {
                    exchange.set_patience(Some(self.lag(exchange)));
                    return reply;
                }
            }
        };
        Err(Box::pin(self.with_orphans(exchange, plan, before, failure)).await)
    }

    /// Reads a singleton before its first write, which must preserve the unconfigured values like any update.
    async fn read_singleton(&self, write: Write<'_>) -> Result<(), Failure> {
        match self.read_before_write(write).await {
            Err(failure)
                if failure.is_transient()
                    && self.is_unavailable(write.exchange, write.arguments).await =>
            {
                Err(failure)
            }
            // Before the first write, APIs fail this read with all kinds of statuses.
            Err(failure) if may_hide_object(&failure) => {
                write.exchange.concurrent_changes().mark_unread();
                Ok(())
            }
            _ => Ok(()),
        }
    }

    /// Adds the import IDs of the objects that the failed create may have left.
    async fn with_orphans(
        &self,
        exchange: &Exchange<'_>,
        plan: &Value,
        before: &Before,
        failure: Failure,
    ) -> Failure {
        if !self.is_keyed() || exchange.context.is_cancelled() {
            return failure;
        }
        // After a timeout, the API may still be creating the object.
        let can_look = self.collection().is_some() || self.missing_identity(plan).is_empty();
        let may_come = can_look && matches!(failure.status(), None | Some(504));
        let mut retries = Retries::new(exchange, None);
        loop {
            let found = self.orphans(exchange, plan, before).await;
            if !found.is_empty() {
                return self.with_import_advice(exchange, failure, &found);
            }
            if !may_come || !retries.pause().await {
                return failure;
            }
        }
    }

    async fn orphans(&self, exchange: &Exchange<'_>, plan: &Value, before: &Before) -> Vec<Value> {
        let mut found = self.objects_like(exchange, plan).await;
        found.retain(|object| self.may_be_orphan(exchange, plan, before, object));
        found
    }

    fn with_import_advice(
        &self,
        exchange: &Exchange<'_>,
        failure: Failure,
        orphans: &[Value],
    ) -> Failure {
        let count = match orphans.len() {
            1 => "an object".to_owned(),
            count => format!("{count} objects"),
        };
        failure.advise(&format!(
            "The API now has {count} with the configured values. Before you apply again, import the one that this \
             request created{}.", self.import_hint(exchange, orphans)))
    }

    async fn objects_like(&self, exchange: &Exchange<'_>, plan: &Value) -> Vec<Value> {
        if !self.missing_identity(plan).is_empty() {
            let fits = |likeness: Likeness| likeness.same > 0 && !likeness.is_another();
            return self.look_alikes(exchange, plan, fits).await;
        }
        let found = self.fetch_main(exchange, plan).await.ok().flatten();
        Vec::from_iter(found.map(|mut found| {
            fill(&mut found.value, &self.identity(), plan);
            found.value
        }))
    }
}

/// Whether a read has failed as it could for an object that has values: with 403 or 500, but not with 400 or `200 null`.
fn may_hide_object(failure: &Failure) -> bool {
    matches!(failure.status(), Some(401 | 403 | 500..)) && !failure.rejection().reports_absence()
}
