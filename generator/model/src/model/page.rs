//! The content of a type's Terraform Registry page besides its schema: the author's additions, the document's terms.

use super::{Attribute, BYTES, Fact};
use serde::{Deserialize, Serialize};

/// The category is for all pages of a type name; the rest is for the resource, if there is one.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Page {
    #[serde(skip_serializing_if = "String::is_empty")]
    pub category: String,
    /// The lock keeps only a category that does not come from the mapping.
    #[serde(skip_serializing_if = "super::is_false")]
    pub category_is_mapped: bool,
    #[serde(skip_serializing_if = "String::is_empty")]
    pub note: String,
    /// The arguments of the generated example, as a JSON object; empty if `gen` chooses them.
    #[serde(skip_serializing_if = "String::is_empty")]
    pub arguments: String,
    /// Terraform configurations, shown instead of the generated one.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub examples: Vec<String>,
}

impl Page {
    /// The key of the provider's own page, whose `note` has links. No type has such a name.
    pub const INDEX: &str = "index";
    /// The deprecation message where the document has only the flag.
    pub const DEPRECATED: &str = "The API's document marks it as deprecated.";
    /// The description of a required property that has no schema.
    pub const UNDESCRIBED: &str =
        "The API's document requires this property but does not describe it.";
    /// Begins the last sentence of a description if the server applies a default.
    pub const SERVER_DEFAULT: &str = "The API's default is ";
}

impl Attribute {
    /// The description without the server's default, and that default.
    pub fn description_and_default(&self) -> (&str, Option<&str>) {
        let is_stated = self.is(Fact::ServerDefault) && !self.description.ends_with(BYTES);
        let split = || {
            let (text, value) = self.description.rsplit_once(Page::SERVER_DEFAULT)?;
            let value = value.strip_prefix('`')?.strip_suffix("`.")?;
            Some((text.trim_end(), Some(value)))
        };
        is_stated
            .then(split)
            .flatten()
            .unwrap_or((&self.description, None))
    }
}
