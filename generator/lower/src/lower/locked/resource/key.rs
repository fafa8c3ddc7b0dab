//! Decides whether a resource keeps its locked key. States hold that key, so it stays wherever it still finds the object.
//!
//! | Since the lock was written | Key |
//! | --- | --- |
//! | Inference has come to prefer `id` to `slug` for `/teams/{team}` | [`Key::Locked`] |
//! | The mapping has gained `id: name`, or `read: GET /teams/{name}` | [`Key::Mapped`] |
//! | A merge that kept `slug` did not fit the document | [`Key::Conceded`] |
//! | `/users/{id}` has become `/users/{username}` | [`Key::Inferred`] |
//!
//! The key is the list of attributes in the import ID, `Resource::import`. Each of them is a *part*.

use crate::infer;
use crate::lower::locked::entry::Changed;
use crate::lower::locked::place::Place;
use crate::lower::locked::role::{self, Role};
use crate::mapping::keys::{AttributeKey, ResourceKey};
use crate::model::{Attribute, Fact, Operation, Presence, Resource, Sent};

/// Where the key of the merged resource comes from.
#[derive(Clone, Copy, PartialEq)]
pub enum Key {
    Locked,
    Mapped,
    /// An earlier merge with the locked key did not fit the document, so inference decides.
    Conceded,
    /// The API does not take the locked key any more.
    Inferred,
}

impl Key {
    /// Whether the lock also gives up its decisions about the attributes of the old and the new key.
    pub fn is_overruled(self) -> bool {
        matches!(self, Self::Mapped | Self::Conceded)
    }

    /// `root` is the inferred resource's object in the document.
    pub fn choose(
        locked: &Resource,
        inferred: &Resource,
        changed: &Changed,
        root: &Place<'_>,
    ) -> Self {
        // A read that searches a list identifies the object by the properties that it matches, so an edit of those
        // changes the key.
        let has_new_list_match =
            changed.has(ResourceKey::Read) && has_other_list_match(locked, inferred);
        // `reshapes` is true after an edit that may change any attribute, such as one of `variants`.
        let is_edited =
            changed.has(ResourceKey::Id) || has_new_list_match || is_renamed(locked, inferred);
        if changed.reshapes() || is_edited {
            return Self::Mapped;
        }
        let has_value = |part: &String| has_value(part, locked, inferred, root);
        if has_locked_paths(locked, inferred) && locked.import.iter().all(has_value) {
            Self::Locked
        } else {
            Self::Inferred
        }
    }
}

/// Whether a new `rename` gives a part of the locked key another name, which the locked requests do not know.
fn is_renamed(locked: &Resource, inferred: &Resource) -> bool {
    let mut parts = locked.import.iter().zip(&inferred.import);
    parts.any(|(old, new)| {
        let pair = locked
            .attributes
            .find(old)
            .zip(inferred.attributes.find(new));
        old != new
            && pair.is_some_and(|(old, new)| {
                old.wire == new.wire && new.has_mapped(AttributeKey::Rename)
            })
    })
}

/// Whether the two find their object in a list by other properties. `among` has those that a read matches.
fn has_other_list_match(locked: &Resource, inferred: &Resource) -> bool {
    let [locked, inferred] = [locked, inferred]
        .map(|resource| resource.operations.read.as_ref().map(|read| &read.among));
    locked != inferred
}

/// Whether the read, update and delete have their locked paths. `spelling` has already undone harmless renames, so a
/// path parameter has another name only if it asks for another key.
fn has_locked_paths(locked: &Resource, inferred: &Resource) -> bool {
    let is_same_path = |left: &Operation, right: &Operation| {
        // `infer::key` is the path with its parameters blanked, such as `/teams/{}`.
        infer::key(&left.path) == infer::key(&right.path)
            && infer::parameters(&left.path) == infer::parameters(&right.path)
    };
    role::calls(&locked.operations)
        .filter(|(role, _)| *role != Role::Create)
        .all(|(role, call)| {
            role::call(&inferred.operations, role).is_none_or(|other| is_same_path(call, other))
        })
}

/// Whether a `part` of the locked key still gets a value: from a body, from the configuration, or in the same way as
/// the inferred key gets it.
fn has_value(part: &String, locked: &Resource, inferred: &Resource, root: &Place<'_>) -> bool {
    let Some((attribute, place)) = root.find(&locked.attributes, part) else {
        return false;
    };
    let is_in_body = place.exists();
    let is_configured = attribute.is(Fact::PathParameter) || is_only_parameter(attribute);
    is_in_body || is_configured || inferred_key_supplies(part, locked, inferred)
}

/// The parts of the locked key that only the lock supplies. The merge must leave their attributes exactly as they are.
pub fn unchanged_parts<'a>(
    locked: &'a Resource,
    inferred: &Resource,
) -> impl Iterator<Item = &'a String> {
    locked
        .import
        .iter()
        .filter(move |part| !inferred_key_supplies(part, locked, inferred))
}

/// Whether the inferred key has the same part, in an attribute that can stand for the locked one.
fn inferred_key_supplies(part: &String, locked: &Resource, inferred: &Resource) -> bool {
    if !inferred.import.contains(part) {
        return false;
    }
    let (Some(locked), Some(inferred)) =
        (locked.attributes.find(part), inferred.attributes.find(part))
    else {
        return false;
    };
    // A string can fill any path parameter, so it stays a string when the document calls the parameter an integer.
    let is_string_parameter = locked.is(Fact::PathParameter) && locked.kind.is_text();
    let is_alike = locked.kind == inferred.kind && locked.presence == inferred.presence;
    is_alike || !is_string_parameter
}

/// Whether users or the provider set the attribute, and no body has it.
pub fn is_only_parameter(attribute: &Attribute) -> bool {
    attribute.sent == Sent::Never && attribute.presence != Presence::Computed
}
