//! Decides whether a write could erase unmanaged properties. If so, reads the object, and records what to send back.
//!
//! ```text
//! GET /pets/1  {"name": "a", "owner": "ann"}    only `name` is an attribute
//! PUT /pets/1  {"name": "b", "owner": "ann"}                   `owner` is kept
//! ```
//!
//! A property is *unmanaged* if the resource has no argument for it.
//! A partial body needs this too if it replaces a nested object.

use super::further::needs_further_reads;
use super::reads::{self, Awaited};
use super::{read_first, repeat, unchanged};
use crate::declaration::{Attribute, Body, Part, Resource, Sent};
use crate::failure::Failure;
use crate::resource::concurrency::shared_object;
use crate::resource::members::{self, in_parent};
use crate::resource::write::{self, Write};
use crate::resource::{RestResource, switches};
use crate::value::{at, pointer, untyped};
use crate::wire::request::kept::{self, Kept, Reason};
use crate::wire::request::{Phase, View, carries, is_json_patch, kind};
use tfsdk::Value;
use tfsdk::value::json::Json;

/// Reads the object if `write` could erase unmanaged properties and can send them back, and records them in the
/// exchange's `PreRead`. Returns the object, or `None` if no read was needed or the object is gone.
pub(crate) async fn read_before_write(write: Write<'_>) -> Result<Option<Value>, Failure> {
    let exchange = write.exchange;
    // These two hold for any read before this write, also for one that another module sends.
    if resets_omitted(write) {
        exchange.pre_read().mark_blanks_omitted();
    }
    if needs_further_reads(write) {
        // The *parts* are the results of the further reads, such as `GET /pets/1/owner`.
        exchange.pre_read().require_parts();
    }
    if !may_erase_unmanaged(write) || !can_send_back(write) || is_read_by_each_attempt(write) {
        return Ok(None);
    }
    let Some(read) = Box::pin(reads::read_fresh(write, Awaited::Members)).await? else {
        return Ok(None);
    };
    read_first::note_changes_of_others(write, &read.value);
    keep_unmanaged(write, &read.captured.json);
    Ok(Some(read.value))
}

/// A body that replaces the whole object may erase any property. A partial one may erase only what is inside the values
/// that it replaces.
pub(super) fn may_erase_unmanaged(write: Write<'_>) -> bool {
    let (declaration, operation) = (write.resource.declaration, write.operation);
    if has_full_body(write) || resets_omitted(write) {
        let phase = write.decision.content().phase;
        return declaration
            .attributes
            .iter()
            .any(|attribute| carries(operation, attribute, phase));
    }
    // An expression that is given the unchanged arguments too may put any of them into the body.
    let expression_may_send_all = write
        .exchange
        .transforms
        .is_some_and(|transforms| transforms.sees_unchanged(operation));
    let replaced = if expression_may_send_all {
        write::in_body(declaration, operation).collect()
    } else {
        write.decision.replaced_by(operation)
    };
    replaced
        .into_iter()
        .any(|attribute| may_contain_unmanaged(write, attribute))
}

/// Whether the JSON that a body replaces with `attribute` may hold more than Terraform's value.
pub(super) fn may_contain_unmanaged(write: Write<'_>, attribute: &Attribute) -> bool {
    let has_nested_objects = !attribute.kind.members().is_empty();
    // A body with `/spec/size` may replace all of `spec`.
    let is_in_object = pointer::in_request(attribute).rfind('/') > Some(0);
    let may_replace_object =
        View::of(write.operation) != View::Merge && !is_json_patch(write.operation);
    let has_hidden_entries = may_replace_object && write.resource.memory().has_digest_in(attribute);
    if has_nested_objects
        || has_hidden_entries
        || is_in_object && may_replace_object
        || shares_property_with_computed(write.resource.declaration, attribute)
    {
        return true;
    }
    if !kept::is_subset(attribute) {
        return false;
    }
    // With `equal: subset`, Terraform manages only a part of this JSON document. A merge patch spares the rest, except
    // in arrays, which it replaces.
    if View::of(write.operation) != View::Merge {
        return true;
    }
    let planned = at(write.decision.content().plan, attribute.name);
    let planned_text = untyped::json(planned).unwrap_or_default().to_string();
    planned_text.contains('[')
}

