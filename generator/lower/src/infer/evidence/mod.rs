//! The second pass of inference: finds operations that REST path conventions missed, such as `POST /users.delete`.
//!
//! Each unused operation gets a verb and a noun (`meaning`). A read, update or delete joins a create of the same noun
//! (`family`) if the create takes or returns the values that it needs (`address`), as in RESTler's producer and
//! consumer analysis. `fill` completes existing resources, and `assemble` builds new ones.
//!
//! | Question | Modules |
//! | --- | --- |
//! | Which verb and noun does an operation have? | `meaning`, `verb` |
//! | Which unused operations are related to a create? | `family` |
//! | Does the create take or return the values that they need? | `address`, `fields` |
//! | Which of them read, list and delete the object? | `steps`, `choice`, `lists` |
//! | Which updates it, and where are the values? | `update`, `values`, `complete_update` |
//! | How is a resource completed, or built? | `fill`, `assemble` |
//! | Why did a create not become a resource? | `miss` |

pub mod address;
mod assemble;
mod choice;
mod complete_update;
mod family;
pub mod fields;
mod fill;
pub mod lists;
pub mod meaning;
pub mod miss;
mod steps;
mod update;
pub mod values;
mod verb;

pub use self::complete_update::prefer_complete_updates;

use self::address::Producer;
use self::family::{FreeOperations, Relative};
use self::meaning::{Meaning, Route};
use self::verb::Verb;
use super::{Form, Proposal, score, wording};
use crate::model::{Fact, Topic};
use crate::openapi::{Api, Method, Operation};
use std::borrow::Cow;
use std::cell::OnceCell;
use std::collections::{HashMap, HashSet};

/// Adds missing operations to the working resources in `proposals`, appends new resources built from unused operations,
/// and removes the non-resources whose main operation was taken.
pub fn complete(api: &Api, proposals: &mut Vec<Proposal>) {
    proposals.iter_mut().for_each(|one| drop_link(api, one));
    let is_working_resource =
        Vec::from_iter(proposals.iter().map(|one| is_working_resource(api, one)));
    let mut free = FreeOperations::beside(
        api,
        proposals
            .iter()
            .zip(&is_working_resource)
            .filter(|one| *one.1)
            .map(|one| one.0),
    );
    for (proposal, _) in proposals
        .iter_mut()
        .zip(&is_working_resource)
        .filter(|one| *one.1)
    {
        fill::fill(&free, proposal);
        free.claim(proposal.operations());
    }
    let assembled = assemble_all(&mut free, proposals);
    let mut is_working_resource = is_working_resource.into_iter();
    proposals
        .retain_mut(|one| is_working_resource.next() == Some(true) || release_claimed(&free, one));
    proposals.extend(assembled);
}

/// Removes a newly claimed list from a non-resource. Returns whether its main operation is still unclaimed.
fn release_claimed(free: &FreeOperations<'_>, proposal: &mut Proposal) -> bool {
    let main = proposal.create.or(proposal.read).or(proposal.list);
    proposal.list = proposal.list.filter(|list| !free.is_newly_claimed(*list));
    !main.is_some_and(|main| free.is_newly_claimed(main))
}

/// Removes the writes of a proposal that only links objects: `POST /teams/{id}/users` with a user's id adds an existing
/// user, whom `DELETE /users/{id}` must not delete.
fn drop_link(api: &Api, proposal: &mut Proposal) {
    let Some(create) = proposal
        .create
        .filter(|_| proposal.is(Fact::CreateElsewhere))
    else {
        return;
    };
    let meaning = Meaning::of(&api.operations[create]);
    let inputs = fields::inputs(api, &api.operations[create]);
    let is_id = |name: &str| fields::own_key(name, &meaning.route.noun()) == Some("id");
    if meaning.states(Verb::Add) && inputs.iter().any(|one| one.is_required && is_id(&one.name)) {
        (proposal.create, proposal.update, proposal.delete) = (None, None, None);
        Topic::retract(
            &[Topic::CREATE, Topic::UPDATE, Topic::DELETE],
            &mut proposal.reasons,
        );
        proposal.doubts.clear();
    }
}

/// Whether path conventions alone gave a working resource.
fn is_working_resource(api: &Api, proposal: &Proposal) -> bool {
    let Some(create) = proposal.create.map(|index| &api.operations[index]) else {
        return false;
    };
    let is_on_item = proposal.is(Fact::PutOnItem) || proposal.is(Fact::PostOnItem);
    let is_listed = proposal.list.is_some() && proposal.delete.or(proposal.update).is_some();
    let is_read = proposal.read.is_some() || is_listed || proposal.is(Fact::Association);
    is_read && !(is_on_item && wording::only_updates(create)) && !lacks_id(api, proposal)
}

