//! Adds the optional scopes that a grown document has given the provider to the data sources that the lock keeps.

use super::index::is_same_call;
use crate::mapping::Mapping;
use crate::model::{DataSource, Operation, Provider};

/// The inferred scopes that the `locked` provider lacks.
pub fn of(mapping: &Mapping, locked: &Provider) -> Vec<String> {
    let mut scopes = mapping.provider.inferred_scopes().to_vec();
    scopes.retain(|name| !locked.parameters.contains_key(name));
    scopes
}

/// Makes `kept` send those `scopes` that `inferred` sends to the same operations.
pub fn add(scopes: &[String], kept: &mut DataSource, inferred: &DataSource) {
    for (name, scope) in &inferred.from_provider {
        let Some(argument) = inferred
            .arguments
            .get(name)
            .filter(|_| scopes.contains(scope))
        else {
            continue;
        };
        let searches = kept.search.iter_mut().map(|one| &mut one.list);
        for call in searches.chain([&mut kept.read]) {
            let searches = inferred.search.iter().map(|one| &one.list);
            if let Some(same) = searches
                .chain([&inferred.read])
                .find(|one| is_same_call(one, call))
            {
                copy_parameters(name, same, call);
            }
        }
        if kept.read.inputs().any(|one| one == name) {
            kept.arguments.insert(name.clone(), argument.clone());
            kept.from_provider.insert(name.clone(), scope.clone());
        }
    }
}

/// Copies the query parameters and headers that `attribute` fills.
fn copy_parameters(attribute: &String, from: &Operation, to: &mut Operation) {
    for (from, to) in [
        (&from.query, &mut to.query),
        (&from.headers, &mut to.headers),
    ] {
        let filled = from
            .iter()
            .filter(|(_, one)| one.attribute() == Some(attribute));
        to.extend(filled.map(|(name, one)| (name.clone(), one.clone())));
    }
}
