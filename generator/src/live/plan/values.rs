//! The first configuration of a test object: the smallest valid one, made unique and harmless.

use super::names::{self, random_letters};
use super::references::placeholders;
use super::{Recipe, candidates, is_argument};
use crate::live::body;
use crate::model::{Attribute, AttributeMap, Form, Kind, Literal, Presence, Validator};
use crate::view;
use serde_json::Value as Json;
use std::collections::BTreeMap;
use std::hash::{BuildHasher, RandomState};
use std::time::SystemTime;

/// In an override, stands for the object's unique name.
const UNIQUE: &str = "{unique}";

/// What the server's rejections have taught about a resource's values.
#[derive(Clone, Debug, Default)]
pub struct Adjustments {
    /// The index in [`names::STYLES`].
    pub style: usize,
    /// Optional arguments that the server asked for.
    pub added: Vec<String>,
    /// Values that the server listed as allowed, by argument.
    pub values: BTreeMap<String, Json>,
    /// Whether optional texts are left out of the create.
    pub is_bare: bool,
}

/// Makes the values of one object.
#[derive(Clone, Copy)]
pub struct Sampler<'a> {
    pub recipe: &'a Recipe,
    pub adjustments: &'a Adjustments,
    pub marker: &'a str,
    /// Where sample URLs point.
    pub sink: &'a str,
    /// The states of the objects that it may refer to, by type name.
    pub parents: &'a BTreeMap<String, Json>,
}

pub fn choices(attribute: &Attribute) -> Option<&[String]> {
    attribute.validators.iter().find_map(|check| match check {
        Validator::OneOf(values) => Some(&values[..]),
        _ => None,
    })
}

pub fn fits(attribute: &Attribute, text: &str) -> bool {
    let value = Literal::String(text.to_owned());
    let accepts = |check: &Validator| {
        !matches!(check, Validator::Form(form) if *form != Form::Url || !text.contains("://"))
            && check.refuses(&value).is_none()
    };
    attribute.validators.iter().all(accepts)
}

