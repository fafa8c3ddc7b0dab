//! A document as a tree that keeps the order of keys and every number exactly.

mod edit;
pub(super) mod index;

use super::{Pointer, Position};
use std::sync::Arc;

/// A shared string. Short ones occur thousands of times in a document, and once in memory.
pub type Text = Arc<str>;

/// A node of a YAML or JSON document.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Default)]
pub enum Tree {
    #[default]
    Null,
    Boolean(bool),
    /// In digits, as exact as the document.
    Number(Text),
    String(Text),
    Array(Vec<Tree>),
    /// In the document's order.
    Object(Vec<(Text, Tree)>),
}

impl Tree {
    /// The member `key` of an object.
    #[inline]
    pub fn get(&self, key: &str) -> Option<&Tree> {
        match self {
            Tree::Object(members) => members
                .iter()
                .find(|(name, _)| &**name == key)
                .map(|(_, value)| value),
            _ => None,
        }
    }

    /// The member or element that a segment of a pointer names.
    pub(super) fn step(&self, segment: &str) -> Option<&Tree> {
        match self {
            Tree::Array(elements) => elements.get(segment.parse::<usize>().ok()?),
            _ => self.get(segment),
        }
    }

    /// The node at `pointer`.
    pub fn at(&self, pointer: &Pointer) -> Option<&Tree> {
        let mut steps = pointer.steps();
        steps.try_fold(self, |node, (_, segment)| node.step(&segment))
    }

    /// Whether both trees are equal, ignoring the order of keys.
    pub fn says_the_same(&self, other: &Tree) -> bool {
        match (self, other) {
            (Tree::Array(one), Tree::Array(two)) => {
                one.len() == two.len() && one.iter().zip(two).all(|(a, b)| a.says_the_same(b))
            }
            (Tree::Object(one), Tree::Object(two)) => {
                let has = |(key, value): &(Text, Tree)| {
                    other.get(key).is_some_and(|own| own.says_the_same(value))
                };
                one.len() == two.len() && one.iter().all(has)
            }
            _ => self == other,
        }
    }

    pub fn as_str(&self) -> Option<&str> {
        match self {
            Tree::String(text) => Some(text),
            _ => None,
        }
    }

    pub fn as_bool(&self) -> Option<bool> {
        match self {
            Tree::Boolean(value) => Some(*value),
            _ => None,
        }
    }

    pub fn elements(&self) -> &[Tree] {
        match self {
            Tree::Array(elements) => elements,
            _ => &[],
        }
    }

    pub fn members(&self) -> &[(Text, Tree)] {
        match self {
            Tree::Object(members) => members,
            _ => &[],
        }
    }

    /// What it is, for messages.
    pub fn kind(&self) -> &'static str {
        match self {
            Tree::Null => "null",
            Tree::Boolean(_) => "a boolean",
            Tree::Number(_) => "a number",
            Tree::String(_) => "a string",
            Tree::Array(_) => "a list",
            Tree::Object(_) => "an object",
        }
    }

    /// A copy with sorted keys, so that output does not depend on the document's order.
    pub fn in_order(&self) -> Tree {
        match self {
            Tree::Array(elements) => Tree::Array(elements.iter().map(Tree::in_order).collect()),
            Tree::Object(members) => {
                let members = members.iter();
                let mut members: Vec<_> = members
                    .map(|(key, value)| (key.clone(), value.in_order()))
                    .collect();
                members.sort_by(|(a, _), (b, _)| a.cmp(b));
                Tree::Object(members)
            }
            single => single.clone(),
        }
    }

    pub fn to_json(&self) -> String {
        let mut text = String::new();
        self.write_json(&mut text);
        text
    }

    fn write_json(&self, out: &mut String) {
        match self {
            Tree::Null => out.push_str("null"),
            Tree::Boolean(value) => out.push_str(if *value { "true" } else { "false" }),
            Tree::Number(digits) => out.push_str(digits),
            Tree::String(text) => write_quoted(text, out),
            Tree::Array(elements) => {
                out.push('[');
                for (index, element) in elements.iter().enumerate() {
                    if index > 0 {
                        out.push(',');
                    }
                    element.write_json(out);
                }
                out.push(']');
            }
            Tree::Object(members) => {
                out.push('{');
                for (index, (key, value)) in members.iter().enumerate() {
                    if index > 0 {
                        out.push(',');
                    }
                    write_quoted(key, out);
                    out.push(':');
                    value.write_json(out);
                }
                out.push('}');
            }
        }
    }

    /// A string, number or boolean as text.
    pub fn scalar_text(&self) -> Option<String> {
        match self {
            Tree::String(text) | Tree::Number(text) => Some(text.to_string()),
            Tree::Boolean(value) => Some(value.to_string()),
            _ => None,
        }
    }

    /// The elements with their positions, for a list at `at`.
    pub fn elements_at(&self, at: &Position) -> impl Iterator<Item = (&Tree, Position)> {
        let all = self.elements().iter().enumerate();
        all.map(|(index, one)| (one, at.child(&index.to_string())))
    }

    /// The elements of the member `key`; none if it is absent or not a list.
    pub fn list(&self, key: &str) -> &[Tree] {
        self.get(key).map(Tree::elements).unwrap_or_default()
    }
}

fn write_quoted(text: &str, out: &mut String) {
    match text
        .bytes()
        .any(|byte| matches!(byte, ..0x20 | b'"' | b'\\'))
    {
        true => out.push_str(&serde_json::Value::from(text).to_string()),
        false => out.extend(["\"", text, "\""]),
    }
}
