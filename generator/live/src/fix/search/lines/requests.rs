//! Proposes the entry for a step, unless the model sends the same request as the search did: the same operation, with
//! the key and the object in the same places.
//!
//! The model may delete with `DELETE /pets/{pet}` and fill in the pet's `id`, whereas only its `name` has worked. The
//! operation is then right, but the step still needs a fix.
//!
//! A *step* is the create, read, update or delete. `found` is the request that has worked in the search, and `modelled`
//! the model's operation, if it is the same one. The *key* is the value that selects the object.

use super::envelopes::takes_whole_rows;
use super::names::{key_attribute, takes_id};
use super::{Comparison, Lines};
use crate::body::as_pointer;
use crate::fix::derive::Fix;
use gen_model::model::{Body, Operation, Resource, Sent};
use gen_search::{BODY, Entries, Key, Origin, PATH, Step, tree};

impl Lines<'_> {
    pub(super) fn request(&self, step: &Comparison) -> Option<Fix> {
        if self.is_sent_as_found(step) {
            return None;
        }
        let mut entries = Vec::new();
        let request = self.request_of(step.name, step.found);
        // The mapping may name the right operation, and lack only its key.
        let is_call_stated = step.modelled.is_some() && self.is_in_mapping(step.name);
        for (key, value) in request.as_object().into_iter().flatten() {
            let is_repetition = key == "call" && is_call_stated;
            if !value.is_null() && !is_repetition {
                entries.push((vec![step.name.to_owned(), key.clone()], value.clone()));
            }
        }
        if entries.is_empty() {
            return None;
        }
        // The key that names the operation is written first.
        entries.sort_by_key(|(keys, _)| !["call", "list"].contains(&keys[1].as_str()));
        let call = step.found.call.operation.call();
        let evidence = match step.name {
            "create" => format!("{call} has created an object"),
            "read" => format!("{call} has shown the values of a new object"),
            "update" => format!("{call} has changed the object with this key"),
            _ => format!("{call} has deleted the object with this key"),
        };
        Some(Fix { entries, evidence })
    }

    fn is_in_mapping(&self, step: &str) -> bool {
        let entry = self
            .analysis
            .mapping
            .resources
            .get(self.analysis.short(self.type_name));
        entry.is_some_and(|entry| match step {
            "create" => entry.create.is_some(),
            "read" => entry.read.is_some(),
            "update" => entry.update.is_some(),
            _ => entry.delete.is_some(),
        })
    }

    fn is_sent_as_found(&self, step: &Comparison) -> bool {
        let Some((resource, operation)) = step.modelled else {
            return false;
        };
        let found = step.found;
        let selects_object = match found.call.key() {
            Some(key) => key_attribute(found, resource, operation).is_some_and(|attribute| {
                self.holds_key(resource, &attribute, key) || self.kept_key(found) == Some(attribute)
            }),
            // A read without a key is a list, in which the model must select the object (`among`). It must
            // also look as deep as the search did: at `rows.*.entry`, and not at the whole row.
            None if step.name == "read" => {
                !operation.among.is_empty() && !takes_whole_rows(found, operation)
            }
            // A create has no key that selects an object, but may have the new key in its path.
            None => self.fills_path_from_body(found, operation),
        };
        selects_object && !lacks_request_envelope(found, resource, operation)
    }

    /// Whether the model's `attribute` has the value with which the search has selected the object.
    fn holds_key(&self, resource: &Resource, attribute: &str, key: &Key) -> bool {
        let Origin::Sent(steps) = &key.origin else {
            // The server has assigned the key.
            return takes_id(resource, attribute, key);
        };
        // The name that a proposed line would give to the key's attribute.
        let expected_name = self.key(key);
        if attribute == expected_name {
            return true;
        }
        // Under another name, it must be the attribute that the create sends in the key's property.
        let Some(attribute) = resource.attributes.find(attribute) else {
            return false;
        };
        steps[0] == BODY
            && attribute.sent != Sent::Never
            && attribute.request_path().last() == Some(&key.name)
    }

    /// Whether the model takes a key that is in both the path and the body from one attribute, as it must for
    /// `PUT /pets/rex {"name": "rex"}`. True if the request has no such key.
    fn fills_path_from_body(&self, found: &Step, operation: &Operation) -> bool {
        let key = &self.structure.key.value;
        let in_body = tree::leaves(&found.call.request[BODY]);
        let Some((steps, _)) = in_body.iter().find(|(_, value)| *value == key) else {
            return true;
        };
        let body_attribute = self.named(tree::name(steps));
        let parameters = found.call.request[PATH].as_object().into_iter().flatten();
        parameters
            .filter(|(_, value)| *value == key)
            .all(|(parameter, _)| operation.path_parameters.get(parameter) == Some(&body_attribute))
    }
}

/// Whether the search sent the object in an envelope, as in `{"pet": {…}}`, that the model would not send.
fn lacks_request_envelope(found: &Step, resource: &Resource, operation: &Operation) -> bool {
    // If the search has wrapped the object in `data.pet` and the model only in `data`, then `pet` is missing.
    let modelled_depth = as_pointer(&operation.wraps).matches('/').count();
    let Some(missing) = found.wrap.get(modelled_depth) else {
        return false;
    };
    match operation.body {
        // The mapping spells out the whole body.
        Body::Fixed(_) => false,
        // A body that lists its attributes has only those.
        Body::Only(_) => true,
        // Attributes may bring the envelope themselves, as one that is sent at `pet.name` does.
        _ => !resource.attributes.values().any(|attribute| {
            let path = attribute.request_path();
            path.len() > 1 && path[0] == *missing
        }),
    }
}
