//! Chooses the create operation of an item such as `/pets/{id}`: scores the POSTs and PUTs near its path, and records a
//! doubt if the best one may do something else.

use super::paths::{Around, Group};
use super::request_fields::{RequestFields, takes_list, takes_object};
use super::safety::is_search;
use super::score::{self, Scored};
use super::wording::{self, mentions, only_updates};
use super::{Proposal, bulk, fixed_segments, key, names, parameters};
use crate::lexicon::{nouns, scopes};
use crate::model::{Confidence, Doubt, Fact, crosses_parents};
use crate::naming::{self, verbs};
use crate::openapi::{Api, Encoding, Method, Operation};
use std::collections::BTreeSet;
use tfsdk_conventions::id;

struct Search<'a> {
    api: &'a Api,
    item: &'a Group,
    around: Around<'a>,
    read: Option<&'a Operation>,
    /// The properties that the read returns.
    object: BTreeSet<String>,
}

/// Scores the operations that may create the object at `item`, best first. `around` has the operations at nearby paths.
pub fn ranked(api: &Api, item: &Group, around: Around) -> Vec<Scored> {
    let read = item.get(&Method::Get).map(|read| &api.operations[*read]);
    let object = read.map(|read| returned(api, read, &read.path));
    let mut search = Search {
        api,
        item,
        around,
        read,
        object: object.unwrap_or_default(),
    };
    let replaces_bulk = search.replaces_bulk();
    if replaces_bulk {
        (search.around.post, search.around.create_verb) = (None, None);
    }
    search.around.post = search
        .around
        .post
        .filter(|post| !is_search(api, &api.operations[*post]));
    let mut all = search.with_object_body();
    if let Some(index) = association(api, item).filter(|_| all.is_empty()) {
        let because = "a request without a body that a DELETE reverses";
        return vec![Scored::new(index, Fact::Association.rule(), 4, because)];
    }
    if all.is_empty() {
        all.extend(search.bodiless_on_item());
    }
    if let Some(read) = read.filter(|_| search.on_item(Method::Delete).is_some()) {
        all.extend(search.bodiless_on_collection());
        all.extend(search.elsewhere(read));
        all.extend(search.of_source_text(read));
    }
    all.retain(|one| {
        let create = &api.operations[one.index];
        !is_search(api, create)
            && !item.iter().any(|(method, other)| {
                *method != Method::Get
                    && crosses_parents(&create.path, &api.operations[*other].path)
            })
    });
    score::ranked(all.into_iter().map(|one| {
        let id = gen_search::words::id(&api.operations[one.index]);
        let same = search.returns_object(one.index);
        one.with(same, 2, "has the same response as the read")
            .with(mentions(id, verbs::CREATING), 2, "named as a create")
            .with(
                replaces_bulk,
                1,
                "the POST on the collection is a bulk create",
            )
    }))
}

