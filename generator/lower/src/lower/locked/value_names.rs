//! Decides whether users write the document's names for the numbers of an enum. It runs on finished types, before they
//! are merged with the lock, so that no other decision depends on it.
//!
//! | The lock has | Users write |
//! | --- | --- |
//! | No such attribute | The document's names |
//! | Numbers | Numbers. `--update` offers the names |
//! | Names from an earlier document | Those names, and the document's for the values that it has added |
//!
//! A key keeps its numbers, since they are in URLs and import IDs. So does an attribute whose type or conversion the
//! mapping states.

use super::{Lock, stated_values, without_prefix};
use crate::lower::overrides::value_names::{allowed, documented, has_numbers, rename};
use crate::mapping::keys::{AttributeKey, BlockKey, SettingsKey};
use crate::model::data::MappedEntry;
use crate::model::{
    Attribute, AttributeMap, Attributes, Change, DataSource, Fact, Lookup, NameTable, Operation,
    Provider, Reason, Resource, Validator,
};
use std::collections::{BTreeMap, BTreeSet};

/// Names the values in a resource. `locked` has its attributes in the lock.
pub fn in_resource(resource: &mut Resource, locked: Option<&AttributeMap>) {
    let calls = resource.operations.steps().into_iter().flatten();
    let mut keys: BTreeSet<_> = calls.flat_map(keys_of).collect();
    keys.extend(resource.import.iter().cloned());
    if in_object(&mut resource.attributes, locked, &keys, "") {
        stated_values::in_resource(resource);
    }
}

/// The attributes that the lock has for the resource `name`, if they can matter for the `inferred` ones.
pub fn of_locked_resource<'a>(
    lock: &Lock<'a>,
    name: &str,
    inferred: &AttributeMap,
) -> Option<&'a AttributeMap> {
    let matters = |locked: &Resource| has_names(inferred) || has_names(&locked.attributes);
    let locked = locked_type(lock, name, |model| &model.resources, matters)?;
    Some(&*locked.attributes)
}

/// Names the values in the data sources, actions and ephemeral resources.
pub fn in_other_types(lock: &Lock<'_>, provider: &mut Provider) {
    let any_has_names =
        |source: &DataSource| has_names(&source.attributes) || has_names(&source.arguments);
    for (type_name, source) in &mut provider.data_sources {
        let name = without_prefix(&provider.name, type_name);
        let is_concerned = any_has_names(source);
        let matters = |locked: &DataSource| is_concerned || any_has_names(locked);
        match locked_type(lock, name, |model| &model.data_sources, matters) {
            Some(locked) => {
                in_data_source(source, Some(&locked.attributes), Some(&locked.arguments))
            }
            None if lock.is_updated(name) => in_data_source(source, None, None),
            // A new data source has the values of its resource, so that users can pass them on.
            None if is_concerned => {
                let resource = resource_of(type_name, source, &provider.resources);
                let attributes = resource.map(|resource| &*resource.attributes);
                in_data_source(source, attributes, attributes);
            }
            None => {}
        }
    }
    for (type_name, action) in &mut provider.actions {
        let name = without_prefix(&provider.name, type_name);
        let locked = locked_type(
            lock,
            name,
            |model| &model.actions,
            |locked| has_names(&action.arguments) || has_names(&locked.arguments),
        );
        let locked = locked.map(|locked| &*locked.arguments);
        in_object(&mut action.arguments, locked, &keys_of(&action.call), "");
    }
    for (type_name, ephemeral) in &mut provider.ephemeral {
        let name = without_prefix(&provider.name, type_name);
        let locked = locked_type(
            lock,
            name,
            |model| &model.ephemeral,
            |locked| has_names(&ephemeral.attributes) || has_names(&locked.attributes),
        );
        let locked = locked.map(|locked| &*locked.attributes);
        in_object(
            &mut ephemeral.attributes,
            locked,
            &keys_of(&ephemeral.open),
            "",
        );
    }
}

