//! Reports the changes of the API since the lock was written that no merge can hide from users.
//!
//! | The API has | Diagnostic | Module |
//! | --- | --- | --- |
//! | Removed an operation of a resource | A note | This file |
//! | Gained a kind of object that the mapping has to list | A note | This file |
//! | Come to require a property that a request may lack | A warning | `new_requirements` |
//! | Removed something that the mapping still names | The mapping's error, reworded | `stale_lines` |

mod new_requirements;
mod stale_lines;

use super::index::{Index, is_same_call};
use super::{Previous, role};
use crate::diagnostic::{Code, Diagnostic, Sink};
use crate::lower::selection::extent;
use crate::mapping::Mapping;
use crate::mapping::keys::BlockKey;
use crate::model::{Operation, Provider, Resource};
use crate::openapi::Api;
use std::collections::BTreeSet;

/// Runs after lowering, and adds the notes and warnings. If `sink` has errors, `provider` may be partial, so only those
/// errors are reworded.
pub fn report(
    api: &Api,
    mapping: &Mapping,
    previous: Previous<'_>,
    provider: &Provider,
    sink: &mut Sink,
) {
    let index = &Index::new(api);
    if sink.has_errors() {
        stale_lines::StaleLines {
            api,
            index,
            mapping,
            previous,
        }
        .reword(sink);
    } else {
        new_requirements::report(api, index, previous.model, provider, sink);
        note_removed_operations(index, previous.model, provider, sink);
        note_new_objects(previous.model, provider, sink);
    }
}

/// Names the possible resources that are not generated, and that the lock does not know.
fn note_new_objects(previous: &Provider, provider: &Provider, sink: &mut Sink) {
    let ungenerated = |model: &Provider| {
        let prefix = format!("{}_", model.name);
        let excluded = extent::excluded_resources(model);
        let excluded = excluded.filter_map(|name| name.strip_prefix(&prefix));
        let candidates = model.candidates.keys().map(String::as_str);
        BTreeSet::from_iter(
            excluded
                .chain(candidates)
                .map(|name| format!("{}_{name}", provider.name)),
        )
    };
    let known = ungenerated(previous);
    let mut new = ungenerated(provider);
    new.retain(|name| !known.contains(name) && !previous.resources.contains_key(name));
    if !new.is_empty() {
        let names = Vec::from_iter(new).join("`, `");
        let message =
            format!("the document has new kinds of object, which are not generated: `{names}`");
        let note = Diagnostic::note(Code::ResourceIncomplete, message);
        sink.push(note.help("list those that you want under `resources` in the mapping"));
    }
}

/// Adds one note for each locked resource of which the API has removed operations.
fn note_removed_operations(
    index: &Index,
    previous: &Provider,
    provider: &Provider,
    sink: &mut Sink,
) {
    for (type_name, locked) in &previous.resources {
        let is_still_called = |call: &Operation| {
            let mut current = provider
                .resources
                .get(type_name)
                .into_iter()
                .flat_map(operations);
            current.any(|(_, other)| is_same_call(other, call))
        };
        // A mapping may still name an operation that the document lacks.
        let lost = removed_operations(index, locked).filter(|(_, call)| !is_still_called(call));
        let lost = Vec::from_iter(lost.map(|(key, call)| format!("its {key}, `{}`", call.call())));
        if !lost.is_empty() {
            let message = format!(
                "an operation of `{type_name}` was removed from the API: {}",
                lost.join("; ")
            );
            sink.push(Diagnostic::note(Code::BreakingChange, message));
        }
    }
}

/// Those [`operations`] of a locked resource that the document lacks.
fn removed_operations<'a>(
    index: &Index,
    locked: &'a Resource,
) -> impl Iterator<Item = (&'static str, &'a Operation)> {
    operations(locked).filter(|(_, call)| index.all(call).is_empty())
}

/// The create, read, update, delete and list, each with its mapping key.
fn operations(resource: &Resource) -> impl Iterator<Item = (&'static str, &Operation)> {
    let lifecycle = role::calls(&resource.operations).map(|(role, call)| (role.key().name(), call));
    lifecycle.chain(resource.operations.list.iter().map(|call| ("list", call)))
}