impl Sampler<'_> {
    /// The configuration without its references.
    ///
    /// # Errors
    /// No valid value was found.
    pub fn configuration(&self) -> Result<Json, String> {
        let (recipe, resource) = (self.recipe, &self.recipe.resource);
        let given = &recipe.overrides["create"];
        let mut attributes = AttributeMap::clone(&resource.attributes);
        attributes.retain(|name, _| {
            given.get(name).is_none()
                && !recipe.references.contains_key(name)
                && !recipe.provided.contains(name)
        });
        let in_path = resource.operations.create.path_parameters.values();
        for path in in_path.chain(&recipe.name).chain(&self.adjustments.added) {
            require(&mut attributes, path);
        }
        let mut config = view::configuration(&attributes)
            .ok_or("no valid value was found for a required argument")?;
        self.personalise(&attributes, &mut config);
        if !self.adjustments.is_bare {
            let probes = candidates(recipe)
                .into_iter()
                .filter_map(|path| self.probe(&path));
            for probe in probes.take_while(super::Probe::is_text).take(2) {
                if body::get(&config, &probe.path).is_null()
                    && probe.in_create
                    && given.get(&probe.path).is_none()
                {
                    body::set(
                        &mut config,
                        &probe.path,
                        self.text(&probe.path, "first").unwrap_or_default(),
                    );
                }
            }
        }
        for (name, value) in given.as_object().into_iter().flatten() {
            body::set(&mut config, name, self.expand(value));
        }
        if let Some(path) = &recipe.name {
            let name = self.name(body::get(&config, path).as_str().unwrap_or_default());
            body::set(&mut config, path, name.into());
        }
        if !resource.protected_by.is_empty() {
            config[&resource.protected_by] = false.into();
        }
        Ok(config)
    }

    /// The object's name. One from the overrides gets the prefix, unless it says where the marker goes.
    fn name(&self, sample: &str) -> String {
        let path = self.recipe.name.as_deref().unwrap_or_default();
        let Some(attribute) = self.recipe.attribute(path) else {
            return sample.to_owned();
        };
        let is_given = !body::get(&self.recipe.overrides["create"], path).is_null();
        let is_shaped = sample.contains('@') || sample.contains("://");
        if (is_given || is_shaped) && sample.to_lowercase().contains(self.marker) {
            return sample.to_owned();
        }
        let (marker, style) = (self.marker, self.adjustments.style);
        if !is_given {
            return names::unique(attribute, marker, style, sample)
                .unwrap_or_else(|| names::scrambled(attribute, sample));
        }
        let marked = [
            format!("tf-acc-{marker}-{sample}"),
            format!("tfacc{marker}{sample}"),
            format!("{sample}{marker}"),
            format!("{sample}{}", marker.to_uppercase()),
        ];
        // Below a test object, any name is the run's own. Elsewhere the guard checks that it is free.
        let has_parent = self.recipe.references.values().any(|one| one.is_parent);
        let start = if has_parent {
            style
        } else {
            style % marked.len()
        };
        marked
            .into_iter()
            .skip(start)
            .find(|name| fits(attribute, name))
            .unwrap_or_else(|| sample.to_owned())
    }

    /// A value of the overrides with its placeholders filled in.
    pub fn expand(&self, value: &Json) -> Json {
        match value {
            Json::String(text) => {
                let referenced = placeholders(text).filter_map(|one| {
                    let (type_name, attribute) = one.split_once('.')?;
                    Some((
                        format!("{{{one}}}"),
                        body::text(body::get(self.parents.get(type_name)?, attribute))?,
                    ))
                });
                let own = text
                    .replace(UNIQUE, self.marker)
                    .replace("{sink}", self.sink);
                referenced
                    .fold(own, |text, (placeholder, value)| {
                        text.replace(&placeholder, &value)
                    })
                    .into()
            }
            Json::Array(all) => all.iter().map(|one| self.expand(one)).collect(),
            Json::Object(all) => all
                .iter()
                .map(|(name, one)| (name.clone(), self.expand(one)))
                .collect(),
            other => other.clone(),
        }
    }

    /// A text that no other attribute has.
    pub fn text(&self, path: &str, word: &str) -> Option<Json> {
        let attribute = self.recipe.attribute(path)?;
        let own = body::normalised(path);
        let texts = [
            format!("{word} {own} {}", self.marker),
            format!("{}{}{own}", self.marker, &word[..1]),
            format!("{}{}", self.marker, &word[..1]),
        ];
        texts
            .into_iter()
            .find(|text| fits(attribute, text))
            .map(Json::from)
    }

    /// The document's sample of one attribute.
    pub fn sample(&self, name: &str, attribute: &Attribute) -> Option<Json> {
        let mut required = Attribute {
            presence: Presence::Required,
            ..attribute.clone()
        };
        required.validators.retain(|check| !check.is_relation());
        let alone = AttributeMap::from_iter([(name.to_owned(), required)]);
        let mut config = view::configuration(&alone)?;
        self.personalise(&alone, &mut config);
        config.get(name).cloned()
    }

    fn personalise(&self, attributes: &AttributeMap, config: &mut Json) {
        for (name, value) in config.as_object_mut().into_iter().flatten() {
            if let Some(attribute) = attributes.get(name) {
                self.personalise_value(name, attribute, &attribute.kind, value);
            }
        }
    }

    fn personalise_value(&self, name: &str, attribute: &Attribute, kind: &Kind, value: &mut Json) {
        match (kind, value) {
            (Kind::Object(members), value) => self.personalise(members, value),
            (Kind::List(element) | Kind::Set(element), Json::Array(all)) => {
                let count = all.len();
                for (index, one) in all.iter_mut().enumerate() {
                    let name = if count == 1 {
                        name.to_owned()
                    } else {
                        format!("{index}{name}")
                    };
                    self.personalise_value(&name, attribute, element, one);
                }
            }
            (Kind::Map(element), Json::Object(all)) => {
                all.iter_mut()
                    .for_each(|(key, one)| self.personalise_value(key, attribute, element, one));
            }
            // A sample id may be that of somebody else's object.
            (Kind::Integer | Kind::Number, value)
                if is_id(name) && attribute.default.is_none() && choices(attribute).is_none() =>
            {
                let accepts = |id: &i64| {
                    attribute
                        .validators
                        .iter()
                        .all(|check| check.refuses(&Literal::Number(id.to_string())).is_none())
                };
                *value = [0, i32::MAX.into()]
                    .into_iter()
                    .find(accepts)
                    .map_or(value.clone(), Json::from);
            }
            (Kind::Json, Json::String(text)) if text.contains("://") => *text = "{}".to_owned(),
            (Kind::String, Json::String(text)) if choices(attribute).is_none() => {
                if let Some(own) = self.replacement(name, attribute, text) {
                    *text = own;
                }
            }
            _ => {}
        }
    }

    /// The server may contact the hosts in a document's examples, and may want values to be unique.
    fn replacement(&self, name: &str, attribute: &Attribute, sample: &str) -> Option<String> {
        let (marker, own) = (self.marker, body::normalised(name));
        let ends = |words: &[&str]| {
            words
                .iter()
                .any(|word| own.trim_end_matches('s').ends_with(word))
        };
        let has = |form| has_form(attribute, form);
        if has(Form::Uuid) {
            let digits = format!(
                "{:016x}{:016x}",
                RandomState::new().hash_one(0),
                RandomState::new().hash_one(1)
            );
            return Some(format!(
                "{}-{}-4{}-a{}-{}",
                &digits[..8],
                &digits[8..12],
                &digits[13..16],
                &digits[17..20],
                &digits[20..]
            ));
        }
        let is_default =
            matches!(&attribute.default, Some(Literal::String(default)) if default == sample);
        let options = match () {
            () if sample.contains("://") || ends(&["url", "uri", "endpoint", "website"]) => {
                vec![
                    format!("{}/{marker}", self.sink),
                    format!("https://{marker}.invalid/"),
                ]
            }
            () if sample.contains('@') || ends(&["email", "mail"]) => {
                vec![format!("{marker}@example.com")]
            }
            () if own.contains("password") || attribute.sensitive && sample == "example" => {
                vec![format!("Aa1!{}", random_letters(20)), random_letters(24)]
            }
            () if sample.parse::<std::net::IpAddr>().is_ok() || own == "ip" => {
                return Some("192.0.2.1".to_owned()).filter(|_| !sample.contains(':'));
            }
            () if ends(&["host", "hostname", "server", "addre", "domain"]) => {
                vec![format!("{marker}.invalid")]
            }
            // Servers reject periods that are over or empty, and cut long ones short.
            () if has(Form::Timestamp) && is_deadline(name) => return Some(in_days(7)),
            () if has(Form::Timestamp) => {
                return Some(in_days(1)).filter(|_| own.contains("start") || own.contains("begin"));
            }
            () if sample.starts_with("example") && !is_default
                || ends(&["name", "slug"])
                || is_id(name) =>
            {
                vec![format!(
                    "{marker}{}",
                    own.chars().take(6).collect::<String>()
                )]
            }
            () => return None,
        };
        options.into_iter().find(|text| fits(attribute, text))
    }
}

