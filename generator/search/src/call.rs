//! A request that the search sends, and the key by which it addresses the test object.

use crate::document::{BODY, Family, Operation};
use crate::tree::{self, Steps};
use serde::{Deserialize, Serialize};
use serde_json::{Value as Json, json};

/// A value that may identify an object, such as its id or name.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Key {
    pub value: Json,
    /// The property or parameter in which the value was found; empty if there was none.
    pub name: String,
    pub origin: Origin,
}

/// Where a key was first seen.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Origin {
    /// At this path in the create request.
    Sent(Steps),
    /// In the object that the create returned.
    Returned,
    /// At this path in the create response, outside the object.
    Told(Steps),
    /// In this header of the create response.
    Header(String),
    /// In the object that a read or a list returned.
    Shown,
}

/// A request to one operation.
#[derive(Clone, Debug)]
pub struct Call {
    pub operation: Operation,
    /// Its `path` and `query` parameters, and its `body`.
    pub request: Json,
    /// The path of the input that carries a key, and that key.
    pub key: Option<(Steps, Key)>,
}

impl Call {
    /// A minimal request: the key, and each required input filled from the create request `created` or from a constant.
    pub(crate) fn new(
        family: &Family,
        operation: &Operation,
        created: &Json,
        key: Option<(Steps, Key)>,
    ) -> Self {
        let mut request = json!({});
        if operation.media_type.is_some() {
            request[BODY] = json!({});
        }
        for input in operation.inputs.iter().filter(|one| one.is_required) {
            let source = family.source_of(operation, input);
            let sent = source.map(|own| tree::get(created, &own.steps));
            if let Some(value) = sent
                .filter(|one| !one.is_null())
                .or(input.constant.as_ref())
            {
                tree::put(&mut request, &input.steps, value.clone());
            }
        }
        if let Some((steps, key)) = &key {
            let input = operation.inputs.iter().find(|one| one.steps == *steps);
            let value = match (input.map(|one| &one.kind), &key.value) {
                (Some(crate::document::Kind::Text(_)), Json::Number(number)) => {
                    number.to_string().into()
                }
                (_, value) => value.clone(),
            };
            tree::put(&mut request, steps, value);
        }
        Self {
            operation: operation.clone(),
            request,
            key,
        }
    }

    pub fn key(&self) -> Option<&Key> {
        self.key.as_ref().map(|(_, key)| key)
    }

    /// Whether `other` is the same request.
    pub(crate) fn repeats(&self, other: &Self) -> bool {
        self.operation.index == other.operation.index && self.request == other.request
    }
}
