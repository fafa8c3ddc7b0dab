//! Whether a renamed parameter still takes the values that states hold: `{slug}` may become `{id_or_slug}`, but `{id}`
//! not `{username}`.

use crate::model::{Attribute, Kind};
use crate::naming::{self, fold};
use std::collections::BTreeSet;
use tfsdk_conventions::id;

/// The object that a parameter selects.
#[derive(Default)]
pub struct Selected {
    pub noun: String,
    /// Folded; empty if the document does not describe the object.
    pub properties: BTreeSet<String>,
}

impl Selected {
    /// Whether the name `new` asks for another key than `old` did, which `attribute` has filled.
    pub fn is_other_key(&self, [old, new]: [&str; 2], attribute: Option<&Attribute>) -> bool {
        let (named, Some(wanted)) = (self.keys(old), self.keys(new)) else {
            return false;
        };
        let held = attribute
            .filter(|one| one.is_readable())
            .and_then(|one| self.keys(&one.wire));
        if [&named, &held]
            .into_iter()
            .flatten()
            .any(|keys| keys.is_subset(&wanted))
            || fold(old) == fold(new)
        {
            return false;
        }
        let Some(stored) = held.or(named) else {
            return false;
        };
        let is_number = attribute.is_some_and(|one| one.kind == Kind::Integer);
        let is_opaque = |key: &String| id::OPAQUE.contains(&key.as_str()) || key == "key";
        let exists = |key: &String| self.properties.contains(key);
        // Such a word may stand for any key, unless the object shows it to be another.
        let is_generic = |key: &String| match stored.iter().all(is_opaque) {
            true => {
                !(exists(key) && stored.iter().any(exists) || is_number && key.ends_with("uid"))
            }
            false => !exists(key) && !self.properties.is_empty(),
        };
        !wanted.iter().any(|key| is_opaque(key) && is_generic(key))
    }

    /// Whether the object now has the property `new` in place of that of `key`.
    pub fn has_renamed(&self, key: &Attribute, new: &str) -> bool {
        let has = |name: &str| self.properties.contains(&fold(name));
        key.is_readable() && !key.wire.contains('/') && !has(&key.wire) && has(new)
    }

    /// The keys that a name allows; `None` if it does not say, as `{team}` does not.
    fn keys(&self, name: &str) -> Option<BTreeSet<String>> {
        let words = naming::words(name)?;
        words
            .split(|word| word == "or")
            .map(|words| self.key(words))
            .collect()
    }

    fn key(&self, words: &[String]) -> Option<String> {
        let noun = fold(&self.noun);
        let length = (1..words.len()).find(|length| fold(&words[..*length].concat()) == noun);
        let (own, last) = (
            fold(&words[length.unwrap_or(0)..].concat()),
            fold(words.last()?),
        );
        let is_key = [id::OPAQUE, id::NATURAL]
            .iter()
            .any(|all| all.contains(&last.as_str()));
        match self.properties.contains(&own) {
            true => Some(own),
            false if is_key || last.ends_with("name") && self.properties.contains(&last) => {
                Some(last)
            }
            false => last.ends_with("name").then(|| "name".to_owned()),
        }
    }
}
