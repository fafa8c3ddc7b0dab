//! What the description of a delete says that it also deletes.
//!
//! ```text
//! Deletes the hive and all of its frames.           the noun `frame`
//! Deletes the hive and its descendants.             descendants
//! Deletes the hive and everything in it.            everything
//! Removes the tag from all hives.                   nothing
//! Delete the hive's frames first.                   nothing
//! With `force`, its frames are deleted too.         nothing, unless the provider always sends `force`
//! ```

use super::{sentences, split};
use crate::naming;
use std::collections::BTreeSet;
use tfsdk_conventions::is_listed;

const DELETING_STEMS: [&str; 6] = ["cascad", "delet", "destroy", "eras", "purg", "remov"];

/// They say that the delete is final, and deny no cascade.
const FINALITY: [&str; 7] = [
    "no longer",
    "cannot be undone",
    "can not be undone",
    "can't be undone",
    "cannot be recovered",
    "cannot be restored",
    "cannot be reversed",
];

/// Words of a clause in which children prevent the delete, or survive it. `t` is the end of `doesn't`.
const DENIALS: &str = "before cannot conflict detach detached detaches disassociated empty ensure error except \
    fail fails first intact keep keeps kept leave leaves leaving moved moves must need needs neither never no nor not \
    only orphaned preserved prior reassigned reassigns refused refuses rejected remain remains reparented require \
    requires retained should stay stays t unaffected unassigned unassigns unless unlinked unlinks until without";

/// Words of a clause about an option of the request.
const OPTIONS: &str = "flag force option optional optionally param parameter true";

/// The words between a conjunction or preposition and its noun.
const QUALIFIERS: &str = "all any associated attached child contained corresponding dependent existing its linked \
    nested of other own related remaining s the their these those underlying";

const PREPOSITIONS: &str = "across among at between by for from in into on to within";

const DESCENDANTS: &str =
    "children descendant descendants descendents recursive recursively subtree";
const EVERYTHING: &str = "contents dependents everything";
/// They mean everything after a qualifier, as in "all associated data".
const VAGUE_NOUNS: &str = "content data entities objects records resources";

/// What a delete also deletes.
#[derive(Debug, Default, PartialEq, Eq)]
pub struct Taken {
    /// The plural nouns that may be those of children, in the singular.
    pub nouns: BTreeSet<String>,
    /// The objects below it, or below it in a tree of its own type.
    pub descendants: bool,
    /// Also every object that cannot exist without it.
    pub everything: bool,
}

impl Taken {
    /// Reads `text` about the delete of an `own_noun`. The provider always sends the flags `sent`, and not the `unsent`; their
    /// names are folded.
    pub fn of(text: &str, own_noun: &str, sent: &[String], unsent: &[String]) -> Self {
        let mut taken = Self::default();
        let lowered = text.to_lowercase();
        let text = FINALITY
            .iter()
            .fold(lowered, |text, phrase| text.replace(phrase, ""));
        let clauses = sentences(&text)
            .flat_map(|sentence| sentence.split(';'))
            .flat_map(|part| part.split(" but "));
        for words in clauses.map(split) {
            let folded = words.concat();
            let names = |options: &[String]| {
                options
                    .iter()
                    .any(|option| folded.contains(option.as_str()))
            };
            let has = |list: &str| words.iter().any(|word| is_listed(word, list));
            let is_optional = !names(sent) && (names(unsent) || has(OPTIONS));
            if words.iter().any(|word| is_deleting(word)) && !has(DENIALS) && !is_optional {
                taken.add_clause(&words, own_noun);
            }
        }
        taken
    }

    pub fn is_nothing(&self) -> bool {
        *self == Self::default()
    }

    fn add_clause(&mut self, words: &[String], own_noun: &str) {
        let names_target = words
            .windows(2)
            .any(|pair| pair[0].starts_with("cascad") && pair[1] == "to");
        self.everything |= !names_target && words.iter().any(|word| word.starts_with("cascad"));
        // The words before the current run of qualifiers, the nearest last.
        let mut leading = ["", ""];
        let mut previous = "";
        for word in words {
            let is_elsewhere = is_listed(leading[1], PREPOSITIONS)
                && !leading[0].starts_with("cascad")
                && leading != ["addition", "to"];
            if !is_elsewhere {
                self.add_word(previous, word, leading[1], own_noun);
            }
            if !is_listed(word, QUALIFIERS) {
                leading = [leading[1], word.as_str()];
            }
            previous = word;
        }
    }

    /// `leading` is the last word before `word` that is no qualifier.
    fn add_word(&mut self, previous: &str, word: &str, leading: &str, own_noun: &str) {
        let noun = naming::singular(word);
        let is_below = is_listed(previous, "child nested sub");
        let is_own_below =
            is_below && noun == own_noun || noun.strip_prefix("sub") == Some(own_noun);
        // "Deletes the contents of a file" adds nothing to the object.
        let is_addition =
            !is_deleting(leading) || is_listed(previous, "all any") || word == "everything";
        let is_vague = is_listed(word, VAGUE_NOUNS)
            && is_listed(previous, QUALIFIERS)
            && !is_listed(previous, "of the");
        if is_listed(word, DESCENDANTS) || is_own_below || is_below && is_vague {
            self.descendants = true;
        } else if is_addition && (is_vague || is_listed(word, EVERYTHING)) {
            self.everything = true;
        }
        if noun != word && noun != own_noun && !is_deleting(word) {
            self.nouns.insert(noun);
        }
    }
}

fn is_deleting(word: &str) -> bool {
    DELETING_STEMS.iter().any(|stem| word.starts_with(stem))
}

#[cfg(test)]
mod tests {
    use super::Taken;

    fn taken(text: &str, sent: &[String]) -> String {
        let taken = Taken::of(text, "hive", sent, &["purge".to_owned()]);
        let found = [
            ("frames", taken.nouns.contains("frame")),
            ("descendants", taken.descendants),
            ("everything", taken.everything),
        ];
        let names: Vec<_> = found
            .iter()
            .filter(|(_, is_found)| *is_found)
            .map(|(name, _)| *name)
            .collect();
        names.join(" ")
    }

    #[test]
    fn only_an_unconditional_statement_counts() {
        for (text, expected) in [
            ("Deletes the hive and all of its frames.", "frames"),
            (
                "Deletes a hive. Its frames are also removed, which cannot be undone.",
                "frames",
            ),
            ("Deleting a hive cascades to its frames.", "frames"),
            (
                "Deletes the hive with its frames, but not its bees.",
                "frames",
            ),
            (
                "Deletes the hive and all of its descendants.",
                "descendants",
            ),
            ("Deletes the hive, including sub-hives.", "descendants"),
            ("Deletes the hive and everything in it.", "everything"),
            ("Delete a hive and all associated data", "everything"),
            ("Deletes the hive.", ""),
            ("Deletes hives.", ""),
            ("Deletes the hive associated with the given ID.", ""),
            ("Removes the hive from all frames.", ""),
            ("Deletes the hive. Its frames are not deleted.", ""),
            ("Deletes the hive; this doesn't delete its frames.", ""),
            ("All frames must be deleted first.", ""),
            (
                "Deletes the hive, and its children are moved to its parent.",
                "",
            ),
            ("If `force` is true, its frames are deleted too.", ""),
            ("With `purge`, its frames are deleted too.", ""),
        ] {
            assert_eq!(taken(text, &[]), expected, "{text}");
        }
        let sent = ["force".to_owned()];
        assert_eq!(
            taken("If `force` is true, its frames are deleted too.", &sent),
            "frames"
        );
    }
}
