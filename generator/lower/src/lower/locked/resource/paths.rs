//! Applies the lock to the path parameters of a resource, and reports those about which it and inference disagree.
//!
//! | Beside `GET /piers/{pier}/boats/{id}`, the lock sends `pier` to | Inference | Result |
//! | --- | --- | --- |
//! | `POST /boats/{location}/publish` | `id` | It stays, and `--update` offers the other |
//! | `PUT /inventory/{location}`, with the id in its body | Cannot decide | It stays, with a note |
//! | `DELETE /wrecks/{key}` | `id` | An error: it may delete another boat |

use super::attempt::Attempt;
use crate::diagnostic::{Code, Diagnostic};
use crate::lower::locked::entry::Changed;
use crate::lower::locked::index::is_same_call;
use crate::lower::locked::request::binding::{self, Binding};
use crate::lower::locked::role;
use crate::lower::reference::stated_path;
use crate::mapping::keys::ResourceKey;
use crate::mapping::{OperationMapping, ResourceMapping};
use crate::model::{AttributeMap, Operation, Resource};
use std::collections::BTreeMap;
use tfsdk_conventions::collections::IntoMap;
use tfsdk_conventions::suggestion::Suggestion;

/// Fills the paths of all requests of `resource` as the lock does.
pub fn restore(attempt: Attempt<'_>, resource: &mut Resource) {
    let attributes = &resource.attributes;
    let (_, main): (Vec<_>, Vec<_>) = role::calls(&attempt.locked.operations).unzip();
    for (_, call) in role::calls_mut(&mut resource.operations) {
        restore_call(attempt, call, attributes, &main);
    }
    let follow_ups = resource.operations.then.iter_mut();
    for call in (follow_ups.map(|request| &mut request.call)).chain(&mut resource.find) {
        restore_call(attempt, call, attributes, &main);
    }
}

/// `main` has the locked create, read, update and delete.
fn restore_call(
    attempt: Attempt<'_>,
    call: &mut Operation,
    attributes: &AttributeMap,
    main: &[&Operation],
) {
    let (locked, operations) = (attempt.locked, &attempt.locked.operations);
    binding::bind_query(call, main);
    let has_attributes = |other: &&Operation| {
        let mut addresses = other.path_parameters.values();
        addresses.all(|address| attributes.find(address).is_some() || address.contains('.'))
    };
    let further = operations.then.iter().map(|request| &request.call);
    let further = further.chain(&locked.find).filter(has_attributes);
    let mut same = Vec::from_iter(main.iter().copied().chain(further));
    same.retain(|other| is_same_call(other, call));
    // One operation may serve several requests, each with other attributes.
    if same
        .iter()
        .any(|other| other.path_parameters == call.path_parameters)
    {
        return;
    }
    let known = same.iter().chain(main).flat_map(|other| binding::of(other));
    let keys = operations.read.iter().chain([&operations.create]);
    let placeholders = written(attempt, call);
    let is_written = |inferred: &Binding| match &inferred.attribute {
        Some(address) if attributes.find(address).is_some() => {
            placeholders.contains_key(&inferred.slot.name)
        }
        // Such as `new.name` or `tags.added`, which follow from the mapping's requests.
        Some(address) => address.contains('.'),
        None => false,
    };
    let keys = Vec::from_iter(keys.flat_map(binding::of));
    binding::bind_path(call, &Vec::from_iter(known), &keys, is_written);
}

/// The placeholders that the mapping writes in place of the parameters of `call`.
fn written(attempt: Attempt<'_>, call: &Operation) -> BTreeMap<String, String> {
    let subject = attempt.subject;
    let documented = attempt.lock.index.operation(subject.context.api, call);
    let steps = subject
        .user_entry()
        .into_iter()
        .flat_map(ResourceMapping::calls);
    let all = steps.filter_map(|step| Some(stated_path::bound(Some(step), documented?)));
    all.flatten().into_map()
}

/// Whether the mapping writes an attribute into the read's path that the locked read lacks.
pub fn writes_other_key(attempt: Attempt<'_>, inferred: &Resource) -> bool {
    let (Some(read), Some(locked)) = (&inferred.operations.read, &attempt.locked.operations.read)
    else {
        return false;
    };
    let parameters = written(attempt, read).into_keys();
    let mut attributes = parameters.filter_map(|parameter| read.path_parameters.get(&parameter));
    attributes.any(|address| locked.inputs().all(|input| input != address))
}

