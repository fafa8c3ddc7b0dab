//! Gives locked attributes the names that the document has for their properties now, where that is evident. The Terraform
//! names stay.
//!
//! ```text
//! locked                            the document now has    respelled
//! user_name (property `userName`)   user_name               user_name (property `user_name`)
//! id, the key of a gear             gear_id, and no `id`    id (property `gear_id`)
//! ```
//!
//! An attribute's `wire` is its property in responses, and `sent_at` its path in requests if that differs.

use super::meaning::{Rename, Selected};
use super::only;
use crate::infer;
use crate::lower::locked::body::{is_sent, request_location};
use crate::lower::locked::index::Index;
use crate::lower::locked::place::Place;
use crate::model::{Attribute, AttributeMap, Presence, Resource};
use crate::naming::{fold, singular};
use crate::openapi::Api;
use std::borrow::Cow;

/// The `locked` members of the object at `place`, with the spelling that requests and responses have for their properties.
pub fn respelled<'a>(
    locked: &'a AttributeMap,
    inferred: &AttributeMap,
    place: &Place<'_>,
) -> Cow<'a, AttributeMap> {
    let in_requests = place
        .create
        .clone()
        .join(place.update.clone())
        .names(place.api);
    let in_responses = place.read.names(place.api);
    let mut members = Cow::Borrowed(locked);
    for (name, member) in locked.iter().filter(|(_, member)| !member.inline) {
        let mut spelling = Spelling::default();
        // If an inferred member is still sent under the old name, that name is still valid. It may be that of a
        // parameter.
        if is_sent(member) && !sends_at(inferred, request_location(member)) {
            spelling.request = successor(request_location(member), &in_requests, locked);
        }
        if member.is_readable() {
            spelling.response = successor(&member.wire, &in_responses, locked);
        }
        if spelling != Spelling::default()
            && let Some(member) = members.to_mut().get_mut(name)
        {
            spelling.apply(member);
        }
    }
    members
}

/// The new names of one property. `None` stands for no change.
#[derive(Default, PartialEq)]
struct Spelling<'a> {
    request: Option<&'a str>,
    response: Option<&'a str>,
}

impl Spelling<'_> {
    fn apply(self, member: &mut Attribute) {
        let sent_as = self
            .request
            .unwrap_or(request_location(member).trim_start_matches('/'))
            .to_owned();
        // The `wire` of an attribute that is never read is its name in requests.
        let wire = if member.is_readable() {
            self.response
        } else {
            self.request
        };
        if let Some(wire) = wire {
            wire.clone_into(&mut member.wire);
        }
        let is_sent_elsewhere = is_sent(member) && sent_as != member.wire;
        member.sent_at = if is_sent_elsewhere {
            format!("/{sent_as}")
        } else {
            String::new()
        };
    }
}

fn sends_at(members: &AttributeMap, location: &str) -> bool {
    members
        .values()
        .any(|member| is_sent(member) && request_location(member) == location)
}

/// The only `documented` name with the letters of the property at `location`, if the document lacks that property and no
/// other `locked` member has the name.
fn successor<'d>(
    location: &str,
    documented: &'d [String],
    locked: &AttributeMap,
) -> Option<&'d str> {
    let old = location.trim_start_matches('/');
    let is_nested = old.contains('/');
    if is_nested || documented.iter().any(|name| name == old) {
        return None;
    }
    let new = only(documented.iter().filter(|name| fold(name) == fold(old)))?;
    let is_taken = locked
        .values()
        .any(|member| member.wire == *new && member.request_property() != old);
    // The name becomes part of a JSON pointer, in which these two characters are special.
    let needs_escaping = new.contains(['/', '~']);
    (!is_taken && !needs_escaping).then_some(new)
}

/// Reads the computed key of a resource from `gear_id` or the like, if responses have that in place of `id`.
pub fn respell_key(api: &Api, index: &Index, locked: &mut Resource) {
    if let Some(name) = locked.key().cloned()
        && let Some(property) = successor_of_key(api, index, locked, &name)
        && let Some(key) = locked.attributes.get_mut(&name)
    {
        key.wire = property;
    }
}

/// The only property of the read's response that can have replaced that of the computed key `name`.
fn successor_of_key(api: &Api, index: &Index, locked: &Resource, name: &str) -> Option<String> {
    let path = &index.operation(api, locked.operations.read.as_ref()?)?.path;
    let key = locked.attributes.get(name)?;
    if key.presence != Presence::Computed {
        return None;
    }
    let documented = Place::of_resource(api, index, locked).read.names(api);
    let object = Selected {
        noun: fold(&singular(infer::fixed_segments(path).pop()?)),
        properties: documented.iter().map(|name| fold(name)).collect(),
    };
    let old = fold(&key.wire);
    let as_path_parameter = fold(&infer::parameters(path).pop()?);
    let with_noun = format!("{}{old}", object.noun);
    let without_noun = old.trim_start_matches(&object.noun).to_owned();
    // For `GET /gears/{serial}`, `id` may have become `serial` or `gear_id`, and `gear_id` may have become `id`.
    let spellings = [as_path_parameter, with_noun, without_noun];
    only(documented.into_iter().filter(|new| {
        let rename = Rename {
            old: &key.wire,
            new,
            attribute: Some(key),
        };
        spellings.contains(&fold(new))
            && object.has_renamed_property(rename)
            && !object.is_other_key(rename)
            && locked.attributes.values().all(|other| other.wire != *new)
    }))
}
