//! The objects that the API deletes together with a resource's object, and for which the provider looks before a delete.
//!
//! ```text
//! acme_hive:
//!   forced_by: force_destroy
//!   children:
//!   - {resource: acme_frame, attribute: hive_id, parent_attribute: id}
//! ```

use super::{Operation, Provider, Resource, is_false};
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};

/// What the delete of one resource type takes.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub struct Cascades {
    /// The argument that lets the delete take them. The runtime adds it, unless the resource has such an attribute.
    #[serde(skip_serializing_if = "String::is_empty")]
    pub forced_by: String,
    /// Sorted.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub children: Vec<Cascade>,
    /// The type names of the mapping's `no_cascade_to`.
    #[serde(skip_serializing_if = "BTreeSet::is_empty")]
    pub declined: BTreeSet<String>,
}

/// The objects of one type that refer to the parent by one attribute.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Cascade {
    /// The children's type name.
    pub resource: String,
    /// The address of their attribute that refers to the parent.
    pub attribute: String,
    /// The parent's attribute with that value.
    pub parent_attribute: String,
    /// Further attributes that the children's list needs, each with the parent's attribute of the same value.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub scope: BTreeMap<String, String>,
    /// Whether it comes from the mapping, and not from the document.
    #[serde(default, skip_serializing_if = "is_false")]
    pub stated: bool,
}

impl Cascades {
    /// The children's type names, each once.
    pub fn types(&self) -> BTreeSet<&str> {
        let children = self.children.iter();
        children.map(|child| child.resource.as_str()).collect()
    }
}

impl Provider {
    /// `None` unless the provider looks for children before it deletes an object of the type.
    pub fn cascades(&self, type_name: &str) -> Option<&Cascades> {
        let cascades = self.extensions.cascades.get(type_name)?;
        (!cascades.children.is_empty()).then_some(cascades)
    }

    /// Whether the provider looks for the `child` objects of a `parent`, or the mapping has declined that.
    pub fn is_cascade_decided(&self, parent: &str, child: &str) -> bool {
        let cascades = self.extensions.cascades.get(parent);
        cascades.is_some_and(|cascades| {
            cascades.types().contains(child) || cascades.declined.contains(child)
        })
    }

    /// The argument such as `force_destroy` that the runtime adds to the type's attributes.
    pub fn added_force_argument(&self, type_name: &str) -> Option<&str> {
        let name = self.cascades(type_name)?.forced_by.as_str();
        (!self.resources.get(type_name)?.attributes.contains_key(name)).then_some(name)
    }
}

impl Resource {
    /// The operation by which the runtime lists these objects as the children of another.
    pub fn list_of_children(&self) -> Option<&Operation> {
        let searching_read = self
            .operations
            .read
            .as_ref()
            .filter(|read| !read.among.is_empty());
        let list = self.operations.list.as_ref().or(self.find.as_ref());
        list.or(searching_read)
    }
}