impl Search<'_> {
    fn on_item(&self, method: Method) -> Option<usize> {
        self.item.get(&method).copied()
    }

    fn returns_object(&self, index: usize) -> bool {
        let create = &self.api.operations[index];
        let same = |read: &Operation| returned(self.api, create, &read.path) == self.object;
        !self.object.is_empty() && self.read.is_some_and(same)
    }

    /// The POST and the PUT on the item that are described as creates.
    fn creating_on_item(&self) -> impl Iterator<Item = usize> {
        let post = self
            .on_item(Method::Post)
            .filter(|_| self.around.below.is_none());
        let both = post.into_iter().chain(self.on_item(Method::Put));
        both.filter(|index| {
            let operation = &self.api.operations[*index];
            wording::creates(operation)
        })
    }

    /// Whether the collection's POST creates several objects, and the item has a create for one.
    fn replaces_bulk(&self) -> bool {
        let is_bulk = |post: usize| bulk::is_bulk(self.api, &self.api.operations[post]);
        let posts = [self.around.post, self.around.create_verb];
        let mut posts = posts.into_iter().flatten().peekable();
        self.creating_on_item().next().is_some() && posts.peek().is_some() && posts.all(is_bulk)
    }

    /// Candidates with an object as their body, on the collection or on the item.
    fn with_object_body(&self) -> Vec<Scored> {
        let (api, around) = (self.api, self.around);
        // Objects that are created many at once get their ids from the API: no PUT creates one.
        let in_bulk = around.post.is_some_and(|index| takes_list(api, index));
        let put = self.on_item(Method::Put).filter(|_| !in_bulk);
        let post = self
            .on_item(Method::Post)
            .filter(|_| around.below.is_none());
        // `POST /plugins/{name}` writes another item, and is not the collection of `/plugins/{type}/{name}`.
        let is_collection = |index: &usize| {
            let last = |index: usize| api.operations[index].path.rsplit('/').next();
            post.is_none_or(|post| last(post) != last(*index))
        };
        let on_collection = around.post.filter(is_collection);
        let at_verb = "POST on an action path of the collection";
        let rows = [
            (
                on_collection,
                Fact::PostOnCollection,
                10,
                "POST on the collection",
            ),
            (around.create_verb, Fact::PostOnVerb, 10, at_verb),
            (put, Fact::PutOnItem, 8, "PUT on the item"),
            (post, Fact::PostOnItem, 7, "POST on the item"),
        ];
        let scored = rows
            .into_iter()
            .filter_map(|(index, fact, points, because)| {
                let index = index.filter(|index| takes_object(api, *index))?;
                let updates =
                    [put, post].contains(&Some(index)) && only_updates(&api.operations[index]);
                Some(Scored::new(index, fact.rule(), points, because).with(
                    updates,
                    -4,
                    "described as an update",
                ))
            });
        scored.collect()
    }

    /// A create that takes only the name in its path; the update sets the rest.
    fn bodiless_on_item(&self) -> Option<Scored> {
        let is_bodiless = |index: &usize| self.api.operations[*index].request.is_none();
        let index = self.creating_on_item().find(is_bodiless)?;
        let because = "a request without a body on the item, described as a create";
        (!self.object.is_empty()).then(|| Scored::new(index, "create.bodiless", 6, because))
    }

    /// A POST without a body on the collection that returns the object.
    fn bodiless_on_collection(&self) -> Option<Scored> {
        let is_bare = |post: &usize| {
            self.api.operations[*post].request.is_none() && self.returns_object(*post)
        };
        let index = self.around.post.filter(is_bare)?;
        let because = "POST without a body on the collection";
        Some(Scored::new(
            index,
            Fact::PostOnCollection.rule(),
            4,
            because,
        ))
    }

    /// `POST /recipes` for `/recipes/{folder}/{id}`, if it takes source text and returns both parameters.
    fn of_source_text(&self, read: &Operation) -> Option<Scored> {
        let operations = super::proposable(self.api);
        let is_create = |post: usize| !only_updates(&operations[post]);
        if !key(&read.path).ends_with("/{}/{}") || self.around.post.is_some_and(is_create) {
            return None;
        }
        let above = read.path.rsplitn(3, '/').nth(2)?;
        let start = operations.partition_point(|operation| operation.path.as_str() < above);
        let mut at_path = operations[start..]
            .iter()
            .take_while(|operation| operation.path == above);
        let index = start + at_path.position(|operation| operation.method == Method::Post)?;
        let create = &operations[index];
        let returned = returned(self.api, create, &read.path);
        let mut keys = parameters(&read.path).into_iter().rev().take(2);
        let fits = create.body()?.whole == Some(Encoding::Text)
            && keys.all(|name| returned.contains(&name));
        let because = "a POST of source text that returns the parameters of the item";
        fits.then(|| Scored::new(index, Fact::CreateElsewhere.rule(), 11, because))
    }

    /// Creates at other paths with the same noun.
    fn elsewhere(&self, read: &Operation) -> Vec<Scored> {
        let (api, around) = (self.api, self.around);
        let others = around.elsewhere.iter().copied().filter(|index| {
            let other = &api.operations[*index];
            let has_usable_path = can_bind(other, read) || is_below_parent(other, read);
            around.post.is_none()
                && has_usable_path
                && takes_object(api, *index)
                && (is_plural_of(other, read)
                    || self.returns_object(*index)
                    || self.takes_object_fields(*index))
        });
        let scored = others.map(|index| {
            let create = &api.operations[index];
            let scored = Scored::new(
                index,
                Fact::CreateElsewhere.rule(),
                5,
                "a path with the same noun",
            );
            scored
                .with(
                    names_owner(create, read),
                    1,
                    "names the owner in the item's path",
                )
                .with(create.deprecated, -3, "deprecated")
                .with(
                    create.path.contains("/admin/"),
                    -1,
                    "needs an administrator",
                )
        });
        scored.collect()
    }

    /// Whether the operation is described as a create, and most of its fields are in the read's response.
    fn takes_object_fields(&self, index: usize) -> bool {
        let create = &self.api.operations[index];
        let is_import = self.read.is_some_and(|read| imports_into(create, read));
        if !wording::creates(create) && !is_import {
            return false;
        }
        let taken = RequestFields::of(self.api, index);
        let shared = taken.fields().intersection(&self.object).count();
        let item_has_create = [Method::Put, Method::Post].iter().any(|method| {
            let on_item = self
                .on_item(*method)
                .map(|on_item| &self.api.operations[on_item]);
            on_item.is_some_and(wording::creates)
        });
        !item_has_create && shared > 1 && shared * 2 >= taken.fields().len()
    }
}

/// Whether `create` has a parent whose parameter is called like the item's id: `/racks/{id}/widgets` for
/// `/widgets/{id}`.
fn is_below_parent(create: &Operation, read: &Operation) -> bool {
    let shared = super::shared_parameters(&create.path, &read.path);
    let (create_parameters, read_parameters) = (parameters(&create.path), parameters(&read.path));
    shared + 1 == read_parameters.len() && create_parameters.len() > shared
}

