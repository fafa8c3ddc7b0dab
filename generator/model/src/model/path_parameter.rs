//! Path parameters, such as `{account_id}`, that the provider block may set for all resources.

use serde::{Deserialize, Serialize};

/// A path parameter that is set once in the provider block.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct PathParameter {
    pub environment: String,
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub description: String,
}
