//! The provider: where the API is, how to authenticate, and what is offered.

use super::{
    Action, Authentication, Connection, Custom, DataSource, Ephemeral, HookArgument, Parameter,
    Resource, Safeguard, Server, Signing, Variable,
};
use crate::hooks::BeforeRequest;

/// The API's base URL, which becomes the provider argument `endpoint`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Endpoint {
    /// The default URL, with server variables in braces. It is empty if the document has no server,
    /// and a path if the document has no host.
    pub default: &'static str,
    /// The environment variable used if the attribute is not set.
    pub environment: &'static str,
}

/// A provider: its endpoint, authentication, resources and data sources.
///
/// # Examples
///
/// ```
/// use tfsdk_rest::declaration::*;
///
/// const ENDPOINT: Endpoint = Endpoint {
///     default: "https://{region}.kiosk.example/v1",
///     environment: "KIOSK_ENDPOINT",
/// };
/// static PROVIDER: Provider = Provider::new("kiosk", "1.0.0", ENDPOINT)
///     .address("acme/kiosk")
///     .variables(&[variable("region", "KIOSK_REGION").otherwise("eu")])
///     .authentication(&[bearer("token", "KIOSK_TOKEN")]);
/// ```
#[derive(Clone, Copy, Debug)]
pub struct Provider {
    /// The prefix of all type names.
    pub name: &'static str,
    /// The provider's own version.
    pub version: &'static str,
    /// The source address for debug mode: `namespace/name` or `host/namespace/name`. Terraform and
    /// OpenTofu each default to their own registry.
    pub address: &'static str,
    /// Markdown for documentation.
    pub doc: &'static str,
    /// The API's base URL.
    pub endpoint: Endpoint,
    /// Server variables, set in the provider block.
    pub variables: &'static [Variable],
    /// Path parameters whose defaults can be set in the provider block.
    pub parameters: &'static [Parameter],
    /// Additional servers that some operations use.
    pub servers: &'static [Server],
    /// Authentication schemes, in order of preference.
    pub authentication: &'static [Authentication],
    /// The combinations of schemes to use; empty if any one scheme is enough.
    pub signing: Signing,
    /// Whether a provider without credentials fails before its first request.
    pub requires_credentials: bool,
    /// The HTTP client settings.
    pub connection: Option<&'static Connection>,
    /// Headers sent with every request. `{version}` expands to the provider's version and
    /// `{terraform_version}` to Terraform's.
    pub headers: &'static [(&'static str, &'static str)],
    /// All managed resources.
    pub resources: &'static [&'static Resource],
    /// All data sources.
    pub data_sources: &'static [&'static DataSource],
    /// All actions.
    pub actions: &'static [&'static Action],
    /// All ephemeral resources.
    pub ephemeral_resources: &'static [&'static Ephemeral],
    /// Hand-written resources, data sources and functions.
    pub custom: Option<&'static Custom>,
    /// The safeguards of each type that declares none of its own.
    pub safeguards: &'static [Safeguard],
    /// Whether users get the built-in arguments, such as `max_retries`.
    pub has_controls: bool,
    /// The hook that runs before each attempt of each request.
    pub before_request: Option<BeforeRequest>,
    /// Further arguments, for that hook or a login.
    pub arguments: &'static [HookArgument],
    /// The scopes and field values of token requests whose braces are no placeholders.
    pub literal_braces: &'static [&'static str],
}

impl Provider {
    /// Declares a provider without resources.
    pub const fn new(name: &'static str, version: &'static str, endpoint: Endpoint) -> Self {
        Self {
            name,
            version,
            address: "",
            doc: "",
            endpoint,
            variables: &[],
            parameters: &[],
            servers: &[],
            authentication: &[],
            signing: &[],
            requires_credentials: false,
            connection: None,
            headers: &[],
            resources: &[],
            data_sources: &[],
            actions: &[],
            ephemeral_resources: &[],
            custom: None,
            safeguards: Safeguard::UNDECLARED,
            has_controls: false,
            before_request: None,
            arguments: &[],
            literal_braces: &[],
        }
    }

