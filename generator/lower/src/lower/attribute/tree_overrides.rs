//! The mapping's settings that must be known before attributes exist.

use super::corrections::Corrections;
use super::max_depth::Recursions;
use super::relocated::Path;
use crate::lower::decided;
use crate::mapping::{AttributeMapping, Typed, Variants};
use crate::model::Presence;
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

/// The settings of one type, keyed by attribute address.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct TreeOverrides {
    /// The property that each `from` names.
    pub given: BTreeMap<String, String>,
    /// `from` and `to`, where either is set.
    pub places: BTreeMap<String, (Option<String>, Option<String>)>,
    /// Attributes with `read: always`, whose members and `from` need not be documented.
    pub observed: BTreeSet<String>,
    /// The `variants` keys; that of the top-level object has an empty address.
    pub variants: BTreeMap<String, Variants>,
    /// The `max_depth` keys.
    pub depths: BTreeMap<String, usize>,
    /// Attributes with an `order` of their own.
    pub ordered: Vec<String>,
    /// The addresses at which a schema recurred under a `max_depth`.
    pub recursions: Rc<Recursions>,
    /// Attributes whose lines leave the conventions on.
    pub keeps_inferred: BTreeSet<String>,
    /// Attributes that the mapping makes arguments, although they are not `named`.
    pub arguments: BTreeSet<String>,
    /// Attributes with `computed` alone.
    pub computed: BTreeSet<String>,
    /// Attributes with a `type`, or a conversion under `from` or `to`.
    pub converted: BTreeSet<String>,
    /// Attributes whose entry decides how they are read.
    pub read_as_stated: Vec<String>,
    /// Empty except in the plural data source of a resource.
    pub listed: BTreeMap<String, Listed>,
    /// The attributes whose entry turns off conventions.
    pub named: Vec<String>,
    /// The addresses that entries, rules and placeholders spell out.
    pub mentioned: Vec<String>,
    /// Whether a rule with a wildcard has `type: reference`, which needs the objects as the document has them.
    pub states_references: bool,
    /// Whether the document does not describe responses, so that `from` may name any property.
    pub is_open: bool,
    /// An element is written back as it was read, so its fields cannot move.
    pub is_element: bool,
    pub corrections: Corrections,
}

impl TreeOverrides {
    /// Whether the object at `address` is lowered as it is without a mapping.
    pub fn leaves_alone(&self, address: &str) -> bool {
        self.places.is_empty()
            && self.variants.is_empty()
            && self.depths.is_empty()
            && self.observed.is_empty()
            && self.ordered.is_empty()
            && !self.is_element
            && !self.states_references
            && !self
                .mentioned
                .iter()
                .any(|inner| inner.starts_with(address))
            && self.corrections.is_empty()
            && !self.arguments.iter().any(|one| one.starts_with(address))
            && !self.named.iter().any(|one| one.starts_with(address))
    }

    /// The addresses that have `from`, `to` or `undocumented`. Some may occur twice.
    pub fn placed(&self) -> impl Iterator<Item = &String> {
        self.places
            .keys()
            .chain(self.corrections.undocumented.keys())
    }

    /// Records the paths of an entry or rule, over those of weaker ones, and the keys that affect their meaning.
    pub fn add_places(&mut self, address: &str, entry: &AttributeMapping) {
        if entry.from.is_some() || entry.to.is_some() {
            let (from, to) = self.places.entry(address.to_owned()).or_default();
            *from = entry.from.clone().or(from.take());
            *to = entry.to.clone().or(to.take());
        }
        let has_conversion = entry.has_expression() || entry.has_wire_form();
        let keeps_inferred = decided::keeps_inferred(entry);
        for (addresses, applies) in [
            (&mut self.keeps_inferred, keeps_inferred),
            (
                &mut self.arguments,
                keeps_inferred && decided::is_argument(entry),
            ),
            (
                &mut self.computed,
                entry.presence == Some(Presence::Computed),
            ),
            (
                &mut self.converted,
                has_conversion || describes_whole_property(entry),
            ),
        ] {
            if applies {
                addresses.insert(address.to_owned());
            }
        }
    }

    /// Records the settings of one attribute entry.
    pub fn add(&mut self, address: &str, entry: &AttributeMapping) {
        self.add_places(address, entry);
        let address = || address.to_owned();
        self.given
            .extend(entry.from.clone().map(|from| (address(), from)));
        self.ordered.extend(entry.order.as_ref().map(|_| address()));
        self.observed
            .extend((entry.returned == Some(true)).then(address));
        self.variants
            .extend(entry.variants.clone().map(|one| (address(), one)));
        self.depths
            .extend(entry.max_depth.map(|depth| (address(), depth)));
    }
}

/// Whether the entry's `type` describes the whole property, also where inference reads only a part. Beside a `to` alone, a
/// type of scalars does not: `editors: {to: editors, type: set(integer)}` still reads `editors.*.id`.
fn describes_whole_property(entry: &AttributeMapping) -> bool {
    let has_scalars = matches!(
        entry.of,
        Some(Typed::Text | Typed::Single(_) | Typed::Many(_, Some(_)))
    );
    let leaves_read = entry.to.is_some() && entry.from.is_none() && !entry.is_undocumented();
    let keeps_read = has_scalars && leaves_read && decided::keeps_inferred(entry);
    entry.stated_type().is_some() && !keeps_read
}

/// What a line means for the resource whose list is being lowered.
#[derive(Clone, Debug, PartialEq)]
pub struct Listed {
    pub read: Path,
    pub is_argument: bool,
    /// Whether the resource's read lacks the path of `from` too, so that the document is wrong about both.
    pub corrects_document: bool,
}
