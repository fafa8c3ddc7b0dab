//! Makes a singleton resource of a list that the mapping selects, if a PUT or PATCH writes the whole list.

use crate::infer::{self, Form, Proposal};
use crate::mapping::ResourceMapping;
use crate::model::Topic;
use crate::openapi::{Api, Method, Shape};

/// Turns a proposal that only lists into a singleton, unless the entry names its operations.
pub fn make_singleton(api: &Api, proposal: &mut Proposal, entry: &ResourceMapping) {
    let is_open = entry.create.is_none() && entry.read.is_none() && entry.list.is_none();
    let Some(index) = proposal
        .list
        .filter(|_| is_open && proposal.operations().count() == 1)
    else {
        return;
    };
    let list = &api.operations[index];
    let beside = |method| {
        let mut all = api.operations.iter();
        all.position(|one| one.method == method && one.path == list.path)
    };
    let is_bare = |response| matches!(api.schema(response).shape, Shape::Array(_));
    let write = beside(Method::Put).or_else(|| beside(Method::Patch));
    if write.is_some() && list.success().is_some_and(is_bare) {
        (proposal.create, proposal.update) = (write, write);
        (proposal.read, proposal.list) = (Some(index), None);
        proposal.delete = beside(Method::Delete);
        proposal.form = Form::Singleton;
        proposal.reasons.retain(|one| one.is_about(Topic::NAME));
        let because = "the mapping selects a list that is written as a whole";
        proposal.reasons.push(infer::reason("singleton", because));
    }
}