pub fn has_form(attribute: &Attribute, form: Form) -> bool {
    attribute.validators.contains(&Validator::Form(form))
        || attribute.equality == crate::model::Equality::Form(form)
}

pub fn is_deadline(name: &str) -> bool {
    name.split(['_', '.'])
        .any(|word| word.starts_with("expir") || ["end", "ends", "until", "due"].contains(&word))
}

/// Midnight in UTC, so many days after today.
pub fn in_days(days: u64) -> String {
    let now = SystemTime::UNIX_EPOCH.elapsed().unwrap_or_default();
    timestamp(now.as_secs() / 86_400 + days)
}

fn timestamp(mut days_since_1970: u64) -> String {
    let (mut year, mut month) = (1970_u64, 1);
    loop {
        let is_leap =
            year.is_multiple_of(4) && (!year.is_multiple_of(100) || year.is_multiple_of(400));
        let length = match month {
            2 => 28 + u64::from(is_leap),
            4 | 6 | 9 | 11 => 30,
            _ => 31,
        };
        let Some(rest) = days_since_1970.checked_sub(length) else {
            return format!("{year}-{month:02}-{:02}T00:00:00Z", days_since_1970 + 1);
        };
        (days_since_1970, year, month) = (rest, year + month / 12, month % 12 + 1);
    }
}

fn is_id(name: &str) -> bool {
    matches!(name.rsplit('_').next(), Some("id" | "ids"))
}

fn require(attributes: &mut AttributeMap, path: &str) {
    let (name, rest) = path.split_once('.').unwrap_or((path, ""));
    if let Some(attribute) = attributes
        .get_mut(name)
        .filter(|one| is_argument(one) && one.default.is_none())
    {
        attribute.presence = Presence::Required;
        if let Kind::Object(members) = &mut attribute.kind {
            require(members, rest);
        }
    }
}

#[cfg(test)]
mod tests {
    #[test]
    fn days_become_dates() {
        let dates = [0, 364, 365, 11_016, 47_541].map(super::timestamp);
        let expected = [
            "1970-01-01",
            "1970-12-31",
            "1971-01-01",
            "2000-02-29",
            "2100-03-01",
        ];
        assert_eq!(dates, expected.map(|date| format!("{date}T00:00:00Z")));
    }
}
