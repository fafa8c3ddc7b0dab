//! Names the union variants that have no discriminator value, title or unique property, after their rarest properties.

use super::variant::{Variant, is_numbered};
use crate::naming;
use crate::openapi::{Api, Property, Shape};
use std::collections::{BTreeMap, BTreeSet};
use tfsdk_conventions::collections::OrderBy;

const MAX_PROPERTIES: usize = 3;

/// Maps the name of each variant that has only a number to a descriptive one, such as `host_and_port`.
pub fn names(api: &Api, variants: &[Variant]) -> BTreeMap<String, String> {
    let mut renamed = BTreeMap::new();
    let count = variants.iter().filter(|one| is_numbered(&one.name)).count();
    if count == 0 {
        return renamed;
    }
    let mut variant_counts: BTreeMap<&str, usize> = BTreeMap::new();
    for property in variants.iter().flat_map(|one| one.schema.properties()) {
        *variant_counts.entry(&property.name).or_default() += 1;
    }
    let mut taken: BTreeSet<String> = variants.iter().map(|one| one.name.clone()).collect();
    for variant in variants.iter().filter(|one| is_numbered(&one.name)) {
        let mut properties = Vec::from_iter(variant.schema.properties());
        properties.order_by_key(|one| (variant_counts[one.name.as_str()], !one.required));
        let is_shared =
            |one: &Property| count > 1 && variant_counts[one.name.as_str()] == variants.len();
        let mut candidates = candidates(api, &properties, is_shared);
        let stem = candidates.first().cloned().unwrap_or("empty".to_owned());
        candidates.push(stem.clone());
        let counted = (2_usize..).map(|number| format!("{stem}_{number}"));
        let mut all = candidates.into_iter().chain(counted);
        let free = all.find(|name| taken.insert(name.clone()));
        renamed.insert(variant.name.clone(), free.unwrap_or_default());
    }
    renamed
}

/// Candidate names for a variant: its rarest properties or, if all variants have those, its values or types for them.
fn candidates(
    api: &Api,
    properties: &[&Property],
    is_shared: impl Fn(&Property) -> bool,
) -> Vec<String> {
    let named = properties.iter();
    let named = named.filter_map(|one| Some((naming::attribute(&one.name).ok()?, *one)));
    let (names, properties): (Vec<_>, Vec<_>) = named.unzip();
    let joined = (1..=names.len().min(MAX_PROPERTIES)).map(|count| names[..count].join("_and_"));
    let values = properties.iter().filter_map(|one| {
        let schema = api.schema(&one.schema);
        naming::attribute(schema.values.first()?.as_str()?).ok()
    });
    let types = names.iter().zip(&properties).filter_map(|(name, one)| {
        Some(format!(
            "{name}_{}",
            type_name(&api.schema(&one.schema).shape)?
        ))
    });
    match properties.first().is_some_and(|one| is_shared(one)) {
        true if names.len() == 1 => values.chain(types).chain(joined).collect(),
        true => values.chain(joined).chain(types).collect(),
        false => joined.chain(values).chain(types).collect(),
    }
}

fn type_name(shape: &Shape) -> Option<&'static str> {
    Some(match shape {
        Shape::String => "string",
        Shape::Integer | Shape::Number => "number",
        Shape::Boolean => "bool",
        Shape::Array(_) => "list",
        Shape::Object(_) => "object",
        _ => return None,
    })
}
