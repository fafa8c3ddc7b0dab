//! The questions that several passes ask of the `data` among the reasons of an attribute or a type.

use super::data::{
    ImportExample, MappedByRule, MappedEntry, MappedReference, Noun, PageText, RefersTo,
    RequestExample, SplitVariant, StatedReference,
};
use crate::model::{Attribute, Page, Reason, Resource};

impl Reason {
    /// The name of the split mapping entry, if this reason marks its resource as a variant.
    pub fn split_entry(&self) -> Option<&str> {
        self.get().map(|split: SplitVariant<'_>| split.entry)
    }
}

impl Attribute {
    /// The keys that its mapping entry and the rules set.
    pub fn mapped_keys(&self) -> impl Iterator<Item = &str> {
        let keys = self.reasons.iter().filter_map(|reason| match reason.get() {
            Some(MappedEntry(keys)) => Some(keys),
            None => reason.get().map(|rule: MappedByRule<'_>| rule.keys),
        });
        keys.flatten()
    }

    /// The object that this reference replaces.
    pub fn replaced_object(&self) -> Option<MappedReference<'_>> {
        Reason::find(&self.reasons)
    }
}

impl Resource {
    /// The arguments that the document's example of the create request sets; null if it has none.
    pub fn request_example(&self) -> serde_json::Value {
        let example = Reason::find(&self.reasons).map(|RequestExample(arguments)| arguments);
        example.unwrap_or_default()
    }

    /// An import ID with the document's example values.
    pub fn import_example(&self) -> Option<&str> {
        Reason::find(&self.reasons).map(|ImportExample(id)| id)
    }

    /// The description of a top-level attribute for the page, if the document says more than the schema does.
    pub fn page_text(&self, attribute: &str) -> Option<&str> {
        let mut all = Reason::all::<PageText<'_>>(&self.reasons);
        Some(all.find(|one| one.attribute == attribute)?.text)
    }

    /// The resource type whose schema the document gives for the attribute at `address`.
    pub fn referenced_by(&self, address: &str) -> Option<&str> {
        let mut all = Reason::all::<RefersTo<'_>>(&self.reasons);
        Some(all.find(|one| one.address == address)?.target)
    }

    /// Whether the mapping or the overrides give the attribute at `address` a target.
    pub fn states_reference(&self, address: &str) -> bool {
        let mut all = Reason::all::<StatedReference<'_>>(&self.reasons);
        all.any(|stated| stated.address == address && stated.target.is_some())
    }

    /// Whether the mapping has `reference: false` for the attribute at `address`, or for an object around it.
    pub fn denies_reference(&self, address: &str) -> bool {
        let mut all = Reason::all::<StatedReference<'_>>(&self.reasons);
        all.any(|stated| {
            let rest = address.strip_prefix(stated.address);
            stated.target.is_none()
                && rest.is_some_and(|rest| rest.is_empty() || rest.starts_with('.'))
        })
    }
}

impl Page {
    /// The document's own words for the objects of a type with these `reasons`.
    pub fn noun(reasons: &[Reason]) -> Option<&str> {
        Reason::find(reasons).map(|Noun(noun)| noun)
    }
}
