//! Sends the request for one element once, and decides from the response whether to send it again. The loop in
//! `write::attempts` calls it, for scalars and objects alike.
//!
//! | Response | Next step |
//! | --- | --- |
//! | An error such as a gateway's 503, after which an addition may have been applied | Read the parent, and send again if it lacks the element |
//! | A rejection that names an *unmanaged* property: one without an attribute, which was only sent back | Send again without that property |
//! | The parent is busy with an earlier request, and the element is an object | Pause, and send again |
//! | Any other | Return it |
//!
//! If an addition is refused because the element exists, it also records who has added that: see [`AddedBy`].

use super::Edit;
use super::list::{ElementRequest, List};
use super::parent::read_parent;
use super::scalar_edits::intersection;
use super::sent_edit::SentEdit;
use super::snapshot::Snapshot;
use crate::client::observe::Adaptation;
use crate::client::watch;
use crate::declaration::Attribute;
use crate::exchange::ledger::{MemberEntry, Outcome};
use crate::exchange::{Exchange, Omission, PreRead, Refusal, Reply, Retries};
use crate::failure::Failure;
use crate::resource::RestResource;
use crate::resource::waiting::consistency;
use crate::resource::write::attempts::Attempted;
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

    /// Whether `parent`, as just read, has the effect of the request.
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
    /// The outcome of the last attempt that was or may have been applied.
    pub(crate) outcome: Option<Outcome>,
    /// Who has added the element, if its addition was refused although it exists.
    pub(crate) added_by: Option<AddedBy>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum AddedBy {
    /// An attempt whose response was lost.
    EarlierAttempt,
    /// Someone else, since no earlier attempt can have been applied.
    Others,
}

impl<'a> MemberWrite<'a> {
    pub(crate) fn new(
        resource: &RestResource,
        exchange: &'a Exchange<'a>,
        change: Change<'a>,
    ) -> Self {
        // An earlier request of this apply may keep the parent busy for as long as reads lag. Without such a
        // request, there is no time limit, which gives three pauses.
        let has_written = exchange.ledger().has_written();
        let busy_limit = has_written.then(|| consistency::lag(resource.declaration, exchange));
        Self {
            change,
            unmanaged: PreRead::default(),
            pauses: Retries::new(exchange, busy_limit),
            outcome: None,
            added_by: None,
        }
    }

    /// Drops the property that `failure` names, or pauses for a busy parent. Returns whether to send the request again.
    async fn prepare_retry(&mut self, exchange: &Exchange<'_>, failure: &Failure) -> bool {
        let omission = Omission::after(failure.rejection(), exchange);
        // First the unmanaged properties, then the parts that a mapping's expressions hide from the state.
        let mut drops_named = || {
            self.unmanaged.withhold_mentioned(omission)
                || exchange.pre_read().sent_back.refuse_mentioned(omission)
        };
        if failure.is_invalid_request() && drops_named() {
            exchange.adapt(Adaptation::DropNamedProperty);
            return true;
        }
        let is_object = matches!(self.change, Change::Object { .. });
        // A pause does not help if the element exists already, or if other objects depend on it.
        let is_busy = failure.may_be_busy() && !failure.is_in_use() && self.added_by.is_none();
        let has_paused =
            is_object && is_busy && exchange.client.may_retry() && self.pauses.pause().await;
        if has_paused {
            watch::before_repeat(false).await;
        }
        has_paused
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

/// Sends `write` once, as in the table above. `write.arguments` is the parent.
pub(crate) async fn attempt_member(
    write: Write<'_>,
    target: &mut MemberWrite<'_>,
) -> Result<Attempted, Failure> {
    let (exchange, change) = (write.exchange, target.change);
    let mut reply = send_member(write, target).await;
    let follows_lost_attempt = reply.as_ref().is_ok_and(Reply::is_doubtful);
    if let Ok(received) = reply {
        // A 2xx response may report an error in its body. That is a refusal, unless a read shows the change.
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
    // A request has an outcome only if it was or may have been applied.
    if let Some(outcome) = Outcome::of(&reply) {
        target.record(exchange, outcome);
    }
    let reply = reply?;

    // The client does not retry an addition, which might add the element twice. It is repeated here, after a read.
    // `pause_before_check` is true if the client has left such a retry to this function, and retries remain.
    if let Reply::Refused(failure, _) = &reply
        && exchange.pause_before_check(failure).await
    {
        if !read_shows(write, change).await? {
            return Ok(Attempted::Again);
        }
        target.record(exchange, Outcome::Doubtful);
        target.added_by = Some(AddedBy::EarlierAttempt);
        return Ok(Attempted::Final(reply));
    }

    // A 412 and a fault of the server are left to the caller.
    let Reply::Refused(failure, refusal @ (Refusal::Other | Refusal::Conflict)) = &reply else {
        return Ok(Attempted::Final(reply));
    };
    target.added_by = who_has_added(write, change, *refusal, follows_lost_attempt).await?;
    if target.prepare_retry(exchange, failure).await {
        return Ok(Attempted::Again);
    }
    Ok(Attempted::Final(reply))
}

/// Reads the parent, and returns whether it has the effect of `change`.
async fn read_shows(write: Write<'_>, change: Change<'_>) -> Result<bool, Failure> {
    let read = read_parent(write.resource.declaration, write.exchange, write.arguments);
    Ok(change.is_shown_by(&Box::pin(read).await?.value))
}

/// Puts the element in the place of the operation's placeholder, and sends the request.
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
    // The `adding` exchange keeps the client from retrying by itself.
    let adding = target.change.is_addition().then(|| write.exchange.adding());
    let exchange = adding.as_deref().unwrap_or(write.exchange);
    let request = Write::new(
        write.resource,
        exchange,
        write.operation,
        &arguments,
        &decision,
    );
    current::send_with_current(request).await
}

/// Who has added the element; `None` unless the request is an addition, and the element exists. With
/// `follows_lost_attempt`, an earlier attempt has got no response, and may have been applied.
async fn who_has_added(
    write: Write<'_>,
    change: Change<'_>,
    refusal: Refusal,
    follows_lost_attempt: bool,
) -> Result<Option<AddedBy>, Failure> {
    if !change.is_addition() {
        return Ok(None);
    }
    let is_conflict = refusal == Refusal::Conflict;
    let exists = match change {
        // A scalar needs no read here, because the read after the whole write checks the set.
        Change::Scalar { .. } => is_conflict && follows_lost_attempt,
        Change::Object { .. } => {
            // After a lost attempt, any refusal may be about the element that this attempt has added.
            let may_exist = is_conflict || follows_lost_attempt;
            may_exist && read_shows(write, change).await?
        }
    };
    let author = if follows_lost_attempt {
        AddedBy::EarlierAttempt
    } else {
        AddedBy::Others
    };
    Ok(exists.then_some(author))
}
