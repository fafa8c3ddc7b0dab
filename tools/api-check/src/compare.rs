//! Lists the breaking changes between the public items of two versions of the crates.

use crate::contract::{self, Contract, Moves};
use crate::exports::Exports;
use std::collections::BTreeSet;

/// One line for each change. An item with several paths is reported under the first.
pub fn breaking_changes(
    old: &Exports<'_>,
    new: &Exports<'_>,
    is_public: impl Fn(&str) -> bool,
) -> Vec<String> {
    let mut moves = Moves::new();
    for (key, before) in old {
        if let Some(after) = new.get(key) {
            let target = moves.entry(before.definition.clone());
            target.or_insert_with(|| after.definition.clone());
        }
    }
    let unmoved = Moves::from_iter(moves.values().map(|new| (new.clone(), new.clone())));
    let (mut changes, mut compared) = (Vec::new(), BTreeSet::new());
    for (key @ (path, kind), before) in old.iter().filter(|((path, _), _)| is_public(path)) {
        let found = match new.get(key) {
            None => vec![format!("{kind} was removed")],
            Some(after) if moves[&before.definition] != after.definition => {
                vec!["no longer names the same item as its other paths".to_owned()]
            }
            Some(_) if !compared.insert(&before.definition) => continue,
            Some(after) => match (before.item, after.item) {
                (Some(before), Some(after)) => differences(
                    &contract::of(before, &moves),
                    &contract::of(after, &unmoved),
                ),
                _ if before.definition == after.definition => continue,
                _ => vec![format!("now names {}", after.definition.path)],
            },
        };
        changes.extend(found.iter().map(|change| format!("{path}: {change}")));
    }
    changes
}

fn differences(old: &Contract, new: &Contract) -> Vec<String> {
    let mut found = Vec::new();
    for (description, before) in &old.provided {
        match new.provided.get(description) {
            None => found.push(format!("{description} was removed")),
            Some(after) if !before.is_subset(after) => found.push(format!("{description} changed")),
            Some(_) => {}
        }
    }
    for (description, before) in &old.exhaustive {
        match new.exhaustive.get(description) {
            None => found.push(format!("{description} are no longer exhaustive")),
            Some(after) => {
                let added = after.difference(before);
                found.extend(added.map(|name| format!("{description} gained `{name}`")));
            }
        }
    }
    found
}
