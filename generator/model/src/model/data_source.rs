//! The model of a data source.

use super::{AttributeMap, Attributes, Expressions, Operation, Reason, Search};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct DataSource {
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub description: String,
    pub lookup: Lookup,
    /// Path parameters (required) and query parameters (optional).
    pub arguments: AttributeMap,
    /// The attributes of the object, or of each element; or the name of the resource that has them.
    pub attributes: Attributes,
    pub read: Operation,
    /// Optional attributes, each with the provider attribute that supplies its default.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub from_provider: BTreeMap<String, String>,
    /// Finds the object in a list when its id is not given.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub search: Option<Search>,
    /// The marker of a soft-deleted object, which counts as not found.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub soft_delete: Option<super::SoftDelete>,
    /// The resource whose hooks also run for this data source; empty for none.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub hooks_of: String,
    /// Its own expressions, without those of its attributes.
    #[serde(default, skip_serializing_if = "Expressions::is_empty")]
    pub jq: Expressions,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub reasons: Vec<Reason>,
}

impl DataSource {
    /// The attribute for each element, if the data source lists scalars.
    pub fn single_value(&self) -> Option<&super::Attribute> {
        self.attributes
            .values()
            .next()
            .filter(|only| only.whole && self.attributes.len() == 1)
    }
}

/// What a data source yields.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Lookup {
    One,
    /// All objects of a collection, under this attribute.
    Many(String),
}
