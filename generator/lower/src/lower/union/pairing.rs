//! Gives the variants of another body the names of the same variants in the first, where their schema names differ
//! (`Disk`, `DiskUpdate`). Two are the same if each is clearly the most similar to the other.

use super::naming::{without_message, without_shared};
use super::variant::{Variant, is_numbered};
use crate::openapi::{Api, Property};
use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};
use std::mem::discriminant;
use tfsdk_conventions::collections::IntoMap;

const MAX_COMPARED: usize = 200;

/// Pairs by the names of the properties.
pub fn by_properties(first: &[Variant], others: &mut [Variant]) {
    pair(
        first,
        others,
        |_| false,
        |one, other| similarity(one, other, |_, _| true),
    );
}

/// Pairs by the names of the schemas, then by those of the properties, and then by their types.
pub fn by_all_evidence(api: &Api, first: &[Variant], others: &mut [Variant]) {
    let same_name = |one: &Variant, other: &Variant| {
        let is_same = without_message(&one.name) == without_message(&other.name);
        (is_same && has_constants(api, one, other)).then_some(())
    };
    pair(first, others, |_| false, same_name);
    by_properties(first, others);
    let shape = |property: &Property| discriminant(&api.schema(&property.schema).shape);
    let same_types = |one: &Variant, other: &Variant| {
        if !has_constants(api, one, other) {
            return None;
        }
        similarity(one, other, |one, other| shape(one) == shape(other))
    };
    // A number only says where a variant is listed.
    pair(first, others, is_numbered, same_types);
}

/// Pairs by the word that distinguishes each name within its body: `water` of `water_drive_post` and `water_drive_patch`.
pub fn by_distinct_words(api: &Api, first: &[Variant], others: &mut [Variant]) {
    let distinct = |all: &[Variant]| {
        let words = all.iter().map(|one| Vec::from_iter(one.name.split('_')));
        let short = without_shared(words.collect()).into_iter();
        let names = all.iter().map(|one| one.name.clone());
        names
            .zip(short.map(|words| words.join("_")))
            .into_map::<BTreeMap<_, _>>()
    };
    let mut short = distinct(first);
    short.extend(distinct(others));
    let is_same = |one: &Variant, other: &Variant| {
        let is_named = !is_numbered(&one.name) && !is_numbered(&other.name);
        let is_same = short.get(&one.name) == short.get(&other.name);
        (is_named && is_same && has_constants(api, one, other)).then_some(())
    };
    pair(first, others, |_| false, is_same);
}

/// Whether `other` has each constant that `one` requires. A response without it would not be recognised.
fn has_constants(api: &Api, one: &Variant, other: &Variant) -> bool {
    one.schema.properties().iter().all(|property| {
        let is_constant = property.required && api.schema(&property.schema).values.len() == 1;
        !is_constant || other.schema.property(&property.name).is_some()
    })
}

/// How many properties of `other` are `same` in `one`, and how few it has.
fn similarity(
    one: &Variant,
    other: &Variant,
    is_same: impl Fn(&Property, &Property) -> bool,
) -> Option<(usize, Reverse<usize>)> {
    let all = other.schema.properties();
    let shared = all.iter().filter(|property| {
        (one.schema.property(&property.name)).is_some_and(|own| is_same(own, property))
    });
    let count = shared.count();
    (count > 0).then_some((count, Reverse(all.len())))
}

/// Pairs the variants that have no namesake yet, or whose name `is_arbitrary`.
fn pair<Score: Ord>(
    first: &[Variant],
    others: &mut [Variant],
    is_arbitrary: fn(&str) -> bool,
    score: impl Fn(&Variant, &Variant) -> Option<Score>,
) {
    let unpaired = |variants: &[Variant], with: &[Variant]| -> Vec<usize> {
        let names: BTreeSet<&String> = with.iter().map(|variant| &variant.name).collect();
        let left = variants.iter().enumerate().filter(|(_, variant)| {
            !variant.whole && (!names.contains(&variant.name) || is_arbitrary(&variant.name))
        });
        left.take(MAX_COMPARED).map(|(index, _)| index).collect()
    };
    let (in_first, in_other) = (unpaired(first, others), unpaired(others, first));
    let pairs = in_first.iter().filter_map(|&own| {
        let same = most_similar(&first[own], others, &in_other, &score)?;
        let back = most_similar(&others[same], first, &in_first, &score)?;
        (back == own).then_some((own, same))
    });
    for (own, same) in Vec::from_iter(pairs) {
        let former = std::mem::take(&mut others[same].name);
        if let Some(namesake) = others.iter_mut().find(|one| one.name == first[own].name) {
            namesake.name = former;
        }
        others[same].name.clone_from(&first[own].name);
    }
}

/// Of the variants of `all` at the indexes `among`, the only one with the best score.
fn most_similar<Score: Ord>(
    variant: &Variant,
    all: &[Variant],
    among: &[usize],
    score: impl Fn(&Variant, &Variant) -> Option<Score>,
) -> Option<usize> {
    let scored = among.iter().filter_map(|&index| {
        let other = &all[index];
        let may_be = variant.tag.is_none() || other.tag.is_none() || variant.tag == other.tag;
        Some((may_be.then(|| score(variant, other))??, index))
    });
    let mut scored = Vec::from_iter(scored);
    scored.sort();
    let (score, best) = scored.pop()?;
    (scored.last().is_none_or(|(next, _)| *next < score)).then_some(best)
}
