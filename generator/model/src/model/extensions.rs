//! The further settings of the provider block.

use super::Source;
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};

/// The provider's hook, and the name of its module in `src/hooks`.
pub const BEFORE_REQUEST: &str = "before_request";

#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub struct Extensions {
    /// By the first attribute of an authentication scheme.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    pub schemes: BTreeMap<String, SchemeExtension>,
    /// The scopes and fields of token requests whose braces are no placeholders, although they name a value.
    #[serde(skip_serializing_if = "BTreeSet::is_empty")]
    pub literal_braces: BTreeSet<String>,
    /// Whether the provider offers a token and headers only because no credential is documented.
    #[serde(skip_serializing_if = "super::is_false")]
    pub fallback_credentials: bool,
    /// Whether a provider without credentials fails before its first request.
    #[serde(skip_serializing_if = "super::is_false")]
    pub require_credentials: bool,
    /// The arguments of the provider block that the lock keeps, although inference would now decide otherwise.
    #[serde(skip_serializing_if = "BTreeSet::is_empty")]
    pub kept_settings: BTreeSet<String>,
    /// Whether the provider has the hook of that name.
    #[serde(skip_serializing_if = "super::is_false")]
    pub before_request: bool,
    /// The hook's arguments of the provider block, by name.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    pub arguments: BTreeMap<String, HookArgument>,
    /// The document's description of a credential's format, by its attribute.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    pub formats: BTreeMap<String, String>,
    /// The first attribute of the scheme for the provider's first example, if that is not the first scheme.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub example_scheme: Option<String>,
    /// The resource types whose attribute at this dotted address takes the entries of the provider's `default_NAME`.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    pub default_values: BTreeMap<String, Vec<String>>,
    /// The children that each resource type's delete takes. See [`Provider::cascades`](super::Provider::cascades).
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    pub cascades: BTreeMap<String, super::Cascades>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub beside: Option<super::Beside>,
    /// `All` if the provider has a hook that converts values. Only a stored model has another value.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub hook_points: Option<HookPoints>,
    /// Only a stored model has it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub behaves_as: Option<BehavesAs>,
    /// See [`Provider::safeguards`](super::Provider::safeguards).
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    pub safeguards: BTreeMap<String, Vec<String>>,
}

/// The retired `behaves_as`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum BehavesAs {
    #[serde(rename = "0.1.5")]
    Release015,
    #[serde(rename = "0.1.6")]
    Release016,
    #[serde(rename = "undecided")]
    Undecided,
}

/// The points for which the hooks `encode`, `decode` and `after_read` were written. They always run at all.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum HookPoints {
    /// As up to 0.1.4.
    Basic,
    /// As since 0.1.5.
    All,
    /// Nothing shows which release the hooks were written for.
    Unknown,
}

/// How a scheme differs from its plain kind.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub struct SchemeExtension {
    /// A username and password respond to digest challenges.
    #[serde(skip_serializing_if = "super::is_false")]
    pub digest: bool,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub discovery: Option<Discovery>,
    /// The client secret is a private key; this is the attribute for its ID.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub private_key_jwt: Option<Source>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub oidc: Option<Oidc>,
    /// A login sends its username and password by HTTP basic authentication.
    #[serde(skip_serializing_if = "super::is_false")]
    pub basic_login: bool,
    /// The JSON template of a login's body.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub login_body: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub login: Option<super::Login>,
}

/// The attributes for a workload's identity token, and how the token request has it.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Oidc {
    pub token: Source,
    pub file: Source,
    pub flow: OidcFlow,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum OidcFlow {
    #[default]
    ClientAssertion,
    JwtBearer,
    TokenExchange,
}

impl Oidc {
    pub fn new([token, file]: [Source; 2], flow: OidcFlow) -> Self {
        Self { token, file, flow }
    }
}

/// OpenID Connect discovery of the token URL.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Discovery {
    pub url: Source,
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub default: String,
}

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct HookArgument {
    pub environment: String,
    pub sensitive: bool,
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub description: String,
}

impl SchemeExtension {
    /// Its attributes of the provider block, each with its environment variable.
    pub fn sources(&self) -> impl Iterator<Item = (&str, &str)> {
        let discovery = self.discovery.iter().map(|discovery| &discovery.url);
        let oidc = self.oidc.iter().flat_map(|one| [&one.token, &one.file]);
        discovery
            .chain(&self.private_key_jwt)
            .chain(oidc)
            .map(Source::pair)
    }
}

impl Extensions {
    pub fn is_empty(&self) -> bool {
        *self == Self::default()
    }

    /// The attributes of a resource type that take default values.
    pub fn defaulted<'a>(&'a self, type_name: &'a str) -> impl Iterator<Item = &'a str> {
        let all = self.default_values.iter();
        all.filter(move |(_, types)| types.iter().any(|one| one == type_name))
            .map(|(name, _)| name.as_str())
    }

    /// Whether users write the argument `name` themselves, and it is not taken from an old provider's block.
    pub fn offers(&self, name: &str) -> bool {
        let mut derived = self.beside.iter().flat_map(|old| old.arguments.keys());
        derived.all(|address| address.split('.').next() != Some(name))
    }

    /// Whether an old provider has the type with this address.
    pub fn is_old_type(&self, address: &str) -> bool {
        self.beside
            .as_ref()
            .is_some_and(|old| old.types.contains(address))
    }

    /// The Cargo features of `tfsdk-rest` that the crate needs.
    pub fn features(&self) -> impl Iterator<Item = &'static str> {
        let beside = self.beside.as_ref().map(|_| "beside");
        beside
            .into_iter()
            .chain(self.digest().next().map(|_| "digest"))
    }

    /// The first attributes of the schemes that use digest authentication.
    pub fn digest(&self) -> impl Iterator<Item = &str> {
        let schemes = self.schemes.iter();
        schemes.filter_map(|(name, one)| one.digest.then_some(name.as_str()))
    }

    /// The first attribute of each login with a body template, and that template.
    pub fn login_bodies(&self) -> impl Iterator<Item = (&str, &str)> {
        let schemes = self.schemes.iter();
        schemes.filter_map(|(name, scheme)| Some((name.as_str(), scheme.login_body.as_deref()?)))
    }

    /// Its attributes of the provider block, each with its environment variable.
    pub fn sources(&self) -> Vec<(&str, &str)> {
        let schemes = self.schemes.values().flat_map(SchemeExtension::sources);
        // Several flows may share an attribute.
        let shared = BTreeSet::from_iter(schemes);
        let arguments = self.arguments.iter();
        let arguments = arguments.map(|(name, one)| (name.as_str(), one.environment.as_str()));
        shared.into_iter().chain(arguments).collect()
    }
}
