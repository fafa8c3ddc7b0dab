//! Turns an entry of the mapping's `provider.auth` into authentication methods ([`Way`]): a token, an API key, basic
//! authentication, an OAuth flow or a login request.

mod extension;
mod login;

pub use login::operations as login_operations;

use super::Way;
use super::scheme::{self, Names};
use crate::diagnostic::{Code, Diagnostic, Sink};
use crate::lower::reference::lookup::{lacks, unmatched};
use crate::mapping::{AuthMapping, Carrier, Mapping, Variables};
use crate::model::{
    self, Authentication, Client, Grant, Login, Placement, SchemeExtension, Source,
};
use crate::openapi::{self, Api, Mechanism, SecurityScheme};
use std::collections::BTreeSet;

/// One `auth` entry while it is lowered.
struct Entry<'a> {
    api: &'a Api,
    mapping: &'a Mapping,
    names: &'a Names,
    key: &'a str,
    stated: &'a AuthMapping,
    /// Attributes that other ways have.
    taken: &'a BTreeSet<String>,
}

/// One method of an entry.
struct Lowered {
    rank: u8,
    authentication: Authentication,
    login: Option<Login>,
    /// The arguments that the login's placeholders add to the provider block.
    inputs: Vec<Source>,
}

impl Lowered {
    fn new(rank: u8, authentication: Authentication) -> Self {
        Self {
            rank,
            authentication,
            login: None,
            inputs: Vec::new(),
        }
    }

    fn granted(rank: u8, grant: Grant) -> Self {
        Self::new(rank, Authentication::Granted(Box::new(grant)))
    }
}

/// Builds the methods of the entry `key`: its main one, a second OAuth flow if the scheme has two, and one for each
/// token source under `from`. `taken` are the attribute names of other methods.
pub fn ways(
    api: &Api,
    mapping: &Mapping,
    names: &Names,
    key: &str,
    taken: &BTreeSet<String>,
    sink: &mut Sink,
) -> Vec<Way> {
    let stated = &mapping.provider.auth[key];
    let entry = Entry {
        api,
        mapping,
        names,
        key,
        stated,
        taken,
    };
    let scheme = match &stated.scheme {
        None => None,
        Some(wanted) => match api.security_schemes.get(&wanted.value) {
            Some(scheme) => Some(scheme),
            None => {
                let message = lacks("security scheme", &wanted.value);
                let known = api.security_schemes.keys().cloned().collect();
                unmatched(sink, &wanted.position, message, &wanted.value, known);
                return Vec::new();
            }
        },
    };
    if stated.ignore {
        return Vec::new();
    }
    let carried = entry.carrier().map(|carrier| match carrier {
        Carrier::Bearer => SecurityScheme::Bearer,
        Carrier::Basic => SecurityScheme::Basic,
        Carrier::Named(location, name) => SecurityScheme::ApiKey {
            location: scheme::location_name(*location).to_owned(),
            name: name.clone(),
        },
    });
    // The entry's `to` replaces the scheme, unless the entry needs that scheme's OAuth flow.
    let scheme = carried.as_ref().filter(|_| !entry.names_flow()).or(scheme);
    let schemes = entry.schemes();
    let main = match mapping.provider.hooks.logins.get(key) {
        Some(login) => entry.login(login, scheme, sink),
        None => entry.main_method(scheme, sink),
    };
    let Some(main) = main else {
        return Vec::new();
    };
    let rank = main.rank;
    let mut ways = vec![main];
    if entry.has_both_flows(scheme) {
        let grant = entry.oauth(model::Flow::ClientCredentials, scheme, sink);
        ways.extend(grant.map(|grant| Lowered::granted(3, grant)));
    }
    for flow in &stated.from {
        let attribute = match flow {
            model::Flow::Command => format!("{key}_command"),
            _ => format!("{key}_file"),
        };
        let mut grant = scheme::empty(*flow, entry.source(&attribute));
        grant.placement = entry.placement(scheme);
        ways.push(Lowered::granted(rank, grant));
    }
    entry.report_unused_variables(&ways, sink);
    let ways = ways.into_iter().enumerate();
    ways.map(|(index, way)| Way {
        rank: way.rank,
        label: format!("{key} {index}"),
        schemes: schemes.clone(),
        entry: Some(stated.position.clone()),
        is_everywhere: stated.scheme.is_none() && entry.carrier().is_some(),
        scoped: stated.scopes.is_some(),
        extension: entry.extension(&way),
        authentication: way.authentication,
        inputs: way.inputs,
    })
    .collect()
}

