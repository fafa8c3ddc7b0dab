//! Groups the operations that the mapping does not ignore into families, and chooses among those that share a create.
//!
//! `gen-search` gives `POST /pets/mint` two families, because an unknown word may be a verb or a noun. If the document
//! reads or deletes mints, as with `GET /pets/mint/{id}`, the operation creates a mint. Otherwise it creates a pet.

use gen_lower::report::Analysis;
use gen_search::Family;
use std::collections::BTreeMap;

/// What the last word of a create's path is taken for, the least likely first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Reading {
    NounWithoutOperations,
    Verb,
    NounWithOperations,
}

pub(super) fn families(analysis: &Analysis) -> Vec<Family> {
    best_families(analysis, reading)
}

/// The runs that wrote logs of format 1 preferred any family that can read and delete its objects.
pub(super) fn families_of_format_1(analysis: &Analysis) -> Vec<Family> {
    best_families(analysis, Family::is_complete)
}

fn reading(family: &Family) -> Reading {
    if !family.has_plain_create() {
        Reading::Verb
    } else if family.reads.is_empty() && family.deletes.is_empty() {
        Reading::NounWithoutOperations
    } else {
        Reading::NounWithOperations
    }
}

/// Of the families that share a create, keeps those of the highest `rank`. If several remain, a resource gets the last.
fn best_families<R: Ord + Copy>(analysis: &Analysis, rank: fn(&Family) -> R) -> Vec<Family> {
    let is_allowed = |index: usize| !analysis.is_ignored(&analysis.api.operations[index]);
    let mut families = gen_search::families(&analysis.api, is_allowed);
    let mut best_by_create = BTreeMap::new();
    for family in &families {
        let best = best_by_create
            .entry(family.create.index)
            .or_insert(rank(family));
        *best = rank(family).max(*best);
    }
    families.retain(|family| rank(family) == best_by_create[&family.create.index]);
    families.iter_mut().for_each(Family::unwrap_rows);
    families
}
