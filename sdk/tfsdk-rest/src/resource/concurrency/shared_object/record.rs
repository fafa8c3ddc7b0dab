//! Turns an accepted request for a shared object into [`Edit`]s of its JSON. Later writes of this run apply them to a
//! read that lags. An edit is as narrow as Terraform's part of the object, so that it leaves the elements of others
//! alone.
//!
//! | Request | Edit |
//! | --- | --- |
//! | An update of `name` | `/name` goes from `"a"` to `"b"` |
//! | An update that adds `x` to the shared list `tags` | In `/tags`, the element `x` goes from null to `"x"` |
//! | `POST /groups/1/members/ann` | In `/members`, the element `ann` goes from null to `"ann"` |

use super::shared_name;
use crate::declaration::{Attribute, Kind, Resource};
use crate::exchange::Exchange;
use crate::resource::RestResource;
use crate::resource::members::Edit as MemberEdit;
use crate::resource::ownership::shared_collections;
use crate::resource::preserve::before::is_from_further_read;
use crate::resource::write::{self, Write};
use crate::value::{declared, decode_quietly, entries, identifying, pointer, untyped};
use crate::wire::edit::Edit;
use crate::wire::request::{Content, element_body};
use std::cell::LazyCell;
use std::collections::BTreeMap;
use std::sync::Arc;
use tfsdk::Value;
use tfsdk::value::json::Json;

/// A JSON value before and after a request.
#[derive(Clone, Copy)]
struct Change<'a> {
    before: &'a Json,
    after: &'a Json,
}

impl Change<'_> {
    fn at(self, place: &str) -> Self {
        Self {
            before: self.before.pointer(place).unwrap_or(&Json::Null),
            after: self.after.pointer(place).unwrap_or(&Json::Null),
        }
    }
}

/// Records what an accepted update has changed. The write of an element records its own edit.
pub(crate) fn record_update(write: Write<'_>) {
    let (resource, exchange, decision) = (write.resource, write.exchange, write.decision);
    let declaration = resource.declaration;
    if declaration.binding.element.is_some() {
        return;
    }
    let Some(object_name) = shared_name(resource, exchange, write.arguments) else {
        return;
    };
    // The object before and after the update, each as a full body.
    let unchanged = write::decision(declaration, Content::unchanged(&decision.object_before()));
    let [before, after] =
        [&unchanged, decision].map(|side| element_body(side, None).unwrap_or_default());
    // The same two after the mapping's expressions, which run only if a changed attribute needs them.
    let converted =
        LazyCell::new(|| [&unchanged, decision].map(|side| exchange.element_body(side).ok()));

    let sent = decision.sent_by(write.operation);
    let read = exchange.pre_read().latest();
    let mut edits = Vec::new();
    for attribute in decision
        .changes()
        .filter(|attribute| sent.contains(&attribute.name) && !attribute.inline)
    {
        let place = pointer::in_request(attribute);
        let mut bodies = Change {
            before: &before,
            after: &after,
        };
        let is_converted = exchange
            .transforms
            .is_some_and(|transforms| transforms.reshapes(attribute.name));
        if is_converted {
            let [Some(before), Some(after)] = &*converted else {
                continue;
            };
            // An edit is applied to the API's JSON. The converted values can be trusted to have that form only if the
            // old one equals what the read has returned.
            let stored = read.as_ref().and_then(|read| read.raw().pointer(&place));
            if stored.is_none() || stored != before.pointer(&place) {
                continue;
            }
            bodies = Change { before, after };
        }
        edits.extend(edits_of(
            declaration,
            attribute.name,
            &place,
            bodies.at(&place),
        ));
    }
    exchange.record_edits(&object_name, edits);
}

