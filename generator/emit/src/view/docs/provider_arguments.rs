//! Lists the arguments of the `provider` block for the registry's index page.

use super::prose::{code, line};
use super::provider_block::{self, item};
use crate::model::{Kind, Provider};
use std::collections::BTreeSet;
use tfsdk_conventions::{control, default_values};

/// One line of Markdown for each argument.
pub fn items(provider: &Provider) -> Vec<String> {
    let mut arguments = addresses(provider);
    let mut seen = BTreeSet::new();
    for argument in provider_block::credentials(provider) {
        let (name, environment) = argument.source;
        if seen.insert(name) {
            arguments.push(item(name, argument.options, &argument.text, environment));
        }
    }
    for argument in provider
        .connection
        .iter()
        .flat_map(provider_block::connection)
    {
        let (name, environment) = argument.source;
        arguments.push(item(name, argument.options, &argument.text, environment));
    }
    let mut named = BTreeSet::new();
    for (name, types) in &provider.extensions.default_values {
        if !named.insert(default_values::default_name(name)) {
            continue;
        }
        let mut own = types
            .iter()
            .filter_map(|one| provider.resources.get(one)?.attributes.find(name));
        let is_set =
            own.any(|one| !matches!(one.kind, Kind::Map(_)) && one.kind.object().is_none());
        let kind = if is_set {
            "Set of String"
        } else {
            "Map of String"
        };
        arguments.push(item(
            &default_values::default_name(name),
            kind,
            &default_values::default_description(name),
            "",
        ));
        let (argument, text) = (
            default_values::ignore_name(name),
            default_values::ignore_description(&provider.name, name),
        );
        arguments.push(item(&argument, "Attributes", &text, ""));
    }
    let settings = provider.settings();
    let mut resources = provider.resources.values();
    for control in control::of_provider(resources.any(|one| one.refreshes_from_list)) {
        if settings.iter().all(|one| one.name != control.name) {
            let (text, environment) = (control.description, control.environment(&provider.name));
            arguments.push(item(control.name, control.type_name, text, &environment));
        }
    }
    if let Some(old) = &provider.extensions.beside {
        let derived = old
            .arguments
            .keys()
            .filter_map(|name| name.split('.').next());
        let derived = Vec::from_iter(derived.map(|name| format!("{} ", code(name))));
        arguments.retain(|line| !derived.iter().any(|start| line.starts_with(start)));
    }
    arguments
}

/// The endpoint, and the arguments that complete or replace it.
fn addresses(provider: &Provider) -> Vec<String> {
    let mut arguments = Vec::new();
    let mut add = |name: &str, text: &str, environment: &str| {
        arguments.push(item(name, "String", text, environment));
    };
    let endpoint = match provider.endpoint.default.as_str() {
        "" => "The base URL of the API.".to_owned(),
        path if path.starts_with('/') => format!(
            "The base URL of the API. If it has no path, {} is appended.",
            code(path)
        ),
        default => format!("The base URL of the API. Defaults to {}.", code(default)),
    };
    add("endpoint", &endpoint, &provider.endpoint.environment);
    for (name, variable) in &provider.variables {
        let mut text = match variable.description.is_empty() {
            true => "A variable in the default `endpoint`.".to_owned(),
            false => line(&variable.description),
        };
        if !variable.values.is_empty() {
            let values: Vec<_> = variable.values.iter().map(|value| code(value)).collect();
            text += &format!(" Allowed values: {}.", values.join(", "));
        }
        text += &match variable.default.as_deref() {
            Some("") => String::new(),
            Some(default) => format!(" Defaults to {}.", code(default)),
            None => " Required unless `endpoint` is set.".to_owned(),
        };
        add(name, &text, &variable.environment);
    }
    for (name, parameter) in &provider.parameters {
        let text = match parameter.description.is_empty() {
            true => format!(
                "The default for {} in resources and data sources.",
                code(name)
            ),
            false => line(&parameter.description),
        };
        add(name, &text, &parameter.environment);
    }
    for (name, server) in &provider.servers {
        let text = format!(
            "The base URL for operations that use a separate server. Defaults to {}{}.",
            code(&server.default),
            match server.default.starts_with('/') {
                true => " on the host of `endpoint`",
                false => "",
            }
        );
        add(name, &text, &server.environment);
    }
    arguments
}
