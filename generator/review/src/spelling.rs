//! Spells names, values and lists for rows. A name or a value may come from the document.

use gen_model::model::Literal;
use serde_json::Value as Json;

/// `text` as it is if it is one plain word or path, and otherwise in quotes, so that it cannot pass for words of `gen`.
pub fn word(text: &str) -> String {
    let is_plain = |letter: char| letter.is_alphanumeric() || "_-./{}:+*@$#=[]~".contains(letter);
    if !text.is_empty() && text.chars().all(is_plain) {
        text.to_owned()
    } else {
        quoted(text)
    }
}

pub fn quoted(text: &str) -> String {
    Json::from(text).to_string()
}

/// `POST /pets`
pub fn call(method: &str, path: &str) -> String {
    format!("{method} {}", word(path))
}

pub fn literal(value: &Literal) -> String {
    match value {
        Literal::String(text) => quoted(text),
        Literal::Number(text) | Literal::Json(text) => text.clone(),
        Literal::Boolean(value) => value.to_string(),
    }
}

pub fn words<T: AsRef<str>>(all: impl IntoIterator<Item = T>) -> String {
    first_words(all, usize::MAX)
}

/// At most `most` of them, and how many more there are.
pub fn first_words<T: AsRef<str>>(all: impl IntoIterator<Item = T>, most: usize) -> String {
    let mut all = all.into_iter();
    let shown = all.by_ref().take(most).map(|text| word(text.as_ref()));
    let shown = Vec::from_iter(shown).join(", ");
    match all.count() {
        0 => shown,
        more => format!("{shown} and {more} more"),
    }
}

/// `a, b or c`
pub fn series<T: AsRef<str>>(all: &[T], conjunction: &str) -> String {
    match all {
        [first @ .., last] if !first.is_empty() => {
            format!("{} {conjunction} {}", words(first), word(last.as_ref()))
        }
        _ => words(all),
    }
}

/// `1 question`, `2 questions`.
pub fn count(number: usize, noun: &str) -> String {
    match number {
        1 => format!("1 {noun}"),
        _ => format!("{number} {noun}s"),
    }
}

/// A unit variant of the model, as `model.yaml` spells it.
pub fn name_of(value: &impl serde::Serialize) -> String {
    match serde_json::json!(value) {
        Json::String(name) => name,
        other => other.to_string(),
    }
}
