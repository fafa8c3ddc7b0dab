//! Binds the attributes in the parameters of follow-up requests and updates as those in a body are: a value is updated in
//! place, and a request that renames gets the new key.

use super::then::FollowUps;
use crate::infer;
use crate::lower::context::Subject;
use crate::lower::overrides::renaming;
use crate::mapping::{OperationMapping, ResourceMapping, ThenMapping};
use crate::model::{self, AttributeMap, Operations, Resource, Then, mentioned};
use crate::naming::fold;
use tfsdk_conventions::placeholder::Side;

impl FollowUps<'_> {
    /// The arguments that `then` sets by its parameters: those after the keys in its path, and those that the mapping puts
    /// into the query, headers or cookies of a request without other values. Whatever a main request has as a parameter
    /// only locates the object.
    pub(super) fn parameter_values(
        &self,
        then: &Then,
        stated: &OperationMapping,
        operations: &Operations,
        attributes: &AttributeMap,
    ) -> Vec<String> {
        let is_key =
            |name: &str| self.bound.values().any(|key| key == name) || self.keys.is_compared(name);
        if !then.call.inputs().any(is_key) && !self.bound.is_empty() {
            return Vec::new();
        }
        let in_path = infer::parameters(&then.call.path).into_iter().rev();
        let in_path = in_path.filter_map(|parameter| then.call.path_parameters.get(&parameter));
        let mut names =
            Vec::from_iter(in_path.map(String::as_str).take_while(|name| !is_key(name)));
        if then.carried().into_iter().all(is_key) {
            names.extend(stated.placeholders().filter(|name| !is_key(name)));
        }
        let main = operations.steps().into_iter().skip(1).flatten();
        let locating = Vec::from_iter(main.flat_map(model::Operation::parameters));
        let names = names.into_iter().map(|name| match self.subject.entry {
            Some(entry) => renaming::original(entry, attributes, Side::strip(name)),
            None => name,
        });
        let values = names.filter(|name| {
            let is_argument = attributes.find(name).is_some_and(|attribute| {
                attribute.is_readable() && attribute.presence.is_argument()
            });
            is_argument && !is_key(name) && !locating.contains(name)
        });
        values.map(str::to_owned).collect()
    }
}

/// Gives the new key to the parameters of each request that renames, and lets that key change in place.
pub(super) fn send_new_keys(subject: Subject<'_>, resource: &mut Resource) {
    let Some(entry) = subject.entry else {
        return;
    };
    let operations = &mut resource.operations;
    let follow_ups = entry.then.iter().zip(&mut operations.then);
    let follow_ups = follow_ups.filter(|(_, then)| then.when.is_after_update());
    let follow_ups = follow_ups.map(|(stated, then)| (&stated.operation, &mut then.call));
    let update = entry.update.iter().zip(&mut operations.update);
    for (stated, call) in update.chain(follow_ups) {
        for key in &resource.import {
            let replaces = stated_replacement(entry, key);
            if has(call, Side::Old, key) || replaces == Some(false) {
                bind_new_key(stated, key, call);
            }
            let is_renamed =
                has(call, Side::New, key) || has(call, Side::Old, key) && is_in_template(call, key);
            if is_renamed && replaces != Some(true) {
                super::stated_update::update_in_place(&mut resource.attributes, key);
            }
        }
    }
}

fn stated_replacement(entry: &ResourceMapping, address: &str) -> Option<bool> {
    let mut attributes = entry.attributes.iter();
    let (_, stated) = attributes.find(|(own, _)| renaming::followed(own, entry) == address)?;
    stated.replace
}

fn has(call: &model::Operation, side: Side, key: &str) -> bool {
    call.placeholders()
        .any(|address| side.of(address) == Some(key))
}

fn is_in_template(call: &model::Operation, key: &str) -> bool {
    mentioned(call.template().unwrap_or_default()).contains(&key)
}

/// Where the request has the old `key` already and the new one nowhere, the mapping's further parameters for it are the new.
fn bind_new_key(stated: &OperationMapping, key: &str, call: &mut model::Operation) {
    let is_listed =
        matches!(&call.body, model::Body::Only(names) if names.iter().any(|name| name == key));
    if is_listed || is_in_template(call, key) || has(call, Side::New, key) {
        return;
    }
    let mut in_path = infer::parameters(&call.path);
    in_path.retain(|parameter| {
        call.path_parameters
            .get(parameter)
            .is_some_and(|own| own == key)
    });
    let is_old_in_path = call
        .path_parameters
        .values()
        .any(|own| Side::Old.of(own) == Some(key));
    if in_path.is_empty() && !has(call, Side::Old, key) {
        return;
    }
    for parameter in in_path.iter().skip(usize::from(!is_old_in_path)) {
        call.path_parameters
            .insert(parameter.clone(), Side::New.address(key));
    }
    let sends_object = call.sends_object();
    for (written, arguments) in [
        (&stated.query, &mut call.query),
        (&stated.headers, &mut call.headers),
        (&stated.cookies, &mut call.cookies),
    ] {
        for (parameter, argument) in arguments {
            // Beside a body that may have the new key, a namesake of the path's parameter repeats that.
            let repeats_path =
                sends_object && in_path.iter().any(|own| fold(own) == fold(parameter));
            if let Some(address) = argument.attribute_mut()
                && address == key
                && written.contains_key(parameter)
                && !repeats_path
            {
                *address = Side::New.address(key);
            }
        }
    }
}

/// Whether a parameter or a follow-up request changes the attribute at `address`, so that the update's body need not.
pub(super) fn is_changed_elsewhere(
    entry: &ResourceMapping,
    resource: &Resource,
    address: &str,
) -> bool {
    let operations = &resource.operations;
    let is_key = resource.import.iter().any(|key| key == address);
    let changes = |(stated, then): (&ThenMapping, &Then)| {
        let expression = stated.operation.position.child("to");
        let may_have_old_key = has(&then.call, Side::Old, address)
            || then.call.parameters().any(|own| own == address)
            || entry
                .parts
                .expressions
                .iter()
                .any(|own| own.position == expression);
        let is_sent = if is_key {
            may_have_old_key && then.carried().contains(&address)
                || has(&then.call, Side::New, address)
        } else {
            then.call.inputs().any(|own| own == address)
        };
        is_sent && then.when.is_after_update()
    };
    resource.is_switched(address)
        || operations
            .update
            .iter()
            .any(|update| has(update, Side::New, address))
        || entry.then.iter().zip(&operations.then).any(changes)
}
