//! Finds the noun by which the registry pages call a type's objects, from operation summaries: `TCP Edge`, where the
//! type's name comes from the path `/edges/tcp`.

use crate::lexicon::operations;
use crate::lower::locked::Index;
use crate::model::data::Noun;
use crate::model::{Fact, Operation, Provider, Reason};
use crate::naming::{self, Verb};
use crate::openapi::{self, Api};
use tfsdk_conventions::collections::OrderBy;

const MOST_WORDS: usize = 5;

/// Records the noun of each resource and data source as a reason, where it differs from the type's name.
pub fn add(api: &Api, index: &Index, provider: &mut Provider) {
    let phrase = |call: &Operation| object_of(index.operation(api, call)?);
    let prefix = format!("{}_", provider.name);
    let noun = |type_name: &str, phrases: &[String], main: &Operation| {
        let name = type_name.strip_prefix(&prefix).unwrap_or(type_name);
        let noun = choose(name, phrases).or_else(|| separated(name, index.operation(api, main)?));
        reason(name, &noun?)
    };
    for (name, resource) in &mut provider.resources {
        let is_part = [Fact::Association, Fact::SplitVariant]
            .iter()
            .any(|fact| fact.is_among(&resource.reasons));
        if is_part || resource.element.is_some() {
            continue;
        }
        let own = &resource.operations;
        let calls = [
            Some(&own.create),
            own.delete.as_ref(),
            own.read.as_ref(),
            own.update.as_ref(),
        ];
        let mut calls = Vec::from_iter(calls.into_iter().flatten());
        // An upsert is both create and update, and must not confirm its own phrase.
        calls.order_by_key(|one| (one.method != own.create.method, one.method));
        calls.dedup_by(|a, b| a.method == b.method && a.path == b.path);
        let phrases = Vec::from_iter(calls.into_iter().filter_map(phrase));
        resource.reasons.extend(noun(name, &phrases, &own.create));
    }
    for (name, source) in &mut provider.data_sources {
        let phrases = Vec::from_iter(phrase(&source.read));
        source.reasons.extend(noun(name, &phrases, &source.read));
    }
}

/// A phrase with the words of `name`, one that two operations agree on and that resembles the name, or one that
/// adds a word to the name.
fn choose(name: &str, phrases: &[String]) -> Option<String> {
    let own = stems(name);
    let all = Vec::from_iter(phrases.iter().map(|phrase| stems(phrase)));
    let is_name = |words: &Vec<String>| {
        words.concat() == own.concat()
            || words.len() == own.len() && words.iter().all(|word| own.contains(word))
    };
    let is_confirmed = |words: &Vec<String>| {
        let abbreviates =
            |word: &String| own.iter().any(|own| own.len() > 2 && word.starts_with(own));
        all.iter().filter(|other| *other == words).count() > 1 && words.iter().any(abbreviates)
    };
    let completes_name = |words: &Vec<String>| {
        own.len() > 1 && words.len() == own.len() + 1 && words.starts_with(&own)
    };
    let at = all
        .iter()
        .position(is_name)
        .or_else(|| all.iter().position(is_confirmed))
        .or_else(|| all.iter().position(completes_name))?;
    Some(phrases[at].clone())
}

/// `Site Template` for `sitetemplate`, where the operation's id or summary has those words.
fn separated(name: &str, operation: &openapi::Operation) -> Option<String> {
    const SHORTEST: usize = 8;
    name.split('_').find(|word| word.len() >= SHORTEST)?;
    let words_in_title = naming::words(&format!(
        "{} {}",
        operation.id.as_deref().unwrap_or_default(),
        operation.summary
    ))?;
    let parts = name.split('_').flat_map(|word| {
        let spells = |run: &&[String]| {
            word.len() >= SHORTEST
                && word
                    .strip_prefix(&run[..run.len() - 1].concat())
                    .is_some_and(|end| {
                        naming::singular(end) == naming::singular(&run[run.len() - 1])
                    })
        };
        let run = words_in_title
            .windows(2)
            .chain(words_in_title.windows(3))
            .find(spells);
        let start = run.map(|run| &run[..run.len() - 1]).unwrap_or_default();
        start
            .iter()
            .map(String::as_str)
            .chain([&word[start.concat().len()..]])
    });
    // As a title, so that the pages decide on its capitals.
    let title = |word: &str| {
        word.get(..1)
            .map(|first| first.to_ascii_uppercase() + &word[1..])
    };
    let words = Vec::from_iter(parts.filter_map(title));
    (words.len() > name.split('_').count()).then(|| words.join(" "))
}

