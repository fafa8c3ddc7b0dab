//! What the names and the prose of a document mean, to mapping version 5 and to the audit. Nothing here decides about a
//! resource. Schemas depend on these words, so they never change; further words are in `findings/checks/words.rs`.

pub mod deletion;
pub mod secrets;
pub mod states;
pub mod writes;

use crate::naming;

/// The lower-case words of a name in any spelling.
pub fn split(name: &str) -> Vec<String> {
    let parts = name.split(|one: char| !one.is_ascii_alphanumeric());
    parts.filter_map(naming::words).flatten().collect()
}

pub fn last_word(name: &str) -> String {
    split(name).pop().unwrap_or_default()
}

pub fn has_phrase(text: &str, phrases: &[&str]) -> bool {
    let text = text.to_lowercase();
    phrases.iter().any(|phrase| text.contains(phrase))
}

/// A full stop inside a word, as in `spec.size`, ends none.
pub fn sentences(text: &str) -> impl Iterator<Item = &str> {
    let all = text.lines().flat_map(|line| line.split_inclusive(". "));
    all.map(str::trim).filter(|one| !one.is_empty())
}

pub fn first_sentence(text: &str) -> &str {
    sentences(text).next().unwrap_or_default()
}
