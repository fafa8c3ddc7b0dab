//! The first paragraph of a page: what the type manages or reads, and what the document adds to that.

use crate::model::{DataSource, Fact, Lookup, Provider, Resource};
use crate::naming::{self, Verb};
use crate::view::examples::parents::Parents;
use crate::view::name::without_prefix;
use std::collections::{BTreeMap, BTreeSet};

/// Words of sentences that are about messages and code, and not about the object.
const WIRE_TALK: &str =
    "api body class dto endpoint json mixin payload request response returned schema serializer";
/// Words that add nothing to a name.
const FILLERS: &str = "a about an by data description detail existing for id info information its model new object of on one \
    representation represent representing resource single specific specified the this";

/// Beginnings of sentences that need the one before.
const SEQUELS: [&str; 6] = ["For example", "However", "It ", "These ", "They ", "This "];

pub struct Leads<'a> {
    provider: &'a Provider,
    /// Words that the document does not write in lower case, such as `SSH` and `GitHub`.
    spellings: BTreeMap<String, &'a str>,
    /// Sentences of a base schema, which say nothing about any one resource.
    shared: BTreeSet<&'a str>,
}

impl<'a> Leads<'a> {
    pub fn new(provider: &'a Provider) -> Self {
        Self {
            provider,
            spellings: spellings(provider),
            shared: shared_sentences(provider),
        }
    }

    pub fn resource(&self, type_name: &str, parents: &Parents<'_>) -> String {
        let resource = &self.provider.resources[type_name];
        let name = without_prefix(&self.provider.name, type_name);
        let parent = parents.nearest(type_name, resource);
        let parent = parent.map(|parent| without_prefix(&self.provider.name, parent));
        let own = parent.map_or(name, |parent| without_shared(name, parent));
        let own = &in_order_of(&resource.description, own);
        let object = match is_one_of_many(resource) {
            true => self.indefinite(own),
            false => format!("the {}", self.words(own)),
        };
        let lead = match parent {
            Some(parent) if Fact::Association.is_among(&resource.reasons) => {
                let own = ["_association", "_attachment"]
                    .iter()
                    .fold(own.as_str(), |own, end| own.trim_end_matches(end));
                format!(
                    "Manages the link between {} and {}.",
                    self.indefinite(parent),
                    self.indefinite(own)
                )
            }
            Some(parent) => format!("Manages {object} of {}.", self.indefinite(parent)),
            None => format!("Manages {object} in {}.", self.vendor()),
        };
        self.completed(type_name, lead, &resource.description, &resource.reasons)
    }

    pub fn data_source(&self, type_name: &str, source: &DataSource) -> String {
        let (name, vendor) = (
            without_prefix(&self.provider.name, type_name),
            self.vendor(),
        );
        let by = source.search.iter().flat_map(|search| &search.by);
        let by = Vec::from_iter(
            by.chain(source.read.among.values())
                .map(|name| format!("`{name}`")),
        );
        let has_key = source.read.path.trim_end_matches('/').ends_with('}');
        let lead = match &source.lookup {
            Lookup::Many(_) => format!(
                "Lists {} in {vendor}.",
                self.words(name.trim_end_matches("_list"))
            ),
            Lookup::One if !by.is_empty() => {
                let also = if source.search.is_some() { "also " } else { "" };
                let verb = if source.search.is_some() {
                    "Reads"
                } else {
                    "Finds"
                };
                format!(
                    "{verb} {} in {vendor}, {also}by its {}.",
                    self.indefinite(name),
                    by.join(" or ")
                )
            }
            Lookup::One if has_key => format!("Reads {} in {vendor}.", self.indefinite(name)),
            Lookup::One => format!("Reads the {} in {vendor}.", self.words(name)),
        };
        self.completed(type_name, lead, &source.description, &source.reasons)
    }

