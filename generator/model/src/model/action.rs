//! The model of Terraform actions and ephemeral resources, neither of which has state.

use super::{Attributes, Expressions, Operation, Poll, Reason, Wait};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Action {
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub description: String,
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub deprecated: String,
    pub arguments: Attributes,
    pub call: Operation,
    /// Optional attributes, each with the provider attribute that supplies its default.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub from_provider: BTreeMap<String, String>,
    /// The tasks to poll after the request.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub waits: Vec<Wait>,
    /// The documented reads of those tasks.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub polls: Vec<Poll>,
    /// The default timeout in seconds. If set, the action has a `timeouts` attribute.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub limit: Option<u64>,
    /// Response properties that are printed to the user.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub tells: Vec<String>,
    /// The `error` of each request that has one.
    #[serde(default, skip_serializing_if = "Expressions::is_empty")]
    pub jq: Expressions,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub reasons: Vec<Reason>,
}

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Ephemeral {
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub description: String,
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub deprecated: String,
    /// Its arguments and results.
    pub attributes: Attributes,
    pub open: Operation,
    /// Optional attributes, each with the provider attribute that supplies its default.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub from_provider: BTreeMap<String, String>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub renew: Option<Operation>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub close: Option<Operation>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub expires: Option<Expires>,
    /// The `error` of each request that has one.
    #[serde(default, skip_serializing_if = "Expressions::is_empty")]
    pub jq: Expressions,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub reasons: Vec<Reason>,
}

/// The attribute that gives the expiry time.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Expires {
    /// As a point in time.
    At(String),
    /// As a number of seconds.
    In(String),
}
