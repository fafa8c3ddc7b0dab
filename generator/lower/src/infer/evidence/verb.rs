//! Decides which verb an operation's summary and id state, for the `evidence` pass.

use crate::lexicon::operations;
use crate::naming;
use crate::openapi::Operation;
use gen_search::words;

pub use crate::naming::Verb;

/// The words before the first preposition.
pub fn phrase(words: &[String]) -> &[String] {
    let end = words
        .iter()
        .skip(1)
        .position(|one| operations::PREPOSITIONS.contains(&one.as_str()));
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
    let mut id = words::split(words::local_id(operation));
    id.retain(|word| !words::is_method(word, operation));
    let summary = words::leading(&operation.summary, 6);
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
