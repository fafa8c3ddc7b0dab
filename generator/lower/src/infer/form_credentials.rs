//! Turns a credential that the document declares as a field of its forms into a security scheme.
//!
//! ```text
//! POST /relays       access_token=…&name=a
//! GET  /relays/1?access_token=…                `access_token` moves to the provider block
//! ```
//!
//! A field of that name may also be an object's own secret, such as the key of an integration. So the forms alone
//! are no evidence: other requests must need it too.

use super::credentials::{is_credential_name, require};
use crate::model::{Authentication, KeyLocation, Provider};
use crate::openapi::{Api, Location, Method, Operation, SecurityScheme, Shape};
use crate::source::Position;
use std::collections::{BTreeMap, BTreeSet};

/// A `locked` provider keeps its arguments, and so gets only the schemes that it has.
pub(crate) fn make_schemes(api: &mut Api, locked: Option<&Provider>) {
    for (name, position) in candidates(api) {
        if locked.is_none_or(|model| sends_in_form(model, &name)) && is_credential(api, &name) {
            make_scheme(api, &name, position);
        }
    }
}

/// The fields that are named like a credential, each with its first position.
fn candidates(api: &Api) -> BTreeMap<String, Position> {
    let mut all = BTreeMap::new();
    for schema in api.operations.iter().filter_map(form) {
        let schema = api.schema(schema);
        for field in schema
            .properties()
            .iter()
            .filter(|one| is_credential_name(&one.name))
        {
            all.entry(field.name.clone())
                .or_insert_with(|| field.schema.clone());
        }
    }
    all
}

fn sends_in_form(model: &Provider, field: &str) -> bool {
    model.authentication.iter().any(|one| {
        matches!(one, Authentication::ApiKey { location: KeyLocation::Form, name, .. } if name == field)
    })
}

fn is_credential(api: &Api, name: &str) -> bool {
    let with_field = Vec::from_iter(
        api.operations
            .iter()
            .filter(|one| has_field(api, one, name)),
    );
    let with_parameter =
        Vec::from_iter(api.operations.iter().filter(|one| has_parameter(one, name)));
    let is_returned = |one: &&Operation| {
        one.success()
            .is_some_and(|schema| api.schema(schema).property(name).is_some())
    };
    // The provider would send it in the form of such an operation, and not where that wants it.
    let gets_form = |one: &&Operation| {
        let is_bodiless_write =
            one.body().is_none() && !matches!(one.method, Method::Get | Method::Delete);
        form(one).is_some() || is_bodiless_write
    };
    if with_field.iter().any(is_returned) || with_parameter.iter().any(gets_form) {
        return false;
    }
    let forms = api.operations.iter().filter_map(form).count();
    let takers = with_field.len() + with_parameter.len();
    if !with_parameter.is_empty() {
        return takers * 2 > api.operations.len() && with_field.len() * 2 > forms;
    }
    if declared_in_query(api, name).is_some() {
        let collections = with_field.iter().map(|one| one.path.split("/{").next());
        return with_field.len() == forms && BTreeSet::from_iter(collections).len() > 1;
    }
    takers == api.operations.len()
}

/// The security scheme that has the credential in the query.
fn declared_in_query<'a>(api: &'a Api, field: &str) -> Option<&'a String> {
    let is_same = |scheme: &SecurityScheme| matches!(scheme, SecurityScheme::ApiKey { location, name } if location == "query" && name == field);
    let mut all = api.security_schemes.iter();
    all.find_map(|(key, scheme)| is_same(scheme).then_some(key))
}

fn make_scheme(api: &mut Api, name: &str, position: Position) {
    let key = match declared_in_query(api, name) {
        Some(declared) => declared.clone(),
        None if api.security_schemes.contains_key(name) => format!("{name} in forms"),
        None => name.to_owned(),
    };
    let scheme = SecurityScheme::ApiKey {
        location: "form".to_owned(),
        name: name.to_owned(),
    };
    api.security_schemes.insert(key.clone(), scheme);
    api.scheme_places.entry(key.clone()).or_insert(position);
    for index in 0..api.operations.len() {
        let operation = &api.operations[index];
        if has_field(api, operation, name) || has_parameter(operation, name) {
            let operation = &mut api.operations[index];
            (operation.parameters)
                .retain(|one| one.location != Location::Query || one.name != name);
            require(operation, api.security.as_ref(), Some(&key));
        }
    }
    withdraw_field(api, name);
}

/// Takes the field out of every form, so that it becomes no argument.
pub(crate) fn withdraw_field(api: &mut Api, name: &str) {
    let mut operations = std::mem::take(&mut api.operations);
    for operation in operations
        .iter_mut()
        .filter(|one| has_field(api, one, name))
    {
        let content = operation
            .request
            .iter_mut()
            .flat_map(|body| &mut body.content);
        let mut is_emptied = false;
        for position in content
            .filter(|one| one.is_form())
            .filter_map(|one| one.schema.as_mut())
        {
            let mut rest = api.without(&api.schema(position), &[name.to_owned()]);
            if let Shape::Object(object) = &mut rest.shape {
                object.required.retain(|one| one != name);
            }
            is_emptied |= rest.properties().is_empty();
            *position = api.derive(position, &format!("without {name}"), rest);
        }
        operation.request.take_if(|_| is_emptied);
    }
    api.operations = operations;
}

/// The schema of the operation's body, if that is sent as a form.
fn form(operation: &Operation) -> Option<&Position> {
    let body = operation.body()?;
    body.schema.as_ref().filter(|_| body.is_form())
}

fn has_field(api: &Api, operation: &Operation, name: &str) -> bool {
    form(operation).is_some_and(|schema| api.schema(schema).property(name).is_some())
}

fn has_parameter(operation: &Operation, name: &str) -> bool {
    operation.parameter_in(Location::Query, name).is_some()
}
