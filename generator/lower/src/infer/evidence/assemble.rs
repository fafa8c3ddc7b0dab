//! Builds a new resource around a create that no path convention explains, by choosing its read, list, update and
//! delete among related operations.

use super::address::{Address, Producer};
use super::choice::Choice;
use super::family::{FreeOperations, Relative};
use super::fields::{self, Object};
use super::meaning::Meaning;
use super::miss::Miss;
use super::verb::Verb;
use super::{steps, update};
use crate::infer::score;
use crate::infer::{self, Form, Proposal, takes_object, wording};
use crate::model::{Confidence, Doubt, Fact};
use crate::openapi::Method;

/// A create, and the unused operations that may act on its objects.
pub struct Assembly<'a> {
    index: usize,
    pub meaning: &'a Meaning,
    pub producer: Producer<'a>,
    pub relatives: Vec<Relative<'a>>,
    /// The operations at subpaths of the object, such as `/widgets/{id}/size`, which may serve as its update.
    parts: Vec<Relative<'a>>,
}

/// The resource around the create at `index`, or why there is none; `None` if the operation is not a create.
pub fn propose(free: &FreeOperations<'_>, index: usize) -> Option<Result<Proposal, Miss>> {
    let meaning = free.meaning(index)?;
    may_create(free, index, meaning).then(|| {
        let in_collection = Assembly::of_collection(free, index, meaning).propose();
        in_collection.or_else(|miss| {
            let of_parent = Assembly::of_parent(free, index, meaning);
            of_parent.and_then(|one| one.propose().ok()).ok_or(miss)
        })
    })
}

fn may_create(free: &FreeOperations<'_>, index: usize, meaning: &Meaning) -> bool {
    let (api, route) = (free.api, &meaning.route);
    let create = &api.operations[index];
    // Without a verb, only the response shows that a POST is not an action; a PUT on an item may only update.
    let responds = || {
        wording::has_status(create, "201")
            || !Object::returned(api, create, &route.noun()).own.is_empty()
    };
    let is_evident = || match create.request {
        Some(_) => {
            takes_object(api, index) && (meaning.is_stated || !route.has_item() && responds())
        }
        None => {
            meaning.is_stated
                && (route.has_item()
                    || !fields::in_query(create).is_empty()
                    || meaning.verb == Verb::Create)
        }
    };
    meaning.verb.may_create()
        && matches!(create.method, Method::Post | Method::Put)
        && (!route.is_on_item || meaning.verb == Verb::Create)
        && !route.is_qualified
        && !route.noun().is_empty()
        && !free.is_occupied(&route.collection())
        && is_evident()
        && !infer::safety::is_search(api, create)
}

impl<'a> Assembly<'a> {
    /// Gathers the related operations from the create's own collection.
    fn of_collection(free: &'a FreeOperations<'a>, index: usize, meaning: &'a Meaning) -> Self {
        let (api, route) = (free.api, &meaning.route);
        let producer = Producer::new(api, &api.operations[index], &route.noun());
        let collection = route.collection();
        let mut relatives = free.in_collection(&collection);
        let parts = free.parts(&collection);
        // `POST /groups/{id}/users` may add a user that exists, which `DELETE /users/{id}` must not delete.
        let is_new = meaning.states(Verb::Create)
            || meaning.verb != Verb::Upsert
                && producer.returned.own.len() > 2
                && !producer.takes("id");
        if is_new && !route.has_item() && producer.create.request.is_some() {
            relatives.extend(free.with_same_noun(&producer, &[collection]));
        }
        Self {
            index,
            meaning,
            producer,
            relatives,
            parts,
        }
    }

