//! Replaces a partial update by a complete one in the same collection: `PUT /pets` with the whole pet wins over a
//! `POST /pets/{id}` that takes only its name. A change of any other field would replace the object.

use super::address::{Address, Producer};
use super::family::FreeOperations;
use super::fields::Object;
use super::meaning::Route;
use super::update;
use crate::infer::{Form, Proposal, safety, top_level};
use crate::openapi::{Api, Method};

pub fn prefer_complete_updates(api: &Api, proposals: &mut [Proposal]) {
    let resources = proposals.iter().filter(|one| one.create.is_some());
    let mut free = FreeOperations::beside(api, resources);
    for proposal in proposals.iter_mut().filter(|one| one.form == Form::Item) {
        replace_update(&free, proposal);
        free.claim(proposal.update);
    }
}

fn replace_update(free: &FreeOperations<'_>, proposal: &mut Proposal) {
    let api = free.api;
    let (Some(create), Some(read), Some(_)) = (proposal.create, proposal.read, proposal.update)
    else {
        return;
    };
    let (create, read) = (&api.operations[create], &api.operations[read]);
    let route = Route::of(read.method, &read.path);
    let mut relatives = free.in_collection(&route.collection());
    // A `PATCH` on a collection changes all objects that match a filter.
    relatives.retain(|one| {
        one.operation.method == Method::Put
            && !one.meaning.route.has_item()
            && !one.operation.deprecated
            && !safety::only_creates(one.operation, true)
            && top_level::accepts_more(api, one.index, proposal)
    });
    if relatives.is_empty() {
        return;
    }
    let producer = Producer::new(api, create, &route.noun());
    let search = update::Search {
        producer: &producer,
        address: &Address::in_path(read),
        shown: &Object::returned(api, read, &producer.noun),
    };
    super::choose_update(&search, &relatives, proposal);
}
