//! Names the proposed types. A name is the singular of the path's last fixed segment (`/pets/{id}` gives `pet`), with
//! earlier segments added where that noun is too generic or two names collide.
//!
//! `conventional` refines the choice. `publishable`, `modules`, `standalone` and
//! `api_nouns` correct finished names.

mod api_nouns;
mod conventional;
mod modules;
mod publishable;
mod standalone;

pub(crate) use api_nouns::{make_nouns, plural};
pub(crate) use modules::drop_modules;
pub(crate) use publishable::polish;
pub(crate) use standalone::make_standalone;

use super::evidence::rest_path;
use super::version::is_version_segment;
use super::vocabulary::{Evidence, Vocabulary};
use super::{Form, Proposal, fixed_segments, key, parameters, path};
use crate::lexicon::{nouns, scopes};
use crate::model::data::InferredName;
use crate::model::{Fact, Reason};
use crate::naming;
use crate::openapi::Api;
use std::collections::{BTreeMap, BTreeSet};
use tfsdk_conventions::collections::OrderBy;

/// A fixed segment of a path.
struct Word {
    singular: String,
    is_plural: bool,
    /// The part of the path before this segment.
    above: String,
    /// Whether the next segment is a word too, as after `uptime` in `/uptime/checks`.
    is_group: bool,
}

/// The name of one proposal while it is being chosen.
struct Draft {
    words: Vec<Word>,
    /// How many of the last `words` the name includes.
    width: usize,
    suffix: &'static str,
    /// Priority for a contested name, lowest first: resources, then data sources with a read, then lists.
    rank: u8,
    /// The rule and the explanation that `gen explain` prints.
    why: (&'static str, &'static str),
}

/// Sets every proposal's noun and unique name, and records the reason. Each name starts as one word, is qualified where
/// it is unclear, and then grows until it no longer collides.
pub fn assign(api: &Api, proposals: &mut [Proposal]) {
    let vocabulary = Vocabulary::of(api, proposals);
    let draft = |one: &Proposal| conventional::draft(api, one, &vocabulary);
    let mut drafts: Vec<Draft> = proposals.iter().map(draft).collect();
    let mut below: BTreeMap<String, usize> = BTreeMap::new();
    for word in drafts.iter().flat_map(|draft| &draft.words) {
        *below.entry(word.above.clone()).or_default() += 1;
    }
    let by_noun = by_name(&drafts);
    let provider = naming::provider(&api.title);
    let rivals = conventional::rivals(&drafts, proposals, &by_noun);
    let keys: BTreeSet<String> = proposals.iter().map(|one| key(path(api, one))).collect();
    let is_large = drafts.iter().filter(|draft| draft.rank == 0).count() >= conventional::LARGE;
    for ((draft, proposal), rivals) in drafts.iter_mut().zip(&*proposals).zip(rivals) {
        // A prefix that most paths share does not distinguish them.
        let is_base = |word: &Word| below[&word.above] * 2 > proposals.len();
        let Some(create) = proposal.create else {
            continue;
        };
        draft.qualify(proposal, &provider, rivals, is_base);

        let context = conventional::Context {
            evidence: Evidence::of(api, proposal, create),
            provider: &provider,
            has_rivals: rivals > 0,
            is_base: &is_base,
            keys: &keys,
            is_large,
        };
        conventional::refine(draft, proposal, &context);
    }
    while widen(&mut drafts) {}
    let groups = by_name(&drafts);
    let mut taken: BTreeSet<String> = groups.keys().cloned().collect();
    for (name, same) in groups {
        let first = path(api, &proposals[same[0]]);
        for (position, index) in same.into_iter().enumerate() {
            let proposal = &mut proposals[index];
            let (name, (rule, because)) = match position {
                0 => (name.clone(), drafts[index].why),
                _ => (
                    disambiguate(&name, path(api, proposal), first, &mut taken),
                    COLLISION,
                ),
            };
            proposal.reasons.push(Reason::of(InferredName {
                rule,
                name: &name,
                why: because,
            }));
            proposal.noun = noun_of(&conventional::simplified_path(&rest_path(api, proposal)));
            proposal.name = name;
        }
    }
}

/// The last `width` nouns of its path, without any correction: `repo_action_secret` for a width of 3.
pub fn plain_name(api: &Api, proposal: &Proposal, width: usize) -> String {
    let mut draft = Draft::of(path(api, proposal), proposal);
    draft.width = width.min(draft.words.len());
    draft.name()
}

const COLLISION: (&str, &str) = (
    "name.collision",
    "includes more path segments, because a shorter name is ambiguous",
);

impl Draft {
    fn of(path: &str, proposal: &Proposal) -> Self {
        let mut words = words(path);
        if let Some(last) = words
            .last_mut()
            .filter(|_| proposal.is(Fact::ListedEverywhere))
        {
            last.singular.insert_str(0, "all_");
        }
        Self {
            words,
            width: 1,
            suffix: "",
            rank: match (proposal.create, proposal.read) {
                (Some(_), _) => 0,
                (None, Some(_)) => 1,
                (None, None) => 2,
            },
            why: ("name.noun", "is the last noun of its path"),
        }
    }

