//! Applies the mapping's corrections of the document's schemas (`type`, `undocumented`). They change fields before
//! these become attributes, so every later rule sees a correct schema.

pub mod reference;
pub mod retyped;
pub mod undocumented;

use self::reference::Reference;
use self::retyped::Retyped;
use self::undocumented::Undocumented;
use crate::lower::attribute::address::is_within;
use std::collections::BTreeMap;

/// The corrections of one type, keyed by attribute address.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Corrections {
    pub types: BTreeMap<String, Retyped>,
    pub undocumented: BTreeMap<String, Undocumented>,
    /// Keyed by the address that the referenced object would have.
    pub references: BTreeMap<String, Reference>,
    /// For the create and the update: whether the request sends only the properties in its `body` template.
    pub has_closed_template: [bool; 2],
}

impl Corrections {
    pub fn is_empty(&self) -> bool {
        self.types.is_empty() && self.undocumented.is_empty() && self.references.is_empty()
    }

    /// Whether the mapping sets a `type` for the attribute `name` at `prefix`, or for an object that contains it.
    pub fn has_type(&self, prefix: &str, name: &str) -> bool {
        self.types
            .keys()
            .any(|typed| is_within(&format!("{prefix}{name}"), typed))
    }
}

/// The entries of `all` for direct members of the object at `prefix`, by member name.
fn members<'a, T>(
    all: &'a BTreeMap<String, T>,
    prefix: &'a str,
) -> impl Iterator<Item = (&'a str, &'a T)> {
    let inside = all.iter();
    let inside =
        inside.filter_map(move |(address, one)| Some((address.strip_prefix(prefix)?, one)));
    inside.filter(|(name, _)| !name.contains('.'))
}
