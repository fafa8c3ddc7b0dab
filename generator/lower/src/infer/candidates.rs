//! Holds back proposals that have a create but are unlikely to be Terraform resources: events, jobs, and second views
//! of another resource. Such a *candidate* gets a low-confidence [`Doubt`], and is generated only if the mapping lists
//! it.

use super::evidence::rest_path;
use super::paths::Paths;
use super::request_fields::RequestFields;
use super::{
    Form, Proposal, bulk, create, fixed_segments, key, names, parameters, path, path_template,
    settings, wording,
};
use crate::lexicon::nouns;
use crate::model::{Confidence, Doubt, Fact};
use crate::naming;
use crate::openapi::{Api, Method};
use std::cell::LazyCell;
use std::collections::{BTreeMap, HashSet};
use tfsdk_conventions::collections::IntoMap;
use tfsdk_conventions::is_listed;

/// With this many objects that can be deleted, a missing delete is by design and not an omission.
const MANY_DELETES: usize = 8;

/// The facts about the whole API against which each proposal is judged.
struct Document<'a> {
    api: &'a Api,
    paths: &'a Paths<'a>,
    /// Proposals with a create, by the key of their path.
    creatable: BTreeMap<String, &'a Proposal>,
    /// Whether at least [`MANY_DELETES`] resources have a delete.
    has_many_deletes: bool,
    /// The folded names of the fields that the writes of other resources take.
    references: LazyCell<HashSet<String>, Box<dyn FnOnce() -> HashSet<String> + 'a>>,
}

/// Adds a doubt to each proposal that should be only a candidate.
pub fn hold_back(api: &Api, paths: &Paths<'_>, proposals: &mut [Proposal]) {
    let creatable = proposals.iter().filter(|one| one.create.is_some());
    let is_current = |index: usize| !api.operations[index].deprecated;
    let complete = creatable
        .clone()
        .filter(|one| one.delete.is_some_and(is_current));
    let document = Document {
        api,
        paths,
        references: LazyCell::new(Box::new(|| references(api, proposals))),
        has_many_deletes: complete.count() >= MANY_DELETES,
        creatable: creatable.map(|one| (key(path(api, one)), one)).into_map(),
    };
    let doubts: Vec<_> = proposals.iter().map(|one| document.doubt(one)).collect();
    drop(document);
    for (proposal, doubt) in proposals.iter_mut().zip(doubts) {
        proposal.doubts.extend(doubt);
    }
}

/// The nouns whose ids appear in the writes of updatable or deletable resources: `channel` for `audit_channel_ids`.
fn references(api: &Api, proposals: &[Proposal]) -> HashSet<String> {
    let managed = proposals
        .iter()
        .filter(|one| one.delete.or(one.update).is_some());
    let writes = managed.flat_map(|one| [one.create, one.update]).flatten();
    let mut nouns = HashSet::new();
    for taken in writes.map(|index| RequestFields::of(api, index)) {
        for words in taken.fields().iter().filter_map(|name| naming::words(name)) {
            if let [noun @ .., last] = &words[..]
                && matches!(last.as_str(), "id" | "ids")
            {
                nouns.extend((0..noun.len()).map(|start| noun[start..].join("_")));
            }
        }
    }
    nouns
}

/// Whether `noun` names an event or a job.
pub fn names_event(noun: &str) -> bool {
    let noun = noun.rsplit('_').next().unwrap_or_default();
    nouns::OCCURRENCES.contains(&noun) || nouns::JOBS.contains(&noun)
}

/// `POST /debug/peers` beside `/peers/{id}`.
pub fn is_for_tests(create: &str, item: &str) -> bool {
    let of_item = fixed_segments(item);
    fixed_segments(create).iter().any(|segment| {
        is_listed(&naming::fold(segment), nouns::FOR_TESTS) && !of_item.contains(segment)
    })
}

pub fn is_candidate(proposal: &Proposal) -> bool {
    Confidence::despite(&proposal.doubts) == Confidence::Low
}

