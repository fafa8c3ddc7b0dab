//! Measures how alike two names or descriptions are, to match an old provider's schema to the inferred one.

use crate::naming;
use std::collections::{BTreeMap, BTreeSet};

/// Suffixes that only name a unit or an encoding.
const UNITS: [&str; 8] = [
    "json",
    "seconds",
    "second",
    "secs",
    "sec",
    "in_seconds",
    "list",
    "map",
];
/// Affixes that one author adds and another omits, but that can also make a different attribute.
const SUFFIXES: [&str; 6] = ["id", "name", "url", "enabled", "config", "setting"];
const PREFIXES: [&str; 4] = ["is", "has", "enable", "use"];
const FILLERS: [&str; 20] = [
    "a", "an", "and", "are", "as", "be", "by", "for", "if", "in", "is", "it", "of", "on", "or",
    "that", "the", "this", "to", "with",
];

/// In ascending order of certainty.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Likeness {
    /// One has an affix, or an abbreviation, that the other lacks.
    Affix,
    /// They differ in a unit, in number or in underscores.
    Spelling,
    Same,
}

/// The words of a name or text, in lower case and singular.
pub fn words(text: &str) -> Vec<String> {
    let parts = text.split(|one: char| !one.is_ascii_alphanumeric());
    let words = parts.flat_map(|part| naming::words(part).unwrap_or_default());
    words.map(|word| naming::singular(&word)).collect()
}

/// Equal for names that differ only in spelling.
pub fn key(name: &str) -> String {
    let stems = UNITS
        .iter()
        .filter_map(|unit| name.strip_suffix(unit)?.strip_suffix('_'));
    words(stems.min_by_key(|stem| stem.len()).unwrap_or(name)).concat()
}

/// `repo` for `repository`.
pub fn abbreviates(one: &str, other: &str) -> bool {
    let (short, long) = if one.len() < other.len() {
        (one, other)
    } else {
        (other, one)
    };
    short == long || short.len() >= 3 && long.len() >= short.len() + 3 && long.starts_with(short)
}

/// An attribute's name, prepared for many comparisons.
#[derive(Debug)]
pub struct Name {
    text: String,
    key: String,
    words: Vec<String>,
    /// The keys of the name without one affix.
    stems: Vec<String>,
}

impl Name {
    /// `noun` is what the object around it is called.
    pub fn new(text: &str, noun: &str) -> Self {
        let words = words(text);
        let mut stems = Vec::new();
        if let [first, .., last] = &words[..] {
            if PREFIXES.contains(&first.as_str()) || abbreviates(first, noun) {
                stems.push(words[1..].concat());
            }
            if SUFFIXES.contains(&last.as_str()) {
                stems.push(words[..words.len() - 1].concat());
            }
        }
        Self {
            text: text.to_owned(),
            key: key(text),
            words,
            stems,
        }
    }

    pub fn likeness(&self, other: &Self) -> Option<Likeness> {
        let is_abbreviated = self.words.len() == other.words.len()
            && self
                .words
                .iter()
                .zip(&other.words)
                .all(|(one, other)| abbreviates(one, other));
        if self.text == other.text {
            Some(Likeness::Same)
        } else if self.key == other.key || naming::fold(&self.text) == naming::fold(&other.text) {
            Some(Likeness::Spelling)
        } else {
            let has_affix = self.stems.contains(&other.key) || other.stems.contains(&self.key);
            (has_affix || is_abbreviated).then_some(Likeness::Affix)
        }
    }
}

/// The words of a description that carry meaning.
pub fn terms(description: &str) -> BTreeSet<String> {
    let all = description
        .split(|one: char| !one.is_ascii_alphanumeric())
        .map(str::to_ascii_lowercase);
    all.filter(|word| !word.is_empty() && !FILLERS.contains(&word.as_str()))
        .collect()
}

/// The share of all their elements that both sets have.
pub fn overlap(one: &BTreeSet<String>, other: &BTreeSet<String>) -> f64 {
    let shared = one.intersection(other).count();
    shared as f64 / (one.len() + other.len() - shared).max(1) as f64
}

/// Weights words by how few of the given sets have them (inverse document frequency).
#[derive(Debug, Default)]
pub struct Rarity {
    counts: BTreeMap<String, usize>,
    sets: usize,
}

impl Rarity {
    pub fn of<'a>(sets: impl Iterator<Item = &'a BTreeSet<String>>) -> Self {
        let mut rarity = Self::default();
        for set in sets {
            rarity.sets += 1;
            for word in set {
                *rarity.counts.entry(word.clone()).or_default() += 1;
            }
        }
        rarity
    }

    /// The share of `words` that pass `test`, weighted by rarity and `factor`; `None` without words.
    pub fn share(
        &self,
        words: &BTreeSet<String>,
        factor: impl Fn(&str) -> f64,
        test: impl Fn(&str) -> bool,
    ) -> Option<f64> {
        let weight = |word: &String| {
            let count = self.counts.get(word).copied().unwrap_or(1);
            factor(word) * (1.0 + self.sets as f64 / count as f64).ln()
        };
        let passed: f64 = words.iter().filter(|word| test(word)).map(weight).sum();
        (!words.is_empty()).then(|| passed / words.iter().map(weight).sum::<f64>())
    }
}

#[cfg(test)]
mod tests {
    use super::{Likeness, Name};

    #[test]
    fn names_are_alike_by_spelling_or_by_one_affix() {
        for (old, new, wanted) in [
            ("port", "ports", Some(Likeness::Spelling)),
            ("ttl_seconds", "ttl", Some(Likeness::Spelling)),
            ("data_json", "data", Some(Likeness::Spelling)),
            ("hostname", "host_name", Some(Likeness::Spelling)),
            ("owner_id", "owner", Some(Likeness::Affix)),
            ("lamp_name", "name", Some(Likeness::Affix)),
            ("repository", "repo", Some(Likeness::Affix)),
            ("owner_id", "owner_name", None),
            ("room_name", "name", None),
        ] {
            assert_eq!(
                Name::new(old, "lamp").likeness(&Name::new(new, "lamp")),
                wanted,
                "{old}"
            );
        }
    }
}
