//! Hides configured values in the text that a diagnostic quotes from a server. Terraform does not tell a provider which
//! values users have marked as sensitive, so each is replaced by the name of its attribute:
//!
//! ```text
//! "kq83vz51" is too long    ->    "(value of `text`)" is too long
//! ```
//!
//! Ids, members of an enum and very short values stay, or messages would be useless.

use super::{MASK, Secrets, Shown};
use crate::declaration::{Attribute, Kind};
use crate::value::equality::json_text;
use crate::value::{elements, embedded, enum_members, member};
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use tfsdk::Value;

/// A shorter value occurs in any text by chance.
const SHORTEST: usize = 4;

/// A shorter value is hidden only as a whole word.
const SHORTEST_PART: usize = 8;

/// A server may quote only the start of a value. This much of it is recognised.
const SHORTEST_START: usize = 12;

/// No message quotes more of one value.
const LONGEST: usize = 1000;

/// The length from which a single word is no name, and may be a token.
const SHORTEST_TOKEN: usize = 16;

/// The configured texts, by their top-level attribute.
#[derive(Clone, Default)]
pub(crate) struct Configured(Arc<BTreeMap<&'static str, BTreeSet<String>>>);

impl Configured {
    /// The values of the arguments in `objects`, except those of the attributes in `ids`.
    pub(crate) fn of(attributes: &'static [Attribute], objects: &[&Value], ids: &[&str]) -> Self {
        let mut all = BTreeMap::new();
        for attribute in attributes.iter().filter(|one| !ids.contains(&one.name)) {
            let mut texts = BTreeSet::new();
            let mut collected = &Value::Null;
            for value in objects.iter().map(|object| member(object, attribute.name)) {
                collect_news(attribute, value, collected, &mut texts);
                collected = value;
            }
            texts.retain(|text| !is_id_or_name(attributes, objects, ids, text));
            if !texts.is_empty() {
                all.insert(attribute.name, texts);
            }
        }
        Self(Arc::new(all))
    }

    fn hide(&self, text: &str, counts: impl Fn(&str) -> bool) -> String {
        let mut text = text.to_owned();
        for (name, values) in self.0.iter() {
            let label = format!("(value of `{name}`)");
            // The longest first, since a value may contain another.
            let mut values = Vec::from_iter(values.iter().filter(|value| counts(value)));
            values.sort_by_key(|value| std::cmp::Reverse(value.len()));
            for value in values {
                text = replace(&text, value, &label);
            }
        }
        text
    }
}

impl Secrets {
    pub(crate) fn set_configured(&mut self, configured: Configured) {
        self.configured = configured;
    }

    /// `text` without the configured values.
    pub(crate) fn without_configured(&self, text: Shown) -> Shown {
        Shown(self.configured.hide(text.as_str(), |_| true))
    }

    /// `text` without those that may be tokens. This is for a path or the key of an element, whose other values are ids.
    pub(crate) fn without_configured_tokens(&self, text: &str) -> String {
        let is_of_word = |sign: char| sign.is_ascii_alphanumeric() || sign == '_';
        let is_token = |value: &str| value.len() >= SHORTEST_TOKEN && value.chars().all(is_of_word);
        self.configured.hide(text, is_token)
    }
}

fn is_id_or_name(attributes: &[Attribute], objects: &[&Value], ids: &[&str], text: &str) -> bool {
    let has_id = |object: &&Value| {
        let mut values = ids.iter().map(|id| crate::value::at(object, id));
        values.any(|value| value.as_str() == Some(text))
    };
    attributes.iter().any(|one| one.name == text) || objects.iter().any(has_id)
}

/// Skips what `collected` has too: the configuration, the plan and the state of a long list differ in few elements.
fn collect_news(
    attribute: &Attribute,
    value: &Value,
    collected: &Value,
    texts: &mut BTreeSet<String>,
) {
    match (value, collected) {
        (Value::List(own), Value::List(known)) => {
            let news = own
                .iter()
                .enumerate()
                .filter(|(index, one)| known.get(*index) != Some(one));
            let news = Value::List(news.map(|(_, one)| one.clone()).collect());
            collect_attribute(attribute, &news, texts);
        }
        _ if value == collected => {}
        _ => collect_attribute(attribute, value, texts),
    }
}

fn collect_attribute(attribute: &Attribute, value: &Value, texts: &mut BTreeSet<String>) {
    if attribute.is_argument() && enum_members(attribute).is_empty() {
        collect(&attribute.kind, value, texts);
    }
}

fn collect(kind: &Kind, value: &Value, texts: &mut BTreeSet<String>) {
    let inner = kind.element().unwrap_or(kind);
    match (kind, value.undynamic()) {
        (Kind::Object(members), object) => {
            for one in *members {
                collect_attribute(one, member(object, one.name), texts);
            }
        }
        (_, Value::Map(entries) | Value::Object(entries)) => {
            entries.values().for_each(|one| collect(inner, one, texts));
        }
        (_, Value::String(text)) => collect_text(text, texts),
        (_, Value::Number(number)) => add(&number.to_string(), texts),
        (_, list) => (elements(list).iter()).for_each(|one| collect(inner, one, texts)),
    }
}

/// A server may quote one string of a JSON document, or one line of a file.
fn collect_text(text: &str, texts: &mut BTreeSet<String>) {
    const MOST_LINES: usize = 200;
    match json_text::parse_document(text) {
        Some(document) => embedded::walk("", &document, &mut |_, part| {
            add(part.as_str().unwrap_or_default(), texts);
        }),
        None => (text.lines().take(MOST_LINES)).for_each(|line| add(line, texts)),
    }
}

/// Messages have each run of white space as one space.
fn add(text: &str, texts: &mut BTreeSet<String>) {
    let end = text
        .char_indices()
        .nth(LONGEST)
        .map_or(text.len(), |(end, _)| end);
    let mut text = Vec::from_iter(text[..end].split_whitespace()).join(" ");
    if text.len() >= SHORTEST && !MASK.contains(&text) && text != "value" {
        text.make_ascii_lowercase();
        texts.insert(text);
    }
}

/// Replaces `value`, which is in lower case, in any case and also percent-encoded.
fn replace(text: &str, value: &str, label: &str) -> String {
    let encoded = percent_encoding::utf8_percent_encode(value, super::UNRESERVED).to_string();
    let text = replace_spelling(text, value, label);
    match encoded == value {
        true => text,
        false => replace_spelling(&text, &encoded.to_ascii_lowercase(), label),
    }
}

fn replace_spelling(text: &str, value: &str, label: &str) -> String {
    let lower = text.to_ascii_lowercase();
    let start = String::from_iter(value.chars().take(SHORTEST_START));
    let (mut result, mut copied) = (String::new(), 0);
    for (at, _) in lower.match_indices(&start) {
        let pairs = lower[at..].chars().zip(value.chars());
        let common = pairs.take_while(|(found, wanted)| found == wanted);
        let end = at + common.map(|(sign, _)| sign.len_utf8()).sum::<usize>();
        let is_of_word = |sign: char| sign.is_alphanumeric() || matches!(sign, '_' | '`');
        let is_in_word = lower[..at].ends_with(is_of_word) || lower[end..].starts_with(is_of_word);
        let is_quoted = lower[..at].ends_with('`') && lower[end..].starts_with('`');
        if at >= copied && (value.len() >= SHORTEST_PART || is_quoted || !is_in_word) {
            result += &text[copied..at];
            result += label;
            copied = end;
        }
    }
    result + &text[copied..]
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::declaration::string;
    use proptest::prelude::*;

    static ATTRIBUTES: [Attribute; 2] = [string("name").required(), string("text").optional()];

    fn hidden(text: &str, message: &str) -> String {
        let object = Value::object([("name", "north".into()), ("text", text.into())]);
        Configured::of(&ATTRIBUTES, &[&object], &["name"]).hide(message, |_| true)
    }

    #[test]
    fn an_echo_is_replaced_by_the_name_of_its_attribute() {
        for (text, echo) in [
            ("hunter2", "HUNTER2"),
            ("kq83vz51mw07xr29hd64pb18tn", "kq83vz51mw07xr29"),
            ("a b/c d", "a%20b%2Fc%20d"),
            ("first\n  second line", "second line"),
            (r#"{"pass": "open sesame"}"#, "open sesame"),
        ] {
            let message = hidden(text, &format!("north: '{echo}' is invalid"));
            assert_eq!(message, "north: '(value of `text`)' is invalid");
        }
    }

    #[test]
    fn the_elements_of_every_version_of_a_list_are_hidden() {
        static LISTED: [Attribute; 1] =
            [crate::declaration::list("tags", &Kind::String).optional()];
        let tags = |all: &[&str]| {
            Value::object([(
                "tags",
                Value::List(all.iter().map(|&one| one.into()).collect()),
            )])
        };
        let versions = [
            &tags(&["north", "east"]),
            &tags(&["north", "west", "south"]),
        ];
        let message =
            Configured::of(&LISTED, &versions, &[]).hide("north east west south", |_| true);
        assert_eq!(message, ["(value of `tags`)"; 4].join(" "));
    }

    #[test]
    fn ids_short_values_and_parts_of_words_stay() {
        for text in ["north", "is", "valid", "name"] {
            let message = "the name north is invalid";
            assert_eq!(hidden(text, message), message);
        }
    }

    proptest! {
        #[test]
        fn no_long_value_survives(text in "[0-9äß€]{8,40}", around in "\\PC{0,9}") {
            let message = hidden(&text, &format!("{around} {text} {around}"));
            prop_assert!(!message.contains(&text), "{message}");
        }
    }
}
