//! How the writes of a resource depart from the usual requests.

use super::is_false;
use serde::{Deserialize, Serialize};

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Writes {
    /// `false` if the mapping has `exact_writes: false`, and otherwise absent.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub exact: Option<bool>,
    /// The update has a full body, and the document shows that the server keeps what that omits.
    #[serde(skip_serializing_if = "is_false")]
    pub keeps_omitted: bool,
    /// The most properties that one request of an update may have.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub max_properties: Option<usize>,
    /// The JSON pointers of the read-only properties that have no attribute, and that updates do not send back.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub read_only: Vec<String>,
}

impl Writes {
    pub fn is_exact(&self) -> bool {
        self.exact.unwrap_or(true)
    }
}
