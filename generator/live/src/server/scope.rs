//! Adds scopes and required parameters to the live test's own requests: the query parameters and headers that an
//! operation takes besides the object's id. They get the values of the object's create, and an unset one is not sent.

use super::Server;
use super::exchange::decoded;
use super::route::encoded;
use crate::body;
use crate::plan::{is_parameter, name_attribute};
use gen_input::openapi::{self, Location};
use gen_model::model::{Argument, Attribute, Fact, Literal, Operation, Resource, Sent, Style};
use serde::{Deserialize, Serialize};
use serde_json::Value as Json;
use std::collections::BTreeMap;
use tfsdk_rest::observe::HttpRequest;

/// The values of one object's scopes and required parameters, by attribute.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(transparent)]
pub struct Scope {
    /// A secret is null here, so that no journal has it.
    values: BTreeMap<String, Json>,
    #[serde(skip)]
    secrets: BTreeMap<String, Json>,
}

/// The scopes and required parameters that one operation takes, by their names in the request.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Takes {
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    query: BTreeMap<String, Argument>,
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    headers: BTreeMap<String, Argument>,
}

impl Scope {
    /// The scope of an object with this configuration, which has the provider's defaults.
    pub fn of(resource: &Resource, config: &Json) -> Self {
        let mut scope = Self::default();
        let arguments = operations(resource).flat_map(Operation::arguments);
        for name in arguments.filter_map(Argument::attribute) {
            let Some(attribute) = resource.attributes.find(name) else {
                continue;
            };
            let mut value = match body::get(config, name) {
                Json::Null => attribute.default.as_ref().map(json).unwrap_or_default(),
                value => value.clone(),
            };
            if value.is_null() || !stays(attribute) {
                continue;
            }
            if attribute.sensitive || attribute.write_only {
                scope.secrets.insert(name.clone(), value.take());
            }
            scope.values.insert(name.clone(), value);
        }
        scope
    }

    pub fn is_empty(&self) -> bool {
        self.values.is_empty()
    }

    /// The values by attribute, as a state has them.
    pub fn state(&self) -> Json {
        let all = self.values.iter().chain(&self.secrets);
        Json::from_iter(all.map(|(name, value)| (name.clone(), value.clone())))
    }

    fn get(&self, name: &str) -> Option<&Json> {
        self.secrets.get(name).or(self.values.get(name))
    }
}

impl Takes {
    pub fn is_empty(&self) -> bool {
        self.query.is_empty() && self.headers.is_empty()
    }

    /// Those of an operation on one object.
    pub fn of(operation: &Operation) -> Self {
        let mut takes = Self {
            query: operation.query.clone(),
            headers: operation.headers.clone(),
        };
        for place in [&mut takes.query, &mut takes.headers] {
            place.retain(|_, argument| argument.attribute().is_some());
        }
        takes
    }

    /// Those of a list, without the filters that would hide other objects.
    pub fn of_list(list: &Operation, resource: &Resource) -> Self {
        let keys = [own_id(resource).cloned(), name_attribute(resource)];
        let is_scope = |name: &String| {
            let is_only_parameter = (resource.attributes.find(name))
                .is_some_and(|one| one.sent == Sent::Never && !one.is(Fact::PathParameter));
            let is_shared = resource.from_provider.contains_key(name)
                || is_parameter(&resource.operations.create, name);
            let is_key = keys.iter().flatten().any(|key| key == name);
            (is_only_parameter || is_shared) && !is_key
        };
        let mut takes = Self::of(list);
        takes
            .query
            .retain(|_, argument| argument.attribute().is_some_and(is_scope));
        takes
    }

    /// Those of an operation that the model may lack, such as the read of a task: each parameter that it has in common
    /// with the resource's operations. Only a required one takes their constant.
    pub fn of_documented(documented: &openapi::Operation, resource: &Resource) -> Self {
        let known =
            Vec::from_iter(operations(resource).map(|one| (one, Self::of_list(one, resource))));
        let mut takes = Self::default();
        for parameter in &documented.parameters {
            let name = &parameter.name;
            let constant = |operation: &Operation| {
                let argument = operation.query.get(name)?;
                (parameter.required && argument.attribute().is_none()).then(|| argument.clone())
            };
            let mut known = known.iter();
            let (place, argument) = match parameter.location {
                Location::Query => (
                    &mut takes.query,
                    known.find_map(|(operation, own)| {
                        own.query.get(name).cloned().or_else(|| constant(operation))
                    }),
                ),
                Location::Header => (
                    &mut takes.headers,
                    known.find_map(|(_, own)| own.header(name).cloned()),
                ),
                Location::Path | Location::Cookie => continue,
            };
            place.extend(argument.map(|argument| (name.clone(), argument)));
        }
        takes
    }

