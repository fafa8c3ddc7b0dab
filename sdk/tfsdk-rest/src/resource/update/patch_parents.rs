//! Finds the objects and arrays that a JSON Patch must add before the values inside them (RFC 6902, 4.1). Adding one
//! that exists would empty it, so a read or a rejection must show that it is missing.

use crate::declaration::Attribute;
use crate::exchange::{Refusal, Reply, further_reads};
use crate::failure::Failure;
use crate::resource::preserve::unmanaged::{self, unread};
use crate::resource::write::Write;
use crate::value::{is_zero, member, pointer};
use crate::wire::request::{Effect, carries, is_json_patch};
use std::collections::BTreeSet;
use tfsdk::value::json::Json;
use tfsdk_conventions::PropertyPath;

/// The pointers of the parents of a patch's values, unless they are known to exist.
#[derive(Default)]
pub(crate) struct Parents {
    pub missing: BTreeSet<String>,
    /// Those that no read shows.
    unseen: BTreeSet<String>,
}

impl Parents {
    /// After a rejection, takes the innermost unseen parent for missing. Returns whether to send the patch again, which
    /// is unsafe if the rejection may be about another parent.
    pub(crate) fn assume_missing(&mut self, reply: &Reply) -> bool {
        match reply {
            Reply::Refused(_, Refusal::Conflict) => {}
            Reply::Refused(failure, Refusal::Other) if failure.is_invalid_request() => {}
            _ => return false,
        }
        let Some(innermost) = self.unseen.pop_last() else {
            return false;
        };
        let is_only = self.unseen.iter().all(|one| is_inside(&innermost, one));
        match is_only {
            true => drop(self.missing.insert(innermost)),
            false => self.unseen.clear(),
        }
        is_only
    }
}

/// Reads the object if `write` is a JSON Patch that sets a value inside a parent of which the state knows nothing.
pub(crate) async fn find_parents(write: Write<'_>) -> Result<Parents, Failure> {
    let mut parents = Parents::default();
    let mut readable = BTreeSet::new();
    for (attribute, parent) in unproven_parents(write) {
        match read_shows(write, attribute, &parent) {
            true => readable.insert(parent),
            false => parents.unseen.insert(parent),
        };
    }
    if readable.is_empty() && parents.unseen.is_empty() {
        return Ok(parents);
    }
    let found = unmanaged::read_whole(write.resource, write.exchange, write.arguments).await;
    let (_, json) = found.map_err(unread)?.unwrap_or_default();
    let is_absent = |parent: &String| json.pointer(parent).is_none_or(Json::is_null);
    parents.unseen = &parents.unseen - &readable;
    parents.unseen.retain(is_absent);
    parents.missing = readable.into_iter().filter(is_absent).collect();
    Ok(parents)
}

/// The parents of the values that `write` sets, except those in which the state has a value.
fn unproven_parents(write: Write<'_>) -> Vec<(&'static Attribute, String)> {
    let declaration = write.resource.declaration;
    let (operation, decision) = (write.operation, write.decision);
    if !is_json_patch(operation) || declaration.binding.element.is_some() {
        return Vec::new();
    }
    let attributes = declaration.attributes.iter();
    // Responses omit empty values, so those in the state prove nothing.
    let stored = attributes.filter(|one| !is_zero(member(decision.content().prior, one.name)));
    let stored = Vec::from_iter(stored.map(pointer::in_request));
    let mut found = Vec::new();
    for attribute in decision.changes() {
        if decision.effect(attribute) != Effect::Set
            || !carries(operation, attribute, decision.phase)
        {
            continue;
        }
        let place = pointer::in_request(attribute);
        let parents = place.match_indices('/').skip(1).map(|(at, _)| &place[..at]);
        let unproven = parents.filter(|parent| !stored.iter().any(|one| is_inside(one, parent)));
        found.extend(unproven.map(|parent| (attribute, parent.to_owned())));
    }
    found
}

/// Whether the main read has `parent` whenever the object does.
fn read_shows(write: Write<'_>, attribute: &Attribute, parent: &str) -> bool {
    let declaration = write.resource.declaration;
    let mut supplied = further_reads::of(declaration).flat_map(further_reads::supplied);
    declaration.binding.read.is_some()
        && write.exchange.is_main(write.operation)
        && attribute.returned
        && !attribute.write_only
        && is_inside(&pointer::of_attribute(attribute), parent)
        && !supplied.any(|name| *name == attribute.name)
}

fn is_inside(place: &str, parent: &str) -> bool {
    PropertyPath::new(place).is_within(parent)
}