    /// The source address, for debug mode.
    pub const fn address(mut self, address: &'static str) -> Self {
        self.address = address;
        self
    }

    /// Markdown for documentation.
    pub const fn doc(mut self, doc: &'static str) -> Self {
        self.doc = doc;
        self
    }

    /// Server variables, set in the provider block.
    pub const fn variables(mut self, variables: &'static [Variable]) -> Self {
        self.variables = variables;
        self
    }

    /// Path parameters whose defaults can be set in the provider block.
    pub const fn parameters(mut self, parameters: &'static [Parameter]) -> Self {
        self.parameters = parameters;
        self
    }

    /// Additional servers that some operations use.
    pub const fn servers(mut self, servers: &'static [Server]) -> Self {
        self.servers = servers;
        self
    }

    /// Authentication schemes, in order of preference.
    pub const fn authentication(mut self, schemes: &'static [Authentication]) -> Self {
        self.authentication = schemes;
        self
    }

    /// The combinations of schemes to use, in order of preference.
    pub const fn signing(mut self, signing: Signing) -> Self {
        self.signing = signing;
        self
    }

    /// Makes a provider without credentials fail before its first request.
    pub const fn requiring_credentials(mut self) -> Self {
        self.requires_credentials = true;
        self
    }

    /// The HTTP client settings.
    pub const fn connection(mut self, connection: &'static Connection) -> Self {
        self.connection = Some(connection);
        self
    }

    /// Headers of every request.
    pub const fn headers(mut self, headers: &'static [(&'static str, &'static str)]) -> Self {
        self.headers = headers;
        self
    }

    /// All managed resources.
    pub const fn resources(mut self, resources: &'static [&'static Resource]) -> Self {
        self.resources = resources;
        self
    }

    /// All data sources.
    pub const fn data_sources(mut self, data_sources: &'static [&'static DataSource]) -> Self {
        self.data_sources = data_sources;
        self
    }

    /// All actions.
    pub const fn actions(mut self, actions: &'static [&'static Action]) -> Self {
        self.actions = actions;
        self
    }

    /// All ephemeral resources.
    pub const fn ephemeral_resources(mut self, all: &'static [&'static Ephemeral]) -> Self {
        self.ephemeral_resources = all;
        self
    }

    /// Hand-written resources, data sources and functions.
    pub const fn custom(mut self, custom: &'static Custom) -> Self {
        self.custom = Some(custom);
        self
    }

    /// Sets the safeguards of each type that declares none of its own. Without this, they have only
    /// [`Safeguard::EmptyLists`].
    pub const fn safeguards(mut self, safeguards: &'static [Safeguard]) -> Self {
        self.safeguards = safeguards;
        self
    }

    /// Adds `max_retries`, `requests_per_second`, `request_timeout` and `retry_on_errors` to the provider block, and
    /// `ignore_not_found` and `exists` to each data source for one object. A declared attribute of the same name wins.
    pub const fn controls(mut self) -> Self {
        self.has_controls = true;
        self
    }

    /// Sets the hook that runs before each attempt of each request.
    pub const fn before_request(mut self, hook: BeforeRequest) -> Self {
        self.before_request = Some(hook);
        self
    }

    /// Adds provider arguments, which that hook reads with [`Attempt::argument`](crate::hooks::Attempt::argument).
    pub const fn arguments(mut self, arguments: &'static [HookArgument]) -> Self {
        self.arguments = arguments;
        self
    }

    /// Sends these scopes and field values of token requests as they are, although their braces name a server variable or
    /// one of the [`arguments`](Self::arguments).
    pub const fn literal_braces(mut self, texts: &'static [&'static str]) -> Self {
        self.literal_braces = texts;
        self
    }
}
