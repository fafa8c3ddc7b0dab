//! Finds the mapping keys that `ineffective_keys` need not try, because that takes a lowering for each.
//!
//! `name: {replace: true}` was used if the argument `name` has recorded `replace`.

use crate::lower::attribute::presence;
use crate::lower::decided;
use crate::lower::overrides::renaming;
use crate::mapping::{Mapping, ResourceMapping};
use crate::model::{self, Fact};
use crate::source::Pointer;

/// Keys that take effect on any argument that has recorded them.
const OF_ARGUMENTS: [&str; 9] = [
    "deprecated",
    "description",
    "from",
    "read",
    "rename",
    "replace",
    "sensitive",
    "to",
    "validate",
];

/// The same for an optional argument.
const OF_OPTIONAL_ARGUMENTS: [&str; 2] = ["clear", "default"];

/// Whether the command is about the entry, which `pet`, `acme_pet.name` and `data.pet` all name.
pub fn is_subject(mapping: &Mapping, name: &str) -> bool {
    let names = |subject: &String| subject.split('.').any(|part| part.ends_with(name));
    mapping
        .subjects
        .as_ref()
        .is_none_or(|all| all.iter().any(names))
}

/// Whether the finished resource shows that the key at `pointer` of its entry was used.
pub fn was_used(pointer: &Pointer, entry: &ResourceMapping, resource: &model::Resource) -> bool {
    let steps = Vec::from_iter(pointer.segments());
    match &steps[..] {
        [key] if key == "refresh" => Fact::RefreshesFromList.is_among(&resource.reasons),
        [group, address, key] if group == "attributes" => {
            let attribute = resource
                .attributes
                .find(&renaming::followed(address, entry));
            let argument =
                attribute.filter(|one| one.presence.is_argument() && decided::has_key(one, key));
            argument.is_some_and(|one| match presence::is_optional(one.presence) {
                true if OF_OPTIONAL_ARGUMENTS.contains(&key.as_str()) => true,
                _ => OF_ARGUMENTS.contains(&key.as_str()),
            })
        }
        _ => false,
    }
}
