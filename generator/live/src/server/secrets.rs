//! Keeps secrets out of the live test's report, journal and log, and out of the mapping. It collects secret values from
//! all requests and responses, and masks them by value and by property name.

use super::{form, keys::is_id};
use crate::body::{as_pointer, is_name_step, normalised};
use crate::plan::is_argument;
use gen_lower::lower::is_unmarked_secret;
use gen_model::model::{Attribute, AttributeMap, Resource};
use gen_search::tree;
use serde_json::Value as Json;
use std::collections::{BTreeMap, BTreeSet};
use tfsdk_conventions::collections::OrderBy;
use tfsdk_conventions::secret;
use tfsdk_rest::observe::CredentialMask;

pub const MASK: &str = "(sensitive)";

/// Shorter values of responses are masked by name only: as text, they would match ordinary words.
const SHORTEST_LEARNED: usize = 8;
const SHORTEST_TOKEN: usize = 16;

/// Properties that say that the `value` beside them is a secret.
const SECRET_FLAGS: [&str; 6] = [
    "secret",
    "sensitive",
    "masked",
    "secure",
    "secured",
    "encrypted",
];

#[derive(Debug, Default)]
pub struct Secrets {
    /// Normalised property names of attributes that are or may be secrets.
    names: BTreeSet<String>,
    /// The properties that wrap a resource, such as `door_credential`, each with the properties of its attributes that
    /// are not secret. All names are normalised.
    envelopes: BTreeMap<String, BTreeSet<String>>,
    values: BTreeSet<String>,
    /// The configured strings with the run's token. A name that only ends in `key` makes none of them a secret.
    invented: BTreeSet<String>,
    /// The ids of the run's objects. They may look like tokens, but are secrets only under the name of one.
    pub ids: BTreeSet<String>,
    /// The credentials of every provider that the run has configured, because each obtains its own tokens.
    pub credentials: CredentialMask,
}

impl Secrets {
    pub fn add_resource(&mut self, resource: &Resource) {
        self.add_attributes(&resource.attributes);
        let operations = &resource.operations;
        let others = [&operations.read, &operations.update, &operations.list];
        for operation in others.into_iter().flatten().chain([&operations.create]) {
            self.add_envelope(&operation.wraps, &resource.attributes);
            self.add_envelope(&operation.unwraps, &resource.attributes);
        }
    }

    fn add_envelope(&mut self, path: &str, attributes: &AttributeMap) {
        let pointer = as_pointer(path);
        let mut steps = pointer.rsplit('/');
        let Some(name) = steps.find(|step| !is_name_step(step) && *step != tree::FIRST) else {
            return;
        };
        let plain = self.envelopes.entry(normalised(name)).or_default();
        for (name, attribute) in attributes {
            let read = attribute.wire.split('/').find(|key| !key.is_empty());
            let sent = attribute.request_path();
            let properties = read.into_iter().chain(sent.first().map(String::as_str));
            // In an object that is named like a secret, `value` is that secret.
            let is_plain = |key: &&str| !is_secret_attribute(name, attribute) && !is_value(key);
            plain.extend(properties.filter(is_plain).map(normalised));
        }
    }

    /// The properties to show of an envelope that is only named like a secret. `None` for any other value.
    fn plain_members(&self, name: &str, value: &Json) -> Option<&BTreeSet<String>> {
        let has_objects = value.is_object()
            || value
                .as_array()
                .is_some_and(|all| all.iter().all(Json::is_object));
        let folded = normalised(name);
        let applies = has_objects && self.is_secret_name(name) && !self.names.contains(&folded);
        self.envelopes.get(&folded).filter(|_| applies)
    }

