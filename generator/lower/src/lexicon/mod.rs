//! What the names and the prose of a document mean: the word lists of this crate, by subject. Nothing here decides
//! about a resource.
//!
//! | Module | Subject |
//! | --- | --- |
//! | [`server_values`] | Audit values, counters, versions, and descriptions of read-only values |
//! | [`values`] | Immutable values, defaults, free text and synonyms |
//! | [`ordering`] | Arrays that are sets |
//! | [`ids`] | Ids and natural keys |
//! | [`references`] | Other objects, their keys and their schemas |
//! | [`envelopes`] | Wrappers and sections of a body |
//! | [`secrets`] | Sensitive values |
//! | [`suspicions`] | Values that may be secrets |
//! | [`credentials`] | Authentication, logins, expiry and idempotency keys |
//! | [`states`] | The names and values of a status |
//! | [`tasks`] | The target and the outcomes of a task |
//! | [`deletion`] | Soft deletion, and the states around a delete |
//! | [`cascades`] | The other objects that a delete takes |
//! | [`operations`] | What an operation does, and to which object |
//! | [`writes`] | Whether a write creates, and who chooses the key |
//! | [`upserts`] | Creates of an object that exists |
//! | [`pagination`] | Parameters and properties of pages |
//! | [`scopes`] | Owners and locations |
//! | [`nouns`] | Events, jobs, and the names of types |
//! | [`vendors`] | The provider's name and hosts |
//!
//! A change of a list changes the drafts of new providers; the lock keeps existing ones. `tests/cases` shows its effect.
//!
//! The lists that only findings use are in `findings/checks/words.rs` of `gen-review`.
//! Those that the runtime shares are in `tfsdk_conventions`.

pub mod cascades;
pub mod credentials;
pub mod deletion;
pub mod envelopes;
pub mod ids;
pub mod nouns;
pub mod operations;
pub mod ordering;
pub mod pagination;
pub mod references;
pub mod scopes;
pub mod secrets;
pub mod server_values;
pub mod states;
pub mod suspicions;
pub mod tasks;
pub mod upserts;
pub mod values;
pub mod vendors;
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
