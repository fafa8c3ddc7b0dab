//! The resources that an argument can refer to, and the nouns that their paths spell.

use crate::model::{Fact, Provider, Resource};
use crate::naming;

/// The resources that have a key of their own, with their type names.
pub(super) fn possible_targets(provider: &Provider) -> impl Iterator<Item = (&str, &Resource)> {
    let all = provider.resources.iter();
    all.filter(|(_, one)| !one.import.is_empty() && !Fact::Association.is_among(&one.reasons))
        .map(|(name, resource)| (name.as_str(), resource))
}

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