    fn add_attributes(&mut self, attributes: &AttributeMap) {
        for (name, attribute) in attributes {
            if is_secret_attribute(name, attribute) {
                // For the reference at `owner.id`, the name `id` would hide every id.
                let is_own = |key: &str| key != "*" && !(is_id(key) && is_argument(attribute));
                let wire = attribute
                    .wire
                    .rsplit('/')
                    .find(|key| is_own(key))
                    .unwrap_or(name);
                let sent = attribute
                    .request_path()
                    .into_iter()
                    .rfind(|key| is_own(key))
                    .unwrap_or(name.clone());
                self.names
                    .extend([name.as_str(), wire, &sent].map(normalised));
            } else if let Some(members) = attribute.kind.object() {
                self.add_attributes(members);
            }
        }
    }

    fn is_secret_name(&self, name: &str) -> bool {
        let folded = normalised(name);
        self.names.contains(&folded) || folded.ends_with("key") || secret::is_masked(name)
    }

    /// Whether the value is masked because of its name. Flags, empty values and settings such as `token_ttl` are shown.
    pub fn is_hidden(&self, name: &str, value: &Json) -> bool {
        match value {
            _ if value.is_boolean() || crate::body::is_empty(value) => false,
            Json::Number(_) => self.names.contains(&normalised(name)),
            Json::String(text) if self.invented.contains(text) => {
                self.names.contains(&normalised(name)) || secret::is_masked(name)
            }
            _ => self.is_secret_name(name),
        }
    }

    /// Remembers the secrets of a configuration, and the values that the test has made up for it.
    pub fn learn_configuration(&mut self, configuration: &Json, token: &str) {
        let texts = crate::body::texts(configuration).into_iter();
        let invented = texts.filter(|text| text.contains(token));
        self.invented.extend(invented.map(str::to_owned));
        self.learn(configuration, token);
    }

    /// Remembers the secrets in a body or a configuration. Values with the run's `token` are its own names.
    pub fn learn(&mut self, value: &Json, token: &str) {
        self.learn_below(value, false, token);
        self.learn_pairs(value, token);
    }

    /// Remembers the secrets in name-value pairs, which errors and lists have too.
    pub fn learn_pairs(&mut self, value: &Json, token: &str) {
        let mut found: Vec<_> = self
            .paired_secrets(value)
            .filter_map(Json::as_str)
            .map(str::to_owned)
            .collect();
        match value {
            Json::Array(all) => all.iter().for_each(|one| self.learn_pairs(one, token)),
            Json::Object(all) => all.values().for_each(|one| self.learn_pairs(one, token)),
            Json::String(text) => match embedded(text) {
                Some(inner) => self.learn(&inner, token),
                None => found.extend(
                    self.assigned_secrets(text)
                        .flat_map(|one| [one.to_owned(), form::value(one)]),
                ),
            },
            _ => {}
        }
        for text in found
            .into_iter()
            .filter(|text| !text.to_lowercase().contains(token))
        {
            match text.len() >= SHORTEST_LEARNED {
                true => self.learn_below(&text.into(), true, token),
                false => self
                    .values
                    .extend((!text.is_empty()).then(|| format!("\"{text}\""))),
            }
        }
    }

