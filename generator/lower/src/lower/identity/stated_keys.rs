//! Adds to a resource's identity the keys that the mapping sends outside the object's path: the attributes in the
//! read's query, headers and body, in its `where`, and under `id`.
//!
//! ```text
//! read: {call: GET /records, query: {zone: "{zone}", id: "{id}"}}      the import ID is `zone/id`
//! ```

use super::{Identity, mapped_id};
use crate::infer::{self, json_pointer};
use crate::lower::attribute::address;
use crate::lower::context::Subject;
use crate::lower::decided::{self, Aspect};
use crate::lower::operation::crud::Crud;
use crate::lower::overrides::renaming;
use crate::lower::reference::response_property::{self, Found};
use crate::mapping::{Id, ResourceMapping};
use crate::model::{Attribute, AttributeMap, Fact, PlanRule, Presence, Resource, Sent, Told};
use crate::source::property_path;
use tfsdk_conventions::collections::OrderBy;
use tfsdk_conventions::placeholder;

/// Returns a copy of the mapping entry in which each path under `id` is resolved to an attribute, or else to a location
/// in the create response.
pub fn with_resolved_id(
    subject: Subject<'_>,
    crud: &Crud<'_>,
    envelopes: [&str; 2],
    attributes: &AttributeMap,
) -> Option<ResourceMapping> {
    let entry = subject.entry?;
    let Id::Attributes(names) = &entry.identity.id.as_ref()?.value else {
        return None;
    };
    let is_parameter = |name: &str| {
        infer::parameters(&crud.reading.named.path)
            .iter()
            .any(|one| crate::naming::attribute(one).is_ok_and(|one| one.ends_with(name)))
    };
    let is_known = |name: &String| {
        attributes
            .find(renaming::original(entry, attributes, name))
            .is_some()
            || is_parameter(name)
    };
    let attribute = |path: &String| {
        let pointer = property_path::pointer(path);
        let inner = envelopes
            .iter()
            .filter_map(|outer| pointer.strip_prefix(&json_pointer::normalize(outer)));
        let mut paths = [pointer.as_str()]
            .into_iter()
            .chain(inner.filter(|rest| rest.starts_with('/')));
        if is_known(path) {
            Some(path.clone())
        } else {
            paths.find_map(|path| address::resolve(attributes, path))
        }
    };
    let in_response = || {
        let [path] = &names[..] else { return None };
        let pointer = property_path::pointer(path);
        let found = crud
            .create
            .success()
            .map(|schema| response_property::find(subject.context.api, schema, &pointer));
        (found != Some(Found::Missing)).then_some(Id::Told(Told::Answer(pointer)))
    };
    let resolved = names
        .iter()
        .map(attribute)
        .collect::<Option<_>>()
        .map(Id::Attributes)
        .or_else(in_response)?;
    let mut entry = entry.clone();
    entry.identity.id.as_mut()?.value = resolved;
    Some(entry)
}

/// Whether the item's path has a parameter for the object itself, beyond its parents.
pub fn is_in_path(crud: &Crud<'_>) -> bool {
    let (create, item) = (&crud.create.path, &crud.reading.named.path);
    infer::parameters(item).len() > infer::shared_parameters(create, item)
        || infer::without_format(item)
            .trim_end_matches('/')
            .ends_with('}')
}

/// Adds the keys to `identity`, the object's own key last, and makes a change of their attributes force replacement.
pub fn add(
    subject: Subject<'_>,
    crud: &Crud<'_>,
    identity: &mut Identity,
    attributes: &mut AttributeMap,
) {
    let Some(entry) = subject.entry else { return };
    let is_in_path = is_in_path(crud);
    let mut keys = Vec::new();
    if let Some(read) = &entry.read {
        keys.extend(read.placeholders());
        keys.extend(
            read.same
                .values()
                .map(String::as_str)
                .filter(|_| !is_in_path),
        );
        if keys.is_empty() && !is_in_path {
            keys.extend(placeholder::in_pointer(
                read.unwrap.as_deref().unwrap_or_default(),
            ));
        }
    }
    if let Some(Id::Attributes(names)) = entry.identity.id.as_ref().map(|id| &id.value)
        && are_keys(subject, crud)
    {
        keys.retain(|key| !names.iter().any(|name| name == key));
        keys.extend(names.iter().map(String::as_str));
    }
    // Only the last key can be assigned by the server.
    keys.order_by_key(|key| {
        attributes
            .find(key)
            .is_some_and(|one| one.presence == Presence::Computed)
    });
    let last = keys.last().copied().filter(|_| !is_in_path);
    for key in keys {
        let address = renaming::original(entry, attributes, key).to_owned();
        let is_new = !identity.bound.values().any(|bound| *bound == address);
        let found =
            address::find_mut(attributes, &address).filter(|one| is_new && one.kind.is_scalar());
        let Some(attribute) =
            found.filter(|one| Some(key) == last || one.presence != Presence::Computed)
        else {
            continue;
        };
        identify(attribute, Some(key) == last);
        let at = identity
            .parameters
            .len()
            .saturating_sub(usize::from(is_in_path));
        identity.parameters.insert(at, address.clone());
        identity.bound.insert(address.clone(), address);
    }
}

