//! `labels_all`: all entries of a map that a lookup takes as an argument. The argument itself must stay as configured,
//! because Terraform plans with that value when it defers the read to the apply.

use crate::declaration::{Attribute, DataSource, Kind};
use tfsdk_conventions::default_values::all_name;

/// Each such map, with the name of the attribute for all its entries. An attribute of the API keeps that name.
pub(super) fn complete_maps(source: &DataSource) -> Vec<(String, &'static Attribute)> {
    let by = source.search.map_or(&[][..], |search| search.by);
    let is_taken = |name: &str| {
        let mut all = source.attributes.iter().chain(source.arguments);
        all.any(|one| one.name == name)
    };
    let attributes = source.attributes.iter();
    attributes
        .filter(|one| matches!(one.kind, Kind::Map(_)) && by.contains(&one.name))
        .map(|map| (all_name(map.name), map))
        .filter(|(name, _)| !is_taken(name))
        .collect()
}
