//! Masks secrets in log entries, by value, by field name and by pattern, and omits unwanted entries.

use std::cmp::Reverse;
use std::collections::BTreeSet;
use std::sync::{PoisonError, RwLock, RwLockReadGuard};

use regress::Regex;
use serde_json::{Map, Value};

pub(super) const MASK: &str = "***";

/// A shorter secret is not masked inside a longer word: that would garble the text, and the gaps in
/// known words would spell the secret.
const SHORT: usize = 4;

/// The masking and omission rules, shared by all clones of a logger.
#[derive(Default)]
pub(super) struct Masks(RwLock<Rules>);

#[derive(Default)]
struct Rules {
    /// Longest first, so that no rest of a secret remains when another one is part of it.
    secrets: BTreeSet<(Reverse<usize>, String)>,
    /// In lower case.
    fields: BTreeSet<String>,
    patterns: Vec<Regex>,
    omitted_messages: Vec<Regex>,
    /// In lower case.
    omitted_fields: BTreeSet<String>,
}

impl Masks {
    /// Masks the secret and its JSON-escaped form.
    pub(super) fn add_secret(&self, secret: &str) {
        if secret.is_empty() {
            return;
        }
        let escaped = Value::from(secret).to_string();
        let escaped = escaped[1..escaped.len() - 1].to_owned();
        self.change(|rules| {
            rules
                .secrets
                .insert((Reverse(secret.len()), secret.to_owned()));
            rules.secrets.insert((Reverse(escaped.len()), escaped));
        });
    }

    pub(super) fn add_field(&self, name: &str) {
        self.change(|rules| rules.fields.insert(name.to_lowercase()));
    }

    pub(super) fn add_pattern(&self, pattern: Regex) {
        self.change(|rules| rules.patterns.push(pattern));
    }

    pub(super) fn omit_messages(&self, pattern: Regex) {
        self.change(|rules| rules.omitted_messages.push(pattern));
    }

    pub(super) fn omit_field(&self, name: &str) {
        self.change(|rules| rules.omitted_fields.insert(name.to_lowercase()));
    }

    /// Whether to omit an entry, judged by its unmasked message.
    pub(super) fn omits(&self, message: &str, fields: &Map<String, Value>) -> bool {
        let rules = self.rules();
        let by_message = |pattern: &Regex| pattern.find(message).is_some();
        rules.omitted_messages.iter().any(by_message)
            || (!rules.omitted_fields.is_empty()
                && fields
                    .keys()
                    .any(|key| rules.omitted_fields.contains(&key.to_lowercase())))
    }

    pub(super) fn masked(&self, text: &str) -> String {
        self.rules().masked(text)
    }

    pub(super) fn masked_fields(&self, fields: Map<String, Value>) -> Map<String, Value> {
        self.rules().masked_fields(fields)
    }

    fn rules(&self) -> RwLockReadGuard<'_, Rules> {
        self.0.read().unwrap_or_else(PoisonError::into_inner)
    }

    fn change<T>(&self, change: impl FnOnce(&mut Rules) -> T) {
        change(&mut self.0.write().unwrap_or_else(PoisonError::into_inner));
    }
}

impl Rules {
    fn masked(&self, text: &str) -> String {
        let mut text = text.to_owned();
        for (_, secret) in &self.secrets {
            if text.contains(secret.as_str()) {
                text = mask_secret(secret, &text);
            }
        }
        for pattern in &self.patterns {
            text = mask_matches(pattern, text);
        }
        text
    }

    /// Masks a value, its parts and its keys. A number that shows a secret becomes text.
    fn mask(&self, value: &mut Value) {
        match value {
            Value::Null | Value::Bool(_) => {}
            Value::Number(number) => {
                let text = number.to_string();
                let masked = self.masked(&text);
                if masked != text {
                    *value = masked.into();
                }
            }
            Value::String(text) => *text = self.masked(text),
            Value::Array(items) => items.iter_mut().for_each(|item| self.mask(item)),
            Value::Object(fields) => *fields = self.masked_fields(std::mem::take(fields)),
        }
    }

    fn masked_fields(&self, fields: Map<String, Value>) -> Map<String, Value> {
        let masked = fields.into_iter().map(|(key, mut value)| {
            if !self.fields.is_empty() && self.fields.contains(&key.to_lowercase()) {
                value = MASK.into();
            } else {
                self.mask(&mut value);
            }
            (self.masked(&key), value)
        });
        masked.collect()
    }
}

fn mask_secret(secret: &str, text: &str) -> String {
    let is_word = |letter: char| letter.is_ascii_alphanumeric();
    if secret.len() >= SHORT || !secret.chars().all(is_word) {
        return text.replace(secret, MASK);
    }
    let mut masked = String::with_capacity(text.len());
    let mut copied = 0;
    for (start, _) in text.char_indices() {
        let (before, rest) = text.split_at(start);
        let ends_word = rest
            .strip_prefix(secret)
            .is_some_and(|after| !after.starts_with(is_word));
        if ends_word && (!before.ends_with(is_word) || ends_with_escape(before)) {
            masked.push_str(&text[copied..start]);
            masked.push_str(MASK);
            copied = start + secret.len();
        }
    }
    masked + &text[copied..]
}

/// `\n`, `%20` and `\u0020` end in a letter or digit, but separate words.
fn ends_with_escape(text: &str) -> bool {
    matches!(
        text.as_bytes(),
        [.., b'\\', _] | [.., b'%', _, _] | [.., b'\\', b'u', _, _, _, _]
    )
}

fn mask_matches(pattern: &Regex, text: String) -> String {
    let mut masked = String::new();
    let mut end = 0;
    for found in pattern
        .find_iter(&text)
        .filter(|found| !found.range().is_empty())
    {
        masked.push_str(&text[end..found.start()]);
        masked.push_str(MASK);
        end = found.end();
    }
    if end == 0 {
        return text;
    }
    masked.push_str(&text[end..]);
    masked
}
