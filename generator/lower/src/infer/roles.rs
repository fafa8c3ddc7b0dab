//! Recognises associations, which link two objects, and operations that open a session.

use super::Proposal;
use crate::lexicon::credentials;
use crate::openapi::{self, Api, Operation, Shape};
use crate::{infer, naming};

/// Whether a proposal is an association: created and deleted at one path, with no body, object or update.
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

pub fn opens_session(call: &Operation) -> bool {
    let last = infer::fixed_segments(&call.path).pop().unwrap_or_default();
    naming::attribute(last)
        .is_ok_and(|noun| credentials::SESSION_NOUNS.contains(&naming::singular(&noun).as_str()))
}