impl Document<'_> {
    /// The doubt that makes `proposal` a candidate, from the first rule that applies.
    fn doubt(&self, proposal: &Proposal) -> Option<Doubt> {
        let index = proposal.create.filter(|_| !is_candidate(proposal))?;
        let create = &self.api.operations[index];
        let (rule, because) = if self.is_event(proposal) {
            ("create.event", "records an event or starts a job")
        } else if self.is_action(proposal, index) {
            ("create.action", "is described as an action, not a create")
        } else if is_for_tests(&create.path, path(self.api, proposal)) {
            ("create.debug", "is meant for debugging or tests")
        } else if self.is_record(proposal) {
            (
                "create.record",
                "creates objects that cannot be updated or deleted",
            )
        } else if self.is_view(proposal, index) {
            ("create.view", "writes a part of another resource")
        } else if self.is_alias(proposal) {
            ("create.alias", "addresses another resource by a second key")
        } else if proposal.form == Form::Item && self.adds_keys(proposal, index) {
            ("create.bulk", "adds several members at once")
        } else if create.deprecated && self.has_many_deletes {
            ("create.deprecated", "is deprecated")
        } else if self.has_many_deletes {
            settings::doubt(self.api, self.paths, proposal, index)?
        } else {
            return None;
        };
        Some(Doubt {
            rule: rule.to_owned(),
            because: format!("`{}` {because}", create.call()),
            confidence: Confidence::Low,
            alternatives: vec![super::line("create", &create.call())],
        })
    }

    fn is_event(&self, proposal: &Proposal) -> bool {
        let path = path(self.api, proposal);
        let noun = names::noun_of(path_template::without_format(&rest_path(
            self.api, proposal,
        )));
        let noun = noun.rsplit('_').next().unwrap_or_default();
        let has_progress = || {
            let read = proposal.read.map(|read| &self.api.operations[read]);
            let fields = read.map(|read| create::returned(self.api, read, path));
            let mut names = fields.iter().flatten().map(|name| naming::fold(name));
            names.any(|name| nouns::EVENT_FIELDS.contains(&name.as_str()))
        };
        let is_final = proposal.update.is_none() && (proposal.delete.is_none() || has_progress());
        let is_conversation = self.has_many_deletes && noun == "comment";
        proposal.form == Form::Item
            && (is_conversation
                || nouns::OCCURRENCES.contains(&noun)
                || nouns::JOBS.contains(&noun) && is_final)
    }

    fn is_action(&self, proposal: &Proposal, create: usize) -> bool {
        let create = &self.api.operations[create];
        let updates_others = proposal.form == Form::Item
            && create.path != path(self.api, proposal)
            && wording::only_updates(create);
        proposal.delete.is_none() && updates_others
    }

    /// Whether the objects can be neither updated nor deleted, like log entries.
    fn is_record(&self, proposal: &Proposal) -> bool {
        let is_final = proposal.update.is_none() && proposal.delete.is_none();
        let item = self.paths.key(path(self.api, proposal));
        let is_written = [Method::Put, Method::Patch]
            .iter()
            .any(|method| self.paths.at(&item, *method).is_some());
        // An object that other resources refer to is configuration, unless it is nested below a parent.
        let is_referenced = || {
            let path = rest_path(self.api, proposal);
            parameters(&path).len() == 1 && self.references.contains(&names::noun_of(&path))
        };
        self.has_many_deletes
            && is_final
            && !is_written
            && proposal.form == Form::Item
            && !is_referenced()
    }

    /// A singleton without a delete, whose fields the update of the resource above it takes too.
    fn is_view(&self, proposal: &Proposal, create: usize) -> bool {
        // The parent's read does not return a whole set, even if its update takes one.
        if proposal.form != Form::Singleton
            || proposal.delete.is_some()
            || proposal.is(Fact::WholeSet)
        {
            return false;
        }
        let singleton_key = key(path(self.api, proposal));
        let Some((above, segment)) = singleton_key.rsplit_once('/') else {
            return false;
        };
        let parent = self
            .creatable
            .get(above)
            .filter(|one| one.form == Form::Item);
        let Some(update) = parent.and_then(|parent| parent.update) else {
            return false;
        };
        let (whole, part) = (
            RequestFields::of(self.api, update),
            RequestFields::of(self.api, create),
        );
        let is_named = |field: &String| naming::fold(field) == naming::fold(segment);
        let is_inside = |field: &String| {
            let body = super::flat_request(self.api, &self.api.operations[update]);
            let inner = body.and_then(|body| Some(self.api.schema(&body.property(field)?.schema)));
            inner.is_some_and(|inner| {
                part.fields()
                    .iter()
                    .all(|one| inner.property(one).is_some())
            })
        };
        update == create
            || !part.fields().is_empty() && part.fields().is_subset(whole.fields())
            || whole
                .fields()
                .iter()
                .any(|field| is_named(field) && is_inside(field))
    }

    /// `/groups/name/{name}` beside `/groups/id/{id}` or `/groups/{id}`.
    fn is_alias(&self, proposal: &Proposal) -> bool {
        let Some(collection) = path_template::above_key_segment(path(self.api, proposal)) else {
            return false;
        };
        let is_main = |other: &Proposal| {
            let create = other.create.map(|index| &self.api.operations[index].path);
            create.is_some_and(|create| key(create) == collection)
        };
        !is_main(proposal) && self.creatable.values().any(|other| is_main(other))
    }

    /// Whether the create takes a list of members, while the item path addresses a single one.
    fn adds_keys(&self, proposal: &Proposal, create: usize) -> bool {
        let create = &self.api.operations[create];
        let returns_list = create
            .success()
            .is_some_and(|response| super::elements(self.api, response).is_some());
        proposal.read.is_none() && returns_list && bulk::takes_only_a_list(self.api, create)
    }
}