    /// The secret values of `{"name": "DB_PASSWORD", "value": …}`, `{"secret": true, "value": …}` and `["token", …]`.
    fn paired_secrets<'a>(&self, pair: &'a Json) -> impl Iterator<Item = &'a Json> + use<'a> {
        let names_secret = |name: &Json| {
            name.as_str()
                .is_some_and(|name| !name.contains(' ') && self.is_secret_name(name))
        };
        let says_secret = |(key, one): (&String, &Json)| match one {
            Json::Bool(is_set) => {
                *is_set
                    && SECRET_FLAGS
                        .iter()
                        .any(|flag| normalised(key).ends_with(flag))
            }
            _ => !is_value(key) && names_secret(one),
        };
        let values = match pair {
            Json::Object(all)
                if all.keys().any(|key| is_value(key)) && all.iter().any(says_secret) =>
            {
                all.iter()
                    .filter(|(key, _)| is_value(key))
                    .map(|(_, one)| one)
                    .collect()
            }
            Json::Array(all)
                if all.len() == 2 && names_secret(&all[0]) && !names_secret(&all[1]) =>
            {
                vec![&all[1]]
            }
            _ => Vec::new(),
        };
        values
            .into_iter()
            .filter(|one| !one.is_boolean() && !crate::body::is_empty(one))
    }

    /// The secret values of a form, or of any `name=value` in the text.
    fn assigned_secrets<'a>(&self, text: &'a str) -> impl Iterator<Item = &'a str> {
        let pairs = form::pairs(text).into_iter();
        let secret =
            pairs.filter(|(name, value)| self.is_secret_name(name) && !value.starts_with(MASK));
        secret.map(|(_, value)| value)
    }

    fn learn_below(&mut self, value: &Json, is_secret: bool, token: &str) {
        match value {
            Json::String(text) if text.to_lowercase().contains(token) => {}
            Json::String(text)
                if is_secret && text.len() >= SHORTEST_LEARNED
                    || is_token(text) && !is_uuid(text) && !self.ids.contains(text) =>
            {
                self.values.insert(text.clone());
                // As it appears inside JSON text.
                self.values
                    .insert(value.to_string().trim_matches('"').to_owned());
            }
            Json::Array(all) => all
                .iter()
                .for_each(|one| self.learn_below(one, is_secret, token)),
            Json::Object(all) => {
                // Ids often look like tokens, and the journal needs them.
                let is_id = |name: &str| normalised(name).ends_with("id");
                for (name, one) in all {
                    if is_id(name) && one.is_string() && !self.is_secret_name(name) {
                        continue;
                    }
                    match self.plain_members(name, one).filter(|_| !is_secret) {
                        Some(plain) => self.learn_in_envelope(one, &plain.clone(), token),
                        None => {
                            self.learn_below(one, is_secret || self.is_secret_name(name), token)
                        }
                    }
                }
            }
            _ => {}
        }
    }

    fn learn_in_envelope(&mut self, value: &Json, plain: &BTreeSet<String>, token: &str) {
        for one in value.as_array().into_iter().flatten() {
            self.learn_in_envelope(one, plain, token);
        }
        for (name, one) in value.as_object().into_iter().flatten() {
            let member = serde_json::json!({name: one});
            self.learn_below(&member, !plain.contains(&normalised(name)), token);
        }
    }

    pub fn mask(&self, text: &str) -> String {
        let text = self.credentials.apply(text);
        let text = self
            .assigned_secrets(&text)
            .fold(text.clone(), |text, secret| {
                (text.replace(&format!("={secret}"), &format!("={MASK}")))
                    .replace(&format!("\n{secret}\r"), &format!("\n{MASK}\r"))
            });
        let mut found: Vec<_> = self
            .values
            .iter()
            .filter(|one| text.contains(*one))
            .collect();
        found.order_by_key(|one| std::cmp::Reverse(one.len()));
        found
            .into_iter()
            .fold(text, |text, secret| match secret.starts_with('"') {
                true => text.replace(secret, &format!("\"{MASK}\"")),
                false => text.replace(secret, MASK),
            })
    }

    /// Gives each secret string a pseudonym, so that equal values stay equal. `known` has the secrets so far.
    pub fn pseudonymise(
        &self,
        value: &mut Json,
        is_secret: bool,
        token: &str,
        known: &mut Vec<String>,
    ) {
        let paired: Vec<_> = self.paired_secrets(value).cloned().collect();
        match value {
            Json::String(text) if text.to_lowercase().contains(token) => *text = self.mask(text),
            // The id at the end of a link stays recognisable as that of the object.
            Json::String(text)
                if !is_secret
                    && let Some((start, id)) = text.rsplit_once('/')
                    && text.starts_with(['/', 'h'])
                    && is_token(id)
                    && self.mask(text) == *text =>
            {
                let mut parts = [start, id].map(Json::from);
                parts
                    .iter_mut()
                    .for_each(|part| self.pseudonymise(part, false, token, known));
                *text = parts
                    .map(|part| part.as_str().unwrap_or_default().to_owned())
                    .join("/");
            }
            Json::String(text)
                if !text.is_empty()
                    && (is_secret || self.redact(&text.as_str().into(), token) != **text) =>
            {
                if !known.contains(text) {
                    known.push(text.clone());
                }
                let number = known.iter().position(|one| one == text).unwrap_or_default();
                *text = format!("sensitive-{number:04}");
            }
            Json::Array(all) => {
                for one in all {
                    self.pseudonymise(one, is_secret || paired.contains(one), token, known);
                }
            }
            Json::Object(all) => {
                for (name, one) in all {
                    let is_hidden = self.is_hidden(name, one) || paired.contains(one);
                    if is_hidden && one.is_number() {
                        *one = 0.into();
                    }
                    self.pseudonymise(one, is_secret || is_hidden, token, known);
                }
            }
            _ => {}
        }
    }

    /// A body without the values of secret properties, and without anything that looks like a token.
    pub fn redact(&self, value: &Json, token: &str) -> Json {
        let paired: Vec<_> = self.paired_secrets(value).collect();
        let redacted = |one: &Json, is_hidden: bool| match is_hidden
            || paired.iter().any(|own| std::ptr::eq(*own, one))
        {
            true => MASK.into(),
            false => self.redact(one, token),
        };
        match value {
            Json::String(text)
                if is_token(text)
                    && !self.ids.contains(text)
                    && !text.to_lowercase().contains(token) =>
            {
                MASK.into()
            }
            Json::String(text) => match embedded(text) {
                Some(inner) => self.redact(&inner, token).to_string().into(),
                None => self.mask(text).into(),
            },
            Json::Array(all) => all.iter().map(|one| redacted(one, false)).collect(),
            Json::Object(all) => (all.iter())
                .map(|(name, one)| {
                    let shown = match self.plain_members(name, one) {
                        Some(plain) => only_plain(redacted(one, false), plain),
                        None => redacted(one, self.is_hidden(name, one)),
                    };
                    (name.clone(), shown)
                })
                .collect(),
            other => other.clone(),
        }
    }
}

