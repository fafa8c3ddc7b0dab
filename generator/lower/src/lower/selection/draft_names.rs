//! Infers the proposals and finishes their names. A mapping may refer to a type by a name that a later pass corrects, as
//! one does that was written before that pass existed. The type then keeps that name.
//!
//! ```text
//! the passes            admin_hooks_item -> admin_hook -> hook
//! ignore: [admin_hook]  the type stays `admin_hook`, and is ignored
//! ```

use crate::infer::{self, Proposal};
use crate::mapping::Mapping;
use crate::model::data::InferredName;
use crate::model::{Reason, Topic};
use crate::naming;
use crate::openapi::Api;
use crate::source::glob;

/// Whether a name or a pattern of the mapping matches a type's name.
type Mention<'a> = Box<dyn Fn(&str) -> bool + 'a>;

pub fn propose(api: &Api, mapping: &Mapping, provider: &str) -> Vec<Proposal> {
    let passes: [&dyn Fn(&mut Vec<Proposal>); 4] = [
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
    for draft in drafts.iter().rev() {
        for mention in &mentions {
            revive(mapping, mention, draft, &mut proposals);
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
        let is_lost = |matches: &Mention<'_>| matches(&draft.name) && !matches(&proposal.name);
        if !mapping.resources.contains_key(&proposal.name) && mentions.iter().any(is_lost) {
            proposal.clone_from(draft);
        }
    }
}

/// Gives back the draft names that `matches`, unless it matches a finished name.
fn revive(
    mapping: &Mapping,
    matches: &Mention<'_>,
    drafts: &[Proposal],
    proposals: &mut [Proposal],
) {
    let given = mapping
        .resources
        .keys()
        .filter(|name| gives_name(mapping, name));
    if proposals
        .iter()
        .map(|one| &one.name)
        .chain(given)
        .any(|name| matches(name))
    {
        return;
    }
    for draft in drafts.iter().filter(|draft| matches(&draft.name)) {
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
    let mut all = Vec::<Mention<'_>>::new();
    for name in mapping
        .resources
        .keys()
        .filter(|name| !gives_name(mapping, name))
    {
        all.push(Box::new(move |other| other == name));
    }
    for ignored in mapping
        .ignore
        .iter()
        .filter(|one| !one.value.contains(['/', ':']))
    {
        all.push(Box::new(|name| glob::text(&ignored.value, name)));
    }
    for rule in &mapping.rules {
        all.push(Box::new(|name| {
            let names = [
                name.to_owned(),
                naming::plural(name),
                format!("{name}_list"),
            ];
            names.iter().any(|name| rule.matches_resource(name))
        }));
    }
    all
}
