//! The data that some facts carry, with one type for each.
//!
//! Such data steers lowering, the lock or the pages, and no provider acts on it. Code writes it with [`Reason::of`] and
//! reads it with [`Reason::get`]; only `text` knows how it is spelled.
//!
//! For example, `Reason::of(Noun("zone"))` is stored as ``page.noun: the document calls it `zone` ``, and
//! `Reason::find::<Noun>(&resource.reasons)` reads it back.

#[cfg(doc)]
use crate::model::Reason;
use crate::model::WireForm;
use serde_json::Value as Json;
use std::collections::BTreeMap;

// What the mapping states.

/// The keys that the mapping's entry for an attribute sets.
#[derive(Debug, PartialEq)]
pub struct MappedEntry<'a>(pub Vec<&'a str>);

/// The keys that one of the mapping's `rules` sets for an attribute.
#[derive(Debug, PartialEq)]
pub struct MappedByRule<'a> {
    pub selector: &'a str,
    pub keys: Vec<&'a str>,
}

/// The object for whose id an attribute stands.
#[derive(Debug, PartialEq)]
pub struct MappedReference<'a> {
    /// The name that the object's attribute would have.
    pub object: &'a str,
    /// Where responses have the object.
    pub wire: &'a str,
}

/// The variant of a split mapping entry that a resource manages.
#[derive(Debug, PartialEq)]
pub struct SplitVariant<'a> {
    pub variant: &'a str,
    pub entry: &'a str,
}

/// The encoding of an attribute's scalars in responses.
#[derive(Debug, PartialEq)]
pub struct ReadAs(pub WireForm);

/// The encoding of an attribute's scalars in requests.
#[derive(Debug, PartialEq)]
pub struct SentAs(pub WireForm);

/// A jq expression of an attribute, a type or one of its operations.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Expression<'a> {
    pub key: ExpressionKey<'a>,
    pub source: &'a str,
}

/// Where an expression runs. Declarations and sheets spell it as `from`, `update.to` or `attributes.size.from`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct ExpressionKey<'a> {
    pub converts: Converts<'a>,
    pub direction: Direction,
}

impl<'a> ExpressionKey<'a> {
    /// The address of the attribute that it converts.
    pub fn attribute(self) -> Option<&'a str> {
        match self.converts {
            Converts::Attribute(address) => Some(address),
            Converts::Itself | Converts::Body(_) => None,
        }
    }
}

/// The value that an expression converts.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Converts<'a> {
    /// The attribute or the object whose reason it is.
    Itself,
    /// The whole body of an operation, such as `update` or `then.0`.
    Body(&'a str),
    /// The attribute at this address, seen from its type.
    Attribute(&'a str),
}

impl<'a> Converts<'a> {
    pub fn key(self, direction: Direction) -> ExpressionKey<'a> {
        ExpressionKey {
            converts: self,
            direction,
        }
    }
}

/// Whether a conversion applies to responses or to requests.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Direction {
    FromResponse,
    ToRequest,
    /// From a successful response to the error that it reports, or to `false`. Only an operation has one.
    Error,
}

impl Direction {
    pub const BOTH: [Self; 2] = [Self::FromResponse, Self::ToRequest];

    /// Its key in the mapping.
    pub fn key(self) -> &'static str {
        match self {
            Self::FromResponse => "from",
            Self::ToRequest => "to",
            Self::Error => "error",
        }
    }

    pub fn of_key(key: &str) -> Option<Self> {
        let mut all = Self::BOTH.into_iter().chain([Self::Error]);
        all.find(|one| one.key() == key)
    }
}

/// A digest of each mapping line that shapes a type, by the line's key.
#[derive(Debug, PartialEq)]
pub struct EntryDigests(pub BTreeMap<String, String>);

impl EntryDigests {
    /// For a type from a release that stored no digests.
    pub fn unknown() -> Self {
        Self([("every key".to_owned(), "unknown".to_owned())].into())
    }
}

// What the document states, or inference has found.

/// The name that a rule has given a type.
#[derive(Debug, PartialEq)]
pub struct InferredName<'a> {
    /// An id that starts with `name.`
    pub rule: &'a str,
    pub name: &'a str,
    /// The rest of a sentence that starts with the name.
    pub why: &'a str,
}

/// The vendor extension that made a decision, such as `x-terraform-name`.
#[derive(Debug, PartialEq)]
pub struct VendorExtension<'a>(pub &'a str);

/// The mapping entry that states the operations which the simulated search has found.
#[derive(Debug, PartialEq)]
pub struct Paired(pub Json);

// What registry pages and examples need of the document.

/// The pattern of the path parameter that an attribute fills.
#[derive(Debug, PartialEq)]
pub struct PathPattern<'a>(pub &'a str);

/// The document's own words for the objects of a type, such as `DNS zone`.
#[derive(Debug, PartialEq)]
pub struct Noun<'a>(pub &'a str);

/// The resource type whose schema the document gives for an attribute.
#[derive(Debug, PartialEq)]
pub struct RefersTo<'a> {
    pub address: &'a str,
    pub target: &'a str,
}

/// The description of a top-level attribute for its page.
#[derive(Debug, PartialEq)]
pub struct PageText<'a> {
    pub attribute: &'a str,
    pub text: &'a str,
}

/// The document's example of the create request, with the names of attributes.
#[derive(Debug, PartialEq)]
pub struct RequestExample(pub Json);

/// An import ID with the document's example values.
#[derive(Debug, PartialEq)]
pub struct ImportExample<'a>(pub &'a str);
