//! Fills the values of the provider block into a token request: into the fields and scopes of a grant, and into the
//! templates of a login.

use super::given::{self, Given};
use super::login;
use super::parameters::hook_parameters;
use crate::client::servers::Servers;
use crate::declaration::Grant;
use crate::failure::Failure;
use crate::value::member;
use crate::wire::request::path::encode;
use std::collections::BTreeMap;
use tfsdk::value::json::Json;
use tfsdk_conventions::Template;
use tfsdk_conventions::collections::IntoMap;

/// What each `{name}` stands for; `None` for an argument that is not set.
#[derive(Clone, Default)]
pub(super) struct Placeholders(BTreeMap<&'static str, Option<String>>);

impl Placeholders {
    /// The server variables and the provider's own arguments that `grant` or its login names.
    pub(super) fn of(grant: &Grant, servers: Servers<'_>) -> Result<Self, Failure> {
        let (provider, of_login) = (servers.declaration, login::templates(grant));
        let is_named = |name: &str| {
            let fields = grant.fields.iter().map(|(_, value)| *value);
            let texts = fields.chain(grant.scopes.iter().copied());
            let templates = texts.filter(|text| !provider.literal_braces.contains(text));
            let mut texts = templates.chain(of_login.iter().copied());
            texts.any(|text| text.contains(&format!("{{{name}}}")))
        };
        let mut values = BTreeMap::new();
        for variable in provider
            .variables
            .iter()
            .filter(|variable| is_named(variable.attribute))
        {
            values.insert(
                variable.attribute,
                Some(servers.variable_of_login(variable)?),
            );
        }
        for argument in hook_parameters(provider).filter(|argument| is_named(argument.source.0)) {
            let given = given::find(&argument, servers.config, servers.environment)?;
            // A login may require an empty string, as for a default site.
            let in_block = || member(servers.config, argument.source.0).as_str();
            let value = given.as_ref().map(Given::text).or_else(in_block);
            values.insert(argument.source.0, value.map(str::to_owned));
        }
        Ok(Self(values))
    }

    /// `grant` with the values in its fields and scopes, except in the `literal` ones. It lives as long as the process,
    /// like a declared one.
    pub(super) fn grant(&self, grant: &'static Grant, literal: &[&str]) -> &'static Grant {
        if self.0.is_empty() {
            return grant;
        }
        let filled = |text: &'static str| match literal.contains(&text) {
            true => Some(text),
            false => Some(&*self.text(text)?.leak()),
        };
        let fields = grant
            .fields
            .iter()
            .filter_map(|(name, value)| Some((*name, filled(value)?)));
        let scopes = grant.scopes.iter().filter_map(|scope| filled(scope));
        Box::leak(Box::new(Grant {
            fields: Vec::from_iter(fields).leak(),
            scopes: Vec::from_iter(scopes).leak(),
            ..*grant
        }))
    }

    pub(super) fn get(&self, name: &str) -> Option<&str> {
        self.0.get(name)?.as_deref()
    }

    pub(super) fn set(&mut self, name: &'static str, value: String) {
        self.0.insert(name, Some(value));
    }

    pub(super) fn map(&self, convert: impl Fn(&str) -> Option<String>) -> Self {
        let all = self.0.iter();
        let all = all.map(|(name, value)| (*name, value.as_deref().and_then(&convert)));
        Self(all.into_map())
    }

    /// The same with the empty string for each argument that is not set.
    pub(super) fn or_empty(&self) -> Self {
        let all = self.0.iter();
        let all = all.map(|(name, value)| (*name, Some(value.clone().unwrap_or_default())));
        Self(all.into_map())
    }

    /// The path `template` with each value as one segment; `None` if one is not set, or would lead to another path.
    pub(super) fn path(&self, template: &str) -> Option<String> {
        let segment = |value: &str| (!matches!(value, "" | "." | "..")).then(|| encode(value));
        self.map(segment).text(template)
    }

    /// The body of a login, whose `template` is JSON.
    pub(super) fn body(&self, template: &str) -> Result<Json, Failure> {
        let template = Json::parse(template).map_err(|_| {
            Failure::new(
                "The body template of the login is not valid JSON. Report this to the provider's maintainer.",
            )
        })?;
        Ok(self.json(&template).unwrap_or_else(Json::object))
    }

    /// `template` with its values; `None` if one is not set. Braces around any other name stay.
    pub(super) fn text(&self, template: &str) -> Option<String> {
        let (mut filled, mut rest) = (String::new(), template);
        while let Some((before, name, after)) = Template::new(rest).split_first() {
            filled.push_str(before);
            match self.0.get(name) {
                Some(value) => filled.push_str(value.as_ref()?),
                None => filled.push_str(&format!("{{{name}}}")),
            }
            rest = after;
        }
        Some(filled + rest)
    }

    /// `template` with its values. A string with an unset one is left out, and so is whatever that leaves empty:
    /// `{"scope": {"project": "{project}"}}` has no `scope` without a `project`.
    fn json(&self, template: &Json) -> Option<Json> {
        match template {
            Json::String(text) => self.text(text).map(Json::String),
            Json::Array(elements) if !elements.is_empty() => {
                let filled =
                    Vec::from_iter(elements.iter().filter_map(|element| self.json(element)));
                (!filled.is_empty()).then_some(Json::Array(filled))
            }
            Json::Object(members) if !members.is_empty() => {
                let filled = Vec::from_iter(
                    members
                        .iter()
                        .filter_map(|(name, member)| Some((name.clone(), self.json(member)?))),
                );
                (!filled.is_empty()).then(|| filled.into_iter().collect())
            }
            constant => Some(constant.clone()),
        }
    }
}
