//! The model of the API's base URLs and their variables.

use serde::{Deserialize, Serialize};

/// The API's main base URL.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Endpoint {
    /// With variables in braces. Empty when the document names no server, only a path when it does
    /// not name the host.
    pub default: String,
    pub environment: String,
}

/// A server URL variable that the provider block sets.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Variable {
    pub environment: String,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub default: Option<String>,
    /// The allowed values; empty for any.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub values: Vec<String>,
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub description: String,
}

/// A base URL that some operations use instead of the `endpoint`.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Server {
    /// A URL, or a path on the host of the `endpoint`.
    pub default: String,
    pub environment: String,
}
