//! Makes each finished type name a noun of the API: no search, no verb, no word of a framework, and no singular that the
//! document does not know.

use crate::infer::evidence::rest_path;
use crate::infer::searches::Search;
use crate::infer::vocabulary::Evidence;
use crate::infer::{Form, Proposal, fixed_segments, is_resource, parameters, without_format};
use crate::lexicon::{self, nouns};
use crate::model::data::InferredName;
use crate::model::{Reason, Topic};
use crate::naming;
use crate::openapi::{Api, Location};
use gen_search::words::local_id;
use std::cell::LazyCell;
use std::collections::{BTreeSet, HashSet};
use tfsdk_conventions::collections::OrderBy;
use tfsdk_conventions::is_listed;

/// Renames the proposals, and sorts them again.
pub fn make_nouns(api: &Api, proposals: &mut [Proposal]) {
    let used = LazyCell::new(|| used_words(api));
    let is_used = |word: &str| used.contains(word);
    proposals.order_by_key(|one| !is_resource(one));
    for at in 0..proposals.len() {
        if let Some(name) = without_added_word(api, &proposals[at]) {
            make_room(api, proposals, at, &name);
            rename(
                proposals,
                at,
                name,
                "has no verb and no word of a framework",
            );
        }
        for (mangled, word) in true_singulars(api, &proposals[at], is_used) {
            let name = respelled(&proposals[at].name, &mangled, &word);
            if rename(proposals, at, name, "is spelled as in the document") {
                proposals[at].noun = respelled(&proposals[at].noun, &mangled, &word);
            }
        }
        if let Some(search) = Search::of(api, &proposals[at])
            && let Some(name) = of_search(api, proposals, at, &search)
            && rename(
                proposals,
                at,
                name,
                "has the objects that its path searches",
            )
        {
            proposals[at].noun = search.noun;
        }
    }
    proposals.order_by(|a, b| a.name.cmp(&b.name));
}

/// The plural of `name`, which is the name or the noun of `proposal`, as the path spells it: `heroes` for `hero`. The
/// name of a search is a plural already.
pub fn plural(api: &Api, proposal: &Proposal, name: &str) -> String {
    if Search::of(api, proposal).is_some_and(|search| {
        name != search.noun && name.split('_').count() > 1 && name.starts_with(&search.subject())
    }) {
        return name.to_owned();
    }
    let last = name.rsplit('_').next().unwrap_or_default();
    let written = path_words(&rest_path(api, proposal))
        .pop()
        .unwrap_or_default();
    match naming::singular(&written) != last && singular_forms(&written).any(|form| form == last) {
        true => respelled(name, last, &written),
        false => naming::plural(name),
    }
}

/// Returns whether the name is new and was free.
fn rename(proposals: &mut [Proposal], at: usize, name: String, why: &str) -> bool {
    if !naming::is_legal(&name) || proposals.iter().any(|other| other.name == name) {
        return false;
    }
    let proposal = &mut proposals[at];
    Topic::retract(&[Topic::NAME], &mut proposal.reasons);
    (proposal.reasons).push(Reason::of(InferredName {
        rule: "name.api_noun",
        name: &name,
        why,
    }));
    proposal.name = name;
    true
}

fn respelled(name: &str, old: &str, new: &str) -> String {
    let words = name
        .split('_')
        .map(|word| if word == old { new } else { word });
    Vec::from_iter(words).join("_")
}

fn path_words(path: &str) -> Vec<String> {
    lexicon::split(&fixed_segments(without_format(path)).join("/"))
}

/// The name without a first word that the path lacks, if that is the verb of the create (`enable_vanity`) or comes from
/// a framework (`resource_account`).
fn without_added_word(api: &Api, proposal: &Proposal) -> Option<String> {
    let (first, rest) = proposal.name.split_once('_')?;
    let index = proposal.create?;
    let create = &api.operations[index];
    let written = path_words(&rest_path(api, proposal)).concat();
    if written.contains(first) || written.contains(&naming::plural(first)) {
        return None;
    }
    let begins = |text: &str| {
        lexicon::split(text)
            .first()
            .is_some_and(|word| word == first)
    };
    let is_verb = begins(&create.summary) && begins(local_id(create));
    // A generated summary that repeats the operation's id does not confirm a term.
    let is_generated = create.id.as_ref() == Some(&create.summary);
    let evidence = Evidence::of(api, proposal, index);
    let is_term = evidence.terms().any(|term| term.contains(&first));
    let is_framework = is_listed(first, nouns::FRAMEWORK_WORDS);
    (is_framework && (is_generated || !evidence.is_in_operation(&[first])) || is_verb && !is_term)
        .then(|| rest.to_owned())
}

