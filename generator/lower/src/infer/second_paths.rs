//! Holds back a proposal whose objects another resource manages by another path. Equal schemas do not show that: the
//! hooks of an organisation and those of a repository are different objects.

use super::{Form, Proposal, fixed_segments, flat_request, is_resource, key, line, parameters};
use crate::lexicon::split;
use crate::model::{Confidence, Doubt};
use crate::naming::{fold, singular};
use crate::openapi::{Api, Operation};
use crate::source::Position;
use std::collections::{BTreeMap, HashMap};

/// The operations by which one proposal reaches its objects.
#[derive(Clone, Copy)]
struct Route<'a> {
    at: usize,
    proposal: &'a Proposal,
    create: &'a Operation,
    read: &'a Operation,
}

pub fn hold_back(api: &Api, proposals: &mut [Proposal]) {
    let mut by_object = HashMap::<Position, Vec<Route<'_>>>::new();
    for (at, proposal) in proposals
        .iter()
        .enumerate()
        .filter(|(_, one)| is_resource(one))
    {
        let Some((create, read)) = proposal.create.zip(proposal.read) else {
            continue;
        };
        let route = Route {
            at,
            proposal,
            create: &api.operations[create],
            read: &api.operations[read],
        };
        if let Some(object) = route.read.success() {
            let object = api.schema(object).position.clone();
            by_object.entry(object).or_default().push(route);
        }
    }
    let mut doubts = BTreeMap::new();
    for routes in by_object.values() {
        for second in routes {
            let mut others = routes
                .iter()
                .filter(|one| one.at != second.at && !doubts.contains_key(&one.at));
            if let Some(first) = others.find(|first| second.repeats(api, first)) {
                doubts.insert(second.at, second.doubt(first));
            }
        }
    }
    for (at, doubt) in doubts {
        proposals[at].doubts.push(doubt);
    }
}

impl Route<'_> {
    fn repeats(&self, api: &Api, first: &Self) -> bool {
        let steps = |one: &Proposal| [one.update, one.delete].iter().flatten().count();
        steps(self.proposal) <= steps(first.proposal)
            && (self.create.deprecated || !first.create.deprecated)
            && (self.has_second_key(first)
                || self.has_other_noun(first)
                || self.has_parent_in_path(api, first))
    }

    /// One create, whose objects are at `/widgets/{id}` and at `/widgets/by-name/{name}`.
    fn has_second_key(&self, first: &Self) -> bool {
        self.proposal.create == first.proposal.create
            && key(&self.read.path).len() > key(&first.read.path).len()
    }

    /// The paths differ in their noun, and the operations have the same text, which names only that of `first`.
    fn has_other_noun(&self, first: &Self) -> bool {
        let text = |one: &Operation| format!("{} {}", one.summary, one.description);
        let own = fixed_segments(&self.read.path);
        let other = fixed_segments(&first.read.path);
        if own.len() != other.len()
            || own.last() == other.last()
            || parameters(&self.read.path) != parameters(&first.read.path)
            || text(self.create) != text(first.create)
            || text(self.read) != text(first.read)
        {
            return false;
        }
        let words = split(&format!("{} {}", text(self.create), text(self.read)));
        let is_named = |segment: &str| {
            let mut nouns = split(segment).into_iter();
            nouns.all(|noun| words.iter().any(|word| singular(word) == singular(&noun)))
        };
        let differing = Vec::from_iter(own.iter().zip(&other).filter(|(own, other)| own != other));
        matches!(differing[..], [(own, other)] if is_named(other) && !is_named(own))
    }

    /// `POST /shops/{shop_id}/tills` beside a `POST /tills` that requires the `shop_id`.
    fn has_parent_in_path(&self, api: &Api, first: &Self) -> bool {
        let mut parents = parameters(&self.create.path);
        let Some((parent, request)) = parents.pop().zip(flat_request(api, first.create)) else {
            return false;
        };
        let parent = fold(&parent);
        let mut required = request.properties().iter().filter(|one| one.required);
        self.proposal.form == Form::Item
            && self.proposal.noun == first.proposal.noun
            && !self.create.path.ends_with('}')
            && parents == parameters(&first.create.path)
            && !tfsdk_conventions::id::KEYS.contains(&parent.as_str())
            && required.any(|one| fold(&one.name) == parent)
    }

    fn doubt(&self, first: &Self) -> Doubt {
        Doubt {
            rule: "create.second_path".to_owned(),
            because: format!(
                "`{}` is a second path to the objects of `{}`",
                self.read.path, first.read.path
            ),
            confidence: Confidence::Low,
            alternatives: vec![line("create", &self.create.call())],
        }
    }
}
