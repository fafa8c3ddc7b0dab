//! Matches the resources and data sources of an old provider to those inferred from the document, by scoring their
//! names and attributes. `gen init --from schema.json` drafts an entry for each match.

use super::words::{self, Rarity};
use crate::model::{self, AttributeMap, Confidence, Presence};
use crate::provider_schema::{self, Members, ProviderSchema, Types};
use crate::report::Analysis;
use crate::{infer, naming};
use std::collections::{BTreeMap, BTreeSet};
use tfsdk_conventions::collections::{IntoMap, OrderBy};

/// Below this score a type is not even suggested.
const PLAUSIBLE: f64 = 0.4;
const LIKELY: f64 = 0.55;
/// A runner-up within this distance is mentioned.
const CLOSE: f64 = 0.12;
/// How many levels of attributes are compared.
const DEPTH: usize = 2;
/// The weight of a nested attribute against one of the root.
const NESTED: f64 = 0.3;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Certainty {
    /// Its entry is commented out.
    Doubtful,
    /// Its entry has a comment.
    Likely,
    /// The names agree, and so do the attributes.
    Certain,
}

#[derive(Debug)]
pub struct Match<'a> {
    /// The type name in the inferred model.
    pub name: &'a str,
    pub certainty: Certainty,
    pub score: f64,
    pub runner_up: Option<&'a str>,
}

/// The words and attribute names by which a type is compared.
#[derive(Debug, Default)]
pub struct Profile {
    /// The words of its name, without versions.
    name: Vec<String>,
    versions: BTreeSet<String>,
    /// Further words from paths, operation ids and tags.
    context: BTreeSet<String>,
    attributes: BTreeSet<String>,
    /// The attributes of the root.
    outer: BTreeSet<String>,
    arguments: BTreeSet<String>,
    required: BTreeSet<String>,
    /// Whether it is a data source for many objects.
    is_plural: bool,
    is_doubtful: bool,
}

fn is_version(word: &str) -> bool {
    word.strip_prefix('v')
        .is_some_and(|rest| rest.starts_with(|first: char| first.is_ascii_digit()))
}

/// Each word, and each two neighbours as one: `app`, `role` and `approle`.
fn with_compounds(words: &[String]) -> impl Iterator<Item = String> {
    words
        .iter()
        .cloned()
        .chain(words.windows(2).map(<[String]>::concat))
}

impl Profile {
    fn named(name: &str) -> Self {
        let (versions, name): (Vec<_>, _) = words::words(name)
            .into_iter()
            .partition(|word| is_version(word));
        Self {
            context: with_compounds(&name).collect(),
            name,
            versions: versions.into_iter().collect(),
            ..Self::default()
        }
    }

    fn of_old(name: &str, members: &Members) -> Self {
        let mut profile = Self::named(name);
        profile.add_members(members, DEPTH);
        profile.outer = members.keys().map(|name| words::key(name)).collect();
        profile.is_plural = naming::singular(name) != name;
        let required = members
            .iter()
            .filter(|(_, one)| one.presence == provider_schema::Presence::Required);
        profile.required = required.map(|(name, _)| words::key(name)).collect();
        profile
    }

    fn add_members(&mut self, members: &Members, depth: usize) {
        for (name, member) in members
            .iter()
            .filter(|(name, _)| !["id", "timeouts"].contains(&name.as_str()))
        {
            self.attributes.insert(words::key(name));
            self.arguments
                .extend(member.is_argument().then(|| words::key(name)));
            if let Some(inner) = member.ty.object().filter(|_| depth > 1) {
                self.add_members(inner, depth - 1);
            }
        }
    }

    pub fn of_resource(name: &str, resource: &model::Resource, analysis: &Analysis) -> Self {
        let calls = &resource.operations;
        let mut profile = Self::of_new(
            name,
            &resource.attributes,
            calls.read.iter().chain([&calls.create]),
            analysis,
        );
        profile.is_doubtful = Confidence::despite(&resource.doubts) == Confidence::Low;
        profile
    }

    pub fn of_data_source(name: &str, source: &model::DataSource, analysis: &Analysis) -> Self {
        let mut profile = Self::of_new(
            name,
            &source.arguments,
            [&source.read].into_iter(),
            analysis,
        );
        profile.add_attributes(&source.attributes, DEPTH);
        if let model::Lookup::Many(list) = &source.lookup {
            profile.attributes.insert(words::key(list));
            profile.is_plural = true;
        }
        profile
    }

