//! Collects the secret values of a request, and masks them in messages.

mod configured;
pub(crate) mod derived;
mod escapes;
mod learned;
pub(crate) mod mask;
mod matcher;

pub(crate) use configured::Configured;
pub(crate) use learned::Learned;
pub(crate) use matcher::Ending;

use super::plain_text::one_line;
use crate::declaration::{Attribute, Kind};
use crate::value::{elements, enum_members, member};
use base64::Engine;
use base64::prelude::{
    BASE64_STANDARD, BASE64_STANDARD_NO_PAD, BASE64_URL_SAFE, BASE64_URL_SAFE_NO_PAD,
};
use matcher::Matcher;
use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, utf8_percent_encode};
use std::collections::BTreeSet;
use std::fmt;
use tfsdk::Value;
use tfsdk::value::Walk;
use tfsdk::value::json::Json;
use tfsdk_conventions::secret;

/// The text that replaces a secret.
pub(crate) const MASK: &str = "(sensitive)";

/// How much more of a text is searched than is shown, since markup and whitespace are dropped.
pub(crate) const SPACE: usize = 64 << 10;

/// A word of this length in a credential is taken for a key, and not for a name.
pub(crate) const SHORTEST_KEY: usize = 12;

/// The characters to percent-encode: all but the unreserved ones of RFC 3986.
pub(crate) const UNRESERVED: &AsciiSet = &NON_ALPHANUMERIC
    .remove(b'-')
    .remove(b'.')
    .remove(b'_')
    .remove(b'~');

#[derive(Clone, Default)]
pub(crate) struct Secrets {
    texts: BTreeSet<String>,
    /// Shared sets that grow later, such as tokens.
    learned: Vec<Learned>,
    /// The declared attributes, by which secrets in responses are recognised.
    attributes: Vec<&'static [Attribute]>,
    /// The other values, which only diagnostics hide.
    configured: Configured,
}

impl Secrets {
    /// An empty set that recognises secrets in responses by these attributes.
    pub(crate) fn of(attributes: &'static [Attribute]) -> Self {
        let mut secrets = Self::default();
        secrets.attributes.push(attributes);
        secrets
    }

    pub(crate) fn add_attributes(&mut self, attributes: &'static [Attribute]) {
        self.attributes.push(attributes);
    }

    pub(crate) fn attributes(&self) -> &[&'static [Attribute]] {
        &self.attributes
    }

    /// Each secret as it is, URL-encoded and JSON-escaped, for the process-wide log to mask.
    pub(crate) fn spellings(&self) -> impl Iterator<Item = String> {
        self.all().into_iter().flat_map(|text| {
            let encoded = utf8_percent_encode(&text, UNRESERVED).to_string();
            let json = Json::from(text.as_str()).to_string();
            let json = json.trim_matches('"').to_owned();
            [text, encoded.replace("%20", "+"), encoded, json]
        })
    }

    /// Masks `secret` from now on: as it is, in base64, and line by line.
    pub(crate) fn add(&mut self, secret: &str) {
        add_spellings(secret, &mut self.texts);
    }

    /// Also masks all present and future secrets of `learned`.
    pub(crate) fn learn(&mut self, learned: &Learned) {
        if !self.learned.iter().any(|known| known.is(learned)) {
            self.learned.push(learned.clone());
        }
    }

    fn all(&self) -> BTreeSet<String> {
        let learned = self.learned.iter().flat_map(Learned::texts);
        self.texts.iter().cloned().chain(learned).collect()
    }

    /// Adds the strings, numbers and map keys in the attributes of `value` that are secret, at any depth.
    pub(crate) fn add_inside(
        &mut self,
        kind: &Kind,
        value: &Value,
        is_secret: fn(&Attribute) -> bool,
    ) {
        if let Kind::Object(attributes) = kind {
            for attribute in *attributes {
                let value = member(value, attribute.name);
                match is_secret(attribute) {
                    true => self.add_all(value),
                    false => self.add_inside(&attribute.kind, value, is_secret),
                }
            }
        } else if let Some(element) = kind.element() {
            let entries = value.as_map().into_iter().flat_map(|all| all.values());
            for one in entries.chain(elements(value)) {
                self.add_inside(element, one, is_secret);
            }
        }
    }

    /// Adds the secrets of this set to `learned`.
    pub(crate) fn teach(&self, learned: &Learned) {
        self.texts.iter().for_each(|text| learned.add(text));
    }

    fn add_all(&mut self, value: &Value) {
        value.walk(&mut |_, value| {
            match value {
                Value::String(text) => self.add(text),
                Value::Number(number) => self.add(&number.to_string()),
                Value::Map(entries) => entries.keys().for_each(|key| self.add(key)),
                _ => {}
            }
            Walk::Into
        });
    }

    pub(crate) fn extend(&mut self, other: &Secrets) {
        self.texts.extend(other.texts.iter().cloned());
        for learned in &other.learned {
            self.learn(learned);
        }
    }

    /// `text` without any secret, however it is spelled there.
    pub(crate) fn mask(&self, text: &str) -> String {
        self.mask_all(text, Ending::Whole)
    }