fn reason(name: &str, noun: &str) -> Option<Reason> {
    (noun != name.replace('_', " ")).then(|| Reason::of(Noun(noun)))
}

fn stems(text: &str) -> Vec<String> {
    let words = naming::words(text).unwrap_or_default();
    words.iter().map(|word| naming::singular(word)).collect()
}

fn object_of(operation: &openapi::Operation) -> Option<String> {
    let first = operation
        .description
        .split(['.', '\n'])
        .next()
        .unwrap_or_default();
    object_in(&operation.summary).or_else(|| object_in(first))
}

/// `SSH key` in "Create a new SSH key for a user".
fn object_in(sentence: &str) -> Option<String> {
    let is_in = |list: &str, word: &str| list.split(' ').any(|one| one.eq_ignore_ascii_case(word));
    let is_verb = |word: &str| {
        let word = naming::singular(&word.to_ascii_lowercase());
        Verb::leading(&word).is_some() || word == "return"
    };
    let words = Vec::from_iter(
        sentence
            .trim_end_matches(['.', ' '])
            .split_whitespace()
            .take(16),
    );
    let mut rest = words.split_first().filter(|(verb, _)| is_verb(verb))?.1;
    loop {
        rest = match rest {
            ["or" | "and" | "Or" | "And", verb, after @ ..] if is_verb(verb) => after,
            [aspect, "of" | "about" | "for", after @ ..] if is_in(operations::ASPECTS, aspect) => {
                after
            }
            [word, after @ ..] if is_in(operations::DETERMINERS, word) || word.ends_with("'s") => {
                after
            }
            _ => break,
        };
    }
    let end = rest
        .iter()
        .position(|word| is_in(operations::OBJECT_ENDS, word) || word.starts_with('('));
    let mut object = &rest[..end.unwrap_or(rest.len())];
    while let [before @ .., last] = object
        && (is_in(operations::ASPECTS, last) || last.ends_with("ed") && last.len() > 5)
    {
        object = before;
    }
    // The name of a class, such as `RegexLibEntry`, is not prose.
    let is_prose = |word: &&str| {
        let humps = word
            .as_bytes()
            .windows(2)
            .filter(|two| two[0].is_ascii_lowercase() && two[1].is_ascii_uppercase());
        word.bytes()
            .all(|one| one.is_ascii_alphanumeric() || one == b'-')
            && !is_in(operations::DETERMINERS, word)
            && humps.count() <= usize::from(object.len() > 1)
    };
    ((1..=MOST_WORDS).contains(&object.len()) && object.iter().all(is_prose))
        .then(|| object.join(" "))
}

#[cfg(test)]
mod tests {
    use super::{choose, object_in};

    #[test]
    fn a_summary_names_the_object_of_its_verb() {
        for (summary, object) in [
            ("Create a new SSH key for a user", "SSH key"),
            ("Creates or updates the TCP Edge.", "TCP Edge"),
            ("Get details of an existing hive", "hive"),
            ("Get Hive Details", "Hive"),
            ("Get a user's hive", "hive"),
            ("Create HiveLibEntry", ""),
            ("Hive creation", ""),
        ] {
            assert_eq!(object_in(summary).unwrap_or_default(), object, "{summary}");
        }
    }

    #[test]
    fn another_noun_needs_two_operations_and_a_resemblance() {
        let chosen = |name, phrases: &[&str]| {
            let phrases = Vec::from_iter(phrases.iter().map(|one| (*one).to_owned()));
            choose(name, &phrases).is_some()
        };
        assert!(chosen("edge_tcp", &["TCP Edge"]));
        assert!(chosen("reserved_addr", &["reserved address"; 2]));
        assert!(!chosen("reserved_addr", &["reserved address"]));
        assert!(chosen(
            "third_party_auths",
            &["third-party auth integrations"]
        ));
        assert!(!chosen("widget", &["gadget"; 2]));
    }
}