/// Whether `resource` has the key of the lock, and all other attributes that fill its main paths.
pub fn has_locked_attributes(locked: &Resource, resource: &Resource) -> bool {
    let calls = role::calls(&locked.operations);
    let mut addresses = calls.flat_map(|(_, call)| call.path_parameters.values());
    resource.import == locked.import
        && addresses.all(|address| resource.attributes.find(address).is_some())
}

/// States the attributes of the locked update's path in `entry`, for a resource that inference cannot lower. Returns the
/// note for the case that this helps, or `None` if the lock has no such update.
pub fn state_locked_update(
    attempt: Attempt<'_>,
    changed: &Changed,
    entry: &mut ResourceMapping,
) -> Option<Diagnostic> {
    let subject = attempt.subject;
    let update = attempt.locked.operations.update.as_ref()?;
    let documented = subject.context.operation(subject.proposal.update)?;
    let last = binding::of(update).pop()?;
    if documented.call() != update.call() || changed.has(ResourceKey::Update) {
        return None;
    }
    let (parameter, attribute) = (last.slot.name, last.attribute?);
    let call = with_placeholder(attempt, update, &parameter, &attribute);
    let blank = OperationMapping::at(&entry.position);
    entry.update.get_or_insert(blank).call = Some(call);
    let message = format!(
        "the lock fills `{{{parameter}}}` of `{}` with `{attribute}`, but the document does not show which attribute it takes",
        update.call()
    );
    let line = line(attempt, ("update", update), &parameter, &attribute);
    let help =
        format!("if that is right, write {line}; otherwise name the other attribute in the path");
    Some(Diagnostic::note(Code::BreakingChange, message).help(help))
}

/// The error for a `merged` delete that lacks the object's id only because of the lock.
pub fn refuse_delete(
    attempt: Attempt<'_>,
    inferred: &Resource,
    merged: &Resource,
) -> Option<Diagnostic> {
    let (delete, id) = (merged.operations.delete.as_ref()?, merged.key()?);
    let mut unlocked = inferred.operations.delete.as_ref()?.path_parameters.iter();
    let (parameter, key) = unlocked.find(|(_, address)| inferred.key() == Some(address))?;
    let locked = delete.path_parameters.get(parameter)?;
    // The import id of `GET /boats/{id}?pier=` ends with the parent, so its order alone does not show the key.
    let is_path_of_read = (merged.operations.read.iter())
        .any(|read| read.path == delete.path && read.path_parameters == delete.path_parameters);
    let is_parent = merged.import.contains(locked) && locked != key && !is_path_of_read;
    if !is_parent || delete.inputs().any(|input| input == id) {
        return None;
    }
    let message = format!(
        "the lock fills `{{{parameter}}}` of `{}` with `{locked}` and sends no `{id}`, so destroying a `{}` may delete another object",
        delete.call(),
        attempt.subject.proposal.name
    );
    let [own, parent] =
        [id, locked].map(|attribute| line(attempt, ("delete", delete), parameter, attribute));
    let help = format!("write {own}, or {parent} if the operation really takes that");
    Some(Diagnostic::error(Code::BreakingChange, message).help(help))
}

/// The mapping line that fills `parameter` of the request under `key` with `attribute`.
fn line(
    attempt: Attempt<'_>,
    (key, call): (&str, &Operation),
    parameter: &str,
    attribute: &str,
) -> Suggestion {
    let call = with_placeholder(attempt, call, parameter, attribute);
    Suggestion::at(["resources", attempt.subject.entry_name(), key]).set("call", call)
}

/// `call` as the mapping writes it, with `attribute` in place of `parameter`.
fn with_placeholder(
    attempt: Attempt<'_>,
    call: &Operation,
    parameter: &str,
    attribute: &str,
) -> String {
    let mut placeholders = written(attempt, call);
    placeholders.insert(parameter.to_owned(), attribute.to_owned());
    let segments = call.path.split_inclusive('}').map(|part| {
        let stated = part.split_once('{').and_then(|(before, name)| {
            let name = placeholders.get(name.trim_end_matches(['}', '+']))?;
            Some(format!("{before}{{{name}}}"))
        });
        stated.unwrap_or_else(|| part.to_owned())
    });
    format!("{} {}", call.method.as_str(), String::from_iter(segments))
}
