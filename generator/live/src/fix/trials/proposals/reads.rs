//! Proposes lines for a value that responses have and the provider does not read.
//!
//! | The response has | Line |
//! | --- | --- |
//! | `motto`, which the document has only in requests | `read: always` |
//! | A create-only `alias` in the list `aliases` | `read: never` |
//! | A property that the data source's schema lacks | `undocumented` |

use super::Proposals;
use crate::body;
use crate::fix::derive::{self, Fix};
use gen_input::mapping::keys::AttributeKey;
use gen_model::model::{Attribute, Fact};
use gen_search::tree;
use serde_json::json;

impl Proposals<'_> {
    /// Proposes `read: always` for an argument that the provider does not read, if the raw read of a new object has it.
    pub(super) fn unread_property(&self, path: &str) -> Vec<Fix> {
        let is_unread = self.test_plan.attribute(path).is_some_and(|attribute| {
            !attribute.is_readable() && !attribute.sensitive && !attribute.write_only
        });
        let pointer = self.test_plan.envelope() + &tree::pointer(&self.test_plan.wire_keys(path));
        let Some(value) = self
            .table
            .first_read()
            .and_then(|read| read.pointer(&pointer))
        else {
            return Vec::new();
        };
        if !is_unread || value.is_null() {
            return Vec::new();
        }
        let evidence = "responses have the value, although the document omits it";
        let read = Fix::attribute(path, "read", "always", evidence);
        if body::is_empty(value) {
            return vec![read];
        }
        // Once it is read, a value that the server has filled in may show as drift, unless it is left to the server.
        let with_server_default = read.clone().and(&["attributes", path, "default"], "server");
        vec![read, with_server_default]
    }

    /// Proposes `read: never` for an argument that forces replacement, if responses have it in a list, at `keys`. A
    /// `from` would plan a replacement as soon as another element takes that position.
    pub(super) fn unread_element(&self, path: &str, keys: &[String]) -> Option<Fix> {
        if !self.test_plan.replaces(path) || !body::has_index(keys) {
            return None;
        }
        let evidence = format!(
            "responses have the value in `{}`; use `from` only if that list never changes, or a plan replaces the object",
            tree::spelled(keys)
        );
        Some(Fix::attribute(path, "read", "never", &evidence))
    }

    /// Proposes `undocumented` for the attributes that the data source `source` does not read.
    ///
    /// The mapping may read an attribute `from` a property that the data source's schema lacks. The data source follows
    /// that only with `undocumented`. Its check passes only with all values, so one fix covers all such attributes.
    pub(super) fn undocumented_in(&self, source: &str) -> Option<Fix> {
        let source_attributes = &self.analysis.model.data_sources.get(source)?.attributes;
        let pointer = |attribute: &Attribute| body::as_pointer(&attribute.wire) + "/";
        let mut fix = Fix {
            entries: Vec::new(),
            evidence: "the responses of its data sources have the value too".to_owned(),
        };
        for (name, attribute) in &self.test_plan.resource.attributes {
            // The data source reads the property if it has an attribute for it, or for an object around it.
            let is_read_by_source = match source_attributes.get(name) {
                Some(namesake) => pointer(namesake) == pointer(attribute),
                None => source_attributes
                    .values()
                    .any(|holder| pointer(attribute).starts_with(&pointer(holder))),
            };
            if attribute.is(Fact::MappedFrom)
                && !attribute.has_mapped(AttributeKey::Undocumented)
                && !is_read_by_source
            {
                fix = with_declaration(fix, name, attribute);
            }
        }
        (!fix.entries.is_empty()).then_some(fix)
    }
}

/// Adds the keys that declare the attribute as undocumented, except those that the mapping has or implies.
fn with_declaration(mut fix: Fix, name: &str, attribute: &Attribute) -> Fix {
    let keys =
        derive::declaration(name, attribute).unwrap_or_else(|| json!({"undocumented": true}));
    for (key, value) in keys.as_object().into_iter().flatten() {
        let is_redundant = match key.as_str() {
            "from" => true,
            "to" => value.as_str() == Some(name) || attribute.has_mapped(AttributeKey::To),
            _ => false,
        };
        if !is_redundant {
            fix = fix.and(&["attributes", name, key], value.clone());
        }
    }
    fix
}
