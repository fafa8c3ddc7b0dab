//! The model of a provider's authentication: API keys, bearer tokens, basic authentication and fetched tokens.

use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

/// One authentication scheme, identified by its first attribute in the provider block.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields, rename_all = "snake_case", tag = "scheme")]
pub enum Authentication {
    ApiKey {
        attribute: String,
        environment: String,
        location: KeyLocation,
        /// The header, query parameter or cookie.
        name: String,
        /// The text before the key in the header.
        #[serde(default, skip_serializing_if = "String::is_empty")]
        prefix: String,
    },
    Bearer {
        attribute: String,
        environment: String,
    },
    Basic {
        username: String,
        username_environment: String,
        password: String,
        password_environment: String,
    },
    /// A token that the provider fetches first.
    Granted(Box<Grant>),
}

impl Authentication {
    /// The first attribute, by which it is known.
    pub fn name(&self) -> &str {
        match self {
            Self::ApiKey { attribute, .. } | Self::Bearer { attribute, .. } => attribute,
            Self::Basic { username, .. } => username,
            Self::Granted(grant) => &grant.first.attribute,
        }
    }

    /// All its attributes of the provider block.
    pub fn attributes(&self) -> Vec<&str> {
        let sources = self.sources().into_iter();
        sources.map(|(attribute, _)| attribute).collect()
    }

    /// The same, each with its environment variable.
    pub fn sources(&self) -> Vec<(&str, &str)> {
        match self {
            Self::ApiKey {
                attribute,
                environment,
                ..
            }
            | Self::Bearer {
                attribute,
                environment,
            } => vec![(attribute, environment)],
            Self::Basic {
                username,
                username_environment,
                password,
                password_environment,
            } => vec![
                (username, username_environment),
                (password, password_environment),
            ],
            Self::Granted(grant) => {
                let sources = [&grant.second, &grant.address].into_iter().flatten();
                let client = grant.client.iter();
                let client = client.flat_map(|client| [&client.id, &client.secret]);
                let all = std::iter::once(&grant.first).chain(sources).chain(client);
                all.map(Source::pair).collect()
            }
        }
    }
}

impl Source {
    /// The attribute and its environment variable.
    pub fn pair(&self) -> (&str, &str) {
        (&self.attribute, &self.environment)
    }
}

/// An attribute of the provider block, and the environment variable that supplies its default.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Source {
    pub attribute: String,
    pub environment: String,
}

/// How a token is obtained.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Flow {
    ClientCredentials,
    Password,
    RefreshToken,
    Login,
    Command,
    File,
}

/// The settings for fetching a token.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Grant {
    pub flow: Flow,
    /// The client's id, the user's name, the refresh token, a command or a path.
    pub first: Source,
    /// The client's secret or the user's password.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub second: Option<Source>,
    /// The client, where it may be given beside a user or a refresh token.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub client: Option<Client>,
    /// The attribute that sets the token URL.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub address: Option<Source>,
    /// The default token URL; for a login, the path of its operation.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub default_address: String,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub scopes: Vec<String>,
    /// Further members of the request.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub fields: BTreeMap<String, String>,
    #[serde(default, skip_serializing_if = "super::is_false")]
    pub client_in_body: bool,
    /// The login's property names, if they are not `username` and `password`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub names: Option<Names>,
    /// Whether a login takes a form.
    #[serde(default, skip_serializing_if = "super::is_false")]
    pub form: bool,
    /// JSON Pointer to the token in the response, if it is not `access_token`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub token: Option<String>,
    /// Where the token is sent, if not as a bearer token.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub placement: Option<Placement>,
}

/// The id and secret of a client.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Client {
    pub id: Source,
    pub secret: Source,
}

/// The property names in a login's request body; empty if it has no credentials.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Names {
    pub username: String,
    pub password: String,
}

/// Where a key or token is sent.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Placement {
    pub location: KeyLocation,
    pub name: String,
    /// The text before it in a header.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub prefix: String,
}

/// Where an API key is sent.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum KeyLocation {
    Header,
    Query,
    Cookie,
    /// A field of a form body, and the query of requests without one.
    Form,
}

impl super::Provider {
    /// The requests that decide which credentials it needs.
    pub fn main_requests(&self) -> impl Iterator<Item = &super::Operation> {
        let resources = self.resources.values();
        let steps = resources.flat_map(|one| one.operations.steps().into_iter().flatten());
        steps
            .chain(self.data_sources.values().map(|one| &one.read))
            .chain(self.actions.values().map(|one| &one.call))
            .chain(self.ephemeral.values().map(|one| &one.open))
    }

    /// Whether it has a credential that the document or the mapping describes.
    pub fn has_known_credential(&self) -> bool {
        let is_fallback = |one: &Authentication| {
            self.extensions.fallback_credentials && matches!(one, Authentication::Bearer { .. })
        };
        !self.authentication.iter().all(is_fallback)
    }

    /// The scopes and fields of token requests that have a server variable or one of the provider's arguments in braces.
    pub fn token_templates(&self) -> impl Iterator<Item = &String> {
        let grants = self
            .authentication
            .iter()
            .filter_map(|scheme| match scheme {
                Authentication::Granted(grant) => Some(grant),
                _ => None,
            });
        let texts = grants.flat_map(|grant| grant.scopes.iter().chain(grant.fields.values()));
        texts.filter(|text| {
            let mut names = self
                .variables
                .keys()
                .chain(self.extensions.arguments.keys());
            names.any(|name| text.contains(&format!("{{{name}}}")))
        })
    }
}
