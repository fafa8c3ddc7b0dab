//! Decides the provider's base URLs: `endpoint`, the attributes for its server variables, and an attribute for each
//! server that only some operations use.

use super::authentication::Access;
use super::{RESERVED, server_choice};
use crate::diagnostic::Sink;
use crate::lexicon::vendors;
use crate::mapping::{Mapping, ProviderMapping};
use crate::model::{Endpoint, Provider, Server, Variable};
use crate::naming;
use crate::openapi::{self, Api, ServerVariable};
use std::cell::RefCell;
use std::collections::{BTreeMap, BTreeSet};

/// The servers of a provider. Per-operation servers are added as their operations are lowered.
#[derive(Debug)]
pub struct Servers<'a> {
    provider: String,
    mapping: &'a ProviderMapping,
    main: openapi::Server,
    /// Whether the lock has chosen `main`, and inference would choose another.
    is_kept: bool,
    pub access: &'a Access,
    taken: BTreeSet<String>,
    variables: RefCell<BTreeMap<String, Variable>>,
    /// The document's variable name, by attribute.
    owners: RefCell<BTreeMap<String, String>>,
    others: RefCell<BTreeMap<String, Server>>,
}

impl<'a> Servers<'a> {
    /// Chooses the main server: the mapping's, or else one of the document's.
    pub fn new(api: &Api, whole: &'a Mapping, provider: &str, access: &'a Access) -> Self {
        let (mapping, known) = (&whole.provider, api.servers.iter());
        let main = match &mapping.endpoint {
            Some(url) => {
                let variables: Vec<ServerVariable> =
                    known.flat_map(|server| server.variables.clone()).collect();
                openapi::Server::new(url, &variables)
            }
            None => server_choice::default(api),
        };
        let mut taken: BTreeSet<String> = RESERVED.map(str::to_owned).into();
        for scheme in access.authentication() {
            taken.extend(scheme.attributes().into_iter().map(str::to_owned));
        }
        let extensions = super::extensions::lower(mapping, provider, access);
        taken.extend(
            extensions
                .sources()
                .iter()
                .map(|(name, _)| (*name).to_owned()),
        );
        Self {
            provider: provider.to_owned(),
            mapping,
            main,
            is_kept: false,
            access,
            taken,
            variables: RefCell::default(),
            owners: RefCell::default(),
            others: RefCell::default(),
        }
    }

    /// Uses a base path that only the API's description mentions, if the document has no server: "All routes are
    /// prefixed with `/v1/`".
    pub fn with_described_prefix(mut self, api: &Api) -> Self {
        if self.mapping.endpoint.is_none()
            && self.main.url.trim_matches('/').is_empty()
            && let Some(prefix) = described_prefix(&api.description)
            && !api
                .operations
                .iter()
                .any(|one| one.path.starts_with(&format!("{prefix}/")))
        {
            self.main = openapi::Server::new(prefix, &[]);
        }
        self
    }

