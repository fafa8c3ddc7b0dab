//! Writes the API's version back into paths in which the document has turned it into a parameter, so that no resource
//! gains an argument for it.
//!
//! ```text
//! locked          /v2/teams
//! document        /{version}/teams      with the default `v2`
//! inference sees  /v2/teams
//! ```

use crate::lower::reference::operation_index;
use crate::model::Provider;
use crate::openapi::{Api, Location, Operation};
use std::collections::BTreeSet;

pub fn restore(api: &mut Api, previous: &Provider) {
    let first_segments = BTreeSet::from_iter(
        operation_index::calls(previous).filter_map(|(call, _)| call.path.split('/').nth(1)),
    );
    let has_leading_parameter = first_segments
        .iter()
        .any(|segment| segment.starts_with('{'));
    // A locked path already starts with a parameter, so users set that value and must keep their argument.
    if has_leading_parameter {
        return;
    }
    let fill = |operation: &Operation| with_locked_version(api, operation, &first_segments);
    let filled_paths = Vec::from_iter(api.operations.iter().map(fill));
    for (operation, filled) in api.operations.iter_mut().zip(filled_paths) {
        if let Some((index, path)) = filled {
            operation.parameters.remove(index);
            operation.path = path;
        }
    }
}

/// The index of the leading parameter among the operation's parameters, and the path with the version in its place.
/// `None` unless the parameter's default, or else its first enum value, starts a locked path and has a digit.
fn with_locked_version(
    api: &Api,
    operation: &Operation,
    first_segments: &BTreeSet<&str>,
) -> Option<(usize, String)> {
    let (name, rest) = operation.path.strip_prefix("/{")?.split_once("}/")?;
    let index = operation
        .parameters
        .iter()
        .position(|parameter| parameter.location == Location::Path && parameter.name == name)?;
    let schema = api.schema(operation.parameters[index].schema.as_ref()?);
    let default = schema.default.as_ref().or(schema.values.first())?;
    let value = default.as_str()?;
    let is_locked_version = first_segments.contains(value) && value.contains(char::is_numeric);
    is_locked_version.then(|| (index, format!("/{value}/{rest}")))
}
