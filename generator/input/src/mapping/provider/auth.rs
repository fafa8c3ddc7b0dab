//! Parses `provider.auth` in the mapping: authentication methods that replace or add to the document's schemes.

use super::login;
use crate::mapping::keys::BlockKey;
use crate::mapping::read::Reader;
use crate::mapping::read::contradiction::Section;
use crate::mapping::{Placed, ProviderMapping, keys};
use crate::model::OidcFlow;
use crate::model::{Flow, KeyLocation};
use crate::source::{Position, Tree};
use std::collections::BTreeMap;
use tfsdk_conventions::collections::IntoMap;

/// Flows that the mapping can name.
pub const FLOWS: [(&str, Flow); 3] = [
    ("client_credentials", Flow::ClientCredentials),
    ("password", Flow::Password),
    ("refresh_token", Flow::RefreshToken),
];

/// Those that add an identity token to client credentials.
const OIDC_FLOWS: [(&str, OidcFlow); 2] = [
    ("jwt_bearer", OidcFlow::JwtBearer),
    ("token_exchange", OidcFlow::TokenExchange),
];

/// One entry of `auth`.
#[derive(Clone, Debug, Default)]
pub struct AuthMapping {
    pub position: Position,
    /// The security scheme of the document.
    pub scheme: Option<Placed<String>>,
    pub flow: Option<Flow>,
    /// Whether a dotted name in a login's body is a path only if the document has it. Only `syntax` sets it.
    pub nests_only_documented: bool,
    pub environment: Variables,
    pub scopes: Option<Vec<String>>,
    /// The token endpoint.
    pub token_url: Option<String>,
    /// Further fields of the token request.
    pub fields: BTreeMap<String, String>,
    pub client_in_body: bool,
    pub private_key_jwt: bool,
    /// The OpenID Connect issuer, or its discovery document.
    pub discovery_url: Option<String>,
    pub digest: bool,
    /// The text before a key in its header.
    pub prefix: Option<String>,
    /// The login operation.
    pub call: Option<Placed<String>>,
    /// Whether the document lacks that operation.
    pub undocumented: bool,
    /// Where its response has the token.
    pub token: Option<String>,
    /// Its properties for the user name and the password.
    pub names: BTreeMap<String, String>,
    /// Further sources of a token: a command or a file.
    pub from: Vec<Flow>,
    pub ignore: bool,
}

/// How a credential is sent, where the document is wrong or silent.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Carrier {
    Bearer,
    Basic,
    /// In the header, cookie, query parameter or form field of this name.
    Named(KeyLocation, String),
}

impl Carrier {
    pub(super) fn parse(text: &str) -> Option<Self> {
        let (location, name) = match text.split_once(':') {
            Some(("header", name)) => (KeyLocation::Header, name.trim()),
            Some(("cookie", name)) => (KeyLocation::Cookie, name.trim()),
            Some(("query", name)) => (KeyLocation::Query, name.trim()),
            Some(("form", name)) => (KeyLocation::Form, name.trim()),
            None if text == "bearer" => return Some(Self::Bearer),
            None if text == "basic" => return Some(Self::Basic),
            _ => return None,
        };
        let is_token = |one: char| one.is_ascii_alphanumeric() || "!#$%&'*+-.^_|~".contains(one);
        let is_name = !name.is_empty() && name.chars().all(is_token);
        is_name.then(|| Self::Named(location, name.to_owned()))
    }
}

impl ProviderMapping {
    /// What `to` says in the entry `key` of `auth`.
    pub fn carrier(&self, key: &str) -> Option<&Carrier> {
        self.hooks.carriers.get(key)
    }

    /// How the entry `key` of `auth` sends an identity token, if its `flow` says so.
    pub fn oidc_flow(&self, key: &str) -> Option<OidcFlow> {
        self.hooks.oidc_flows.get(key).copied()
    }
}