    /// What was written for Terraform's users needs no lead.
    fn completed(
        &self,
        type_name: &str,
        lead: String,
        description: &str,
        reasons: &[crate::model::Reason],
    ) -> String {
        let mut openings = ["Manages ", "Provides ", "Use this "].iter();
        if Fact::MappedDescription.is_among(reasons)
            || openings.any(|one| description.starts_with(one))
        {
            return description.to_owned();
        }
        let known = stems(&format!("{type_name} {lead} {FILLERS}"));
        let (first, rest) = description.split_once("\n\n").unwrap_or((description, ""));
        if first.starts_with(['#', '|', '>', '-', '*', '~']) || first.contains("```") {
            return format!("{lead}\n\n{description}");
        }
        let mut is_kept = true;
        let sentences = sentences(first).into_iter().filter(|one| {
            let goes_on = SEQUELS.iter().any(|word| one.starts_with(word));
            is_kept =
                (is_kept || !goes_on) && !self.shared.contains(one) && tells_more(one, &known);
            is_kept
        });
        let sentences = sentences.map(|one| match one.ends_with(['.', '!', '?', ':', '|']) {
            true => one.to_owned(),
            false => format!("{one}."),
        });
        let first = Vec::from_iter([lead].into_iter().chain(sentences)).join(" ");
        format!("{first}\n\n{rest}").trim_end().to_owned()
    }

    fn vendor(&self) -> String {
        self.words(&self.provider.name.replace('-', "_"))
    }

    fn words(&self, name: &str) -> String {
        let spelled = name.split('_').map(|word| {
            let singular = word
                .strip_suffix('s')
                .and_then(|one| self.spellings.get(one));
            match (self.spellings.get(word), singular) {
                (Some(spelled), _) => (*spelled).to_owned(),
                (None, Some(spelled)) if spelled.ends_with(char::is_uppercase) => {
                    format!("{spelled}s")
                }
                _ => word.to_owned(),
            }
        });
        Vec::from_iter(spelled).join(" ")
    }

    fn indefinite(&self, name: &str) -> String {
        let words = self.words(name);
        let is_spelled_out = words.chars().take(2).all(|one| one.is_ascii_uppercase());
        let lower = words.to_ascii_lowercase();
        let sounds_like_you = ["eu", "uni", "us", "ut", "uu", "ur", "one"]
            .iter()
            .any(|one| lower.starts_with(one));
        let begins_with_vowel = match is_spelled_out {
            true => words.starts_with(|one| "AEFHILMNORSX".contains(one)),
            false => lower.starts_with(['a', 'e', 'i', 'o', 'u']) && !sounds_like_you,
        };
        format!("{} {words}", if begins_with_vowel { "an" } else { "a" })
    }
}

/// Settings are written to the path at which they are read, and it ends in no key.
fn is_one_of_many(resource: &Resource) -> bool {
    let (create, read) = (&resource.operations.create, &resource.operations.read);
    let is_fixed = |read: &crate::model::Operation| {
        read.among.is_empty()
            && !read.path.trim_end_matches('/').ends_with('}')
            && read.inputs().count() <= create.path_parameters.len()
    };
    resource.element.is_some() || !read.as_ref().is_some_and(is_fixed)
}

/// `node_pool` for `kubernetes_node_pool` below `kubernetes_cluster`.
fn without_shared<'n>(name: &'n str, parent: &str) -> &'n str {
    let mut rest = name;
    while let Some((word, after)) = rest.split_once('_')
        && parent.split('_').any(|own| own == word)
    {
        rest = after;
    }
    rest
}

/// `ldap_provider` for `provider_ldap`, if the description is "LDAPProvider Serializer".
fn in_order_of(description: &str, name: &str) -> String {
    let mut said = naming::words(description).unwrap_or_default();
    said.retain(|word| name.split('_').any(|own| own == word));
    let is_same = description.len() < name.len() + 16
        && said.len() == name.split('_').count()
        && name
            .split('_')
            .all(|word| said.iter().any(|own| own == word));
    if is_same {
        said.join("_")
    } else {
        name.to_owned()
    }
}

fn stems(text: &str) -> BTreeSet<String> {
    let words = naming::words(text).unwrap_or_default();
    words.iter().map(|word| naming::singular(word)).collect()
}

