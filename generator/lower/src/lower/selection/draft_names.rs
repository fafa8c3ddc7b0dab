//! Infers the proposals and finishes their names. A mapping may refer to a type by a name that a later pass corrects, as
//! one does that was written before that pass existed. The type then keeps that name.
//!
//! ```text
//! the passes            admin_hooks_item -> admin_hook -> hook
//! ignore: [admin_hook]  the type stays `admin_hook`, and is ignored
//! ```

use crate::infer::{self, Proposal};
use crate::lower::decided::{self, OperationKey};
use crate::mapping::Mapping;
use crate::model::data::InferredName;
use crate::model::{Reason, Topic};
use crate::naming;
use crate::openapi::Api;
use crate::source::glob;

/// A name or a pattern in the mapping.
struct Mention<'a> {
    matches: Box<dyn Fn(&str) -> bool + 'a>,
    /// Whether it is an entry that may describe a resource of its own.
    names_create: bool,
}

type NamingPass<'a> = &'a dyn Fn(&mut Vec<Proposal>);

/// The most nouns of a path that a name was made of.
const WIDEST: usize = 4;

pub fn propose(api: &Api, mapping: &Mapping, provider: &str) -> Vec<Proposal> {
    let passes: [NamingPass<'_>; 4] = [
        &|all| infer::polish(api, all, provider),
        &|all| infer::drop_modules(api, all),
        &|all| infer::make_standalone(api, all),
        &|all| infer::make_nouns(api, all),
    ];
    let (mut proposals, mut drafts) = (infer::propose(api), Vec::new());
    let mentions = mentions(mapping);
    for pass in passes {
        if !mentions.is_empty() {
            drafts.push(proposals.clone());
        }
        pass(&mut proposals);
    }
    if let [_, _, qualified, _] = &drafts[..] {
        keep_matched(mapping, &mentions, qualified, &mut proposals);
    }
    for mention in &mentions {
        let plain = (1..=WIDEST)
            .filter(|_| !mention.names_create)
            .map(|width| plain_drafts(api, &drafts[0], width));
        let mut earlier = drafts.iter().rev().cloned().chain(plain);
        while !is_matched(mapping, mention, &proposals)
            && let Some(draft) = earlier.next()
        {
            revive(mention, draft, &mut proposals);
        }
    }
    proposals
}

/// The last two passes give no draft name to another type, so a resource keeps every pattern that matches its draft.
fn keep_matched(
    mapping: &Mapping,
    mentions: &[Mention<'_>],
    drafts: &[Proposal],
    proposals: &mut [Proposal],
) {
    for proposal in proposals.iter_mut().filter(|one| one.create.is_some()) {
        let Some(draft) = drafts.iter().find(|draft| is_same(draft, proposal)) else {
            continue;
        };
        let is_lost =
            |one: &Mention<'_>| (one.matches)(&draft.name) && !(one.matches)(&proposal.name);
        if !mapping.resources.contains_key(&proposal.name) && mentions.iter().any(is_lost) {
            proposal.clone_from(draft);
        }
    }
}

fn is_matched(mapping: &Mapping, mention: &Mention<'_>, proposals: &[Proposal]) -> bool {
    let resources = mapping
        .resources
        .keys()
        .filter(|name| gives_name(mapping, name));
    let given = resources
        .chain(mapping.data_sources.keys())
        .chain(mapping.actions.keys())
        .chain(mapping.ephemeral.keys());
    let mut names = proposals.iter().map(|one| &one.name).chain(given);
    names.any(|name| (mention.matches)(name))
}

fn plain_drafts(api: &Api, proposals: &[Proposal], width: usize) -> Vec<Proposal> {
    let plain = |proposal: &Proposal| Proposal {
        name: infer::plain_name(api, proposal, width),
        ..proposal.clone()
    };
    proposals.iter().map(plain).collect()
}

/// Gives back the draft names that `mention` matches. A resource has priority for a name, and two equals get none.
fn revive(mention: &Mention<'_>, mut drafts: Vec<Proposal>, proposals: &mut [Proposal]) {
    drafts.retain(|draft| (mention.matches)(&draft.name));
    for draft in &drafts {
        let is_rival = |other: &&Proposal| {
            other.name == draft.name && other.create.is_some() >= draft.create.is_some()
        };
        if drafts.iter().filter(is_rival).count() > 1 {
            continue;
        }
        let Some(proposal) = proposals.iter_mut().find(|one| is_same(draft, one)) else {
            continue;
        };
        Topic::retract(&[Topic::NAME], &mut proposal.reasons);
        proposal.reasons.push(Reason::of(InferredName {
            rule: "name.former",
            name: &draft.name,
            why: "is an earlier form of its name, which the mapping uses",
        }));
        proposal.name.clone_from(&draft.name);
    }
}

fn is_same(draft: &Proposal, proposal: &Proposal) -> bool {
    draft.at == proposal.at && draft.operations().eq(proposal.operations())
}

/// Whether the mapping has an entry of this name that selects its object itself, by `at` or `element`.
fn gives_name(mapping: &Mapping, name: &str) -> bool {
    let own = mapping.resources.get(name);
    own.is_some_and(|own| own.at.is_some() || own.element.is_some())
}

fn mentions(mapping: &Mapping) -> Vec<Mention<'_>> {
    let entries = mapping
        .resources
        .iter()
        .filter(|(name, _)| !gives_name(mapping, name));
    let entries = entries.map(|(name, own)| Mention {
        matches: Box::new(move |other| other == name),
        names_create: decided::in_operation(own.create.as_ref(), &[OperationKey::Call]),
    });
    let ignored = mapping
        .ignore
        .iter()
        .filter(|one| !one.value.contains(['/', ':']));
    let ignored = ignored.map(|one| Mention {
        matches: Box::new(|name| glob::text(&one.value, name)),
        names_create: false,
    });
    let rules = mapping.rules.iter().map(|rule| Mention {
        matches: Box::new(|name| {
            let names = [
                name.to_owned(),
                naming::plural(name),
                format!("{name}_list"),
            ];
            names.iter().any(|name| rule.matches_resource(name))
        }),
        names_create: false,
    });
    entries.chain(ignored).chain(rules).collect()
}