/// Where the credential of `entry` is sent: as its `to` says, or else the first place of a login's session, unless a
/// `scheme` has one.
fn carrier(entry: &Tree, login: Option<&login::LoginMapping>) -> Option<Carrier> {
    match (entry.get("to"), entry.get("scheme")) {
        (Some(to), _) => Carrier::parse(to.as_str()?),
        (None, Some(_)) => None,
        (None, None) => login?.carriers().next(),
    }
}

/// Whether a token request has a string with braces, which may name one of `provider.arguments`.
pub(super) fn may_name_arguments(auth: &Tree) -> bool {
    fn has_braces(tree: &Tree) -> bool {
        tree.as_str().is_some_and(|text| text.contains('{'))
            || tree.elements().iter().any(has_braces)
            || tree.members().iter().any(|(_, member)| has_braces(member))
    }
    auth.members().iter().any(|(_, entry)| {
        let is_template =
            |key: &str| login::is_key(key) || ["body", "call", "fields", "scopes"].contains(&key);
        let mut members = entry.members().iter();
        members.any(|(key, value)| is_template(key) && has_braces(value))
    })
}

fn oidc_flows(auth: &Tree) -> BTreeMap<String, OidcFlow> {
    let flow = |entry: &Tree| {
        let word = entry.get("flow")?.as_str()?;
        Some(OIDC_FLOWS.iter().find(|one| one.0 == word)?.1)
    };
    auth.members()
        .iter()
        .filter_map(|(name, entry)| Some((name.to_string(), flow(entry)?)))
        .into_map()
}

/// The `env` key: the names of environment variables.
#[derive(Clone, Debug, Default)]
pub enum Variables {
    #[default]
    Usual,
    /// For a method with a single argument.
    One(String),
    /// By argument.
    Several(BTreeMap<String, Placed<String>>),
}

