//! Proposes `then` for each *setter* that the search has found: an operation besides the update that alone stores some
//! arguments.
//!
//! If the update ignores `note`, and `PUT /pets/{id}/note` stores it, `then` gets an element with that operation.

use super::Lines;
use crate::fix::derive::Fix;
use gen_lower::report::Analysis;
use gen_model::model::Resource;
use gen_search::Entries;

impl Lines<'_> {
    pub(super) fn setters(&self, analysis: &Analysis, resource: Option<&Resource>) -> Vec<Fix> {
        let mut fixes = Vec::new();
        for (setter, inputs) in &self.structure.setters {
            let operation = &setter.call.operation;
            let mut modelled = resource
                .iter()
                .flat_map(|resource| &resource.operations.then);
            if modelled.any(|then| analysis.index_of(&then.call) == Some(operation.index)) {
                continue;
            }
            let evidence = format!(
                "only {} stores `{}`",
                operation.call(),
                self.attribute(&inputs[0])
            );
            // The key `-` appends to the list.
            fixes.push(Fix::new(
                &["then", "-"],
                self.setter(setter, inputs),
                &evidence,
            ));
        }
        fixes
    }

    /// A setter such as `POST /pets/note {"name": "rex", "note": "…"}` finds the object by the key in its body, so a change
    /// of the key must replace the object.
    pub(super) fn replacing_key(&self, resource: Option<&Resource>) -> Option<Fix> {
        let name = self.fixed_key()?;
        let is_updated = !resource?.attributes.get(&name)?.replaces;
        is_updated.then(|| Fix::attribute(&name, "replace", true, "updates find the object by it"))
    }
}
