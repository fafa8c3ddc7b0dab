//! The provider's HTTP settings: TLS, extra headers, retries, timeouts and rate limits.

use super::Source;
use serde::{Deserialize, Serialize};

/// The connection attributes of the provider block, and the fixed connection settings.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Connection {
    /// Additional CA certificates.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub authority: Option<Source>,
    /// A client certificate.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub certificate: Option<Source>,
    /// The client certificate's private key.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub certificate_key: Option<Source>,
    /// Whether the API's certificate is not checked.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub insecure: Option<Source>,
    /// Headers that are added to each request.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub extra_headers: Option<Source>,
    /// The status codes after which a request is retried; empty for the defaults.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub retry_codes: Vec<u16>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub retries: Option<u32>,
    /// In seconds.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub timeout: Option<u32>,
    /// How many requests may start in how many seconds.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub rate_limit: Option<(u32, u32)>,
    /// The most concurrent requests.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub concurrency: Option<u32>,
}

impl Connection {
    /// Its attributes of the provider block.
    pub fn attributes(&self) -> Vec<&str> {
        let sources = self.sources().into_iter();
        sources.map(|(attribute, _)| attribute).collect()
    }

    /// The same, each with its environment variable.
    pub fn sources(&self) -> Vec<(&str, &str)> {
        let sources = [
            &self.authority,
            &self.certificate,
            &self.certificate_key,
            &self.insecure,
            &self.extra_headers,
        ];
        let sources = sources.into_iter().flatten();
        sources.map(Source::pair).collect()
    }
}
