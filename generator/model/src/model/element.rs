//! The model of a resource whose object is one element of a list inside a parent object.

use serde::{Deserialize, Serialize};

/// Where an element is, as JSON pointers.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Element {
    /// The parent object in the read's response; empty for the whole response.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub parent: String,
    /// The list in the parent.
    pub at: String,
    /// The parent's values that a request has elsewhere than a response, each with the pointers into both.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub moved: Vec<[String; 2]>,
}
