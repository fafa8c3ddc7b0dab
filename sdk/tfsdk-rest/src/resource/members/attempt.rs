//! Sends the request for one element once, and decides from the response whether to send it again. The loop in
//! `write::attempts` calls it, for scalars and objects alike.
//!
//! | Response | Next step |
//! | --- | --- |
//! | None or an error, so an addition may have been applied | Read the parent, and send again if it lacks the element |
//! | A rejection that names an unmanaged property | Send again without that property |
//! | The parent is busy | Pause, and send again |
//! | Any other | Return it |

use super::Edit;
use super::list::{ElementRequest, List};
use super::parent::read_parent;
use super::scalar_edits::intersection;
use super::sent_edit::SentEdit;
use super::snapshot::Snapshot;
use crate::client::observe::Adaptation;
use crate::declaration::Attribute;
use crate::exchange::ledger::{MemberEntry, Outcome};
use crate::exchange::{Exchange, PreRead, Refusal, Reply, Retries};
use crate::failure::Failure;
use crate::resource::RestResource;
use crate::resource::waiting::consistency;
use crate::resource::write::{Write, current, reported_error};
use crate::value::{elements, member};
use std::sync::Arc;
use tfsdk::Value;

/// What a request does to its element.
#[derive(Clone, Copy)]
pub(crate) enum Change<'a> {
    Scalar {
        set: &'static Attribute,
        edit: Edit,
        element: &'a Value,
    },
    Object {
        list: &'a List,
        request: &'a ElementRequest,
        edit: &'a SentEdit,
    },
}

impl Change<'_> {
    fn is_addition(self) -> bool {
        match self {
            Self::Scalar { edit, .. } => edit == Edit::Add,
            Self::Object { edit, .. } => edit.is_addition(),
        }
    }

    fn is_shown_by(self, parent: &Value) -> bool {
        match self {
            Self::Scalar { set, edit, element } => {
                let stored = elements(member(parent, set.name));
                let is_present =
                    !intersection(set, stored, std::slice::from_ref(element)).is_empty();
                is_present == (edit == Edit::Add)
            }
            Self::Object { list, edit, .. } => edit.is_shown(list, &Snapshot::of(list, parent)),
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
    /// The outcome of the last attempt that was or may have been applied.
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

    /// Drops the property that `failure` names, or pauses for a busy parent. Returns whether to send the request again.
    async fn prepare_retry(&mut self, exchange: &Exchange<'_>, failure: &Failure) -> bool {
        if failure.is_invalid_request() && self.unmanaged.withhold_mentioned(failure.rejection()) {
            exchange.adapt(Adaptation::DropNamedProperty);
            return true;
        }
        let is_object = matches!(self.change, Change::Object { .. });
        let is_busy = failure.may_be_busy() && !failure.is_in_use() && self.added_by.is_none();
        is_object && is_busy && exchange.client.may_retry() && self.pauses.pause().await
    }

    /// Adds the attempt to the ledger.
    fn record(&mut self, exchange: &Exchange<'_>, outcome: Outcome) {
        let (collection, added) = match self.change {
            Change::Scalar { set, edit, element } => {
                (set, (edit == Edit::Add).then(|| element.clone()))
            }
            Change::Object { list, .. } => (list.attribute, None),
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

/// Sends `write`, whose arguments are the parent. Returns `None` if it is to be sent again.
pub(crate) async fn attempt_member(
    write: Write<'_>,
    target: &mut MemberWrite<'_>,
) -> Result<Option<Reply>, Failure> {
    let (exchange, change) = (write.exchange, target.change);
    let mut reply = send_member(write, target).await;
    let is_retry = exchange.is_doubtful();
    if let Ok(received) = reply {
        // A 2xx body may report an error. It counts unless a read shows the change.
        let is_done = |parent: &Value| change.is_shown_by(parent);
        let checked = reported_error::refusal_unless(
            write.resource,
            exchange,
            write.arguments,
            received,
            is_done,
        );
        reply = Ok(Box::pin(checked).await);
    }
    if let Some(outcome) = Outcome::of(exchange, &reply) {
        target.record(exchange, outcome);
    }
    let reply = reply?;

    // Repeating an addition that was applied would add the element twice.
    if exchange.pause_before_check(&mut target.checks).await {
        if !read_shows(write, change).await? {
            return Ok(None);
        }
        target.record(exchange, Outcome::Doubtful);
        target.added_by = Some(AddedBy::EarlierAttempt);
        return Ok(Some(reply));
    }

    let Reply::Refused(failure, refusal @ (Refusal::Other | Refusal::Conflict)) = &reply else {
        return Ok(Some(reply));
    };
    target.added_by = who_has_added(write, change, *refusal, is_retry).await?;
    if target.prepare_retry(exchange, failure).await {
        return Ok(None);
    }
    Ok(Some(reply))
}

async fn read_shows(write: Write<'_>, change: Change<'_>) -> Result<bool, Failure> {
    let read = read_parent(write.resource.declaration, write.exchange, write.arguments);
    Ok(change.is_shown_by(&Box::pin(read).await?.value))
}

async fn send_member(write: Write<'_>, target: &MemberWrite<'_>) -> Result<Reply, Failure> {
    let mut decision = write.decision.clone();
    let arguments = match (target.change, &mut decision.element) {
        (Change::Scalar { set, edit, element }, _) => edit.arguments(write.arguments, set, element),
        (Change::Object { list, request, .. }, Some(element)) => {
            Arc::make_mut(element).kept = target.unmanaged.kept().to_vec();
            list.arguments(write.arguments, request, element)
        }
        (Change::Object { .. }, None) => write.arguments.clone(),
    };
    let adding = target.change.is_addition().then(|| write.exchange.adding());
    let exchange = adding.as_deref().unwrap_or(write.exchange);
    current::send_with_current(
        Write::new(
            write.resource,
            exchange,
            write.operation,
            &arguments,
            &decision,
        ),
        None,
    )
    .await
}

/// Who has added the element, if its addition was refused because it exists. `is_retry` tells whether an earlier
/// attempt may have been applied.
async fn who_has_added(
    write: Write<'_>,
    change: Change<'_>,
    refusal: Refusal,
    is_retry: bool,
) -> Result<Option<AddedBy>, Failure> {
    let is_conflict = refusal == Refusal::Conflict;
    let exists = match change {
        // The read after the update confirms it.
        Change::Scalar {
            edit: Edit::Add, ..
        } => is_conflict && is_retry,
        Change::Object { edit, .. } if edit.is_addition() && (is_conflict || is_retry) => {
            read_shows(write, change).await?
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
