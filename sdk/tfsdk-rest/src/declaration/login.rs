//! A login: a sequence of requests with named inputs and outputs.

use super::{Gone, Method, gone};

builder! {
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
        /// Each sends the cookies that the earlier ones have got from its origin.
        pub(crate) steps: &'static [LoginRequest],
    }
    defaults {
        /// The provider's arguments without which it is not sent. If the grant's first argument is one of them, the login takes
        /// no username and password of its own.
        pub(crate) needs: &'static [&'static str] = &[] => needs(_),
        /// What each request of the session has, in the notation of [`LoginRequest::parameters`].
        pub(crate) sends: &'static [(&'static str, &'static str)] = &[] => sends(_),
        /// The cookies that each request of the session returns as they were set. `*` stands for all.
        pub(crate) cookies: &'static [&'static str] = &[] => returns_cookies(_),
        /// Where a response has the session's lifetime in seconds, or the time at which it ends.
        pub(crate) expires: &'static str = "" => expires(_),
        /// The responses besides a 401 by which the API rejects an expired session. The default is a 403.
        pub(crate) expired: &'static [Gone] = const { &[gone(403)] } => expired(_),
        /// The request that ends each session when the provider stops.
        pub(crate) logout: Option<LoginRequest> = None => logout(Some(LoginRequest)),
    }
}

builder! {
    /// One request of a [`Login`].
    #[derive(Clone, Copy, Debug, PartialEq, Eq)]
    pub struct LoginRequest {
        pub(crate) method: Method,
        /// A template below the endpoint, or empty for the grant's token URL.
        pub(crate) path: &'static str,
    }
    defaults {
        /// Leaves out the endpoint's base path.
        pub(crate) is_from_host: bool = false => at_host(),
        /// Templates by their place: `header:NAME`, `query:NAME`, `cookie:NAME`, or `basic` for HTTP basic authentication. One
        /// with an unset argument is left out.
        pub(crate) parameters: &'static [(&'static str, &'static str)] = &[] => parameters(_),
        /// The body as JSON whose strings are templates. A string alone is sent as XML or plain text.
        pub(crate) body: &'static str = "" => with_body(_),
        /// Sends the body as a form.
        pub(crate) is_form: bool = false => form_encoded(),
        /// The values that its response must have.
        pub(crate) outputs: &'static [LoginOutput] = &[] => outputs(_),
    }
}

builder! {
    /// A secret value in the response to a [`LoginRequest`].
    #[derive(Clone, Copy, Debug, PartialEq, Eq)]
    pub struct LoginOutput {
        pub(crate) name: &'static str,
        /// A JSON pointer, `header:NAME`, `cookie:NAME`, or empty for the whole body.
        pub(crate) from: &'static str,
    }
    defaults {
        /// Takes only the first group of an ECMA-262 `pattern`, or else its whole match.
        pub(crate) pattern: &'static str = "" => matching(_),
        /// Decodes the percent-encoded characters.
        pub(crate) is_url_encoded: bool = false => url_decoded(),
    }
}
