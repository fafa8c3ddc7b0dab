//! Finds the objects and arrays that a JSON Patch must add before the values inside them (RFC 6902, 4.1). Adding one
//! that exists would empty it, so a read or a rejection must show that it is missing.
//!
//! ```text
//! GET    {"name": "a"}
//! PATCH  [{"op": "add", "path": "/limits", "value": {}}, {"op": "add", "path": "/limits/cpu", "value": 2}]
//! ```

use crate::declaration::Attribute;
use crate::exchange::{Refusal, Reply};
use crate::failure::Failure;
use crate::resource::preserve::before;
use crate::resource::preserve::reads::{self, unread};
use crate::resource::write::Write;
use crate::value::{is_zero, member, pointer};
use crate::wire::request::{Effect, carries, is_json_patch};
use std::collections::BTreeSet;
use tfsdk::value::json::Json;
use tfsdk_conventions::PropertyPath;

/// JSON pointers of the parents of a patch's values.
#[derive(Default)]
pub(crate) struct Parents {
    /// Those that the patch adds.
    pub missing: BTreeSet<String>,
    /// Those that the read lacks, but might not show anyway, such as the parent of a password.
    uncertain: BTreeSet<String>,
}

impl Parents {
    /// After a rejection, takes the innermost uncertain parent for missing. Returns whether to send the patch again.
    pub(crate) fn assume_missing(&mut self, reply: &Reply) -> bool {
        if !may_be_about_missing_parent(reply) {
            return false;
        }
        // A pointer sorts after those of its parents, so `/a/b` is taken before `/a`.
        let Some(innermost) = self.uncertain.pop_last() else {
            return false;
        };
        // With `/a` and `/b`, the rejection may be about either, and adding the wrong one would empty it.
        let is_ambiguous = !self
            .uncertain
            .iter()
            .all(|other| is_inside(&innermost, other));
        // A conflict may pass by itself, so the next success would not show that the parent was missing.
        let name = pointer::unescape(innermost.rsplit('/').next().unwrap_or_default());
        let is_unproven = matches!(reply, Reply::Refused(_, Refusal::Conflict))
            && !reply.rejection().mentions(&name);
        if is_ambiguous || is_unproven {
            self.uncertain.clear();
            return false;
        }
        self.missing.insert(innermost);
        true
    }
}

/// Servers reject a patch that cannot be applied with a 409 (RFC 5789, 2.2), or as an invalid request.
fn may_be_about_missing_parent(reply: &Reply) -> bool {
    match reply {
        Reply::Refused(_, Refusal::Conflict) => true,
        Reply::Refused(failure, Refusal::Other) => failure.is_invalid_request(),
        _ => false,
    }
}

/// Reads the object if `write` is a JSON Patch that sets a value inside a parent of which the state knows nothing.
pub(crate) async fn find_parents(write: Write<'_>) -> Result<Parents, Failure> {
    // The write of an `element` resource is built from its parent as just read.
    if !is_json_patch(write.operation) || write.resource.declaration.binding.element.is_some() {
        return Ok(Parents::default());
    }
    let (mut readable, mut unreadable) = (BTreeSet::new(), BTreeSet::new());
    for attribute in attributes_set_by(write) {
        for parent in parents_not_in_state(write, attribute) {
            if would_read_show(write, attribute, &parent) {
                readable.insert(parent);
            } else {
                unreadable.insert(parent);
            }
        }
    }
    if readable.is_empty() && unreadable.is_empty() {
        return Ok(Parents::default());
    }
    let read = reads::read_object(write.resource, write.exchange, write.arguments)
        .await
        .map_err(unread)?;
    let object = read.as_ref().map_or(&Json::Null, |read| read.json());
    let is_absent = |parent: &&String| object.pointer(parent).is_none_or(Json::is_null);
    // One readable value inside a parent is enough for the read to prove that it is missing.
    let only_unreadable = unreadable.difference(&readable);
    Ok(Parents {
        missing: readable.iter().filter(is_absent).cloned().collect(),
        uncertain: only_unreadable.filter(is_absent).cloned().collect(),
    })
}

fn attributes_set_by(write: Write<'_>) -> impl Iterator<Item = &'static Attribute> {
    let (operation, decision) = (write.operation, write.decision);
    decision.changes().filter(move |attribute| {
        decision.effect(attribute) == Effect::Set && carries(operation, attribute, decision.phase)
    })
}

/// `/a` and `/a/b` for an attribute at `/a/b/c`, except those in which the prior state has a value.
fn parents_not_in_state(write: Write<'_>, attribute: &Attribute) -> Vec<String> {
    let prior = write.decision.content().prior;
    // A parent exists if the state has a value inside it. An empty value proves nothing, since the response may have
    // omitted it.
    let has_value_in = |parent: &str| {
        let mut attributes = write.resource.declaration.attributes.iter();
        attributes.any(|other| {
            !is_zero(member(prior, other.name)) && is_inside(&pointer::in_request(other), parent)
        })
    };
    let place = pointer::in_request(attribute);
    let parents = place
        .match_indices('/')
        .skip(1)
        .map(|(end, _)| &place[..end]);
    parents
        .filter(|parent| !has_value_in(parent))
        .map(str::to_owned)
        .collect()
}

/// Whether the main read has `parent` whenever the object does. That needs a read that returns `attribute` under the
/// same parent as the request has it.
fn would_read_show(write: Write<'_>, attribute: &Attribute, parent: &str) -> bool {
    let declaration = write.resource.declaration;
    declaration.binding.read.is_some()
        && write.is_main()
        && attribute.returned
        && !attribute.write_only
        && is_inside(&pointer::of_attribute(attribute), parent)
        && !before::is_from_further_read(declaration, attribute)
}

fn is_inside(place: &str, parent: &str) -> bool {
    PropertyPath::new(place).is_within(parent)
}
