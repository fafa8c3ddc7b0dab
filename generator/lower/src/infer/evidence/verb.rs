//! The verb of an operation, from its method and the words of its path, id and summary.

use crate::naming;
use crate::openapi::{Method, Operation};
use std::collections::HashMap;
use std::sync::LazyLock;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Verb {
    Create,
    /// Creates an object, or links one that exists.
    Add,
    /// Creates or replaces.
    Upsert,
    Read,
    List,
    Update,
    Delete,
    Other,
}

/// For each verb, the words that mean it wherever they stand, and those that may also be nouns.
const WORDS: [(Verb, &str, &str); 7] = [
    (Verb::Create, "create", "new insert register store"),
    (Verb::Add, "add", "assign attach associate grant link"),
    (Verb::Upsert, "upsert", "set put save write replace"),
    (
        Verb::Read,
        "get retrieve describe",
        "read show fetch info view detail details find lookup",
    ),
    (Verb::List, "", "list index search"),
    (
        Verb::Update,
        "update edit modify",
        "patch change alter configure rename",
    ),
    (
        Verb::Delete,
        "delete remove destroy",
        "del deregister unregister unassign detach disassociate revoke unlink",
    ),
];

/// After these, a phrase no longer names the verb or its object.
const PREPOSITIONS: [&str; 9] = ["by", "for", "from", "if", "in", "of", "on", "to", "with"];

/// The verb of each word, and whether it is certain.
static BY_WORD: LazyLock<HashMap<&str, (Verb, bool)>> = LazyLock::new(|| {
    let rows = WORDS
        .iter()
        .flat_map(|(verb, sure, other)| [(sure, (*verb, true)), (other, (*verb, false))]);
    let words =
        rows.flat_map(|(words, meaning)| words.split_whitespace().map(move |word| (word, meaning)));
    words.collect()
});

impl Verb {
    /// The verb of a word that begins a phrase.
    pub fn leading(word: &str) -> Option<Self> {
        BY_WORD.get(word).map(|(verb, _)| *verb)
    }

    /// The verb of a word that is no noun.
    pub fn certain(word: &str) -> Option<Self> {
        let (verb, is_certain) = BY_WORD.get(word)?;
        is_certain.then_some(*verb)
    }

    pub fn is_read(self) -> bool {
        matches!(self, Self::Read | Self::List)
    }

    pub fn may_create(self) -> bool {
        matches!(self, Self::Create | Self::Add | Self::Upsert)
    }

    /// Whether an operation with `method` can do this.
    pub fn suits(self, method: Method) -> bool {
        match method {
            Method::Get => self.is_read(),
            Method::Delete => self == Self::Delete,
            Method::Put | Method::Patch => !self.is_read(),
            Method::Post => true,
        }
    }
}

/// The words before the first preposition.
pub fn phrase(words: &[String]) -> &[String] {
    let end = words
        .iter()
        .skip(1)
        .position(|one| PREPOSITIONS.contains(&one.as_str()));
    &words[..end.map_or(words.len(), |end| end + 1)]
}

/// The verb of the words of an id or a summary.
fn of_words(words: &[String]) -> Option<Verb> {
    let (first, rest) = phrase(words).split_first()?;
    let first = Verb::leading(first).or_else(|| Verb::leading(&naming::singular(first)));
    let mut later = rest.iter().filter_map(|word| Verb::certain(word));
    let is_alternative = rest.first().is_some_and(|word| word == "or");
    match (first, later.next()) {
        (Some(first), Some(second)) if is_alternative && first != second => {
            let updates = first == Verb::Update || second == Verb::Update;
            Some(if updates { Verb::Upsert } else { Verb::Other })
        }
        (Some(first), Some(second)) if first.is_read() && !second.is_read() => Some(Verb::Other),
        (first, second) => first.or(second),
    }
}

/// The verb that the summary and the id state. It is `Other` if one reads and the other writes.
pub fn stated(operation: &Operation) -> Option<Verb> {
    let id = operation.id.as_deref().unwrap_or_default();
    // What precedes a dot or a slash is a namespace, and generated ids repeat the method.
    let mut id = naming::words(id.rsplit(['.', '/']).next()?).unwrap_or_default();
    id.retain(|word| !word.eq_ignore_ascii_case(operation.method.as_str()));
    let summary = operation.summary.split_whitespace().take(6);
    let summary = naming::words(&Vec::from_iter(summary).join(" ")).unwrap_or_default();
    match (of_words(&summary), of_words(&id)) {
        (Some(one), Some(other)) if one.is_read() != other.is_read() => Some(Verb::Other),
        (summary, id) => summary.or(id),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_phrase_has_the_verb_that_begins_it_or_one_that_is_no_noun() {
        for (text, verb) in [
            ("Creates an app", Some(Verb::Create)),
            ("IP Address Update", Some(Verb::Update)),
            ("Modifies a list", Some(Verb::Update)),
            ("Create or update a member", Some(Verb::Upsert)),
            ("Get or create a session", Some(Verb::Other)),
            ("findAndDelete", Some(Verb::Other)),
            ("checkConnectionForUpdate", None),
            ("Archive a list", None),
            ("", None),
        ] {
            let words = naming::words(text).unwrap_or_default();
            assert_eq!(of_words(&words), verb, "{text}");
        }
    }
}
