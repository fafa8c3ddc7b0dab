//! Infers the proposals by the rules of the mapping's version. A mapping written for an earlier version refers to that
//! version's type names, so proposals keep the names that it mentions.

use crate::infer::{self, Conventions, Proposal};
use crate::mapping::Mapping;
use crate::mapping::version::{Rule, Version};
use crate::model::data::InferredName;
use crate::model::{Reason, Topic};
use crate::naming;
use crate::openapi::Api;
use crate::source::{Position, glob};

/// A name or pattern in the mapping that refers to inferred names.
struct Mention<'a> {
    position: &'a Position,
    matches: Box<dyn Fn(&str) -> bool + 'a>,
}

/// Infers the proposals, and gives back to each its name from an earlier version if the mapping refers to that name.
pub fn propose(api: &Api, mapping: &Mapping, provider: &str) -> Vec<Proposal> {
    let version = mapping.version.unwrap_or_default();
    let mut proposals = propose_in(version, api, provider);
    let mut of_version_4 = Vec::new();
    if version.follows(Rule::StandaloneNames) {
        of_version_4.clone_from(&proposals);
        infer::make_standalone(api, &mut proposals);
    }
    if version.follows(Rule::NounNames) {
        infer::make_nouns(api, &mut proposals);
    }
    keep_version_4(mapping, &of_version_4, &mut proposals);
    let mentions = open_mentions(api, mapping, &proposals);
    for former in [Version::Five, Version::Three, Version::Two, Version::One] {
        if former < version && !mentions.is_empty() {
            let mut formers = propose_in(former, api, provider);
            if former.follows(Rule::StandaloneNames) {
                infer::make_standalone(api, &mut formers);
            }
            keep_mentioned(mapping, &mentions, (former, &formers), &mut proposals);
        }
    }
    proposals
}

fn propose_in(version: Version, api: &Api, provider: &str) -> Vec<Proposal> {
    let conventions = Conventions {
        operations: version.follows(Rule::ConventionalOperations),
        names: version.follows(Rule::ConventionalNames),
        candidates: version.follows(Rule::EventsAreCandidates),
        evidence: version.follows(Rule::OperationsByEvidence),
        distant: version.follows(Rule::DistantOperations),
    };
    let mut proposals = infer::propose_by(api, conventions);
    if version.follows(Rule::PublishableNames) {
        infer::polish(api, &mut proposals, provider);
    }
    if version.follows(Rule::ModulePrefixes) {
        infer::drop_modules(api, &mut proposals);
    }
    proposals
}

/// Version 5 gives no former name to another type, so each mention counts, whatever the file's `version`.
fn keep_version_4(mapping: &Mapping, formers: &[Proposal], proposals: &mut [Proposal]) {
    let mentions = mentions(mapping);
    for proposal in proposals.iter_mut().filter(|one| one.create.is_some()) {
        let is_same = |one: &&Proposal| one.create == proposal.create && one.at == proposal.at;
        let Some(former) = formers.iter().find(is_same) else {
            continue;
        };
        let is_lost =
            |one: &Mention<'_>| (one.matches)(&former.name) && !(one.matches)(&proposal.name);
        if former.name != proposal.name
            && !mapping.resources.contains_key(&proposal.name)
            && mentions.iter().any(is_lost)
        {
            proposal.clone_from(former);
        }
    }
}

/// The mentions that may mean a name of an earlier version.
fn open_mentions<'a>(api: &Api, mapping: &'a Mapping, proposals: &[Proposal]) -> Vec<Mention<'a>> {
    let mut mentions = mentions(mapping);
    // With a `version`, names are those of that version, unless it has no such name.
    mentions.retain(|mention| {
        let file = api.sources.file(mention.position.file);
        let is_versioned = file.tree.get("version").is_some();
        let mut current = proposals.iter().map(|one| &one.name).chain(
            mapping
                .resources
                .keys()
                .filter(|name| gives_name(mapping, name)),
        );
        let matches_all = (mention.matches)("-");
        !(matches_all || is_versioned && current.any(|name| (mention.matches)(name)))
    });
    mentions
}

fn keep_mentioned(
    mapping: &Mapping,
    mentions: &[Mention<'_>],
    (version, formers): (Version, &[Proposal]),
    proposals: &mut [Proposal],
) {
    for former in formers {
        let is_mentioned = mentions.iter().any(|one| (one.matches)(&former.name));
        let Some(index) = is_mentioned.then(|| successor(proposals, former)).flatten() else {
            continue;
        };
        let is_lost = |mention: &Mention<'_>| {
            (mention.matches)(&former.name) && !(mention.matches)(&proposals[index].name)
        };
        let holder = proposals.iter().position(|one| one.name == former.name);
        // A former data source does not take the name of a resource.
        let yields =
            former.create.is_none() && holder.is_some_and(|one| proposals[one].create.is_some());
        if yields || gives_name(mapping, &former.name) || !mentions.iter().any(is_lost) {
            continue;
        }
        if let Some(holder) = holder {
            proposals[holder].name = format!("{}_{}", former.name, proposals[holder].noun);
        }
        let proposal = &mut proposals[index];
        Topic::retract(&[Topic::NAME], &mut proposal.reasons);
        let number = version as u8;
        let why = format!("is its name in version {number}, which the mapping uses");
        let reason = Reason::of(InferredName {
            rule: "name.former",
            name: &former.name,
            why: &why,
        });
        proposal.reasons.push(reason);
        proposal.name.clone_from(&former.name);
    }
}

/// Whether the mapping has an entry of this name that selects its object itself, by `at` or `element`.
fn gives_name(mapping: &Mapping, name: &str) -> bool {
    let own = mapping.resources.get(name);
    own.is_some_and(|own| own.at.is_some() || own.element.is_some())
}

fn mentions(mapping: &Mapping) -> Vec<Mention<'_>> {
    let entries = mapping.resources.iter();
    let entries = entries.filter(|(name, _)| !gives_name(mapping, name));
    let entries = entries.map(|(name, own)| Mention {
        position: &own.position,
        matches: Box::new(move |other| other == name),
    });
    let ignored = mapping
        .ignore
        .iter()
        .filter(|one| !one.value.contains(['/', ':']));
    let ignored = ignored.map(|one| Mention {
        position: &one.position,
        matches: Box::new(|name| glob::text(&one.value, name)),
    });
    let rules = mapping.rules.iter().map(|rule| Mention {
        position: &rule.position,
        matches: Box::new(|name| {
            let names = [
                name.to_owned(),
                naming::plural(name),
                format!("{name}_list"),
            ];
            names.iter().any(|name| rule.matches_resource(name))
        }),
    });
    entries.chain(ignored).chain(rules).collect()
}

/// The proposal that has the operations of one of an earlier version.
fn successor(proposals: &[Proposal], former: &Proposal) -> Option<usize> {
    let own = [former.read, former.delete, former.create, former.list];
    own.into_iter().flatten().find_map(|index| {
        let has = |one: &Proposal| one.operations().any(|own| own == index);
        proposals.iter().position(has)
    })
}