/// Records the document's names in `lock.inferred`, so that `--update` offers those that the lock has held back.
pub fn offer(lock: &Lock<'_>, provider: &Provider) {
    if !lock.keeps_any() {
        return;
    }
    let short = |type_name: &str| without_prefix(&provider.name, type_name).to_owned();
    let mut offered = lock.inferred.borrow_mut();
    for (type_name, kept) in &provider.resources {
        if has_other_names(&kept.attributes) {
            let entry = offered.resources.entry(short(type_name));
            in_resource(entry.or_insert_with(|| kept.clone()), None);
        }
    }
    for (type_name, kept) in &provider.data_sources {
        if has_other_names(&kept.attributes) || has_other_names(&kept.arguments) {
            let entry = offered.data_sources.entry(short(type_name));
            if let Some(source) = entry.or_insert_with(|| Some(kept.clone())) {
                in_data_source(source, None, None);
            }
        }
    }
    for (type_name, kept) in &provider.actions {
        if has_other_names(&kept.arguments) {
            let entry = offered.actions.entry(short(type_name));
            let action = entry.or_insert_with(|| kept.clone());
            in_object(&mut action.arguments, None, &keys_of(&kept.call), "");
        }
    }
    for (type_name, kept) in &provider.ephemeral {
        if has_other_names(&kept.attributes) {
            let entry = offered.ephemeral.entry(short(type_name));
            let ephemeral = entry.or_insert_with(|| kept.clone());
            in_object(&mut ephemeral.attributes, None, &keys_of(&kept.open), "");
        }
    }
}

/// The type `name` with all its reasons. Reading those takes time, so it is `None` unless the type `matters`.
fn locked_type<'a, T>(
    lock: &Lock<'a>,
    name: &str,
    types: fn(&Provider) -> &BTreeMap<String, T>,
    matters: impl FnOnce(&T) -> bool,
) -> Option<&'a T> {
    let previous = lock.previous?;
    let type_name = format!("{}_{name}", previous.model.name);
    if lock.is_updated(name) || !matters(types(previous.model).get(&type_name)?) {
        return None;
    }
    types(previous.whole()).get(&type_name)
}

fn resource_of<'a>(
    type_name: &str,
    source: &DataSource,
    resources: &'a BTreeMap<String, Resource>,
) -> Option<&'a Resource> {
    let is_listed = |resource: &&Resource| {
        let operations = &resource.operations;
        operations.list.as_ref().unwrap_or(&operations.create).path == source.read.path
    };
    resources
        .get(type_name)
        .or_else(|| resources.values().find(is_listed))
}

fn keys_of(call: &Operation) -> BTreeSet<String> {
    call.path_parameters.values().cloned().collect()
}

/// A filter has the names of the attribute by which it filters.
fn in_data_source(
    source: &mut DataSource,
    locked_attributes: Option<&AttributeMap>,
    locked_arguments: Option<&AttributeMap>,
) {
    let keys = keys_of(&source.read);
    in_object(&mut source.attributes, locked_attributes, &keys, "");
    for (name, argument) in &mut source.arguments {
        if !is_open(argument) || keys.contains(name) {
            continue;
        }
        let locked = locked_arguments.and_then(|all| counterpart(all, name, argument));
        let filtered = source.attributes.get(name);
        let of_filtered = filtered.and_then(Attribute::value_names);
        match of_filtered.filter(NameTable::has_only_numbers) {
            // The lock yields to the mapping's key.
            Some(names) if filtered.is_some_and(is_stated) => {
                rename(argument, &names);
                let key = MappedEntry(vec![AttributeKey::As.name()]);
                argument.reasons.push(Reason::of(key));
            }
            // The argument and the result are one attribute of the schema.
            None if source.lookup == Lookup::One && filtered.is_some() => {}
            names => {
                let names = names.or_else(|| documented(argument));
                adopt(argument, names, locked);
            }
        }
    }
    for (_, argument) in &mut source.arguments {
        stated_values::in_attribute(argument);
    }
}

/// Returns whether the object has any names. One that has none is not touched, since that would copy a shared object.
fn in_object(
    attributes: &mut Attributes,
    locked: Option<&AttributeMap>,
    keys: &BTreeSet<String>,
    prefix: &str,
) -> bool {
    if !has_names(attributes) && !locked.is_some_and(has_names) {
        return false;
    }
    for (name, attribute) in &mut **attributes {
        let address = format!("{prefix}{name}");
        let locked = locked.and_then(|all| counterpart(all, name, attribute));
        if let Some(members) = attribute.kind.object_mut() {
            let locked = locked.and_then(|locked| locked.kind.object());
            in_object(
                members,
                locked.map(|all| &**all),
                keys,
                &format!("{address}."),
            );
        } else if is_open(attribute) && !keys.contains(&address) {
            let names = documented(attribute);
            adopt(attribute, names, locked);
        }
        stated_values::in_attribute(attribute);
    }
    stated_values::in_relations(attributes);
    true
}