impl Entry<'_> {
    fn carrier(&self) -> Option<&Carrier> {
        self.mapping.provider.carrier(self.key)
    }

    /// Whether the entry asks for a token from an OAuth 2 flow.
    fn names_flow(&self) -> bool {
        let stated = self.stated;
        let has_several = matches!(stated.environment, Variables::Several(_));
        stated.flow.is_some()
            || stated.scopes.is_some()
            || stated.token_url.is_some()
            || has_several && self.carrier() != Some(&Carrier::Basic)
    }

    /// The schemes that the entry satisfies. A token without `scheme` and `to` satisfies all that take a bearer token.
    fn schemes(&self) -> Vec<String> {
        if let Some(scheme) = &self.stated.scheme {
            return vec![scheme.value.clone()];
        }
        let all = self.api.security_schemes.iter();
        let all = all.filter(|(name, _)| !self.api.scheme_origins.contains_key(*name));
        all.filter(|(name, scheme)| match self.stated.digest {
            _ if self.carrier().is_some() => false,
            true => {
                **scheme == SecurityScheme::Basic
                    || self.api.mechanism(name) == Some(Mechanism::Digest)
            }
            false => matches!(scheme, SecurityScheme::Bearer | SecurityScheme::OAuth(_)),
        })
        .map(|(name, _)| name.clone())
        .collect()
    }

    fn main_method(&self, scheme: Option<&SecurityScheme>, sink: &mut Sink) -> Option<Lowered> {
        if self.is_digest() {
            let [username, password] = self.roles(["username", "password"]);
            return Some(Lowered::new(5, scheme::basic(username, password)));
        }
        if let Some(flow) = self.flow(scheme).or_else(|| self.implied_flow()) {
            let grant = self.oauth(flow, scheme, sink)?;
            // These flows also have client credentials, so they must rank before that flow.
            let rank = match flow {
                model::Flow::ClientCredentials => 3,
                _ => 2,
            };
            return Some(Lowered::granted(rank, grant));
        }
        let key = self.key;
        let api_key = |location: &str, name: &str| {
            let mut method = scheme::key(self.source(key), location, name);
            if let Authentication::ApiKey { prefix, .. } = &mut method {
                *prefix = self.stated.prefix.clone().unwrap_or_default();
            }
            method
        };
        let (rank, authentication) = match scheme {
            Some(SecurityScheme::Basic) => {
                let [username, password] = self.roles(["username", "password"]);
                (4, scheme::basic(username, password))
            }
            Some(SecurityScheme::ApiKey { location, name }) => (1, api_key(location, name)),
            _ => match &self.stated.prefix {
                None => (0, scheme::bearer(self.source(key))),
                Some(_) => (0, api_key("header", "Authorization")),
            },
        };
        Some(Lowered::new(rank, authentication))
    }

    /// The OAuth flow: the one that the entry names, or that its variables imply, or else the document's.
    fn flow(&self, scheme: Option<&SecurityScheme>) -> Option<model::Flow> {
        if self.stated.flow.is_some() {
            return self.stated.flow;
        }
        let Some(SecurityScheme::OAuth(flows)) = scheme else {
            return None;
        };
        match &self.stated.environment {
            Variables::One(_) => return None,
            Variables::Usual if self.key == "token" => return None,
            Variables::Usual => {}
            Variables::Several(names) if names.contains_key("refresh_token") => {
                return Some(model::Flow::RefreshToken);
            }
            Variables::Several(names) if names.contains_key("username") => {
                return Some(model::Flow::Password);
            }
            Variables::Several(names) if names.contains_key("client_id") => {
                return Some(model::Flow::ClientCredentials);
            }
            Variables::Several(_) => {}
        }
        Some(match flows.first()?.way {
            openapi::Way::Password => model::Flow::Password,
            openapi::Way::ClientCredentials => model::Flow::ClientCredentials,
        })
    }

    /// Whether the scheme has a flow for clients beside that for users, and the entry chooses neither.
    fn has_both_flows(&self, scheme: Option<&SecurityScheme>) -> bool {
        let names_user = matches!(&self.stated.environment, Variables::Several(names) if names.contains_key("username"));
        matches!(scheme, Some(SecurityScheme::OAuth(flows)) if flows.len() > 1)
            && self.stated.flow.is_none()
            && self.stated.call.is_none()
            && !names_user
            && self.flow(scheme) == Some(model::Flow::Password)
    }

    fn oauth(
        &self,
        flow: model::Flow,
        scheme: Option<&SecurityScheme>,
        sink: &mut Sink,
    ) -> Option<Grant> {
        // Several methods may share the client's attributes.
        let proof = match self.stated.private_key_jwt {
            true => "private_key",
            false => "client_secret",
        };
        let client = Client {
            id: self.role("client_id"),
            secret: self.role(proof),
        };
        let mut grant = match flow {
            model::Flow::ClientCredentials => {
                let [id, secret] = self.roles(["client_id", proof]);
                let mut grant = scheme::empty(flow, id);
                grant.second = Some(secret);
                grant
            }
            model::Flow::RefreshToken => {
                let [token] = self.roles(["refresh_token"]);
                let mut grant = scheme::empty(flow, token);
                grant.client = Some(client);
                grant
            }
            _ => {
                let [username, password] = self.roles(["username", "password"]);
                let mut grant = scheme::empty(flow, username);
                grant.second = Some(password);
                grant.client = Some(client);
                grant
            }
        };
        let known = match scheme {
            Some(SecurityScheme::OAuth(flows)) => flows.as_slice(),
            _ => &[],
        };
        let wanted = match flow {
            model::Flow::Password => openapi::Way::Password,
            _ => openapi::Way::ClientCredentials,
        };
        let documented = known.iter().find(|flow| flow.way == wanted);
        let documented = documented.or(known.first());
        let refreshed = self
            .stated
            .scheme
            .as_ref()
            .filter(|_| flow == model::Flow::RefreshToken);
        let url = self.stated.token_url.clone();
        let url = url.or_else(|| self.api.refresh_url(&refreshed?.value));
        grant.default_address = match url.or(documented.map(|flow| flow.token_url.clone())) {
            _ if self.discovery_url().is_some() => String::new(),
            Some(url) => self.names.address(&url),
            None => {
                sink.push(
                    Diagnostic::error(
                        Code::MappingValue,
                        format!("`{}` has no token URL", self.key),
                    )
                    .at(&self.stated.position, "")
                    .help("add `token_url`: a URL, or a path on the API's host"),
                );
                return None;
            }
        };
        grant.address = Some(self.role("token_url"));
        grant.scopes = self.stated.scopes.clone().unwrap_or_default();
        grant.fields.clone_from(&self.stated.fields);
        grant.client_in_body = self.stated.client_in_body;
        grant.placement = self.placement(scheme);
        Some(grant)
    }

    /// Where the token is sent, unless it is a plain bearer token.
    fn placement(&self, scheme: Option<&SecurityScheme>) -> Option<Placement> {
        let prefix = self.stated.prefix.clone();
        if let Some(Carrier::Named(location, name)) = self.carrier() {
            return Some(Placement {
                location: *location,
                name: name.clone(),
                prefix: prefix.unwrap_or_default(),
            });
        }
        match scheme.filter(|_| self.carrier().is_none()) {
            Some(SecurityScheme::ApiKey { location, name }) => Some(Placement {
                location: scheme::location(location),
                name: name.clone(),
                prefix: prefix.unwrap_or_default(),
            }),
            _ => prefix.map(|prefix| Placement {
                location: model::KeyLocation::Header,
                name: "Authorization".to_owned(),
                prefix,
            }),
        }
    }

    /// The attributes for `roles`. They get the entry's name as a prefix if another method has the first.
    fn roles<const N: usize>(&self, roles: [&str; N]) -> [Source; N] {
        let first = roles.first().copied().unwrap_or_default();
        let taken = self.taken.contains(&self.names.attribute(first));
        roles.map(|role| match taken {
            true => self.called(&format!("{}_{role}", self.key), role),
            false => self.role(role),
        })
    }

    fn role(&self, role: &str) -> Source {
        self.called(&self.names.attribute(role), role)
    }

    fn source(&self, attribute: &str) -> Source {
        self.called(attribute, attribute)
    }

    fn called(&self, attribute: &str, role: &str) -> Source {
        let environment = match &self.stated.environment {
            Variables::One(name) if attribute == self.key => Some(name.clone()),
            Variables::Several(several) => several.get(role).map(|variable| variable.value.clone()),
            _ => None,
        };
        Source {
            environment: environment.unwrap_or_else(|| self.names.environment(attribute)),
            attribute: attribute.to_owned(),
        }
    }

    /// Reports environment variables for credentials that the entry does not have.
    fn report_unused_variables(&self, ways: &[Lowered], sink: &mut Sink) {
        let Variables::Several(several) = &self.stated.environment else {
            return;
        };
        let attributes = ways.iter().flat_map(|way| {
            let inputs = way.inputs.iter().map(|input| input.attribute.as_str());
            way.authentication.attributes().into_iter().chain(inputs)
        });
        let extensions = Vec::from_iter(ways.iter().map(|way| self.extension(way)));
        let further = extensions.iter().flat_map(SchemeExtension::sources);
        let attributes = attributes.chain(further.map(|(name, _)| name));
        let prefix = format!("{}_", self.key);
        let host = self.names.attribute("");
        let mut known: Vec<String> = attributes
            .map(|name| name.strip_prefix(&host).unwrap_or(name))
            .map(|name| match name {
                // These names keep their first word, even if the entry is called `client` or `token`.
                "client_id" | "client_secret" | "token_url" | "refresh_token" | "discovery_url"
                | "login_url" | "private_key" | "private_key_id" => name.to_owned(),
                _ => name.strip_prefix(&prefix).unwrap_or(name).to_owned(),
            })
            .chain([self.key.to_owned()])
            .collect();
        if known.iter().any(|name| name == "token_url") {
            known.extend(super::oidc::ROLES.map(str::to_owned));
        }
        for (name, variable) in several {
            if !known.contains(name) {
                let message = format!("`{}` has no credential named `{name}`", self.key);
                unmatched(sink, &variable.position, message, name, known.clone());
            }
        }
    }
}
