//! Parses the keys `own`, `version` and `kept_by` of an attribute in the mapping.

use super::AttributeMapping;
use crate::mapping::read::Reader;
use crate::model::KeptBy;
use crate::source::{Position, Tree};

impl Reader<'_> {
    /// `own`: whether Terraform manages only the configured elements of a collection.
    pub(crate) fn own_listed(&mut self, tree: &Tree, at: &Position) -> bool {
        self.keyword(tree, at, ["all", "listed"], [false, true]) == Some(true)
    }

    /// `version`: the name of a new attribute that tracks changes of a write-only value.
    pub(crate) fn new_name(&mut self, tree: &Tree, at: &Position) -> Option<String> {
        match tree.as_str() {
            Some(name) if crate::naming::is_legal(name) => Some(name.to_owned()),
            _ => {
                let wanted = "a name of lower-case letters, digits and underscores";
                self.reject(at, tree, wanted);
                None
            }
        }
    }
}

impl AttributeMapping {
    /// `kept_by`: how a request that replaces the attribute keeps the secrets in it, `omission` or `mask`.
    pub fn kept_by(&self) -> Option<KeptBy> {
        let (_, value) = self.written.iter().find(|(key, _)| **key == *"kept_by")?;
        Some(match value.as_str()? {
            "mask" => KeptBy::Mask,
            _ => KeptBy::Omission,
        })
    }
}
