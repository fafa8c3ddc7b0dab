//! The model of request bodies and updates: what is sent, update masks, cleared values and the steps of further requests.

use serde::{Deserialize, Serialize};
use tfsdk_conventions::PropertyPath;
use tfsdk_conventions::placeholder::{ElementEdit, Side};

/// What a request body holds.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Body {
    /// All attributes for POST and PUT, the changed ones for PATCH, none otherwise.
    #[default]
    ByMethod,
    Full,
    Changed,
    /// The commands of a JSON Patch; `wraps` is the property that has them.
    JsonPatch,
    /// The object as last read, with the changes applied.
    Echo,
    /// These attributes.
    Only(Vec<String>),
    /// This JSON text; `"{name}"` in it stands for the value of an attribute.
    Fixed(String),
    None,
}

/// Where an update lists the properties that it changes.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Mask {
    /// In this parameter of the query, with commas.
    Joined(String),
    /// In this parameter of the query, once for each.
    Repeated(String),
    /// In this property of the body, with commas. A pointer that ends in `/*` is that of a list.
    Body(String),
}

impl Mask {
    /// Whether the mask is, or is inside, this top-level property of the body.
    pub fn is_in_property(&self, name: &str) -> bool {
        let Mask::Body(place) = self else {
            return false;
        };
        let steps = PropertyPath::new(place).to_steps();
        steps.first().is_some_and(|first| first == name)
    }
}

/// What is sent for an attribute that was removed from the configuration.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Clear {
    #[default]
    ByBody,
    Null,
    /// Null, also where it never had a value.
    AlwaysNull,
    Empty,
    Omit,
}

impl Clear {
    pub(crate) fn is_usual(&self) -> bool {
        *self == Clear::ByBody
    }
}

/// The lifecycle step that a further request accompanies.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum When {
    Create,
    Update,
    Either,
    BeforeDelete,
    Delete,
}

impl When {
    /// Whether it follows updates.
    pub fn is_after_update(self) -> bool {
        matches!(self, When::Update | When::Either)
    }

    /// Whether it goes with deletions.
    pub fn is_of_deletion(self) -> bool {
        matches!(self, When::BeforeDelete | When::Delete)
    }
}

/// `NAME` of the placeholders `NAME.added` and `NAME.removed`, and of those for an object, such as `NAME.to-remove.id`.
pub fn set_of_element(placeholder: &str) -> Option<&str> {
    let (name, edit) = placeholder.split_once('.')?;
    (matches!(edit, "added" | "removed") || ElementEdit::parse(placeholder).is_some())
        .then_some(name)
}

/// The dotted attribute paths in the placeholders of a body template, except those for an old value.
pub fn mentioned(text: &str) -> Vec<&str> {
    let addresses = tfsdk_conventions::placeholder::in_template(text);
    addresses
        .filter(|address| set_of_element(address).is_none() && Side::Old.of(address).is_none())
        .map(Side::strip)
        .collect()
}
