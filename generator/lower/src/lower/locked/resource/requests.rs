//! Restores the create, read, update and delete of a locked resource, and derives which attributes they need.
//!
//! ```text
//! inferred    GET /teams/{id}?expand={expand}      {id} from `id`
//! restored    GET /teams/{id}                      {id} from `slug`
//! needs       `slug` stays unchanged, and `expand` is unused
//! ```

use super::attempt::Attempt;
use super::key::{Key, is_only_parameter};
use crate::lower::locked::attribute::RequestNeeds;
use crate::lower::locked::entry::Changed;
use crate::lower::locked::index::is_same_call;
use crate::lower::locked::request::binding::bind;
use crate::lower::locked::role::{self, Role};
use crate::model::{AttributeMap, Operation, Presence, Resource};
use std::collections::BTreeSet;

/// Gives the requests of `resource` their locked form, except where the mapping has changed them. `key` says
/// whether the lock, the mapping or inference decides which attributes identify the object.
pub fn restore(attempt: Attempt<'_>, resource: &mut Resource, changed: &Changed, key: Key) {
    for (role, call) in role::calls_mut(&mut resource.operations) {
        if !changed.affects_request(role)
            && let Some(locked) = attempt.locked_request(role, call)
        {
            locked.restore(call, &resource.attributes);
        }
    }
    if key == Key::Locked {
        restore_key(attempt, resource, changed);
    }
}

/// Makes every request learn, send and search the locked key.
fn restore_key(attempt: Attempt<'_>, resource: &mut Resource, changed: &Changed) {
    let locked = attempt.locked;
    let locked_calls = Vec::from_iter(role::calls(&locked.operations).map(|(_, call)| call));
    for (role, call) in role::calls_mut(&mut resource.operations) {
        if let Some(request) = attempt.locked_request(role, call) {
            // `among` and `entries` select the object in a list or a map, and `told` says where a response has its id.
            let Operation {
                among,
                entries,
                told,
                ..
            } = request.call.clone();
            (call.among, call.entries, call.told) = (among, entries, told);
        }
        // This fills the parameters from the same attributes as in the lock, also for a new operation.
        bind(call, &locked_calls);
    }
    for follow_up in &mut resource.operations.then {
        bind(&mut follow_up.call, &locked_calls);
        if !changed.has("then") {
            keep_path_parameters(&mut follow_up.call, &resource.attributes, locked);
        }
    }
    // `find` searches an object whose id is unknown. The inferred search stays if it gives the locked key.
    // `import` lists the attributes of the key.
    let finds_locked_key = resource.find.is_some() && resource.import == locked.import;
    if !changed.has("find") && !finds_locked_key {
        let is_documented = |call: &Operation| !attempt.lock.index.all(call).is_empty();
        resource.find = locked.find.clone().filter(is_documented);
    }
    resource.import.clone_from(&locked.import);
}

/// Keeps what fills the path of a locked follow-up request, for example if the API adds a property with the name of a
/// parameter. Only a required attribute takes its place, because an existing configuration may not set any other.
fn keep_path_parameters(call: &mut Operation, attributes: &AttributeMap, locked: &Resource) {
    let mut locked_calls = locked.operations.then.iter().map(|request| &request.call);
    let Some(locked_call) = locked_calls.find(|other| is_same_call(other, call)) else {
        return;
    };
    for (parameter, address) in &mut call.path_parameters {
        let is_required = locked
            .attributes
            .find(address)
            .is_some_and(|attribute| attribute.presence == Presence::Required);
        if !is_required
            && let Some(locked_address) = locked_call.path_parameters.get(parameter)
            && attributes.find(locked_address).is_some()
        {
            address.clone_from(locked_address);
        }
    }
}

/// Restores the requests on a copy of `inferred`, to learn what they will need of the merged attributes.
pub fn needs(
    attempt: Attempt<'_>,
    inferred: &Resource,
    changed: &Changed,
    key: Key,
) -> RequestNeeds {
    let mut restored = inferred.clone();
    restore(attempt, &mut restored, changed, key);
    let (inferred_inputs, restored_inputs) = (inputs(inferred), inputs(&restored));

    // An attribute is unused if only the inferred requests refer to it, and no body has it.
    let mut unused = &addresses(&inferred_inputs) - &addresses(&restored_inputs);
    unused.retain(|address| {
        inferred
            .attributes
            .find(address)
            .is_some_and(is_only_parameter)
    });
    // These attributes fill the create's path both before and after the restoring, so they cannot be omitted.
    let in_create_path = restored.operations.create.path_parameters.values();
    let in_create_path = in_create_path.filter(|address| {
        inferred_inputs.contains(&Input {
            role: Role::Create,
            address,
        })
    });
    RequestNeeds {
        // Inference does not use these attributes in this way, so it must not reshape them.
        unchanged: addresses(&(&restored_inputs - &inferred_inputs)),
        unused,
        in_create_path: in_create_path.cloned().collect(),
    }
}

/// An attribute that one request refers to by its address.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
struct Input<'a> {
    role: Role,
    address: &'a str,
}

fn inputs(resource: &Resource) -> BTreeSet<Input<'_>> {
    let mut inputs = BTreeSet::new();
    for (role, call) in role::calls(&resource.operations) {
        let addresses = call.inputs().chain(call.among.values().map(String::as_str));
        inputs.extend(addresses.map(|address| Input { role, address }));
    }
    inputs
}

fn addresses(inputs: &BTreeSet<Input<'_>>) -> BTreeSet<String> {
    inputs
        .iter()
        .map(|input| input.address.to_owned())
        .collect()
}
