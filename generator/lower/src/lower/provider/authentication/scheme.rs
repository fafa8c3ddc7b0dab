//! Turns a security scheme of the document into authentication methods ([`Way`]) and their provider attributes, where
//! the mapping has no entry for it.

use super::{Way, keys, mechanism};
use crate::lower::provider::server;
use crate::mapping::Mapping;
use crate::model::{self, Authentication, Client, Discovery, Grant, KeyLocation, Source};
use crate::naming;
use crate::openapi::{self, Api, SecurityScheme};
use std::collections::{BTreeMap, BTreeSet};

/// Names of attributes and environment variables.
#[derive(Clone, Debug)]
pub struct Names {
    prefix: String,
    /// The attributes of keys, by their schemes.
    keys: BTreeMap<String, String>,
    /// Whether basic or digest authentication already uses `username` and `password`.
    basic: bool,
    /// The origin that the credentials are for, where that is not the one of `endpoint`.
    origin: Option<String>,
    /// The prefix of that origin's attributes: `parks_`.
    host: String,
    /// The top-level properties that the lock's logins send.
    pub login_properties: BTreeSet<String>,
}

impl Names {
    pub fn new(api: &Api, mapping: &Mapping, provider: &str, locked: &[Authentication]) -> Self {
        let mut schemes = api.security_schemes.iter();
        Self {
            prefix: naming::environment_variable(provider),
            origin: None,
            host: String::new(),
            login_properties: BTreeSet::new(),
            keys: keys::attributes(api, mapping, provider, locked),
            basic: schemes.any(|(name, scheme)| {
                *scheme == SecurityScheme::Basic || mechanism::infers_digest(api, name)
            }),
        }
    }

    /// The names for `scheme`: credentials for another host have attributes of their own.
    pub fn of(&self, api: &Api, scheme: &str) -> Self {
        let Some(origin) = api.scheme_origins.get(scheme) else {
            return self.clone();
        };
        let label = server::label(origin);
        let all = api.scheme_origins.values();
        let alike: BTreeSet<_> = all
            .filter(|other| *other < origin && server::label(other) == label)
            .collect();
        Self {
            origin: Some(origin.clone()),
            host: format!("{}{label}_", "other_".repeat(alike.len())),
            ..self.clone()
        }
    }

    /// The attribute for a role such as `token`.
    pub fn attribute(&self, role: &str) -> String {
        format!("{}{role}", self.host)
    }

    fn role(&self, role: &str) -> Source {
        self.source(&self.attribute(role))
    }

    /// A token or discovery URL. A path is resolved against the scheme's own host.
    pub fn address(&self, text: &str) -> String {
        let address = text.trim().to_owned();
        let is_path = address.starts_with(['/', '.']);
        if !is_path {
            return address;
        }
        match &self.origin {
            // The origin's variables may have no attributes, so the user must configure the URL.
            Some(origin) if origin.contains('{') => String::new(),
            Some(origin) => format!("{origin}{}", address.trim_start_matches('.')),
            None => address,
        }
    }

    pub fn environment(&self, attribute: &str) -> String {
        format!("{}_{}", self.prefix, attribute.to_ascii_uppercase())
    }

    pub fn source(&self, attribute: &str) -> Source {
        Source {
            environment: self.environment(attribute),
            attribute: attribute.to_owned(),
        }
    }
}

/// The methods of the scheme `name`.
pub fn ways(names: &Names, name: &str, scheme: &SecurityScheme) -> Vec<Way> {
    let way = |rank, label: &str, authentication| way(name, rank, label, authentication);
    match scheme {
        SecurityScheme::Bearer => vec![way(0, "", bearer(names.role("token")))],
        SecurityScheme::OAuth(flows) => {
            let mut ways = vec![way(0, "", bearer(names.role("token")))];
            for flow in flows {
                let grant = grant(names, flow);
                let rank = match flow.way {
                    openapi::Way::Password => 2,
                    openapi::Way::ClientCredentials => 3,
                };
                ways.push(way(rank, "", Authentication::Granted(Box::new(grant))));
            }
            ways
        }
        SecurityScheme::ApiKey { location, name: to } => {
            let attribute = names.keys.get(name).map_or(keys::PLAIN, String::as_str);
            vec![way(1, name, key(names.source(attribute), location, to))]
        }
        SecurityScheme::Basic => {
            let (username, password) = (names.role("username"), names.role("password"));
            vec![way(4, "", basic(username, password))]
        }
        SecurityScheme::Certificate | SecurityScheme::Other(_) => Vec::new(),
    }
}

