//! Finds the unused operations that may create the objects of a family, the likeliest first.
//!
//! | For `/programs/{id}` | Needs |
//! | --- | --- |
//! | `POST /programs`, `PUT /programs/{id}` | Nothing else |
//! | `POST /programs/public` | To be described as a create, or to return the object or its key |
//! | `POST /hosts/{id}/programs` | To be described as a create |
//! | `POST /setup/new` | That, and to return the schema of the read |
//!
//! For `/hosts/{host_id}/programs/{id}`, `POST /programs` needs to take the `host_id`.

use super::families::{Operation, Operations, Use};
use crate::infer::evidence::fields::{self, Object};
use crate::infer::{self, Proposal, bulk, safety, wording};
use crate::lexicon::first_sentence;
use crate::naming::{Verb, verbs};
use crate::openapi::{self, Api, Method, Shape};
use crate::source::Position;
use std::collections::HashMap;
use tfsdk_conventions::collections::OrderBy;

/// A noun or a schema with more creates elsewhere is too general to match.
const MAX_ELSEWHERE: usize = 8;

pub struct Creates<'a> {
    api: &'a Api,
    operations: &'a Operations<'a>,
    /// The unused operations that are described as creates.
    by_noun: HashMap<String, Vec<&'a Operation<'a>>>,
    by_response: HashMap<Position, Vec<&'a Operation<'a>>>,
    /// The unused `POST`s to a collection without a parent, by noun.
    top_level: HashMap<String, Vec<&'a Operation<'a>>>,
}

impl<'a> Creates<'a> {
    pub fn new(api: &'a Api, operations: &'a Operations<'a>) -> Self {
        let mut by_noun = HashMap::<String, Vec<&Operation<'_>>>::new();
        let mut by_response = HashMap::<Position, Vec<&Operation<'_>>>::new();
        for create in operations
            .unused()
            .filter(|operation| is_described(operation))
        {
            by_noun
                .entry(create.meaning.route.noun())
                .or_default()
                .push(create);
            if let Some(response) = response(api, create) {
                by_response.entry(response).or_default().push(create);
            }
        }
        by_noun.retain(|_, creates| creates.len() <= MAX_ELSEWHERE);
        by_response.retain(|_, creates| creates.len() <= MAX_ELSEWHERE);
        let mut top_level = HashMap::<String, Vec<&Operation<'_>>>::new();
        for post in operations.unused().filter(|post| is_top_level_post(post)) {
            let noun = post.meaning.route.noun();
            top_level.entry(noun).or_default().push(post);
        }
        Self {
            api,
            operations,
            by_noun,
            by_response,
            top_level,
        }
    }

    /// For an `object` that no resource manages.
    pub fn of_unmanaged(
        &self,
        delete: &Operation<'_>,
        object: &Proposal,
        key: Option<&str>,
    ) -> Vec<usize> {
        let is_conventional = |create: &&Operation<'_>| {
            let is_plain_post =
                create.documented.method == Method::Post && create.meaning.verb == Verb::Other;
            create.depth <= delete.depth && (create.meaning.verb.may_create() || is_plain_post)
        };
        let mut creates: Vec<&Operation<'_>> = self.operations.beside(delete);
        creates.retain(is_conventional);
        creates.order_by_key(|create| {
            (
                create.documented.deprecated,
                create.meaning.verb != Verb::Create,
            )
        });

