//! Which attribute holds the key of another resource's object. Pages, examples, tests and `gen import` read it, and no
//! request depends on it.
//!
//! ```text
//! references:
//!   acme_coupon:
//!     shelf: {resource: acme_shelf, attribute: id, evidence: operations}
//! ```
//!
//! The provider has them, and not the attributes, because many types share one nested object.

use super::{Provider, is_false};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

/// The references of one type, by the dotted address of the attribute that holds the key, such as `items.shelf_id`.
pub type References = BTreeMap<String, Reference>;

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Reference {
    /// The type name of the target.
    pub resource: String,
    /// The target's attribute whose value it holds.
    pub attribute: String,
    pub evidence: ReferenceEvidence,
    /// It is too uncertain for a page. The live test tries it, since the server then judges it.
    #[serde(default, skip_serializing_if = "is_false")]
    pub tentative: bool,
}

/// What shows the target of a reference, from the weakest to the strongest.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum ReferenceEvidence {
    /// Only a similar name.
    Name,
    /// The attribute spells the target's collection or path parameter, and holds its key.
    Operations,
    /// Responses have the object with the target's schema.
    Schema,
    /// The attribute fills a path parameter, and the path up to there is the target's.
    Path,
    /// The mapping or the overrides state it.
    Stated,
}

impl Reference {
    /// The target's type name and attribute.
    pub fn target(&self) -> (&str, &str) {
        (&self.resource, &self.attribute)
    }
}

impl Provider {
    /// The reference of the attribute at `address` of a type, unless it is tentative.
    pub fn reference(&self, type_name: &str, address: &str) -> Option<&Reference> {
        self.possible_reference(type_name, address)
            .filter(|reference| !reference.tentative)
    }

    /// Like [`Self::reference`], but also a tentative one.
    pub fn possible_reference(&self, type_name: &str, address: &str) -> Option<&Reference> {
        self.references.get(type_name)?.get(address)
    }

    /// The references of a type that are not tentative, with their addresses.
    pub fn references_of<'a>(
        &'a self,
        type_name: &str,
    ) -> impl Iterator<Item = (&'a str, &'a Reference)> + use<'a> {
        let all = self.references.get(type_name).into_iter().flatten();
        all.filter(|(_, reference)| !reference.tentative)
            .map(|(address, reference)| (address.as_str(), reference))
    }
}
