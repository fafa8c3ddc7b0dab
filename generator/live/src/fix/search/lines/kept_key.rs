//! Keeps the model's key if the search found the object by a sent value that is also the server's id.
//!
//! `POST /zones {"name": "xqza"}` returns `{"id": "xqza", "name": "xqza"}`, and the search takes the name for the key. But
//! the zone `a/b` may get the id `a=2Fb`, so a model that reads with `GET /zones/{id}` must go on doing so.

use super::Lines;
use super::names::key_attribute;
use crate::body;
use crate::fix::derive::Fix;
use gen_model::model::{Presence, Resource};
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

    /// Whether the attribute is computed, and both the create and the read have returned `value` for it.
    fn is_returned_id(&self, resource: &Resource, name: &str, value: &Json) -> bool {
        let attribute = resource.attributes.find(name);
        let is_computed =
            attribute.is_some_and(|attribute| attribute.presence == Presence::Computed);
        let has_value = |step: &Step| {
            let state = self.decoded(resource, &step.object);
            tree::text(body::get(&state, name)) == tree::text(value)
        };
        is_computed && has_value(&self.structure.create) && has_value(&self.structure.read)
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
