//! The model of the values in queries, headers, cookies, form parts and raw bodies, and how each is serialised.

use serde::{Deserialize, Serialize};

/// The value of a query parameter, header or cookie.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Argument {
    Attribute(String),
    /// An attribute with a serialisation style other than the default.
    Styled {
        attribute: String,
        style: Style,
    },
    Constant(String),
}

impl Argument {
    /// The value of `attribute`, written in `style`.
    pub fn of(attribute: String, style: Option<Style>) -> Self {
        match style {
            Some(style) => Argument::Styled { attribute, style },
            None => Argument::Attribute(attribute),
        }
    }

    /// The attribute that has the value.
    pub fn attribute(&self) -> Option<&String> {
        match self {
            Argument::Attribute(name)
            | Argument::Styled {
                attribute: name, ..
            } => Some(name),
            Argument::Constant(_) => None,
        }
    }

    pub fn attribute_mut(&mut self) -> Option<&mut String> {
        match self {
            Argument::Attribute(name)
            | Argument::Styled {
                attribute: name, ..
            } => Some(name),
            Argument::Constant(_) => None,
        }
    }
}

/// How a list, an object or a string is serialised in a parameter.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Style {
    Commas,
    Spaces,
    Pipes,
    Tabs,
    /// `filter[city]=Graz`
    Members,
    Json,
    /// Reserved characters stay as they are.
    Reserved,
    /// Cookies without percent-encoding, one for each element.
    Cookie,
    /// One such cookie, with commas between the elements.
    CookieCommas,
}

/// How a field of a form is written.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Part {
    /// A file with this media type. Its attribute holds base64.
    File(String),
    Typed(String),
    /// An array or object in one field, with this between its elements, or its names and values.
    Joined(String),
    /// An object as a field for each member.
    Exploded,
    /// An object or array as fields such as `site[city]`.
    Brackets,
}

/// The attribute that is a whole body.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Whole {
    Text(String),
    /// The attribute holds base64.
    Bytes(String),
}

impl Whole {
    pub fn attribute(&self) -> &String {
        match self {
            Whole::Text(name) | Whole::Bytes(name) => name,
        }
    }

    pub fn attribute_mut(&mut self) -> &mut String {
        match self {
            Whole::Text(name) | Whole::Bytes(name) => name,
        }
    }
}

/// Ends the description of an attribute that holds the bytes of a file.
pub const BYTES: &str = "In base 64, as `filebase64(\"path\")` gives it.";