impl Reader<'_> {
    /// `auth: {token: {scheme: bearerAuth, env: KIOSK_TOKEN}}`
    pub(crate) fn auth(&mut self, tree: &Tree, at: &Position, provider: &mut ProviderMapping) {
        provider.hooks.oidc_flows = oidc_flows(tree);
        if !matches!(tree, Tree::Object(_)) {
            self.reject(
                at,
                tree,
                "an object with an entry for each authentication method",
            );
        }
        for (name, value) in tree.members() {
            let place = at.child(name);
            if !crate::naming::is_legal(name) {
                let wanted = "a name of lower-case letters, digits and underscores";
                self.reject(&place, &Tree::String(name.clone()), wanted);
                continue;
            }
            let mut entry = self.auth_method(value, &place);
            let login = self.login(value, &mut entry);
            if let Some(carrier) = carrier(value, login.as_ref()) {
                provider.hooks.carriers.insert(name.to_string(), carrier);
            }
            if let Some(login) = login {
                provider.hooks.logins.insert(name.to_string(), login);
            }
            provider.auth.insert(name.to_string(), entry);
        }
    }

    fn auth_method(&mut self, tree: &Tree, at: &Position) -> AuthMapping {
        use keys::AuthKey as Key;
        let mut entry = AuthMapping {
            position: at.clone(),
            ..AuthMapping::default()
        };
        self.contradictions(Section::Auth, tree, at);
        for (key, value, place) in self.members::<Key>(tree, at) {
            match key {
                Key::Scheme => entry.scheme = self.placed(value, place),
                Key::Flow => {
                    let ([client, password, refresh], [jwt, exchange]) = (
                        FLOWS,
                        OIDC_FLOWS.map(|one| (one.0, Flow::ClientCredentials)),
                    );
                    let flows = [client, password, refresh, jwt, exchange];
                    let (words, all) = (flows.map(|one| one.0), flows.map(|one| one.1));
                    entry.flow = self.keyword(value, &place, words, all);
                }
                Key::Env => entry.environment = self.variables(value, &place),
                Key::Scopes => {
                    let scopes = self.strings(value, &place, "a scope");
                    entry.scopes = Some(scopes.into_iter().map(|scope| scope.value).collect());
                }
                Key::TokenUrl => entry.token_url = self.token_url(value, &place),
                Key::Fields => entry.fields = self.texts(value, &place),
                Key::ClientIn => match value.as_str() {
                    Some("body") => entry.client_in_body = true,
                    Some("header") => {}
                    Some("private_key_jwt") => entry.private_key_jwt = true,
                    _ => self.reject(&place, value, "`header`, `body` or `private_key_jwt`"),
                },
                Key::DiscoveryUrl => entry.discovery_url = self.token_url(value, &place),
                Key::Digest => entry.digest = self.flag(value, &place),
                Key::Prefix => entry.prefix = self.line(value, &place),
                Key::To if value.as_str().and_then(Carrier::parse).is_some() => {}
                Key::To => self.reject(
                    &place,
                    value,
                    "`header:NAME`, `cookie:NAME`, `query:NAME`, `form:NAME`, `bearer` or `basic`",
                ),
                Key::Call => entry.call = self.placed(value, place),
                Key::Undocumented => entry.undocumented = self.flag(value, &place),
                Key::Token => entry.token = value.as_str().map(str::to_owned),
                Key::Names => {
                    for (key, value, place) in self.members::<keys::LoginKey>(value, &place) {
                        if let Some(text) = self.text(value, &place) {
                            entry.names.insert(key.name().to_owned(), text);
                        }
                    }
                }
                Key::From => {
                    let wanted = "`command` or `file`";
                    for place in self.strings(value, &place, wanted) {
                        match place.value.as_str() {
                            "command" => entry.from.push(Flow::Command),
                            "file" => entry.from.push(Flow::File),
                            text => {
                                self.reject(&place.position, &Tree::String(text.into()), wanted);
                            }
                        }
                    }
                }
                Key::Ignore => entry.ignore = self.flag(value, &place),
                // Read with the login.
                Key::Steps
                | Key::Body
                | Key::Form
                | Key::Outputs
                | Key::Send
                | Key::Expires
                | Key::Expired
                | Key::Logout => {}
            }
        }
        self.exclusive_mechanisms(&entry, tree);
        entry
    }

    /// Reports keys that belong to different authentication mechanisms.
    fn exclusive_mechanisms(&mut self, entry: &AuthMapping, tree: &Tree) {
        let carrier = tree.get("to").and_then(Tree::as_str);
        let carrier = carrier.and_then(Carrier::parse);
        for (key, _) in tree.members() {
            let pair = match key.as_ref() {
                "scheme" | "env" | "digest" | "ignore" => continue,
                _ if entry.digest => ("digest", "digest authentication uses no token"),
                "to" => continue,
                _ if carrier == Some(Carrier::Basic) => {
                    ("to", "basic authentication uses no token")
                }
                "prefix" if carrier == Some(Carrier::Bearer) => (
                    "to",
                    "a bearer token has the prefix `Bearer`; write `to: header:Authorization`",
                ),
                "names" | "fields" if tree.get("body").is_some() => {
                    ("body", "the template is the whole body of the login")
                }
                "call" | "steps" | "token_url" if entry.discovery_url.is_some() => {
                    ("discovery_url", "discovery finds the token URL")
                }
                _ => continue,
            };
            self.contradiction((pair.0, key), pair.1, &entry.position);
        }
    }

    pub(crate) fn placed(&mut self, tree: &Tree, position: Position) -> Option<Placed<String>> {
        let value = self.text(tree, &position)?;
        Some(Placed { value, position })
    }

    /// The name of a variable, or names by attribute.
    fn variables(&mut self, tree: &Tree, at: &Position) -> Variables {
        if tree.as_str().is_some() {
            return match self.environment(tree, at) {
                Some(name) => Variables::One(name),
                None => Variables::Usual,
            };
        }
        if !matches!(tree, Tree::Object(_)) {
            self.reject(
                at,
                tree,
                "the name of an environment variable, or a map from attributes to such names",
            );
        }
        let mut several = BTreeMap::new();
        for (name, value) in tree.members() {
            let position = at.child(name);
            if let Some(value) = self.environment(value, &position) {
                several.insert(name.to_string(), Placed { value, position });
            }
        }
        Variables::Several(several)
    }
}