    /// Gathers them from the parent collection, for a create such as `/sources/create_custom` or `/workflows/launch`.
    fn of_parent(free: &'a FreeOperations<'a>, index: usize, meaning: &'a Meaning) -> Option<Self> {
        let api = free.api;
        let owner = meaning.route.owner().filter(|owner| !owner.has_item())?;
        let producer = Producer::new(api, &api.operations[index], &owner.noun());
        let relatives = free.in_collection(&owner.collection());
        let is_named =
            |name: &str| name != "id" && fields::own_key(name, &producer.noun) == Some("id");
        let is_read = |one: &Relative<'_>| {
            let object = Object::returned(api, one.operation, &producer.noun);
            one.meaning.verb == Verb::Read
                && !object.own.is_empty()
                && object.own == producer.returned.own
        };
        let is_same = producer.returned.own.iter().any(is_named) || relatives.iter().any(is_read);
        (meaning.states(Verb::Create) && is_same).then(|| Self {
            index,
            meaning,
            producer,
            relatives,
            parts: free.parts(&owner.collection()),
        })
    }

    /// Picks the best read, delete, list and update for the create, or explains why it is not a resource.
    fn propose(&self) -> Result<Proposal, Miss> {
        let api = self.producer.api;
        let lists = score::ranked(
            self.relatives
                .iter()
                .filter_map(|one| steps::list(&self.producer, one)),
        );
        let choices = self.choices(!lists.is_empty())?;
        let best = &choices[0];
        let mut proposal = Proposal {
            noun: self.producer.noun.clone(),
            create: Some(self.index),
            read: best.read,
            form: if self.is_item(&best.address) {
                Form::Item
            } else {
                Form::Singleton
            },
            reasons: vec![self.reason(&best.address)],
            ..Proposal::default()
        };
        let reasons = &mut proposal.reasons;
        if best.read.is_some() {
            score::winner(
                api,
                &Vec::from_iter(choices.iter().map(|one| one.item.clone())),
                reasons,
            );
        }
        proposal.delete = score::winner(api, &best.deletes, reasons);
        proposal.list = score::winner(api, &lists, reasons).filter(|_| proposal.form == Form::Item);
        if best.read.is_none() && proposal.list.is_none() {
            self.mark_unread(best, &mut proposal);
        }
        if !best.is_association {
            self.add_update(&best.address, &mut proposal);
        }
        Ok(proposal)
    }

    fn reason(&self, address: &Address) -> crate::model::Reason {
        let needed = match address.parameters.last().filter(|_| self.is_item(address)) {
            Some(key) => format!("yields the `{key}` that its other operations need"),
            None => "has the parameters of its other operations".to_owned(),
        };
        let (call, noun) = (self.producer.create.call(), &self.producer.noun);
        Fact::Assembled.because(format!("`{call}` creates the `{noun}` and {needed}"))
    }

    fn add_update(&self, address: &Address, proposal: &mut Proposal) {
        let (api, producer) = (self.producer.api, &self.producer);
        let read = proposal.read.map(|read| &api.operations[read]);
        let shown = read.map(|read| Object::returned(api, read, &producer.noun));
        let search = update::Search {
            producer,
            address,
            shown: shown.as_ref().unwrap_or(&producer.returned),
        };
        let is_item = self.is_item(address);
        let relatives = self
            .relatives
            .iter()
            .filter(|one| is_item || self.is_same_path(one));
        let all = Vec::from_iter(relatives.chain(&self.parts).copied());
        super::choose_update(&search, &all, proposal);
    }

    /// Records that the resource has no read, and adds a doubt so that it is generated only on request. An association
    /// of single objects at one path gets no doubt; requests with lists or verbs more likely edit a property of the
    /// parent.
    fn mark_unread(&self, choice: &Choice, proposal: &mut Proposal) {
        proposal.reasons.push(
            Fact::Unread.because("no operation reads it, and its delete reverses its create"),
        );
        let call = self.producer.create.call();
        if !choice.is_association
            || !self.is_item(&choice.address)
            || self.meaning.route.verb.is_some()
        {
            proposal.doubts.push(Doubt {
                rule: Fact::Unread.rule().to_owned(),
                because: format!("`{call}` creates objects that no operation reads or lists"),
                confidence: Confidence::Low,
                alternatives: vec![infer::line("create", &call)],
            });
        }
    }
}
