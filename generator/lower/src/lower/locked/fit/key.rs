//! Checks that the key of a merged resource still identifies its object.
//!
//! | Misfit | Example |
//! | --- | --- |
//! | The provider cannot learn a computed part | The create's response has lost `id` |
//! | No request uses a part that users must set | `/orgs/{org}/teams` has become `/teams` |
//! | The read needs more than the key, so no import works | It requires the new argument `region` |
//! | A list's elements lack what they are matched by | They have lost `name` |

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
    for (property, address) in &read.among {
        if is_described(&root.read) && !root.read.at(root.api, property).exists() {
            check.add(Fault::Key, address, property);
        }
    }
}

fn cannot_be_learnt(part: &str, resource: &Resource, root: &Place<'_>) -> bool {
    // A header or a search may give the key instead of the create's response.
    let has_other_source = resource.operations.create.told.is_some() || resource.find.is_some();
    if has_other_source || !is_described(&root.created) {
        return false;
    }
    let Some((attribute, place)) = root.find(&resource.attributes, part) else {
        return false;
    };
    attribute.presence == Presence::Computed && attribute.is_readable() && !place.created.exists()
}

fn is_unused_parameter(part: &str, resource: &Resource) -> bool {
    let Some(attribute) = resource.attributes.find(part) else {
        return false;
    };
    let uses_it = |call: &Operation| {
        call.inputs().any(|input| input == part)
            || call.among.values().any(|address| address == part)
    };
    attribute.sent == Sent::Never
        && attribute.presence == Presence::Required
        && !role::calls(&resource.operations).any(|(_, call)| uses_it(call))
}
