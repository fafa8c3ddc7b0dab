//! Finds the document's schemas for a model's requests, responses and attributes.

use crate::infer;
use crate::model::{Attribute, Operation};
use crate::openapi::Api;
use crate::report::Analysis;
use crate::source::{Position, property_path};

/// The schema at a property name or a JSON Pointer.
pub fn below(api: &Api, schema: &Position, path: &str) -> Option<Position> {
    let mut steps = property_path::steps(&crate::mock_steps::pointer(path));
    steps.retain(|step| !step.is_empty());
    steps.iter().try_fold(schema.clone(), |position, step| {
        let schema = infer::flat(api, &position);
        let property = schema.property(step).map(|one| &one.schema);
        property.or(schema.element()).cloned()
    })
}

pub fn in_response(
    analysis: &Analysis,
    call: &Operation,
    attribute: &Attribute,
) -> Option<Position> {
    let api = &analysis.api;
    let mut object = below(api, analysis.documented(call)?.success()?, &call.unwraps)?;
    if !call.among.is_empty() {
        object = api.schema(&object).element()?.clone();
    }
    below(api, &object, &attribute.wire)
}