    fn of_new<'a>(
        name: &str,
        attributes: &AttributeMap,
        calls: impl Iterator<Item = &'a model::Operation>,
        analysis: &Analysis,
    ) -> Self {
        let mut profile = Self::named(analysis.short(name));
        profile.add_attributes(attributes, DEPTH);
        profile.outer = attributes.keys().map(|name| words::key(name)).collect();
        let required = attributes
            .iter()
            .filter(|(_, one)| one.presence == Presence::Required);
        profile.required = required.map(|(name, _)| words::key(name)).collect();
        for call in calls {
            let segments = infer::fixed_segments(&call.path);
            profile.versions.extend(
                segments
                    .iter()
                    .map(|one| one.to_string())
                    .filter(|one| is_version(one)),
            );
            let documented = analysis.documented(call);
            let labels = documented
                .iter()
                .flat_map(|one| one.id.iter().chain(&one.tags));
            for text in labels.chain([&segments.join(" ")]) {
                profile.context.extend(with_compounds(&words::words(text)));
            }
        }
        profile
    }

    fn add_attributes(&mut self, attributes: &AttributeMap, depth: usize) {
        for (name, attribute) in attributes.iter().filter(|(name, _)| *name != "id") {
            self.attributes.insert(words::key(name));
            if attribute.presence.is_argument() {
                self.arguments.insert(words::key(name));
            }
            if let Some(inner) = attribute.kind.object().filter(|_| depth > 1) {
                self.add_attributes(inner, depth - 1);
            }
        }
    }

    /// The words of its name that `other` has, alone or joined with a neighbour.
    fn name_within(&self, other: &Self) -> BTreeSet<&str> {
        let has = |word: &str| {
            other.context.iter().any(|known| known == word)
                || other
                    .name
                    .iter()
                    .any(|known| words::abbreviates(known, word))
        };
        let joined = self
            .name
            .windows(2)
            .filter(|pair| other.context.contains(&pair.concat()))
            .flatten();
        self.name
            .iter()
            .filter(|word| has(word))
            .chain(joined)
            .map(String::as_str)
            .collect()
    }

    fn has_same_name(&self, other: &Self) -> bool {
        self.name.concat() == other.name.concat()
    }

    /// Providers often keep a type under an old and a new name.
    fn is_alias_of(&self, other: &Self) -> bool {
        self.has_same_name(other) && words::overlap(&self.attributes, &other.attributes) >= 0.8
    }
}

/// How well an old type fits one of the document. Each share is between 0 and 1.
#[derive(Clone, Copy, Debug)]
struct Fit {
    score: f64,
    name: f64,
    attributes: f64,
    /// Whether the required attributes of each have a namesake in the other.
    is_complete: bool,
}

impl Fit {
    /// The less the names agree, the more the attributes must.
    fn is_likely(&self) -> bool {
        let needed = if self.name >= 0.6 {
            0.15
        } else if self.is_complete {
            0.5
        } else {
            0.75
        };
        self.score >= LIKELY && self.name >= 0.3 && self.attributes >= needed
    }
}

struct Scorer<'a> {
    old: &'a [(&'a str, Profile)],
    /// The arguments of the old provider block, which can fill paths.
    provider: BTreeSet<String>,
    compares_number: bool,
    name_words: Rarity,
    old_attributes: Rarity,
    new_arguments: Rarity,
}

impl Scorer<'_> {
    fn fit(&self, old: &Profile, new: &Profile) -> Fit {
        let (found, old_words) = (
            old.name_within(new),
            BTreeSet::from_iter(old.name.iter().cloned()),
        );
        let name = self
            .name_words
            .share(&old_words, |_| 1.0, |word| found.contains(word))
            .unwrap_or_default();
        let new_name =
            new.name_within(old).len() as f64 / BTreeSet::from_iter(&new.name).len().max(1) as f64;
        // A nested block is often another endpoint that the old resource also calls.
        let level = |one: &str| if old.outer.contains(one) { 1.0 } else { NESTED };
        let attributes = self
            .old_attributes
            .share(&old.attributes, level, |one| new.attributes.contains(one));
        let attributes = attributes.unwrap_or_default();
        let is_outer = |one: &str| {
            old.outer.contains(one) || !new.outer.contains(one) && old.attributes.contains(one)
        };
        let arguments = self.new_arguments.share(&new.arguments, |_| 1.0, is_outer);
        let lacking = [
            unmet(&old.required, &[&new.attributes]),
            unmet(&new.required, &[&old.arguments, &self.provider]),
        ];
        // Equal numbers on both sides may be the same attributes under other names.
        let unpaired = lacking[0].abs_diff(lacking[1]).min(3);
        let penalties = 0.1 * unpaired as f64
            + 0.02 * lacking[0].min(lacking[1]).min(3) as f64
            + 0.08 * f64::from(new.is_doubtful)
            + 0.2 * f64::from(self.compares_number && old.is_plural != new.is_plural);
        let shares = 0.35 * name
            + 0.15 * new_name
            + 0.35 * attributes
            + 0.15 * arguments.unwrap_or(attributes);
        Fit {
            score: shares + self.version_points(old, new) - penalties,
            name,
            attributes,
            is_complete: lacking == [0, 0],
        }
    }

    fn version_points(&self, old: &Profile, new: &Profile) -> f64 {
        let agrees = |old: &Profile| {
            old.versions
                .iter()
                .any(|one| new.context.contains(one) || new.versions.contains(one))
        };
        // `secret` beside another `secret_v2` is the earlier version.
        let is_superseded = || {
            let mut others = self.old.iter().filter(|(_, other)| agrees(other));
            others.any(|(_, other)| other.has_same_name(old) && !other.is_alias_of(old))
        };
        match () {
            () if agrees(old) => 0.05,
            () if !old.versions.is_empty() && !new.versions.is_empty() => -0.1,
            () if is_superseded() => -0.2,
            () => 0.0,
        }
    }

    /// Whether another old type fits the inferred type `wanted` better than `profile` does, and is not just its alias.
    fn is_outbid(
        &self,
        profile: &Profile,
        (wanted, fit): (&str, Fit),
        ranked: &[Vec<(&str, Fit)>],
    ) -> bool {
        self.old.iter().zip(ranked).any(|((_, rival), theirs)| {
            theirs
                .first()
                .is_some_and(|(name, bid)| *name == wanted && bid.score > fit.score)
                && !rival.is_alias_of(profile)
        })
    }
}

