//! Path parameters, such as `{account_id}`, that the provider block may set for all resources.

use super::AttributeMap;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

/// A path parameter that is set once in the provider block.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct PathParameter {
    pub environment: String,
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub description: String,
}

impl AttributeMap {
    /// `from_provider` as the runtime takes it, with a `?` after the source of an attribute that may stay unset.
    pub fn declared_defaults(
        &self,
        from_provider: &BTreeMap<String, String>,
    ) -> BTreeMap<String, String> {
        let mut all = from_provider.clone();
        for (name, source) in &mut all {
            if self
                .get(name)
                .is_some_and(|one| one.handling.optional_default)
            {
                source.push('?');
            }
        }
        all
    }
}
