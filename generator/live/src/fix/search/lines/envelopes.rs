//! Proposes `unwrap` where the search found the object in another part of a response than the model expects.
//!
//! | Response | Fix |
//! | --- | --- |
//! | Only the read returns `{"pet": {…}}` | `read: {unwrap: pet}` |
//! | The create, the read and the update all do | `unwrap: pet` |

use super::{Comparison, Lines};
use crate::body::{as_pointer, is_opaque};
use crate::fix::derive::{Fix, envelopes};
use gen_model::model::{Operation, Presence, Resource};
use gen_search::{BODY, Step, tree};
use serde_json::Value as Json;

impl Lines<'_> {
    /// The `unwrap` entry for the step, unless the model already finds the object in its response.
    pub(super) fn envelope(&self, step: &Comparison) -> Option<Fix> {
        let envelope = step.found.unwrap.as_ref()?;
        let is_needed = match step.modelled {
            Some((resource, operation)) => {
                !self.finds_object(resource, operation, step.found, envelope)
            }
            // The model does not use this operation for the step, so it has no envelope to compare.
            None => !envelope.is_empty(),
        };
        if !is_needed {
            return None;
        }
        let call = step.found.call.operation.call();
        let spelled = tree::spelled(envelope);
        let evidence = envelopes::evidence(&call, &spelled);
        Some(Fix::new(&[step.name, "unwrap"], spelled, &evidence))
    }

    fn finds_object(
        &self,
        resource: &Resource,
        operation: &Operation,
        found: &Step,
        envelope: &[String],
    ) -> bool {
        let modelled = as_pointer(&operation.unwraps);
        if is_same_envelope(&modelled, envelope) {
            return true;
        }
        // The envelope of a list leads to its elements, and not to the one object that `decodes` needs.
        let picks_from_list = !operation.among.is_empty();
        if picks_from_list {
            return false;
        }
        // Another envelope works too if the attributes make up for it, as one that is read from `pet.name` does.
        self.decodes(resource, found, &modelled)
    }

    /// Whether the provider decodes all sent strings that the response has, if it takes the object from `envelope`.
    /// With `"Rex"` sent and returned, some argument in the state must be `"Rex"`. False if no string came back.
    fn decodes(&self, resource: &Resource, found: &Step, envelope: &str) -> bool {
        let requests = [&self.structure.create.call.request, &found.call.request];
        let sent = requests
            .map(|request| tree::leaves(&request[BODY]))
            .concat();
        let mut echoed = tree::leaves(&found.object);
        echoed.retain(|(_, value)| value.is_string() && contains(&sent, value));

        let object = found.response.pointer(envelope).unwrap_or(&Json::Null);
        let state = self.decoded(resource, object);
        let mut in_arguments = Vec::new();
        for (name, attribute) in resource.attributes.iter() {
            if attribute.presence != Presence::Computed {
                in_arguments.extend(tree::leaves(&state[name.as_str()]));
            }
        }
        !echoed.is_empty()
            && echoed
                .iter()
                .all(|(_, value)| contains(&in_arguments, value))
    }

    /// One entry for the resource in place of `fixes`, if they only give all its responses the same envelope.
    pub(super) fn shared_envelope(&self, fixes: &[Fix]) -> Option<Fix> {
        let structure = self.structure;
        let steps = [&structure.create, &structure.read]
            .into_iter()
            .chain(&structure.update);
        let envelopes = Vec::from_iter(steps.filter_map(|step| step.unwrap.as_ref()));
        // The keys of such a fix are the step and `unwrap`, as in `read.unwrap`.
        let only_unwraps = |fix: &Fix| fix.entries.iter().all(|(keys, _)| keys[1] == "unwrap");
        let has_fix_for_each_response =
            fixes.len() == envelopes.len() && fixes.iter().all(only_unwraps);
        if fixes.len() < 2 || !has_fix_for_each_response {
            return None;
        }
        let is_shared = envelopes.iter().all(|envelope| *envelope == envelopes[0]);
        // An envelope that leads to a list, through one, or through the object's name stays with its operation.
        let key_in_request = structure.read.call.key();
        let is_read_a_list = key_in_request.is_none();
        if !is_shared || is_read_a_list || is_opaque(&tree::pointer(envelopes[0])) {
            return None;
        }
        // The new entry takes its value and evidence from the read's.
        fixes.iter().find_map(|fix| {
            let (keys, envelope) = &fix.entries[0];
            (keys[0] == "read").then(|| Fix::new(&["unwrap"], envelope.clone(), &fix.evidence))
        })
    }
}

/// Where the object is under its own name, the model has a placeholder, as in `/pets/{name}`, and the search has `*`.
fn is_same_envelope(modelled: &str, found: &[String]) -> bool {
    if modelled == tree::pointer(found) {
        return true;
    }
    let steps = Vec::from_iter(modelled.split('/').skip(1));
    let is_same_step = |(modelled, found): (&str, &String)| {
        modelled == found || (modelled.starts_with('{') && found == "*")
    };
    steps.len() == found.len() && steps.into_iter().zip(found).all(is_same_step)
}

fn contains(leaves: &[(tree::Steps, &Json)], value: &Json) -> bool {
    leaves.iter().any(|(_, leaf)| *leaf == value)
}

/// Whether the model takes each row of a list for the object, although the search has found the object inside the row:
/// the model has `rows`, and the search `rows.*.entry`.
pub(super) fn takes_whole_rows(list: &Step, modelled: &Operation) -> bool {
    let found = tree::pointer(list.unwrap.as_deref().unwrap_or_default());
    found.starts_with(&format!("{}/*/", as_pointer(&modelled.unwraps)))
}
