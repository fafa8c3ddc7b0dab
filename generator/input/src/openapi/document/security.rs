//! Reads a document's security schemes and requirements, in the terms of OpenAPI 3.0.

use super::relative_url;
use crate::diagnostic::{Code, Diagnostic, Sink};
use crate::openapi::{Api, Dialect};
use crate::source::{Pointer, Position, Tree};
use std::collections::{BTreeMap, BTreeSet};

/// How requests may authenticate.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum SecurityScheme {
    /// A key: `header`, `query` or `cookie`, and its name there.
    ApiKey {
        location: String,
        name: String,
    },
    Bearer,
    Basic,
    /// The OAuth 2 flows that need no browser. An OpenID Connect scheme declares none.
    OAuth(Vec<Flow>),
    /// A client certificate (`mutualTLS`).
    Certificate,
    /// An unsupported scheme, with the reason; that is empty if it was reported already.
    Other(String),
}

/// What a scheme specifies beyond its [`SecurityScheme`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Mechanism {
    Digest,
    /// With its `openIdConnectUrl`.
    OpenIdConnect(String),
    /// AWS Signature Version 4, which documents describe as an API key.
    SigV4,
    /// An API key in this header or parameter, whose name suggests a value that differs for each request.
    Signature(String),
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Flow {
    pub way: Way,
    /// The token endpoint: a URL, a path on the API's host, or one that begins with a dot and is relative to the endpoint.
    pub token_url: String,
}

/// The OAuth 2 grant type.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Way {
    Password,
    ClientCredentials,
}

/// The `security` of a document or operation: alternatives, each with the schemes that it needs together.
pub(crate) fn requirements(node: &Tree) -> Option<Vec<Vec<String>>> {
    let Some(Tree::Array(alternatives)) = node.get("security") else {
        return None;
    };
    let names = alternatives.iter().map(|alternative| {
        let members = alternative.members().iter();
        members.map(|(name, _)| scheme_name(name)).collect()
    });
    Some(names.collect())
}

/// Since 3.2, a requirement may name its scheme by a URI. That is the name of a scheme in another file.
fn scheme_name(written: &str) -> String {
    let local = written.strip_prefix("#/components/securitySchemes/");
    local.unwrap_or(written).to_owned()
}

/// The schemes in other files that the requirements of the current document name.
fn external_schemes(api: &Api, declared: &Tree, sink: &mut Sink) -> Vec<(String, Position)> {
    let source = api.sources.file(api.file);
    let items = source
        .tree
        .get("paths")
        .map(Tree::members)
        .unwrap_or_default();
    let operations = items.iter().flat_map(|(_, item)| item.members());
    let holders = operations
        .map(|(_, operation)| operation)
        .chain([&source.tree]);
    let names = holders.filter_map(requirements).flatten().flatten();
    let uris: BTreeSet<String> = names
        .filter(|name| name.contains('/') && declared.get(name).is_none())
        .collect();
    let root = Position::root(api.file);
    let mut found = Vec::new();
    for uri in uris {
        match crate::openapi::reference::named(api, &root, &uri) {
            Some(position) => found.push((uri, position)),
            None => sink.push(
                Diagnostic::warning(
                    Code::UnresolvedReference,
                    format!("the security scheme `{uri}` cannot be resolved"),
                )
                .at(&root.child("security"), "this security scheme is skipped")
                .help("correct the URI, or declare the scheme under `components.securitySchemes`"),
            ),
        }
    }
    found
}

/// Whether the `security` of a document or operation is empty, or has only the empty requirement.
pub(crate) fn is_anonymous(node: &Tree) -> bool {
    let Some(Tree::Array(schemes)) = node.get("security") else {
        return false;
    };
    schemes.iter().all(|scheme| scheme.members().is_empty())
}

/// The security schemes of one document with their positions, by name.
pub type Schemes = BTreeMap<String, (SecurityScheme, Position)>;

