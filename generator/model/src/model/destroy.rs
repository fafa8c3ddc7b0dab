//! What `terraform destroy` does to a resource's object, and how the API shows that an object is gone.

use super::{Argument, Body, Literal, Method, Resource, mentioned};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

/// What destroying means.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum OnDestroy {
    /// The delete operation is called.
    #[default]
    Delete,
    /// Terraform forgets the object, with a warning.
    Forget,
    /// The destroy fails.
    Error,
    /// The object stays and gets these values, by attribute.
    Reset(BTreeMap<String, Literal>),
}

/// A response that means that the object does not exist.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Gone {
    pub status: u16,
    /// What the body must have, as JSON text.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub body: String,
}

/// The marker of an object that was deleted but can still be read.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct SoftDelete {
    /// In the model, a JSON pointer into the object; in the mapping, the name of an attribute.
    pub field: String,
    /// The values that mean deleted; empty if any value does.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub values: Vec<String>,
}

impl Resource {
    /// Whether the delete lacks the key that the read has, so that it may delete a whole collection.
    pub fn deletes_others(&self) -> bool {
        let (Some(read), Some(delete)) = (&self.operations.read, &self.operations.delete) else {
            return false;
        };
        let arguments = delete
            .arguments()
            .filter(|one| !matches!(one, Argument::Constant(_)));
        let has_body = match &delete.body {
            Body::None => false,
            Body::ByMethod => delete.method != Method::Delete,
            Body::Fixed(text) => !mentioned(text).is_empty(),
            _ => true,
        };
        let key = read.among.values().next().or_else(|| {
            let last = read
                .path
                .trim_end_matches('/')
                .strip_suffix('}')?
                .rsplit('{')
                .next()?;
            read.path_parameters.get(last)
        });
        let is_parent =
            |name| Some(name) != key && read.path_parameters.values().any(|own| own == name);
        key.is_some()
            && self.element.is_none()
            && !has_body
            && arguments.count() == 0
            && delete.path_parameters.values().all(is_parent)
    }
}
