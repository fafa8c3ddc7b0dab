//! Checks that the key of a merged resource still identifies its object.
//!
//! | Misfit | Example |
//! | --- | --- |
//! | The provider cannot learn a computed part | The create's response has lost `id` |
//! | No request uses a part that users must set | `/orgs/{org}/teams` has become `/teams` |
//! | The read needs more than the key, so no import works | It requires the new argument `region` |
//! | A list's elements lack what they are matched by | They have lost `name` |
//!
//! The key is the list of attributes in the import ID, `Resource::import`. Each of them is a *part*.

use crate::fit::{Check, Fault, is_described};
use crate::lower::locked::place::Place;
use crate::lower::locked::role;
use crate::model::{Operation, Presence, Resource, Sent};

/// `root` is the resource's object in the document.
pub fn check(check: &mut Check<'_>, resource: &Resource, root: &Place<'_>) {
    for part in &resource.import {
        if cannot_be_learnt(part, resource, root) {
            check.add(Fault::Key, part, "");
        }
    }
    for part in &resource.import {
        if is_unused_parameter(part, resource) {
            check.add(Fault::Key, part, part);
        }
    }
    let Some(read) = &resource.operations.read else {
        return;
    };
    // An import knows only the key, so the read must not need a new required argument beside it.
    for input in read.inputs() {
        let is_new = check.former.find(input).is_none();
        let is_in_key = resource.import.iter().any(|part| part == input);
        let attribute = resource.attributes.find(input);
        if is_new
            && !is_in_key
            && attribute.is_some_and(|attribute| attribute.presence == Presence::Required)
        {
            check.add(Fault::Key, input, input);
        }
    }
    // A read that is a list selects its element by comparing each of these properties with an attribute.
    for (property, address) in &read.among {
        if is_described(&root.read) && !root.read.at(root.api, property).exists() {
            check.add(Fault::Key, address, property);
        }
    }
}

/// Whether the server assigns this part, and the create's response no longer has it.
fn cannot_be_learnt(part: &str, resource: &Resource, root: &Place<'_>) -> bool {
    // A header such as `Location` (`told`) or a search (`find`) may give the key instead of the response's body.
    let has_other_source = resource.operations.create.told.is_some() || resource.find.is_some();
    if has_other_source || !is_described(&root.created) {
        return false;
    }
    let Some((attribute, place)) = root.find(&resource.attributes, part) else {
        return false;
    };
    attribute.presence == Presence::Computed && attribute.is_readable() && !place.created.exists()
}

/// Whether users must set this part, although no body, parameter or list match uses it.
fn is_unused_parameter(part: &str, resource: &Resource) -> bool {
    let Some(attribute) = resource.attributes.find(part) else {
        return false;
    };
    let uses_part = |call: &Operation| {
        call.inputs().any(|input| input == part)
            || call.among.values().any(|address| address == part)
    };
    attribute.sent == Sent::Never
        && attribute.presence == Presence::Required
        && !role::calls(&resource.operations).any(|(_, call)| uses_part(call))
}
