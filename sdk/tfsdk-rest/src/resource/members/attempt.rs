//! One attempt of the request for an element under `members`, in the loop that sends every update.

use super::list::{ElementRequest, List};
use super::snapshot::{Snapshot, Trace};
use super::{Edit, partition};
use crate::client::observe::Adaptation;
use crate::declaration::Attribute;
use crate::exchange::ledger::{MemberEntry, Outcome};
use crate::exchange::{Exchange, PreRead, Refusal, Reply, Retries};
use crate::failure::Failure;
use crate::resource::waiting::consistency;
use crate::resource::write::{Write, current, reported_error};
use crate::resource::{RestResource, members};
use crate::value::{elements, member};
use std::sync::Arc;
use tfsdk::Value;

/// What a request does to its element.
#[derive(Clone, Copy)]
pub(crate) enum Change<'a> {
    Scalar(&'static Attribute, Edit, &'a Value),
    Object(&'a List, &'a ElementRequest, &'a Trace),
}

impl Change<'_> {
    fn is_addition(self) -> bool {
        match self {
            Self::Scalar(_, edit, _) => edit == Edit::Add,
            Self::Object(_, _, trace) => trace.is_addition(),
        }
    }

    fn is_shown_by(self, parent: &Value) -> bool {
        match self {
            Self::Scalar(set, edit, element) => {
                let stored = elements(member(parent, set.name));
                let (present, _) = partition(set, stored, std::slice::from_ref(element));
                present.is_empty() == (edit == Edit::Remove)
            }
            Self::Object(list, _, trace) => trace.is_shown(list, &Snapshot::of(list, parent)),
        }
    }
}

/// What the attempts for one element share.
pub(crate) struct MemberWrite<'a> {
    change: Change<'a>,
    /// The element's properties that Terraform does not manage.
    pub(crate) unmanaged: PreRead,
    /// The pauses while the parent is busy.
    pauses: Retries<'a>,
    /// How often a read has shown that a failed addition was not applied.
    checks: u32,
    /// That of the last attempt which the ledger has.
    pub(crate) outcome: Option<Outcome>,
    /// Who has added the element, if its addition was refused although it exists.
    pub(crate) added_by: Option<AddedBy>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum AddedBy {
    /// An attempt whose response was lost.
    EarlierAttempt,
    Others,
}

impl<'a> MemberWrite<'a> {
    pub(crate) fn new(
        resource: &RestResource,
        exchange: &'a Exchange<'a>,
        change: Change<'a>,
    ) -> Self {
        // An earlier request of this apply may keep the parent busy.
        let has_written = exchange.ledger().has_written();
        Self {
            change,
            unmanaged: PreRead::default(),
            pauses: Retries::new(
                exchange,
                has_written.then(|| consistency::lag(resource.declaration, exchange)),
            ),
            checks: 0,
            outcome: None,
            added_by: None,
        }
    }

    /// After every way was rejected, drops all unmanaged properties. Returns whether there were any.
    pub(crate) fn simplify_body(&mut self, exchange: &Exchange<'_>, reply: &Reply) -> bool {
        let is_about_body =
            matches!(reply, Reply::Refused(failure, _) if failure.is_invalid_request());
        let drops = is_about_body
            && (self.unmanaged.withhold_all() || exchange.pre_read().sent_back.refuse_all());
        if drops {
            exchange.adapt(Adaptation::DropUnmanaged);
        }
        drops
    }

    fn record(&mut self, exchange: &Exchange<'_>, outcome: Outcome) {
        let (collection, added) = match self.change {
            Change::Scalar(set, edit, element) => {
                (set, (edit == Edit::Add).then(|| element.clone()))
            }
            Change::Object(list, ..) => (list.attribute, None),
        };
        let adaptations = exchange.take_adaptations();
        exchange.ledger().add_member(MemberEntry {
            collection,
            added,
            adaptations,
        });
        self.outcome = Some(outcome);
    }
}

/// Sends `way`, whose arguments are the parent. `None` if it is to be sent again.
pub(crate) async fn attempt_member(
    way: Write<'_>,
    target: &mut MemberWrite<'_>,
) -> Result<Option<Reply>, Failure> {
    let (exchange, change) = (way.exchange, target.change);
    let mut reply = send_member(way, target).await;
    let is_retry = exchange.is_doubtful();
    if let Ok(received) = reply {
        let is_done = |parent: &Value| change.is_shown_by(parent);
        reply = Ok(Box::pin(reported_error::refusal_unless(
            way.resource,
            exchange,
            way.arguments,
            received,
            is_done,
        ))
        .await);
    }
    if let Some(outcome) = Outcome::of(exchange, &reply) {
        target.record(exchange, outcome);
    }
    let reply = reply?;
    if exchange.pause_before_check(&mut target.checks).await {
        let parent = Box::pin(members::read_members(
            way.resource.declaration,
            exchange,
            way.arguments,
        ))
        .await?;
        if !change.is_shown_by(&parent.value) {
            return Ok(None);
        }
        target.record(exchange, Outcome::Doubtful);
        target.added_by = Some(AddedBy::EarlierAttempt);
        return Ok(Some(reply));
    }
    let Reply::Refused(failure, refusal @ (Refusal::Other | Refusal::Conflict)) = &reply else {
        return Ok(Some(reply));
    };
    target.added_by = who_has_added(way, change, *refusal, is_retry).await?;
    if failure.is_invalid_request() && target.unmanaged.withhold_mentioned(failure.rejection()) {
        exchange.adapt(Adaptation::DropNamedProperty);
        return Ok(None);
    }
    let is_busy =
        matches!(change, Change::Object(..)) && failure.may_be_busy() && !failure.is_in_use();
    if is_busy
        && target.added_by.is_none()
        && exchange.client.may_retry()
        && target.pauses.pause().await
    {
        return Ok(None);
    }
    Ok(Some(reply))
}

async fn send_member(way: Write<'_>, target: &MemberWrite<'_>) -> Result<Reply, Failure> {
    let mut decision = way.decision.clone();
    let arguments = match (target.change, &mut decision.element) {
        (Change::Scalar(set, edit, element), _) => edit.arguments(way.arguments, set, element),
        (Change::Object(list, request, _), Some(element)) => {
            Arc::make_mut(element).kept = target.unmanaged.kept().to_vec();
            list.arguments(way.arguments, request, element)
        }
        (Change::Object(..), None) => way.arguments.clone(),
    };
    let adding = target.change.is_addition().then(|| way.exchange.adding());
    let exchange = adding.as_deref().unwrap_or(way.exchange);
    current::send_onto(
        Write::new(way.resource, exchange, way.operation, &arguments, &decision),
        None,
    )
    .await
}

/// `None` unless the `refusal` is that of an addition whose element exists.
async fn who_has_added(
    way: Write<'_>,
    change: Change<'_>,
    refusal: Refusal,
    is_retry: bool,
) -> Result<Option<AddedBy>, Failure> {
    let is_conflict = refusal == Refusal::Conflict;
    let exists = match change {
        // The read after the update confirms it.
        Change::Scalar(_, Edit::Add, _) => is_conflict && is_retry,
        Change::Object(_, _, trace) if trace.is_addition() && (is_conflict || is_retry) => {
            let parent = Box::pin(members::read_members(
                way.resource.declaration,
                way.exchange,
                way.arguments,
            ))
            .await?;
            change.is_shown_by(&parent.value)
        }
        _ => false,
    };
    let author = if is_retry {
        AddedBy::EarlierAttempt
    } else {
        AddedBy::Others
    };
    Ok(exists.then_some(author))
}