fn is_secret_attribute(name: &str, attribute: &Attribute) -> bool {
    attribute.sensitive || attribute.write_only || is_unmarked_secret(name, attribute)
}

/// Whether the property holds the value of a name-value pair.
fn is_value(key: &str) -> bool {
    let key = normalised(key);
    let ends = ["value", "values", "val", "content", "data"];
    ends.iter().any(|end| key.ends_with(end))
}

/// Masks each property of the objects in an envelope that is not known to be `plain`.
fn only_plain(mut value: Json, plain: &BTreeSet<String>) -> Json {
    match &mut value {
        Json::Array(all) => all
            .iter_mut()
            .for_each(|one| *one = only_plain(one.take(), plain)),
        Json::Object(all) => {
            for (name, one) in all {
                if !plain.contains(&normalised(name))
                    && !one.is_boolean()
                    && !crate::body::is_empty(one)
                {
                    *one = MASK.into();
                }
            }
        }
        _ => {}
    }
    value
}

/// The object or list that a string holds as JSON.
fn embedded(text: &str) -> Option<Json> {
    match text.as_bytes().first()? {
        b'{' | b'[' => serde_json::from_str(text).ok(),
        _ => None,
    }
}

fn is_token(text: &str) -> bool {
    let is_mixed = text.contains(|c: char| c.is_ascii_digit())
        && text.contains(|c: char| c.is_ascii_alphabetic());
    let is_opaque = text
        .chars()
        .all(|c| c.is_ascii_alphanumeric() || "-_+/=.".contains(c));
    let has_password = text.split_once("://").is_some_and(|(_, rest)| {
        rest.split('/')
            .next()
            .is_some_and(|authority| authority.contains('@'))
    });
    has_password || text.len() >= SHORTEST_TOKEN && is_mixed && is_opaque && !text.starts_with('/')
}

fn is_uuid(text: &str) -> bool {
    text.split('-').map(str::len).eq([8, 4, 4, 4, 12])
}

#[cfg(test)]
mod tests;
