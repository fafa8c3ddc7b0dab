//! Shows Terraform a list of objects as a map by the key of its elements.
//!
//! The wrapped resource sees only the list (the *declared* value), so requests, comparisons and safeguards are those of any
//! list with a key. Terraform sees only the map (the *presented* value).
//!
//! ```text
//! declared:  shelves = [{label = "b", depth = 2}, {label = "a", depth = 1}]
//! presented: shelves = {a = {depth = 1}, b = {depth = 2}}, and the order b, a in the private state
//! ```
//!
//! | Question | Module |
//! | --- | --- |
//! | How does each RPC convert its values? | `resource`, `data_source` |
//! | Which schema does Terraform see, and how are keys validated? | `schema` |
//! | How does a list become a map, and back? | `values` |
//! | In which order does the list have the elements? | `order` |
//! | Where do diagnostics and replacements point? | `paths` |

mod data_source;
mod order;
mod paths;
mod resource;
mod schema;
mod values;

pub(crate) use data_source::DataSourceWithMapsType;
pub(crate) use resource::WithMapsType;

use crate::declaration::Attribute;
use std::collections::BTreeMap;
use tfsdk_conventions::collections::IntoMap;

/// The members of one object that are presented as maps, or contain one.
#[derive(Debug, Default)]
pub(crate) struct Maps(BTreeMap<&'static str, Node>);

/// One attribute that is presented as a map, or contains one.
#[derive(Debug)]
struct Node {
    /// The member whose value is an element's key; `None` if the attribute only contains maps.
    key: Option<&'static Attribute>,
    members: &'static [Attribute],
    /// Whether plans hide it, and so its keys.
    is_secret: bool,
    inside: Maps,
}

impl Maps {
    pub(crate) fn of(attributes: &'static [Attribute]) -> Self {
        Self::within(attributes, false)
    }

    fn within(attributes: &'static [Attribute], is_in_secret: bool) -> Self {
        let nodes = attributes.iter().filter_map(|attribute| {
            let is_secret = is_in_secret || attribute.sensitive || attribute.write_only;
            let members = attribute.kind.members();
            let node = Node {
                key: attribute.map_key(),
                members,
                is_secret,
                inside: Self::within(members, is_secret),
            };
            (node.key.is_some() || !node.inside.is_empty()).then_some((attribute.name, node))
        });
        Self(nodes.into_map())
    }

    fn is_empty(&self) -> bool {
        self.0.is_empty()
    }
}

#[cfg(test)]
mod tests;
