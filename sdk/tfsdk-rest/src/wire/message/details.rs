//! Finds further reasons beside the message of an error response, by their content and not by their names.

use crate::value::secrets::MASK;
use tfsdk::value::json::Json;
use tfsdk_conventions::fold;

const MAX_REASONS: usize = 3;

const MAX_DEPTH: usize = 4;

/// A text of only these words fits any error.
const VAGUE: &str = "a an bad be been complete completed conflict could entity error errors exception fail failed \
    failure false forbidden found has http internal invalid not occured occurred operation please process \
    processed processing request server something sorry status the there try again later unable unauthorized \
    unexpected unknown unprocessable validation was went while wrong your";

/// Members that repeat the request, which may have secrets that the provider does not know as such.
const ECHOES: &str = "args arguments body headers input parameters params payload query rejectedvalue request value values";

pub(crate) fn is_vague(text: &str) -> bool {
    let mut words = text.split(|sign: char| !sign.is_alphabetic());
    words.all(|word| word.is_empty() || has(VAGUE, &word.to_lowercase()))
}

fn has(list: &str, word: &str) -> bool {
    list.split_whitespace().any(|one| one == word)
}

/// The sentences in `body` that `message` lacks. If there are none and the message is vague, its error codes.
pub(super) fn further_reasons<'a>(message: &str, body: &'a Json) -> Vec<&'a str> {
    let mut texts = Vec::new();
    collect(body, 0, &mut texts);
    let mut found: Vec<&str> = Vec::new();
    let mut add = |fits: fn(&str) -> bool| {
        for text in texts.iter().copied().filter(|text| fits(text)) {
            let is_known = message.contains(text) || found.iter().any(|one| one.contains(text));
            if found.len() < MAX_REASONS && !is_known && !is_vague(text) {
                found.push(text);
            }
        }
        !found.is_empty()
    };
    if !add(is_sentence) && is_vague(message) {
        add(is_code);
    }
    found
}

fn collect<'a>(json: &'a Json, depth: usize, texts: &mut Vec<&'a str>) {
    match json {
        Json::String(text) if text != MASK => texts.push(text.trim()),
        _ if depth == MAX_DEPTH => {}
        Json::Array(all) => all.iter().for_each(|one| collect(one, depth + 1, texts)),
        Json::Object(members) => {
            for (name, member) in members {
                if !is_echo(name) {
                    collect(member, depth + 1, texts);
                }
            }
        }
        _ => {}
    }
}

/// Whether the member `name` repeats the request, or has a stack trace.
pub(super) fn is_echo(name: &str) -> bool {
    let name = fold(name);
    has(ECHOES, &name) || name.contains("stack") || name.contains("trace")
}

/// Unlike a date, a request line or a key, it is mostly words. Some scripts have no spaces.
pub(super) fn is_sentence(text: &str) -> bool {
    let is_word = |word: &&str| {
        let letters = word.trim_matches(|sign: char| !sign.is_alphanumeric());
        let is_letter = |sign: char| sign.is_alphabetic() || sign == '\'';
        !letters.is_empty() && letters.chars().all(is_letter)
    };
    let words = text.split_whitespace().filter(is_word).count();
    let is_unspaced = |sign: &char| sign.is_alphabetic() && *sign > '\u{0e00}';
    !text.starts_with("-----") && words >= 2 && words * 2 > text.split_whitespace().count()
        || text.chars().filter(is_unspaced).count() >= 4
}

/// Such as `GroupNotEmpty` or `quota_exceeded`.
fn is_code(text: &str) -> bool {
    (3..=64).contains(&text.len())
        && (text.chars()).all(|sign| sign.is_ascii_alphabetic() || "_-.".contains(sign))
}
