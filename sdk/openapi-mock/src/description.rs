//! The format of the document's `x-mock-resources`, in which `gen` describes its resources.
//!
//! A pointer into a *request* begins with `/path`, `/query`, `/header` or `/body`. A *slot* is where the mock keeps an
//! attribute: a pointer into the object as reads return it, or else the name of a value that no response has.
//! In every pointer, the step `*` is each element.

use serde::{Deserialize, Serialize};
use serde_json::Value;
use std::collections::BTreeMap;

/// The key at the document's root. Its value has a [`Resource`] for each type name.
pub const KEY: &str = "x-mock-resources";

/// Whether a property of a task has this name because it is the object that the task works on. The mock needs no
/// description for those.
pub fn is_target(name: &str) -> bool {
    crate::words::among(
        name,
        "entity object reference resource result subject target",
    )
}

fn is_default<T: Default + PartialEq>(value: &T) -> bool {
    *value == T::default()
}

#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(default)]
pub struct Resource {
    /// Without claims, the description is only `gen`'s guess, which the mock follows for a second opinion.
    #[serde(skip_serializing_if = "is_default")]
    pub claims: Vec<Claim>,
    #[serde(skip_serializing_if = "is_default")]
    pub departures: Vec<Departure>,
    /// Whether the create of a guess contradicts the document, so that no second opinion excuses its failure.
    #[serde(skip_serializing_if = "is_default")]
    pub has_doubtful_create: bool,
    /// The create comes first. Empty if the mock cannot serve the resource.
    pub steps: Vec<Step>,
    /// The slots of the import ID, of which the last is the object's own key.
    #[serde(skip_serializing_if = "is_default")]
    pub identity: Vec<String>,
    /// The slots of the keys that the server assigns unless the create has them.
    #[serde(skip_serializing_if = "is_default")]
    pub generated: Vec<String>,
    /// Further pointers at which the object has a slot's value, by pointer.
    #[serde(skip_serializing_if = "is_default")]
    pub mirrors: BTreeMap<String, String>,
    /// The slots of the attributes that pointers and task URLs name in braces.
    #[serde(skip_serializing_if = "is_default")]
    pub placeholders: BTreeMap<String, String>,
    /// The pointers that have no value until a request sets one.
    #[serde(skip_serializing_if = "is_default")]
    pub unset: Vec<String>,
    /// The marker of a deleted object that can still be read. Without values, any value is one.
    #[serde(skip_serializing_if = "is_default")]
    pub soft_delete: Option<State>,
}

/// Something that the mapping states about the server.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(default)]
pub struct Claim {
    /// The mapping key.
    pub key: String,
    pub text: String,
    /// The address of the attribute that it is about.
    #[serde(skip_serializing_if = "is_default")]
    pub attribute: Option<String>,
    #[serde(skip_serializing_if = "is_default")]
    pub needs: Vec<Need>,
    /// Whether no lifecycle can end unless the mock follows it.
    #[serde(skip_serializing_if = "is_default")]
    pub is_essential: bool,
}

/// A key of the mapping that overrules the document.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Departure {
    pub key: String,
    pub scope: Scope,
}

/// What a [`Departure`] is about.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Scope {
    /// Any response.
    Responses,
    /// The responses in these steps of the test.
    Steps(Vec<String>),
    /// A part of the responses without which the provider cannot finish a write, such as a status or a header.
    Writes,
    /// Everything at a pointer into a request.
    Value { operation: String, at: String },
    /// A missing, null or empty value there.
    Absence { operation: String, at: String },
}

/// What the document must allow for the mock to follow a [`Claim`].
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Need {
    /// The successful response of the operation may have this property, with these states.
    Property { operation: String, state: State },
    /// The response of the operation has this header.
    Header { operation: String, name: String },
    /// The response of some `GET` may have this property, with these states.
    Task(State),
    /// Nothing would do, for this reason.
    Impossible(String),
}

/// A property, and values that it may have.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(default)]
pub struct State {
    pub at: String,
    #[serde(skip_serializing_if = "is_default")]
    pub values: Vec<String>,
}