/// The edits of the attribute at `address`, whose JSON is at the pointer `place`.
fn edits_of(
    declaration: &'static Resource,
    address: &str,
    place: &str,
    change: Change<'_>,
) -> Vec<Edit> {
    let Some(attribute) = declared(declaration.attributes, address) else {
        return Vec::new();
    };
    // With `own: listed`, Terraform manages only the configured elements of the collection.
    let is_listed = declaration.binding.owns_listed.contains(&address);
    match attribute.kind {
        Kind::List(_) | Kind::Set(_) if is_listed => edits_of_elements(attribute, place, change),
        // Each member gets its own edits, so that the shared collection inside is not replaced as a whole.
        Kind::Object(members) if contains_shared_collection(declaration, address) => {
            let mut edits = Vec::new();
            for member in members {
                let inner = pointer::in_request(member);
                let (address, place) = (
                    format!("{address}.{}", member.name),
                    format!("{place}{inner}"),
                );
                edits.extend(edits_of(declaration, &address, &place, change.at(&inner)));
            }
            edits
        }
        // A shared map or JSON document is compared with an empty map in place of null. Each key is then an edit of its
        // own, where one edit would otherwise replace the keys of others too.
        _ if is_listed || shared_collections::is_shared(declaration, attribute) => {
            let empty = Json::object();
            let [before, after] =
                [change.before, change.after].map(|map| if map.is_null() { &empty } else { map });
            Edit::between(place, before, after)
        }
        _ => Edit::between(place, change.before, change.after),
    }
}

fn contains_shared_collection(declaration: &'static Resource, address: &str) -> bool {
    let prefix = format!("{address}.");
    declaration
        .binding
        .owns_listed
        .iter()
        .any(|listed| listed.starts_with(&prefix))
}

/// One edit for each element that differs between the two lists of `attribute`.
fn edits_of_elements(attribute: &'static Attribute, place: &str, lists: Change<'_>) -> Vec<Edit> {
    let kind = attribute.kind.element().unwrap_or(&attribute.kind);
    let key_of = move |element: &Json| identifying(attribute, kind, &decode_quietly(kind, element));
    let by_key = |list: &Json| {
        let elements = list.as_array().unwrap_or_default().iter();
        BTreeMap::from_iter(elements.map(|element| (key_of(element), element.clone())))
    };
    let (before, after) = (by_key(lists.before), by_key(lists.after));
    let added = after.keys().filter(|key| !before.contains_key(key));
    let mut edits = Vec::new();
    for key in before.keys().chain(added).cloned() {
        let (old, new) = (before.get(&key), after.get(&key));
        if old != new {
            edits.push(Edit {
                pointer: place.to_owned(),
                before: old.cloned().unwrap_or_default(),
                after: new.cloned().unwrap_or_default(),
                element: Some(Arc::new(move |element| key_of(element) == key)),
            });
        }
    }
    edits
}

/// Records the accepted request that adds `member` to `set` or removes it, if a write of the object may send that set
/// back.
pub(crate) fn record_member(
    resource: &RestResource,
    exchange: &Exchange<'_>,
    known: &Value,
    (set, edit, member): (&'static Attribute, MemberEdit, &Value),
) {
    // Edits apply to the JSON of the main read, which lacks such a set.
    if is_from_further_read(resource.declaration, set) {
        return;
    }
    let (Some(object_name), Ok(member)) = (
        shared_name(resource, exchange, known),
        untyped::json(member),
    ) else {
        return;
    };
    // The set may have one property of each object in a list. `/members/*/name` is split into the list `/members` and
    // the key `/name`. For a list of scalars, the key is empty.
    let place = pointer::of_attribute(set);
    let (list, projection) = pointer::split_projection(&place);
    let key = projection.trim_start_matches("/*").to_owned();
    let element = entries::element(member.clone(), &key);
    let (before, after) = match edit {
        MemberEdit::Add => (Json::Null, element),
        MemberEdit::Remove => (element, Json::Null),
    };
    let is_member = move |element: &Json| {
        element.pointer(&key).unwrap_or(element).scalar_text() == member.scalar_text()
    };
    let edit = Edit {
        pointer: list.to_owned(),
        element: Some(Arc::new(is_member)),
        before,
        after,
    };
    exchange.record_edits(&object_name, vec![edit]);
}
