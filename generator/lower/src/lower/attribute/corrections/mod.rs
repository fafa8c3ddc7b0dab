//! The mapping's corrections of the document's schemas. They change fields before these become attributes, so every
//! later rule sees what a correct document would have shown it.

pub mod reference;
pub mod retyped;
pub mod undocumented;

use self::reference::Reference;
use self::retyped::Retyped;
use self::undocumented::Undocumented;
use std::collections::BTreeMap;

/// By the address of the attribute.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Corrections {
    pub types: BTreeMap<String, Retyped>,
    pub undocumented: BTreeMap<String, Undocumented>,
    /// By the address that the object would have.
    pub references: BTreeMap<String, Reference>,
    /// Whether the create and the update send only what their templates name.
    pub is_spelled_out: [bool; 2],
}

impl Corrections {
    pub fn is_empty(&self) -> bool {
        self.types.is_empty() && self.undocumented.is_empty() && self.references.is_empty()
    }

    /// Whether the attribute `name` of the object at `prefix` has a stated type, or is inside one.
    pub fn has_type(&self, prefix: &str, name: &str) -> bool {
        self.types.keys().any(|typed| {
            let rest = format!("{prefix}{name}");
            let rest = rest.strip_prefix(typed.as_str());
            rest.is_some_and(|rest| rest.is_empty() || rest.starts_with('.'))
        })
    }
}

/// Those of `all` that are in the object at `prefix`, by their names.
fn members<'a, T>(
    all: &'a BTreeMap<String, T>,
    prefix: &'a str,
) -> impl Iterator<Item = (&'a str, &'a T)> {
    let inside = all.iter();
    let inside =
        inside.filter_map(move |(address, one)| Some((address.strip_prefix(prefix)?, one)));
    inside.filter(|(name, _)| !name.contains('.'))
}