/// Whether the only parent of `create` is the first part of the item's key: `/orgs/{org}/repos` for
/// `/repos/{owner}/{repo}`.
pub fn names_owner(create: &Operation, read: &Operation) -> bool {
    let (create_parameters, read_parameters) = (parameters(&create.path), parameters(&read.path));
    matches!((&create_parameters[..], &read_parameters[..]), ([_], [owner, _]) if scopes::OWNER_PARAMETERS.contains(&naming::fold(owner).as_str()))
        && key(&read.path).ends_with("/{}/{}")
        && !key(&create.path).ends_with("{}")
        && super::shared_parameters(&create.path, &read.path) == 0
}

/// The names of the properties in a response, without the envelope of the object at `path`.
pub fn returned(api: &Api, operation: &Operation, path: &str) -> BTreeSet<String> {
    let Some(response) = operation.success() else {
        return BTreeSet::new();
    };
    let noun = names::noun_of(path);
    let (_, object) = super::unwrap(api, response, &noun.as_str().into());
    let object = super::flat(api, &object);
    object
        .properties()
        .iter()
        .map(|one| one.name.clone())
        .collect()
}

/// `POST /silences` beside `GET /silence/{id}`.
fn is_plural_of(create: &Operation, read: &Operation) -> bool {
    let item = key(&read.path);
    let collection = item.strip_suffix("/{}").unwrap_or(&item);
    create.method == Method::Post && key(&create.path) == format!("{collection}s")
}

/// `POST /models/import` beside `GET /models/{id}`.
fn imports_into(create: &Operation, read: &Operation) -> bool {
    let (path, item) = (key(&create.path), key(&read.path));
    path.rsplit_once('/').is_some_and(|(collection, verb)| {
        verbs::IMPORT_SEGMENTS.contains(&verb) && item == format!("{collection}/{{}}")
    })
}

/// Whether the create's path parameters can become attributes: each is shared with the read's path, or has a name that
/// the read does not use.
fn can_bind(create: &Operation, read: &Operation) -> bool {
    let shared = super::shared_parameters(&create.path, &read.path);
    let (create_parameters, read_parameters) = (parameters(&create.path), parameters(&read.path));
    shared < read_parameters.len()
        && create_parameters
            .iter()
            .skip(shared)
            .all(|name| !read_parameters.contains(name))
}

/// The PUT or POST without a body that links two objects, such as `PUT /teams/{id}/members/{user}`, if a DELETE undoes
/// it.
fn association(api: &Api, item: &Group) -> Option<usize> {
    item.get(&Method::Delete)?;
    // A path that takes every method is a proxy.
    let several = item.contains_key(&Method::Put) && item.contains_key(&Method::Post);
    if several || item.contains_key(&Method::Patch) {
        return None;
    }
    [Method::Put, Method::Post]
        .into_iter()
        .filter_map(|method| item.get(&method).copied())
        .find(|index| api.operations[*index].request.is_none())
        // If the request only updates, the DELETE removes the object itself rather than a link to it.
        .filter(|index| !only_updates(&api.operations[*index]))
}

/// The doubt about the best create in `ranked`, if any.
pub fn doubt(api: &Api, proposal: &Proposal, ranked: &[Scored], around: Around) -> Option<Doubt> {
    let best = ranked.first()?;
    let create = &api.operations[best.index];
    let call = create.call();
    let last = |text: &str| {
        let words = naming::attribute(text).unwrap_or_default();
        naming::singular(words.rsplit('_').next().unwrap_or_default())
    };
    let noun = last(fixed_segments(&create.path).pop().unwrap_or_default());
    let by_id = id::PRIMARY.contains(&last(&create.path).as_str());
    let has_unusable_create = around.post.is_some_and(|post| !takes_object(api, post));
    let is_final = proposal.update.is_none() && proposal.delete.is_none();
    let is_tied = ranked.get(1).is_some_and(|next| next.points == best.points);
    let is_on_item = best.is(Fact::PutOnItem) || best.is(Fact::PostOnItem);
    let (rule, confidence, because) = if is_on_item && only_updates(create) {
        // Users choose names, but an id comes from an object that exists already.
        let confidence = if by_id || has_unusable_create {
            Confidence::Low
        } else {
            Confidence::Medium
        };
        (
            "create.only_updates",
            confidence,
            "is described as an update and may create nothing",
        )
    } else if is_final && nouns::EVENTS.contains(&noun.as_str()) {
        (
            "create.event",
            Confidence::Low,
            "starts something that cannot be updated or deleted",
        )
    } else if is_tied && !best.is(Fact::PostOnCollection) {
        (
            "create.tie",
            Confidence::Medium,
            "has the same score as another operation",
        )
    } else if best.is(Fact::CreateElsewhere) {
        (
            Fact::CreateElsewhere.rule(),
            Confidence::Medium,
            "is not a POST on the item's collection",
        )
    } else {
        return None;
    };
    let lines = ranked
        .iter()
        .map(|one| super::line("create", &api.operations[one.index].call()));
    Some(Doubt {
        rule: rule.to_owned(),
        because: format!("`{call}` {because}"),
        confidence,
        alternatives: lines.collect(),
    })
}
