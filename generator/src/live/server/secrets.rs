//! Keeps secrets out of the report, the journal and the mapping.

use crate::live::body::normalised;
use crate::lower::is_unmarked_secret;
use crate::model::AttributeMap;
use serde_json::Value as Json;
use std::collections::BTreeSet;
use tfsdk_conventions::secret;

pub const MASK: &str = "(sensitive)";

/// Shorter values of responses are masked by name only: as text, they would match ordinary words.
const SHORTEST_LEARNED: usize = 8;
const SHORTEST_TOKEN: usize = 16;

#[derive(Debug, Default)]
pub struct Secrets {
    /// Normalised property names of attributes that are or may be secrets.
    names: BTreeSet<String>,
    values: BTreeSet<String>,
}

impl Secrets {
    pub fn add_attributes(&mut self, attributes: &AttributeMap) {
        for (name, attribute) in attributes {
            if attribute.sensitive || attribute.write_only || is_unmarked_secret(name, attribute) {
                let wire = attribute.wire.rsplit('/').next().unwrap_or_default();
                let sent = attribute.request_path().pop().unwrap_or_default();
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

    /// Flags, empty values and settings such as `token_ttl` are worth showing.
    pub fn is_hidden(&self, name: &str, value: &Json) -> bool {
        match value {
            _ if value.is_boolean() || crate::live::body::is_empty(value) => false,
            Json::Number(_) => self.names.contains(&normalised(name)),
            _ => self.is_secret_name(name),
        }
    }

    /// Remembers the secrets in a body or a configuration. Values with the run's `token` are its own names.
    pub fn learn(&mut self, value: &Json, token: &str) {
        self.learn_below(value, false, token);
    }

    fn learn_below(&mut self, value: &Json, is_secret: bool, token: &str) {
        match value {
            Json::String(text) if text.to_lowercase().contains(token) => {}
            Json::String(text)
                if is_secret && text.len() >= SHORTEST_LEARNED
                    || is_token(text) && !is_uuid(text) =>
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
                    let is_secret = is_secret || self.is_secret_name(name);
                    self.learn_below(one, is_secret, token);
                }
            }
            _ => {}
        }
    }

    pub fn mask(&self, text: &str) -> String {
        let mut found: Vec<_> = self
            .values
            .iter()
            .filter(|one| text.contains(*one))
            .collect();
        found.sort_by_key(|one| std::cmp::Reverse(one.len()));
        found
            .into_iter()
            .fold(text.to_owned(), |text, secret| text.replace(secret, MASK))
    }

    /// A body without the values of secret properties, and without anything that looks like a token.
    pub fn redact(&self, value: &Json, token: &str) -> Json {
        match value {
            Json::String(text) if is_token(text) && !text.to_lowercase().contains(token) => {
                MASK.into()
            }
            Json::Array(all) => all.iter().map(|one| self.redact(one, token)).collect(),
            Json::Object(all) => {
                let redacted = |(name, one): (&String, &Json)| {
                    let is_hidden = self.is_hidden(name, one);
                    (
                        name.clone(),
                        if is_hidden {
                            MASK.into()
                        } else {
                            self.redact(one, token)
                        },
                    )
                };
                all.iter().map(redacted).collect()
            }
            other => other.clone(),
        }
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
