//! Completes proposals (groups of operations) that path conventions left incomplete. It runs the
//! search of `gen-search` against a server simulated from the document's schemas, to pair a create with its read,
//! update and delete.
//!
//! The result is a mapping entry below the user's. It is lowered on trial, and kept only if the resource is better.

pub mod entry;
mod gaps;
mod keyed_read;
mod keys;
mod score;
mod settings;

use crate::check;
use crate::fit::body::Body;
use crate::infer::{self, Form, Proposal, line, wording};
use crate::lower::context::Context;
use crate::lower::context::trial::{self, Isolation};
use crate::lower::resource;
use crate::mapping::Mapping;
use crate::model::data::Paired;
use crate::model::{Confidence, Doubt, Fact, Reason, Resource, Topic};
use crate::naming::{self, Verb};
use crate::openapi::{Api, Envelope};
use gen_search::{Entries, Family, Step, Structure};
use score::Score;

/// The search result for one family: a create, and the operations that may read, update and delete its object.
struct SearchResult {
    structure: Structure,
    noun: String,
    has_plain_create: bool,
    takes_id: bool,
}

impl Entries for SearchResult {
    fn structure(&self) -> &Structure {
        &self.structure
    }

    fn noun(&self) -> &str {
        &self.noun
    }
}

/// Improves `proposals` in place, and adds those that only the search finds.
pub fn complete(context: Context<'_>, provider: &str, proposals: &mut Vec<Proposal>) {
    let api = context.api;
    if matches!(api.envelope, Some(Envelope::Undocumented(_))) {
        return;
    }
    // The result must not depend on the user's entries, which go on top of it.
    let mapping = Mapping::default();
    let isolation = Isolation::Mapping {
        mapping: &mapping,
        objects: &context.objects.fresh(Default::default()),
    };
    trial::run(context, isolation, |context, _| {
        let context = Context {
            is_pairing: true,
            ..context
        };
        search(context, provider, proposals);
    });
}

fn search(context: Context<'_>, provider: &str, proposals: &mut Vec<Proposal>) {
    let api = context.api;
    let (mut added, open) = (Vec::new(), gaps::searchable_operations(api, proposals));
    for family in gen_search::families(api, |index| open[index])
        .into_iter()
        .filter(Family::is_complete)
    {
        let create = Some(family.create.index);
        let at = proposals
            .iter()
            .position(|proposal| proposal.create == create);
        let Some(paired) =
            improved_proposal(context, family, at.map(|at| &proposals[at]), proposals)
        else {
            continue;
        };
        match at {
            Some(at) => proposals[at] = paired,
            None => {
                added.extend(create);
                proposals.push(paired);
            }
        }
    }
    for proposal in proposals.iter_mut() {
        let listed = settings::in_list_of_one(api, proposal);
        if let Some(listed) = listed.filter(|proposal| try_lower(context, proposal).is_some()) {
            *proposal = listed;
        }
        if let Some(unwrapped) = keyed_read::unwrapped(context, proposal) {
            *proposal = unwrapped;
        }
    }
    let found = settings::find(api, proposals);
    let found = Vec::from_iter(
        found
            .into_iter()
            .filter(|proposal| try_lower(context, proposal).is_some()),
    );
    added.extend(found.iter().filter_map(|proposal| proposal.create));
    proposals.extend(found);
    infer::admit(api, proposals, &added, provider);
}

/// The search's proposal for `family`, if it beats `known` (the proposal that conventions found for the same create)
/// and uses no write operation of the `others`.
fn improved_proposal(
    context: Context<'_>,
    mut family: Family,
    known: Option<&Proposal>,
    others: &[Proposal],
) -> Option<Proposal> {
    let is_taken = |index: usize| {
        let mut resources = others
            .iter()
            .filter(|one| infer::is_resource(one) && one.create != Some(family.create.index));
        resources.any(|one| [one.create, one.update, one.delete].contains(&Some(index)))
    };
    let has_special_form = |one: &Proposal| {
        let is_held_back =
            |doubt: &Doubt| doubt.confidence == Confidence::Low && !doubt.is(Fact::Unread);
        one.is(Fact::Association) || one.is(Fact::WholeSet) || one.doubts.iter().any(is_held_back)
    };
    if is_taken(family.create.index) || known.is_some_and(has_special_form) {
        return None;
    }
    family.updates.retain(|one| !is_taken(one.index));
    family.deletes.retain(|one| !is_taken(one.index));
    family.prefer(known.iter().flat_map(|one| one.operations()).collect());
    let mut found = SearchResult {
        has_plain_create: family.has_plain_create(),
        takes_id: family.takes_id(),
        structure: gen_search::rehearse(context.api, &family)?,
        noun: known.map_or_else(
            || family.topic.last().cloned().unwrap_or_default(),
            |one| one.noun.clone(),
        ),
    };
    unwrap_no_child(context.api, &mut found.structure.read);
    let paired = proposal(context.api, &found, known);
    // `with_paired` leaves out an invented `id`. Any other invented path makes the result worthless.
    let mut entry = found.entry();
    entry["id"].take();
    if gen_search::is_invented(&entry) {
        return None;
    }
    let is_setter = |update: &usize| {
        found
            .structure
            .setters
            .iter()
            .any(|(step, _)| step.call.operation.index == *update)
    };
    let steps = |one: &Proposal| {
        [
            one.read,
            one.update
                .filter(|update| one.update != one.create && !is_setter(update)),
            one.delete,
        ]
    };
    let overrules = |known: &Proposal| {
        steps(known)
            .into_iter()
            .zip(steps(&paired))
            .any(|(old, new)| old.is_some() && old != new)
    };
    if known.is_some_and(|known| {
        overrules(known) || score::adds_nothing(&found.structure, known, &paired)
    }) {
        return None;
    }
    let before = known
        .filter(|known| infer::is_resource(known))
        .and_then(|known| try_lower(context, known));
    let resource = try_lower(context, &paired)?;
    // A read that returns the first element of a nested list, by a guessed key, may return only a part of the object.
    let is_guessed = resource
        .doubts
        .iter()
        .any(|one| Topic::IDENTITY.has_rule(&one.rule));
    let mut inner = found.structure.read.unwrap.iter().flatten().skip(1);
    let is_element = paired.read.is_some() && inner.any(|step| step == gen_search::tree::FIRST);
    if is_guessed && is_element || keys::are_worse(&resource, before.as_ref()) {
        return None;
    }
    let after = Score::of(&resource, &found.structure);
    let is_better =
        before.is_none_or(|before| after.surpasses(&Score::of(&before, &found.structure)));
    is_better.then_some(paired)
}

