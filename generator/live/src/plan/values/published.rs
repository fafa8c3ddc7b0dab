//! Turns a configuration that the server has accepted into the arguments of a page's example.
//!
//! | Configured | Published |
//! | --- | --- |
//! | `tf-acc-MARKER.example.com.`, `{sink}/hook` | `my-zone.example.com.`, `https://www.example.com/hook` |
//! | `{unique}.{acme_zone.name}` in the overrides | `example.{acme_zone.name}` |
//! | A keyword, an amount or an expression: `transit`, `60`, `86400s`, `0 3 * * *` | The same |
//! | A secret, an id, the result of a lookup, or what may be the name, host or mailbox of something on this server | Null, which the page shows as a reference or a variable |
//!
//! In doubt a value is withheld: a variable costs a reader little.

use super::{Sampler, UNIQUE, choices, meaning, overrides, placeholders};
use crate::{body, marks};
use gen_model::model::{Attribute, Kind, Literal};
use serde_json::Value as Json;
use std::net::IpAddr;

const EXAMPLE_URL: &str = "https://www.example.com";
/// The domains and networks that are reserved for documentation.
const RESERVED_DOMAINS: [&str; 3] = ["example.com", "example.org", "example.net"];
const RESERVED_NETWORKS: [&str; 4] = ["192.0.2.", "198.51.100.", "203.0.113.", "2001:db8:"];

const LONGEST_TEXT: usize = 200;
/// A longer word may be a token or a digest, and a longer run of digits an account's number.
const LONGEST_WORD: usize = 15;
const MOST_DIGITS: usize = 4;
/// So many letters beside a marker or a placeholder are an affix, such as `X-` or `www.`.
const LONGEST_AFFIX: usize = 3;

/// Whether a value under this name, or a part of it, is a secret of the run.
pub type IsSecret<'a> = &'a dyn Fn(&str, &Json) -> bool;

struct Publisher<'a> {
    sampler: Sampler<'a>,
    /// The name that an example gives an object of this type, such as `my-zone`.
    own_name: String,
    is_secret: IsSecret<'a>,
}

impl Sampler<'_> {
    /// The arguments of `config`, which has this marker, for the page of the type `short_name`.
    pub fn published(&self, config: &Json, short_name: &str, is_secret: IsSecret<'_>) -> Json {
        let publisher = Publisher {
            sampler: *self,
            own_name: format!("my-{}", short_name.replace('_', "-")),
            is_secret,
        };
        // The overrides still show which parts are placeholders.
        let mut config = config.clone();
        let given = overrides::nested(&self.test_plan.overrides["create"]);
        if given.is_object() {
            overrides::merge(&mut config, &given);
        }
        let arguments = config.as_object().into_iter().flatten();
        arguments
            .filter_map(|(name, value)| {
                let attribute = self.test_plan.attribute(name)?;
                Some((name, publisher.argument(name, attribute, value)))
            })
            .collect()
    }
}

