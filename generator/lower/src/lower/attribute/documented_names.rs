//! Records the names of an integer enum's values, if the document has one for each. The attribute keeps its numbers
//! until `locked::value_names` has asked the mapping and the lock.
//!
//! | Labels of `speed` | Names |
//! | --- | --- |
//! | `Slow`, `Very fast` | `slow`, `very_fast` |
//! | `SPEED_SLOW`, `SPEED_FAST` | `slow`, `fast` |
//! | `Slow`, `Runs at the highest speed` | None, because one is a sentence |
//! | `10 Mbps`, `100 Mbps` | None, because they are quantities |
//! | `Value1`, `Value2` | None, because they only repeat the numbers |

use crate::lexicon::values::SENTENCE_WORDS;
use crate::lower::schema::validators;
use crate::model::data::DocumentedNames;
use crate::model::{Attribute, Kind, Presence, Reason};
use crate::naming;
use crate::openapi::{Api, Labels, Schema, listed_labels};
use crate::source::Tree;
use std::collections::BTreeSet;
use std::rc::Rc;
use tfsdk_conventions::is_listed;

/// A longer label is a sentence.
const MOST_WORDS: usize = 4;

/// `schemas` are those of the attribute `name` in each body.
pub fn record<'a>(
    api: &Api,
    schemas: impl Iterator<Item = &'a Rc<Schema>>,
    name: &str,
    attribute: &mut Attribute,
) {
    let is_number = matches!(attribute.kind.innermost(), Kind::Integer | Kind::Number);
    if !is_number || attribute.presence == Presence::Constant {
        return;
    }
    let scalars = schemas.map(|schema| validators::scalar(api, schema, &attribute.kind).0);
    let enums: Vec<_> = scalars.filter(|schema| !schema.values.is_empty()).collect();
    let is_open = |schema: &Rc<Schema>| schema.extensions.contains_key("x-extensible-enum");
    if enums.iter().any(is_open) {
        return;
    }
    let Some(numbers) = numbers(&enums) else {
        return;
    };
    let Some(mut words) = words(&numbers, &labels(&enums, &attribute.description)) else {
        return;
    };
    let type_names = enums.iter().filter_map(|schema| schema.name());
    let subject = type_names
        .chain([name.to_owned()])
        .flat_map(|name| naming::words(&name).unwrap_or_default());
    drop_prefix(&mut words, &subject.collect());
    let names: Vec<_> = words.iter().map(|words| words.join("_")).collect();
    if are_telling(&numbers, &names) {
        let rows = numbers.into_iter().zip(names.iter().map(String::as_str));
        let reason = Reason::of(DocumentedNames(rows.collect()));
        attribute.reasons.push(reason);
    }
}

/// The digits of all values, each once. `None` unless they are several integers.
fn numbers(enums: &[Rc<Schema>]) -> Option<Vec<&str>> {
    let (mut numbers, mut seen) = (Vec::new(), BTreeSet::new());
    for value in enums.iter().flat_map(|schema| &schema.values) {
        let Tree::Number(digits) = value else {
            return None;
        };
        if seen.insert(digits.parse::<i64>().ok()?) {
            numbers.push(&**digits);
        }
    }
    (numbers.len() > 1).then_some(numbers)
}

/// An enum's own labels take precedence over a list in the `description` of its property or parameter.
fn labels(enums: &[Rc<Schema>], description: &str) -> Labels {
    let mut labels = listed_labels(description);
    for schema in enums.iter().rev() {
        labels.extend(schema.value_labels());
    }
    labels
}

/// The words of each number's label. `None` unless each label is a name.
fn words(numbers: &[&str], labels: &Labels) -> Option<Vec<Vec<String>>> {
    let of_number = |digits: &&str| {
        let label = labels.get(*digits).filter(|label| is_name(label))?;
        naming::words(label)
    };
    numbers.iter().map(of_number).collect()
}

fn is_name(label: &str) -> bool {
    let is_plain =
        |character: char| character.is_ascii_alphanumeric() || " _-/.".contains(character);
    let words: Vec<_> = label.split_whitespace().collect();
    let is_of_sentence = |word: &&str| is_listed(&word.to_ascii_lowercase(), SENTENCE_WORDS);
    // The last word of `Class A` is no article.
    let is_sentence = match words.split_last() {
        Some((_, leading)) => words.len() > MOST_WORDS || leading.iter().any(is_of_sentence),
        None => false,
    };
    starts_with_letter(label) && label.chars().all(is_plain) && !is_sentence
}

fn starts_with_letter(text: &str) -> bool {
    text.starts_with(|character: char| character.is_ascii_alphabetic())
}

/// Drops the first words of all names while they only repeat the `subject`, as the constants of Go and protobuf do.
fn drop_prefix(names: &mut [Vec<String>], subject: &BTreeSet<String>) {
    while let Some(prefix) = names.first().and_then(|words| words.first()).cloned() {
        let has_prefix = |words: &Vec<String>| matches!(&words[..], [first, next, ..] if *first == prefix && starts_with_letter(next));
        if !subject.contains(&prefix) || !names.iter().all(has_prefix) {
            return;
        }
        for words in &mut *names {
            words.remove(0);
        }
    }
}

/// Whether the names differ, and say more than their numbers.
fn are_telling(numbers: &[&str], names: &[String]) -> bool {
    let distinct: BTreeSet<_> = names.iter().collect();
    let mut rows = numbers.iter().zip(names);
    distinct.len() == names.len()
        && rows.any(|(digits, name)| !name.ends_with(digits.trim_start_matches('-')))
}
