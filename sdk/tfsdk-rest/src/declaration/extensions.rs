//! Additions to a provider's declaration.

use super::{Layout, Login, Safeguard, Source};
use crate::hooks::BeforeRequest;

/// Optional features of a provider, which [`serve_extended`](crate::serve_extended) adds to its declaration.
#[derive(Clone, Copy, Debug, Default)]
pub struct Extensions {
    pub(crate) layouts: &'static [&'static Layout],
    #[cfg(feature = "digest")]
    pub(crate) digest: &'static [&'static str],
    pub(crate) discovery: &'static [(&'static str, Source, &'static str)],
    pub(crate) private_key_jwt: &'static [(&'static str, Source)],
    oidc: &'static [(&'static str, Source, Source, OidcFlow)],
    pub(crate) before_request: Option<BeforeRequest>,
    pub(crate) arguments: &'static [HookArgument],
    pub(crate) has_controls: bool,
    pub(crate) basic_logins: &'static [&'static str],
    pub(crate) literal_braces: &'static [&'static str],
    safeguards: &'static [(&'static str, &'static [Safeguard])],
    login_bodies: &'static [(&'static str, &'static str)],
    logins: &'static [(&'static str, Login)],
    pub(crate) default_values: &'static [(&'static str, &'static [&'static str])],
}

impl Extensions {
    /// No extensions.
    pub const fn new() -> Self {
        Self {
            layouts: &[],
            #[cfg(feature = "digest")]
            digest: &[],
            discovery: &[],
            private_key_jwt: &[],
            oidc: &[],
            before_request: None,
            arguments: &[],
            has_controls: false,
            basic_logins: &[],
            literal_braces: &[],
            safeguards: &[],
            login_bodies: &[],
            logins: &[],
            default_values: &[],
        }
    }

    /// Adds `max_retries`, `requests_per_second`, `request_timeout` and `retry_on_errors` to the provider block, and
    /// `ignore_not_found` and `exists` to each data source for one object. A declared attribute of the same name wins.
    pub const fn controls(mut self) -> Self {
        self.has_controls = true;
        self
    }

    /// Sets the safeguards of each resource type. The name `*` stands for all other types. Without this, every type has
    /// only [`Safeguard::EmptyLists`].
    pub const fn safeguards(
        mut self,
        by_type: &'static [(&'static str, &'static [Safeguard])],
    ) -> Self {
        self.safeguards = by_type;
        self
    }

