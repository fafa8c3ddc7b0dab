//! Makes finished type names clear without their paths: a child keeps its parent's qualifier, and no name is a mere
//! `root` or `resource`.

use super::{Word, conventional, words};
use crate::infer::evidence::rest_path;
use crate::infer::version::is_version_segment;
use crate::infer::vocabulary::Evidence;
use crate::infer::{Form, Proposal, is_resource, key, parameters};
use crate::lexicon::{nouns, scopes};
use crate::model::data::InferredName;
use crate::model::{Reason, Topic};
use crate::naming;
use crate::openapi::Api;
use std::collections::{BTreeMap, BTreeSet};
use tfsdk_conventions::collections::OrderBy;
use tfsdk_conventions::id;

/// A longer name is worse than an unclear one.
const LONGEST: usize = 50;

struct Parent {
    name: String,
    words: Vec<Word>,
}

struct Subject<'a> {
    path: &'a str,
    words: Vec<Word>,
    evidence: Evidence,
    parent: Option<&'a Parent>,
    /// The names of all resources.
    resources: &'a BTreeSet<String>,
}

type Step = fn(&str, &Subject<'_>) -> Option<String>;

const STEPS: [(Step, &str); 6] = [
    (for_path_without_noun, "is named after its key or schema"),
    (without_placeholder, "is the term of its schema"),
    (singular_prefix, "begins with a singular"),
    (with_whole_parent, "keeps its parent's qualifier"),
    (with_parents_group, "keeps its parent's qualifier"),
    (with_owner, "qualifies a generic noun"),
];

/// Runs `STEPS` on the name of each proposal with a create, and sorts `proposals` again. No proposal gets the former
/// name of another, which a mapping may still use.
pub fn make_standalone(api: &Api, proposals: &mut [Proposal]) {
    let mut taken = BTreeSet::from_iter(proposals.iter().map(|one| one.name.clone()));
    let resources = proposals.iter().filter(|one| is_resource(one));
    let resources = resources.map(|one| one.name.clone()).collect();
    let path_of = |one: &Proposal| conventional::simplified_path(&rest_path(api, one));
    let mut parents = BTreeMap::new();
    // Parents get their names before their children.
    proposals.sort_by_cached_key(|one| key(&path_of(one)).len());
    for proposal in proposals.iter_mut() {
        let Some(create) = proposal.create else {
            continue;
        };
        let path = path_of(proposal);
        let collection = key(&path).trim_end_matches("/{}").to_owned();
        let above = collection.rsplit_once("/{}");
        let subject = Subject {
            path: &path,
            words: words(&path),
            evidence: Evidence::of(api, proposal, create).or_request(api, create),
            parent: above.and_then(|(above, _)| parents.get(above)),
            resources: &resources,
        };
        rename(proposal, &subject, &mut taken);
        if is_resource(proposal) && proposal.form == Form::Item {
            let parent = Parent {
                name: proposal.name.clone(),
                words: subject.words,
            };
            parents.entry(collection).or_insert(parent);
        }
    }
    proposals.order_by(|a, b| a.name.cmp(&b.name));
}

fn rename(proposal: &mut Proposal, subject: &Subject<'_>, taken: &mut BTreeSet<String>) {
    let former = proposal.name.clone();
    for (step, why) in STEPS {
        if let Some(name) = step(&proposal.name, subject)
            && naming::is_legal(&name)
            && name.len() <= LONGEST
            && taken.insert(name.clone())
        {
            let why = format!("{why}; `resources: {{{former}: {{}}}}` undoes that");
            Topic::retract(&[Topic::NAME], &mut proposal.reasons);
            let reason = Reason::of(InferredName {
                rule: "name.standalone",
                name: &name,
                why: &why,
            });
            proposal.reasons.push(reason);
            if subject.words.is_empty() {
                proposal.noun.clone_from(&name);
            }
            proposal.name = name;
        }
    }
}

fn parts(name: &str) -> Vec<&str> {
    name.split('_').collect()
}

fn is_owner(word: &str) -> bool {
    scopes::SEGMENTS.contains(&word) || scopes::OWNER_SEGMENTS.contains(&word)
}

/// `/{realm}` gives `realm`, and `/v1/{payment_id}` gives `payment`.
fn for_path_without_noun(name: &str, subject: &Subject<'_>) -> Option<String> {
    if !subject.words.is_empty() && !is_version_segment(name) {
        return None;
    }
    let parameter = parameters(subject.path).pop().unwrap_or_default();
    let parameter = naming::attribute(&parameter).unwrap_or_default();
    let mut noun = parts(&parameter);
    noun.retain(|word| !word.is_empty() && !id::KEYS.contains(word));
    if noun.is_empty() {
        noun = subject.evidence.terms().next()?;
    }
    Some(noun.join("_"))
}

/// `/clients/{id}/mappers/models` gives `client_mapper`, if the schema is a `MapperRepresentation`.
fn without_placeholder(name: &str, subject: &Subject<'_>) -> Option<String> {
    let [.., group, noun] = subject.words.as_slice() else {
        return None;
    };
    let noun = noun.singular.as_str();
    let is_placeholder =
        group.is_group && nouns::PLACEHOLDERS_IN_GROUPS.contains(&noun) && name.ends_with(noun);
    if !is_placeholder || !subject.evidence.is_schema_of(&group.singular) {
        return None;
    }
    Some(match subject.parent {
        Some(parent) if !parent.words.is_empty() && !is_owner(&parent.name) => {
            format!("{}_{}", parent.name, group.singular)
        }
        _ => group.singular.clone(),
    })
}

/// `clients_token` gives `client_token` beside a resource `client`. A product area keeps its plural.
fn singular_prefix(name: &str, subject: &Subject<'_>) -> Option<String> {
    let (singular, rest) = name.split_once("s_")?;
    let is_area = (subject.words.iter()).any(|word| word.is_group && word.singular == singular);
    (subject.resources.contains(singular) && !is_area && !rest.starts_with("by_"))
        .then(|| format!("{singular}_{rest}"))
}

/// `domain_mapping` below `sip_domain` gives `sip_domain_mapping`.
fn with_whole_parent(name: &str, subject: &Subject<'_>) -> Option<String> {
    let parent = parts(&subject.parent?.name);
    let own = parts(name);
    let start = (0..parent.len()).find(|start| own.starts_with(&parent[*start..]))?;
    let qualifier = &parent[..start];
    let is_needless = qualifier.iter().all(|word| is_owner(word))
        || qualifier.iter().any(|word| own.contains(word));
    (!is_needless).then(|| format!("{}_{name}", qualifier.join("_")))
}

/// `call_mapping` below `/sip/domains/{id}` gives `sip_domain_call_mapping`.
fn with_parents_group(name: &str, subject: &Subject<'_>) -> Option<String> {
    let parent = subject.parent?;
    let [.., group, noun] = parent.words.as_slice() else {
        return None;
    };
    let qualifier = parts(&group.singular);
    let is_qualified = |name: &str| parts(name).iter().any(|word| qualifier.contains(word));
    let is_lost = group.is_group && is_qualified(&parent.name) && !is_qualified(name);
    let is_document_term = name.contains('_') && subject.evidence.is_tag(name);
    if !is_lost || !parent.name.contains('_') || is_owner(&group.singular) || is_document_term {
        return None;
    }
    let rest = name.strip_prefix(&format!("{}_", noun.singular));
    Some(format!("{}_{}", parent.name, rest.unwrap_or(name)))
}

/// `/lists/{id}/items` gives `list_item`. At the top of an API, even `resource` is the vendor's term.
fn with_owner(name: &str, subject: &Subject<'_>) -> Option<String> {
    let [.., owner, noun] = subject.words.as_slice() else {
        return None;
    };
    let owner = subject.parent.map_or(&owner.singular, |one| &one.name);
    (nouns::GENERIC.contains(&name) && noun.above.contains("{}")).then(|| format!("{owner}_{name}"))
}
