//! Gives a resource that is created elsewhere the list of its own collection: `GET /fields` for one that
//! `POST /leased/fields` creates and `GET /fields/{id}` reads.

use super::paths::Paths;
use super::{Form, Proposal, elements, reason};
use crate::openapi::{Api, Method};
use std::collections::HashSet;

pub fn add(api: &Api, paths: &Paths<'_>, proposals: &mut [Proposal]) {
    let mut used = HashSet::<usize>::from_iter(proposals.iter().flat_map(Proposal::operations));
    for proposal in proposals {
        let (Some(read), None, Form::Item) = (proposal.read, proposal.list, proposal.form) else {
            continue;
        };
        let item = paths.key(&api.operations[read].path);
        let Some(list) = (item.strip_suffix("/{}")).and_then(|above| paths.at(above, Method::Get))
        else {
            continue;
        };
        let response = api.operations[list].success();
        if response.is_some_and(|one| elements(api, one).is_some()) && used.insert(list) {
            proposal.list = Some(list);
            let because = "GET on the collection of the read";
            proposal.reasons.push(reason("list.collection", because));
        }
    }
}
