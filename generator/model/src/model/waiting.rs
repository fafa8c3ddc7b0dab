//! The model of asynchronous APIs: what a resource polls after a write, its timeouts, eventual consistency and locking.

use super::Argument;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

/// The waits, timeouts, consistency and lock of one resource.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Waiting {
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub waits: Vec<Wait>,
    /// Whether the mapping has `wait: none`, so that the object's status neither delays nor fails a write.
    #[serde(default, skip_serializing_if = "super::is_false")]
    pub ignores_status: bool,
    /// How long each step may take by default, in seconds. The attribute `timeouts` has these.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub timeouts: BTreeMap<LifeStep, u64>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub consistency: Option<Consistency>,
    /// Lock key template, such as `stand/{stand}`. Writes with the same key run one at a time. Empty disables locking.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub lock: String,
}

impl Waiting {
    pub fn is_empty(&self) -> bool {
        *self == Self::default()
    }
}

/// A step of a resource's lifecycle.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum LifeStep {
    Create,
    Read,
    Update,
    Delete,
}

impl LifeStep {
    pub fn as_str(self) -> &'static str {
        match self {
            Self::Create => "create",
            Self::Read => "read",
            Self::Update => "update",
            Self::Delete => "delete",
        }
    }
}

/// What to poll after the steps in `after`, and which states end the wait.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Wait {
    pub after: Vec<LifeStep>,
    pub sign: Sign,
    /// The property with the task's state; empty if the status code shows it.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub field: String,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub done: Vec<String>,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub fail: Vec<String>,
    /// The property that says whether a task that is `done` has succeeded.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub outcome: String,
    /// Its values for success.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub success: Vec<String>,
    /// The property with the reason for a failure.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub message: String,
    /// A property of the task that is set only on failure.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub error: String,
    /// The property of a finished task that holds the object or its URL.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub result: String,
    /// The interval between polls, in milliseconds.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub every: Option<u64>,
    /// The delay before the first poll, in milliseconds.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub delay: Option<u64>,
}

/// What is polled: the object itself, or a task.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Sign {
    /// An attribute of the object. After a delete, the wait also ends when the object is gone.
    Attribute(String),
    Gone,
    /// A task whose URL is in this response header.
    Header(String),
    /// A task whose URL is in this response property.
    Answer(String),
    /// A task at this path, whose parameters are response properties or attributes.
    Path(String),
}

/// The parameters of an operation that reads a task.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct Poll {
    pub path: String,
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    pub query: BTreeMap<String, Argument>,
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    pub headers: BTreeMap<String, Argument>,
}

/// Settings for an eventually consistent server.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Consistency {
    /// How long to retry a read that does not find a new object, in milliseconds.
    pub read_retry: u64,
    /// How many consecutive reads must be equal after a write.
    #[serde(default = "one", skip_serializing_if = "is_one")]
    pub alike: u32,
}

fn one() -> u32 {
    1
}

fn is_one(count: &u32) -> bool {
    *count == 1
}
