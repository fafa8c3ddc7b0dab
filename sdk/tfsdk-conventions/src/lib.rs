//! Conventions that the generator, the runtime, `gen import` and the live test share: the names by which HTTP APIs mark
//! secrets, ids, timestamps, envelopes, statuses and absence, the arguments that every provider has, the format of suggested mapping lines,
//! the syntax of property paths and templates, and the encodings of users' files.
//!
//! Similar lists have separate names where the schemas of released providers depend on their differences.
//!
//! | Question | Modules |
//! | --- | --- |
//! | Which names mean an id, a secret, a timestamp or an envelope? | `id`, `secret`, `stamp`, `envelope` |
//! | What does a status value or an error's text mean? | `status`, `absence` |
//! | Which arguments does a provider block have? | `control`, `default_values` |
//! | Which arguments does a write-only twin add? | `twin` |
//! | Which argument lets a delete cascade? | `force_destroy` |
//! | How are property paths and templates written? | `property_path`, `pointer`, `placeholder`, `template` |
//! | Which behaviours of the runtime does a mapping choose? | `safeguard` |
//! | How is a suggested mapping line printed? | `suggestion` |
//! | Which encodings and sizes may a user's file have? | `text` |
//! | How is a list sorted, or a map collected, in little code? | `collections` |

#[doc(hidden)]
pub mod absence;
#[doc(hidden)]
pub mod collections;
pub mod control;
pub mod default_values;
pub mod envelope;
#[doc(hidden)]
pub mod force_destroy;
pub mod id;
pub mod placeholder;
#[doc(hidden)]
pub mod pointer;
#[doc(hidden)]
pub mod property_path;
mod safeguard;
pub mod secret;
pub mod stamp;
pub mod status;
pub mod suggestion;
mod template;
pub mod text;
pub mod twin;

pub use safeguard::Safeguard;
#[doc(hidden)]
pub use {property_path::PropertyPath, template::Template};

/// With this environment variable, a crate that has `provider.beside` serves only its own types and arguments. Its
/// lifecycle tests set it, because the mock does not know the old provider's requests.
pub const WITHOUT_OLD_PROVIDER: &str = "TFSDK_WITHOUT_OLD_PROVIDER";

/// The lists of a Kubernetes-style object to which controllers add. The provider manages only their configured elements.
#[doc(hidden)]
pub const LISTS_OF_CONTROLLERS: [&str; 3] = [
    "finalizers",
    "metadata.finalizers",
    "metadata.owner_references",
];

/// Whether `word` is in a space-separated list.
#[doc(hidden)]
pub fn is_listed(word: &str, list: &str) -> bool {
    // By bytes: the words are too short for the searchers of `str` to pay.
    let mut words = list.as_bytes().split(|byte| *byte == b' ');
    words.any(|listed| listed.first() == word.as_bytes().first() && listed == word.as_bytes())
}

/// A spelling without case and separators, to compare names that mean the same.
pub fn fold(text: &str) -> String {
    if text.is_ascii() {
        let mut folded = text.to_ascii_lowercase();
        folded.retain(|character| character.is_ascii_alphanumeric());
        return folded;
    }
    let letters = text.chars().filter(|character| character.is_alphanumeric());
    letters.flat_map(char::to_lowercase).collect()
}

/// Whether `fold(text) == folded`, without allocating. It stops at the first difference.
pub fn folds_to(text: &str, folded: &str) -> bool {
    if !text.is_ascii() {
        return fold(text) == folded;
    }
    let letters = text.bytes().filter(u8::is_ascii_alphanumeric);
    letters
        .map(|one| one.to_ascii_lowercase())
        .eq(folded.bytes())
}

#[cfg(test)]
mod tests {
    /// Every text of at most `length` characters of `alphabet`.
    pub(crate) fn all_texts(alphabet: &str, length: usize) -> Vec<String> {
        let mut texts = vec![String::new()];
        if length > 0 {
            for shorter in all_texts(alphabet, length - 1) {
                texts.extend(alphabet.chars().map(|last| format!("{shorter}{last}")));
            }
        }
        texts
    }

    #[test]
    fn folding_drops_case_and_separators_in_any_script() {
        for (text, folded) in [
            ("Page_Size-2", "pagesize2"),
            ("Größe_É", "größeé"),
            ("_", ""),
        ] {
            assert_eq!(super::fold(text), folded);
            assert!(super::folds_to(text, folded));
            assert!(!super::folds_to(text, &format!("{folded}x")));
        }
    }
}
