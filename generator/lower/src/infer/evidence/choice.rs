//! Lists the ways in which a create's related operations can read and delete its object. `assemble` takes the best.

use super::address::Address;
use super::assemble::Assembly;
use super::family::{PathRelation, Relative};
use super::fields::{self, Input, Object};
use super::miss::Miss;
use super::steps;
use super::verb::Verb;
use crate::infer::score::{self, Scored};
use crate::infer::{self, parameters};
use crate::openapi::Method;
use tfsdk_conventions::collections::OrderBy;

/// One way to address the object, with the operations that use this address.
pub struct Choice {
    pub address: Address,
    pub read: Option<usize>,
    /// The best first.
    pub deletes: Vec<Scored>,
    /// The read, or without one the delete.
    pub item: Scored,
    /// Whether the resource is an association: the delete takes the values that the create sent, and there is no read.
    pub is_association: bool,
}

impl Assembly<'_> {
    /// The ways to address the object, best first: through a read or, if no read fits, through a delete. The error is
    /// the most promising failure.
    pub fn choices(&self, is_listed: bool) -> Result<Vec<Choice>, Miss> {
        let (mut choices, mut misses) = (Vec::new(), Vec::new());
        let mut keep_or_record = |found| match found {
            Ok(choice) => Some(choice),
            Err(miss) => {
                misses.push(miss);
                None
            }
        };
        let reads = self.relatives.iter();
        let reads = reads.filter_map(|one| Some((one, steps::read(&self.producer, one)?)));
        choices.extend(reads.filter_map(|(one, scored)| keep_or_record(self.by_read(one, scored))));
        if choices.is_empty() {
            choices.extend(
                self.related_deletes()
                    .filter_map(|one| keep_or_record(self.by_delete(one, is_listed))),
            );
        }
        choices.order_by_key(|one| std::cmp::Reverse(one.item.points));
        match choices.is_empty() {
            true => Err(misses
                .into_iter()
                .min_by_key(Miss::distance)
                .unwrap_or(Miss::Alone)),
            false => Ok(choices),
        }
    }

    /// Whether `address` selects one of many objects.
    pub fn is_item(&self, address: &Address) -> bool {
        let create = self.producer.create;
        let is_complete = || {
            address
                .missing(create, create, "")
                .is_some_and(|missing| missing.is_empty())
        };
        self.meaning.route.has_item()
            || address.parameters.len() > parameters(&create.path).len()
            || !is_complete()
    }

    pub fn is_same_path(&self, other: &Relative<'_>) -> bool {
        infer::key(&other.meaning.route.path()) == infer::key(&self.meaning.route.path())
    }

    fn related_deletes(&self) -> impl Iterator<Item = &Relative<'_>> {
        self.relatives
            .iter()
            .filter(|one| one.meaning.verb == Verb::Delete)
    }

    /// The choice in which `read` reads the object, with the deletes that take the same address.
    fn by_read(&self, read: &Relative<'_>, scored: Scored) -> Result<Choice, Miss> {
        let closest = |one: &&Relative<'_>| {
            (
                one.relation != read.relation,
                one.meaning.route.is_qualified,
            )
        };
        let delete = self.related_deletes().min_by_key(closest);
        let address = self.address(read, delete)?;
        let deletes = self.deletes(&address);
        let is_found = match self.is_item(&address) {
            // Without a verb or a delete, a name in the query only filters a list.
            true => address.keys == 0 || read.meaning.route.verb.is_some() || !deletes.is_empty(),
            // Where nothing deletes a singleton, each create might add another object.
            false => {
                (self.meaning.verb == Verb::Upsert || !deletes.is_empty())
                    && self.reads_singleton(read)
            }
        };
        is_found
            .then_some(())
            .ok_or(Miss::Unaddressed(read.index))?;
        Ok(Choice {
            item: scored.with(!deletes.is_empty(), 3, "has the keys of a delete"),
            read: Some(read.index),
            is_association: false,
            address,
            deletes,
        })
    }

    /// Whether the read returns the one object that the create writes, and not a list of such objects.
    fn reads_singleton(&self, read: &Relative<'_>) -> bool {
        let (api, producer) = (self.producer.api, &self.producer);
        let (taken, object) = (
            &producer.taken.own,
            Object::returned(api, read.operation, &producer.noun),
        );
        let shared = object.own.shared(taken);
        let is_list = Object::listed(api, read.operation).is_some_and(|element| {
            element.all.shared(taken) >= shared && object.own.len() <= 3 + shared
        });
        let is_same = object.own.len() > 1 && object.own == producer.returned.own;
        let returns_request = shared * 2 > taken.len()
            || object.own.len() == 1
                && object.all.shared(&producer.taken.all) * 2 > producer.taken.all.len();
        let is_set = self.meaning.states(Verb::Upsert);
        self.is_same_path(read)
            && steps::takes_no_key(producer, read)
            && (is_same && is_set || (is_same || returns_request) && !is_list)
    }

    /// The choice for an object without a read, addressed as `delete` addresses it.
    fn by_delete(&self, delete: &Relative<'_>, is_listed: bool) -> Result<Choice, Miss> {
        let producer = &self.producer;
        let inputs = fields::inputs(producer.api, delete.operation);
        let is_get =
            |one: &Relative<'_>| one.operation.method == Method::Get && self.is_same_path(one);
        let has_get = self.relatives.iter().any(is_get);
        let reverses = self.reverses(delete, &inputs);
        let has_structure = inputs.iter().any(|one| !one.is_scalar && !one.is_in_query);
        let address = match reverses && has_structure && !has_get {
            true => Address::in_path(delete.operation),
            false => self.address(delete, None)?,
        };
        let is_item = self.is_item(&address);
        let is_association =
            reverses && !has_get && !(is_listed && is_item) && (has_structure || is_item);
        let id = address.parameters.last();
        let is_assigned = id.is_some_and(|id| producer.returned.key(id, &producer.noun).is_some());
        let is_found = is_item && (is_listed || is_assigned && self.meaning.is_stated && !has_get);
        let scored =
            steps::delete(producer, &address, delete).filter(|_| is_association || is_found);
        let scored = scored.ok_or(Miss::Unread(delete.index))?;
        Ok(Choice {
            deletes: vec![scored.clone()],
            item: scored,
            read: None,
            address,
            is_association,
        })
    }

    /// Whether the delete has the create's path and takes only values that the create sent.
    fn reverses(&self, delete: &Relative<'_>, inputs: &[Input]) -> bool {
        let is_sent =
            |one: &Input| self.producer.takes(&one.name) || one.is_in_query && !one.is_required;
        self.is_same_path(delete)
            && parameters(&delete.operation.path) == parameters(&self.producer.create.path)
            && self.meaning.is_stated
            && (self.meaning.route.has_item()
                || inputs.iter().any(|one| self.producer.takes(&one.name)))
            && inputs.iter().all(is_sent)
    }

    fn address(&self, item: &Relative<'_>, delete: Option<&Relative<'_>>) -> Result<Address, Miss> {
        let producer = &self.producer;
        let unknown = |key| Miss::Unknown {
            key,
            operation: item.index,
        };
        let address = producer.address(item.operation, delete.map(|one| one.operation));
        let is_described =
            !producer.returned.own.is_empty() || item.relation != PathRelation::Collection;
        // A parameter before the noun is the id of another object.
        let is_unknown =
            |id: &String| !item.meaning.route.has_item() || is_described && !producer.fills(id);
        match producer
            .open_parameters(item.operation)
            .pop()
            .filter(is_unknown)
        {
            Some(id) => Err(unknown(id)),
            None => address.map_err(|key| match producer.returned.own.get(&key) {
                Some(_) if !producer.takes(&key) => Miss::Untaken {
                    key,
                    operation: item.index,
                },
                _ => unknown(key),
            }),
        }
    }

    fn deletes(&self, address: &Address) -> Vec<Scored> {
        let is_item = self.is_item(address);
        let deletes = self.related_deletes().filter(|one| {
            is_item || self.is_same_path(one) && steps::takes_no_key(&self.producer, one)
        });
        score::ranked(deletes.filter_map(|one| steps::delete(&self.producer, address, one)))
    }
}
