//! Corrects finished type names for publishing: the document's own term, singular, and without a repeated word.
//!
//! Each of `STEPS` gets the name's words and may propose a new name, which is taken if no other proposal has it.

use super::words;
use crate::infer::evidence::rest_path;
use crate::infer::vocabulary::Evidence;
use crate::infer::{Form, Proposal};
use crate::lexicon::{nouns, scopes};
use crate::model::data::InferredName;
use crate::model::{Reason, Topic};
use crate::naming;
use crate::openapi::Api;
use std::collections::{BTreeMap, BTreeSet};
use tfsdk_conventions::collections::OrderBy;

struct Subject<'a> {
    evidence: Evidence,
    /// The singular words of its path.
    path: Vec<String>,
    /// The fixed segment directly before the noun, if any.
    group: Option<String>,
    /// Whether another resource is in the same group.
    has_siblings: bool,
    /// Whether the object is one of many. A singleton called `permissions` keeps its plural.
    is_item: bool,
    provider: &'a str,
}

type Step = fn(&[&str], &Subject<'_>) -> Option<String>;

const STEPS: [(Step, &str); 8] = [
    (split_compounds, "is spelled as in its schema or summary"),
    (singular, "is singular"),
    (subject_for_section, "begins with its subject"),
    (kind_first, "has the word order of its schema or summary"),
    (
        without_route,
        "lacks a segment that only routes the request",
    ),
    (document_term, "is the term of its schema or tag"),
    (without_provider, "does not repeat the provider's name"),
    (|name, _| without_repeats(name), "repeats no word"),
];

/// Runs `STEPS` on the name of each proposal, records the reason for a new name, and sorts `proposals` again.
pub fn polish(api: &Api, proposals: &mut [Proposal], provider: &str) {
    let mut taken: BTreeSet<String> = proposals.iter().map(|one| one.name.clone()).collect();
    let mut groups: BTreeMap<String, usize> = BTreeMap::new();
    for proposal in proposals.iter().filter(|one| one.create.is_some()) {
        if let Some(noun) = words(&rest_path(api, proposal)).pop() {
            *groups.entry(noun.above).or_default() += 1;
        }
    }
    // Resources choose before data sources.
    proposals.order_by_key(|one| one.create.is_none());
    for proposal in proposals.iter_mut() {
        let Some(subject) = Subject::of(api, proposal, &groups, provider) else {
            continue;
        };
        for (step, because) in STEPS {
            let name = step(&Vec::from_iter(proposal.name.split('_')), &subject);
            if let Some(name) = name.filter(|name| naming::is_legal(name))
                && taken.insert(name.clone())
            {
                Topic::retract(&[Topic::NAME], &mut proposal.reasons);
                let reason = Reason::of(InferredName {
                    rule: "name.publishable",
                    name: &name,
                    why: because,
                });
                proposal.reasons.push(reason);
                proposal.name = name;
            }
        }
    }
    proposals.order_by(|a, b| a.name.cmp(&b.name));
}

impl<'a> Subject<'a> {
    fn of(
        api: &Api,
        proposal: &Proposal,
        groups: &BTreeMap<String, usize>,
        provider: &'a str,
    ) -> Option<Self> {
        let words = words(&rest_path(api, proposal));
        let group = words.iter().rev().nth(1).filter(|word| word.is_group);
        let siblings = words.last().and_then(|noun| groups.get(&noun.above));
        Some(Self {
            evidence: match proposal.create {
                Some(create) => Evidence::of(api, proposal, create).or_request(api, create),
                None => Evidence::default(),
            },
            group: group.map(|word| word.singular.clone()),
            has_siblings: siblings.is_some_and(|count| *count > 1),
            is_item: proposal.form == Form::Item && proposal.operations().next().is_some(),
            path: words.into_iter().map(|word| word.singular).collect(),
            provider,
        })
    }
}

/// Splits `upgradeprofile` into `upgrade_profile` if the summary is "Create an upgrade profile". Short compounds stay.
fn split_compounds(name: &[&str], subject: &Subject<'_>) -> Option<String> {
    let split = |word: &&str| {
        subject
            .evidence
            .split(word)
            .filter(|_| word.len() > 12)
            .unwrap_or((*word).to_owned())
    };
    Some(Vec::from_iter(name.iter().map(split)).join("_"))
}

/// Makes the last word singular. A collection's segment is a plural, even if the word could be a singular elsewhere.
fn singular(name: &[&str], subject: &Subject<'_>) -> Option<String> {
    let (last, earlier) = name.split_last().filter(|_| subject.is_item)?;
    let one = naming::singular_of_collection(last, |word| subject.evidence.has(word));
    Some([earlier, &[one.as_str()]].concat().join("_"))
}

/// Replaces a leading section word by its subject: `/invoices/config/types` gives `invoice_type`.
fn subject_for_section(name: &[&str], subject: &Subject<'_>) -> Option<String> {
    let (first, rest) = name.split_first()?;
    let at = subject.path.iter().rposition(|word| word == first)?;
    let owner = subject.path[..at].last()?;
    let is_route =
        scopes::SEGMENTS.contains(&owner.as_str()) || nouns::ROUTES.contains(&owner.as_str());
    let is_subject = !is_route && owner != subject.provider;
    (nouns::SETTINGS_SEGMENTS.contains(first) && !rest.is_empty() && is_subject)
        .then(|| format!("{owner}_{}", rest.join("_")))
}

/// `/apps/private` gives `private_app`. With several subtypes, the collection stays first so that they sort together.
fn kind_first(name: &[&str], subject: &Subject<'_>) -> Option<String> {
    let [group, kind] = name else {
        return None;
    };
    let is_lone_kind = subject.group.as_deref() == Some(group) && !subject.has_siblings;
    let evidence = &subject.evidence;
    (is_lone_kind && evidence.mentions(&[kind, group]) > 0 && evidence.mentions(name) == 0)
        .then(|| format!("{kind}_{group}"))
}

/// `/infrastructure/publishers` gives `publisher`, if the schema, summary, id and tag never mention "infrastructure".
fn without_route(name: &[&str], subject: &Subject<'_>) -> Option<String> {
    let group = Vec::from_iter(subject.group.as_ref()?.split('_'));
    let rest = name
        .strip_prefix(group.as_slice())
        .filter(|rest| !rest.is_empty())?;
    let evidence = &subject.evidence;
    let is_unmentioned =
        !group.iter().any(|word| evidence.has(word)) && evidence.mentions(rest) > 1;
    let is_vague = matches!(rest, [noun] if nouns::DEPENDENT.contains(noun) || noun.len() < 6);
    let is_topic = rest.len() > 1 && evidence.is_tag(&rest.join("_"));
    (subject.is_item && !is_vague && (is_unmentioned || is_topic)).then(|| rest.join("_"))
}

/// The name of the schema or tag, if it extends the name, or replaces one that repeats a word.
fn document_term(name: &[&str], subject: &Subject<'_>) -> Option<String> {
    let evidence = &subject.evidence;
    if name.len() > 1 && evidence.mentions(name) > 0 || !subject.is_item {
        return None;
    }
    let has_repeats = without_repeats(name).is_some_and(|shorter| shorter != name.join("_"));
    let fits = |term: &Vec<&str>| {
        let is_agreed = evidence.is_in_operation(term);
        let is_fuller = name.iter().all(|word| term.contains(word));
        // Scopes were left out on purpose.
        let mut added = term.iter().filter(|word| !name.contains(word));
        let adds_scope =
            added.any(|word| scopes::SEGMENTS.contains(word) || *word == subject.provider);
        let adds_inside = term.first() == name.first() && term.len() <= name.len() + 2;
        (2..=2 * name.len()).contains(&term.len())
            && term.last() == name.last()
            && !adds_scope
            && (is_agreed && has_repeats
                || is_fuller && (is_agreed || adds_inside && name.len() > 1))
    };
    Some(evidence.terms().find(fits)?.join("_"))
}

/// Removes the provider's name, which is already the prefix, unless it is the last word.
fn without_provider(name: &[&str], subject: &Subject<'_>) -> Option<String> {
    // With a provider called `api`, `api_key` must not become `key`.
    let provider = Some(subject.provider.replace('-', "")).filter(|name| name != "api")?;
    let mut runs =
        (0..name.len()).flat_map(|start| (start + 1..name.len()).map(move |end| start..end));
    let run = runs.find(|run| name[run.clone()].concat() == provider)?;
    Some([&name[..run.start], &name[run.end..]].concat().join("_"))
}

/// Removes repeated words, keeping the final noun and the first use of any other word. `site_to_site` is one term.
fn without_repeats(name: &[&str]) -> Option<String> {
    if let Some(by) = name
        .iter()
        .position(|word| *word == "by")
        .filter(|by| (1..name.len() - 1).contains(by))
    {
        let (stem, key) = name.split_at(by);
        let key = Vec::from_iter(key.iter().copied().filter(|word| !stem.contains(word)));
        let key = if key.len() > 1 {
            key.join("_")
        } else {
            "by_name".to_owned()
        };
        return Some(format!("{}_{key}", without_repeats(stem)?));
    }
    let singulars = Vec::from_iter(name.iter().map(|word| naming::singular(word)));
    let last = name.len().checked_sub(1)?;
    let is_idiom = |at: usize| {
        let around = |to: usize| {
            name.get(to) == Some(&"to") && to > 0 && name.get(to - 1) == name.get(to + 1)
        };
        around(at + 1) || at > 0 && around(at - 1)
    };
    let is_kept = |at: &usize| {
        let word = &singulars[*at];
        *at == last || is_idiom(*at) || *word != singulars[last] && !singulars[..*at].contains(word)
    };
    Some(Vec::from_iter((0..name.len()).filter(is_kept).map(|at| name[at])).join("_"))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn after(step: Step, name: &str) -> String {
        let subject = Subject {
            evidence: Evidence::default(),
            path: Vec::new(),
            group: None,
            has_siblings: false,
            is_item: true,
            provider: "lamp-shop",
        };
        step(&Vec::from_iter(name.split('_')), &subject).unwrap_or(name.to_owned())
    }

    #[test]
    fn no_word_is_repeated() {
        for (name, wanted) in [
            ("robot_task_task", "robot_task"),
            ("dns_zone_dns_record", "dns_zone_record"),
            ("video_playlist_video", "playlist_video"),
            ("rule_set_rules", "set_rules"),
            ("role_by_role", "role_by_name"),
            ("spot_set_by_set_id", "spot_set_by_id"),
            ("site_to_site_vpn", "site_to_site_vpn"),
        ] {
            assert_eq!(after(|name, _| without_repeats(name), name), wanted);
        }
    }

    #[test]
    fn the_provider_is_only_the_prefix() {
        assert_eq!(after(without_provider, "lamp_shop_order"), "order");
        assert_eq!(after(without_provider, "user_lampshop_key"), "user_key");
        assert_eq!(after(without_provider, "lamp_shop"), "lamp_shop");
    }

    #[test]
    fn an_item_is_singular() {
        for (name, wanted) in [
            ("cleaning_windows", "cleaning_window"),
            ("apis", "api"),
            ("user_settings", "user_setting"),
            ("reverse_dns", "reverse_dns"),
            ("status", "status"),
            ("analysis", "analysis"),
        ] {
            assert_eq!(after(singular, name), wanted);
        }
    }
}