impl Publisher<'_> {
    fn argument(&self, path: &str, attribute: &Attribute, value: &Json) -> Json {
        let test_plan = self.sampler.test_plan;
        let rule = test_plan.rules.get(path);
        let has_placeholder = body::texts(value).into_iter().any(refers_to_resource);
        let is_withheld = attribute.sensitive
            || attribute.write_only
            || rule.is_some_and(|rule| rule.lookup.is_some())
            || test_plan.is_optional_scope(path)
            || test_plan.is_reference(path) && !has_placeholder;
        if is_withheld {
            return Json::Null;
        }
        self.value(path, attribute, &attribute.kind, value)
            .unwrap_or_default()
    }

    /// A member of an object is withheld alone, but an element or an entry with its whole collection.
    fn value(&self, path: &str, attribute: &Attribute, kind: &Kind, value: &Json) -> Option<Json> {
        let name = path.rsplit('.').next().unwrap_or(path);
        match (kind, value) {
            (Kind::Object(members), Json::Object(entries)) => entries
                .iter()
                .filter(|(_, value)| !value.is_null())
                .map(|(name, value)| {
                    let path = format!("{path}.{name}");
                    Some((name, self.argument(&path, members.get(name)?, value)))
                })
                .collect(),
            (Kind::List(element) | Kind::Set(element), Json::Array(elements)) => elements
                .iter()
                .map(|value| self.value(path, attribute, element, value))
                .collect(),
            (Kind::Map(element), Json::Object(entries)) if !element.is_primitive() => entries
                .iter()
                .map(|(key, value)| {
                    Some((self.key(key)?, self.value(path, attribute, element, value)?))
                })
                .collect(),
            (Kind::Json, Json::String(text)) => {
                let published = self.untyped(name, &serde_json::from_str(text).ok()?)?;
                Some(published.to_string().into())
            }
            (_, Json::Array(_) | Json::Object(_)) => self.untyped(name, value),
            _ => self.scalar(path, attribute, value),
        }
    }

    /// Without a schema, the nearest key says what a value is.
    fn untyped(&self, name: &str, value: &Json) -> Option<Json> {
        match value {
            Json::Array(elements) => elements
                .iter()
                .map(|element| self.untyped(name, element))
                .collect(),
            Json::Object(entries) => entries
                .iter()
                .map(|(key, value)| {
                    let name = gen_model::naming::attribute(key).unwrap_or_default();
                    Some((self.key(key)?, self.untyped(&name, value)?))
                })
                .collect(),
            _ => self.scalar(name, &Attribute::default(), value),
        }
    }

    fn key(&self, key: &str) -> Option<String> {
        let key = self.without_marker(key);
        let is_public = !key.contains(['.', '@']) && self.is_harmless_text("", &key);
        is_public.then_some(key)
    }

    fn scalar(&self, path: &str, attribute: &Attribute, value: &Json) -> Option<Json> {
        let name = path.rsplit('.').next().unwrap_or(path);
        match value {
            _ if (self.is_secret)(name, value) => None,
            _ if choices(attribute).is_some() => Some(value.clone()),
            Json::String(text) => self.text(name, attribute, text).map(Json::from),
            Json::Number(_) => meaning::is_setting(name, attribute, value).then(|| value.clone()),
            _ => Some(value.clone()),
        }
    }

    fn text(&self, name: &str, attribute: &Attribute, text: &str) -> Option<String> {
        let published = self.without_marker(text);
        if is_documented(attribute, text) || is_duration(text) {
            return Some(published);
        }
        if !self.is_harmless_text(name, &published) {
            return None;
        }
        let rest = self.without_known_parts(&published);
        let letters = rest.chars().filter(|letter| letter.is_alphanumeric());
        let is_public = if rest != published {
            letters.count() <= LONGEST_AFFIX || published.starts_with(EXAMPLE_URL)
        } else {
            is_keyword_or_expression(name, attribute, text)
        };
        is_public.then_some(published)
    }

    /// The text with readable words in place of the parts that belong to this run.
    fn without_marker(&self, text: &str) -> String {
        let (marker, own_name) = (self.sampler.marker, &self.own_name);
        let replacements = [
            (
                format!("{}/{marker}", self.sampler.sink),
                format!("{EXAMPLE_URL}/"),
            ),
            (self.sampler.sink.to_owned(), EXAMPLE_URL.to_owned()),
            ("{sink}".to_owned(), EXAMPLE_URL.to_owned()),
            ("{unique_number}".to_owned(), "1".to_owned()),
            (format!("tf-acc-{marker}"), own_name.clone()),
            (format!("tfacc{marker}"), own_name.replace('-', "")),
            (
                format!("tf_acc_{marker}").to_uppercase(),
                own_name.replace('-', "_").to_uppercase(),
            ),
            (format!("{marker}.invalid"), "www.example.com".to_owned()),
            (format!("{marker}@"), "someone@".to_owned()),
            (marker.to_owned(), "example".to_owned()),
            (marker.to_uppercase(), "EXAMPLE".to_owned()),
            (UNIQUE.to_owned(), "example".to_owned()),
        ];
        replacements
            .iter()
            .fold(text.to_owned(), |text, (own, readable)| {
                text.replace(own, readable)
            })
    }

    /// What is left of a published text without its placeholders, reserved addresses and made-up names.
    fn without_known_parts(&self, published: &str) -> String {
        let braced = placeholders(published)
            .filter(|inside| self.sampler.test_plan.is_placeholder(inside))
            .map(|inside| format!("{{{inside}}}"));
        let addresses = words(published)
            .filter(|word| is_reserved(word))
            .map(str::to_owned);
        let names = [
            self.own_name.clone(),
            self.own_name.replace('-', ""),
            self.own_name.replace('-', "_").to_uppercase(),
            "example".to_owned(),
            "EXAMPLE".to_owned(),
        ];
        braced
            .chain(addresses)
            .chain(names)
            .fold(published.to_owned(), |rest, known| rest.replace(&known, ""))
    }

    /// Whether no part of it looks like a secret, an address outside the reserved ones, or a value of this run.
    fn is_harmless_text(&self, name: &str, text: &str) -> bool {
        let is_address = |word: &str| {
            let host = word.split('/').next().unwrap_or(word);
            word.contains("://") || word.contains('@') || host.parse::<IpAddr>().is_ok()
        };
        let rest = self.without_known_parts(text);
        let has_run_of = |is_part: fn(char) -> bool, longest: usize| {
            let mut runs = rest.split(|letter: char| !is_part(letter));
            runs.any(|run| run.len() > longest)
        };
        text.len() <= LONGEST_TEXT
            && !(self.is_secret)(name, &text.into())
            && !marks::is_mark(text, self.sampler.marker)
            && !words(text).any(|word| is_address(word) && !is_reserved(word))
            && !has_run_of(char::is_alphanumeric, LONGEST_WORD)
            && !has_run_of(char::is_numeric, MOST_DIGITS)
    }
}

