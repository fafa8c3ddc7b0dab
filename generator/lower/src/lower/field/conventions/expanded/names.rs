//! Splits the name of a reference into its *stem*, which names the target, and a suffix, which says what it has of it.
//!
//! | Name | Stem | It has |
//! | --- | --- | --- |
//! | `owner_id` | `owner` | One of the keys `id`, `pk`, `uuid` and `uid` |
//! | `owner_name` | `owner` | One of the keys `name`, `login` and `username` |
//! | `owner_details` | `owner` | A copy of the whole target |
//! | `owner` | `owner` | Any of these |

use crate::lexicon::references::{COPY_SUFFIXES, KEYS_BY_SUFFIX};
use crate::lower::field::conventions::nouns::noun_key;

/// A name that may end in the word for a key.
#[derive(Clone, Copy)]
pub struct KeyedName<'a> {
    pub stem: &'a str,
    /// The properties of the target that the last word suggests, best first. Empty if it suggests none.
    pub keys: &'static [&'static str],
}

impl<'a> KeyedName<'a> {
    pub fn of(name: &'a str) -> Self {
        if let Some((stem, word)) = name.rsplit_once('_')
            && let Some(keys) = keys_for(word)
        {
            return Self { stem, keys };
        }
        Self {
            stem: name,
            keys: &[],
        }
    }

    pub fn names_key(self) -> bool {
        !self.keys.is_empty()
    }

    pub fn means_id(self) -> bool {
        self.keys.contains(&"id")
    }

    pub fn means_name(self) -> bool {
        self.keys.first() == Some(&"name")
    }
}

/// The properties for a word such as `id` or `slugs`.
pub fn keys_for(word: &str) -> Option<&'static [&'static str]> {
    let word = word.strip_suffix('s').unwrap_or(word);
    let found = KEYS_BY_SUFFIX.iter().find(|(known, _)| *known == word);
    found.map(|(_, keys)| *keys)
}

/// The stem, if the name is that of a copy.
pub fn stem_of_copy(name: &str) -> Option<&str> {
    let (stem, suffix) = name.rsplit_once('_')?;
    COPY_SUFFIXES.contains(&suffix).then_some(stem)
}

pub fn stem(name: &str) -> &str {
    stem_of_copy(name).unwrap_or(KeyedName::of(name).stem)
}

/// A key for an index, which is equal for names whose stems are the same noun.
pub fn stem_key(name: &str) -> String {
    noun_key(stem(name))
}
