//! Selects the sentences of a schema's description that may introduce a registry page.
//!
//! Such a description is written for readers of the API: it is often a title, a fragment, or about an HTTP message. A
//! missing sentence costs less than a wrong one, so the text must begin with a whole sentence about the object.

use crate::naming::{self, Verb};
use crate::view::docs::markdown::{Block, sentences, unformatted};
use std::collections::BTreeSet;
use tfsdk_conventions::is_listed;

/// Words of sentences that are about messages and code, and not about the object.
const PROTOCOL_WORDS: &str = "api apis array class dto endpoint http json mixin oneof openapi param parameter payload request \
    response rest returned schema sdk serializer struct swagger";
/// Words that add nothing to a name.
const FILLERS: &str = "a about an are by contain data define describe description detail existing field for id in info \
    information is it its manage message model new object of on one related representation represent representing resource single specific \
    specified the this to used";
/// Finite verbs, in the form that [`naming::singular`] gives them.
const VERBS: &str = "allow are can cannot consist contain control define determine enable give has have help hold is \
    let make may must offer provide represent require should specify will";
/// Words that begin a subordinate clause, whose verb does not make a sentence.
const SUBORDINATORS: &str = "how if that what when where whether which who whose";
/// Beginnings of sentences that need the one before.
const CONTINUATIONS: [&str; 8] = [
    "For example",
    "However",
    "It ",
    "Otherwise",
    "These ",
    "They ",
    "This ",
    "Those ",
];

/// Keeps the parts of a description that add to the `known` text about the object called `name`. `is_shared` recognises
/// sentences of a base schema.
pub fn select(
    blocks: Vec<Block>,
    name: &str,
    known: &str,
    is_shared: &dyn Fn(&str) -> bool,
) -> Vec<Block> {
    if blocks.is_empty() {
        return blocks;
    }
    let mut filter = Filter {
        subject: stems(name).into_iter().collect(),
        known: stems(known).into_iter().collect(),
        is_shared,
        has_begun: false,
        follows_kept: false,
    };
    filter.blocks(blocks)
}

struct Filter<'a> {
    subject: BTreeSet<String>,
    known: BTreeSet<String>,
    is_shared: &'a dyn Fn(&str) -> bool,
    has_begun: bool,
    follows_kept: bool,
}

impl Filter<'_> {
    fn blocks(&mut self, blocks: Vec<Block>) -> Vec<Block> {
        let mut kept = Vec::new();
        for block in blocks {
            let is_announced = self.follows_kept
                && kept.last().is_some_and(
                    |last| !matches!(last, Block::Paragraph(text) if !text.ends_with(':')),
                );
            match block {
                Block::Paragraph(text) => {
                    drop_announcement(&mut kept);
                    kept.extend(self.paragraph(&text).map(Block::Paragraph));
                }
                // Further sections are the API's manual.
                Block::Heading(..) if self.has_begun => break,
                Block::Quote(inside) if self.has_begun => {
                    drop_announcement(&mut kept);
                    let inside = self.blocks(inside);
                    kept.extend((!inside.is_empty()).then_some(Block::Quote(inside)));
                }
                Block::List { .. } | Block::Table(_) if is_announced => kept.push(block),
                _ => self.follows_kept = false,
            }
        }
        drop_announcement(&mut kept);
        kept
    }

    fn paragraph(&mut self, text: &str) -> Option<String> {
        let mut kept = Vec::new();
        for sentence in sentences(text) {
            self.follows_kept = self.keeps(sentence);
            self.has_begun |= self.follows_kept;
            match sentence.ends_with(['.', '!', '?', ':', '。']) {
                _ if !self.follows_kept => {}
                true => kept.push(sentence.to_owned()),
                false => kept.push(format!("{sentence}.")),
            }
        }
        (!kept.is_empty()).then(|| kept.join(" "))
    }

    fn keeps(&self, sentence: &str) -> bool {
        let text = unformatted(sentence);
        if (self.is_shared)(sentence)
            || !self.follows_kept && CONTINUATIONS.iter().any(|one| text.starts_with(one))
        {
            return false;
        }
        // The rules below only work for English.
        if text
            .chars()
            .filter(|one| !one.is_ascii() && one.is_alphabetic())
            .count()
            > 2
        {
            return text.ends_with(['.', '。']);
        }
        let words = stems(&text);
        let new = Vec::from_iter(
            words
                .iter()
                .filter(|word| !self.known.contains(*word) && !is_listed(word, FILLERS)),
        );
        let is_about_messages =
            new.iter().any(|word| is_listed(word, PROTOCOL_WORDS)) || has_request(&text);
        let is_sentence = match self.follows_kept {
            true => {
                (words.len() > 3 || text.ends_with(':'))
                    && !describes_operation(&words, &self.subject)
            }
            false => {
                has_main_verb(&words, &self.subject)
                    && words.iter().any(|word| self.subject.contains(word))
            }
        };
        is_sentence && !new.is_empty() && !is_about_messages
    }
}