    /// Prefixes an unclear noun with the preceding word. `namesakes` counts other paths with the same noun.
    fn qualify(
        &mut self,
        proposal: &Proposal,
        provider: &str,
        namesakes: usize,
        is_base: impl Fn(&Word) -> bool,
    ) {
        let [earlier @ .., before, noun] = self.words.as_slice() else {
            return;
        };
        if before.singular == provider || before.is_group && is_base(noun) {
            return;
        }
        let is_child = noun.above.ends_with("{}");
        let mut width = 2;
        self.why = if proposal.is(Fact::Association) && noun.above.contains("{}") {
            if !nouns::LINKS
                .iter()
                .any(|link| noun.singular.ends_with(link))
            {
                self.suffix = "_association";
            }
            (
                "name.association",
                "names both sides of an association and creates neither",
            )
        } else if proposal.form == Form::Singleton && (is_child || before.is_group) {
            ("name.singleton", "is named after its parent")
        } else if scopes::SEGMENTS.contains(&before.singular.as_str()) {
            return;
        } else if before.is_group {
            // In `/stages/authenticator/totp`, the plural segment is the collection, and the rest names a subtype.
            let is_kind = !noun.is_plural && !before.is_plural;
            let collection = earlier
                .last()
                .filter(|word| word.is_group && word.is_plural);
            width += usize::from(is_kind && collection.is_some());
            ("name.group", "begins with the group of its path")
        } else if is_child && (namesakes > 0 || nouns::DEPENDENT.contains(&noun.singular.as_str()))
        {
            (
                "name.parent",
                "begins with its parent, because the noun alone is too generic",
            )
        } else {
            return;
        };
        self.width = width;
    }

    fn name(&self) -> String {
        let mut words = self.singulars().rev().take(self.width);
        let mut name = words.next().unwrap_or("root").to_owned();
        for word in words {
            if name != word && !name.starts_with(&format!("{word}_")) {
                name = format!("{word}_{name}");
            }
        }
        name + self.suffix
    }

    fn singulars(&self) -> impl DoubleEndedIterator<Item = &str> {
        self.words.iter().map(|word| word.singular.as_str())
    }

    /// Whether this draft keeps a name that `other` also wants: by rank, or because `other` is nested deeper.
    fn precedes(&self, other: &Self) -> bool {
        let nouns = self.words.last().zip(other.words.last());
        let encloses =
            |(this, other): (&Word, &Word)| other.above.starts_with(&format!("{}/", this.above));
        self.rank < other.rank || self.rank == other.rank && nouns.is_some_and(encloses)
    }
}

/// The drafts that want each name, by rank and then the shortest path first.
fn by_name(drafts: &[Draft]) -> BTreeMap<String, Vec<usize>> {
    let mut groups: BTreeMap<String, Vec<usize>> = BTreeMap::new();
    for (index, draft) in drafts.iter().enumerate() {
        groups.entry(draft.name()).or_default().push(index);
    }
    for same in groups.values_mut() {
        same.order_by_key(|index| (drafts[*index].rank, drafts[*index].words.len()));
    }
    groups
}

/// Adds one word to each colliding name. Returns whether any name grew.
fn widen(drafts: &mut [Draft]) -> bool {
    let mut growing = Vec::new();
    for same in by_name(drafts).into_values() {
        let first = &drafts[same[0]];
        let can_grow = |index: &usize| drafts[*index].width < drafts[*index].words.len();
        let (same_words, others): (Vec<usize>, Vec<usize>) = same
            .iter()
            .partition(|index| drafts[**index].singulars().eq(first.singulars()));
        // A resource keeps its name even against a data source whose name cannot grow.
        let gives_way =
            |index: &usize| can_grow(index) || first.rank == 0 && drafts[*index].rank > 0;
        if !others
            .iter()
            .all(|index| gives_way(index) && first.precedes(&drafts[*index]))
        {
            growing.extend(same_words.into_iter().filter(can_grow));
        }
        growing.extend(others.into_iter().filter(can_grow));
    }
    for index in &growing {
        drafts[*index].width += 1;
        drafts[*index].why = COLLISION;
    }
    !growing.is_empty()
}

/// A name for a path that differs from `first` only in its version or its parameters.
fn disambiguate(name: &str, path: &str, first: &str, taken: &mut BTreeSet<String>) -> String {
    let is_distinct = |one: &&str| is_version_segment(one) && !fixed_segments(first).contains(one);
    let version = fixed_segments(path).into_iter().find(is_distinct);
    let parameter = parameters(path)
        .pop()
        .and_then(|last| naming::attribute(&last).ok());
    let stem = match version.and_then(|version| naming::attribute(version).ok()) {
        Some(version) => format!("{version}_{name}"),
        None => format!("{name}_by_{}", parameter.as_deref().unwrap_or("path")),
    };
    let (mut name, mut number) = (stem.clone(), 1);
    while !taken.insert(name.clone()) {
        number += 1;
        name = format!("{stem}_{number}");
    }
    name
}

/// The singular of the last fixed segment.
pub fn noun(api: &Api, proposal: &Proposal) -> String {
    noun_of(path(api, proposal))
}

pub fn noun_of(path: &str) -> String {
    words(path)
        .pop()
        .map_or_else(|| "root".to_owned(), |word| word.singular)
}

/// The fixed segments without versions and `api`, unless there is nothing else.
fn words(path: &str) -> Vec<Word> {
    let key = key(path);
    let segments: Vec<&str> = key.split('/').collect();
    let is_fixed = |segment: &str| !segment.is_empty() && !segment.contains('{');
    let is_noun =
        |segment: &str| is_fixed(segment) && segment != "api" && !is_version_segment(segment);
    let has_noun = segments.iter().any(|segment| is_noun(segment));
    let counts = |segment: &str| is_noun(segment) || !has_noun && is_fixed(segment);
    let counted = segments
        .iter()
        .enumerate()
        .filter(|(_, segment)| counts(segment));
    let words = counted.filter_map(|(index, segment)| {
        let written = naming::attribute(segment).ok()?;
        let singular = naming::singular(&written);
        Some(Word {
            is_plural: singular != written,
            singular,
            above: segments[..index].join("/"),
            is_group: segments.get(index + 1).is_some_and(|next| counts(next)),
        })
    });
    words.collect()
}
