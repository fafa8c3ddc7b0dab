//! Updates the parts of a merged resource that refer to attributes by address, after the merge has renamed or dropped some.
//!
//! ```text
//! inferred    waits until `state` is "ready"
//! merged      waits until `status` is "ready"      the lock calls that property `status`
//! ```

use crate::lower::locked::attribute::Renames;
use crate::lower::locked::role;
use crate::model::{Resource, Sign};
use std::collections::BTreeMap;
use tfsdk_conventions::collections::IntoMap;

pub fn rename(resource: &mut Resource, renames: &Renames) {
    if renames.is_empty() {
        return;
    }
    for request in &mut resource.operations.then {
        request.rename_in_role(&|address| renames.apply(address));
    }
    let follow_ups = resource
        .operations
        .then
        .iter_mut()
        .map(|follow_up| &mut follow_up.call);
    for call in follow_ups.chain(&mut resource.find) {
        renames.apply_to(call);
    }
    for (_, call) in role::calls_mut(&mut resource.operations) {
        renames.apply_to(call);
    }
    for wait in &mut resource.waiting.waits {
        if let Sign::Attribute(address) = &mut wait.sign {
            *address = renames.apply(address);
        }
    }
    // `import` is the key, and `owns_listed` has the collections of which only the configured elements are managed.
    for address in resource.import.iter_mut().chain(&mut resource.owns_listed) {
        *address = renames.apply(address);
    }
    // These maps have the defaults from the provider block, the versions of write-only values, and the nested blocks.
    rename_keys(&mut resource.from_provider, renames);
    rename_keys(&mut resource.versions, renames);
    rename_keys(&mut resource.state.blocks, renames);
}

fn rename_keys<T>(by_address: &mut BTreeMap<String, T>, renames: &Renames) {
    let entries = std::mem::take(by_address).into_iter();
    *by_address = entries
        .map(|(address, value)| (renames.apply(&address), value))
        .into_map();
}

/// Removes the references to attributes that the resource lacks.
pub fn drop_dangling(resource: &mut Resource) {
    let exists = |address: &String| resource.attributes.find(address).is_some();
    for (_, call) in role::calls_mut(&mut resource.operations) {
        // `always` lists the attributes that a partial body has although they are unchanged.
        call.always.retain(exists);
    }
    resource.waiting.waits.retain(|wait| match &wait.sign {
        // A JSON pointer names a property of the response, which needs no attribute.
        Sign::Attribute(address) => address.starts_with('/') || exists(address),
        _ => true,
    });
}