/// Prefixes a child that has the `name` of a top-level resource with its parent.
fn make_room(api: &Api, proposals: &mut [Proposal], at: usize, name: &str) {
    let Some(holder) = proposals.iter().position(|other| other.name == name) else {
        return;
    };
    let [own, other] = [at, holder].map(|one| super::words(&rest_path(api, &proposals[one])));
    if let [.., parent, _] = &other[..]
        && other.len() > own.len()
    {
        let name = format!("{}_{name}", parent.singular);
        rename(proposals, holder, name, "begins with its parent");
    }
}

/// The words of the name that are wrong singulars of its path, each with the right word: `heroe` and `hero`, or
/// `postgre` and `postgres`.
fn true_singulars(
    api: &Api,
    proposal: &Proposal,
    is_used: impl Fn(&str) -> bool,
) -> Vec<(String, String)> {
    let path = rest_path(api, proposal);
    let mut corrections = Vec::new();
    for written in BTreeSet::from_iter(path_words(&path)) {
        let guess = naming::singular(&written);
        if guess == written || !proposal.name.split('_').any(|word| word == guess) {
            continue;
        }
        if is_listed(&written, nouns::NO_PLURALS) {
            corrections.push((guess, written));
        } else if !is_used(&guess) {
            let known = singular_forms(&written).find(|form| is_used(form));
            let is_singular = proposal.form == Form::Item && qualifies(api, &path, &written);
            corrections.extend(
                known
                    .or(is_singular.then_some(written))
                    .map(|word| (guess, word)),
            );
        }
    }
    corrections
}

/// The singulars that a plural may have.
fn singular_forms(plural: &str) -> impl Iterator<Item = String> {
    let endings = [("s", ""), ("es", ""), ("ves", "f"), ("ves", "fe")];
    endings
        .into_iter()
        .filter_map(move |(ending, replacement)| {
            let stem = plural.strip_suffix(ending).filter(|stem| stem.len() > 2)?;
            let is_possible = ending != "es" || stem.ends_with(['o', 's', 'z']);
            is_possible.then(|| format!("{stem}{replacement}"))
        })
}

/// Whether the word precedes another as a singular does: in a parameter (`{lensId}`), or in a segment (`/sks-cluster`) if
/// it is no collection itself.
fn qualifies(api: &Api, path: &str, word: &str) -> bool {
    let precedes = |text: &str| {
        lexicon::split(text)
            .iter()
            .rev()
            .skip(1)
            .any(|one| one == word)
    };
    let is_collection = || {
        let mut paths = api.operations.iter().map(|one| fixed_segments(&one.path));
        paths.any(|segments| segments.contains(&word))
    };
    parameters(path).iter().any(|name| precedes(name))
        || fixed_segments(path).into_iter().any(precedes) && !is_collection()
}

/// The words in the texts, paths and schema names of the document.
fn used_words(api: &Api) -> HashSet<String> {
    let mut texts = Vec::new();
    for operation in &api.operations {
        texts.extend(
            [&operation.path, &operation.summary, &operation.description].map(String::clone),
        );
        texts.extend(operation.id.clone());
        let schemas = [operation.success(), gen_search::field::request(operation)];
        texts.extend(
            schemas
                .into_iter()
                .flatten()
                .filter_map(|one| api.schema(one).name()),
        );
    }
    // Most spellings occur many times.
    let spellings = texts.iter().flat_map(|text| text.split_ascii_whitespace());
    let spellings: HashSet<_> = spellings.collect();
    spellings.into_iter().flat_map(lexicon::split).collect()
}

/// `pets_by_tags` for `/pets/findByTags`. A bare `/pets/search` is `pets`, or is named after its key.
fn of_search(api: &Api, proposals: &[Proposal], at: usize, search: &Search) -> Option<String> {
    if !search.criteria.is_empty() {
        return Some(format!(
            "{}_{}",
            search.subject(),
            search.criteria.join("_")
        ));
    }
    let proposal = &proposals[at];
    if proposals.iter().all(|other| other.name != search.noun) {
        return Some(match proposal.read {
            Some(_) => search.subject(),
            None => search.noun.clone(),
        });
    }
    let operation = &api.operations[proposal.read.or(proposal.list)?];
    let in_query = operation.parameters_in(Location::Query);
    // Neither `q` nor the first of `lat` and `lng` says what is searched for.
    let required = match Vec::from_iter(in_query.filter(|one| one.required))[..] {
        [only] if only.name.len() > 1 => Some(only.name.clone()),
        _ => None,
    };
    let own = parameters(&operation.path)
        .into_iter()
        .skip(search.collection.matches("{}").count());
    Some(match own.chain(required).next() {
        Some(key) => format!("{}_by_{}", search.subject(), naming::attribute(&key).ok()?),
        None => format!("{}_by_filter", search.subject()),
    })
}
