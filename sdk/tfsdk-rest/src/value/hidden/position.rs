//! Decides where the hidden elements of a list go back, because the order of rules or lines has a meaning.

use tfsdk::value::json::Json;

/// `new` with the `stored` elements at the ascending indexes `hidden`. `partners` has the new position of each stored one.
pub(super) fn with_hidden(
    mut new: Vec<Json>,
    stored: &[Json],
    partners: &[Option<usize>],
    hidden: &[usize],
) -> Vec<Json> {
    let visible = (0..stored.len()).filter(|index| hidden.binary_search(index).is_err());
    let visible = Vec::from_iter(visible.map(|index| partners[index]));
    let (length, mut position) = (new.len(), 0);
    for (inserted, index) in hidden.iter().copied().enumerate() {
        let (earlier, later) = visible.split_at(index - inserted);
        position = between(earlier, later, length).max(position);
        new.insert(position + inserted, stored[index].clone());
    }
    new
}

/// The position in a new list of `length`, given those of the visible elements that were `earlier` and `later`.
fn between(earlier: &[Option<usize>], later: &[Option<usize>], length: usize) -> usize {
    let lowest = earlier.iter().flatten().max().map_or(0, |at| at + 1);
    let highest = later.iter().flatten().min().copied().unwrap_or(length);
    match later.first() {
        _ if earlier.is_empty() => 0,
        // The plan moves elements across it.
        _ if lowest > highest => earlier.len().min(length),
        // Its successor is replaced or removed.
        Some(None) => earlier.len().clamp(lowest, highest),
        _ => highest,
    }
}

/// `partners` after the paired elements have been put into their stored order.
pub(super) fn sorted(partners: &[Option<usize>]) -> Vec<Option<usize>> {
    let mut positions: Vec<usize> = partners.iter().flatten().copied().collect();
    positions.sort_unstable();
    let mut sorted = partners.to_vec();
    for (partner, position) in sorted.iter_mut().flatten().zip(positions) {
        *partner = position;
    }
    sorted
}
