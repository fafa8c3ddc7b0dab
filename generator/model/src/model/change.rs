//! What follows from the change of an argument: a replacement for some kinds of change, and new values of outputs.

use super::{Attribute, AttributeMap};
use serde::{Deserialize, Serialize};

/// A kind of change of one attribute.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Change {
    Shrinks,
    Grows,
    Set,
    Unset,
    /// An empty list stands for any value.
    Between {
        from: Vec<String>,
        to: Vec<String>,
    },
}

impl AttributeMap {
    /// The attributes that change only with some arguments, with their addresses, at any depth.
    pub fn dependent_outputs(&self) -> Vec<(String, &Attribute)> {
        let mut outputs = Vec::new();
        for (name, attribute) in self {
            if !attribute.changes_with.is_empty() {
                outputs.push((name.clone(), attribute));
            }
            if let Some(members) = attribute.kind.object() {
                let inner = members.dependent_outputs().into_iter();
                outputs.extend(inner.map(|(rest, output)| (format!("{name}.{rest}"), output)));
            }
        }
        outputs
    }

    /// The changes that replace the object, with the addresses of their attributes, at any depth.
    pub fn replacing_changes(&self) -> Vec<(String, &Change)> {
        let mut all = Vec::new();
        for (name, attribute) in self {
            all.extend(
                attribute
                    .replaces_when
                    .iter()
                    .map(|change| (name.clone(), change)),
            );
            if let Some(inner) = attribute.kind.object() {
                let inner = inner.replacing_changes().into_iter();
                all.extend(inner.map(|(rest, change)| (format!("{name}.{rest}"), change)));
            }
        }
        all
    }
}
