//! Prints a `model::Provider` as the Rust declaration in `src/provider.rs`.

use super::expression::{Expression, atom, call, reference, slice, string, tuple, with_list};
use super::{authentication, connection, path_parameter};
use crate::model::{self, BEFORE_REQUEST, HookArgument};
use std::collections::BTreeSet;
use tfsdk_conventions::Safeguard;

pub fn declaration(model: &model::Provider) -> Expression {
    let mut chain = call(
        "Provider::new",
        [string(&model.name), atom("VERSION"), atom("ENDPOINT")],
    );
    if !model.registry.is_empty() {
        chain = chain.method("address", [string(&model.registry)]);
    }
    if !model.description.is_empty() {
        chain = chain.method("doc", [string(&model.description)]);
    }
    if !model.variables.is_empty() {
        let variables = model.variables.iter();
        let variables = variables.map(|(name, known)| variable(name, known));
        chain = chain.method("variables", [slice(variables.collect())]);
    }
    chain = path_parameter::declared(chain, &model.parameters);
    if !model.servers.is_empty() {
        let servers = model.servers.iter().map(|(name, server)| {
            let environment = string(&server.environment);
            call(
                "server",
                [string(name), environment, string(&server.default)],
            )
        });
        chain = chain.method("servers", [slice(servers.collect())]);
    }
    if !model.authentication.is_empty() {
        let schemes = model.authentication.iter();
        let schemes = schemes
            .map(|one| authentication::scheme(one, model.extensions.schemes.get(one.name())))
            .collect();
        chain = chain.method("authentication", [slice(schemes)]);
    }
    if !model.signing.is_empty() {
        chain = chain.method("signing", [authentication::signing(&model.signing)]);
    }
    if let Some(connection) = &model.connection {
        chain = chain.method("connection", [connection::connection(connection)]);
    }
    if !model.headers.is_empty() {
        let headers = model.headers.iter();
        let headers = headers.map(|(name, value)| tuple([string(name), string(value)]));
        chain = chain.method("headers", [slice(headers.collect())]);
    }
    chain = with_hook(chain, &model.extensions).method("controls", []);
    chain = chain.method(
        "safeguards",
        [safeguards(&model.safeguards(Safeguard::OTHER_TYPES))],
    );
    if !model.resources.is_empty() {
        chain = chain.method("resources", [atom("crate::resources::RESOURCES")]);
    }
    if !model.data_sources.is_empty() {
        chain = chain.method("data_sources", [atom("crate::data_sources::DATA_SOURCES")]);
    }
    if model.extensions.require_credentials {
        chain = chain.method("requiring_credentials", []);
    }
    if !model.actions.is_empty() {
        chain = chain.method("actions", [atom("crate::actions::ACTIONS")]);
    }
    if !model.ephemeral.is_empty() {
        let all = atom("crate::ephemeral_resources::EPHEMERALS");
        chain = chain.method("ephemeral_resources", [all]);
    }
    if !model.custom.is_empty() {
        chain = chain.method("custom", [reference(atom("crate::custom::CUSTOM"))]);
    }
    chain
}

pub fn safeguards(all: &BTreeSet<Safeguard>) -> Expression {
    let all = all.iter().map(|one| atom(format!("Safeguard::{one:?}")));
    slice(all.collect())
}

/// Appends the `before_request` hook, and the arguments that it and the token requests may name.
fn with_hook(mut chain: Expression, further: &model::Extensions) -> Expression {
    if further.before_request {
        let function = format!("crate::hooks::{BEFORE_REQUEST}::{BEFORE_REQUEST}");
        chain = chain.method("before_request", [atom(function)]);
    }
    let arguments = further.arguments.iter().map(argument);
    chain = with_list(chain, "arguments", arguments.collect());
    let literal = further.literal_braces.iter().map(|text| string(text));
    with_list(chain, "literal_braces", literal.collect())
}

fn argument((name, one): (&String, &HookArgument)) -> Expression {
    let mut argument = call("hook_argument", [string(name), string(&one.environment)]);
    if !one.sensitive {
        argument = argument.method("not_sensitive", []);
    }
    if !one.description.is_empty() {
        argument = argument.method("describe", [string(&one.description)]);
    }
    argument
}

fn variable(name: &str, variable: &model::Variable) -> Expression {
    let mut chain = call("variable", [string(name), string(&variable.environment)]);
    if let Some(default) = &variable.default {
        chain = chain.method("otherwise", [string(default)]);
    }
    if !variable.values.is_empty() {
        let values = variable.values.iter().map(|value| string(value));
        chain = chain.method("among", [slice(values.collect())]);
    }
    if !variable.description.is_empty() {
        chain = chain.method("describe", [string(&variable.description)]);
    }
    chain
}
