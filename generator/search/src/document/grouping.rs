//! Groups a document's operations into families: finds each create, and the operations whose paths have the same
//! *topic*, the set of words other than verbs.

use super::family::{Family, is_id, stem};
use super::wording::Wording;
use super::{Input, Operation, PATH, input};
use gen_input::openapi::{self, Api, Method};
use gen_model::naming::Verb;
use std::collections::{BTreeMap, BTreeSet};
use tfsdk_conventions::collections::OrderBy;
use tfsdk_conventions::fold;

/// Groups each create with its candidate reads, updates and deletes, among the indexes that pass `is_allowed`.
pub fn families(api: &Api, is_allowed: impl Fn(usize) -> bool) -> Vec<Family> {
    let indexed = api.operations.iter().enumerate();
    let usable = indexed.filter(|(index, one)| is_plain(one) && is_allowed(*index));
    let mut responses = input::Responses::default();
    let all = Vec::from_iter(usable.map(|(index, one)| {
        let (inputs, wording) = (input::all(api, one), Wording::of(api, one));
        Operation {
            main_object: super::main_object(&inputs),
            has_named_object: false,
            by_name: super::by_name(&inputs),
            index,
            method: one.method,
            path: one.path.clone(),
            media_type: one.body().map(|body| body.name.clone()),
            inputs,
            returned: responses.returned(api, one),
            wording,
        }
    }));
    let mut by_topic = BTreeMap::<Topic, Vec<&Operation>>::new();
    for operation in &all {
        by_topic
            .entry(topic(operation))
            .or_default()
            .push(operation);
    }
    let creates = creates(&by_topic);
    // A topic with a single write, such as `PUT /pets/{id}/name`, sets an argument and is not a resource of its own.
    let is_lone = |topic: &&Topic| by_topic[*topic].len() == 1;
    let resource_topics: BTreeSet<_> = creates
        .iter()
        .map(|(topic, _)| topic)
        .filter(|one| !is_lone(one))
        .collect();
    let mut by_word = BTreeMap::<&str, Vec<&Topic>>::new();
    for topic in by_topic.keys() {
        for word in topic {
            by_word.entry(*word).or_default().push(topic);
        }
    }
    let family = |(own, create): &(Topic, &Operation)| {
        let with_rarest_word = own
            .iter()
            .map(|word| &by_word[word])
            .min_by_key(|all| all.len());
        let mut topics = with_rarest_word
            .cloned()
            .unwrap_or_else(|| by_topic.keys().collect());
        topics.retain(|other| other.is_superset(own));
        let is_narrower = |one: &&Topic| *one != own && resource_topics.contains(*one);
        let narrower = Vec::from_iter(topics.iter().copied().filter(is_narrower));
        // `team member role` belongs to `team member`, if that is a resource, and not to `team`.
        topics.retain(|other| !narrower.iter().any(|one| other.is_superset(one)));
        let near = Vec::from_iter(
            topics
                .iter()
                .flat_map(|topic| by_topic[*topic].iter().copied()),
        );
        Family::of(create, own, &near)
    };
    creates.iter().map(family).collect()
}

pub(super) type Topic<'a> = BTreeSet<&'a str>;

fn topic(operation: &Operation) -> Topic<'_> {
    operation.wording.topic.iter().map(String::as_str).collect()
}

/// Whether a request needs only a literal path and at most a JSON body.
fn is_plain(operation: &openapi::Operation) -> bool {
    let is_json = |body: &openapi::MediaType| body.name.contains("json");
    !operation.path.contains(['?', '#', '*', '+'])
        && (operation.request.is_none() || operation.body().is_some_and(is_json))
}

/// Each create with the topic of its objects.
fn creates<'a>(
    by_topic: &BTreeMap<Topic<'a>, Vec<&'a Operation>>,
) -> Vec<(Topic<'a>, &'a Operation)> {
    let deletes = |one: &&Operation| matches!(one.wording.verb, Some(Verb::Delete | Verb::End));
    let create = |(own, all): (&Topic<'a>, &Vec<&'a Operation>)| {
        let plain = all.iter().copied().filter(|one| create_rank(one).is_some());
        let plain = plain.min_by_key(|one| (create_rank(one), one.path.len()));
        let is_sure = plain.is_some_and(|one| create_rank(one) < Some(LAST_RESORT));
        if is_sure || !all.iter().any(deletes) {
            return Some((own.clone(), plain?));
        }
        Some((own.clone(), unknown_create(by_topic, own).or(plain)?))
    };
    by_topic.iter().filter_map(create).collect()
}

/// A create without a known verb: the one operation that takes most fields of the topic's reads and other writes.
fn unknown_create<'a>(
    by_topic: &BTreeMap<Topic<'a>, Vec<&'a Operation>>,
    own: &Topic<'a>,
) -> Option<&'a Operation> {
    let near = by_topic
        .iter()
        .filter(|(other, _)| other.len() <= own.len() + 1 && other.is_superset(own));
    let near = Vec::from_iter(near.flat_map(|(_, all)| all.iter().copied()));
    let size = |candidate: &Operation| {
        let is_known = |input: &&Input| {
            near.iter().any(|other| match other.wording.verb {
                Some(Verb::Read) => other.returns(&input.name).is_some(),
                _ => {
                    other.index != candidate.index && other.body().any(|one| one.name == input.name)
                }
            })
        };
        let count = candidate.body().filter(is_known).count();
        Some(count).filter(|count| *count > 2 && 2 * count > candidate.body().count())
    };
    let candidates = near
        .iter()
        .filter(|one| topic(one) != *own && takes_new_object(one, own));
    let mut sized = Vec::from_iter(candidates.filter_map(|one| Some((size(one)?, *one))));
    sized.order_by_key(|(size, _)| *size);
    let (most, best) = sized.pop()?;
    sized.iter().all(|(size, _)| *size < most).then_some(best)
}

/// The rank of a write that creates only if nothing else does.
const LAST_RESORT: u8 = 3;

/// How likely `operation` is a create; 0 is best.
fn create_rank(operation: &Operation) -> Option<u8> {
    let is_keyed = operation.wording.last_parameter.is_some();
    let rank = match (operation.wording.verb, operation.method) {
        (_, Method::Get | Method::Delete | Method::Patch) => return None,
        (Some(Verb::Create), _) => u8::from(is_keyed),
        (None, Method::Post) if !is_keyed => 1,
        (Some(Verb::Upsert), _) => 2,
        (None, _) => LAST_RESORT,
        _ => return None,
    };
    (is_keyed || operation.body().next().is_some()).then_some(rank)
}

/// Whether the operation is a `POST` without a known verb that needs no existing object.
fn takes_new_object(operation: &Operation, topic: &Topic) -> bool {
    let noun = operation
        .wording
        .topic
        .iter()
        .rfind(|word| topic.contains(word.as_str()));
    let is_key = |one: &Input| {
        one.is_required && !one.is_in(PATH) && is_id(&stem(&one.name, noun.map_or("", |one| one)))
    };
    let names_object = operation
        .path
        .rsplit_once('}')
        .is_some_and(|(_, rest)| noun.is_some_and(|noun| !fold(rest).contains(noun.as_str())));
    operation.method == Method::Post
        && operation.wording.verb.is_none()
        && !names_object
        && !operation.inputs.iter().any(is_key)
}