/// The purpose of an operation. Of equally fitting steps, the first in this order serves a request.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Role {
    #[default]
    Read,
    /// Returns the value at the step's `part`.
    ReadPart,
    /// Lists the elements at the step's `part`.
    ListPart,
    List,
    Update,
    /// Updates by the JSON Patch at the step's `object`.
    JsonPatch,
    /// Adds an element to the list at the step's `part`.
    AddElement,
    ChangeElement,
    RemoveElement,
    Delete,
    Create,
    /// Goes with a delete, and changes nothing.
    Accompany,
}

/// One use of an operation.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(default)]
pub struct Step {
    pub role: Role,
    /// `GET /pets/{id}`, with the mapping's names and constants for path parameters.
    pub operation: String,
    /// Values by their pointer into the request, which distinguish the steps of one operation.
    #[serde(skip_serializing_if = "is_default")]
    pub constants: BTreeMap<String, Value>,
    /// What identifies the object.
    #[serde(skip_serializing_if = "is_default")]
    pub keys: Vec<Key>,
    /// What identifies an element of `part`. The slots of these, and of the `moves`, point into the element.
    #[serde(skip_serializing_if = "is_default")]
    pub element_keys: Vec<Key>,
    /// The pointer to the properties in the request, which are stored as they are.
    #[serde(skip_serializing_if = "is_default")]
    pub object: Option<String>,
    #[serde(skip_serializing_if = "is_default")]
    pub moves: Vec<Move>,
    /// The pointers whose stored value goes, whether or not the request has a new one.
    #[serde(skip_serializing_if = "is_default")]
    pub resets: Vec<String>,
    /// The pointers at which a new value replaces the stored one, and is not merged into it.
    #[serde(skip_serializing_if = "is_default")]
    pub replaces: Vec<String>,
    /// The states that the object reaches.
    #[serde(skip_serializing_if = "is_default")]
    pub states: Vec<State>,
    /// The pointers that have no value afterwards, whatever the request has.
    #[serde(skip_serializing_if = "is_default")]
    pub clears: Vec<String>,
    /// The pointer to the part of the object that the step is about.
    #[serde(skip_serializing_if = "is_default")]
    pub part: String,
    /// The pointer to the object, or the list, in the response.
    #[serde(skip_serializing_if = "is_default")]
    pub unwrap: String,
    #[serde(skip_serializing_if = "is_default")]
    pub entries: Option<Entries>,
    /// Where the response has the object's key.
    #[serde(skip_serializing_if = "is_default")]
    pub id: Option<Location>,
    #[serde(skip_serializing_if = "is_default")]
    pub tasks: Vec<Task>,
    /// The status and the body for a missing object, instead of 404.
    #[serde(skip_serializing_if = "is_default")]
    pub gone: Option<(u16, String)>,
    /// Whether the object exists before its create.
    #[serde(skip_serializing_if = "is_default")]
    pub is_singleton: bool,
}

/// A value of the request that must equal a stored one.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(default)]
pub struct Key {
    pub sent: String,
    pub slot: String,
}

/// A value of the request that is stored elsewhere, or in another spelling.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(default)]
pub struct Move {
    pub sent: String,
    pub slot: String,
    /// The moves inside each object of the value.
    #[serde(skip_serializing_if = "is_default")]
    pub inside: Vec<Move>,
    /// Whether the value is a map of those objects.
    #[serde(skip_serializing_if = "is_default")]
    pub is_map: bool,
    /// Pairs of a request's and a response's spelling. Null is an omitted property.
    #[serde(skip_serializing_if = "is_default")]
    pub spellings: Vec<(Value, Value)>,
    /// The letter case of other strings in responses.
    #[serde(skip_serializing_if = "is_default")]
    pub case: Option<Case>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Case {
    Upper,
    Lower,
}

/// A list that is returned as a map, or as a list of keys if both pointers into an object are equal.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(default)]
pub struct Entries {
    pub key: String,
    pub value: String,
}

/// Where a response has a value.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Location {
    Header(String),
    Body(String),
    /// In parts, which the parameters of this path name: `/jobs/{job.id}`.
    Path(String),
}

/// An operation object that clients poll after a write.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Task {
    pub url: Location,
    /// Without a pointer, the status code shows that it is done.
    pub done: State,
    /// The second status of a task that is done, with its values for success.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub outcome: Option<State>,
    /// The pointer to a property that only a failed task has.
    #[serde(default, skip_serializing_if = "is_default")]
    pub error: String,
    /// The pointer to the object or its URL.
    #[serde(default, skip_serializing_if = "is_default")]
    pub result: String,
}
