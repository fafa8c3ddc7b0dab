//! Adds new scopes to a data source that keeps its locked request. A *scope* is an optional parameter that most operations
//! take, for which the provider block has a default. The data source must send it, or it would look outside that scope.
//!
//! ```text
//! provider    gains the argument `project`
//! locked      GET /teams
//! kept        GET /teams?project={project}
//! ```

use crate::lower::locked::index::is_same_call;
use crate::mapping::Mapping;
use crate::model::{DataSource, Operation, Provider};

/// The inferred scopes that the `locked` provider lacks.
pub fn of(mapping: &Mapping, locked: &Provider) -> Vec<String> {
    let mut scopes = mapping.provider.inferred_scopes().to_vec();
    scopes.retain(|name| !locked.parameters.contains_key(name));
    scopes
}

/// Makes the locked data source, `kept`, send those `scopes` that `inferred` sends to the same operations.
pub fn add(scopes: &[String], kept: &mut DataSource, inferred: &DataSource) {
    // `from_provider` maps an argument's name to the provider argument that is its default.
    for (name, scope) in &inferred.from_provider {
        let Some(argument) = inferred.arguments.get(name) else {
            continue;
        };
        if !scopes.contains(scope) {
            continue;
        }
        let search = kept.search.iter_mut().map(|search| &mut search.list);
        for call in search.chain([&mut kept.read]) {
            if let Some(inferred_call) = calls(inferred).find(|other| is_same_call(other, call)) {
                copy_parameters(name, inferred_call, call);
            }
        }
        // The argument is only added if the read has got a parameter for it.
        if kept.read.inputs().any(|input| input == name) {
            kept.arguments.insert(name.clone(), argument.clone());
            kept.from_provider.insert(name.clone(), scope.clone());
        }
    }
}

fn calls(source: &DataSource) -> impl Iterator<Item = &Operation> {
    let search = source.search.iter().map(|search| &search.list);
    search.chain([&source.read])
}

/// Copies the query parameters and headers that `attribute` fills.
fn copy_parameters(attribute: &String, from: &Operation, to: &mut Operation) {
    for (from, to) in [
        (&from.query, &mut to.query),
        (&from.headers, &mut to.headers),
    ] {
        let filled = from
            .iter()
            .filter(|(_, value)| value.attribute() == Some(attribute));
        to.extend(filled.map(|(name, value)| (name.clone(), value.clone())));
    }
}