/// Reads the schemes of the current document, `api.file`.
pub fn read(api: &Api, sink: &mut Sink) -> Schemes {
    let mut found = Schemes::new();
    let pointer = match api.dialect {
        Dialect::V2 => Pointer::parse("/securityDefinitions"),
        Dialect::V3 | Dialect::V31 => Pointer::parse("/components/securitySchemes"),
    };
    let source = api.sources.file(api.file);
    let none = Tree::Null;
    let schemes = source.at(&pointer).unwrap_or(&none);
    let section = Position {
        file: api.file,
        pointer,
    };
    let declared = schemes.members().iter();
    let mut all: Vec<(String, Position)> = declared
        .map(|(name, _)| (name.to_string(), section.child(name)))
        .collect();
    if api.dialect == Dialect::V31 {
        all.extend(external_schemes(api, schemes, sink));
    }
    for (name, position) in all {
        let Some(resolved) = crate::openapi::reference::resolve_or_report(
            api,
            &position,
            "this security scheme is skipped",
            sink,
        ) else {
            continue;
        };
        let file = api.sources.file(resolved.file);
        let Some(node) = file.at(&resolved.pointer) else {
            continue;
        };
        let mut scheme = scheme(node);
        if let SecurityScheme::OAuth(flows) = &mut scheme {
            for flow in flows {
                flow.token_url = relative_url::resolve(api, api.file, &flow.token_url);
            }
        }
        if let SecurityScheme::ApiKey { location, name } = &scheme
            && let Some(warning) =
                crate::openapi::operation::invalid_api_key(&position, name, location)
        {
            sink.push(warning);
            scheme = SecurityScheme::Other(String::new());
        }
        found.insert(name, (scheme, position));
    }
    found
}

/// Adds a document's schemes to [`Api::security_schemes`]. Returns the new names of conflicting ones.
pub(crate) fn add(
    api: &mut Api,
    schemes: &Schemes,
    origin: Option<&String>,
    sink: &mut Sink,
) -> BTreeMap<String, String> {
    let mut renamed = BTreeMap::new();
    for (name, (scheme, place)) in schemes {
        let mut own = name.clone();
        let mut number = 1;
        while (api.security_schemes.get(&own))
            .is_some_and(|known| known != scheme || api.scheme_origins.get(&own) != origin)
            || (own != *name && schemes.contains_key(&own))
        {
            number += 1;
            own = format!("{name}_{number}");
        }
        if own != *name {
            sink.push(
                Diagnostic::note(
                    Code::Conflict,
                    format!("two documents define the security scheme `{name}` differently"),
                )
                .at(place, format!("this one is renamed to `{own}`"))
                .help(format!("refer to it in the mapping as `scheme: {own}`")),
            );
            renamed.insert(name.clone(), own.clone());
        }
        api.security_schemes.insert(own.clone(), scheme.clone());
        if let Some(origin) = origin {
            api.scheme_origins.insert(own.clone(), origin.clone());
        }
        api.scheme_places
            .entry(own)
            .or_insert_with(|| place.clone());
    }
    renamed
}

fn scheme(node: &Tree) -> SecurityScheme {
    let text = |name: &str| node.get(name).and_then(Tree::as_str).unwrap_or_default();
    match (text("type"), text("scheme").to_ascii_lowercase().as_str()) {
        ("apiKey", _) => SecurityScheme::ApiKey {
            location: text("in").to_owned(),
            name: text("name").trim().to_owned(),
        },
        ("basic", _) | ("http", "basic") => SecurityScheme::Basic,
        ("http", "bearer") => SecurityScheme::Bearer,
        ("oauth2" | "openIdConnect", _) => SecurityScheme::OAuth(flows(node)),
        ("mutualTLS", _) => SecurityScheme::Certificate,
        _ if !matches!(node, Tree::Object(_)) => {
            SecurityScheme::Other("it is not an object".to_owned())
        }
        ("", _) => SecurityScheme::Other("it has no `type`".to_owned()),
        ("http", "") => SecurityScheme::Other("it has no `scheme`".to_owned()),
        ("http", other) => SecurityScheme::Other(format!("it uses HTTP `{other}` authentication")),
        (other, _) => SecurityScheme::Other(format!("its type `{other}` is unknown")),
    }
}

fn mechanism(name: &str, node: &Tree) -> Option<Mechanism> {
    let text = |key: &str| {
        node.get(key)
            .and_then(Tree::as_str)
            .unwrap_or_default()
            .trim()
    };
    let has = |text: &str, words: &[&str]| {
        let text = text.to_ascii_lowercase().replace(['_', '-', '.'], "");
        words.iter().any(|word| text.contains(word))
    };
    let is_sigv4 = has(text("x-amazon-apigateway-authtype"), &["sigv4", "awsiam"])
        || has(name, &["sigv4"]) && has(text("name"), &["authorization"]);
    match text("type") {
        "http" if text("scheme").eq_ignore_ascii_case("digest") => Some(Mechanism::Digest),
        "openIdConnect" => Some(text("openIdConnectUrl"))
            .filter(|url| !url.is_empty())
            .map(|url| Mechanism::OpenIdConnect(url.to_owned())),
        "apiKey" if is_sigv4 => Some(Mechanism::SigV4),
        "apiKey" if has(text("name"), &["signature", "hmac"]) => {
            Some(Mechanism::Signature(text("name").to_owned()))
        }
        _ => None,
    }
}