/// Marks the attribute as a key. A parent's key (not `is_own`) without a default also becomes required.
fn identify(attribute: &mut Attribute, is_own: bool) {
    attribute.keep_when_removed();
    if !is_own && attribute.default.is_none() && attribute.presence != Presence::Constant {
        (attribute.presence, attribute.plan) = (Presence::Required, PlanRule::AsConfigured);
    }
    mapped_id::identify(attribute);
    attribute.handling.identifies = true;
    attribute
        .reasons
        .push(Fact::Key.because("the mapping addresses the object by it"));
}

/// Makes a key of each argument by which the read selects one member among others, although [`add`] has passed over it:
/// it is `extra` and did not exist yet, or the path seemed to address the object alone.
pub fn add_member_names(crud: &Crud<'_>, resource: &mut Resource) {
    let operations = &resource.operations;
    let Some(read) = operations
        .read
        .as_ref()
        .filter(|read| read.among.is_empty())
    else {
        return;
    };
    let template = operations.create.template().unwrap_or_default();
    let has_own_path = is_in_path(crud) && read.path != operations.create.path;
    if has_own_path {
        return;
    }
    for name in placeholder::in_pointer(&read.unwraps) {
        let is_created_as_member = template.contains(&format!("\"{{{name}}}\":"))
            || placeholder::in_pointer(&operations.create.wraps).any(|step| step == name);
        if !resource.import.iter().any(|key| key == name)
            && let Some(attribute) = address::find_mut(&mut resource.attributes, name)
            && attribute.presence != Presence::Computed
        {
            let is_extra = attribute.sent == Sent::Never && !attribute.is_readable();
            let is_renamed_in_place =
                !attribute.replaces && decided::on_attribute(attribute, Aspect::Replacement);
            if (is_created_as_member || is_extra) && !is_renamed_in_place {
                identify(attribute, false);
                resource.import.push(name.to_owned());
            }
        }
    }
}

/// Replaces a placeholder in an `unwrap` path with `*` (the only member), unless it is a known key. Otherwise a renamed
/// object would seem deleted.
pub fn settle_envelopes(resource: &mut Resource) {
    let (attributes, import) = (&resource.attributes, &resource.import);
    let operations = &mut resource.operations;
    let is_key = |name: &str, is_create: bool| {
        let Some(attribute) = attributes.find(name) else {
            return true;
        };
        let is_known = !is_create || attribute.presence == Presence::Required;
        is_known && import.iter().any(|key| key == name)
    };
    let read = operations
        .read
        .as_mut()
        .filter(|read| read.among.is_empty());
    let others = read
        .into_iter()
        .chain(&mut operations.update)
        .map(|call| (call, false));
    for (call, is_create) in others
        .chain([(&mut operations.create, true)])
        .filter(|(call, _)| call.unwraps.contains('{'))
    {
        let steps = call
            .unwraps
            .split('/')
            .map(|step| match placeholder::address(step) {
                Some(name) if !is_key(name, is_create) => "*",
                _ => step,
            });
        call.unwraps = Vec::from_iter(steps).join("/");
    }
}

/// Whether the attributes under `id` are additional keys, instead of filling the last path parameters.
pub fn are_keys(subject: Subject<'_>, crud: &Crud<'_>) -> bool {
    let Some(Id::Attributes(names)) = subject
        .entry
        .and_then(|entry| entry.identity.id.as_ref())
        .map(|id| &id.value)
    else {
        return false;
    };
    let is_too_many = names.len() > infer::parameters(&crud.reading.named.path).len();
    let is_item = subject.proposal.form == infer::Form::Item;
    !is_in_path(crud) && (is_too_many || is_item)
}