/// Whether `attribute` shares its top-level property with a computed one that updates must send back. A body with
/// `/spec/size` replaces all of `spec`, and so also a `/spec/created_by`.
fn shares_property_with_computed(declaration: &'static Resource, attribute: &Attribute) -> bool {
    let property = |attribute: &Attribute| {
        let place = pointer::in_request(attribute);
        place.split('/').nth(1).map(str::to_owned)
    };
    let mut attributes = declaration.attributes.iter();
    attributes.any(|other| other.is_sent_back() && property(other) == property(attribute))
}

/// Whether an earlier update has shown that the server resets what this request omits.
pub(super) fn resets_omitted(write: Write<'_>) -> bool {
    write.resource.memory().blanks_omitted() && write.is_main()
}

pub(super) fn has_full_body(write: Write<'_>) -> bool {
    kind(write.operation) == Body::Full
}

/// Whether the body has room for properties that are no arguments. An echo has them anyway.
pub(crate) fn can_send_back(write: Write<'_>) -> bool {
    kind(write.operation) != Body::Echo && write.operation.content.is_none()
}

/// The write of an element, and that of a shared collection (`own: listed`), read the object themselves.
fn is_read_by_each_attempt(write: Write<'_>) -> bool {
    let declaration = write.resource.declaration;
    declaration.binding.element.is_some() || unchanged::sends_shared_collection(write)
}

/// Records which properties of the object `json` requests send back.
pub(crate) fn keep_unmanaged(write: Write<'_>, json: &Json) {
    let (resource, exchange, decision) = (write.resource, write.exchange, write.decision);
    let json = &shared_object::without_secrets_of_elements(write, json.clone());
    let (declaration, content) = (resource.declaration, decision.content());
    let attributes = declaration.attributes;
    let was_imported = resource.private.get().was_imported();
    let mut pre_read = exchange.pre_read();
    // This forgets the properties kept from an earlier read, except those that the server has demanded.
    pre_read.renew();
    for property in kept::of(attributes, content, &without_read_only(resource, json)) {
        if property.is_doubtful && !property.is_masked() {
            pre_read.doubtful.push(property.clone());
        }
        // A property that an earlier attempt has withheld stays withheld.
        if !pre_read.is_withheld(&property) && property.can_be_sent(attributes, content) {
            pre_read.keep([property]);
        }
    }
    // A read has a file's name or URL, which must not become its content.
    let files = write
        .operation
        .parts
        .iter()
        .filter(|(_, part)| matches!(part, Part::File(_)));
    pre_read.forget(&Vec::from_iter(files.map(|(name, _)| pointer::of(name))));
    // Terraform's own create has omitted such an argument, so there its null is what an omission gives.
    if content.phase == Phase::Update && was_imported && View::of(write.operation) == View::Whole {
        let mut nulls = kept::nulls(attributes, content, json);
        nulls.retain(|property| !pre_read.is_withheld(property));
        pre_read.keep(nulls);
    }
    if content.phase == Phase::Update {
        // A set under `members` that only the create takes is no argument of the update, but a body without it may
        // empty it. So it goes back as it was read, and its own requests change it afterwards.
        let sets = attributes.iter().filter(|attribute| {
            attribute.sent == Sent::OnCreate
                && members::has_members(declaration, attribute)
                && !members::is_object_list(declaration, attribute)
        });
        pre_read.keep(sets.filter_map(|set| Kept::as_read(set, json)));
        // A value that only switches change, such as `status`, also goes back as it was read.
        pre_read.keep(switches::switched_to_send_back(resource, json));
    }
    // If the update's body takes a list of objects under `members`, they go back with their ids and all other
    // properties.
    for list in in_parent::lists_in_update(declaration) {
        if repeat::is_kept_if_omitted(resource, list.attribute.name) {
            continue;
        }
        let place = pointer::in_request(list.attribute);
        let elements = in_parent::list_to_send_back(resource, decision, &list, json);
        pre_read.keep(elements.map(|elements| Kept::new(place, elements, Reason::Elements)));
    }
}

/// `json` without the properties that no request can set.
pub(crate) fn without_read_only(resource: &RestResource, json: &Json) -> Json {
    let mut writable = json.clone();
    for place in resource.declaration.binding.read_only {
        pointer::remove_each(&mut writable, place);
    }
    writable
}