    pub(crate) fn safeguards_of(&self, type_name: &str) -> &'static [Safeguard] {
        let of = |wanted: &str| self.safeguards.iter().find(|(name, _)| *name == wanted);
        let declared = of(type_name).or_else(|| of(Safeguard::OTHER_TYPES));
        declared.map_or(Safeguard::UNDECLARED, |(_, safeguards)| safeguards)
    }

    /// Adds `default_NAME` to the provider block, and `NAME_all` to resources. Each entry has the dotted address
    /// of an attribute, which ends in `NAME`, and the resource types that have it and update it in place. It is a map, a
    /// list or a set of strings, or a list or a set of objects with a key and a `value`.
    pub const fn default_values(
        mut self,
        attributes: &'static [(&'static str, &'static [&'static str])],
    ) -> Self {
        self.default_values = attributes;
        self
    }

    /// Sets the layouts of the resources that have one.
    pub const fn layouts(mut self, layouts: &'static [&'static Layout]) -> Self {
        self.layouts = layouts;
        self
    }

    /// Makes these [`basic`](super::basic) schemes, named by their first attribute, use HTTP digest
    /// authentication (RFC 7616) instead. Needs the Cargo feature `digest`.
    #[cfg(feature = "digest")]
    pub const fn digest(mut self, schemes: &'static [&'static str]) -> Self {
        self.digest = schemes;
        self
    }

    /// Finds the token URL of OAuth 2 schemes by OpenID Connect discovery, unless it is configured. Each entry has
    /// a scheme's first attribute, the argument for the discovery URL, and that argument's default.
    pub const fn discovery(
        mut self,
        schemes: &'static [(&'static str, Source, &'static str)],
    ) -> Self {
        self.discovery = schemes;
        self
    }

    /// Makes the client secret of OAuth 2 schemes a private key, which signs a client assertion (RFC 7523). Each
    /// entry has a scheme's first attribute and the argument for the key ID.
    pub const fn private_key_jwt(mut self, schemes: &'static [(&'static str, Source)]) -> Self {
        self.private_key_jwt = schemes;
        self
    }

    /// Lets OAuth 2 schemes authenticate with an identity token. Each entry has a scheme's first attribute, the arguments
    /// for the token and for its file, and how the token is sent.
    pub const fn oidc(
        mut self,
        schemes: &'static [(&'static str, Source, Source, OidcFlow)],
    ) -> Self {
        self.oidc = schemes;
        self
    }

    /// Sets the hook that runs before each attempt of each request.
    pub const fn before_request(mut self, hook: BeforeRequest) -> Self {
        self.before_request = Some(hook);
        self
    }

    /// Makes these [`login`](super::login) schemes, named by their first attribute, send the username and the password
    /// by HTTP basic authentication. The body has them too, unless their [`names`](super::Grant::names) are empty.
    pub const fn basic_logins(mut self, schemes: &'static [&'static str]) -> Self {
        self.basic_logins = schemes;
        self
    }

    /// Gives [`login`](super::login) schemes, named by their first attribute, a JSON template as their body. In its
    /// strings, `{NAME}` stands for `username`, `password`, a server variable or one of the [`arguments`](Self::arguments).
    pub const fn login_bodies(mut self, bodies: &'static [(&'static str, &'static str)]) -> Self {
        self.login_bodies = bodies;
        self
    }

    /// Gives [`login`](super::login) schemes, named by their first attribute, their own requests and outputs.
    pub const fn logins(mut self, logins: &'static [(&'static str, Login)]) -> Self {
        self.logins = logins;
        self
    }

    /// Sends these scopes and field values of token requests as they are, although their braces name a server variable or
    /// one of the [`arguments`](Self::arguments).
    pub const fn literal_braces(mut self, texts: &'static [&'static str]) -> Self {
        self.literal_braces = texts;
        self
    }

    /// Adds provider arguments, which that hook reads with [`Attempt::argument`](crate::hooks::Attempt::argument).
    pub const fn arguments(mut self, arguments: &'static [HookArgument]) -> Self {
        self.arguments = arguments;
        self
    }

    /// The argument for the discovery URL of `scheme`, and its default.
    pub(crate) fn discovery_of(&self, scheme: &str) -> Option<(Source, &'static str)> {
        let found = self.discovery.iter().find(|(name, ..)| *name == scheme);
        found.map(|(_, source, default)| (*source, *default))
    }

    /// The argument for the key ID, if `scheme` uses `private_key_jwt`.
    pub(crate) fn key_id_of(&self, scheme: &str) -> Option<Source> {
        entry(self.private_key_jwt, scheme)
    }

    pub(crate) fn login_of(&self, scheme: &str) -> Option<Login> {
        entry(self.logins, scheme)
    }

    pub(crate) fn login_body_of(&self, scheme: &str) -> Option<&'static str> {
        entry(self.login_bodies, scheme)
    }

    /// The arguments for the identity token of `scheme` and for its file.
    pub(crate) fn oidc_of(&self, scheme: &str) -> Option<([Source; 2], OidcFlow)> {
        let found = self.oidc.iter().find(|(name, ..)| *name == scheme);
        found.map(|(_, token, file, flow)| ([*token, *file], *flow))
    }

    /// The attributes of a resource type that take default values.
    pub(crate) fn defaulted(
        &self,
        type_name: &'static str,
    ) -> impl Iterator<Item = &'static str> + use<> {
        let all = self.default_values.iter();
        all.filter(move |(_, types)| types.contains(&type_name))
            .map(|(name, _)| *name)
    }

    pub(crate) fn layout(&self, type_name: &str) -> Option<&'static Layout> {
        let mut layouts = self.layouts.iter().copied();
        layouts.find(|layout| layout.type_name == type_name)
    }
}

fn entry<T: Copy>(all: &[(&str, T)], key: &str) -> Option<T> {
    all.iter().find(|one| one.0 == key).map(|one| one.1)
}

/// How a token request has the identity token of a workload.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum OidcFlow {
    /// In place of the client's secret (RFC 7523, section 2.2).
    ClientAssertion,
    /// As the grant (RFC 7523, section 2.1).
    JwtBearer,
    /// As the subject of a token exchange (RFC 8693).
    TokenExchange,
}

/// An optional string argument of the provider block, for the `before_request` hook.
#[derive(Clone, Copy, Debug)]
pub struct HookArgument {
    pub(crate) source: Source,
    pub(crate) doc: &'static str,
    pub(crate) sensitive: bool,
}

/// An argument whose value is masked in logs and errors. `environment` is used if it is not set.
pub const fn hook_argument(attribute: &'static str, environment: &'static str) -> HookArgument {
    HookArgument {
        source: (attribute, environment),
        doc: "",
        sensitive: true,
    }
}

impl HookArgument {
    /// Declares that the value is not a secret.
    pub const fn not_sensitive(mut self) -> Self {
        self.sensitive = false;
        self
    }

    /// Markdown for documentation.
    pub const fn describe(mut self, doc: &'static str) -> Self {
        self.doc = doc;
        self
    }
}
