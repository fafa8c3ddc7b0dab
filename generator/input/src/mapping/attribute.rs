//! The mapping's settings for one attribute, an entry of `attributes`. The submodules parse its keys.
//!
//! | Question | Modules |
//! | --- | --- |
//! | Which type does it have? | `types`, `variants` |
//! | Which values may it have? | `validate`, `constraint` |
//! | Where and how do bodies have it? | `wire`, `update`, `values` |
//! | What is a change, and which replaces the object? | `equality`, `replace` |
//! | Which updates change a computed value? | `volatile` |
//! | Which resource does it refer to? | `reference` |
//! | How are settings applied by a pattern? | `rule` |

pub(super) mod constraint;
pub(super) mod equality;
pub(super) mod reference;
mod replace;
pub(super) mod rule;
pub(super) mod types;
mod update;
pub(super) mod validate;
mod values;
mod variants;
mod volatile;
mod wire;

use crate::model::{Change, Clear, Equality, Literal, Nesting, Presence, Reason, Validator};
use crate::source::{Position, Text, Tree};
use std::collections::BTreeMap;

/// The order of an array's elements.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Order {
    /// The order is significant, in responses too.
    Kept,
    Ignored,
    Key(String),
}

/// The value of the `type` key.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Typed {
    /// JSON text.
    Json,
    /// A value of Terraform's own, of any type.
    Dynamic,
    /// A string, also in the API's JSON.
    Text,
    /// A number or a boolean.
    Single(Primitive),
    /// A collection; without an element type, it keeps its elements.
    Many(Container, Option<Primitive>),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Primitive {
    String,
    Number,
    Integer,
    Boolean,
}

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

/// How a `oneOf` is represented.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Variants {
    /// An attribute for each variant.
    Nested,
    /// One object with the attributes of all variants.
    Flat,
    /// A resource for each variant, with the type names that differ from the default, by variant.
    Split(BTreeMap<String, String>),
}

/// One entry of `attributes`.
#[derive(Clone, Debug, Default)]
pub struct AttributeMapping {
    /// `inferred: undo`: the conventions leave the attribute as the document has it.
    pub undoes_conventions: bool,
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
    /// `write_only: twin`, which leaves the attribute as it is, and so is not in `written`.
    pub has_twin: bool,
    /// `reference`, which leaves the attribute as it is too.
    pub reference: Option<reference::ReferenceMapping>,
    /// Whether elements that are not configured are left alone.
    pub own_listed: bool,
    pub block: Option<Nesting>,
    /// The attribute that counts the changes of a write-only one.
    pub version: Option<String>,
    pub stable: Option<bool>,
    /// The arguments under `volatile.with`. `stable` is then false.
    pub changes_with: Vec<String>,
    pub returned: Option<bool>,
    pub default: Option<Literal>,
    pub server_default: bool,
    pub clear: Option<Clear>,
    /// A fixed value.
    pub constant: Option<Literal>,
    /// Whether the constant is left out of the schema.
    pub hide: bool,
    pub equality: Option<Equality>,
    pub order: Option<Order>,
    /// Overrides the document's type.
    pub of: Option<Typed>,
    /// Whether a rule gave that type, so that it is skipped where it does not fit.
    pub typed_by_rule: bool,
    pub variants: Option<Variants>,
    /// How many times a recursive schema is expanded.
    pub max_depth: Option<usize>,
    pub description: Option<String>,
    /// Empty to remove the document's deprecation.
    pub deprecated: Option<String>,
    pub validators: Vec<Validator>,
    /// `jq` and `message` under `validate`.
    pub constraint: Option<constraint::ConstraintMapping>,
    /// Whether the document's validators are dropped.
    pub unchecked: bool,
    /// Whether it is added although the API does not have it.
    pub extra: bool,
    /// The keys as written, to combine them with those of rules.
    pub written: Vec<(Text, Tree)>,
    /// Where the settings come from.
    pub reasons: Vec<Reason>,
}
