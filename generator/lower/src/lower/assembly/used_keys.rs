//! Finds the mapping keys that `ineffective_keys` need not try, because that takes a lowering for each.
//!
//! `name: {replace: true}` was used if the argument `name` has recorded `replace`.

use crate::lower::attribute::presence;
use crate::lower::decided;
use crate::lower::overrides::renaming;
use crate::mapping::keys::{AttributeKey, BlockKey, CallKey, ResourceKey, SettingsKey};
use crate::mapping::{Mapping, ResourceMapping};
use crate::model::{self, Attribute};
use crate::source::Pointer;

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
        [key] if key == ResourceKey::Refresh.name() => resource.refreshes_from_list,
        // `cascades` checks these lines when all types are lowered.
        [key] if key == ResourceKey::OnDestroy.name() => {
            !entry.cascades.stated.is_empty() || !entry.cascades.declined.is_empty()
        }
        [group, address, key] if group == ResourceKey::Attributes.name() => {
            let attribute = resource
                .attributes
                .find(&renaming::followed(address, entry));
            attribute.is_some_and(|one| one.presence.is_argument() && is_used_by(one, key))
        }
        [step, key] if key == CallKey::Query.name() => has_query(step, entry, resource),
        _ => false,
    }
}

/// Whether the request of `step` has each query parameter that the entry gives it.
fn has_query(step: &str, entry: &ResourceMapping, resource: &model::Resource) -> bool {
    let operations = &resource.operations;
    let (stated, call) = match ResourceKey::named(step) {
        Some(ResourceKey::Create) => (&entry.create, Some(&operations.create)),
        Some(ResourceKey::Read) => (&entry.read, operations.read.as_ref()),
        Some(ResourceKey::Update) => (&entry.update, operations.update.as_ref()),
        Some(ResourceKey::Delete) => (&entry.delete, operations.delete.as_ref()),
        _ => return false,
    };
    stated.as_ref().zip(call).is_some_and(|(stated, call)| {
        let mut names = stated.query.keys();
        !stated.query.is_empty() && names.all(|name| call.query.contains_key(name))
    })
}

/// Whether the argument has recorded the key, and that key always takes effect on such an argument.
fn is_used_by(argument: &Attribute, name: &str) -> bool {
    use AttributeKey as Own;
    use SettingsKey as Setting;
    match (Own::named(name), Setting::named(name)) {
        (Some(key @ (Own::From | Own::Rename | Own::To)), _) => decided::has_key(argument, key),
        (
            _,
            Some(
                key @ (Setting::Deprecated
                | Setting::Description
                | Setting::Read
                | Setting::Replace
                | Setting::Sensitive
                | Setting::Validate),
            ),
        ) => decided::has_key(argument, key),
        (_, Some(key @ (Setting::Clear | Setting::Default))) => {
            presence::is_optional(argument.presence) && decided::has_key(argument, key)
        }
        _ => false,
    }
}
