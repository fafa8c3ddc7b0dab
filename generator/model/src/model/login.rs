//! A login: a sequence of requests with named inputs and outputs. It replaces the request and the token of its
//! [`Grant`](super::Grant).

use super::{Gone, Method, is_false};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

/// Templates by their place: `header:NAME`, `query:NAME`, `cookie:NAME` or `basic`.
type Parameters = BTreeMap<String, String>;

/// A login with `{NAME}` for each input and each earlier output in its templates.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub struct Login {
    /// The provider's arguments without which it is not sent, besides the grant's username and password.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub needs: Vec<String>,
    pub steps: Vec<LoginRequest>,
    /// What each request of the session has.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    pub sends: Parameters,
    /// The cookies that go back as they were set; `*` for all.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub cookies: Vec<String>,
    /// Where a response has the session's lifetime or end.
    #[serde(skip_serializing_if = "String::is_empty")]
    pub expires: String,
    /// The responses besides a 401 for an expired session; empty for a 403.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub expired: Vec<Gone>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub logout: Option<LoginRequest>,
}

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct LoginRequest {
    pub method: Method,
    /// Below the endpoint; empty for the grant's token URL.
    pub path: String,
    /// Whether the path replaces that of the endpoint.
    #[serde(default, skip_serializing_if = "is_false")]
    pub from_host: bool,
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub parameters: Parameters,
    /// JSON whose strings are templates.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub body: String,
    #[serde(default, skip_serializing_if = "is_false")]
    pub form: bool,
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub outputs: BTreeMap<String, LoginOutput>,
}

/// A value in the response to a request of a login.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub struct LoginOutput {
    /// A JSON pointer, `header:NAME` or `cookie:NAME`; empty for the whole body.
    pub from: String,
    #[serde(skip_serializing_if = "String::is_empty")]
    pub pattern: String,
    #[serde(skip_serializing_if = "is_false")]
    pub url_encoded: bool,
}

impl Login {
    /// The steps and the logout.
    pub fn requests(&self) -> impl Iterator<Item = &LoginRequest> {
        self.steps.iter().chain(&self.logout)
    }
}

impl LoginOutput {
    pub fn cookie(&self) -> Option<&str> {
        self.from.strip_prefix("cookie:")
    }
}

impl super::Extensions {
    /// The login that is known by the attribute `scheme`, if it has more than its grant.
    pub fn login(&self, scheme: &str) -> Option<&Login> {
        self.schemes.get(scheme)?.login.as_ref()
    }

    /// Each such login, by its first attribute.
    pub fn logins(&self) -> impl Iterator<Item = (&str, &Login)> {
        let schemes = self.schemes.iter();
        schemes.filter_map(|(name, scheme)| Some((name.as_str(), scheme.login.as_ref()?)))
    }

    /// Whether a login needs the provider's argument `name`.
    pub fn is_login_input(&self, name: &str) -> bool {
        self.logins()
            .any(|(_, login)| login.needs.iter().any(|input| input == name))
    }
}
