//! Conditional replacement: the changes that force a new object, for an attribute otherwise updated in place.

use super::AttributeMap;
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
