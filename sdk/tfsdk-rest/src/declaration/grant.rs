//! Tokens that the provider obtains and renews at run time: by OAuth 2, a login, a command or a file.

use super::{Authentication, Login, Placement};

/// A provider argument and the environment variable used if it is not set.
pub type Source = (&'static str, &'static str);

/// How a token is obtained.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Flow {
    /// The OAuth 2 `client_credentials` grant.
    ClientCredentials,
    /// The OAuth 2 `password` grant.
    Password,
    /// The OAuth 2 `refresh_token` grant.
    RefreshToken,
    /// A login operation that takes a username and password.
    Login,
    /// A program prints it.
    Command,
    /// A file holds it.
    File,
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

builder! {
    /// A token that the provider obtains at run time.
    #[derive(Clone, Copy, Debug, PartialEq, Eq)]
    pub struct Grant {
        /// How the token is obtained.
        pub flow: Flow,
        /// The client ID, username, refresh token, command or path, depending on the flow.
        pub first: Source,
        /// The client's secret or the user's password.
        pub second: Option<Source>,
    }
    defaults {
        /// The optional client ID and secret that accompany a username or refresh token.
        pub client: Option<(Source, Source)> = None,
        /// The argument for the token URL.
        pub address: Option<Source> = None,
        /// The default token URL, or a path on the host of `endpoint`. For a login, a path relative to
        /// `endpoint`.
        pub default_address: &'static str = "",
        /// The scopes to request.
        pub scopes: &'static [&'static str] = &[] => scopes(_),
        /// Additional fields of the token request.
        pub fields: &'static [(&'static str, &'static str)] = &[] => fields(_),
        /// Whether the client ID and secret are sent in the body instead of a header.
        pub client_in_body: bool = false => client_in_body(),
        /// The names of the username and password fields in a login request.
        pub names: (&'static str, &'static str) = ("username", "password"),
        /// Whether a login request is form-encoded instead of JSON.
        pub form: bool = false => as_form(),
        /// JSON pointer to the token in the response, or `header:NAME`.
        pub token: &'static str = "/access_token" => token(_),
        /// Where the token is sent.
        pub placement: Placement = Placement::Prefixed("Authorization", "Bearer ") => placed(_),
        /// The argument for the URL of OpenID Connect discovery, and its default.
        pub discovery: Option<(Source, &'static str)> = None,
        /// The argument for the key ID, if the client's secret is a private key, which signs a client assertion (RFC
        /// 7523).
        pub key_id: Option<Source> = None => private_key_jwt(Some(Source)),
        /// The arguments for an identity token and for its file, and how the token is sent.
        pub oidc: Option<([Source; 2], OidcFlow)> = None,
        /// The requests and outputs of a login.
        pub login: Option<Login> = None => steps(Some(Login)),
        /// The JSON template of the body of a login that has no requests of its own. In its strings, `{NAME}` stands
        /// for `username`, `password`, a server variable or one of the provider's
        /// [`arguments`](super::Provider::arguments).
        pub login_body: Option<&'static str> = None => login_body(Some(&'static str)),
        /// Whether such a login sends the username and the password by HTTP basic authentication. The body has them
        /// too, unless their [`names`](Self::names) are empty.
        pub is_basic_login: bool = false => basic_login(),
    }
}

/// The OAuth 2 `client_credentials` grant.
pub const fn client_credentials(id: Source, secret: Source) -> Grant {
    Grant::new(Flow::ClientCredentials, id, Some(secret))
}

/// The OAuth 2 `password` grant.
pub const fn user_password(user: Source, password: Source) -> Grant {
    Grant::new(Flow::Password, user, Some(password))
}

/// The OAuth 2 `refresh_token` grant.
pub const fn refresh_token(token: Source) -> Grant {
    Grant::new(Flow::RefreshToken, token, None)
}

/// Logs in with a username and password by `POST path`, relative to `endpoint`.
pub const fn login(user: Source, password: Source, path: &'static str) -> Grant {
    let mut grant = Grant::new(Flow::Login, user, Some(password));
    grant.default_address = path;
    grant
}

/// Reads the token from the output of a command, which runs without a shell.
pub const fn token_command(command: Source) -> Grant {
    Grant::new(Flow::Command, command, None)
}

/// Reads the token from a file.
pub const fn token_file(path: Source) -> Grant {
    Grant::new(Flow::File, path, None)
}

/// A token that the provider obtains at run time.
pub const fn granted(grant: &'static Grant) -> Authentication {
    Authentication::Granted(grant)
}

impl Grant {
    /// Adds optional arguments for a client ID and secret.
    pub const fn client(mut self, id: Source, secret: Source) -> Self {
        self.client = Some((id, secret));
        self
    }

    /// Sets the argument for the token URL, and its default.
    pub const fn asked_at(mut self, source: Source, default: &'static str) -> Self {
        self.address = Some(source);
        self.default_address = default;
        self
    }

    /// The names of the username and password fields in the login request.
    pub const fn names(mut self, user: &'static str, password: &'static str) -> Self {
        self.names = (user, password);
        self
    }

    /// Finds the token URL by OpenID Connect discovery, unless it is configured. `url` is the argument for the
    /// discovery URL.
    pub const fn discovery(mut self, url: Source, default: &'static str) -> Self {
        self.discovery = Some((url, default));
        self
    }

    /// Lets the client authenticate with an identity token, from the argument `token` or from the one for its `file`.
    pub const fn oidc(mut self, token: Source, file: Source, flow: OidcFlow) -> Self {
        self.oidc = Some(([token, file], flow));
        self
    }
}