/// Removes a last sentence that ends in a colon, since the list that it introduces is not kept.
fn drop_announcement(kept: &mut Vec<Block>) {
    if let Some(Block::Paragraph(text)) =
        kept.pop_if(|last| matches!(last, Block::Paragraph(text) if text.ends_with(':')))
    {
        let mut all = sentences(&text);
        all.pop();
        kept.extend((!all.is_empty()).then(|| Block::Paragraph(all.join(" "))));
    }
}

/// Splits text into lower-case, singular words.
pub fn stems(text: &str) -> Vec<String> {
    let ascii = text.replace(|one: char| !one.is_ascii(), " ");
    let words = naming::words(&ascii).unwrap_or_default();
    let stem = |word: String| match is_listed(&word, "has is its this") {
        true => word,
        false => naming::singular(&word),
    };
    words.into_iter().map(stem).collect()
}

fn has_request(text: &str) -> bool {
    text.split(|one: char| !one.is_ascii_alphabetic())
        .any(|word| is_listed(word, "DELETE GET PATCH POST PUT"))
}

fn describes_operation(words: &[String], subject: &BTreeSet<String>) -> bool {
    let is_verb = |first: &String| Verb::leading(first).is_some() || first == "return";
    words
        .first()
        .is_some_and(|first| !subject.contains(first) && is_verb(first))
}

/// Whether a verb follows a subject, outside of a subordinate clause.
fn has_main_verb(words: &[String], subject: &BTreeSet<String>) -> bool {
    let main = Vec::from_iter(
        words
            .iter()
            .take_while(|word| !is_listed(word, SUBORDINATORS)),
    );
    // In "to allow" and "access control list", the word is no finite verb.
    let is_finite = |at: usize| {
        let is_ambiguous = is_listed(main[at], "control help hold offer");
        is_listed(main[at], VERBS)
            && !is_listed(main[at - 1], "a an and for of or the to")
            && !subject.contains(main[at])
            && (!is_ambiguous || subject.contains(main[at - 1]) && main.len() > at + 2)
    };
    let has_subject = main
        .first()
        .is_some_and(|first| subject.contains(*first) || !is_listed(first, VERBS));
    has_subject
        && !describes_operation(words, subject)
        && (1..main.len()).any(|at| at + 1 < words.len() && is_finite(at))
}

#[cfg(test)]
mod tests {
    use crate::view::docs::markdown::{Links, parse, print};

    fn introduction(description: &str) -> String {
        let blocks = parse(description, Links::Resolvable);
        print(&super::select(
            blocks,
            "hive",
            "Manages a hive in ACME.",
            &|_| false,
        ))
    }

    #[test]
    fn fragments_and_sentences_about_messages_are_left_out() {
        for description in [
            "An array of Hives.",
            "Hive related resources.",
            "Adds support for custom fields and tags.",
            "A set of hives to inspect when the weather is fine.",
            "Actions to enable a hive",
            "# Hive Object\n### Description\nThe `Hive` object is used to represent a hive.",
            "A hive is returned by the `GET /hives` endpoint.",
            "List all hives that you can see.",
            "Hive access control settings",
            "Hives can have these states:\n\n```json\n{}\n```",
        ] {
            assert_eq!(introduction(description), "", "{description}");
        }
    }

    #[test]
    fn sentences_about_the_object_stay_with_what_they_announce() {
        for description in [
            "A hive holds one colony. It needs shade in summer.",
            "Hives can have these states:\n\n- empty\n- busy",
            "A hive is a box for bees. It can:\n\n- hum\n\n| a | b |\n| --- | --- |\n| c | d |",
            "巣箱には群れが一つ入ります。",
        ] {
            assert_eq!(introduction(description), description);
        }
        assert_eq!(
            introduction(
                "Hive details. Hives are made of wood\n\n## Paging\n\nHives are sorted by age."
            ),
            "Hives are made of wood."
        );
    }
}
