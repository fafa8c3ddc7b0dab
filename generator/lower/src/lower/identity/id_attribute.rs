//! The rule that picks the id: the attribute that fills the last path parameter.

use super::path_parameters::{self, Paths};
use crate::infer::id_names;
use crate::model::{Attribute, AttributeMap, Kind, Presence, Returned};
use crate::openapi::{Api, Operation, Shape};
use std::collections::BTreeMap;

/// The best attribute for `parameter`, which the create's path does not have.
pub fn pick(
    paths: &Paths<'_>,
    parameter: &str,
    parents: &BTreeMap<String, String>,
    attributes: &AttributeMap,
) -> Option<String> {
    if is_by_name(paths, parameter, attributes) {
        return Some("name".to_owned());
    }
    let api = paths.subject.context.api;
    id_names::candidates(parameter, &paths.subject.proposal.noun)
        .into_iter()
        .filter(|name| parents.values().all(|parent| parent != name))
        .filter(|name| path_parameters::scalar(attributes, name) && !is_reference(attributes, name))
        .find(|name| !is_upload(api, paths.create, &attributes[name.as_str()]))
}

/// Whether `/repos/{repo}` takes the name: the parameter is a string, and the `id` is a number.
fn is_by_name(paths: &Paths<'_>, parameter: &str, attributes: &AttributeMap) -> bool {
    let schema = paths
        .fields
        .get(parameter)
        .and_then(|field| field.parameter.as_ref());
    parameter == paths.subject.proposal.noun
        && !path_parameters::scalar(attributes, parameter)
        && path_parameters::scalar(attributes, "name")
        && attributes
            .get("id")
            .is_some_and(|id| id.kind == Kind::Integer)
        && schema
            .is_some_and(|schema| paths.subject.context.api.schema(schema).shape == Shape::String)
}

/// Whether an optional `file_id` that only requests have names another object, since responses have an `id`.
fn is_reference(attributes: &AttributeMap, name: &str) -> bool {
    let returned = |name: &str| attributes.get(name).map(|one| one.returned);
    name.ends_with("_id")
        && attributes
            .get(name)
            .is_some_and(|one| one.presence != Presence::Required)
        && returned(name) == Some(Returned::Never)
        && returned("id") == Some(Returned::Always)
}

/// Whether the attribute is the content of a file, which identifies nothing.
fn is_upload(api: &Api, create: &Operation, attribute: &Attribute) -> bool {
    let body = create.body().and_then(|body| body.schema.as_ref());
    body.is_some_and(|body| {
        api.schema(body)
            .property(&attribute.wire)
            .is_some_and(|one| api.schema(&one.schema).format == "binary")
    })
}