/// The way that digest authentication or OpenID Connect discovery adds to those of the scheme `name`.
pub fn extended(api: &Api, mapping: &Mapping, names: &Names, name: &str) -> Option<Way> {
    if mechanism::infers_digest(api, name) {
        let mut schemes = api.security_schemes.values();
        let roles = match schemes.any(|scheme| *scheme == SecurityScheme::Basic) {
            true => ["digest_username", "digest_password"],
            false => ["username", "password"],
        };
        let [username, password] = roles.map(|role| names.role(role));
        let mut way = way(name, 5, "", basic(username, password));
        way.extension.digest = true;
        return Some(way);
    }
    let url = mechanism::inferred_discovery(api, mapping, name)?;
    let flow = openapi::Flow {
        way: openapi::Way::ClientCredentials,
        token_url: String::new(),
    };
    let granted = Authentication::Granted(Box::new(grant(names, &flow)));
    let mut way = way(name, 3, "", granted);
    way.extension.discovery = Some(Discovery {
        url: names.role("discovery_url"),
        default: names.address(&url),
    });
    Some(way)
}

fn way(scheme: &str, rank: u8, label: &str, authentication: Authentication) -> Way {
    Way {
        rank,
        label: label.to_owned(),
        schemes: vec![scheme.to_owned()],
        entry: None,
        is_everywhere: false,
        scoped: false,
        inputs: Vec::new(),
        authentication,
        extension: model::SchemeExtension::default(),
    }
}

pub fn bearer(source: Source) -> Authentication {
    Authentication::Bearer {
        attribute: source.attribute,
        environment: source.environment,
    }
}

pub fn basic(username: Source, password: Source) -> Authentication {
    Authentication::Basic {
        username: username.attribute,
        username_environment: username.environment,
        password: password.attribute,
        password_environment: password.environment,
    }
}

pub fn key(source: Source, location: &str, name: &str) -> Authentication {
    Authentication::ApiKey {
        attribute: source.attribute,
        environment: source.environment,
        location: self::location(location),
        name: name.to_owned(),
        prefix: String::new(),
    }
}

pub fn location(text: &str) -> KeyLocation {
    match text {
        "query" => KeyLocation::Query,
        "form" => KeyLocation::Form,
        "cookie" => KeyLocation::Cookie,
        _ => KeyLocation::Header,
    }
}

pub fn location_name(location: KeyLocation) -> &'static str {
    match location {
        KeyLocation::Query => "query",
        KeyLocation::Form => "form",
        KeyLocation::Cookie => "cookie",
        KeyLocation::Header => "header",
    }
}

fn grant(names: &Names, flow: &openapi::Flow) -> Grant {
    let source = |role| names.role(role);
    let client = Client {
        id: source("client_id"),
        secret: source("client_secret"),
    };
    let mut grant = match flow.way {
        openapi::Way::ClientCredentials => {
            let mut grant = empty(model::Flow::ClientCredentials, client.id);
            grant.second = Some(client.secret);
            grant
        }
        openapi::Way::Password => {
            // Basic authentication has the plain names.
            let user = match names.basic {
                true => ["oauth_username", "oauth_password"],
                false => ["username", "password"],
            };
            let mut grant = empty(model::Flow::Password, source(user[0]));
            grant.second = Some(source(user[1]));
            grant.client = Some(client);
            grant
        }
    };
    grant.address = Some(source("token_url"));
    grant.default_address = names.address(&flow.token_url);
    grant
}

pub fn empty(flow: model::Flow, first: Source) -> Grant {
    Grant {
        flow,
        first,
        second: None,
        client: None,
        address: None,
        default_address: String::new(),
        scopes: Vec::new(),
        fields: BTreeMap::new(),
        client_in_body: false,
        names: None,
        form: false,
        token: None,
        placement: None,
    }
}
