//! Scores the operations that may create an item, and doubts those that may do something else.

use super::operations::{Around, Group, takes_list, takes_object};
use super::score::{self, Scored};
use super::{Proposal, fixed_segments, key, names, parameters};
use crate::model::{Confidence, Doubt};
use crate::naming;
use crate::openapi::{Api, Method, Operation};
use std::collections::BTreeSet;

pub const ASSOCIATION: &str = "create.association";
const COLLECTION: &str = "create.post_collection";
const ELSEWHERE: &str = "create.elsewhere";

const CREATING: [&str; 4] = ["create", "add", "new", "upsert"];
/// Nouns for the record of something that happened once.
const EVENTS: [&str; 9] = [
    "action",
    "batch",
    "execution",
    "export",
    "import",
    "job",
    "payment",
    "run",
    "task",
];

/// The candidates, best first.
pub fn ranked(api: &Api, item: &Group, around: Around) -> Vec<Scored> {
    let own = |method| item.get(&method).copied();
    let read = own(Method::Get).map(|read| &api.operations[read]);
    let object = read
        .map(|read| returned(api, read, &read.path))
        .unwrap_or_default();
    let returns_object = |index: usize| {
        let same = |read: &Operation| returned(api, &api.operations[index], &read.path) == object;
        !object.is_empty() && read.is_some_and(same)
    };
    // Objects that are created many at once get their ids from the API: no PUT creates one.
    let in_bulk = around.post.is_some_and(|index| takes_list(api, index));
    let put = own(Method::Put).filter(|_| !in_bulk);
    let post = own(Method::Post).filter(|_| around.below.is_none());
    // `POST /plugins/{name}` writes another item, and is not the collection of `/plugins/{type}/{name}`.
    let is_collection = |index: &usize| {
        let last = |index: usize| api.operations[index].path.rsplit('/').next();
        post.is_none_or(|post| last(post) != last(*index))
    };
    let usual = [
        (
            around.post.filter(is_collection),
            COLLECTION,
            10,
            "POST on the collection",
        ),
        (
            around.create_verb,
            "create.verb",
            10,
            "POST at a verb of the collection",
        ),
        (put, "create.put_item", 8, "PUT on the item"),
        (post, "create.post_item", 7, "POST on the item"),
    ];
    let usual = usual
        .into_iter()
        .filter_map(|(index, rule, points, because)| {
            let index = index.filter(|index| takes_object(api, *index))?;
            let updates =
                [put, post].contains(&Some(index)) && only_updates(&api.operations[index]);
            Some(Scored::new(index, rule, points, because).with(
                updates,
                -4,
                "described as an update",
            ))
        });
    let mut all: Vec<Scored> = usual.collect();
    if let Some(index) = association(api, item).filter(|_| all.is_empty()) {
        let because = "a request without a body that a DELETE undoes";
        return vec![Scored::new(index, ASSOCIATION, 4, because)];
    }
    if let (Some(read), Some(_)) = (read, own(Method::Delete)) {
        let bare = |post: &usize| api.operations[*post].request.is_none() && returns_object(*post);
        all.extend(around.post.filter(bare).map(|index| {
            Scored::new(
                index,
                COLLECTION,
                4,
                "POST without a body on the collection",
            )
        }));
        let others = around.elsewhere.iter().copied().filter(|index| {
            let other = &api.operations[*index];
            around.post.is_none()
                && can_bind(other, read)
                && takes_object(api, *index)
                && (is_plural_of(other, read) || returns_object(*index))
        });
        all.extend(
            others.map(|index| Scored::new(index, ELSEWHERE, 5, "a path with the same noun")),
        );
    }
    score::ranked(all.into_iter().map(|one| {
        let id = api.operations[one.index].id.as_deref().unwrap_or_default();
        let same = returns_object(one.index);
        one.with(same, 2, "returns what the read returns").with(
            mentions(id, &CREATING),
            2,
            "named as a create",
        )
    }))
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

/// Whether each parameter of the create is either the read's at the same place or has a name of its own.
fn can_bind(create: &Operation, read: &Operation) -> bool {
    let shared = super::shared_parameters(&create.path, &read.path);
    let (own, known) = (parameters(&create.path), parameters(&read.path));
    shared < known.len() && own.iter().skip(shared).all(|name| !known.contains(name))
}

/// A request without a body that links two objects and can be undone.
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
        // Then the DELETE removes the object itself, and no link to it.
        .filter(|index| !only_updates(&api.operations[*index]))
}

fn mentions(text: &str, verbs: &[&str]) -> bool {
    let words = naming::attribute(text).unwrap_or_default();
    words
        .split('_')
        .any(|word| verbs.contains(&word.trim_end_matches('s')))
}

/// Whether the document calls it an update and nowhere hints that it creates as well.
fn only_updates(operation: &Operation) -> bool {
    let title = format!(
        "{} {}",
        operation.id.as_deref().unwrap_or_default(),
        operation.summary
    );
    mentions(&title, &["update", "edit", "modify"])
        && !mentions(&title, &CREATING)
        && !operation.description.to_lowercase().contains("creat")
        && operation.responses.iter().all(|one| one.status != "201")
}

/// What speaks against the first of `ranked`.
pub fn doubt(api: &Api, proposal: &Proposal, ranked: &[Scored], around: Around) -> Option<Doubt> {
    let best = ranked.first()?;
    let create = &api.operations[best.index];
    let call = create.call();
    let last = |text: &str| {
        let words = naming::attribute(text).unwrap_or_default();
        naming::singular(words.rsplit('_').next().unwrap_or_default())
    };
    let noun = last(fixed_segments(&create.path).pop().unwrap_or_default());
    let by_id = matches!(last(&create.path).as_str(), "id" | "uuid" | "pk");
    let has_unusable_create = around.post.is_some_and(|post| !takes_object(api, post));
    let is_final = proposal.update.is_none() && proposal.delete.is_none();
    let is_tied = ranked.get(1).is_some_and(|next| next.points == best.points);
    let (rule, confidence, because) = if best.rule.ends_with("_item") && only_updates(create) {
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
    } else if is_final && EVENTS.contains(&noun.as_str()) {
        (
            "create.event",
            Confidence::Low,
            "starts something that cannot be updated or deleted",
        )
    } else if is_tied && best.rule != COLLECTION {
        (
            "create.tie",
            Confidence::Medium,
            "has the same score as another operation",
        )
    } else if best.rule == ELSEWHERE {
        (
            ELSEWHERE,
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
