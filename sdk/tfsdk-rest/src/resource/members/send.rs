//! Sends the request for one object of a list, interprets the response, and waits for it.
//!
//! | Response | Result |
//! | --- | --- |
//! | 2xx | Accepted. The request stays doubtful until `confirm` has waited for it |
//! | 404 to a removal, or an error after an earlier attempt has added the element | Done, with nothing to wait for |
//! | 409, unless an element with the key exists | A conflict, which `order` may resolve by a removal |
//! | Any other | A failure |
//!
//! A *doubtful* request may or may not have taken effect. If the write fails meanwhile, `new_state` decides by a read.
//! A `slot` is the index of an element in the session.

use super::attempt::{AddedBy, Change, MemberWrite};
use super::list::ElementRequest;
use super::parent::ParentWrite;
use super::requests::Bodies;
use super::sent_edit::SentEdit;
use super::session::{ElementFailure, Session};
use crate::client::observe::Adaptation;
use crate::exchange::{Accepted, Refusal, Reply};
use crate::failure::Failure;
use crate::resource::write::Write;
use crate::resource::write::attempts::{self, Target};
use crate::resource::write::ways::Way;
use crate::wire::request::Element;

impl Session<'_> {
    /// Sends `request` with the first of `bodies` that the server accepts. If it may have been applied, `edit` is recorded
    /// for `slot`. Returns `None` if it was not accepted, but the list already shows its effect.
    pub(crate) async fn send(
        &mut self,
        slot: usize,
        request: &ElementRequest,
        bodies: &mut Bodies,
        edit: SentEdit,
    ) -> Result<Option<Accepted>, ElementFailure> {
        let ParentWrite {
            resource,
            exchange,
            object,
            ..
        } = self.parent;
        let ways = self.ways(bodies);
        let write = Write::new(
            resource,
            exchange,
            request.operation,
            object,
            &ways[0].decision,
        );
        let mut target = MemberWrite::new(
            resource,
            exchange,
            Change::Object {
                list: self.list,
                request,
                edit: &edit,
            },
        );

        target.unmanaged = std::mem::take(&mut bodies.unmanaged);
        let reply = Box::pin(attempts::send_attempts(
            write,
            &ways,
            Target::Member(&mut target),
        ))
        .await;
        // Only an attempt that was or may have been applied leaves an outcome.
        let may_be_applied = target.outcome.is_some();
        if may_be_applied {
            self.sent.insert(slot, edit.clone());
            // The last read of the list is outdated.
            self.snapshot = None;
        }
        match reply? {
            _ if target.added_by == Some(AddedBy::EarlierAttempt) => Ok(None),
            Reply::Gone(_) if edit.is_removal() => {
                // The last read still had the element, so it is outdated.
                self.snapshot = None;
                Ok(None)
            }
            Reply::Gone(failure) => Err(failure.into()),
            Reply::Refused(failure, refusal) if refusal != Refusal::Fault => Err(ElementFailure {
                failure,
                // `added_by` is set if an element with the key exists already.
                is_conflict: refusal == Refusal::Conflict && target.added_by.is_none(),
            }),
            // Either a success, or a fault of the server, which `accepted_write` turns into an error.
            reply => Ok(Some(reply.accepted_write()?)),
        }
    }

    /// The attempts for `bodies`, in their order. All but the first depart from the planned request, and the log says so.
    fn ways(&self, bodies: &Bodies) -> Vec<Way> {
        let (decision, parent) = (self.parent.decision, self.parent.object);
        let way = |element: &Element| Way::new(decision.of_object(parent, element.clone()), []);
        let mut ways = Vec::from_iter(bodies.ways.iter().map(way));
        for later in ways.iter_mut().skip(1) {
            later.adaptations.push(Adaptation::ClearRejected);
        }
        ways
    }

    /// Waits for the `accepted` request for `slot`, which is then no longer doubtful.
    pub(crate) async fn confirm(
        &mut self,
        slot: usize,
        accepted: Option<Accepted>,
    ) -> Result<(), Failure> {
        if let Some(accepted) = &accepted {
            self.is_processing |= accepted.response.status == 202;
            self.parent.wait_for(accepted).await?;
        }
        if let Some(edit) = self.sent.get_mut(&slot) {
            edit.is_doubtful = false;
        }
        Ok(())
    }
}
