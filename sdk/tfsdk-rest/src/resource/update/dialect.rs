//! Adapts the body of an update after the server has rejected it: drops the unmanaged properties that were sent back,
//! or adds the unchanged arguments that a partial body lacks.

use crate::convergence::drop_masks;
use crate::declaration::{Attribute, Body, Operation, Wire};
use crate::exchange::{Exchange, Refusal, Reply};
use crate::failure::Failure;
use crate::resource::{RestResource, write::Write};
use crate::value::{is_zero, member, pointer, put};
use crate::wire::request::kept::{Kept, Reason};
use crate::wire::request::{Content, Phase, carries, kind};
use tfsdk::Value;

impl RestResource {
    /// Sends an update, and again if the rejection names a property that can be dropped or added.
    pub(super) async fn send_adapting(&self, write: Write<'_>) -> Result<Reply, Failure> {
        let (exchange, update, content) = (write.exchange, write.operation, write.content);
        let attributes = self.declaration.attributes;
        let [mut plan, mut prior] = [content.plan.clone(), content.prior.clone()];
        for object in [&mut plan, &mut prior] {
            drop_masks(attributes, content.config, object);
        }
        let (original, mut retries) = (write, None);
        loop {
            if exchange.writes().sends_all {
                for attribute in self.unsent(update, content.changing(&plan, content.prior)) {
                    put(&mut prior, attribute.name, Value::Null);
                }
            }
            let write = write.changing(&plan, &prior);
            let reply = self.send_write(write).await?;
            match &reply {
                _ if self.awaits_reference(original, &reply, &mut retries).await => continue,
                Reply::Accepted(_) => {
                    let sent = self.sent_by(update, write.content);
                    let write = (update, Phase::Update, sent);
                    exchange.writes().accepted.push(write);
                }
                Reply::Refused(failure, Refusal::Other)
                    if self.adapt_to_rejection(write, failure) =>
                {
                    continue;
                }
                Reply::Refused(failure, Refusal::Other)
                    if failure.is_invalid_request()
                        && Box::pin(self.keep_demanded(write)).await =>
                {
                    continue;
                }
                Reply::Refused(_, Refusal::Conflict) if exchange.writes().withhold_named() => {
                    continue;
                }
                _ => {}
            }
            return Ok(reply);
        }
    }

    /// Drops or adds the properties that the rejection names. Returns whether to send the update again.
    fn adapt_to_rejection(&self, write: Write<'_>, failure: &Failure) -> bool {
        let (exchange, update) = (write.exchange, write.operation);
        let unsent = self.unsent(update, write.content);
        let is_named = unsent.into_iter().any(|one| is_named(exchange, one));
        let mut writes = exchange.writes();
        exchange.is_main(update) && writes.withhold_named()
            || is_named
                && failure.is_invalid_request()
                && !std::mem::replace(&mut writes.sends_all, true)
    }

    /// Handles a rejection that names arguments for which the state has no value: reads the server's values, and adds
    /// them to `exchange.writes().kept` for the next attempt. Returns whether it found any.
    async fn keep_demanded(&self, write: Write<'_>) -> bool {
        let (exchange, update) = (write.exchange, write.operation);
        let attributes = self.declaration.attributes;
        let sent = self.sent_by(update, write.content);
        let is_tried = |pointer: &String| {
            let writes = exchange.writes();
            let mut all = writes.kept.iter().chain(&writes.withheld);
            all.any(|one| one.pointer == *pointer && one.reason == Reason::Demanded)
        };
        let named = attributes.iter().filter(|one| {
            let is_plain = one.returned && matches!(one.wire, Wire::Same(_)) && !one.inline;
            is_plain
                && carries(update, one, Phase::Update)
                && !sent.contains(&one.name)
                && is_named(exchange, one)
        });
        let pointers = Vec::from_iter(named.map(pointer::in_request).filter(|one| !is_tried(one)));
        if pointers.is_empty() || kind(update) != Body::Changed {
            return false;
        }
        let Ok(Some((_, current))) = self.read_whole(exchange, write.arguments).await else {
            return false;
        };
        let found = pointers.into_iter().filter_map(|pointer| {
            let value = current.pointer(&pointer).filter(|one| !one.is_null())?;
            Some(Kept::new(pointer, value.clone(), Reason::Demanded))
        });
        let found = Vec::from_iter(found.filter(|one| !one.is_masked()));
        exchange.writes().kept.extend_from_slice(&found);
        !found.is_empty()
    }

    /// After a rejection that names no property to drop or add, switches to the plainest body: all arguments, and no
    /// unmanaged properties. Returns whether to send the write again.
    pub(in crate::resource) fn simplify_body(&self, write: Write<'_>, reply: &Reply) -> bool {
        let (exchange, operation, content) = (write.exchange, write.operation, write.content);
        let (Reply::Refused(failure, refusal), true) = (reply, exchange.is_main(operation)) else {
            return false;
        };
        let sent = self.sent_by(operation, content);
        let mut arguments = self.declaration.attributes.iter();
        let may_lack = failure.is_invalid_request()
            && !self.unsent(operation, content).is_empty()
            && !arguments.any(|one| sent.contains(&one.name) && is_named(exchange, one));
        let mut writes = exchange.writes();
        // Some frameworks fail with 500 on a property that they do not know. A single failure may have any cause.
        let has_failed = failure.status() == Some(500) && !writes.kept.is_empty();
        if has_failed && !std::mem::replace(&mut writes.has_failed, true) {
            return true;
        }
        let is_about_body =
            *refusal == Refusal::Other && !failure.is_transient() && failure.status() != Some(401);
        let drops = (is_about_body || has_failed) && writes.withhold_all();
        let adds = may_lack && !std::mem::replace(&mut writes.sends_all, true);
        drops || adds
    }

    pub(super) fn sent_by(&self, operation: &Operation, content: Content<'_>) -> Vec<&'static str> {
        self.decision(content).seen_by(operation).sent_by(operation)
    }

    /// The arguments with a value that a partial body leaves out.
    fn unsent(&self, update: &'static Operation, content: Content<'_>) -> Vec<&'static Attribute> {
        if kind(update) != Body::Changed
            || content.phase == Phase::Create
            || self.max_properties.is_some()
        {
            return Vec::new();
        }
        let attributes = self.declaration.attributes;
        let sent = self.sent_by(update, content);
        let unsent = attributes.iter().filter(|one| {
            let has_value = !member(content.config, one.name).is_null()
                || !is_zero(member(content.plan, one.name));
            one.is_argument()
                && !one.write_only
                && has_value
                && !member(content.plan, one.name).is_unknown()
                && carries(update, one, Phase::Update)
                && !sent.contains(&one.name)
        });
        unsent.collect()
    }
}

/// Whether the last rejection mentions the attribute's property.
fn is_named(exchange: &Exchange<'_>, attribute: &Attribute) -> bool {
    let pointer = pointer::in_request(attribute);
    let property = pointer.rsplit('/').next().unwrap_or_default();
    !property.is_empty() && exchange.writes().is_named(property)
}
