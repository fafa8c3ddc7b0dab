//! Gives a data source that keeps its locked request the pagination and the optional query parameters that inference has
//! found for the same operation.
//!
//! ```text
//! locked      GET /teams
//! inferred    GET /teams?org={org}&label={label}      `org` is required, `label` optional
//! kept        GET /teams?label={label}
//! ```

use crate::model::{DataSource, Lookup, Presence};

/// `kept` is the locked data source. Both have the same read operation.
pub fn add(kept: &mut DataSource, inferred: &DataSource) {
    // Pagination needs the list at the same place in the response, and parameters that no locked argument fills.
    if kept.read.unwraps == inferred.read.unwraps
        && let Some(paging) = &inferred.read.paging
        && !kept.read.query.keys().any(|name| paging.uses(name))
    {
        kept.read.paging = Some(paging.clone());
    }
    for (parameter, value) in &inferred.read.query {
        // A filter must not take a parameter or a name that is in use.
        let is_sent = kept.read.query.contains_key(parameter) || kept.read.pages_by(parameter);
        if let Some(name) = value.attribute()
            && let Some(argument) = inferred.arguments.get(name)
            && argument.presence == Presence::Optional
            && !is_sent
            && !is_in_schema(kept, name)
        {
            kept.read.query.insert(parameter.clone(), value.clone());
            kept.arguments.insert(name.clone(), argument.clone());
        }
    }
}

/// Whether the top level of the data source's schema has this name.
fn is_in_schema(source: &DataSource, name: &str) -> bool {
    let is_result = match &source.lookup {
        Lookup::One => source.attributes.contains_key(name),
        Lookup::Many(list) => list == name,
    };
    is_result || source.arguments.contains_key(name)
}
