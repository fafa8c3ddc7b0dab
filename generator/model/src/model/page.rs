//! What the author adds to a registry page.

use serde::{Deserialize, Serialize};

/// The category is for all pages of a type name; the rest is for the resource, if there is one.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Page {
    #[serde(skip_serializing_if = "String::is_empty")]
    pub category: String,
    #[serde(skip_serializing_if = "String::is_empty")]
    pub note: String,
    /// Terraform configurations, shown instead of the generated one.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub examples: Vec<String>,
}
