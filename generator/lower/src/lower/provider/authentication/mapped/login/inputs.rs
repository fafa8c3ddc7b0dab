//! Makes the placeholders of a login its inputs, except those for earlier outputs, server variables and `endpoint`.
//!
//! | The templates have | The provider block gets |
//! | --- | --- |
//! | `{password}` and `{site}` | Both, as arguments that the login needs |
//! | The same, with `site` under `provider.arguments` | `password`; `site` is optional |

use super::super::Entry;
use super::request::Call;
use super::{USER, refuse};
use crate::diagnostic::Sink;
use crate::model::{Grant, Login, LoginRequest, Source};
use crate::naming;
use std::collections::BTreeSet;

impl Entry<'_> {
    /// Returns the arguments that the provider block gains.
    pub(super) fn take_inputs(
        &self,
        grant: &mut Grant,
        login: &mut Login,
        sink: &mut Sink,
    ) -> Option<Vec<Source>> {
        let position = &self.stated.position;
        let mut names = self.inputs(login, sink)?;
        let has_user = USER.iter().all(|role| names.contains(*role));
        if has_user {
            names.retain(|name| !USER.contains(&name.as_str()));
        }
        let declared = &self.mapping.provider.hooks.arguments;
        let (optional, new): (Vec<_>, Vec<_>) = names
            .into_iter()
            .partition(|name| declared.contains_key(name));
        if let Some(name) = new.iter().find(|name| self.taken.contains(*name)) {
            let message =
                format!("the login's `{{{name}}}` is already a credential of the provider block");
            let help = "choose another name, or replace that credential by naming its `scheme`";
            return refuse(position, &message, help, sink);
        }
        let inputs = Vec::from_iter(new.iter().map(|name| self.source(name)));
        login.needs = new;
        if has_user {
            return Some(inputs);
        }
        if !login.needs.iter().any(|name| self.is_secret(name)) {
            let secrets = optional.into_iter().filter(|name| self.is_secret(name));
            login.needs.extend(secrets);
        }
        let Some(first) = login.needs.first() else {
            let help = "write a placeholder such as `{password}` under `body`, `query`, `headers` or `basic`";
            return refuse(position, "the login sends no credential", help, sink);
        };
        (grant.first, grant.second) = (self.source(first), None);
        if let Some(variable) = declared.get(first).and_then(|one| one.environment.as_ref()) {
            grant.first.environment.clone_from(variable);
        }
        Some(inputs)
    }

    fn inputs(&self, login: &Login, sink: &mut Sink) -> Option<BTreeSet<String>> {
        let position = &self.stated.position;
        let is_output_of = |steps: &[LoginRequest], name: &String| {
            steps.iter().any(|step| step.outputs.contains_key(name))
        };
        let mut inputs = BTreeSet::new();
        for (index, step) in login.steps.iter().enumerate() {
            for name in named(step).filter(|name| !is_output_of(&login.steps[..index], name)) {
                if is_output_of(&login.steps[index + 1..], &name) {
                    let message = format!(
                        "step {} names `{{{name}}}`, which only a later step returns",
                        index + 1
                    );
                    return refuse(
                        position,
                        &message,
                        "reorder the steps, or rename the output",
                        sink,
                    );
                }
                inputs.insert(name);
            }
        }
        let sent = login.sends.values().flat_map(|text| placeholders(text));
        inputs.extend(sent.filter(|name| !is_output_of(&login.steps, name)));
        inputs.retain(|name| !self.is_variable(name));

        let declared = &self.mapping.provider.hooks.arguments;
        let is_known = |name: &String| {
            inputs.contains(name)
                || declared.contains_key(name)
                || is_output_of(&login.steps, name)
                || self.is_variable(name)
        };
        let unknown = login
            .logout
            .iter()
            .flat_map(named)
            .find(|name| !is_known(name));
        if let Some(name) = unknown {
            let message =
                format!("the logout names `{{{name}}}`, which the login neither takes nor returns");
            let help =
                format!("write `{{token}}` in its place, or add `{name}` to the login's `outputs`");
            return refuse(&position.child("logout"), &message, &help, sink);
        }
        Some(inputs)
    }

    /// Whether the templates of `calls` have a secret input. A name in a path, such as a tenant, is none.
    pub(super) fn sends_secret(&self, calls: &[Call<'_>]) -> bool {
        let is_input = |name: &String| {
            let mut outputs = calls.iter().flat_map(|call| call.stated.outputs.keys());
            !self.is_variable(name) && !outputs.any(|output| output == name)
        };
        calls.iter().any(|call| {
            let in_path = Vec::from_iter(placeholders(&call.request.path));
            let is_secret = |name: &String| self.is_secret(name) && !in_path.contains(name);
            named(&call.request)
                .filter(is_input)
                .any(|name| name == USER[1] || is_secret(&name))
        })
    }

    fn is_secret(&self, name: &str) -> bool {
        match self.mapping.provider.hooks.arguments.get(name) {
            Some(argument) => argument.sensitive.unwrap_or(true),
            None => name != USER[0],
        }
    }

    fn is_variable(&self, name: &str) -> bool {
        let mut variables = self.api.servers.iter().flat_map(|server| &server.variables);
        let endpoint = self.mapping.provider.endpoint.as_deref();
        name == "endpoint"
            || variables
                .any(|variable| naming::attribute(&variable.name).is_ok_and(|own| own == name))
            || placeholders(endpoint.unwrap_or_default()).any(|variable| variable == name)
    }
}

/// The placeholders in all templates of `request`.
pub(super) fn named(request: &LoginRequest) -> impl Iterator<Item = String> {
    let templates = request
        .parameters
        .values()
        .chain([&request.path, &request.body]);
    templates.flat_map(|template| placeholders(template))
}

/// The attribute names that `template` has in braces.
pub(super) fn placeholders(template: &str) -> impl Iterator<Item = String> {
    let in_braces = template
        .split('{')
        .skip(1)
        .filter_map(|rest| Some(rest.split_once('}')?.0));
    in_braces
        .filter(|name| naming::is_legal(name))
        .map(str::to_owned)
}
