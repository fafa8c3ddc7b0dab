//! Pairs the elements of two lists of objects that may have been reordered, completed or edited.

use super::is_zero;
use std::cmp::Reverse;
use std::collections::BTreeMap;
use tfsdk::Value;

/// A value that more elements share distinguishes none, and would make pairing quadratic.
const MOST_SHARING: usize = 32;

/// For each element of `left`, the position of the most similar one in `right`.
pub(crate) fn pair(left: &[Value], right: &[Value]) -> Vec<Option<usize>> {
    let mut partners = vec![None; left.len()];
    let mut taken = vec![false; right.len()];
    for (own, other) in by_similarity(left, right) {
        if partners[own].is_none() && !taken[other] {
            (partners[own], taken[other]) = (Some(other), true);
        }
    }
    if left.len() == right.len() {
        let mut free = (0..right.len()).filter(|other| !taken[*other]);
        for partner in partners.iter_mut().filter(|partner| partner.is_none()) {
            *partner = free.next();
        }
    }
    partners
}

/// The positions that `partners` does not use.
pub(crate) fn unpaired(partners: &[Option<usize>], count: usize) -> Vec<usize> {
    let mut taken = vec![false; count];
    partners.iter().flatten().for_each(|at| taken[*at] = true);
    (0..count).filter(|at| !taken[*at]).collect()
}

fn by_similarity(left: &[Value], right: &[Value]) -> Vec<(usize, usize)> {
    let mut holders: BTreeMap<_, Vec<usize>> = BTreeMap::new();
    for (other, element) in right.iter().enumerate() {
        for leaf in leaves("", element) {
            holders.entry(leaf).or_default().push(other);
        }
    }
    holders.values_mut().for_each(Vec::dedup);
    let mut scores: BTreeMap<(usize, usize), usize> = BTreeMap::new();
    for (own, element) in left.iter().enumerate() {
        for leaf in leaves("", element) {
            let weight = if matches!(leaf.0, "id" | "key" | "name") {
                4
            } else {
                1
            };
            let others = holders.get(&leaf).filter(|all| all.len() <= MOST_SHARING);
            for other in others.into_iter().flatten() {
                *scores.entry((own, *other)).or_default() += weight;
            }
        }
    }
    let mut pairs: Vec<_> = scores.into_iter().collect();
    pairs.sort_by_key(|((own, other), score)| (Reverse(*score), own.abs_diff(*other)));
    pairs.into_iter().map(|(pair, _)| pair).collect()
}

/// The scalars in `value` with their names, regardless of the letter case that servers often change.
fn leaves<'a>(name: &'a str, value: &'a Value) -> Vec<(&'a str, Value)> {
    match value.undynamic() {
        Value::Object(members) | Value::Map(members) => members
            .iter()
            .flat_map(|(name, one)| leaves(name, one))
            .collect(),
        Value::List(all) | Value::Set(all) => {
            all.iter().flat_map(|one| leaves(name, one)).collect()
        }
        value if value.is_unknown() || is_zero(value) => Vec::new(),
        Value::String(text) => vec![(name, Value::String(text.trim().to_lowercase()))],
        value => vec![(name, value.clone())],
    }
}