/// How many of `required` are not among the `known`, even as a part of a name.
fn unmet(required: &BTreeSet<String>, known: &[&BTreeSet<String>]) -> usize {
    let contains = |one: &str, other: &str| {
        other.len() >= 3 && one.starts_with(other) || other.len() >= 5 && one.contains(other)
    };
    let is_met = |name: &String| {
        known
            .iter()
            .copied()
            .flatten()
            .any(|other| name == other || contains(name, other) || contains(other, name))
    };
    required.iter().filter(|name| !is_met(name)).count()
}

/// The best match of each of the `types` of `provider` that has a plausible one, by its type name.
pub fn match_all<'a, 'o>(
    provider: &ProviderSchema,
    types: &'o Types,
    new: &BTreeMap<&'a str, Profile>,
) -> BTreeMap<&'o str, Match<'a>> {
    let prefix = format!("{}_", provider.name());
    let profiles = types.iter().filter_map(|(name, one)| {
        Some((
            name.as_str(),
            Profile::of_old(name.strip_prefix(&prefix)?, &one.members),
        ))
    });
    let old: Vec<_> = profiles.collect();
    let names: Vec<BTreeSet<_>> = old
        .iter()
        .map(|(_, one)| one.name.iter().cloned().collect())
        .collect();
    let scorer = Scorer {
        old: &old,
        provider: provider
            .arguments
            .keys()
            .map(|name| words::key(name))
            .collect(),
        compares_number: new.values().any(|one| one.is_plural),
        name_words: Rarity::of(names.iter()),
        old_attributes: Rarity::of(old.iter().map(|(_, one)| &one.attributes)),
        new_arguments: Rarity::of(new.values().map(|one| &one.arguments)),
    };
    let ranked: Vec<_> = old.iter().map(|(_, one)| rank(&scorer, one, new)).collect();
    let matches = old
        .iter()
        .zip(&ranked)
        .filter_map(|((type_name, profile), ranking)| {
            let &(name, fit) = ranking.first()?;
            let runner_up = ranking
                .get(1)
                .filter(|(_, other)| fit.score - other.score < CLOSE)
                .map(|(name, _)| *name);
            let is_outbid = scorer.is_outbid(profile, (name, fit), &ranked);

            let certainty =
                match profile.has_same_name(&new[name]) && fit.attributes >= 0.5 && fit.is_complete
                {
                    true if runner_up.is_none() => Certainty::Certain,
                    true => Certainty::Likely,
                    false if is_outbid && fit.name < 0.9 => return None,
                    false if fit.is_likely() && !is_outbid => Certainty::Likely,
                    false => Certainty::Doubtful,
                };
            Some((
                *type_name,
                Match {
                    name,
                    certainty,
                    score: fit.score,
                    runner_up,
                },
            ))
        });
    matches.into_map()
}

/// The plausible types, the best first.
fn rank<'a>(
    scorer: &Scorer<'_>,
    old: &Profile,
    new: &BTreeMap<&'a str, Profile>,
) -> Vec<(&'a str, Fit)> {
    let related = new
        .iter()
        .filter(|(_, one)| !one.attributes.is_disjoint(&old.attributes));
    let all = related.map(|(name, one)| (*name, scorer.fit(old, one)));
    let mut all: Vec<_> = all.filter(|(_, fit)| fit.score >= PLAUSIBLE).collect();
    all.order_by(|(_, one), (_, other)| other.score.total_cmp(&one.score));
    all
}
