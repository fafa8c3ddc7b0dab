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

builder! {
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
        /// The API's base URL.
        pub endpoint: Endpoint,
    }
    defaults {
        /// The source address for debug mode: `namespace/name` or `host/namespace/name`. Terraform and
        /// OpenTofu each default to their own registry.
        pub address: &'static str = "" => address(_),
        /// Markdown for documentation.
        pub doc: &'static str = "" => doc(_),
        /// Server variables, set in the provider block.
        pub variables: &'static [Variable] = &[] => variables(_),
        /// Path parameters whose defaults can be set in the provider block.
        pub parameters: &'static [Parameter] = &[] => parameters(_),
        /// Additional servers that some operations use.
        pub servers: &'static [Server] = &[] => servers(_),
        /// Authentication schemes, in order of preference.
        pub authentication: &'static [Authentication] = &[] => authentication(_),
        /// The combinations of schemes to use, in order of preference; empty if any one scheme is enough.
        pub signing: Signing = &[] => signing(_),
        /// Whether a provider without credentials fails before its first request.
        pub requires_credentials: bool = false => requiring_credentials(),
        /// The HTTP client settings.
        pub connection: Option<&'static Connection> = None => connection(Some(&'static Connection)),
        /// Headers sent with every request. `{version}` expands to the provider's version and
        /// `{terraform_version}` to Terraform's.
        pub headers: &'static [(&'static str, &'static str)] = &[] => headers(_),
        /// All managed resources.
        pub resources: &'static [&'static Resource] = &[] => resources(_),
        /// All data sources.
        pub data_sources: &'static [&'static DataSource] = &[] => data_sources(_),
        /// All actions.
        pub actions: &'static [&'static Action] = &[] => actions(_),
        /// All ephemeral resources.
        pub ephemeral_resources: &'static [&'static Ephemeral] = &[] => ephemeral_resources(_),
        /// Hand-written resources, data sources and functions.
        pub custom: Option<&'static Custom> = None => custom(Some(&'static Custom)),
        /// The safeguards of each type that declares none of its own.
        pub safeguards: &'static [Safeguard] = Safeguard::UNDECLARED => safeguards(_),
        /// Whether users get the built-in arguments: `max_retries`, `requests_per_second`, `request_timeout` and
        /// `retry_on_errors` in the provider block, and `ignore_not_found` and `exists` in each data source for one
        /// object. A declared attribute of the same name wins.
        pub has_controls: bool = false => controls(),
        /// The hook that runs before each attempt of each request.
        pub before_request: Option<BeforeRequest> = None => before_request(Some(BeforeRequest)),
        /// Further arguments, for a login or that hook, which reads them with
        /// [`Attempt::argument`](crate::hooks::Attempt::argument).
        pub arguments: &'static [HookArgument] = &[] => arguments(_),
        /// The scopes and field values of token requests that are sent as they are, although their braces name a server
        /// variable or one of the `arguments`.
        pub literal_braces: &'static [&'static str] = &[] => literal_braces(_),
    }
}
