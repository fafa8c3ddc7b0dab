//! `gen explain 'the delete only archives'`: the recipes, fixes and mapping keys that share the most words with a symptom.
//!
//! A word counts the more, the fewer passages have it, and twice in a title. Words are compared by their stems.

use super::keys::indented;
use crate::cli::pages;
use crate::mapping::KeyHelp;
use serde::Serialize;
use std::collections::BTreeSet;
use std::fmt;
use tfsdk_conventions::collections::OrderBy;

const MOST_FIXES: usize = 4;
const MOST_RECIPES: usize = 3;
const MOST_KEYS: usize = 3;

/// The share of the best score that a passage must exceed.
const LEAST_SHARE: f64 = 0.4;

/// They say nothing about a fault.
const FILLERS: [&str; 30] = [
    "a", "an", "and", "are", "as", "at", "be", "but", "by", "can", "cannot", "do", "does", "for",
    "has", "in", "is", "it", "its", "of", "on", "or", "so", "that", "the", "their", "this", "to",
    "whose", "with",
];

#[derive(Serialize)]
pub struct Matches {
    fixes: Vec<Passage>,
    recipes: Vec<Passage>,
    keys: Vec<Passage>,
}

#[derive(Clone, Copy, PartialEq, Serialize)]
struct Passage {
    title: &'static str,
    text: &'static str,
}

/// No name of a type, a key or a topic has a space, but the id of a question may, as in `update.unused/PUT /pets`.
pub fn is_symptom(subject: &str) -> bool {
    let first = subject.trim().split_once(' ');
    first.is_some_and(|(word, _)| super::questions::meaning(word).is_none() || !word.contains('/'))
}

pub fn search(symptom: &str) -> Matches {
    let words = stems(symptom);
    let fixes = passages(pages::fixes());
    let remedies = fitting(&words, [fixes.clone(), passages(pages::recipes())].concat());
    let (mut fixes, mut recipes): (Vec<_>, Vec<_>) =
        remedies.into_iter().partition(|one| fixes.contains(one));
    let mut keys = fitting(&words, passages(KeyHelp::descriptions()));
    fixes.truncate(MOST_FIXES);
    recipes.truncate(MOST_RECIPES);
    keys.truncate(MOST_KEYS);
    Matches {
        fixes,
        recipes,
        keys,
    }
}

fn passages(titled: impl Iterator<Item = (&'static str, &'static str)>) -> Vec<Passage> {
    Vec::from_iter(titled.map(|(title, text)| Passage { title, text }))
}

/// The best first, without those that only share a common word with the symptom.
fn fitting(words: &BTreeSet<String>, passages: Vec<Passage>) -> Vec<Passage> {
    let indexed = Vec::from_iter(passages.iter().map(|one| [one.title, one.text].map(stems)));
    let mut scores = vec![0.0; passages.len()];
    for word in words {
        let counts = Vec::from_iter(indexed.iter().map(
            |[title, text]| match title.contains(word) {
                true => 2.0,
                false => f64::from(u8::from(text.contains(word))),
            },
        ));
        let having = counts.iter().filter(|count| **count > 0.0).count();
        let rarity = (passages.len() as f64 / having.max(1) as f64).ln();
        for (score, count) in scores.iter_mut().zip(counts) {
            *score += count * rarity;
        }
    }
    let least = scores.iter().copied().fold(0.0, f64::max) * LEAST_SHARE;
    let mut ranked = Vec::from_iter(scores.into_iter().zip(passages));
    ranked.retain(|(score, _)| *score > least);
    ranked.order_by(|(one, _), (other, _)| other.total_cmp(one));
    ranked.into_iter().map(|(_, one)| one).collect()
}

fn stems(text: &str) -> BTreeSet<String> {
    let text = text.to_lowercase();
    let words = text.split(|sign: char| !sign.is_alphanumeric());
    let words = words.filter(|word| !word.is_empty() && !FILLERS.contains(word));
    words.map(stem).collect()
}

/// `stop` for `stops`, `stopped` and `stopping`.
fn stem(word: &str) -> String {
    let endings = ["iness", "ing", "ies", "ed", "es", "e", "s", "y"];
    let mut shortened = endings.iter().filter_map(|end| word.strip_suffix(end));
    let stem = shortened.find(|rest| rest.len() >= 2).unwrap_or(word);
    let mut letters = Vec::from_iter(stem.chars());
    letters.dedup();
    String::from_iter(letters)
}

impl fmt::Display for Matches {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        for Passage { title, text } in &self.fixes {
            writeln!(out, "Fix: {title}\n    {text}\n")?;
        }
        for Passage { title, text } in &self.recipes {
            writeln!(out, "Recipe: {title}\n{}", indented(text))?;
        }
        for Passage { title, text } in &self.keys {
            writeln!(out, "Key `{title}`: {text}\n")?;
        }
        writeln!(
            out,
            "If nothing fits, try other words, or read all fixes with `gen explain cookbook`. Try a line with `gen set --dry-run 'LINE'`."
        )
    }
}