/// In a recursive schema, the search also finds the fields of the object in its children.
fn unwrap_no_child(api: &Api, read: &mut Step) {
    let operation = Some(&api.operations[read.call.operation.index]);
    let Some(steps) = &mut read.unwrap else {
        return;
    };
    let schema_at = |place: &str| {
        Some(
            Body::response(api, operation, place)
                .schemas
                .first()?
                .position
                .clone(),
        )
    };
    let is_child = steps.first().is_some_and(|step| {
        schema_at(step).is_some_and(|inner| Some(inner) == schema_at(""))
            && step != gen_search::tree::FIRST
    });
    if is_child {
        steps.clear();
    }
}

/// Converts the search result into a proposal, on top of the `known` one.
fn proposal(api: &Api, found: &SearchResult, known: Option<&Proposal>) -> Proposal {
    let (structure, index) = (&found.structure, |step: &Step| step.call.operation.index);
    let is_listed = structure.read.call.key().is_none();
    let mut proposal = Proposal {
        noun: found.noun.clone(),
        create: Some(index(&structure.create)),
        read: (!is_listed).then(|| index(&structure.read)),
        update: structure.update.as_ref().map(index),
        delete: Some(index(&structure.delete)),
        list: if is_listed {
            Some(&structure.read)
        } else {
            structure.list.as_ref()
        }
        .map(index),
        form: Form::Item,
        ..known.cloned().unwrap_or_default()
    };
    proposal.list = proposal.list.or(known.and_then(|one| one.list));
    let steps = |one: &Proposal| [one.read, one.update, one.delete];
    let before = known.map(steps).unwrap_or_default();
    for (at, topic) in [Topic::READ, Topic::UPDATE, Topic::DELETE]
        .into_iter()
        .enumerate()
    {
        if before[at] != steps(&proposal)[at] {
            Topic::retract(&[topic], &mut proposal.reasons);
        }
    }
    proposal
        .doubts
        .retain(|one| Topic::CREATE.has_rule(&one.rule) && !one.is(Fact::Unread));
    proposal.reasons.retain(|one| !one.is(Fact::Unread));
    proposal.reasons.push(Reason::of(Paired(found.entry())));
    let call = structure.create.call.operation.call();
    if known.is_none() {
        proposal.name.clone_from(&found.noun);
        let because =
            format!("the read has the fields of `{call}`, and the delete takes their key");
        proposal.reasons.push(Fact::Assembled.because(because));
    }
    proposal.doubts.push(Doubt {
        rule: "create.paired".to_owned(),
        because: format!("only their schemas join `{call}` and its other operations"),
        confidence: match known.is_none() && is_doubtful_create(api, found) {
            true => Confidence::Low,
            false => Confidence::Medium,
        },
        alternatives: vec![line("create", &call)],
    });
    proposal
}

/// Whether the create may only link existing objects or start something else: no word in its title means "create", and
/// it takes a list with ids or has an unknown word in its path.
fn is_doubtful_create(api: &Api, found: &SearchResult) -> bool {
    let create = &found.structure.create;
    let words = naming::words(&wording::title(
        &api.operations[create.call.operation.index],
    ))
    .unwrap_or_default();
    let says_create = |word: &String| {
        matches!(
            Verb::of(&naming::singular(word)),
            Some(Verb::Create | Verb::Upsert)
        )
    };
    let takes_list = create
        .wrap
        .iter()
        .any(|step| step == gen_search::tree::FIRST);
    !words.iter().any(says_create) && (!found.has_plain_create || takes_list && found.takes_id)
}

/// Lowers `proposal` on trial. `None` if it gives no resource, or one with an error.
fn try_lower(context: Context<'_>, proposal: &Proposal) -> Option<Resource> {
    let entry = entry::with_paired(context, proposal, None);
    if entry.is_some() != proposal.is(Fact::Paired) {
        return None;
    }
    let trial = resource::try_entry(context, proposal, entry.as_ref());
    trial.valid().filter(check::is_sound)
}
