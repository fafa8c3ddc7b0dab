//! Builds the validators of a flattened union without a discriminator: each variant requires a property that no other
//! has, and exactly one of those must be set.

use super::variant::Variant;
use crate::lower::schema::relations;
use crate::model::AttributeMap;
use crate::openapi::Relation;
use std::collections::BTreeMap;

/// For each variant: the required property that identifies it, and its other unique properties.
#[derive(Clone, Debug, Default)]
pub struct ByPresence {
    variants: Vec<(String, Vec<UniqueProperty>)>,
}

#[derive(Clone, Debug)]
struct UniqueProperty {
    property: String,
    required: bool,
}

impl ByPresence {
    /// `None` if some variant has no required property of its own.
    pub fn of(variants: &[Variant]) -> Option<Self> {
        let mut variant_counts: BTreeMap<&str, usize> = BTreeMap::new();
        for property in variants
            .iter()
            .flat_map(|variant| variant.schema.properties())
        {
            *variant_counts.entry(property.name.as_str()).or_default() += 1;
        }
        let identified = variants.iter().map(|variant| {
            let unique = variant.schema.properties().iter();
            let unique =
                unique.filter(|property| variant_counts.get(property.name.as_str()) == Some(&1));
            let first = unique.clone().find(|property| property.required)?;
            let others = unique.filter(|property| property.name != first.name);
            let others = others.map(|property| UniqueProperty {
                property: property.name.clone(),
                required: property.required,
            });
            Some((first.name.clone(), others.collect()))
        });
        let variants: Vec<_> = identified.collect::<Option<_>>()?;
        (variants.len() > 1).then_some(Self { variants })
    }

    /// Adds the checks to the attributes of the object.
    pub fn check(&self, attributes: &mut AttributeMap) {
        let names = self.variants.iter().map(|(name, _)| name.clone());
        let mut all = vec![Relation::ExactlyOne(names.collect())];
        for (first, others) in &self.variants {
            let required = others.iter().filter(|unique| unique.required);
            let required: Vec<String> = required.map(|unique| unique.property.clone()).collect();
            if !required.is_empty() {
                all.push(Relation::Requires(first.clone(), required));
            }
            for unique in others {
                all.push(Relation::Requires(
                    unique.property.clone(),
                    vec![first.clone()],
                ));
            }
        }
        relations::add_all(&all, attributes);
    }
}
