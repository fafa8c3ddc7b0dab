//! What the generator, the runtime and the tests must agree on: naming conventions of HTTP APIs, the arguments that
//! every provider has, and the encodings of users' files.
//!
//! Similar lists have separate names where the schemas of released providers depend on their differences. Before
//! changing an entry that the generator uses, put the change behind a mapping version.

pub mod control;
pub mod envelope;
pub mod id;
pub mod secret;
pub mod stamp;
pub mod status;
pub mod text;

/// Whether `word` is in a space-separated list.
fn is_listed(word: &str, list: &str) -> bool {
    list.split(' ').any(|listed| listed == word)
}

/// A spelling without case and separators, to compare names that mean the same.
pub fn fold(text: &str) -> String {
    let letters = text.chars().filter(|character| character.is_alphanumeric());
    letters.flat_map(char::to_lowercase).collect()
}
