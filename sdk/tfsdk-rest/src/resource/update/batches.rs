//! Splits an update whose document limits the properties of a request (`maxProperties`).

use crate::declaration::{Attribute, Body, Step};
use crate::exchange::Reply;
use crate::failure::Failure;
use crate::resource::RestResource;
use crate::resource::write::Write;
use crate::value::{member, put};
use crate::wire::request::{Content, Phase, carries, explicit_null, kind};
use tfsdk::Value;
use tfsdk_conventions::id;

impl RestResource {
    /// Sends an update in as many requests as it needs. Returns the first refusal, or else the last response.
    pub(in crate::resource) async fn send_update(
        &self,
        write: Write<'_>,
    ) -> Result<Reply, Failure> {
        let is_limited =
            || kind(write.operation) == Body::Changed && write.exchange.is_main(write.operation);
        match self.max_properties.filter(|_| is_limited()) {
            Some(limit) => Box::pin(self.send_batches(write, limit)).await,
            None => self.send_adapting(write).await,
        }
    }

    async fn send_batches(&self, write: Write<'_>, limit: usize) -> Result<Reply, Failure> {
        let (content, mut pending) = (write.content, self.changes_to_split(write));
        let size = limit.saturating_sub(write.operation.always.len()).max(1);
        let mut settled: Vec<(&str, Value)> = Vec::new();
        loop {
            // One variant replaces another in a single request.
            let variants = pending.iter().take_while(|one| one.is_form()).count();
            let batch = Vec::from_iter(pending.drain(..size.max(variants).min(pending.len())));
            let [config, plan, prior] =
                [content.config, content.plan, content.prior].map(|object| {
                    let mut object = object.clone();
                    let waiting = pending
                        .iter()
                        .map(|one| (one.name, member(content.prior, one.name).clone()));
                    waiting
                        .chain(settled.clone())
                        .for_each(|(name, value)| put(&mut object, name, value));
                    object
                });
            let part = Content {
                config: &config,
                ..content.changing(&plan, &prior)
            };
            let accepted = match self
                .send_adapting(Write {
                    content: part,
                    ..write
                })
                .await?
            {
                Reply::Accepted(accepted) if !pending.is_empty() => accepted,
                reply => return Ok(reply),
            };
            let waited =
                self.await_follow_up(write.exchange, Step::Update, &accepted, write.arguments);
            waited.await.map_err(|error| error.failure())?;
            settled.extend(batch.iter().map(|one| {
                let sent = Some(member(&plan, one.name))
                    .filter(|sent| sent.is_wholly_known() && **sent != explicit_null());
                (one.name, sent.cloned().unwrap_or_default())
            }));
        }
    }

    /// The changes that not every request has. A new key comes last, since the path has the old one.
    fn changes_to_split(&self, write: Write<'_>) -> Vec<&'static Attribute> {
        let (update, identity) = (write.operation, self.identity());
        let mut changes = Vec::from_iter(self.decision(write.content).changes());
        changes.retain(|one| {
            carries(update, one, Phase::Update) && !update.always.contains(&one.name)
        });
        changes.sort_by_key(|one| {
            (
                !one.is_form(),
                identity.contains(&one.name),
                id::is_name(one.name),
            )
        });
        changes
    }
}
