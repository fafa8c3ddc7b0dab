//! Holds back a write that only links objects by their URLs, such as Spring Data REST's `PUT /accounts/{id}/customer`.
//! Its read returns the linked object, which it neither creates nor changes.

use super::{Proposal, line};
use crate::model::{Confidence, Doubt};
use crate::openapi::Api;

pub fn hold_back(api: &Api, proposals: &mut [Proposal]) {
    for proposal in proposals {
        let Some(create) = proposal.create.map(|index| &api.operations[index]) else {
            continue;
        };
        let mut media_types = create.request.iter().flat_map(|request| &request.content);
        if media_types.any(|media| media.essence() == "text/uri-list") {
            proposal.doubts.push(Doubt {
                rule: "create.view".to_owned(),
                because: format!("`{}` links objects by their URLs", create.call()),
                confidence: Confidence::Low,
                alternatives: vec![line("create", &create.call())],
            });
        }
    }
}
