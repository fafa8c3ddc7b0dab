//! Indexes the *free* operations, which no resource uses yet, by collection, noun and parent, so that a create can find
//! its related operations.

use super::address::Producer;
use super::fields::{self, Object};
use super::meaning::{Meaning, Route};
use super::verb::Verb;
use crate::infer::{Proposal, fixed_segments};
use crate::model::crosses_parents;
use crate::naming;
use crate::openapi::{Api, Operation};
use std::collections::{HashMap, HashSet};

/// A noun or collection with more free operations than this is too general. The limit keeps inference linear.
const MAX_RELATED: usize = 40;

/// How an operation's path relates to the object's; the closest first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum PathRelation {
    /// The same collection, apart from verbs and plurals.
    Collection,
    /// Another collection with the same noun and the same objects.
    SameNoun,
    /// A subpath of the object.
    Part,
}

/// A free operation that may act on the same objects as a given create.
#[derive(Clone, Copy)]
pub struct Relative<'a> {
    pub index: usize,
    pub operation: &'a Operation,
    pub meaning: &'a Meaning,
    pub relation: PathRelation,
}

/// The index of free operations.
pub struct FreeOperations<'a> {
    pub api: &'a Api,
    meanings: HashMap<usize, Meaning>,
    by_collection: HashMap<String, Vec<usize>>,
    by_noun: HashMap<String, Vec<usize>>,
    by_owner: HashMap<String, Vec<usize>>,
    is_free: Vec<bool>,
    occupied: HashSet<String>,
}

