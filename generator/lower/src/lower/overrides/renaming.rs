//! Handles the mapping's `rename`: orders the entries, and updates the references to renamed attributes.

use super::Entries;
use crate::lower::attribute::address::is_within;
use crate::mapping::{AttributeMapping, ResourceMapping};
use crate::model::{Attribute, AttributeMap, Body, Operation, Resource};
use std::cell::Cell;
use tfsdk_conventions::collections::IntoMap;
use tfsdk_conventions::placeholder;

/// The order in which entries apply. Members precede their object, because their addresses have its old name, and
/// a rename follows the entry that frees the new name. An entry under a new name, which is all that a running provider
/// can suggest, follows the rename.
pub fn in_order(entries: &Entries) -> Vec<(&String, &AttributeMapping)> {
    let mut order: Vec<_> = entries.iter().rev().collect();
    for (address, entry) in entries {
        let Some(name) = &entry.rename else { continue };
        let outer = address.rfind('.').map_or("", |dot| &address[..=dot]);
        let target = format!("{outer}{name}");
        if target < *address
            && entries
                .get(&target)
                .is_some_and(|other| other.ignore || other.rename.is_some())
        {
            let [from, to] =
                [address, &target].map(|wanted| order.iter().position(|(one, _)| *one == wanted));
            if let Some((from, to)) = from.zip(to).filter(|(from, to)| from < to) {
                order[from..=to].rotate_left(1);
            }
        }
    }
    if entries.values().any(|entry| entry.rename.is_some()) {
        order.sort_by_cached_key(|(address, _)| has_new_name(address, entries));
    }
    order
}

/// Whether `address` is at or below the target of a `rename`, and no ignored or renamed attribute had that name before.
fn has_new_name(address: &str, entries: &Entries) -> bool {
    let gives_up =
        |name: &str| (entries.get(name)).is_some_and(|one| one.ignore || one.rename.is_some());
    entries.iter().any(|(old, entry)| {
        entry.rename.as_ref().is_some_and(|name| {
            let new = format!("{}{name}", old.rfind('.').map_or("", |dot| &old[..=dot]));
            is_within(address, &new) && !gives_up(&new)
        })
    })
}

/// The top-level attribute `name` after its `rename`, if any.
pub fn renamed<'a>(resource_entry: Option<&'a ResourceMapping>, name: &'a str) -> &'a str {
    resource_entry
        .and_then(|resource_entry| resource_entry.attributes.get(name)?.rename.as_deref())
        .unwrap_or(name)
}

/// Updates the attribute names in the resource's requests and import ID.
pub fn follow(resource: &mut Resource, resource_entry: &ResourceMapping) {
    let operations = &mut resource.operations;
    let renamed = |name: &mut String| *name = followed(name, resource_entry);
    resource.import.iter_mut().for_each(renamed);
    let optional = [
        operations.read.as_mut(),
        operations.update.as_mut(),
        operations.delete.as_mut(),
        resource.find.as_mut(),
    ];
    for operation in [&mut operations.create]
        .into_iter()
        .chain(optional.into_iter().flatten())
        .chain(operations.then.iter_mut().map(|then| &mut then.call))
    {
        follow_call(operation, resource_entry);
    }
    let renamed = |name: &str| followed(name, resource_entry);
    for then in &mut resource.operations.then {
        then.rename_in_role(&renamed);
    }
    let has_step = |one: &Attribute| {
        placeholder::in_pointer(&one.wire)
            .chain(placeholder::in_pointer(&one.sent_at))
            .next()
            .is_some()
    };
    // A change would copy attributes that are shared.
    if resource.attributes.values().any(has_step) {
        for attribute in resource.attributes.values_mut().filter(|one| has_step(one)) {
            attribute.wire = with_placeholders(&attribute.wire, "/", &renamed);
            attribute.sent_at = with_placeholders(&attribute.sent_at, "/", &renamed);
        }
    }
}

/// A copy of the entry whose bodies and `where` have the names before `rename`; `None` if they have no other.
pub fn with_former_names(resource_entry: &ResourceMapping) -> Option<ResourceMapping> {
    let renames = resource_entry.attributes.iter();
    let renames = renames.filter(|(_, entry)| entry.rename.is_some());
    let renames = renames.map(|(old, _)| (followed(old, resource_entry), old));
    let renames =
        Vec::from_iter(renames.filter(|(new, _)| has_new_name(new, &resource_entry.attributes)));
    renames.first()?;
    let has_changed = Cell::new(false);
    let former = |name: &str| {
        let found = renames.iter().filter(|(new, _)| is_within(name, new));
        let found = found.max_by_key(|(new, _)| new.len());
        has_changed.set(has_changed.get() || found.is_some());
        found.map_or(name.to_owned(), |(new, old)| {
            format!("{old}{}", &name[new.len()..])
        })
    };
    let mut respelled = resource_entry.clone();
    for call in respelled.calls_mut() {
        call.same.values_mut().for_each(|name| *name = former(name));
        match &mut call.body {
            Some(Body::Only(names)) => names.iter_mut().for_each(|name| *name = former(name)),
            Some(Body::Fixed(text)) => *text = with_placeholders(text, "\"", &former),
            _ => {}
        }
    }
    has_changed.get().then_some(respelled)
}

/// `text` with `renamed` applied to each placeholder between two `separator`s.
fn with_placeholders(text: &str, separator: &str, renamed: &dyn Fn(&str) -> String) -> String {
    let parts = text
        .split(separator)
        .map(|part| match placeholder::address(part) {
            Some(name) => format!("{{{}}}", renamed(name)),
            None => part.to_owned(),
        });
    Vec::from_iter(parts).join(separator)
}

/// Updates the attribute names in one request.
pub fn follow_call(operation: &mut Operation, resource_entry: &ResourceMapping) {
    let renamed = |name: &str| followed(name, resource_entry);
    operation.rename_attributes(&renamed);
    let among = std::mem::take(&mut operation.among).into_iter();
    operation.among = among
        .map(|(path, name)| (with_placeholders(&path, "/", &renamed), name))
        .into_map();
}

/// The address before `rename` of the attribute `name`, which may be its old or its new address.
pub fn original<'a>(
    resource_entry: &'a ResourceMapping,
    attributes: &AttributeMap,
    name: &'a str,
) -> &'a str {
    let renamed = resource_entry
        .attributes
        .keys()
        .find(|old| attributes.find(name).is_none() && followed(old, resource_entry) == name);
    renamed.map_or(name, String::as_str)
}

/// Gives the arguments under `volatile.with` their new names, so that a line may have either.
pub fn follow_in_changes_with(entries: &mut super::Entries, resource_entry: &ResourceMapping) {
    for entry in entries.values_mut() {
        for argument in &mut entry.changes_with {
            *argument = followed(argument, resource_entry);
        }
    }
}

/// The address `name` after all renames, including those of enclosing objects.
pub fn followed(name: &str, resource_entry: &ResourceMapping) -> String {
    let (mut old, mut new) = (String::new(), String::new());
    for step in name.split('.') {
        if !old.is_empty() {
            old.push('.');
            new.push('.');
        }
        old.push_str(step);
        let entry = resource_entry.attributes.get(&old);
        new.push_str(entry.and_then(|one| one.rename.as_deref()).unwrap_or(step));
    }
    new
}
