//! The data that some facts carry, with one type for each.
//!
//! Such data steers lowering, the lock or the pages, and no provider acts on it. Code writes it with [`Reason::of`] and
//! reads it with [`Reason::get`]; only `text` knows how it is spelled.
//!
//! For example, `Reason::of(Noun("zone"))` is stored as ``page.noun: the document calls it `zone` ``, and
//! `Reason::find::<Noun>(&resource.reasons)` reads it back.

#[cfg(doc)]
use crate::model::Reason;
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

/// What the mapping's `reference`, or the overrides, state about an attribute.
#[derive(Debug, PartialEq)]
pub struct StatedReference<'a> {
    pub address: &'a str,
    /// A resource, and after a dot its attribute. `None` denies a reference.
    pub target: Option<&'a str>,
}

/// The variant of a split mapping entry that a resource manages.
#[derive(Debug, PartialEq)]
pub struct SplitVariant<'a> {
    pub variant: &'a str,
    pub entry: &'a str,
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

/// Each number of an enum, in digits, with the name that the document gives it.
#[derive(Debug, PartialEq)]
pub struct DocumentedNames<'a>(pub Vec<(&'a str, &'a str)>);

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

/// The `title` of a property that has no description.
#[derive(Debug, PartialEq)]
pub struct Title<'a>(pub &'a str);

/// A string format that the provider neither validates nor compares, such as `time`.
#[derive(Debug, PartialEq)]
pub struct OtherFormat<'a> {
    pub format: &'a str,
    pub example: &'a str,
}

/// The variants of a merged union that have an argument.
#[derive(Debug, PartialEq)]
pub struct InVariants<'a>(pub Vec<&'a str>);

/// The document's example of the create request, with the names of attributes.
#[derive(Debug, PartialEq)]
pub struct RequestExample(pub Json);

/// An import ID with the document's example values.
#[derive(Debug, PartialEq)]
pub struct ImportExample<'a>(pub &'a str);
