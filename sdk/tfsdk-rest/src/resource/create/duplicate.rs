//! Advises an import when the API refuses a create because the object exists, as in `400 {"tag": ["Tag already exists."]}`.

use crate::declaration::{Attribute, Kind, Resource};
use crate::failure::Failure;
use crate::resource::members::adoption;
use crate::resource::{identity, import};
use crate::value::secrets::may_be_secret;
use crate::value::{at, member};
use crate::wire;
use tfsdk::{Step, Value};
use tfsdk_conventions::id;

/// Replaces the default advice of a refused create, if the server reports a duplicate or at least a conflict.
pub(super) fn with_import_advice(
    declaration: &'static Resource,
    config: &Value,
    failure: Failure,
) -> Failure {
    let with_id = import::with_id_format(declaration);
    // An object with its id in the query has no key in its path either, but it has a delete.
    let is_singleton = adoption::always_exists(declaration) && declaration.binding.delete.is_none();
    let is_duplicate = failure.rejection().reports_duplicate() && !is_singleton;
    if !is_duplicate && failure.status() != Some(409) {
        return failure;
    }
    let key = if failure.attribute().is_none() && !is_singleton {
        key_argument(declaration, config)
    } else {
        None
    };
    let failure = match key {
        Some(key) => failure.at_address(&key),
        None => failure,
    };
    if !is_duplicate {
        return failure.or_advise(&format!(
            "If the object already exists, import it{with_id} instead of creating it. Otherwise \
             resolve the conflict that the API reports, then apply again."
        ));
    }
    let advice = match failure.attribute() {
        // Two equal elements of one request are no existing object.
        Some(path)
            if path
                .steps()
                .iter()
                .any(|step| matches!(step, Step::Index(_))) =>
        {
            return failure;
        }
        Some(path) => format!("Choose another `{path}`, or import the existing object{with_id}."),
        None => format!("Choose other values, or import the existing object{with_id}."),
    };
    failure
        .or_advise(&advice)
        .with_other_introduction("Such an object already exists.")
}

/// The address of the argument by which the API most likely tells objects apart: the id, a name, or the only string.
fn key_argument(declaration: &'static Resource, config: &Value) -> Option<String> {
    if let Some(name) = identity::own_id(declaration)
        && !at(config, name).is_null()
    {
        return Some(name.to_owned());
    }
    let strings = configured_strings(declaration.attributes, config);
    // The ids of parents are among the identity.
    let identity = wire::identity(declaration);
    let strings: Vec<_> = strings
        .into_iter()
        .filter(|address| !identity.contains(&address.as_str()))
        .collect();
    let names: Vec<_> = strings
        .iter()
        .filter(|address| id::UNIQUE.contains(&address.rsplit('.').next().unwrap_or_default()))
        .collect();
    match (&names[..], &strings[..]) {
        ([name], _) => Some((*name).clone()),
        ([], [only]) => Some(only.clone()),
        _ => None,
    }
}

/// The addresses of the configured strings that are no secrets. Those in an object such as `spec` count only if the top
/// level has none.
fn configured_strings(attributes: &'static [Attribute], config: &Value) -> Vec<String> {
    let shown = || {
        attributes
            .iter()
            .filter(|attribute| !may_be_secret(attribute))
    };
    let own: Vec<_> = shown()
        .filter(|attribute| member(config, attribute.name).as_str().is_some())
        .map(|attribute| attribute.name.to_owned())
        .collect();
    if !own.is_empty() {
        return own;
    }
    let mut nested = Vec::new();
    for attribute in shown() {
        if let Kind::Object(members) = attribute.kind {
            let inner = configured_strings(members, member(config, attribute.name));
            nested.extend(
                inner
                    .iter()
                    .map(|name| format!("{}.{name}", attribute.name)),
            );
        }
    }
    nested
}
