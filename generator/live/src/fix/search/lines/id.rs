//! Proposes where the provider gets a new object's id, if the search did not find it in the object that the create
//! returns.
//!
//! | The search found the id | Fix |
//! | --- | --- |
//! | Elsewhere in the create's response, or in a header | `id` |
//! | Only in the list | `find` |
//! | To be another than the create sent | `computed: true` |

use super::Lines;
use super::envelopes::takes_whole_rows;
use crate::body::{self, as_pointer};
use crate::fix::derive::Fix;
use gen_model::model::{Presence, Resource};
use gen_search::{Entries, Origin, tree};
use serde_json::Value as Json;

impl Lines<'_> {
    pub(super) fn id_entry(&self, resource: Option<&Resource>) -> Option<Fix> {
        let (mapping_key, value) = self.id_source()?;
        if resource.is_some_and(|resource| self.finds_id(resource)) {
            return None;
        }
        let create = self.structure.create.call.operation.call();
        let evidence = match &self.structure.key.origin {
            Origin::Told(steps) => format!("{create} returns the id in `{}`", tree::spelled(steps)),
            Origin::Header(name) => format!("{create} returns the id in the header `{name}`"),
            _ => "the create returns no id, and the list has the object".to_owned(),
        };
        Some(Fix::new(&[mapping_key], value, &evidence))
    }

    /// Whether the model gets the id through its `find`, its `id`, or an attribute in the create's response.
    fn finds_id(&self, resource: &Resource) -> bool {
        let (structure, create) = (self.structure, &resource.operations.create);
        let list = structure.list.as_ref().unwrap_or(&structure.read);
        if resource
            .find
            .as_ref()
            .is_some_and(|find| !takes_whole_rows(list, find))
        {
            return true;
        }
        let has_id_entry = create.told.is_some();
        let is_only_in_reads = structure.key.origin == Origin::Shown;
        if has_id_entry && !is_only_in_reads {
            return true;
        }
        let object = structure
            .create
            .response
            .pointer(&as_pointer(&create.unwraps));
        let state = self.decoded(resource, object.unwrap_or(&Json::Null));
        tree::is_same(
            body::get(&state, &self.key(&structure.key)),
            &structure.key.value,
        )
    }

    /// Makes an id computed that the create requires, but that the server ignores.
    pub(super) fn assigned_id(&self, resource: Option<&Resource>) -> Option<Fix> {
        let name = self.named(tree::name(self.structure.ignored_id.as_ref()?));
        let attribute = resource.and_then(|resource| resource.attributes.get(&name));
        if attribute.is_some_and(|attribute| attribute.presence == Presence::Computed) {
            return None;
        }
        Some(Fix::attribute(
            &name,
            "computed",
            true,
            "the server assigns its own",
        ))
    }
}