fn flows(node: &Tree) -> Vec<Flow> {
    let flow = |way, node: &Tree| {
        let token_url = node.get("tokenUrl").and_then(Tree::as_str);
        Some(Flow {
            way,
            token_url: token_url?.trim().to_owned(),
        })
    };
    let swagger_flow = match node.get("flow").and_then(Tree::as_str) {
        Some("password") => flow(Way::Password, node),
        Some("application") => flow(Way::ClientCredentials, node),
        _ => None,
    };
    let named = |name, way| flow(way, node.get("flows")?.get(name)?);
    let mut flows: Vec<Flow> = swagger_flow.into_iter().collect();
    flows.extend(named("password", Way::Password));
    flows.extend(named("clientCredentials", Way::ClientCredentials));
    flows
}

/// The scopes that a document or an operation needs: for each scheme, those of the first alternative with it.
pub(crate) fn scopes(node: &Tree) -> Vec<(String, String)> {
    let alternatives = node.list("security");
    let mut first = BTreeMap::new();
    for (scheme, scopes) in alternatives.iter().flat_map(Tree::members) {
        first.entry(scheme_name(scheme)).or_insert(scopes);
    }
    let pairs = first.iter().flat_map(|(scheme, scopes)| {
        let scopes = scopes.elements().iter().filter_map(Tree::as_str);
        scopes.map(|scope| (scheme.clone(), scope.to_owned()))
    });
    pairs.collect()
}

impl Api {
    pub fn mechanism(&self, scheme: &str) -> Option<Mechanism> {
        match self.in_scheme(scheme, |node| mechanism(scheme, node))? {
            Mechanism::OpenIdConnect(url) => {
                Some(Mechanism::OpenIdConnect(self.url_of(scheme, &url)?))
            }
            other => Some(other),
        }
    }

    /// Whether `scheme` names an HTTP authentication scheme, implemented or not.
    pub fn is_http_scheme(&self, scheme: &str) -> bool {
        let text = |key| self.in_scheme(scheme, |node| Some(node.get(key)?.as_str()?.to_owned()));
        text("type").as_deref() == Some("http") && text("scheme").is_some_and(|one| !one.is_empty())
    }

    /// Whether other flows of `scheme` list `scope` and that of `way` does not.
    pub fn withholds_scope(&self, scheme: &str, way: Way, scope: &str) -> bool {
        let own = match way {
            Way::Password => "password",
            Way::ClientCredentials => "clientCredentials",
        };
        let lists = |flow: &Tree| flow.get("scopes").and_then(|all| all.get(scope)).is_some();
        let withheld = self.in_scheme(scheme, |node| {
            let flows = node.get("flows")?;
            Some(!lists(flows.get(own)?) && flows.members().iter().any(|(_, flow)| lists(flow)))
        });
        withheld.unwrap_or_default()
    }

    /// The URL at which `scheme` accepts refresh tokens.
    pub fn refresh_url(&self, scheme: &str) -> Option<String> {
        let url = |flow: &Tree| {
            let url = flow.get("refreshUrl").or(flow.get("tokenUrl"))?;
            self.url_of(scheme, url.as_str()?)
        };
        self.in_scheme(scheme, |node| match node.get("flows") {
            Some(flows) => ["authorizationCode", "deviceAuthorization", "password"]
                .into_iter()
                .find_map(|name| url(flows.get(name)?)),
            None => url(node),
        })
    }

    fn url_of(&self, scheme: &str, written: &str) -> Option<String> {
        let file = self.scheme_places.get(scheme)?.file;
        Some(relative_url::resolve(self, file, written))
    }

    fn in_scheme<T>(&self, scheme: &str, read: impl Fn(&Tree) -> Option<T>) -> Option<T> {
        let place =
            crate::openapi::reference::resolve(self, self.scheme_places.get(scheme)?).ok()?;
        read(self.sources.file(place.file).at(&place.pointer)?)
    }
}