/// Whether a supposed singleton is one of many, which its read finds by an id in the query.
fn lacks_id(api: &Api, proposal: &Proposal) -> bool {
    let (Some(create), Some(read), Form::Singleton) =
        (proposal.create, proposal.read, proposal.form)
    else {
        return false;
    };
    let (create, read) = (&api.operations[create], &api.operations[read]);
    if create.method != Method::Post || fields::in_query(read).is_empty() {
        return false;
    }
    let producer = Producer::new(api, create, &Route::of(read.method, &read.path).noun());
    let delete = proposal.delete.map(|index| &api.operations[index]);
    let address = producer
        .address(read, delete)
        .ok()
        .filter(|one| one.keys > 0);
    address.is_some_and(|one| one.parameters.last().is_some_and(|id| !producer.takes(id)))
}

/// Builds a resource around each free create that allows one, and claims its operations.
fn assemble_all(free: &mut FreeOperations<'_>, proposals: &[Proposal]) -> Vec<Proposal> {
    let api = free.api;
    // The first pass proposed these creates with a doubt, which still holds.
    let doubted = proposals
        .iter()
        .filter(|one| one.read.is_some() && one.form == Form::Item);
    let doubted: HashSet<usize> = doubted.filter_map(|one| one.create).collect();
    let mut order =
        Vec::from_iter((0..super::proposable(api).len()).filter(|index| !doubted.contains(index)));
    // The plainest create goes first, so it gets the operations that several creates could claim.
    order.sort_by_cached_key(|index| {
        let (meaning, operation) = (free.meaning(*index), &api.operations[*index]);
        meaning.map(|one| {
            (
                operation.deprecated,
                one.verb == Verb::Upsert,
                one.route.path().len(),
            )
        })
    });
    let mut assembled = Vec::new();
    for index in order {
        if let Some(Ok(proposal)) = assemble::propose(free, index) {
            free.claim(proposal.operations());
            assembled.push(proposal);
        }
    }
    assembled
}

/// Sets `proposal.update` to the best update among `relatives`, with its reasons and doubt. Changes nothing if there is
/// none.
fn choose_update(search: &update::Search<'_>, relatives: &[Relative<'_>], proposal: &mut Proposal) {
    let api = search.producer.api;
    let ranked = search.ranked(relatives);
    if ranked.is_empty() {
        return;
    }
    Topic::retract(&[Topic::UPDATE], &mut proposal.reasons);
    proposal.update = score::winner(api, &ranked, &mut proposal.reasons);
    let doubt = proposal
        .update
        .and_then(|index| update::doubt(search.producer, &api.operations[index]));
    proposal.doubts.extend(doubt);
}

/// The path of the object as a REST API would have it, for its name.
pub fn rest_path<'a>(api: &'a Api, proposal: &Proposal) -> Cow<'a, str> {
    let is_unusual = proposal.is(Fact::Assembled)
        || proposal.read.is_none() && proposal.is(Fact::DeleteByEvidence);
    let item = proposal.read.or(proposal.delete).filter(|_| is_unusual);
    let Some(item) = item.map(|index| &api.operations[index]) else {
        return super::path(api, proposal).into();
    };
    let mut route = Route::of(item.method, &item.path);
    // The search knows rarer verbs than a route does.
    if proposal.is(Fact::Paired)
        && let Some(owner) = route.owner().filter(|owner| owner.noun() == proposal.noun)
    {
        route = owner;
    }
    match proposal.form == Form::Item && !route.has_item() {
        true => route.path_for_names() + "/{id}",
        false => route.path_for_names(),
    }
    .into()
}

/// Whether a write at a subpath sets the property of that name. A POST may append, unless described as an update.
pub fn sets_property(operation: &Operation) -> bool {
    let named = verb::stated(operation);
    let is_wordless =
        operation.id.is_none() && operation.summary.is_empty() && operation.description.is_empty();
    match operation.method {
        Method::Post => {
            !wording::has_status(operation, "201")
                && (matches!(named, Some(Verb::Update | Verb::Upsert)) || is_wordless)
        }
        _ => named.is_none_or(|verb| matches!(verb, Verb::Update | Verb::Upsert | Verb::Create)),
    }
}

/// The deletes whose key is not in their path, by collection. Finding them takes time, so it is done once, if at all.
#[derive(Debug, Default)]
pub struct CollectionDeletes(OnceCell<HashMap<String, Vec<usize>>>);

impl CollectionDeletes {
    /// The deletes on the collection of `create`.
    pub fn beside<'a>(&self, api: &'a Api, create: &Operation) -> Vec<&'a Operation> {
        let collection = Route::of(create.method, &create.path).collection();
        let writes = self.0.get_or_init(|| writes_by_collection(api));
        let here = writes.get(&collection).into_iter().flatten();
        here.map(|index| &api.operations[*index])
            .filter(|one| Meaning::of(one).verb == Verb::Delete)
            .collect()
    }
}

fn writes_by_collection(api: &Api) -> HashMap<String, Vec<usize>> {
    let mut all = HashMap::<_, Vec<_>>::new();
    for (index, operation) in super::proposable(api).iter().enumerate() {
        if operation.method == Method::Get || operation.path.ends_with('}') {
            continue;
        }
        let route = Route::of(operation.method, &operation.path);
        if !route.has_item() {
            all.entry(route.collection()).or_default().push(index);
        }
    }
    all
}

/// A key that the operations on one collection and its items share.
pub fn collection(operation: &Operation) -> String {
    Route::of(operation.method, &operation.path).collection()
}
