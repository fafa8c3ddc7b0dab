//! What the mapping says of one attribute.

pub(super) mod equality;
mod replace;
pub(super) mod rule;
pub(super) mod types;
mod update;
pub(super) mod validate;
mod values;
mod variants;
mod wire;

use crate::model::{Change, Clear, Equality, Literal, Nesting, Presence, Reason, Validator};
use crate::source::{Position, Text, Tree};
use std::collections::BTreeMap;

/// The order of an array's elements.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Order {
    /// Another order is a change, in answers too.
    Kept,
    Ignored,
    Key(String),
}

/// A type that the mapping gives.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Typed {
    /// JSON text.
    Json,
    /// A value of Terraform's own, of any type.
    Dynamic,
    /// Text that travels as text.
    Text,
    /// A number or a boolean.
    Single(Primitive),
    /// A collection; without an element type, it keeps its elements.
    Many(Container, Option<Primitive>),
}

/// The type of a single value.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Primitive {
    String,
    Number,
    Integer,
    Boolean,
}

/// The type of a collection.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Container {
    List,
    Set,
    Map,
}

impl Typed {
    /// `json`, `bool`, `set`, `map(string)`
    pub(super) fn parse(text: &str) -> Option<Self> {
        let primitive = |word: &str| match word.trim() {
            "string" => Some(Primitive::String),
            "number" => Some(Primitive::Number),
            "integer" => Some(Primitive::Integer),
            "bool" => Some(Primitive::Boolean),
            _ => None,
        };
        let (outer, element) = match text.split_once('(') {
            Some((outer, rest)) => (outer, Some(primitive(rest.strip_suffix(')')?)?)),
            None => (text, None),
        };
        Some(match outer {
            "list" => Self::Many(Container::List, element),
            "set" => Self::Many(Container::Set, element),
            "map" => Self::Many(Container::Map, element),
            _ if element.is_some() => return None,
            "json" => Self::Json,
            "dynamic" => Self::Dynamic,
            "string" => Self::Text,
            word => Self::Single(primitive(word)?),
        })
    }
}

/// How an object of several forms is spelled.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Variants {
    /// An attribute for each form.
    Nested,
    /// What any form may have, beside each other.
    Flat,
    /// A resource for each form. Names by form, where they are not the resource's and the form's.
    Split(BTreeMap<String, String>),
}

/// One entry of `attributes`.
#[derive(Clone, Debug, Default)]
pub struct AttributeMapping {
    pub position: Position,
    pub ignore: bool,
    /// The property that the attribute stands for, in the document's spelling.
    pub from: Option<String>,
    /// The same in requests.
    pub to: Option<String>,
    pub rename: Option<String>,
    pub presence: Option<Presence>,
    pub sensitive: Option<bool>,
    pub replace: Option<bool>,
    /// The changes that replace the object, where not all do.
    pub replace_when: Vec<Change>,
    pub write_only: Option<bool>,
    /// Whether elements that are not configured are left alone.
    pub own_listed: bool,
    pub block: Option<Nesting>,
    /// The attribute that counts the changes of a write-only one.
    pub version: Option<String>,
    pub stable: Option<bool>,
    pub returned: Option<bool>,
    pub default: Option<Literal>,
    pub server_default: bool,
    pub clear: Option<Clear>,
    /// The one value that it has.
    pub constant: Option<Literal>,
    /// Whether what is constant is not shown.
    pub hide: bool,
    pub equality: Option<Equality>,
    pub order: Option<Order>,
    /// The type, where that of the document is not wanted.
    pub of: Option<Typed>,
    /// Whether a rule gave that type, so that it is skipped where it does not fit.
    pub typed_by_rule: bool,
    /// How one of several forms is spelled.
    pub variants: Option<Variants>,
    /// So many times a schema that contains itself is spelled out.
    pub max_depth: Option<usize>,
    pub description: Option<String>,
    /// Empty to remove the document's deprecation.
    pub deprecated: Option<String>,
    pub validators: Vec<Validator>,
    /// Whether the document's checks are dropped.
    pub unchecked: bool,
    /// Whether it is added although the API does not have it.
    pub extra: bool,
    /// The keys as written, to combine them with those of rules.
    pub written: Vec<(Text, Tree)>,
    /// Where the settings come from.
    pub reasons: Vec<Reason>,
}
