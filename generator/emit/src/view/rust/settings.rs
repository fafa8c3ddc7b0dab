//! `model::Provider` → the declaration in `src/provider.rs`.

use super::expression::{Expression, atom, call, reference, slice, string, tuple};
use super::{authentication, connection, path_parameter};
use crate::model;

pub fn declaration(model: &model::Provider) -> Expression {
    let mut words = call(
        "Provider::new",
        [string(&model.name), atom("VERSION"), atom("ENDPOINT")],
    );
    if !model.registry.is_empty() {
        words = words.method("address", [string(&model.registry)]);
    }
    if !model.description.is_empty() {
        words = words.method("doc", [string(&model.description)]);
    }
    if !model.variables.is_empty() {
        let variables = model.variables.iter();
        let variables = variables.map(|(name, known)| variable(name, known));
        words = words.method("variables", [slice(variables.collect())]);
    }
    words = path_parameter::declared(words, &model.parameters);
    if !model.servers.is_empty() {
        let servers = model.servers.iter().map(|(name, server)| {
            let environment = string(&server.environment);
            call(
                "server",
                [string(name), environment, string(&server.default)],
            )
        });
        words = words.method("servers", [slice(servers.collect())]);
    }
    if !model.authentication.is_empty() {
        let schemes = model.authentication.iter();
        let schemes = schemes.map(authentication::scheme).collect();
        words = words.method("authentication", [slice(schemes)]);
    }
    if !model.signing.is_empty() {
        words = words.method("signing", [authentication::signing(&model.signing)]);
    }
    if let Some(connection) = &model.connection {
        words = words.method("connection", [connection::connection(connection)]);
    }
    if !model.headers.is_empty() {
        let headers = model.headers.iter();
        let headers = headers.map(|(name, value)| tuple([string(name), string(value)]));
        words = words.method("headers", [slice(headers.collect())]);
    }
    if !model.resources.is_empty() {
        words = words.method("resources", [atom("crate::resources::RESOURCES")]);
    }
    if !model.data_sources.is_empty() {
        words = words.method("data_sources", [atom("crate::data_sources::DATA_SOURCES")]);
    }
    if !model.actions.is_empty() {
        words = words.method("actions", [atom("crate::actions::ACTIONS")]);
    }
    if !model.ephemeral.is_empty() {
        let all = atom("crate::ephemeral_resources::EPHEMERALS");
        words = words.method("ephemeral_resources", [all]);
    }
    if !model.custom.is_empty() {
        words = words.method("custom", [reference(atom("crate::custom::CUSTOM"))]);
    }
    words
}

fn variable(name: &str, variable: &model::Variable) -> Expression {
    let mut words = call("variable", [string(name), string(&variable.environment)]);
    if let Some(default) = &variable.default {
        words = words.method("otherwise", [string(default)]);
    }
    if !variable.values.is_empty() {
        let values = variable.values.iter().map(|value| string(value));
        words = words.method("among", [slice(values.collect())]);
    }
    if !variable.description.is_empty() {
        words = words.method("describe", [string(&variable.description)]);
    }
    words
}
