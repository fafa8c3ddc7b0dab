//! A login: a sequence of requests with named inputs and outputs.

use super::{Gone, Method, gone};

/// The requests whose responses have the credentials for all other requests. They replace the request and the token of the
/// [`Grant`](super::Grant). In a template, `{NAME}` stands for `username`, `password`, a server variable, one of the
/// provider's [`arguments`](super::Provider::arguments), or an output of an earlier step.
///
/// ```
/// use tfsdk_rest::declaration::{Login, LoginOutput, LoginRequest, Method};
///
/// static LOGIN: Login = Login::new(&[LoginRequest::new(Method::Post, "/sessions")
///     .parameters(&[("header:X-Api-Key", "{api_key}")])
///     .outputs(&[LoginOutput::new("session", "cookie:sid"), LoginOutput::new("csrf", "/csrf")])])
/// .needs(&["api_key"])
/// .returns_cookies(&["sid"])
/// .sends(&[("header:X-CSRF", "{csrf}")]);
/// ```
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Login {
    pub(crate) steps: &'static [LoginRequest],
    pub(crate) needs: &'static [&'static str],
    pub(crate) sends: &'static [(&'static str, &'static str)],
    pub(crate) cookies: &'static [&'static str],
    pub(crate) expires: &'static str,
    pub(crate) expired: &'static [Gone],
    pub(crate) logout: Option<LoginRequest>,
}

impl Login {
    /// Each of the `steps` sends the cookies that the earlier ones have got from its origin.
    pub const fn new(steps: &'static [LoginRequest]) -> Self {
        Self {
            steps,
            needs: &[],
            sends: &[],
            cookies: &[],
            expires: "",
            expired: const { &[gone(403)] },
            logout: None,
        }
    }

    /// The provider's arguments without which it is not sent. If the grant's first argument is one of them, the login takes
    /// no username and password of its own.
    pub const fn needs(mut self, arguments: &'static [&'static str]) -> Self {
        self.needs = arguments;
        self
    }

    /// What each request of the session has, in the notation of [`LoginRequest::parameters`].
    pub const fn sends(mut self, parameters: &'static [(&'static str, &'static str)]) -> Self {
        self.sends = parameters;
        self
    }

    /// The cookies that each request of the session returns as they were set. `*` stands for all.
    pub const fn returns_cookies(mut self, names: &'static [&'static str]) -> Self {
        self.cookies = names;
        self
    }

    /// Where a response has the session's lifetime in seconds, or the time at which it ends.
    pub const fn expires(mut self, location: &'static str) -> Self {
        self.expires = location;
        self
    }

    /// The responses besides a 401 by which the API rejects an expired session. The default is a 403.
    pub const fn expired(mut self, responses: &'static [Gone]) -> Self {
        self.expired = responses;
        self
    }

    /// The request that ends each session when the provider stops.
    pub const fn logout(mut self, request: LoginRequest) -> Self {
        self.logout = Some(request);
        self
    }
}

/// One request of a [`Login`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct LoginRequest {
    pub(crate) method: Method,
    pub(crate) path: &'static str,
    pub(crate) is_from_host: bool,
    pub(crate) parameters: &'static [(&'static str, &'static str)],
    pub(crate) body: &'static str,
    pub(crate) is_form: bool,
    pub(crate) outputs: &'static [LoginOutput],
}

impl LoginRequest {
    /// `path` is a template below the endpoint, or empty for the grant's token URL.
    pub const fn new(method: Method, path: &'static str) -> Self {
        Self {
            method,
            path,
            is_from_host: false,
            parameters: &[],
            body: "",
            is_form: false,
            outputs: &[],
        }
    }

    /// Leaves out the endpoint's base path.
    pub const fn at_host(mut self) -> Self {
        self.is_from_host = true;
        self
    }

    /// Templates by their place: `header:NAME`, `query:NAME`, `cookie:NAME`, or `basic` for HTTP basic authentication. One
    /// with an unset argument is left out.
    pub const fn parameters(mut self, all: &'static [(&'static str, &'static str)]) -> Self {
        self.parameters = all;
        self
    }

    /// The body as JSON whose strings are templates. A string alone is sent as XML or plain text.
    pub const fn with_body(mut self, template: &'static str) -> Self {
        self.body = template;
        self
    }

    /// Sends the body as a form.
    pub const fn form_encoded(mut self) -> Self {
        self.is_form = true;
        self
    }

    /// The values that its response must have.
    pub const fn outputs(mut self, outputs: &'static [LoginOutput]) -> Self {
        self.outputs = outputs;
        self
    }
}

/// A secret value in the response to a [`LoginRequest`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct LoginOutput {
    pub(crate) name: &'static str,
    pub(crate) from: &'static str,
    pub(crate) pattern: &'static str,
    pub(crate) is_url_encoded: bool,
}

impl LoginOutput {
    /// `from` is a JSON pointer, `header:NAME`, `cookie:NAME`, or empty for the whole body.
    pub const fn new(name: &'static str, from: &'static str) -> Self {
        Self {
            name,
            from,
            pattern: "",
            is_url_encoded: false,
        }
    }

    /// Takes only the first group of an ECMA-262 `pattern`, or else its whole match.
    pub const fn matching(mut self, pattern: &'static str) -> Self {
        self.pattern = pattern;
        self
    }

    /// Decodes the percent-encoded characters.
    pub const fn url_decoded(mut self) -> Self {
        self.is_url_encoded = true;
        self
    }
}
