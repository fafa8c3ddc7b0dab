//! Recognises a read whose path ends in a verb, such as `GET /pets/findByTags`. It finds objects of the collection
//! before it, and is no kind of object itself.

use super::version::is_version_segment;
use super::{Proposal, elements, key, without_format};
use crate::lexicon::{self, nouns};
use crate::naming;
use crate::openapi::Api;
use tfsdk_conventions::is_listed;

pub struct Search {
    /// The path of the collection, as a key.
    pub collection: String,
    /// The singular of the collection.
    pub noun: String,
    /// The words after the verb: `by`, `tags`.
    pub criteria: Vec<String>,
    pub finds_many: bool,
}

impl Search {
    pub fn of(api: &Api, proposal: &Proposal) -> Option<Self> {
        if proposal.create.is_some() {
            return None;
        }
        let operation = &api.operations[proposal.read.or(proposal.list)?];
        let path = key(without_format(&operation.path));
        let segments = Vec::from_iter(path.split('/'));
        let start = (1..segments.len()).find(|at| begins_search(&segments[*at..]))?;
        let collection = segments[start - 1];
        if collection == "api" || is_version_segment(collection) {
            return None;
        }
        let noun = naming::singular(&naming::attribute(collection).ok()?);
        let mut criteria = lexicon::split(&segments[start..].join("/"));
        criteria.retain(|word| !is_verb(word) && word != "all" && naming::singular(word) != noun);
        let response = operation.success();
        Some(Self {
            collection: segments[..start].join("/"),
            noun,
            criteria,
            finds_many: proposal.read.is_none()
                || !path.ends_with("{}")
                    && response.is_some_and(|one| elements(api, one).is_some()),
        })
    }

    /// How its name begins: `pets`, or `pet` if it finds one.
    pub fn subject(&self) -> String {
        match self.finds_many {
            true => naming::plural(&self.noun),
            false => self.noun.clone(),
        }
    }
}

fn is_verb(word: &str) -> bool {
    is_listed(word, nouns::SEARCH_VERBS) || is_listed(word, nouns::SEARCH_VERBS_OR_NOUNS)
}

/// Whether the first of a path's last `segments` is a verb, and no collection follows it.
fn begins_search(segments: &[&str]) -> bool {
    let words = lexicon::split(&segments.join("/"));
    let mut after_parameter = segments.iter().skip_while(|one| !one.contains('{'));
    if segments[0].contains('{') || after_parameter.any(|one| !one.contains('{')) {
        return false;
    }
    let has_parameter = segments.last().is_some_and(|last| last.contains('{'));
    match &words[..] {
        [first, ..] if first == "by" || is_listed(first, nouns::SEARCH_VERBS) => true,
        // `/mail/list/{id}` and `/dns/query-logs` have nouns.
        [only] => is_verb(only) && !has_parameter,
        [first, second, ..] => is_verb(first) && (is_verb(second) || is_listed(second, "all by")),
        [] => false,
    }
}
