//! The nouns that the paths of possible targets spell.

use crate::naming;

/// Where the segments of `path` begin that spell `noun`, as `ssh/keys` does `ssh_key`.
pub(super) fn collection(path: &[&str], noun: &str) -> Option<usize> {
    let wanted = naming::fold(noun);
    (0..path.len()).rfind(|at| spelled_nouns(path, *at).any(|spelled| spelled == wanted))
}

/// The folded nouns of the one and of the two fixed segments that begin at `at`.
pub(super) fn spelled_nouns(path: &[&str], at: usize) -> impl Iterator<Item = String> {
    let runs = [1, 2]
        .into_iter()
        .filter_map(move |count| path.get(at..at + count));
    runs.filter(|segments| !segments.contains(&"{}"))
        .map(|segments| naming::singular(&naming::fold(&segments.concat())))
}
