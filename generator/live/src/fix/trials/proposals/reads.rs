//! Proposes lines for a value that responses have and the provider does not read.
//!
//! | The response has | Line |
//! | --- | --- |
//! | `motto`, which the document has only in requests | `read: always` |
//! | A property that the data source's schema lacks | `undocumented` |
//! | The object under its own name: `{"tf-abc": {…}}` | `read.unwrap` with `*` |

use super::Proposals;
use crate::body;
use crate::fix::derive::{self, Fix};
use gen_model::model::{Attribute, Fact};
use gen_search::tree;
use serde_json::json;

impl Proposals<'_> {
    /// Proposes to read an argument that got no value, if a new object has its property.
    pub(super) fn unread_property(&self, path: &str) -> Vec<Fix> {
        let is_unread = self
            .test_plan
            .attribute(path)
            .is_some_and(|one| !one.is_readable() && !one.sensitive && !one.write_only);
        let pointer = self.test_plan.envelope() + &tree::pointer(&self.test_plan.wire_keys(path));
        let value = self
            .table
            .first_read()
            .and_then(|read| read.pointer(&pointer));
        let evidence = "responses have the value, although the document omits it";
        let Some(value) = value.filter(|one| is_unread && !one.is_null()) else {
            return Vec::new();
        };
        let read = Fix::attribute(path, "read", "always", evidence);
        match body::is_empty(value) {
            true => vec![read],
            false => vec![
                read.clone(),
                read.and(&["attributes", path, "default"], "server"),
            ],
        }
    }

    /// A data source follows a `from` to a property that its schema lacks only with `undocumented`. Its check passes only
    /// with all values, so one fix has them all.
    pub(super) fn undocumented_in(&self, source: &str) -> Option<Fix> {
        let declared = &self.analysis.model.data_sources.get(source)?.attributes;
        let pointer = |attribute: &Attribute| body::as_pointer(&attribute.wire) + "/";
        let mut fix = Fix {
            entries: Vec::new(),
            evidence: "the responses of its data sources have the value too".to_owned(),
        };
        for (name, attribute) in &self.test_plan.resource.attributes {
            let is_followed = match declared.get(name) {
                Some(namesake) => pointer(namesake) == pointer(attribute),
                None => declared
                    .values()
                    .any(|holder| pointer(attribute).starts_with(&pointer(holder))),
            };
            if attribute.is(Fact::MappedFrom)
                && !attribute.has_mapped("undocumented")
                && !is_followed
            {
                fix = with_declaration(fix, name, attribute);
            }
        }
        (!fix.entries.is_empty()).then_some(fix)
    }

    /// Proposes an envelope if the `keys` of a value lead through the object's own name.
    pub(super) fn envelope_by_name(&self, keys: &[String]) -> Vec<Fix> {
        let Some(at) = keys
            .iter()
            .position(|key| key.to_lowercase().contains(&self.table.token))
        else {
            return Vec::new();
        };
        let envelope = tree::spelled(&[&keys[..at], &["*".to_owned()]].concat());
        let fix = Fix::new(
            &["read", "unwrap"],
            envelope,
            "the read returns the object under its name",
        );
        vec![fix.clone(), fix.and(&["read", "undocumented"], true)]
    }
}

/// Adds the keys that declare the attribute as undocumented, except those that the mapping has or implies.
fn with_declaration(mut fix: Fix, name: &str, attribute: &Attribute) -> Fix {
    let keys =
        derive::declaration(name, attribute).unwrap_or_else(|| json!({"undocumented": true}));
    for (key, value) in keys.as_object().into_iter().flatten() {
        let is_redundant = match key.as_str() {
            "from" => true,
            "to" => value.as_str() == Some(name) || attribute.has_mapped("to"),
            _ => false,
        };
        if !is_redundant {
            fix = fix.and(&["attributes", name, key], value.clone());
        }
    }
    fix
}
