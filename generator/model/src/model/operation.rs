//! The model of HTTP operations: how to build a request from attributes, and how to read its response.

use super::{
    Argument, Body, Gone, IfMatch, Mask, Method, Paging, Part, Then, Told, Whole, is_false,
};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Operations {
    pub create: Operation,
    /// Absent if no operation can read the object.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub read: Option<Operation>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub update: Option<Operation>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub delete: Option<Operation>,
    /// Lists all objects, filled in from the resource's attributes.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub list: Option<Operation>,
    /// Further requests that accompany a create, read, update or delete.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub then: Vec<Then>,
}

impl Operations {
    /// The read, unless it looks for the object in a list.
    pub fn direct_read(&self) -> Option<&Operation> {
        self.read.as_ref().filter(|read| read.among.is_empty())
    }

    /// Create, read, update and delete.
    pub fn steps(&self) -> [Option<&Operation>; 4] {
        [
            Some(&self.create),
            self.read.as_ref(),
            self.update.as_ref(),
            self.delete.as_ref(),
        ]
    }

    pub fn steps_mut(&mut self) -> [Option<&mut Operation>; 4] {
        [
            Some(&mut self.create),
            self.read.as_mut(),
            self.update.as_mut(),
            self.delete.as_mut(),
        ]
    }
}

/// One HTTP operation of the API.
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
    /// JSON Pointer to the object (or to the array) in the response.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub unwraps: String,
    /// The media type of the request body, when it is not `application/json`.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub media_type: String,
    /// Whether a JSON Patch is sent as SCIM's `PatchOp` (RFC 7644).
    #[serde(default, skip_serializing_if = "is_false")]
    pub scim: bool,
    /// Whether a form body names nested values with brackets: `a[b]=c`.
    #[serde(default, skip_serializing_if = "is_false")]
    pub brackets: bool,
    /// Parts of a multipart form that are files or state their media type, by property.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub parts: BTreeMap<String, Part>,
    /// The attribute that is the whole request body.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub content: Option<Whole>,
    /// The attribute that is the whole response body.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub answers: Option<Whole>,
    /// The pagination of a list, if known.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub paging: Option<Paging>,
    /// Selects the object among the elements of a list response: property → attribute.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub among: BTreeMap<String, String>,
    /// Set if the response is a map: the element property that gets each entry's value; empty for the whole element.
    /// For a list of keys, it is the property of `among`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub entries: Option<String>,
    /// Where the response has the id, if not in an attribute's property.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub told: Option<Told>,
    /// The provider attribute with the base URL; empty for `endpoint`.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub server: String,
    /// Whether no credentials are sent.
    #[serde(default, skip_serializing_if = "is_false")]
    pub anonymous: bool,
    /// The operation's own authentication requirements; empty for the provider's.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub signing: Vec<Vec<String>>,
    /// Responses that mean that the object does not exist, besides 404 and 410.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub gone: Vec<Gone>,
    /// The update mask, which lists the changed properties.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub mask: Option<Mask>,
    /// How the request sends the object's version, for optimistic locking.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub if_match: Option<IfMatch>,
    /// The header for an idempotency key.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub idempotency_key: String,
    /// Attributes that a partial body has although they do not change.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub always: Vec<String>,
}

impl Operation {
    /// The values of its query, headers and cookies.
    pub fn arguments(&self) -> impl Iterator<Item = &Argument> {
        let several = [&self.query, &self.headers, &self.cookies];
        several.into_iter().flat_map(BTreeMap::values)
    }

    pub fn arguments_mut(&mut self) -> impl Iterator<Item = &mut Argument> {
        let several = [&mut self.query, &mut self.headers, &mut self.cookies];
        several.into_iter().flat_map(BTreeMap::values_mut)
    }

    /// Whether its pagination sets `parameter`.
    pub fn pages_by(&self, parameter: &str) -> bool {
        self.paging.as_ref().is_some_and(|one| one.uses(parameter))
    }

    /// `POST /pets`, as a mapping names the operation.
    pub fn call(&self) -> String {
        format!("{} {}", self.method.as_str(), self.path)
    }
}
