//! Decides whether a renamed parameter still takes the values that states hold. It does unless the two names clearly ask
//! for different keys of the object that the parameter selects.
//!
//! | Old name | New name | Same values |
//! | --- | --- | --- |
//! | `{id}` | `{team_id}` | Yes: both ask for the key `id` |
//! | `{slug}` | `{id_or_slug}` | Yes: the new name allows more |
//! | `{id}` | `{team}` | Yes: the new name asks for no particular key |
//! | `{id}` | `{uuid}` | Unless the object has both properties |
//! | `{id}` | `{username}` | No |
//!
//! A *key* is a property by which an object can be selected. Names are compared *folded*: in lower case, without
//! separators. `id::OPAQUE` has the words for assigned keys (`id`, `uuid`), and `id::NATURAL` those for chosen ones
//! (`name`, `slug`).

use crate::model::{Attribute, Kind};
use crate::naming::{self, fold};
use std::collections::BTreeSet;
use tfsdk_conventions::id;

/// The object that a parameter selects: a team for `/teams/{id}`.
#[derive(Default)]
pub struct Selected {
    pub noun: String,
    /// Folded; empty if the document does not describe the object.
    pub properties: BTreeSet<String>,
}

/// The two names of a parameter or a property.
#[derive(Clone, Copy)]
pub struct Rename<'a> {
    pub old: &'a str,
    pub new: &'a str,
    /// The locked attribute that has its value.
    pub attribute: Option<&'a Attribute>,
}

/// Folded names of keys, such as `id` and `slug` for `{id_or_slug}`.
type Keys = BTreeSet<String>;

impl Selected {
    /// Whether the new name asks for another key than states hold.
    pub fn is_other_key(&self, rename: Rename<'_>) -> bool {
        let Some(wanted) = self.keys(rename.new) else {
            return false;
        };
        // Two things show which key states hold: the parameter's old name, and the property that its attribute is read
        // from.
        let by_old_name = self.keys(rename.old);
        let by_property = match rename.attribute {
            Some(attribute) if attribute.is_readable() => self.keys(&attribute.wire),
            _ => None,
        };
        let is_still_allowed = by_old_name
            .iter()
            .chain(&by_property)
            .any(|keys| keys.is_subset(&wanted));
        if is_still_allowed || fold(rename.old) == fold(rename.new) {
            return false;
        }
        let Some(stored) = by_property.or(by_old_name) else {
            return false;
        };
        !wanted
            .iter()
            .any(|key| self.may_mean(key, &stored, rename.attribute))
    }

    /// Whether the `key` that the new name asks for may be the `stored` one under another name. Only a generic word
    /// such as `id` or `uuid` can be.
    fn may_mean(&self, key: &String, stored: &Keys, attribute: Option<&Attribute>) -> bool {
        let is_generic = |key: &String| id::OPAQUE.contains(&key.as_str()) || key == "key";
        let is_property = |key: &String| self.properties.contains(key);
        if !is_generic(key) {
            return false;
        }
        if !stored.iter().all(is_generic) {
            // `{slug}` may become `{id}` if the object is known to have no `id`.
            return !self.properties.is_empty() && !is_property(key);
        }
        // Two generic words mean the same, unless the object has a property for each, or a stored integer cannot be a
        // UUID.
        let has_both = is_property(key) && stored.iter().any(is_property);
        let stores_number = attribute.is_some_and(|attribute| attribute.kind == Kind::Integer);
        let wants_uuid_for_number = stores_number && key.ends_with("uid");
        !has_both && !wants_uuid_for_number
    }

    /// Whether the key's top-level property was renamed along with the parameter: the object has `team_id` and no `id`.
    pub fn has_renamed_property(&self, rename: Rename<'_>) -> bool {
        let Some(key) = rename.attribute else {
            return false;
        };
        let has = |name: &str| self.properties.contains(&fold(name));
        key.is_readable() && !key.wire.contains('/') && !has(&key.wire) && has(rename.new)
    }

    /// The keys that a name allows. `None` if it names none, as `{team}` does.
    fn keys(&self, name: &str) -> Option<Keys> {
        let words = naming::words(name)?;
        words
            .split(|word| word == "or")
            .map(|alternative| self.key(alternative))
            .collect()
    }

    /// The key that one name asks for: `slug` for the words of `team_slug`. It is a property of the object, or else a
    /// usual last word.
    fn key(&self, words: &[String]) -> Option<String> {
        let noun = fold(&self.noun);
        let noun_length = (1..words.len()).find(|length| fold(&words[..*length].concat()) == noun);
        let without_noun = fold(&words[noun_length.unwrap_or(0)..].concat());
        let last = fold(words.last()?);
        if self.properties.contains(&without_noun) {
            return Some(without_noun);
        }
        if id::OPAQUE.contains(&last.as_str()) || id::NATURAL.contains(&last.as_str()) {
            return Some(last);
        }
        if !last.ends_with("name") {
            return None;
        }
        // `hostname` means the object's name, unless it is a property of its own.
        Some(if self.properties.contains(&last) {
            last
        } else {
            "name".to_owned()
        })
    }
}
