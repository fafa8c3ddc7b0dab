//! Keeps the model's key if the search found the object by a sent value that is also the server's id.
//!
//! `POST /zones {"name": "xqza"}` returns `{"id": "xqza", "name": "xqza"}`, and the search takes the name for the key. But
//! the zone `a/b` may get the id `a=2Fb`, so a model that reads with `GET /zones/{id}` must go on doing so.

use super::Lines;
use super::names::key_attribute;
use crate::body;
use crate::fix::derive::Fix;
use gen_model::model::{Presence, Resource, Told};
use gen_search::{Entries, Origin, Step, tree};
use serde_json::Value as Json;

impl Lines<'_> {
    /// The computed attribute by which the model reads or deletes, if `step` has its value in the same input.
    pub(super) fn kept_key(&self, step: &Step) -> Option<String> {
        let (_, key) = step.call.key.as_ref()?;
        // The key of an assumed resource is only a guess.
        if self.is_assumed || !matches!(key.origin, Origin::Sent(_)) {
            return None;
        }
        let resource = self.inferred?;
        for (found, modelled) in [
            (&self.structure.read, &resource.operations.read),
            (&self.structure.delete, &resource.operations.delete),
        ] {
            if let Some(modelled) = modelled
                && self.analysis.index_of(modelled) == Some(found.call.operation.index)
                && found.call.key == step.call.key
                && let Some(attribute) = key_attribute(found, resource, modelled)
                && self.is_returned_id(resource, &attribute, &key.value)
            {
                return Some(attribute);
            }
        }
        None
    }

    /// Whether the attribute is computed, and the model gets `value` for it when it creates the object.
    fn is_returned_id(&self, resource: &Resource, name: &str, value: &Json) -> bool {
        let attribute = resource.attributes.find(name);
        let is_computed =
            attribute.is_some_and(|attribute| attribute.presence == Presence::Computed);
        let has_value = |step: &Step| {
            let state = self.decoded(resource, &step.object);
            tree::text(body::get(&state, name)) == tree::text(value)
        };
        let is_in_body = has_value(&self.structure.create) && has_value(&self.structure.read);
        let is_found = resource.find.is_some()
            && has_value(self.structure.list.as_ref().unwrap_or(&self.structure.read));
        is_computed && (is_in_body || is_found || self.is_beside_object(resource, value))
    }

    /// Whether the create's response has `value` where the model's `id` points, or else in the `Location` header.
    fn is_beside_object(&self, resource: &Resource, value: &Json) -> bool {
        let is_in_header = |wanted: &str| {
            self.structure.header_keys.iter().any(|key| {
                matches!(&key.origin, Origin::Header(name) if name.eq_ignore_ascii_case(wanted))
                    && tree::is_same(&key.value, value)
            })
        };
        match &resource.operations.create.told {
            Some(Told::Answer(pointer)) => {
                let id = self.structure.create.response.pointer(pointer);
                id.is_some_and(|id| tree::is_same(id, value))
            }
            Some(Told::Header(name)) => is_in_header(name),
            None => is_in_header("location"),
        }
    }

    /// Proposes `replace` for the argument that the kept id repeats. Its trial drops the line if a rename works.
    pub(super) fn replacing_name(&self, resource: Option<&Resource>) -> Option<Fix> {
        let id = self.kept_key(&self.structure.delete)?;
        let name = self.key(&self.structure.key);
        let is_updated = !resource?.attributes.get(&name)?.replaces;
        let evidence = format!("a new object has the same value in `{id}`");
        (name != id && is_updated).then(|| Fix::attribute(&name, "replace", true, &evidence))
    }
}
