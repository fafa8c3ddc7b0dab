//! Builds and sends a request of an update, the main one or a follow-up. Its body is the plan, with values that clear the removed arguments,
//! and with the unconfigured values that the server had filled in.

use crate::convergence::plan::echo_versions;
use crate::convergence::removal::{self, Removal};
use crate::convergence::{Followers, Memory, restore_filled};
use crate::declaration::{Body, Operation};
use crate::exchange::{Accepted, Refusal, Reply};
use crate::failure::Failure;
use crate::resource::{RestResource, write::Write};
use crate::value::{member, put};
use crate::wire::request::{Content, kind};
use std::sync::Arc;
use tfsdk::Value;

impl RestResource {
    pub(super) fn followers<'a>(&self, memory: &'a Memory, content: Content<'a>) -> Followers<'a> {
        let objects = [content.config, content.prior];
        Followers::of(self.declaration.attributes, memory, objects)
    }

    pub(super) fn removal<'a>(
        &self,
        update: &'a Operation,
        memory: &'a Memory,
        prior: &'a Value,
    ) -> Removal<'a> {
        Removal {
            attributes: self.declaration.attributes,
            update,
            memory,
            prior,
        }
    }

    /// Sends the main request, after reading the object if that is needed.
    pub(super) async fn request_update(&self, write: Write<'_>) -> Result<Accepted, Failure> {
        if let Some(memory) = self
            .followers(&self.memory(), write.content)
            .without_outdated_defaults()
        {
            self.private.get().memory = memory.into();
        }
        Box::pin(self.read_first(write)).await?;
        match self.send_planned(write).await? {
            Reply::Gone(failure) => {
                Err(failure
                    .advise("The object no longer exists. Plan and apply again to recreate it."))
            }
            reply => reply
                .accepted_write()
                .map_err(|failure| self.with_variant_advice(write, failure)),
        }
    }

    /// Sends a request. If the server rejects the way in which it clears values, tries the others.
    pub(in crate::resource) async fn send_planned(
        &self,
        write: Write<'_>,
    ) -> Result<Reply, Failure> {
        let (update, content) = (write.operation, write.content);
        let (attributes, memory) = (self.declaration.attributes, self.memory());
        let [mut plan, mut prior] = [content.plan, content.prior].map(|object| {
            let mut object = object.clone();
            restore_filled(attributes, &memory, content.prior, &mut object);
            object
        });
        echo_versions(attributes, content.prior, &mut plan);
        let followers = self.followers(&memory, content);
        if memory.blanks_omitted() && write.exchange.is_main(update) {
            for name in self.attributes_to_resend(content.config, &plan, true) {
                if member(&plan, name) == member(&prior, name) {
                    put(&mut prior, name, Value::Null);
                }
            }
        }
        let removal = self.removal(update, &memory, content.prior);
        let first = [removal.first(&plan), prior.clone()];
        let mut others: Vec<_> = removal
            .after_rejection(&plan)
            .into_iter()
            .map(|plan| [plan, prior.clone()])
            .collect();
        let without_zeros =
            removal::without_echoed_zeros(attributes, [content.config, &prior], &first[0]);
        if without_zeros != first && kind(update) == Body::Full {
            others.push(without_zeros);
        }
        if followers.names().next().is_some() {
            // The server may require the slug.
            let mut with_slugs = first.clone();
            followers.send_back(&mut with_slugs[0]);
            others.extend(Some(with_slugs).filter(|attempt| *attempt != first));
        }
        // Another attempt must change this request, and not another of the same update.
        others.retain(|[plan, _]| {
            self.in_body(update)
                .any(|one| member(plan, one.name) != member(&first[0], one.name))
        });
        others.insert(0, first);
        let attempts = others.iter().map(|[new, old]| write.changing(new, old));
        let attempts = Vec::from_iter(attempts);
        let send = || self.first_accepted(&attempts);
        let mut reply = send().await;
        while reply
            .as_ref()
            .is_ok_and(|reply| self.simplify_body(attempts[0], reply))
        {
            reply = send().await;
        }
        if reply.as_ref().map_or_else(Failure::is_unanswered, |reply| {
            matches!(reply, Reply::Refused(_, Refusal::Fault))
        }) {
            Arc::make_mut(&mut self.private.get().memory).mark_missed_write();
            write.exchange.writes().unanswered = self.sent_by(update, content);
        }
        reply
    }

    /// The first response that is no rejection, or else the rejection of the first attempt.
    pub(super) async fn first_accepted(&self, attempts: &[Write<'_>]) -> Result<Reply, Failure> {
        let first = self.send_update(attempts[0]).await?;
        if matches!(first, Reply::Refused(_, Refusal::Other)) {
            for write in &attempts[1..] {
                match self.send_update(*write).await? {
                    Reply::Refused(_, Refusal::Other) => {}
                    reply => return Ok(reply),
                }
            }
        }
        Ok(first)
    }
}
