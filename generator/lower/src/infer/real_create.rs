//! Replaces a "create" that only edits an object by the `POST` that makes it, wherever that is.

use super::request_fields::RequestFields;
use super::wording::has_status;
use super::{Form, Proposal, fixed_segments, is_resource, key, line, parameters};
use crate::lexicon::writes;
use crate::model::{Confidence, Doubt, Fact, Slot, Topic, crosses_parents};
use crate::naming::{self, fold, singular};
use crate::openapi::{Api, Method, Operation};
use crate::source::Position;

pub fn choose(api: &Api, proposals: &mut [Proposal]) {
    for at in 0..proposals.len() {
        let proposal = &proposals[at];
        let Some((edit, read)) = proposal.create.zip(proposal.read) else {
            continue;
        };
        let (write, read) = (&api.operations[edit], &api.operations[read]);
        if proposal.form != Form::Item || write.path != read.path || !gives_way(write) {
            continue;
        }
        let posts = posts(api, edit, read);
        let is_free = |index: &usize| {
            let mut all = proposals.iter();
            !all.any(|one| one.create == Some(*index) && is_resource(one))
        };
        let free = Vec::from_iter(posts.iter().copied().filter(is_free));
        match (&free[..], posts.first()) {
            ([post], _) => replace(api, &mut proposals[at], edit, *post),
            ([_, _, ..], _) if let Some(post) = below_best_parent(api, read, &free) => {
                replace(api, &mut proposals[at], edit, post);
                proposals[at].doubts.push(other_parents(api, post, &free));
            }
            // The audit finds those that the document only calls updates.
            (_, Some(post)) if writes::is_titled_as_edit(write) && !writes::only_edits(write) => {
                hold_back(&mut proposals[at], write, &api.operations[*post]);
            }
            _ => {}
        }
    }
}

/// Whether a write at the URL of an object is no create, if a `POST` makes that object.
fn gives_way(write: &Operation) -> bool {
    let takes_id = parameters(&write.path)
        .last()
        .is_some_and(|key| writes::is_opaque_id(key));
    writes::is_titled_as_edit(write)
        || writes::only_edits(write)
        || takes_id && !has_status(write, "201") && !writes::only_adds(write)
}

fn replace(api: &Api, proposal: &mut Proposal, edit: usize, post: usize) {
    proposal.create = Some(post);
    proposal.update.get_or_insert(edit);
    Topic::retract(&[Topic::CREATE], &mut proposal.reasons);
    proposal
        .doubts
        .retain(|one| !Topic::CREATE.has_rule(&one.rule));
    proposal.reasons.push(Fact::CreateElsewhere.because(format!(
        "`{}` makes the object, which `{}` only edits",
        api.operations[post].call(),
        api.operations[edit].call()
    )));
}

/// One of `posts`, if each makes the object below another parent: `/ladders/{id}/tiers` and `/branches/{id}/tiers` for
/// `/tiers/{id}`. A parent that the body can name needs no path, so one that it cannot name comes first.
fn below_best_parent(api: &Api, read: &Operation, posts: &[usize]) -> Option<usize> {
    let of_read = Slot::all(&read.path);
    let collection = &of_read.last()?.noun;
    let parent = |index: &usize| {
        let post = &api.operations[*index];
        let mut slots = Slot::all(&post.path);
        let last = naming::attribute(fixed_segments(&post.path).pop()?).ok()?;
        let is_below = slots.len() == of_read.len() && singular(&last) == *collection;
        slots.pop().filter(|_| is_below)
    };
    let parents: Vec<Slot> = posts.iter().map(parent).collect::<Option<_>>()?;
    if parents.iter().all(|one| one.noun == parents[0].noun) {
        return None;
    }
    let is_in_body = |(index, parent): &(&usize, Slot)| {
        let body = api.operations[**index]
            .body()
            .and_then(|body| body.schema.as_ref());
        let name = fold(&parent.namesake().unwrap_or_default());
        body.is_some_and(|body| has_property(api, body, &name, ENVELOPES))
    };
    posts
        .iter()
        .zip(parents)
        .min_by_key(is_in_body)
        .map(|(index, _)| *index)
}

/// JSON:API has the most envelopes around a property: `data.attributes`.
const ENVELOPES: usize = 2;

fn has_property(api: &Api, schema: &Position, folded: &str, depth: usize) -> bool {
    super::flat(api, schema).properties().iter().any(|one| {
        fold(&one.name) == folded || depth > 0 && has_property(api, &one.schema, folded, depth - 1)
    })
}

fn other_parents(api: &Api, chosen: usize, posts: &[usize]) -> Doubt {
    let call = |index: &usize| api.operations[*index].call();
    let others = posts.iter().filter(|index| **index != chosen);
    Doubt {
        rule: Fact::CreateElsewhere.rule().to_owned(),
        because: format!(
            "`{}` is one of several creates, each below another parent",
            call(&chosen)
        ),
        confidence: Confidence::Medium,
        alternatives: others.map(|index| line("create", &call(index))).collect(),
    }
}

/// For an object that several `POST`s make, or one that belongs to another resource.
fn hold_back(proposal: &mut Proposal, edit: &Operation, post: &Operation) {
    proposal.doubts.push(Doubt {
        rule: Fact::Harmful.rule().to_owned(),
        because: format!(
            "`{}` edits the object that `{}` makes",
            edit.call(),
            post.call()
        ),
        confidence: Confidence::Low,
        alternatives: vec![line("create", &post.call())],
    });
}

/// The `POST`s that make the object of `read`.
fn posts(api: &Api, edit: usize, read: &Operation) -> Vec<usize> {
    let schema = |body: Option<&Position>| Some(api.schema(body?).position.clone());
    let request = |one: &Operation| schema(one.body()?.schema.as_ref());
    let item = key(&read.path);
    let Some((object, collection)) = schema(read.success()).zip(item.strip_suffix("/{}")) else {
        return Vec::new();
    };
    let noun = |path: &str| singular(&fold(path.rsplit('/').next().unwrap_or_default()));
    let is_related = |post: &Operation| {
        let path = key(&post.path);
        let creates = || writes::may_create(post) || has_status(post, "201");
        // Its path may say nothing, as `/setup/new` does.
        let is_same_object = || {
            request(post).as_ref() == Some(&object)
                && schema(post.success()).as_ref() == Some(&object)
                && writes::is_titled_as_edit(&api.operations[edit])
        };
        let is_near = path.trim_end_matches('/') == collection
            || !path.ends_with('}')
                && (noun(&path) == noun(collection) || is_same_object())
                && creates();
        is_near
            && parameters(&post.path).len() + 1 >= parameters(&read.path).len()
            && !crosses_parents(&post.path, &read.path)
    };
    let has_object = |index: usize, post: &Operation| {
        let has_same_fields = || {
            let [posted, edited] = [index, edit].map(|one| RequestFields::of(api, one));
            let shared = posted.fields().intersection(edited.fields()).count();
            shared > 1 && 2 * shared > posted.fields().len().max(edited.fields().len())
        };
        request(post).is_some_and(|taken| {
            taken == object || schema(post.success()).as_ref() == Some(&object) || has_same_fields()
        })
    };
    let all = super::proposable(api).iter().enumerate();
    let posts = all.filter(|(index, one)| {
        one.method == Method::Post
            && is_related(one)
            && super::takes_object(api, *index)
            && has_object(*index, one)
    });
    posts.map(|(index, _)| index).collect()
}