/// Whether the document or a table names the values of an attribute, at any depth.
fn has_names(attributes: &AttributeMap) -> bool {
    let has = |attribute: &Attribute| {
        attribute.is(Fact::DocumentedNames) || attribute.value_names().is_some()
    };
    let mut all = attributes.values();
    all.any(|attribute| has(attribute) || attribute.kind.contains(has))
}

/// Whether users write something else than the document's names, at any depth.
fn has_other_names(attributes: &AttributeMap) -> bool {
    let has = |attribute: &Attribute| {
        let names = documented(attribute);
        names.is_some() && is_open(attribute) && names != attribute.value_names()
    };
    let mut all = attributes.values();
    all.any(|attribute| has(attribute) || attribute.kind.contains(has))
}

/// Whether it may get other names: it has the API's numbers, and the mapping neither converts nor orders them.
fn is_open(attribute: &Attribute) -> bool {
    let is_ordered = |change: &Change| matches!(change, Change::Shrinks | Change::Grows);
    let is_compared = attribute.kind.is_scalar() && attribute.replaces_when.iter().any(is_ordered);
    let is_converted = attribute.has_expression() || attribute.encodings() != [None, None];
    let is_plain = !is_converted && !attribute.inline && !attribute.whole;
    attribute.is(Fact::NamedValues) || (has_numbers(attribute) && is_plain && !is_compared)
}

fn is_stated(attribute: &Attribute) -> bool {
    attribute.has_mapped(AttributeKey::As)
}

/// The locked attribute for the same property.
fn counterpart<'a>(
    locked: &'a AttributeMap,
    name: &str,
    attribute: &Attribute,
) -> Option<&'a Attribute> {
    let namesake = locked.get(name);
    if namesake.is_some_and(|namesake| namesake.wire == attribute.wire) {
        return namesake;
    }
    let path = attribute.request_path();
    let has_property =
        |other: &&Attribute| other.wire == attribute.wire || other.request_path() == path;
    locked.values().find(has_property).or(namesake)
}

/// Gives the attribute the `inferred` names, as far as the lock allows.
fn adopt(attribute: &mut Attribute, inferred: Option<NameTable>, locked: Option<&Attribute>) {
    let names = match locked {
        Some(locked) if locked.is(Fact::NamedValues) => released(attribute, inferred, locked),
        Some(locked) if has_numbers(locked) && !has_lost_type(attribute, locked) => None,
        _ => inferred,
    };
    let Some(names) = names else {
        return;
    };
    if attribute.value_names().as_ref() != Some(&names) {
        rename(attribute, &names);
    }
    // A filter or a set of `members` has no validator from the document.
    let is_unchecked = attribute.presence.is_argument() && allowed(attribute).is_none();
    if is_unchecked && !attribute.has_mapped(SettingsKey::Validate) {
        let all = names.rows().iter().map(|(name, _)| name.clone());
        attribute.validators.push(Validator::OneOf(all.collect()));
    }
    if !attribute.is(Fact::NamedValues) {
        let because = "users write names for its numbers";
        attribute.reasons.push(Fact::NamedValues.because(because));
    }
}

/// Whether the `type` that kept the numbers was removed from the mapping.
fn has_lost_type(attribute: &Attribute, locked: &Attribute) -> bool {
    locked.kind.is_scalar()
        && locked.has_mapped(SettingsKey::Type)
        && !attribute.has_mapped(SettingsKey::Type)
}

/// The locked names, and the `inferred` ones of the values that no configuration can have yet.
fn released(
    attribute: &Attribute,
    inferred: Option<NameTable>,
    locked: &Attribute,
) -> Option<NameTable> {
    let has_new_type = attribute.has_mapped(SettingsKey::Type)
        && (attribute.kind.is_scalar() || !locked.has_mapped(SettingsKey::Type));
    if inferred.is_none() && has_new_type {
        return None;
    }
    let mut names = locked.value_names()?;
    let written: BTreeSet<_> = allowed(locked).unwrap_or_default().iter().collect();
    for (name, value) in inferred.iter().flat_map(NameTable::rows) {
        if !written.contains(&value.to_string()) {
            names.insert(name, value.clone());
        }
    }
    Some(names)
}
