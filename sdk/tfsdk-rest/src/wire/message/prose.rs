//! The words of a message that may name a property.
//!
//! | Message | Name |
//! | --- | --- |
//! | `Key: 'Request.Rules[0].Port' Error:Field validation for 'Port' failed` | `Rules[0].Port`, in quotes |
//! | `invalid field size` | `size`, after a word that introduces a name |
//! | `Validation failed: Display name can't be blank` | `Display name`, the subject of a clause |
//! | `a zone needs soa_edit` | `soa_edit`, which is no ordinary word |

use super::fields::steps;
use tfsdk_conventions::is_listed;

const INTRODUCTIONS: &str =
    "argument attribute field invalid key missing parameter property same this";

const VERBS: &str =
    "already are can can't cannot does doesn't has is isn't may must needs required should was";

/// What follows these lists valid values, which may be names too.
const ALTERNATIVES: &str = "allowed expected supported";

const MAX_SUBJECT_WORDS: usize = 3;

/// No message has the name further back.
const MAX_WORDS: usize = 200;

const MAX_NAMES: usize = 20;

/// The paths that `message` may name, in its order.
pub(crate) fn named_in(message: &str) -> Vec<Vec<String>> {
    let words: Vec<&str> = message
        .split_whitespace()
        .take(MAX_WORDS)
        .take_while(|word| !has(ALTERNATIVES, word) && !starts_data(word))
        .collect();
    let mut paths = Vec::new();
    for (position, word) in words.iter().enumerate() {
        let before = words[..position].last().copied();
        let starts_clause = before.is_none_or(|before| before.ends_with([':', ';', ',', '.']));
        let is_introduced = before.is_some_and(|before| has(INTRODUCTIONS, before));
        let is_label = starts_clause && word.ends_with(':');
        if is_introduced || is_label || is_marked(word) {
            let path = steps(bare(word));
            // Go starts with the name of the struct.
            let without_struct = path
                .get(1..)
                .filter(|rest| !rest.is_empty() && is_capitalised(&path[0]));
            let without_struct = without_struct.map(<[String]>::to_vec);
            paths.push(path);
            paths.extend(without_struct);
        }
        if starts_clause {
            paths.extend(subject(&words[position..]).map(|name| vec![name]));
        }
    }
    paths.truncate(MAX_NAMES);
    paths
}

/// As in `user does not exist [id: 0, name: ann]`, where `name` is that of another object.
fn starts_data(word: &str) -> bool {
    word.starts_with('[') && word.ends_with(':') && !word.contains(']')
}

/// The words of `clause` before its verb.
fn subject(clause: &[&str]) -> Option<String> {
    let start = usize::from(has("a an the", clause.first()?));
    let words = &clause[start..];
    let mut first = words.iter().take(MAX_SUBJECT_WORDS + 1);
    let verb = first.position(|word| has(VERBS, word))?;
    Some(words[..verb].join(" "))
}

/// Whether `word` is in quotes or brackets, or spelled as only identifiers are.
fn is_marked(word: &str) -> bool {
    let name = bare(word);
    let is_camel_case =
        name.contains(char::is_lowercase) && name.chars().skip(1).any(char::is_uppercase);
    word.trim_start_matches('(')
        .starts_with(['\'', '"', '`', '['])
        || name.contains(['_', '.', '[', '/'])
        || is_camel_case
}

fn is_capitalised(name: &str) -> bool {
    name.starts_with(char::is_uppercase)
}

/// `word` without the punctuation around it.
fn bare(word: &str) -> &str {
    word.trim_start_matches(|sign: char| !sign.is_alphanumeric() && sign != '/')
        .trim_end_matches(|sign: char| !sign.is_alphanumeric())
}

fn has(list: &str, word: &str) -> bool {
    !bare(word).is_empty() && is_listed(&bare(word).to_lowercase(), list)
}
