//! Groups the operations that the mapping does not ignore into families, and chooses among those that share a create.
//!
//! `gen-search` does not know whether `mint` in `POST /pets/mint` is a verb or a noun, so it may return a family for
//! each:
//!
//! | The document also has | The family that is kept |
//! | --- | --- |
//! | `GET` or `DELETE /pets/mint/{id}` | The noun's: the operation creates a mint |
//! | Only `GET` and `DELETE /pets/{id}` | The verb's: the operation creates a pet |

use super::ignored::Ignored;
use gen_lower::report::Analysis;
use gen_search::Family;
use std::collections::BTreeMap;

/// What a family takes `mint` in `POST /pets/mint` for. A later variant is more plausible, and wins.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Reading {
    /// It creates a mint, although nothing reads or deletes mints.
    NounWithoutOperations,
    /// It creates a pet.
    Verb,
    /// It creates a mint, which another operation reads or deletes.
    NounWithOperations,
}

fn reading(family: &Family) -> Reading {
    // The family of pets has such a word in `mint`. In the family of mints, that word names the objects.
    let has_word_beyond_name = !family.has_plain_create();
    if has_word_beyond_name {
        Reading::Verb
    } else if family.reads.is_empty() && family.deletes.is_empty() {
        Reading::NounWithoutOperations
    } else {
        Reading::NounWithOperations
    }
}

/// Of the families that share a create, keeps the most plausible. A tie keeps several, and `planning` then assigns the
/// last.
pub(super) fn families(analysis: &Analysis) -> Vec<Family> {
    let ignored = Ignored::new(analysis);
    let is_allowed = |index: usize| !ignored.has(&analysis.api.operations[index]);
    let mut families = gen_search::families(&analysis.api, is_allowed);
    let mut best_by_create = BTreeMap::new();
    for family in &families {
        let best = best_by_create
            .entry(family.create.index)
            .or_insert(reading(family));
        *best = reading(family).max(*best);
    }
    families.retain(|family| reading(family) == best_by_create[&family.create.index]);
    families.iter_mut().for_each(Family::unwrap_rows);
    families
}