        let mut below = self.operations.below(delete);
        // Many operations answer 201 and create nothing. That suffices only if no response shows the object.
        let is_unseen = object.read.or(object.list).is_none();
        below.retain(|create| {
            let is_unrefuted = is_described(create) && (is_unseen || is_worded(create));
            is_unrefuted || self.returns_object(create, object, key)
        });
        creates.extend(below);
        creates.extend(self.elsewhere(delete, object));
        if creates.is_empty() {
            creates = self.taking_parents(delete, &object.noun);
        }
        // A list of one would replace all others, or could not be told from them.
        creates.retain(|create| {
            let adds_items = key.is_some() && create.documented.method == Method::Post;
            adds_items || !takes_list(self.api, create.documented)
        });
        self.usable(creates)
    }

    /// For the objects of a `resource`. These need more evidence, because nothing is missing without them.
    pub fn beside_managed(&self, item: &Operation<'_>, resource: &Proposal) -> Vec<usize> {
        let api = self.api;
        let key = infer::parameters(&item.documented.path).pop();
        let mut creates: Vec<&Operation<'_>> = self.operations.below(item);
        creates.extend(self.elsewhere(item, resource));
        creates.retain(|create| create.usage == Use::Unused);
        if creates.is_empty() || resource.delete.is_none() {
            return Vec::new();
        }
        let shown = self.shown(resource).unwrap_or_default();
        creates.retain(|create| {
            let documented = create.documented;
            let taken = Object::taken(api, documented, &resource.noun);
            is_described(create)
                && !documented.deprecated
                && !bulk::is_bulk(api, documented)
                && !infer::is_for_tests(&documented.path, &item.documented.path)
                && taken.own.shared(&shown.all) > 0
                && self.returns_object(create, resource, key.as_deref())
        });
        self.usable(creates)
    }

    /// Those at other paths. One below the item, such as `/programs/{id}/clone`, needs an object that exists.
    fn elsewhere(&self, item: &Operation<'_>, object: &Proposal) -> Vec<&'a Operation<'a>> {
        if object.read.is_none() || !item.meaning.route.has_item() {
            return Vec::new();
        }
        let key = infer::parameters(&item.documented.path).pop();
        let with_noun = self.by_noun.get(&item.meaning.route.noun());
        let with_response = self
            .read_response(object)
            .and_then(|schema| self.by_response.get(&schema));
        let below_item = format!("{}/", infer::key(&item.meaning.route.path()));
        let mut creates: Vec<&'a Operation<'a>> = with_noun
            .into_iter()
            .chain(with_response)
            .flatten()
            .copied()
            .collect();
        creates.retain(|create| {
            create.meaning.verb != Verb::Add
                && !infer::key(&create.documented.path).starts_with(&below_item)
                && self.returns_object(create, object, key.as_deref())
        });
        creates
    }

    /// Those at the top level whose body has each parent of the `item`.
    fn taking_parents(&self, item: &Operation<'_>, noun: &str) -> Vec<&'a Operation<'a>> {
        let mut parents = infer::parameters(&item.documented.path);
        parents.pop();
        if parents.is_empty() || !item.meaning.route.has_item() {
            return Vec::new();
        }
        let mut creates = self.top_level.get(noun).cloned().unwrap_or_default();
        creates.retain(|create| {
            let taken = fields::writable(self.api, create.documented, noun);
            parents.iter().all(|parent| taken.get(parent).is_some())
        });
        creates
    }

    fn usable(&self, creates: Vec<&Operation<'_>>) -> Vec<usize> {
        let mut indexes = Vec::new();
        for create in creates {
            let is_usable = create.usage == Use::Unused
                && matches!(create.documented.method, Method::Post | Method::Put)
                && !safety::is_search(self.api, create.documented);
            if is_usable && !indexes.contains(&create.index) {
                indexes.push(create.index);
            }
        }
        indexes
    }

    /// Whether the response has the schema of the read, or little but the `key`.
    fn returns_object(&self, create: &Operation<'_>, object: &Proposal, key: Option<&str>) -> bool {
        let schema = response(self.api, create);
        if schema.is_some() && schema == self.read_response(object) {
            return true;
        }
        let returned = Object::returned(self.api, create.documented, &object.noun).own;
        let shared = self
            .shown(object)
            .map_or(0, |shown| returned.shared(&shown.own));
        let has_key =
            key.is_some_and(|key| fields::key_for(&returned, key, &object.noun).is_some());
        has_key && returned.len() <= 2 * shared.max(1)
    }

    fn read_response(&self, object: &Proposal) -> Option<Position> {
        response(self.api, self.operations.get(object.read?)?)
    }

    /// The object as its read or its list returns it.
    fn shown(&self, object: &Proposal) -> Option<Object> {
        match object.read {
            Some(read) => Some(Object::returned(
                self.api,
                &self.api.operations[read],
                &object.noun,
            )),
            None => Object::listed(self.api, &self.api.operations[object.list?]),
        }
    }
}

fn is_described(operation: &Operation<'_>) -> bool {
    let documented = operation.documented;
    let says_so = wording::creates(documented) || is_worded(operation);
    documented.method == Method::Post && operation.meaning.verb.may_create() && says_so
}

fn is_top_level_post(operation: &Operation<'_>) -> bool {
    let verb = operation.meaning.verb;
    let may_create = verb.may_create() || verb == Verb::Other;
    operation.documented.method == Method::Post && operation.depth == 0 && may_create
}

fn is_worded(operation: &Operation<'_>) -> bool {
    let documented = operation.documented;
    let creates = |text: &str| wording::mentions(text, verbs::CREATING);
    creates(&wording::title(documented)) || creates(first_sentence(&documented.description))
}

pub fn takes_list(api: &Api, create: &openapi::Operation) -> bool {
    fields::request(create).is_some_and(|body| matches!(api.schema(body).shape, Shape::Array(_)))
}

/// The schema of a response that has properties.
pub fn response(api: &Api, operation: &Operation<'_>) -> Option<Position> {
    let schema = api.schema(operation.documented.success()?);
    (!schema.properties().is_empty()).then(|| schema.position.clone())
}
