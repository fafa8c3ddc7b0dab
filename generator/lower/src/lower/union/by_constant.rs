//! Names and reads variants by a constant that is no perfect discriminator: two variants share a value, one has a few
//! values, or some have none.

use super::layout::PairedVariants;
use super::naming::Naming;
use super::variant::{Tag, Variant, without};
use crate::model::Literal;
use crate::naming;
use crate::openapi::Api;
use crate::source::Tree;
use std::collections::BTreeSet;
use tfsdk_conventions::collections::IntoMap;

/// A variant with more values keeps them as an argument, and does not become one variant for each.
const MAX_VALUES: usize = 2;

/// A variant of the first body under its new name.
struct Named {
    former: String,
    name: String,
    value: Option<String>,
    /// Whether the value becomes the variant's discriminator.
    is_tag: bool,
}

pub fn apply(api: &Api, all: &mut PairedVariants, naming: &Naming<'_>) {
    let Some(first) = all.first() else {
        return;
    };
    if naming.is_speakeasy || first.iter().any(|one| one.tag.is_some()) {
        return;
    }
    let Some(constant) = Constant::of(api, first) else {
        return;
    };
    let named = Vec::from_iter(first.iter().flat_map(|one| constant.names(one, all)));
    let names = BTreeSet::from_iter(named.iter().map(|one| one.name.as_str()));
    let is_mentioned = |one: &Named| {
        naming.mentioned.contains(&one.former.as_str()) && !names.contains(one.former.as_str())
    };
    if names.len() < named.len() || named.iter().any(is_mentioned) {
        return;
    }
    for side in [&mut all.create, &mut all.update, &mut all.read]
        .into_iter()
        .flatten()
    {
        *side = named
            .iter()
            .filter_map(|one| constant.in_side(one, side))
            .collect();
    }
    all.former_names = named
        .into_iter()
        .filter(|one| one.name != one.former)
        .map(|one| (one.name, one.former))
        .into_map();
}

/// The property whose values distinguish the variants.
struct Constant<'a> {
    api: &'a Api,
    property: String,
}

impl<'a> Constant<'a> {
    /// Of the properties such as `type`, the one that distinguishes the most variants, if that is at least half.
    fn of(api: &'a Api, variants: &[Variant]) -> Option<Self> {
        let properties = variants.iter().flat_map(|one| one.schema.properties());
        let names = BTreeSet::from_iter(properties.map(|one| &one.name));
        let tags = names.into_iter().filter(|name| {
            ["type", "kind"]
                .iter()
                .any(|end| naming::fold(name).ends_with(end))
        });
        let scored = tags.map(|name| {
            let constant = Self {
                api,
                property: name.clone(),
            };
            let values = variants.iter().map(|one| constant.values(one));
            let few = BTreeSet::from_iter(
                values.filter(|values| (1..=MAX_VALUES).contains(&values.len())),
            );
            (few.len(), constant)
        });
        let (count, best) = scored.max_by_key(|(count, _)| *count)?;
        (count > 1 && 2 * count >= variants.len()).then_some(best)
    }

    fn values(&self, variant: &Variant) -> Vec<String> {
        if let Some(Tag {
            property,
            value: Literal::String(value),
        }) = &variant.tag
            && *property == self.property
        {
            return vec![value.clone()];
        }
        let Some(property) = variant.schema.property(&self.property) else {
            return Vec::new();
        };
        let schema = self.api.schema(&property.schema);
        schema
            .values
            .iter()
            .filter_map(Tree::as_str)
            .map(str::to_owned)
            .collect()
    }

    fn having<'v>(&self, value: &String, variants: &'v [Variant]) -> Vec<&'v Variant> {
        variants
            .iter()
            .filter(|one| self.values(one).contains(value))
            .collect()
    }

    /// What `variant` becomes: one variant for each of its values, or else itself.
    fn names(&self, variant: &Variant, all: &PairedVariants) -> Vec<Named> {
        let first = all.first().map_or(&[][..], Vec::as_slice);
        let values = self.values(variant);
        let is_required = variant
            .schema
            .property(&self.property)
            .is_some_and(|one| one.required);
        let is_returned = |value| {
            all.read
                .as_ref()
                .is_none_or(|read| !self.having(value, read).is_empty())
        };
        let is_tag = is_required && values.iter().all(is_returned);
        let named = values.iter().map(|value| {
            let own = naming::attribute(value).ok()?;
            let name = match self.having(value, first).len() {
                1 => own,
                _ if values.len() > 1 => return None,
                _ if variant.is_titled || variant.name.contains(&own) => variant.name.clone(),
                _ => format!("{own}_{}", variant.name),
            };
            Some(Named {
                former: variant.name.clone(),
                name,
                value: Some(value.clone()),
                is_tag,
            })
        });
        match named.collect::<Option<Vec<_>>>() {
            Some(named)
                if named.len() == 1 || is_tag && (1..=MAX_VALUES).contains(&named.len()) =>
            {
                named
            }
            _ => vec![Named {
                former: variant.name.clone(),
                name: variant.name.clone(),
                value: None,
                is_tag: false,
            }],
        }
    }

    /// The variant of one body: the only one with the value, or else the one that was paired by its name.
    fn in_side(&self, named: &Named, side: &[Variant]) -> Option<Variant> {
        let by_value = named.value.as_ref().map(|value| self.having(value, side));
        let found = match by_value.as_deref() {
            Some([only]) => *only,
            _ => side.iter().find(|one| one.name == named.former)?,
        };
        let mut variant = Variant {
            name: named.name.clone(),
            ..found.clone()
        };
        if let Some(value) = &named.value
            && named.is_tag
        {
            variant.schema = without(&variant.schema, |name| name == self.property);
            variant.tag = Some(Tag {
                property: self.property.clone(),
                value: Literal::String(value.clone()),
            });
        }
        Some(variant)
    }
}
