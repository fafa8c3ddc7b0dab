//! The mapping's settings for one operation, such as a resource's `create`. The submodules parse its keys.

mod applicable_keys;
pub(super) mod envelope;
pub(super) mod error;
pub(super) mod etag;
pub(super) mod pagination;
pub(super) mod parts;
pub(super) mod switch;
pub(super) mod then;
pub(super) mod wait;

use super::Placed;
use crate::source::Position;
use std::collections::BTreeMap;

/// `DELETE /a/{id}`, an `operationId`, or an object with `call` and more.
#[derive(Clone, Debug, Default)]
pub struct OperationMapping {
    pub position: Position,
    pub call: Option<String>,
    /// A list operation in which the object is found, instead of `call`.
    pub list: Option<Placed<String>>,
    /// `where`: the properties that identify the element, each with the attribute that it must equal.
    pub same: BTreeMap<String, String>,
    pub query: BTreeMap<String, String>,
    pub headers: BTreeMap<String, String>,
    pub cookies: BTreeMap<String, String>,
    /// The placeholders among those values that are sent as text, unless they name an attribute. Only `syntax` sets them.
    pub texts_in_braces: std::collections::BTreeSet<String>,
    pub wrap: Option<String>,
    pub unwrap: Option<String>,
    /// Whether the document describes the bodies without `wrap` and `unwrap`.
    pub undocumented: bool,
    pub body: Option<crate::model::Body>,
    pub pagination: Option<super::PagingMapping>,
    /// The parameter or property that lists the changed properties.
    pub mask: Option<String>,
    pub gone: Vec<crate::model::Gone>,
}

impl OperationMapping {
    /// An empty entry.
    pub fn at(position: &Position) -> Self {
        Self {
            position: position.clone(),
            ..Self::default()
        }
    }
}
