//! Converts every schema that an operation uses, also those that lowering does not need.

use generator::openapi::{Additional, Api, Shape};
use generator::source::Position;
use std::collections::BTreeSet;

/// Returns their number.
pub(super) fn convert_all(api: &Api) -> usize {
    let mut seen = BTreeSet::new();
    for operation in &api.operations {
        let request = operation.body().and_then(|body| body.schema.as_ref());
        for position in operation.success().into_iter().chain(request) {
            walk(api, position, &mut seen);
        }
    }
    seen.len()
}

fn walk(api: &Api, position: &Position, seen: &mut BTreeSet<Position>) {
    let mut open = vec![position.clone()];
    while let Some(position) = open.pop() {
        let schema = api.schema(&position);
        if !seen.insert(schema.position.clone()) {
            continue;
        }
        match &schema.shape {
            Shape::Array(Some(items)) => open.push(items.clone()),
            Shape::Object(object) => {
                open.extend(object.properties.iter().map(|p| p.schema.clone()));
                if let Additional::Schema(schema) = &object.additional {
                    open.push(schema.clone());
                }
            }
            Shape::Union(choice) => {
                open.extend(choice.branches.iter().map(|branch| branch.position.clone()));
            }
            _ => {}
        }
    }
}