    /// Reserves the names of further attributes of the provider block.
    pub fn beside<'b>(mut self, names: impl Iterator<Item = &'b str>) -> Self {
        self.taken.extend(names.map(str::to_owned));
        self
    }

    /// Takes the main server of the `locked` model while the document lists it, unless it is a mock. Must run once all
    /// names are reserved.
    pub fn keeping(mut self, api: &Api, locked: Option<&Provider>, sink: &mut Sink) -> Self {
        let Some(locked) = locked.filter(|_| self.mapping.endpoint.is_none()) else {
            return self;
        };
        let inferred = self.preview(&self.main);
        let is_locked = |server: &&openapi::Server| self.preview(server) == locked.endpoint.default;
        let Some(server) = api.servers.iter().find(is_locked) else {
            return self;
        };
        if inferred == locked.endpoint.default || !server_choice::may_stay(api, server, locked) {
            return self;
        }
        sink.push(server_choice::offer(&locked.endpoint.default, &inferred));
        (self.main, self.is_kept) = (server.clone(), true);
        self
    }

    /// The URL that `server` would give as the main one. It adds no attribute.
    fn preview(&self, server: &openapi::Server) -> String {
        let url = self.template(server);
        self.variables.take();
        self.owners.take();
        url
    }

    /// The argument that the lock has decided, if any.
    pub fn kept(&self) -> Option<String> {
        self.is_kept.then(|| "endpoint".to_owned())
    }

    /// The provider's `endpoint`.
    pub fn endpoint(&self) -> Endpoint {
        let stated = self.mapping.endpoint_environment.clone();
        Endpoint {
            default: self.template(&self.main),
            environment: stated.unwrap_or_else(|| self.environment("endpoint")),
        }
    }

    /// The variables and per-operation servers collected so far.
    pub fn found(&self) -> (BTreeMap<String, Variable>, BTreeMap<String, Server>) {
        (
            self.variables.borrow().clone(),
            self.others.borrow().clone(),
        )
    }

    /// The name of the provider attribute with the operation's base URL, which is added if new. Empty for `endpoint`.
    pub fn of(&self, operation: &openapi::Operation) -> String {
        let absolute = operation.servers.iter().find(|server| server.is_absolute());
        let Some(own) = absolute.or(operation.servers.first()) else {
            return String::new();
        };
        let main = self.template(&self.main);
        let template = self.template(own);
        let default = match (host(&template), host(&main)) {
            (Some((own, path)), Some((main, _))) if own == main => match path {
                "" => "/".to_owned(),
                path => path.to_owned(),
            },
            _ if template.is_empty() => "/".to_owned(),
            _ => template,
        };
        let path = host(&main).map_or(main.as_str(), |(_, path)| path);
        let same = default.trim_end_matches('/') == path.trim_end_matches('/');
        if default == main || default.starts_with('/') && same {
            return String::new();
        }
        let mut others = self.others.borrow_mut();
        let known = others.iter().find(|(_, server)| server.default == default);
        if let Some((name, _)) = known {
            return name.clone();
        }
        let mut name = attribute_name(&default);
        let variables = self.owners.borrow();
        while others.contains_key(&name)
            || self.taken.contains(&name)
            || variables.contains_key(&name)
        {
            name = format!("other_{name}");
        }
        let server = Server {
            default,
            environment: self.environment(&name),
        };
        others.insert(name.clone(), server);
        name
    }

    fn environment(&self, attribute: &str) -> String {
        naming::environment_variable(&format!("{}_{attribute}", self.provider))
    }

    /// Returns the URL with each variable renamed to its attribute, and records those attributes. A variable with only
    /// one allowed value is substituted.
    fn template(&self, server: &openapi::Server) -> String {
        let mut texts = BTreeMap::new();
        for variable in &server.variables {
            let own = self.mapping.variables.get(&variable.name);
            let default = own.and_then(|own| own.default.as_ref());
            let default = default.or(variable.default.as_ref());
            let text = match (variable.values.as_slice(), default) {
                ([only], None) => only.clone(),
                ([only], Some(default)) if only == default => only.clone(),
                _ => {
                    let name = self.attribute(variable);
                    let stated = own.and_then(|own| own.environment.clone());
                    let decided = Variable {
                        environment: stated.unwrap_or_else(|| self.environment(&name)),
                        default: default.cloned(),
                        // A default outside the enum shows that the enum is incomplete.
                        values: match default {
                            Some(default) if !variable.values.contains(default) => Vec::new(),
                            _ => variable.values.clone(),
                        },
                        description: variable.description.clone(),
                    };
                    let mut variables = self.variables.borrow_mut();
                    variables.entry(name.clone()).or_insert(decided);
                    format!("{{{name}}}")
                }
            };
            texts.insert(variable.name.as_str(), text);
        }
        // One pass, so that substituted text is not substituted again.
        let (mut url, mut rest) = (String::new(), server.url.as_str());
        while let Some((before, after)) = rest.split_once('{')
            && let Some((name, after)) = after.split_once('}')
        {
            url.push_str(before);
            match texts.get(name) {
                Some(text) => url.push_str(text),
                None => url.push_str(&format!("{{{name}}}")),
            }
            rest = after;
        }
        url.push_str(rest);
        url.trim_end_matches('/').to_owned()
    }

    fn attribute(&self, variable: &ServerVariable) -> String {
        let name = naming::attribute(&variable.name).unwrap_or_else(|_| "variable".to_owned());
        let is_other = self.others.borrow().contains_key(&name);
        let mut name = match is_other || self.taken.contains(&name) || naming::is_reserved(&name) {
            true => format!("server_{name}"),
            false => name,
        };
        // Two variables that are spelled differently, such as `a-b` and `a_b`, are two attributes.
        let mut owners = self.owners.borrow_mut();
        while owners
            .get(&name)
            .is_some_and(|owner| *owner != variable.name)
        {
            name = format!("other_{name}");
        }
        owners.insert(name.clone(), variable.name.clone());
        name
    }
}

fn described_prefix(description: &str) -> Option<&str> {
    let phrases = vendors::PATH_PREFIX_PHRASES;
    let (_, rest) = phrases
        .iter()
        .find_map(|phrase| description.split_once(phrase))?;
    let word = rest.split_whitespace().next()?;
    let path = word
        .trim_matches(['`', '"', '\'', '.', ','])
        .trim_end_matches('/');
    let is_plain = |one: char| one.is_ascii_alphanumeric() || "/._-".contains(one);
    (path.starts_with('/') && path.chars().all(is_plain)).then_some(path)
}

/// Splits a URL into its origin and its path.
fn host(address: &str) -> Option<(&str, &str)> {
    let start = address.find("://")? + 3;
    let end = address[start..].find('/').map(|end| start + end);
    Some(address.split_at(end.unwrap_or(address.len())))
}

/// A name for a URL: the first specific label of its host, or else its path.
pub fn label(address: &str) -> String {
    let words: Vec<&str> = match host(address) {
        Some((host, _)) => {
            let host = host.split("://").last().unwrap_or_default();
            let labels = host.split(['.', ':']);
            let mut specific = labels.filter(|label| {
                !vendors::PLAIN_HOST_LABELS.contains(label) && !label.contains('{')
            });
            specific.next().into_iter().collect()
        }
        None => address.split('/').collect(),
    };
    naming::attribute(&words.join("_")).unwrap_or_else(|_| "root".to_owned())
}

fn attribute_name(address: &str) -> String {
    format!("{}_endpoint", label(address))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn addresses_have_names() {
        for (address, name) in [
            ("https://uploads.acme.example/v1", "uploads_endpoint"),
            ("https://api.files.acme.example", "files_endpoint"),
            ("https://{region}.acme.example", "acme_endpoint"),
            ("/v1", "v1_endpoint"),
            ("/api/v1", "api_v1_endpoint"),
            ("/", "root_endpoint"),
        ] {
            assert_eq!(attribute_name(address), name);
        }
    }
}
