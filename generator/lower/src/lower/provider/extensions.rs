//! Lowers optional parts of the provider block: scheme extensions such as digest, and the `before_request` hook.

use super::RESERVED;
use super::authentication::Access;
use crate::diagnostic::{Code, Diagnostic, Sink};
use crate::mapping::ProviderMapping;
use crate::model::{BEFORE_REQUEST, Extensions, HookArgument, Provider};
use crate::naming;

pub fn lower(mapping: &ProviderMapping, provider: &str, access: &Access) -> Extensions {
    let mut extensions = Extensions::default();
    extensions.schemes = access.extensions();
    extensions.formats.clone_from(&access.formats);
    extensions.example_scheme.clone_from(&access.example_scheme);
    extensions.require_credentials = mapping.requires_credentials;
    extensions.before_request = mapping.hooks.before_request;
    for (name, stated) in &mapping.hooks.arguments {
        let usual = || naming::environment_variable(&format!("{provider}_{name}"));
        let argument = HookArgument {
            environment: stated.environment.clone().unwrap_or_else(usual),
            sensitive: stated.sensitive.unwrap_or(true),
            description: stated.description.clone(),
        };
        extensions.arguments.insert(name.clone(), argument);
    }
    for input in access.inputs() {
        let argument = HookArgument {
            environment: input.environment.clone(),
            sensitive: input.attribute != "username",
            description: format!("The {} to log in with.", input.attribute.replace('_', " ")),
        };
        extensions
            .arguments
            .insert(input.attribute.clone(), argument);
    }
    extensions
}

/// Reports attributes and files whose names are taken.
pub fn report(provider: &Provider, mapping: &ProviderMapping, sink: &mut Sink) {
    report_unknown_placeholders(provider, mapping, sink);
    let settings = provider.settings();
    for (name, _) in provider.extensions.sources() {
        let count = settings.iter().filter(|one| one.name == name).count();
        if count > 1 || RESERVED.contains(&name) || naming::is_reserved(name) {
            let place = match mapping.hooks.arguments.contains_key(name) {
                true => mapping.position.child("arguments").child(name),
                false => mapping.position.child("auth"),
            };
            let message = format!("the name `{name}` is already taken in the provider block");
            sink.push(
                Diagnostic::error(Code::NameCollision, message)
                    .at(&place, "")
                    .help("give the entry another name"),
            );
        }
    }
    let namesake = format!("{}_{BEFORE_REQUEST}", provider.name);
    let resource = provider.resources.get(&namesake);
    if provider.extensions.before_request && resource.is_some_and(|one| !one.hooks.is_empty()) {
        let message = format!("the hooks of `{namesake}` and of the provider would share a file");
        sink.push(
            Diagnostic::error(Code::NameCollision, message)
                .at(&mapping.position.child("hooks"), "")
                .help("give the resource another name"),
        );
    }
}

/// Reports a string such as `"{domain}"` in the body of a login that names no value.
fn report_unknown_placeholders(provider: &Provider, mapping: &ProviderMapping, sink: &mut Sink) {
    let own = provider
        .variables
        .keys()
        .chain(provider.extensions.arguments.keys());
    let known = Vec::from_iter(
        ["username", "password"]
            .into_iter()
            .chain(own.map(String::as_str)),
    );
    let of_grants = Vec::from_iter(provider.extensions.login_bodies().map(|(_, body)| body));
    for entry in mapping.hooks.logins.values().flat_map(|login| &login.steps) {
        // In any other login, such a name is an input.
        let Some(body) = entry
            .body
            .as_ref()
            .filter(|body| of_grants.contains(&body.as_str()))
        else {
            continue;
        };
        let in_braces = body
            .split('{')
            .filter_map(|rest| Some(rest.split_once('}')?.0));
        for name in in_braces.filter(|name| naming::is_legal(name) && !known.contains(name)) {
            let message =
                format!("the login's body names `{{{name}}}`, which the provider block lacks");
            sink.push(
                Diagnostic::error(Code::MappingValue, message)
                    .at(&entry.position.child("body"), "")
                    .help(format!(
                        "declare `{name}` under `provider.arguments`, or use one of `{}`",
                        known.join("`, `")
                    )),
            );
        }
    }
}