impl crate::plan::TestPlan {
    /// Whether `{inside}` in the overrides stands for an attribute of a resource type, and not of a form.
    fn is_placeholder(&self, inside: &str) -> bool {
        let reference = self.references.get(&format!("{{{inside}}}"));
        let prefix = self.type_name.split_inclusive('_').next();
        reference.is_some() && prefix.is_some_and(|prefix| inside.starts_with(prefix))
    }
}

fn refers_to_resource(text: &str) -> bool {
    placeholders(text).any(|inside| inside.contains('.'))
}

fn words(text: &str) -> impl Iterator<Item = &str> {
    text.split(|letter: char| letter.is_whitespace() || "\"',;=()[]<>".contains(letter))
}

fn is_reserved(word: &str) -> bool {
    let address = word.split_once("://").map_or(word, |(_, rest)| rest);
    let host = address.split('/').next().unwrap_or(address);
    let host = host.trim_end_matches('.');
    let is_below = |domain: &&str| {
        let start = host.strip_suffix(*domain);
        start.is_some_and(|start| start.is_empty() || start.ends_with(['.', '@']))
    };
    // A path or a user's password may still be private.
    let is_bare = address.len() <= host.len() + 1 && !host.contains(':');
    RESERVED_DOMAINS.iter().any(is_below) && (is_bare || word.starts_with(EXAMPLE_URL))
        || RESERVED_NETWORKS
            .iter()
            .any(|start| word.starts_with(start))
}

/// Whether the page shows the text anyway: as the argument's example or default, or as a word of its description.
fn is_documented(attribute: &Attribute, text: &str) -> bool {
    let literal = Some(Literal::String(text.to_owned()));
    let mut described = attribute
        .description
        .split(|letter: char| !letter.is_alphanumeric() && !"-_".contains(letter));
    attribute.example == literal
        || attribute.default == literal
        || described.any(|word| word == text)
}

/// A number with a unit of time, which may have more digits than other public strings.
fn is_duration(text: &str) -> bool {
    let number = text.trim_end_matches(char::is_alphabetic);
    let unit = &text[number.len()..];
    number.parse::<u32>().is_ok() && ["ms", "s", "m", "h", "d"].contains(&unit)
}

fn is_keyword_or_expression(name: &str, attribute: &Attribute, text: &str) -> bool {
    let is_letter = text.len() == 1 && text.starts_with(char::is_alphabetic);
    // In an expression, a word with a dot may be a host.
    let has_host = text.contains(' ')
        && words(text)
            .any(|word| word.trim_matches('.').contains('.') && word.contains(char::is_alphabetic));
    !meaning::may_address(name, attribute)
        && !refers_to_resource(text)
        && !has_host
        && (is_letter || !meaning::text_may_identify(name, attribute, text))
}
