//! Restores the create, read, update and delete of a locked resource, and derives which attributes they need.
//!
//! ```text
//! inferred    GET /teams/{id}?expand={expand}      {id} from `id`
//! restored    GET /teams/{id}                      {id} from `slug`
//! needs       `slug` stays unchanged, and `expand` is unused
//! ```

use super::attempt::Attempt;
use super::key::{Key, is_only_parameter};
use super::paths;
use crate::lower::locked::attribute::RequestNeeds;
use crate::lower::locked::entry::Changed;
use crate::lower::locked::role::{self, Role};
use crate::mapping::keys::ResourceKey;
use crate::model::{Operation, Resource, Told};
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
    // An edit of the entry that gives the same key again is no reason to fill the paths otherwise.
    let is_same_again =
        key == Key::Mapped && paths::has_locked_attributes(attempt.locked, resource);
    if key == Key::Locked || is_same_again {
        paths::restore(attempt, resource);
    }
}

/// Makes every request learn and search the locked key.
fn restore_key(attempt: Attempt<'_>, resource: &mut Resource, changed: &Changed) {
    let locked = attempt.locked;
    for (role, call) in role::calls_mut(&mut resource.operations) {
        if let Some(request) = attempt.locked_request(role, call) {
            // `among` and `entries` select the object in a list or a map, and `told` says where a response has its id.
            let Operation {
                among,
                entries,
                told,
                ..
            } = request.call.clone();
            (call.among, call.entries) = (among, entries);
            if !is_invented(told.as_ref()) {
                call.told = told;
            }
        }
    }
    // `find` searches an object whose id is unknown. The inferred search stays if it gives the locked key.
    // `import` lists the attributes of the key.
    let finds_locked_key = resource.find.is_some() && resource.import == locked.import;
    if !changed.has(ResourceKey::Find) && !finds_locked_key {
        let is_documented = |call: &Operation| !attempt.lock.index.all(call).is_empty();
        resource.find = locked.find.clone().filter(is_documented);
    }
    resource.import.clone_from(&locked.import);
}

/// Older locks may have the id at a key that only the simulated server of inference has.
fn is_invented(told: Option<&Told>) -> bool {
    matches!(told, Some(Told::Answer(pointer)) if gen_search::is_invented(&pointer.as_str().into()))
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
