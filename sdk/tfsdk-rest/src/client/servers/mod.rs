//! Resolves server URLs: the provider's `endpoint`, its variables, and the servers of single operations.

mod origin;
mod token_address;

pub(crate) use token_address::TokenAddress;

use super::authentication::Environment;
use super::endpoint::Endpoint;
use crate::declaration::{Provider, Server, Variable};
use crate::failure::Failure;
use std::collections::BTreeMap;
use tfsdk::Value;
use tfsdk_conventions::Template;
use tfsdk_conventions::collections::IntoMap;

/// The inputs from which server URLs are resolved.
#[derive(Clone, Copy)]
pub(crate) struct Servers<'a> {
    pub declaration: &'static Provider,
    pub config: &'a Value,
    pub environment: Environment<'a>,
}

/// A value and where it comes from, as the beginning of a sentence.
type Given = Option<(String, String)>;

impl Servers<'_> {
    /// The provider's `endpoint`.
    ///
    /// # Errors
    /// The URL is missing, unknown or invalid.
    pub(crate) fn endpoint(&self) -> Result<Endpoint, Failure> {
        let declared = self.declaration.endpoint;
        let path = Some(declared.default).filter(|default| default.starts_with('/'));
        if let Some((text, origin)) = self.given("endpoint", declared.environment)? {
            let endpoint = Endpoint::parse("endpoint", &text, &origin)?;
            return match path.filter(|_| endpoint.is_bare()) {
                Some(path) => Ok(endpoint.below(&self.filled(path)?)),
                None => Ok(endpoint),
            };
        }
        if path.is_some() || declared.default.is_empty() {
            return Err(Failure::of_attribute(
                "endpoint",
                format!(
                    "The API's URL is not configured. Set `endpoint` in the provider block, or \
                     the environment variable {}.",
                    declared.environment
                ),
            ));
        }
        let text = self.filled(declared.default)?;
        let endpoint = Endpoint::parse("endpoint", &text, "The provider's default endpoint")?;
        self.expect_host(declared.default, &endpoint)?;
        Ok(endpoint)
    }

    /// The other servers, by the attributes that override them.
    pub(crate) fn others(&self) -> BTreeMap<&'static str, Result<Endpoint, Failure>> {
        let servers = self.declaration.servers.iter();
        servers
            .map(|server| (server.attribute, self.other(server)))
            .into_map()
    }

    fn other(&self, server: &Server) -> Result<Endpoint, Failure> {
        let name = server.attribute;
        if let Some((text, origin)) = self.given(name, server.environment)? {
            return Endpoint::parse(name, &text, &origin);
        }
        let text = self.filled(server.default)?;
        if text.starts_with('/') {
            return Ok(self.endpoint()?.at(&text));
        }
        if let Some(argument) = self.overriding_argument(server.default)? {
            return Err(Failure::of_attribute(
                name,
                format!(
                    "The provider's `{argument}` is set, but this operation uses a separate \
                     server. Set `{name}` in the provider block, or the environment variable {}. \
                     Its default, {text}, applies only when `{argument}` is not set.",
                    server.environment
                ),
            ));
        }
        Endpoint::parse(name, &text, "The provider's default URL")
    }

    /// The errors in the known URL arguments.
    pub(crate) fn faults(&self) -> Vec<Failure> {
        let names = self.declaration.servers.iter().map(|one| one.attribute);
        let endpoints = std::iter::once("endpoint").chain(names);
        let endpoints = endpoints.filter_map(|name| {
            let text = self.config.attribute(name).and_then(Value::as_str);
            let text = text.filter(|text| !text.is_empty())?;
            Endpoint::parse(name, text, &format!("The provider's `{name}`")).err()
        });
        let variables = self.declaration.variables.iter().filter_map(|variable| {
            let text = self.config.attribute(variable.attribute)?.as_str()?;
            let origin = format!("The provider's `{}`", variable.attribute);
            check_variable(variable, text, &origin).err()
        });
        endpoints.chain(variables).collect()
    }

    /// The value of an argument from the provider block, or else from the environment.
    fn given(&self, attribute: &'static str, variable: &str) -> Result<Given, Failure> {
        let value = self.config.attribute(attribute).unwrap_or(&Value::Null);
        if value.is_unknown() {
            return Err(super::known_after_apply(attribute));
        }
        if let Some(text) = value.as_str().filter(|text| !text.is_empty()) {
            let origin = format!("The provider's `{attribute}`");
            return Ok(Some((text.to_owned(), origin)));
        }
        let found = (self.environment)(variable).filter(|text| !text.is_empty());
        Ok(found.map(|text| (text, format!("The environment variable {variable}"))))
    }

    /// An address with its variables filled in.
    fn filled(&self, template: &str) -> Result<String, Failure> {
        let mut filled = String::new();
        let mut rest = template;
        while let Some((before, name, after)) = Template::new(rest).split_first() {
            filled.push_str(before);
            let declared = self.declaration.variables.iter();
            let Some(variable) = declared.clone().find(|known| known.attribute == name) else {
                return Err(Failure::new(format!(
                    "The variable `{{{name}}}` in the API's URL is not declared. Report this to \
                     the provider's maintainer."
                )));
            };
            let text = self.variable(variable)?;
            // A slash would end the host name.
            let is_host = filled.contains("://") && filled.matches('/').count() < 3;
            if is_host && text.contains('/') {
                return Err(invalid_variable(variable, "must not contain a slash"));
            }
            filled.push_str(&text);
            rest = after;
        }
        filled.push_str(rest);
        Ok(filled)
    }

    /// The value of a variable in a token request, which needs it also if `endpoint` is set.
    pub(crate) fn variable_of_login(&self, variable: &Variable) -> Result<String, Failure> {
        let (attribute, environment) = (variable.attribute, variable.environment);
        if variable.default.is_none() && self.given(attribute, environment)?.is_none() {
            let text = format!(
                "The token request needs `{attribute}`. Set it in the provider block, or the environment variable {environment}."
            );
            return Err(Failure::of_attribute(attribute, text));
        }
        self.variable(variable)
    }

    fn variable(&self, variable: &Variable) -> Result<String, Failure> {
        let (attribute, environment) = (variable.attribute, variable.environment);
        match (self.given(attribute, environment)?, variable.default) {
            (Some((text, origin)), _) => check_variable(variable, &text, &origin).map(|()| text),
            (None, Some(default)) => Ok(default.to_owned()),
            (None, None) => Err(Failure::of_attribute(
                attribute,
                format!(
                    "The API's URL is not configured. Set `{attribute}` in the provider block, \
                     or the environment variable {environment}; or set the full URL in \
                     `endpoint`."
                ),
            )),
        }
    }
}

fn invalid_variable(variable: &Variable, what: &str) -> Failure {
    Failure::of_attribute(
        variable.attribute,
        format!(
            "The value of `{}`, a part of the API's URL, {what}. Correct it, or set the full URL \
             in `endpoint`.",
            variable.attribute
        ),
    )
}

/// Checks that the value of a variable is allowed, and cannot redirect the URL to another host.
fn check_variable(variable: &Variable, text: &str, origin: &str) -> Result<(), Failure> {
    let attribute = variable.attribute;
    if !variable.values.is_empty() && !variable.values.contains(&text) {
        let values: Vec<_> = variable.values.iter().map(|v| format!("\"{v}\"")).collect();
        let text = format!("{origin} must be one of {}.", values.join(", "));
        return Err(Failure::of_attribute(attribute, text));
    }
    let ends = |c: char| matches!(c, '?' | '#' | '@' | '\\' | '{' | '}') || c.is_whitespace();
    if text.contains(|c: char| ends(c) || c.is_control()) {
        let what = "contains a character that is not allowed there";
        return Err(invalid_variable(variable, what));
    }
    Ok(())
}

#[cfg(test)]
mod tests;
