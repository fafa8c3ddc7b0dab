//! Builds the provider block, and checks it: attribute names and environment variables must be unique, and the
//! mapping's server variables must exist.

use super::RESERVED;
use super::authentication::Access;
use super::extensions;
use super::server::Servers;
use crate::diagnostic::{Code, Diagnostic, Sink};
use crate::lower::reference::lookup::unmatched;
use crate::lower::schema::description;
use crate::mapping::{Mapping, ProviderMapping};
use crate::model::{Provider, Source};
use crate::naming;
use crate::openapi::{Api, Server, ServerVariable};
use std::collections::BTreeMap;

/// A provider without types.
pub fn empty(
    api: &Api,
    mapping: &Mapping,
    name: String,
    access: &Access,
    servers: &Servers<'_>,
) -> Provider {
    Provider {
        registry: mapping
            .provider
            .registry
            .clone()
            .unwrap_or_else(|| naming::default_address(&name)),
        version: "0.1.0".to_owned(),
        title: api.title.clone(),
        description: description::clean(&api.description),
        endpoint: servers.endpoint(),
        variables: BTreeMap::new(),
        parameters: BTreeMap::new(),
        servers: BTreeMap::new(),
        authentication: access.authentication(),
        signing: access.usual(),
        connection: None,
        extensions: extensions::lower(&mapping.provider, &name, access),
        headers: mapping.provider.headers.clone(),
        resources: BTreeMap::new(),
        data_sources: BTreeMap::new(),
        actions: BTreeMap::new(),
        ephemeral: BTreeMap::new(),
        references: BTreeMap::new(),
        pages: BTreeMap::new(),
        docs: mapping.generate.docs,
        tests: mapping.generate.tests,
        custom: Default::default(),
        objects: BTreeMap::new(),
        candidates: BTreeMap::new(),
        mapping_version: Some(crate::model::ONE_BEHAVIOUR),
        skipped: Vec::new(),
        name,
    }
}

/// A further argument of the provider block, unless its name or its environment variable is taken.
pub fn free_source(provider: &Provider, attribute: &str) -> Option<Source> {
    let environment = naming::environment_variable(&format!("{}_{attribute}", provider.name));
    let mut settings = provider.settings().into_iter();
    let is_taken = settings.any(|one| one.name == attribute || one.environment == environment);
    let attribute = attribute.to_owned();
    (!is_taken).then_some(Source {
        attribute,
        environment,
    })
}

/// Reports duplicate names and environment variables.
pub fn report(provider: &Provider, mapping: &ProviderMapping, sink: &mut Sink) {
    extensions::report(provider, mapping, sink);
    let connection = provider.connection.iter().flat_map(|known| known.sources());
    let connection: Vec<_> = connection.collect();
    let ways = provider.authentication.iter();
    let ways: Vec<_> = ways.flat_map(|way| way.sources()).collect();
    for (name, _) in &ways {
        let taken = connection.iter().any(|(other, _)| other == name);
        if taken || RESERVED.contains(name) {
            sink.push(
                Diagnostic::error(
                    Code::NameCollision,
                    format!("the provider block already has an attribute `{name}`"),
                )
                .at(&mapping.position.child("auth").child(name), "")
                .help("give the entry another name"),
            );
        }
    }
    let variables = provider.variables.iter();
    let variables = variables.map(|(name, one)| (name.as_str(), one.environment.as_str()));
    let servers = provider.servers.iter();
    let servers = servers.map(|(name, one)| (name.as_str(), one.environment.as_str()));
    let parameters = provider.parameters.iter();
    let parameters = parameters.map(|(name, one)| (name.as_str(), one.environment.as_str()));
    let endpoint = ("endpoint", provider.endpoint.environment.as_str());
    let all = std::iter::once(endpoint).chain(connection).chain(ways);
    let all = all.chain(provider.extensions.sources());
    let mut owners: BTreeMap<&str, &str> = BTreeMap::new();
    for (name, environment) in all.chain(variables).chain(servers).chain(parameters) {
        let owner = *owners.entry(environment).or_insert(name);
        if owner != name {
            sink.push(
                Diagnostic::error(
                    Code::MappingContradiction,
                    format!(
                        "environment variable `{environment}` is used by two provider attributes, \
                         `{owner}` and `{name}`"
                    ),
                )
                .at(&mapping.position, "")
                .help(
                    "give one of them another variable: `env` under `server` or `auth`, or \
                       `default_env` under `parameters`",
                ),
            );
        }
    }
}

/// Reports mapped server variables that no server URL has, and defaults that their enum does not allow.
pub fn report_variables(api: &Api, mapping: &ProviderMapping, sink: &mut Sink) {
    let own = api.operations.iter().flat_map(|one| &one.servers);
    let all = api.servers.iter().chain(own);
    let all: Vec<ServerVariable> = all.flat_map(|server| server.variables.clone()).collect();
    let known = match &mapping.endpoint {
        Some(url) => {
            let own = api.operations.iter().flat_map(|one| &one.servers);
            let own = own.flat_map(|server| server.variables.clone());
            let main = Server::new(url, &all).variables;
            main.into_iter().chain(own).collect()
        }
        None => all,
    };
    for (name, stated) in &mapping.variables {
        let place = mapping
            .position
            .child("server")
            .child("variables")
            .child(name);
        let Some(variable) = known.iter().find(|known| known.name == *name) else {
            let names = known.iter().map(|known| known.name.clone()).collect();
            let message = format!("no server URL has a variable `{name}`");
            unmatched(sink, &place, message, name, names);
            continue;
        };
        let values = &variable.values;
        if let Some(default) = &stated.default
            && !values.is_empty()
            && !values.contains(default)
        {
            let message = format!("`{name}` does not allow the value `{default}`");
            unmatched(sink, &place, message, default, values.clone());
        }
    }
}