    /// One line of at most `limit` characters, masked before it is cut and again after whitespace is collapsed.
    pub(crate) fn shown(&self, text: &str, limit: usize) -> Shown {
        self.shown_until(text, Ending::Whole, limit)
    }

    /// Like `shown`, for text that may be truncated.
    pub(crate) fn shown_until(&self, text: &str, ending: Ending, limit: usize) -> Shown {
        let masked = self.mask_start(text, ending, limit.saturating_add(SPACE));
        let line = one_line(&masked, usize::MAX);
        let most = limit.saturating_add(2).saturating_mul(4);
        let masked = self.mask_start(&line, Ending::Whole, most);
        Shown(one_line(&masked, limit))
    }

    /// `value` masked and shortened, for messages.
    pub(crate) fn shown_value(&self, value: &Value, limit: usize) -> Shown {
        self.shown(&self.masked_value(value).describe(), limit)
    }

    fn masked_value(&self, value: &Value) -> Value {
        let named = |(name, value): (&String, &Value)| (self.mask(name), self.masked_value(value));
        match value {
            Value::String(text) => Value::string(self.mask(&mask::without_passwords(text, MASK))),
            Value::Number(number) if self.mask(&number.to_string()) != number.to_string() => {
                Value::string(MASK)
            }
            Value::List(elements) => Value::list(elements.iter().map(|e| self.masked_value(e))),
            Value::Set(elements) => Value::set(elements.iter().map(|e| self.masked_value(e))),
            Value::Map(members) => Value::map(members.iter().map(named)),
            Value::Object(members) => Value::object(members.iter().map(named)),
            single => single.clone(),
        }
    }

    pub(crate) fn mask_all(&self, text: &str, ending: Ending) -> String {
        self.mask_start(text, ending, usize::MAX)
    }

    /// The first `most` bytes or so of the masked text. It never ends inside a secret.
    pub(crate) fn mask_start(&self, text: &str, ending: Ending, most: usize) -> String {
        let all = self.all();
        if all.is_empty() && text.len() <= most {
            return text.to_owned();
        }
        let matcher = Matcher::new(&all);
        let mut masked = String::with_capacity(text.len().min(most));
        let mut rest = text;
        let mut before = None;
        while let Some(first) = rest.chars().next().filter(|_| masked.len() < most) {
            let length = match matcher.length_at(rest, before, ending) {
                Some(length) => {
                    masked.push_str(MASK);
                    length
                }
                None => {
                    masked.push(first);
                    first.len_utf8()
                }
            };
            before = rest[..length].chars().next_back();
            rest = &rest[length..];
        }
        masked
    }
}

/// Adds `secret` to `texts`: as it is, in base 64, and line by line.
fn add_spellings(secret: &str, texts: &mut BTreeSet<String>) {
    let secret = secret.trim();
    if secret.is_empty() || !texts.insert(secret.to_owned()) {
        return;
    }
    let engines = [&BASE64_STANDARD, &BASE64_STANDARD_NO_PAD];
    texts.extend(engines.iter().map(|engine| engine.encode(secret)));
    let engines = [&BASE64_URL_SAFE, &BASE64_URL_SAFE_NO_PAD];
    texts.extend(engines.iter().map(|engine| engine.encode(secret)));
    // A server quotes `Bearer KEY` or `Token token=KEY` without its scheme.
    if let Some((scheme, key)) = secret.split_once(' ')
        && scheme.chars().all(char::is_alphabetic)
        && !key.contains(char::is_whitespace)
    {
        let keys = [key, key.split_once('=').map_or(key, |(_, value)| value)];
        let keys = keys.into_iter().filter(|key| key.len() >= SHORTEST_KEY);
        texts.extend(keys.map(str::to_owned));
    }
    if secret.contains('\n') {
        let lines = secret.lines().map(str::trim);
        texts.extend(lines.filter(|line| line.len() >= 8).map(str::to_owned));
    }
}

/// Masked text on one line. Only [`Secrets`] can construct it, so a server's text cannot reach a message unmasked.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Shown(String);

impl Shown {
    pub(crate) fn as_str(&self) -> &str {
        &self.0
    }
}

impl fmt::Display for Shown {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}

impl fmt::Debug for Secrets {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("Secrets")
    }
}

/// Whether something inside a value of `kind` is sensitive.
pub(crate) fn holds_secrets(kind: &Kind) -> bool {
    kind.has(|one| one.sensitive)
}

pub(crate) fn is_sensitive(attribute: &Attribute) -> bool {
    attribute.sensitive || attribute.write_only
}

/// Whether the attribute is sensitive, or a likely secret.
pub(crate) fn may_be_secret(attribute: &Attribute) -> bool {
    let name = attribute.name;
    let is_text = matches!(
        attribute.kind.element().unwrap_or(&attribute.kind),
        Kind::String | Kind::Scalar(_) | Kind::Json | Kind::Dynamic
    );
    is_sensitive(attribute)
        || is_text
            && enum_members(attribute).is_empty()
            && (secret::is_likely(name) || secret::is_described(name, attribute.doc))
}
#[cfg(test)]
pub(crate) mod tests;