impl<'a> FreeOperations<'a> {
    /// Indexes the operations that none of the `resources` uses, and notes the collections that they read from.
    pub fn beside<'p>(api: &'a Api, resources: impl Iterator<Item = &'p Proposal>) -> Self {
        let (mut is_free, mut occupied) = (vec![true; api.operations.len()], HashSet::new());
        is_free[crate::infer::proposable(api).len()..].fill(false);
        for resource in resources {
            resource
                .operations()
                .for_each(|index| is_free[index] = false);
            let read = resource.read.map(|read| &api.operations[read]);
            occupied.extend(read.map(|read| Route::of(read.method, &read.path).collection()));
        }
        Self {
            occupied,
            ..Self::of(api, is_free)
        }
    }

    pub fn of(api: &'a Api, is_free: Vec<bool>) -> Self {
        let mut meanings = HashMap::new();
        let [mut by_collection, mut by_noun, mut by_owner] =
            <[HashMap<_, Vec<usize>>; 3]>::default();
        // A `#fragment` stands for a header or a body variant, which this pass cannot match.
        let is_plain = |index: usize| !api.operations[index].path.contains('#');
        for index in (0..is_free.len()).filter(|index| is_free[*index] && is_plain(*index)) {
            let meaning = Meaning::of(&api.operations[index]);
            let route = &meaning.route;
            by_collection
                .entry(route.collection())
                .or_default()
                .push(index);
            by_noun.entry(route.noun()).or_default().push(index);
            if let Some(owner) = route.owner() {
                by_owner.entry(owner.collection()).or_default().push(index);
            }
            meanings.insert(index, meaning);
        }
        by_noun.retain(|noun, all| !noun.is_empty() && all.len() <= MAX_RELATED);
        by_collection.retain(|_, all| all.len() <= MAX_RELATED);
        Self {
            api,
            meanings,
            by_collection,
            by_noun,
            by_owner,
            is_free,
            occupied: HashSet::new(),
        }
    }

    /// The meaning of a free operation.
    pub fn meaning(&self, index: usize) -> Option<&Meaning> {
        self.meanings.get(&index).filter(|_| self.is_free[index])
    }

    /// Whether the operation was free at first, and is no longer.
    pub fn is_newly_claimed(&self, index: usize) -> bool {
        self.meanings.contains_key(&index) && !self.is_free[index]
    }

    /// Whether a resource reads from `collection`, so that no other create may take its unused operations.
    pub fn is_occupied(&self, collection: &str) -> bool {
        self.occupied.contains(collection)
    }

    pub fn claim(&mut self, indexes: impl IntoIterator<Item = usize>) {
        indexes
            .into_iter()
            .for_each(|index| self.is_free[index] = false);
    }

    fn free(&self, all: Option<&Vec<usize>>, relation: PathRelation) -> Vec<Relative<'_>> {
        let all = all.into_iter().flatten().filter_map(|index| {
            Some(Relative {
                index: *index,
                operation: &self.api.operations[*index],
                meaning: self.meaning(*index)?,
                relation,
            })
        });
        all.collect()
    }

    pub fn in_collection(&self, collection: &str) -> Vec<Relative<'_>> {
        self.free(self.by_collection.get(collection), PathRelation::Collection)
    }

    /// The free operations at subpaths of the items of `collection`.
    pub fn parts(&self, collection: &str) -> Vec<Relative<'_>> {
        self.free(self.by_owner.get(collection), PathRelation::Part)
    }

    /// The free operations with the create's noun outside `collections`. Another collection counts only if one of its
    /// operations has the same object schema as the create.
    pub fn with_same_noun(
        &self,
        producer: &Producer<'_>,
        collections: &[String],
    ) -> Vec<Relative<'_>> {
        let all = self.free(self.by_noun.get(&producer.noun), PathRelation::SameNoun);
        // Operations below a parent that only another create has belong to that create.
        let creates = all.iter().filter(|one| one.meaning.verb == Verb::Create);
        let mut creates = Vec::from_iter(creates.map(|one| one.operation.path.as_str()));
        creates.retain(|path| *path != producer.create.path);
        let is_foreign = |path: &str| {
            crosses_parents(&producer.create.path, path)
                || creates
                    .iter()
                    .any(|other| is_nearer(other, &producer.create.path, path))
        };
        let all = all
            .iter()
            .copied()
            .filter(|one| !is_foreign(&one.operation.path));
        let all = all.map(|one| (one.meaning.route.collection(), one));
        let all = Vec::from_iter(all.filter(|(collection, _)| {
            !collections.contains(collection) && !self.occupied.contains(collection)
        }));
        let proofs = all.iter().filter(|(_, one)| has_same_object(producer, one));
        let proven = Vec::from_iter(proofs.map(|(collection, _)| collection));
        let all = all
            .iter()
            .filter(|(collection, _)| proven.contains(&collection));
        all.map(|(_, one)| *one).collect()
    }
}

/// Whether a read or update returns the same properties as the create, or has most of the create's request fields.
fn has_same_object(producer: &Producer<'_>, other: &Relative<'_>) -> bool {
    let (api, noun, operation) = (producer.api, &producer.noun, other.operation);
    let has_most = |object: Object| {
        let shared = producer.taken.own.shared(&object.own);
        shared > 1 && shared * 2 > producer.taken.own.len()
    };
    let is_update = matches!(other.meaning.verb, Verb::Update | Verb::Upsert);
    if other.meaning.verb != Verb::Read && !is_update {
        return false;
    }
    let returned = Object::returned(api, operation, noun);
    returned.own.len() > 2 && returned.own == producer.returned.own
        || has_most(returned)
        || is_update
            && fields::request(operation).is_some()
            && has_most(Object::taken(api, operation, noun))
}

/// Whether `path` belongs to `other_create` rather than `this_create`: only the former has all of its fixed segments.
fn is_nearer(other_create: &str, this_create: &str, path: &str) -> bool {
    let singulars = |path| Vec::from_iter(fixed_segments(path).into_iter().map(naming::singular));
    let wanted = singulars(path);
    let has_all = |create| wanted.iter().all(|one| singulars(create).contains(one));
    has_all(other_create) && !has_all(this_create)
}
