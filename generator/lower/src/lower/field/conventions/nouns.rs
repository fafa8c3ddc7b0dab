//! Compares the nouns in the names of fields, regardless of number and of usual abbreviations: `org` is the same noun as
//! `organizations`.

use crate::lexicon::nouns::FIELD_ABBREVIATIONS;
use crate::naming::singular;

/// Whether `short` is `name` or its usual abbreviation, in singular or plural.
pub fn is_same_noun(short: &str, name: &str) -> bool {
    // This only saves the cost of `singular` for most pairs.
    if short.bytes().next() != name.bytes().next() {
        return false;
    }
    let (short, name) = (singular(short), singular(name));
    short == name || FIELD_ABBREVIATIONS.contains(&(short.as_str(), name.as_str()))
}

/// A key for an [`super::Index`] that is equal for all names for which [`is_same_noun`] holds.
pub fn noun_key(name: &str) -> String {
    let noun = singular(name);
    let abbreviation = FIELD_ABBREVIATIONS.iter().find(|(_, long)| *long == noun);
    abbreviation.map_or(noun, |(short, _)| (*short).to_owned())
}
