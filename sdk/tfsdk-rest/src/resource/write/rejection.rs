//! Finds the next attempt after the server has rejected a write: drops the unmanaged properties that were sent back, or
//! adds the unchanged arguments that a partial body lacks.

use super::Write;
use crate::client::observe::Adaptation;
use crate::declaration::{Attribute, Body, Wire};
use crate::exchange::{Refusal, Reply};
use crate::failure::Rejection;
use crate::resource::preserve::unmanaged;
use crate::value::{is_zero, member, pointer};
use crate::wire::request::kept::{Kept, Reason};
use crate::wire::request::{Phase, carries, kind};
use std::mem::replace;

/// What the rejections of one write have led to.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Fallbacks {
    /// A partial body also has the unchanged arguments.
    pub(crate) sends_all: bool,
    /// A request with unmanaged properties has failed with 500.
    has_failed: bool,
}

impl Fallbacks {
    /// Those with which the server has accepted an earlier request of the operation.
    pub(crate) fn as_accepted(write: Write<'_>) -> Self {
        let ledger = write.exchange.ledger();
        let mut earlier = ledger.accepted();
        Self {
            sends_all: earlier.any(|entry| {
                entry.is_of(write.operation) && entry.adaptations.has(Adaptation::AllArguments)
            }),
            has_failed: false,
        }
    }
}

/// Drops or adds the properties that a rejection names. `None` if that gives no other request.
pub(super) async fn follow_rejection(
    write: Write<'_>,
    (reply, rejection): (&Reply, &Rejection),
    fallbacks: &mut Fallbacks,
) -> Option<Adaptation> {
    let exchange = write.exchange;
    let Reply::Refused(failure, refusal @ (Refusal::Other | Refusal::Conflict)) = reply else {
        return None;
    };
    let is_conflict = *refusal == Refusal::Conflict;
    let may_drop = is_conflict || exchange.is_main(write.operation);
    if may_drop && exchange.pre_read().withhold_mentioned(rejection) {
        return Some(Adaptation::DropNamedProperty);
    }
    if is_conflict || !failure.is_invalid_request() {
        return None;
    }
    let mut unsent = left_unsent(write).into_iter();
    if unsent.any(|attribute| is_mentioned(rejection, attribute))
        && !replace(&mut fallbacks.sends_all, true)
    {
        return Some(Adaptation::AllArguments);
    }
    let has_found = Box::pin(keep_demanded(write, rejection)).await;
    has_found.then_some(Adaptation::AddDemanded)
}

/// Handles a rejection that names arguments for which the state has no value: reads the server's values, and keeps
/// them for the next attempt. Returns whether it found any.
async fn keep_demanded(write: Write<'_>, rejection: &Rejection) -> bool {
    let (exchange, update) = (write.exchange, write.operation);
    let attributes = write.resource.declaration.attributes;
    let sent = write.decision.sent_by(update);
    let named = attributes.iter().filter(|attribute| {
        let is_plain =
            attribute.returned && matches!(attribute.wire, Wire::Same(_)) && !attribute.inline;
        is_plain
            && carries(update, attribute, Phase::Update)
            && !sent.contains(&attribute.name)
            && is_mentioned(rejection, attribute)
    });
    let mut pointers = Vec::from_iter(named.map(pointer::in_request));
    pointers.retain(|pointer| !exchange.pre_read().was_demanded(pointer));
    if pointers.is_empty() || kind(update) != Body::Changed {
        return false;
    }
    let Ok(Some((_, current))) =
        unmanaged::read_whole(write.resource, exchange, write.arguments).await
    else {
        return false;
    };
    let found = pointers.into_iter().filter_map(|pointer| {
        let value = current.pointer(&pointer).filter(|value| !value.is_null())?;
        Some(Kept::new(pointer, value.clone(), Reason::Demanded))
    });
    let found = Vec::from_iter(found.filter(|property| !property.is_masked()));
    let has_any = !found.is_empty();
    exchange.pre_read().keep(found);
    has_any
}

/// After a rejection that names no property to drop or add, switches to the plainest body: all arguments, and no
/// unmanaged properties. Returns whether to send the write again.
pub(crate) fn simplify_body(
    write: Write<'_>,
    (reply, rejection): (&Reply, &Rejection),
    fallbacks: &mut Fallbacks,
) -> bool {
    let (exchange, operation) = (write.exchange, write.operation);
    let (Reply::Refused(failure, refusal), true) = (reply, exchange.is_main(operation)) else {
        return false;
    };
    let sent = write.decision.sent_by(operation);
    let mut arguments = write.resource.declaration.attributes.iter();
    let may_lack = failure.is_invalid_request()
        && !left_unsent(write).is_empty()
        && !arguments
            .any(|argument| sent.contains(&argument.name) && is_mentioned(rejection, argument));
    // Some frameworks fail with 500 on a property that they do not know. A single failure may have any cause.
    let has_failed = failure.status() == Some(500) && !exchange.pre_read().kept().is_empty();
    if has_failed && !exchange.is_doubtful() && !replace(&mut fallbacks.has_failed, true) {
        return true;
    }
    let is_about_body =
        *refusal == Refusal::Other && !failure.is_transient() && failure.status() != Some(401);
    let drops = (is_about_body || has_failed) && exchange.pre_read().withhold_all();
    let adds = may_lack && !replace(&mut fallbacks.sends_all, true);
    if drops {
        exchange.adapt(Adaptation::DropUnmanaged);
    }
    if adds {
        exchange.adapt(Adaptation::AllArguments);
    }
    drops || adds
}

/// The arguments with a value that a partial body leaves out.
pub(super) fn left_unsent(write: Write<'_>) -> Vec<&'static Attribute> {
    let (update, content) = (write.operation, write.decision.content());
    if kind(update) != Body::Changed
        || content.phase == Phase::Create
        || write.resource.options.max_properties.is_some()
    {
        return Vec::new();
    }
    let attributes = write.resource.declaration.attributes;
    let sent = write.decision.sent_by(update);
    let unsent = attributes.iter().filter(|one| {
        let has_value =
            !member(content.config, one.name).is_null() || !is_zero(member(content.plan, one.name));
        one.is_argument()
            && !one.write_only
            && has_value
            && !member(content.plan, one.name).is_unknown()
            && carries(update, one, Phase::Update)
            && !sent.contains(&one.name)
    });
    unsent.collect()
}

/// Whether `rejection` mentions the attribute's property.
fn is_mentioned(rejection: &Rejection, attribute: &Attribute) -> bool {
    let pointer = pointer::in_request(attribute);
    let property = pointer.rsplit('/').next().unwrap_or_default();
    !property.is_empty() && rejection.mentions(property)
}
