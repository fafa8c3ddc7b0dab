//! Adds a missing read, update or delete to a resource that path conventions found, from the unused operations.

use super::address::{Address, Producer};
use super::family::{FreeOperations, PathRelation, Relative};
use super::fields::Object;
use super::meaning::{Meaning, Route};
use super::verb::Verb;
use super::{steps, update};
use crate::infer::{Form, Proposal, parameters, score};
use crate::model::{Fact, Topic};
use crate::openapi::{Api, Method, Operation};

/// Sets the read, delete and update that `proposal` lacks to the best `free` operations, and records the reasons.
pub fn fill(free: &FreeOperations<'_>, proposal: &mut Proposal) {
    let api = free.api;
    let update = proposal.update.filter(|_| !repeats_create(api, proposal));
    let steps = [proposal.read, proposal.delete, update];
    let is_link = proposal.is(Fact::Association) || proposal.is(Fact::WholeSet);
    let item = steps
        .into_iter()
        .flatten()
        .next()
        .filter(|_| steps.contains(&None) && !is_link);
    let Some((create, item)) = proposal.create.zip(item) else {
        return;
    };
    let (create, item) = (&api.operations[create], &api.operations[item]);
    let route = Route::of(item.method, &item.path);
    let producer = Producer::new(api, create, &route.noun());
    let mut relatives = relatives(free, &producer, &route, proposal.form);
    if proposal.read.is_none() {
        add_read(&producer, item, &relatives, proposal);
    }
    let read = proposal.read.map(|index| &api.operations[index]);
    let address = Address::in_path(read.unwrap_or(item));
    if proposal.delete.is_none() {
        let is_item = proposal.form == Form::Item;
        let deletes = relatives
            .iter()
            .filter(|one| is_item || steps::takes_no_key(&producer, one));
        let deletes = deletes.filter_map(|one| steps::delete(&producer, &address, one));
        proposal.delete = score::winner(api, &score::ranked(deletes), &mut proposal.reasons);
    }
    if update.is_none() {
        let shown = read.map(|read| Object::returned(api, read, &producer.noun));
        let search = update::Search {
            producer: &producer,
            address: &address,
            shown: shown.as_ref().unwrap_or(&producer.returned),
        };
        relatives.extend(free.parts(&route.collection()));
        super::choose_update(&search, &relatives, proposal);
    }
}

/// Whether the update is only the create again, which a server may ignore or refuse.
fn repeats_create(api: &Api, proposal: &Proposal) -> bool {
    let create = proposal
        .create
        .filter(|_| proposal.create == proposal.update);
    let create = create.map(|index| &api.operations[index]);
    create.is_some_and(|create| {
        create.method == Method::Post && Meaning::of(create).states(Verb::Create)
    })
}

fn relatives<'a>(
    free: &'a FreeOperations<'_>,
    producer: &Producer<'_>,
    item: &Route,
    form: Form,
) -> Vec<Relative<'a>> {
    let create = Route::of(producer.create.method, &producer.create.path);
    let mut collections = vec![item.collection(), create.collection()];
    collections.dedup();
    let mut all = Vec::from_iter(collections.iter().flat_map(|one| free.in_collection(one)));
    match form {
        Form::Item => all.extend(free.with_same_noun(producer, &collections)),
        Form::Singleton => all.retain(|one| !one.meaning.route.has_item()),
    }
    all
}

/// Adds a read at another path if the item's path has all its parameters. The read then replaces searching the list.
fn add_read(
    producer: &Producer<'_>,
    item: &Operation,
    relatives: &[Relative<'_>],
    proposal: &mut Proposal,
) {
    let item_parameters = parameters(&item.path);
    let reads = relatives.iter().filter(|one| {
        let address = Address::in_path(one.operation);
        let missing = address.missing(item, producer.create, &producer.noun);
        (one.meaning.route.has_item() || one.relation == PathRelation::Collection)
            && address.parameters.len() <= item_parameters.len()
            && address.parameters.last() == item_parameters.last()
            && missing.is_some_and(|missing| missing.is_empty())
    });
    let ranked = score::ranked(reads.filter_map(|one| steps::read(producer, one)));
    if !ranked.is_empty() {
        Topic::retract(&[Topic::READ], &mut proposal.reasons);
    }
    proposal.read = score::winner(producer.api, &ranked, &mut proposal.reasons);
}
