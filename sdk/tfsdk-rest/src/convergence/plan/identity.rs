//! Decides whether an update changes the object's computed ids, and recognises the values that only identify the object.
//!
//! An unknown id replaces the objects that refer to this one, so a resemblance to a changed argument is not enough:
//!
//! ```text
//! computed id             changed argument    planned id
//! id = "tea"              name, from "tea"    unknown: it is the old name
//! id = "tea-4f2a"         name, from "tea"    stays, and so does url = "/drinks/tea-4f2a"
//! shelf_name = "top"      shelf_id            unknown: it belongs to the old parent
//! ```

use crate::declaration::{Attribute, Presence, Resource};
use crate::value::followers::Changes;
use crate::value::{at, declared, look_up, put, untyped};
use crate::wire::identity;
use crate::wire::request::{parameter_attribute, path};
use tfsdk::Value;

/// Makes the computed ids unknown that the update changes.
pub(super) fn predict_ids(resource: &Resource, changes: &Changes, prior: &Value, plan: &mut Value) {
    if resource.binding.update.is_none() {
        return;
    }
    let addresses = identity(resource);
    for address in &addresses {
        let Some(attribute) = declared(resource.attributes, address) else {
            continue;
        };
        // A configured id is planned as it is configured, and the declaration may state that an id survives renames.
        if attribute.presence != Presence::Computed || !attribute.may_follow_name() {
            continue;
        }
        if resource.binding.is_dependent_output(address) {
            continue;
        }
        // The last id is the object's own, which a rename may change. Any other is a parent's, which a move may change.
        let is_outdated = if Some(address) == addresses.last() {
            changes.renames(resource.type_name, attribute, at(prior, address))
        } else {
            changes.retargets(attribute.name)
        };
        if is_outdated {
            put(plan, address, Value::unknown());
        }
    }
}

/// The identity of an object in its prior state.
pub(super) struct Identity<'a> {
    /// The values of the id attributes, as references into the prior state.
    ids: Vec<&'a Value>,
    is_kept_by_plan: bool,
    /// The last two segments of the path that reads the object, as in `/widgets/7`.
    path_ending: Option<String>,
}

impl<'a> Identity<'a> {
    pub(super) fn of(resource: &Resource, prior: &'a Value, plan: &Value) -> Self {
        let addresses = identity(resource);
        let is_kept = |address: &&str| look_up(plan, address) == look_up(prior, address);
        Self {
            ids: Vec::from_iter(
                addresses
                    .iter()
                    .filter_map(|address| look_up(prior, address)),
            ),
            is_kept_by_plan: addresses.iter().all(is_kept),
            path_ending: path_ending(resource, prior),
        }
    }

    /// Whether `prior`, a reference into the prior state, is one of the ids itself, and not only equal to one.
    pub(super) fn is_id(&self, prior: &Value) -> bool {
        self.ids.iter().any(|id| std::ptr::eq(*id, prior))
    }

    /// Whether a computed attribute repeats an id that the plan keeps.
    pub(super) fn is_copy_of_kept_id(&self, attribute: &Attribute, prior: &Value) -> bool {
        self.is_kept_by_plan
            && attribute.presence == Presence::Computed
            && self.ids.contains(&prior)
    }

    /// Whether `prior` is the object's own URL, and the plan keeps the ids in it.
    pub(super) fn is_kept_url(&self, prior: &Value) -> bool {
        let (Some(url), Some(ending)) = (prior.as_str(), &self.path_ending) else {
            return false;
        };
        self.is_kept_by_plan && url.trim_end_matches('/').ends_with(ending)
    }
}

/// `None` if the object has no URL of its own, and is found in a list.
fn path_ending(resource: &Resource, state: &Value) -> Option<String> {
    let binding = resource.binding;
    // `among` is set for a read that searches a list.
    let read = binding.read.as_ref().filter(|read| read.among.is_empty())?;
    let text_of = |parameter: &str| {
        let address = parameter_attribute(parameter, resource.attributes, binding.path_parameters)?;
        untyped::json(look_up(state, address)?).ok()?.scalar_text()
    };
    let (expanded, _) = path::expand(read.path, |parameter| {
        Ok(text_of(parameter).unwrap_or_default())
    })
    .ok()?;
    let expanded = expanded.trim_end_matches('/');
    let (start, _) = expanded.rmatch_indices('/').nth(1)?;
    Some(expanded[start..].to_owned())
}
