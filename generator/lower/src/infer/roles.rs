//! Operations that link two objects or open a session.

use super::Proposal;
use crate::openapi::{self, Api, Operation, Shape};
use crate::{infer, naming};

/// Whether a proposal is an association: made and deleted, without anything to send or to be read.
pub fn is_association(api: &Api, proposal: &Proposal) -> bool {
    let at = |index: Option<usize>| index.map(|index| &api.operations[index]);
    let (Some(create), Some(delete)) = (at(proposal.create), at(proposal.delete)) else {
        return false;
    };
    let same = infer::key(&create.path) == infer::key(&delete.path);
    let sends = create.request.is_some();
    let reads = at(proposal.read).and_then(openapi::Operation::success);
    let is_object = |answer: &_| matches!(infer::flat(api, answer).shape, Shape::Object(_));
    same && !sends && !reads.is_some_and(is_object) && at(proposal.update).is_none()
}

/// What is obtained for a while. `rotate_token` and its like change what others use, so no other word may
/// stand before these.
const NOUNS: [&str; 7] = [
    "access_token",
    "auth_token",
    "credential",
    "lease",
    "session",
    "ticket",
    "token",
];

pub fn opens_session(call: &Operation) -> bool {
    let last = infer::fixed_segments(&call.path).pop().unwrap_or_default();
    naming::attribute(last).is_ok_and(|noun| NOUNS.contains(&naming::singular(&noun).as_str()))
}
