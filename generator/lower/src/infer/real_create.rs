//! Replaces a "create" that only edits an object by the `POST` that makes it, wherever that is.

use super::{Form, Proposal, is_resource, key, parameters};
use crate::lexicon::writes;
use crate::model::{Fact, Topic, crosses_parents};
use crate::naming::{fold, singular};
use crate::openapi::{Api, Method, Operation};
use crate::source::Position;

pub fn choose(api: &Api, proposals: &mut [Proposal]) {
    for at in 0..proposals.len() {
        let Some(index) = find(api, &proposals[at], proposals) else {
            continue;
        };
        let proposal = &mut proposals[at];
        let Some(edit) = proposal.create.replace(index) else {
            continue;
        };
        proposal.update.get_or_insert(edit);
        Topic::retract(&[Topic::CREATE], &mut proposal.reasons);
        proposal
            .doubts
            .retain(|one| !Topic::CREATE.has_rule(&one.rule));
        proposal.reasons.push(Fact::CreateElsewhere.because(format!(
            "`{}` makes the object, which `{}` only edits",
            api.operations[index].call(),
            api.operations[edit].call()
        )));
    }
}

fn find(api: &Api, proposal: &Proposal, all: &[Proposal]) -> Option<usize> {
    let edit = &api.operations[proposal.create?];
    let read = &api.operations[proposal.read?];
    if proposal.form != Form::Item || edit.path != read.path || !writes::only_edits(edit) {
        return None;
    }
    let schema = |body: Option<&Position>| Some(api.schema(body?).position.clone());
    let request = |one: &Operation| schema(one.body()?.schema.as_ref());
    let object = schema(read.success())?;
    let item = key(&read.path);
    let collection = item.strip_suffix("/{}")?;
    let noun = |path: &str| singular(&fold(path.rsplit('/').next().unwrap_or_default()));
    let makes_object = |post: &Operation| {
        let path = key(&post.path);
        let is_related = path.trim_end_matches('/') == collection
            || noun(&path) == noun(collection) && !path.ends_with('}') && writes::may_create(post);
        is_related
            && parameters(&post.path).len() + 1 >= parameters(&read.path).len()
            && !crosses_parents(&post.path, &read.path)
            && request(post).is_some_and(|taken| {
                taken == object || schema(post.success()).as_ref() == Some(&object)
            })
    };
    let is_taken = |index| {
        all.iter()
            .any(|one| one.create == Some(index) && is_resource(one))
    };
    let posts = super::proposable(api).iter().enumerate();
    let mut posts = posts.filter(|(index, one)| {
        one.method == Method::Post
            && super::takes_object(api, *index)
            && makes_object(one)
            && !is_taken(*index)
    });
    let (index, _) = posts.next()?;
    posts.next().is_none().then_some(index)
}
