//! Hides configured values in the text that a diagnostic quotes from a server. Terraform does not tell a provider which
//! values users have marked as sensitive, so each is replaced by its place:
//!
//! ```text
//! "kq83vz51" is too long    ->    "(value of `lines[2].text`)" is too long
//! ```
//!
//! Ids, members of an enum and very short values stay, or messages would be useless.

use super::{MASK, Secrets, Shown, is_sensitive};
use crate::declaration::{Attribute, Kind};
use crate::value::equality::json_text;
use crate::value::{embedded, enum_members, member, plan_order};
use std::collections::BTreeMap;
use std::ops::Range;
use std::sync::Arc;
use tfsdk::{AttributePath, Step, Value};
use tfsdk_conventions::collections::OrderBy;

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

/// The places of each configured text, which is in lower case.
type Texts = BTreeMap<String, Vec<AttributePath>>;

#[derive(Clone, Default)]
pub(crate) struct Configured(Arc<Texts>);

impl Configured {
    /// The values of the arguments in `objects`, except those of the attributes in `ids`. Only the first value of an
    /// attribute gives exact places, since the others may have other indexes.
    pub(crate) fn of(attributes: &'static [Attribute], objects: &[&Value], ids: &[&str]) -> Self {
        let mut collector = Collector::default();
        for attribute in attributes.iter().filter(|one| !ids.contains(&one.name)) {
            collector.path = AttributePath::root().attribute(attribute.name);
            let mut collected = &Value::Null;
            let objects = objects.iter().filter(|object| !object.is_null());
            for (version, object) in objects.enumerate() {
                let value = member(object, attribute.name);
                collector.is_exact = version == 0;
                collector.add_news(attribute, value, collected);
                collected = value;
            }
        }
        let mut texts = collector.texts;
        texts.retain(|text, _| !is_id_or_name(attributes, objects, ids, text));
        Self(Arc::new(texts))
    }

    /// Names a value that is in several places by the one in `near`, or else by the first.
    fn hide(&self, text: &str, near: &AttributePath, counts: impl Fn(&str) -> bool) -> String {
        let (mut hidden, mut copied) = (String::new(), 0);
        for (range, places) in self.quoted(text, counts) {
            let place = places.iter().find(|place| place.starts_with(near));
            hidden += &text[copied..range.start];
            hidden += &format!("(value of `{}`)", place.or(places.first()).unwrap_or(near));
            copied = range.end;
        }
        hidden + &text[copied..]
    }

    /// The parts of `text` that quote values, in order, each with the value's places. Parts that overlap become one.
    fn quoted(
        &self,
        text: &str,
        counts: impl Fn(&str) -> bool,
    ) -> Vec<(Range<usize>, &[AttributePath])> {
        let lower = text.to_ascii_lowercase();
        let mut all: Vec<(Range<usize>, &[AttributePath])> = Vec::new();
        for (value, places) in self.0.iter().filter(|(value, _)| counts(value)) {
            all.extend(
                occurrences(&lower, value)
                    .into_iter()
                    .map(|range| (range, places.as_slice())),
            );
        }
        // The longest first, since a value may start with another.
        all.order_by_key(|(range, _)| (range.start, std::cmp::Reverse(range.end)));
        let mut merged: Vec<(Range<usize>, &[AttributePath])> = Vec::new();
        for (range, places) in all {
            match merged.last_mut() {
                Some((last, _)) if range.start < last.end => last.end = last.end.max(range.end),
                _ => merged.push((range, places)),
            }
        }
        merged
    }
}

impl Secrets {
    pub(crate) fn set_configured(&mut self, configured: Configured) {
        self.configured = configured;
    }

    /// `text` without the configured values.
    pub(crate) fn without_configured(&self, text: Shown) -> Shown {
        self.without_configured_near(text, &AttributePath::root())
    }

    /// The same for a text about the argument `near`.
    pub(crate) fn without_configured_near(&self, text: Shown, near: &AttributePath) -> Shown {
        Shown(self.configured.hide(text.as_str(), near, |_| true))
    }

    /// The place of the value that `text` quotes from `outer`. `None` if there are none or several.
    pub(crate) fn only_quoted_place(
        &self,
        text: &str,
        outer: &AttributePath,
    ) -> Option<AttributePath> {
        let text = self.shown(text, LONGEST);
        let quoted = self.configured.quoted(text.as_str(), |_| true);
        let mut places = quoted
            .into_iter()
            .flat_map(|(_, places)| places)
            .filter(|place| place.starts_with(outer));
        let first = places.next()?;
        places.all(|place| place == first).then(|| first.clone())
    }

    /// `text` without those that may be tokens. This is for a path or the key of an element, whose other values are ids.
    pub(crate) fn without_configured_tokens(&self, text: &str) -> String {
        let is_of_word = |sign: char| sign.is_ascii_alphanumeric() || sign == '_';
        let is_token = |value: &str| value.len() >= SHORTEST_TOKEN && value.chars().all(is_of_word);
        self.configured.hide(text, &AttributePath::root(), is_token)
    }
}

fn is_id_or_name(attributes: &[Attribute], objects: &[&Value], ids: &[&str], text: &str) -> bool {
    let has_id = |object: &&Value| {
        let mut values = ids.iter().map(|id| crate::value::at(object, id));
        values.any(|value| value.as_str() == Some(text))
    };
    attributes.iter().any(|one| one.name == text) || objects.iter().any(has_id)
}

#[derive(Default)]
struct Collector {
    texts: Texts,
    path: AttributePath,
    /// Whether `path` follows the walk. It stops at a sensitive attribute, whose keys are secret.
    is_exact: bool,
    is_sensitive: bool,
}

