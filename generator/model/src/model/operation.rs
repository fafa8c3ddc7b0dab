//! A call of the API.

use super::{Argument, Body, Gone, IfMatch, Mask, Method, Paging, Part, Told, Whole, is_false};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

/// One call of the API.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Operation {
    pub method: Method,
    /// With `{parameters}` as the document names them.
    pub path: String,
    /// Parameter → attribute, for every parameter of the path.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub path_parameters: BTreeMap<String, String>,
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub query: BTreeMap<String, Argument>,
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub headers: BTreeMap<String, Argument>,
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub cookies: BTreeMap<String, Argument>,
    #[serde(default)]
    pub body: Body,
    /// The property around the object in the request body.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub wraps: String,
    /// JSON pointer to the object (or to the array) in the answer.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub unwraps: String,
    /// The media type of the request body, when it is not `application/json`.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub media_type: String,
    /// Whether a form names what is nested with brackets.
    #[serde(default, skip_serializing_if = "is_false")]
    pub brackets: bool,
    /// Parts of a multipart form that are files or state their media type, by property.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub parts: BTreeMap<String, Part>,
    /// The attribute that is the whole request body.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub content: Option<Whole>,
    /// The attribute that is the whole answer.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub answers: Option<Whole>,
    /// How a list goes on after its first page, as far as that is known.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub paging: Option<Paging>,
    /// What tells which element of the answered list is the object: property → attribute.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub among: BTreeMap<String, String>,
    /// The answer is a map: the property of an element that has an entry's value; empty for all of it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub entries: Option<String>,
    /// Where the answer tells the id, when that is no attribute's place.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub told: Option<Told>,
    /// The attribute of the provider that says where the call goes; empty for `endpoint`.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub server: String,
    /// Whether no credentials are sent.
    #[serde(default, skip_serializing_if = "is_false")]
    pub anonymous: bool,
    /// Other ways to authenticate than most calls have; empty for those.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub signing: Vec<Vec<String>>,
    /// Answers that say that the object does not exist, where 404 and 410 alone do not.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub gone: Vec<Gone>,
    /// Where an update says which properties change.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub mask: Option<Mask>,
    /// Whether it names the version of the object that it is meant for.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub if_match: Option<IfMatch>,
    /// The header with a key by which the API recognises a repetition.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub idempotency_key: String,
    /// Attributes that a partial body has although they do not change. For a `GET` of `then`, those that it returns.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub always: Vec<String>,
}

impl Operation {
    /// The values of its query, headers and cookies.
    pub fn arguments(&self) -> impl Iterator<Item = &Argument> {
        let several = [&self.query, &self.headers, &self.cookies];
        several.into_iter().flat_map(BTreeMap::values)
    }

    /// The same, to change them.
    pub fn arguments_mut(&mut self) -> impl Iterator<Item = &mut Argument> {
        let several = [&mut self.query, &mut self.headers, &mut self.cookies];
        several.into_iter().flat_map(BTreeMap::values_mut)
    }
}

impl super::Resource {
    /// The resource as the runtime needs it, with one attribute for each name of a path parameter.
    /// `{id}` in `/barns/{id}/cows` is renamed where the read is `/barns/{barn}/cows/{id}`.
    pub fn with_distinct_parameters(&self) -> Self {
        let mut resource = self.clone();
        let calls = &mut resource.operations;
        let all = calls
            .read
            .iter_mut()
            .chain(&mut calls.delete)
            .chain(&mut calls.update)
            .chain([&mut calls.create])
            .chain(&mut calls.list)
            .chain(&mut resource.find)
            .chain(calls.then.iter_mut().map(|then| &mut then.call));
        let mut meanings: BTreeMap<String, String> = BTreeMap::new();
        for call in all {
            for (parameter, attribute) in std::mem::take(&mut call.path_parameters) {
                let mut name = parameter.clone();
                while *meanings
                    .entry(name.clone())
                    .or_insert_with(|| attribute.clone())
                    != attribute
                {
                    name.insert_str(0, "other_");
                }
                for end in ["}", "+}"] {
                    call.path = call
                        .path
                        .replace(&format!("{{{parameter}{end}"), &format!("{{{name}{end}"));
                }
                call.path_parameters.insert(name, attribute);
            }
        }
        resource
    }
}