    /// The attribute that fills this query parameter.
    pub fn attribute_in_query(&self, name: &str) -> Option<&String> {
        self.query.get(name)?.attribute()
    }

    /// Adds those that `request` lacks. `None` if one is a secret that the journal could not keep: without it, the
    /// server might report the object as missing.
    pub fn add_to(&self, request: &mut HttpRequest, scope: &Scope) -> Option<()> {
        for (name, argument) in &self.query {
            if request.query.iter().all(|(own, _)| decoded(own) != *name) {
                let texts = texts(argument, scope)?.into_iter();
                let pairs = texts.map(|text| (encoded(name), encoded(&text)));
                request.query.extend(pairs);
            }
        }
        for (name, argument) in &self.headers {
            let mut sent = request.headers.iter();
            let is_sent = sent.any(|(own, _)| own.eq_ignore_ascii_case(name));
            let texts = texts(argument, scope)?;
            if !is_sent && !texts.is_empty() {
                request.headers.push((name.clone(), texts.join(",")));
            }
        }
        Some(())
    }

    fn header(&self, name: &str) -> Option<&Argument> {
        let mut all = self.headers.iter();
        let (_, argument) = all.find(|(own, _)| own.eq_ignore_ascii_case(name))?;
        Some(argument)
    }
}

impl Server {
    /// Remembers the object of the write that has just been admitted, if it is one.
    pub(super) fn note_written(&self) {
        let mut worker = self.worker();
        let target = worker.target.as_ref().map(|target| target.index);
        worker.written = worker.creating.or(target).or(worker.written);
    }

    /// The scope of the worker's latest write, in which its task is polled.
    pub fn written_scope(&self) -> Scope {
        let index = self.worker().written;
        index
            .map(|index| self.object(index).scope)
            .unwrap_or_default()
    }
}

fn operations(resource: &Resource) -> impl Iterator<Item = &Operation> {
    let steps = resource.operations.steps().into_iter().flatten();
    steps.chain(&resource.operations.list).chain(&resource.find)
}

/// The last attribute of the import ID, apart from the headers that follow it.
fn own_id(resource: &Resource) -> Option<&String> {
    let headers = operations(resource).flat_map(|one| one.headers.values());
    let headers = Vec::from_iter(headers.filter_map(Argument::attribute));
    resource.import.iter().rfind(|name| !headers.contains(name))
}

/// Whether the value of the create serves for the object's whole life.
fn stays(attribute: &Attribute) -> bool {
    attribute.sent != Sent::Always
        || attribute.replaces
        || attribute.is(Fact::SharedWithParameter)
        || attribute.handling.optional_default
}

/// The text of each occurrence of the parameter: none if it is unset.
fn texts(argument: &Argument, scope: &Scope) -> Option<Vec<String>> {
    let (name, style) = match argument {
        Argument::Constant(text) => return Some(vec![text.clone()]),
        Argument::Attribute(name) => (name, None),
        Argument::Styled { attribute, style } => (attribute, Some(*style)),
    };
    let Some(value) = scope.get(name) else {
        return Some(Vec::new());
    };
    let text = |value: &Json| body::text(value).unwrap_or_else(|| value.to_string());
    let elements = match value {
        Json::Null => return None,
        Json::Array(all) if style != Some(Style::Json) => Vec::from_iter(all.iter().map(text)),
        value => vec![text(value)],
    };
    let separator = match style {
        Some(Style::Commas | Style::CookieCommas) => ",",
        Some(Style::Spaces) => " ",
        Some(Style::Pipes) => "|",
        Some(Style::Tabs) => "\t",
        _ => return Some(elements),
    };
    Some(vec![elements.join(separator)])
}

fn json(literal: &Literal) -> Json {
    match literal {
        Literal::String(text) | Literal::Number(text) => text.as_str().into(),
        Literal::Boolean(flag) => (*flag).into(),
        Literal::Json(text) => serde_json::from_str(text).unwrap_or_default(),
    }
}
