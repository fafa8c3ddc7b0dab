//! Which attribute holds the key of another resource's object. Pages, examples, tests and `gen import` read it, and
//! lowering finds the children of a cascading delete by it. The runtime does not.
//!
//! ```text
//! references:
//!   acme_coupon:
//!     shelf: {resource: acme_shelf, attribute: id, evidence: operations}
//! ```
//!
//! The provider has them, and not the attributes, because many types share one nested object.
//!
//! | Question | Module |
//! | --- | --- |
//! | Does an attribute look like a reference, and which key of its target does it hold? | `keys` |
//! | Which members of an object, or of a list's entries, select another object? | `members` |
//! | Which resource's path is the start of another path? | `paths` |
//! | Which type does the value of an argument such as `owner_type` name? | `typed` |

mod keys;
mod members;
mod paths;
mod typed;

pub use keys::{
    converts, element, implied_key, is_amount, is_collapsed, is_described_as_id, is_id, is_in_path,
    is_key, is_uuid, key_attribute, key_for, key_suffix, may_hold_key, may_refer_when_nested,
};
pub use members::{
    has_natural_key, has_reference_shape, id_member, is_identifying, key_addresses, may_refer,
    natural_key, required_scalars,
};
pub use paths::{Ancestor, Parents, Prefix, Subject, shape};
pub use typed::{TypeNames, type_argument};

use super::{Fact, Provider, Resource, is_false};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

/// The references of one type, by the dotted address of the attribute that holds the key, such as `items.shelf_id`.
pub type References = BTreeMap<String, Reference>;

/// A resource's type name and one of its attributes.
pub type Target<'a> = (&'a str, &'a str);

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
    pub fn new((resource, attribute): Target<'_>, evidence: ReferenceEvidence) -> Self {
        Self {
            resource: resource.to_owned(),
            attribute: attribute.to_owned(),
            evidence,
            tentative: false,
        }
    }

    pub fn is_stated(&self) -> bool {
        self.evidence == ReferenceEvidence::Stated
    }

    pub fn target(&self) -> Target<'_> {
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
        let reference = self.references.get(type_name)?.get(address)?;
        self.has_target(reference).then_some(reference)
    }

    /// The references of a type that are not tentative, with their addresses.
    pub fn references_of<'a>(
        &'a self,
        type_name: &str,
    ) -> impl Iterator<Item = (&'a str, &'a Reference)> + use<'a> {
        let all = self.references.get(type_name).into_iter().flatten();
        all.filter(|(_, reference)| !reference.tentative && self.has_target(reference))
            .map(|(address, reference)| (address.as_str(), reference))
    }

    /// A part of a model, or an edited one, may lack it.
    fn has_target(&self, reference: &Reference) -> bool {
        self.resources.contains_key(&reference.resource)
    }

    /// The resources that have a key of their own, with their type names.
    pub fn possible_targets(&self) -> impl Iterator<Item = (&str, &Resource)> {
        let has_own_key = |resource: &Resource| {
            !resource.import.is_empty() && !Fact::Association.is_among(&resource.reasons)
        };
        let all = self.resources.iter();
        all.filter(move |(_, resource)| has_own_key(resource))
            .map(|(name, resource)| (name.as_str(), resource))
    }

    /// `pet` for `acme_pet`.
    pub fn without_prefix<'n>(&self, type_name: &'n str) -> &'n str {
        type_name
            .strip_prefix(&self.name)
            .and_then(|rest| rest.strip_prefix('_'))
            .filter(|rest| !rest.is_empty())
            .unwrap_or(type_name)
    }
}