/// Whether the sentence is about the object, and has a word that is not `known`.
fn tells_more(sentence: &str, known: &BTreeSet<String>) -> bool {
    // The target of a link is no part of the sentence.
    let parts = sentence.split("](").enumerate();
    let parts = parts.map(|(at, part)| {
        part.split_once(')')
            .filter(|_| at > 0)
            .map_or(part, |(_, rest)| rest)
    });
    let text = Vec::from_iter(parts).join(" ");
    let Some(words) = naming::words(&text).filter(|words| !words.is_empty()) else {
        return !text.trim().is_empty();
    };
    let joined = String::from_iter(known.iter().map(String::as_str));
    let stems = words.iter().map(|word| naming::singular(word));
    let new = Vec::from_iter(
        stems.filter(|word| !known.contains(word) && (word.len() > 4 || !joined.contains(word))),
    );
    let is_wire_talk = new
        .iter()
        .any(|word| WIRE_TALK.split(' ').any(|one| one == word));
    let first = naming::singular(&words[0]);
    let describes_operation = !known.contains(&first)
        && words.get(1).is_none_or(|next| next != "of")
        && (Verb::leading(&first).is_some() || matches!(first.as_str(), "check" | "return"));
    !new.is_empty() && !is_wire_talk && !describes_operation
}

fn shared_sentences(provider: &Provider) -> BTreeSet<&str> {
    const LEAST: usize = 4;
    let mut counts: BTreeMap<&str, usize> = BTreeMap::new();
    for resource in provider.resources.values() {
        let first = resource
            .description
            .split("\n\n")
            .next()
            .unwrap_or_default();
        sentences(first)
            .into_iter()
            .for_each(|one| *counts.entry(one).or_default() += 1);
    }
    counts.retain(|_, count| *count >= LEAST);
    counts.into_keys().collect()
}

/// A full stop ends a sentence before a capital, outside of brackets and code.
fn sentences(paragraph: &str) -> Vec<&str> {
    let (mut all, mut start, mut depth, mut is_code) = (Vec::new(), 0, 0_usize, false);
    for (at, letter) in paragraph.char_indices() {
        match letter {
            '`' => is_code = !is_code,
            '(' | '[' => depth += 1,
            ')' | ']' => depth = depth.saturating_sub(1),
            '.' | '!' | '?' if depth == 0 && !is_code => {
                let rest = &paragraph[at + 1..];
                let is_abbreviation = ["e.g", "i.e"]
                    .iter()
                    .any(|one| paragraph[..at].ends_with(one));
                if rest.starts_with(char::is_whitespace)
                    && rest.trim_start().starts_with(char::is_uppercase)
                    && !is_abbreviation
                {
                    all.push(paragraph[start..=at].trim());
                    start = at + 1;
                }
            }
            _ => {}
        }
    }
    all.push(paragraph[start..].trim());
    all
}

/// The most frequent spelling of each word inside the sentences about attributes, unless that is in lower case.
fn spellings(provider: &Provider) -> BTreeMap<String, &str> {
    let attributes = provider
        .resources
        .values()
        .flat_map(|one| one.attributes.values());
    let sentences = attributes.flat_map(|one| one.description.split(['.', '\n']));
    let inside = sentences.flat_map(|one| one.split_whitespace().skip(1));
    // Titles capitalise every word, so only their inner capitals count.
    let titles = provider
        .resources
        .values()
        .flat_map(|one| one.description.split_whitespace());
    let titles = titles.filter(|word| word.chars().skip(1).any(|one| one.is_ascii_uppercase()));
    let mut counts: BTreeMap<&str, usize> = BTreeMap::new();
    for word in inside.chain(titles) {
        let word = word.trim_end_matches([',', '.']);
        if word.len() > 1 && word.bytes().all(|one| one.is_ascii_alphanumeric()) {
            *counts.entry(word).or_default() += 1;
        }
    }
    let mut best: BTreeMap<String, (&str, usize)> = BTreeMap::new();
    for (word, count) in counts {
        let known = best
            .entry(word.to_ascii_lowercase())
            .or_insert((word, count));
        // An ordinary noun is often capitalised too, and a proper noun is never written in lower case.
        let is_ordinary = !word.bytes().any(|one| one.is_ascii_uppercase());
        let is_capitalised = !known.0.bytes().skip(1).any(|one| one.is_ascii_uppercase());
        if count > known.1 || is_ordinary && is_capitalised {
            *known = (word, count);
        }
    }
    let best = best.into_iter().filter(|(word, (spelled, count))| {
        word != spelled
            && (*count > 2 || spelled.bytes().skip(1).any(|one| one.is_ascii_uppercase()))
    });
    let mut spellings: BTreeMap<_, _> = best.map(|(word, (spelled, _))| (word, spelled)).collect();
    for word in provider.title.split_whitespace() {
        let lower = word.to_ascii_lowercase();
        if provider.name.split('-').any(|own| own == lower) {
            spellings.insert(lower, word);
        }
    }
    spellings
}