impl Collector {
    /// Skips what `collected` has too: the configuration, the plan and the state of a long list differ in few elements.
    fn add_news(&mut self, attribute: &Attribute, value: &Value, collected: &Value) {
        match (value, collected) {
            (Value::List(own), Value::List(known)) => {
                let news = own
                    .iter()
                    .enumerate()
                    .filter(|(index, element)| known.get(*index) != Some(element));
                let news = Value::List(news.map(|(_, element)| element.clone()).collect());
                self.add_attribute(attribute, &news);
            }
            _ if value == collected => {}
            _ => self.add_attribute(attribute, value),
        }
    }

    fn add_attribute(&mut self, attribute: &Attribute, value: &Value) {
        if !attribute.is_argument() || !enum_members(attribute).is_empty() {
            return;
        }
        let outer = (self.is_exact, self.is_sensitive);
        self.is_sensitive |= is_sensitive(attribute);
        self.is_exact &= !self.is_sensitive;
        self.add_value(&attribute.kind, value);
        (self.is_exact, self.is_sensitive) = outer;
    }

    fn add_value(&mut self, kind: &Kind, value: &Value) {
        let inner = kind.element().unwrap_or(kind);
        match (kind, value.undynamic()) {
            (_, Value::Null) => {}
            (Kind::Object(members), object) => {
                for attribute in *members {
                    let step = Step::Attribute(attribute.name.to_owned());
                    self.below(step, |this| {
                        this.add_attribute(attribute, member(object, attribute.name))
                    });
                }
            }
            (_, Value::Map(entries) | Value::Object(entries)) => {
                for (key, entry) in entries {
                    self.add_key(key);
                    self.below(Step::Key(key.clone()), |this| this.add_value(inner, entry));
                }
            }
            (_, Value::String(text)) => self.add_parts(text),
            (_, Value::Number(number)) => self.add(&number.to_string()),
            (_, collection) => {
                for (index, element) in (0..).zip(plan_order(collection)) {
                    self.below(Step::Index(index), |this| this.add_value(inner, element));
                }
            }
        }
    }

    fn below(&mut self, step: Step, add: impl FnOnce(&mut Self)) {
        if !self.is_exact {
            return add(self);
        }
        self.path.push(step);
        add(self);
        self.path.pop();
    }

    /// A server may quote one string of a JSON document, or one line of a file.
    fn add_parts(&mut self, text: &str) {
        const MOST_LINES: usize = 200;
        match json_text::parse_document(text) {
            Some(document) => embedded::walk("", &document, &mut |key, part| {
                self.add_key(key);
                self.add(part.as_str().unwrap_or_default());
            }),
            None => (text.lines().take(MOST_LINES)).for_each(|line| self.add(line)),
        }
    }

    fn add_key(&mut self, key: &str) {
        if self.is_sensitive {
            self.add(key);
        }
    }

    /// Messages have each run of white space as one space.
    fn add(&mut self, text: &str) {
        let end = text
            .char_indices()
            .nth(LONGEST)
            .map_or(text.len(), |(end, _)| end);
        let mut text = Vec::from_iter(text[..end].split_whitespace()).join(" ");
        if text.len() < SHORTEST || MASK.contains(&text) || text == "value" {
            return;
        }
        text.make_ascii_lowercase();
        let places = self.texts.entry(text).or_default();
        if self.is_exact || places.is_empty() {
            places.push(self.path.clone());
        }
    }
}

/// Where `text` has `value`, also percent-encoded. Both are in lower case.
fn occurrences(text: &str, value: &str) -> Vec<Range<usize>> {
    let encoded = percent_encoding::utf8_percent_encode(value, super::UNRESERVED).to_string();
    let mut found = occurrences_as_spelled(text, value);
    if encoded != value {
        found.extend(occurrences_as_spelled(text, &encoded.to_ascii_lowercase()));
    }
    found
}

fn occurrences_as_spelled(text: &str, value: &str) -> Vec<Range<usize>> {
    let start: String = value.chars().take(SHORTEST_START).collect();
    let mut found = Vec::new();
    for (at, _) in text.match_indices(&start) {
        let pairs = text[at..].chars().zip(value.chars());
        let common = pairs.take_while(|(found, wanted)| found == wanted);
        let end = at + common.map(|(sign, _)| sign.len_utf8()).sum::<usize>();
        let is_of_word = |sign: char| sign.is_alphanumeric() || matches!(sign, '_' | '`');
        let is_in_word = text[..at].ends_with(is_of_word) || text[end..].starts_with(is_of_word);
        let is_quoted = text[..at].ends_with('`') && text[end..].starts_with('`');
        if value.len() >= SHORTEST_PART || is_quoted || !is_in_word {
            found.push(at..end);
        }
    }
    found
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::declaration::string;
    use proptest::prelude::*;

    static ATTRIBUTES: [Attribute; 2] = [string("name").required(), string("text").optional()];

    fn hidden(text: &str, message: &str) -> String {
        let object = Value::object([("name", "north".into()), ("text", text.into())]);
        Configured::of(&ATTRIBUTES, &[&object], &["name"]).hide(
            message,
            &AttributePath::root(),
            |_| true,
        )
    }

    #[test]
    fn an_echo_is_replaced_by_its_place() {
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
        let message = Configured::of(&LISTED, &versions, &[]).hide(
            "north east west south",
            &AttributePath::root(),
            |_| true,
        );
        assert_eq!(
            message,
            "(value of `tags[0]`) (value of `tags[1]`) (value of `tags`) (value of `tags`)"
        );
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
