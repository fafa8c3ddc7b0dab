//! The model of request bodies and updates: what is sent, update masks, cleared values and further (`then`) requests.

use super::{Argument, Method, Operation};
use serde::{Deserialize, Serialize};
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
    /// In this property of the body.
    Body(String),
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

/// A further request that accompanies a lifecycle step.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Then {
    pub when: When,
    pub call: Operation,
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

impl Then {
    /// The attributes that its body has, by their dotted addresses.
    pub fn carried(&self) -> Vec<&str> {
        match &self.call.body {
            _ if !self.supplied().is_empty() => Vec::new(),
            Body::Only(names) => names.iter().map(String::as_str).collect(),
            Body::Fixed(text) => mentioned(text),
            _ => Vec::new(),
        }
    }

    /// The attributes that it returns, if it is a further read.
    pub fn supplied(&self) -> &[String] {
        let has_no_object = !self.call.sends_object() && !matches!(self.call.body, Body::Only(_));
        match self.call.method {
            Method::Get => &self.call.always,
            Method::Post if has_no_object => &self.call.always,
            _ => &[],
        }
    }

    /// The list of objects of which it adds, updates or removes one, through a placeholder such as `NAME.to-add`.
    pub fn edited_object(&self) -> Option<(&str, ElementEdit)> {
        let (list, edit, _) = self.call.inputs().find_map(ElementEdit::parse)?;
        Some((list, edit))
    }

    /// The collection of which it changes one element: that list, or the set of `NAME.added` or `NAME.removed`.
    pub fn edited(&self) -> Option<&str> {
        let in_body = match &self.call.body {
            Body::Fixed(text) => text.as_str(),
            _ => "",
        };
        let in_body = in_body.split("\"{").skip(1);
        let in_body = in_body.filter_map(|rest| Some(rest.split_once("}\"")?.0));
        let in_query = self.call.arguments().filter_map(|one| match one {
            Argument::Attribute(name) => Some(name.as_str()),
            _ => None,
        });
        let in_path = self.call.path_parameters.values().map(String::as_str);
        in_path
            .chain(in_query)
            .chain(in_body)
            .find_map(set_of_element)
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
