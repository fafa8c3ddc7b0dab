//! Handles mapping entries that put a constant in place of a path parameter, as in `POST /zones/main/records`. The
//! entry's other operations inherit the constant, and no further types are inferred from such paths.

use super::at_path;
use super::draft_names;
use crate::infer::{self, Proposal};
use crate::lower::reference::{lookup, stated_path};
use crate::mapping::{Mapping, OperationMapping, ResourceMapping};
use crate::model::Topic;
use crate::openapi::Api;
use crate::source::glob;

/// For each entry with constants, adds to `api` copies of its other operations with those constants, and rewrites the
/// entry in `mapping` to name the copies.
pub fn settle(api: &mut Api, mapping: &mut Mapping, provider: &str) {
    if api.withheld == 0 {
        return;
    }
    let documented = draft_names::propose(api, mapping, provider);
    select_documented(api, mapping, &documented);
    let mut inherited = Vec::new();
    for (name, entry) in &mapping.resources {
        let Some(found) = selected(api, &documented, name, entry) else {
            continue;
        };
        let steps = [found.read, found.update, found.delete, found.list];
        let open = unnamed(entry).into_iter().zip(steps);
        let open = open.filter_map(|(is_open, index)| index.filter(|_| is_open));
        inherited
            .extend(open.filter_map(|index| Some((index, with_inherited(api, entry, index)?))));
    }
    for entry in mapping.resources.values_mut() {
        inherited.extend(restate_named(api, entry));
    }
    release_mentioned(api, mapping, provider, &documented);
    for (index, call) in inherited {
        stated_path::narrow(api, index, &call);
    }
}

/// Puts the constants of the create and the read into the other requests that the entry names, since no attribute has
/// those values. Returns their operations, each with its new path.
fn restate_named(api: &Api, entry: &mut ResourceMapping) -> Vec<(usize, String)> {
    let (stated, mut restated) = (entry.clone(), Vec::new());
    let is_list =
        |call: &OperationMapping| stated.list.iter().any(|one| one.position == call.position);
    for call in entry.calls_mut().filter(|call| !is_list(call)) {
        let list = call.list.as_mut().map(|one| &mut one.value);
        if let Some(text) = call.call.as_mut().or(list)
            && let Some(index) = lookup::index(api, text)
            && let Some(narrowed) = with_inherited(api, &stated, index)
        {
            // The mapping may have put attributes in place of other parameters.
            let documented = api.operations[index].call();
            let written = if text.contains(" /") {
                &*text
            } else {
                &documented
            };
            let segments = written
                .split('/')
                .zip(documented.split('/'))
                .zip(narrowed.split('/'));
            let segments = segments.map(|((entry, old), new)| if old == new { entry } else { new });
            *text = Vec::from_iter(segments).join("/");
            restated.push((index, narrowed));
        }
    }
    restated
}

/// Gives the operations that the entry does not name the constants of its create, which decide where the object is.
pub fn inherit(
    api: &Api,
    proposal: &mut Proposal,
    entry: &ResourceMapping,
    decided: &mut [Option<&'static str>],
) {
    let list = match proposal.read {
        Some(_) => Topic::LIST,
        None => Topic::READ,
    };
    let slots = [
        (Topic::READ, &mut proposal.read),
        (Topic::UPDATE, &mut proposal.update),
        (Topic::DELETE, &mut proposal.delete),
        (list, &mut proposal.list),
    ];
    for ((topic, slot), is_open) in slots.into_iter().zip(unnamed(entry)) {
        if let Some(before) = slot.filter(|_| is_open)
            && let Some(call) = with_inherited(api, entry, before)
            && let Some(index) = lookup::index(api, &call)
        {
            *slot = Some(index);
            decided[before] = Some("the mapping uses another operation instead");
            let because = format!("`{call}` has the constants of the mapping's create");
            proposal.reasons.push(topic.because("mapping", because));
        }
    }
}

/// Which of read, update, delete and list the entry leaves to inference.
fn unnamed(entry: &ResourceMapping) -> [bool; 4] {
    let is_open = |step: &Option<OperationMapping>| step.iter().all(|one| one.named().is_none());
    let is_read_in_list = entry.read.iter().any(|one| one.list.is_some());
    [
        is_open(&entry.read),
        is_open(&entry.update),
        is_open(&entry.delete),
        is_open(&entry.list) && !is_read_in_list,
    ]
}

fn named(api: &Api, step: &Option<OperationMapping>) -> Option<usize> {
    lookup::index(api, step.as_ref()?.named()?)
}

/// The method and path of the operation at `index` with the constants of the entry's create, except where its read
/// keeps the parameter. A read that the entry does not name follows the update and the delete.
fn with_inherited(api: &Api, entry: &ResourceMapping, index: usize) -> Option<String> {
    let create = &api.operations[named(api, &entry.create)?].path;
    let (origin, operation) = (api.narrowed.get(create)?, &api.operations[index]);
    let [origin, own_key] = [origin, &operation.path].map(|path| infer::key(path));
    let shared = origin.split('/').zip(own_key.split('/'));
    let shared = shared.take_while(|(one, other)| one == other).count();
    let others = match named(api, &entry.read) {
        None => [&entry.update, &entry.delete].map(|step| named(api, step)),
        read => [read, None],
    };
    let is_kept = |position: usize| {
        let mut paths = others
            .iter()
            .flatten()
            .map(|one| infer::key(&api.operations[*one].path));
        paths.any(|path| {
            path.split('/')
                .take(position + 1)
                .eq(origin.split('/').take(position + 1))
        })
    };
    let mut segments = Vec::from_iter(operation.path.split('/'));
    let stated = segments.iter_mut().zip(create.split('/')).take(shared);
    for (position, (segment, stated)) in stated.enumerate() {
        if segment.contains('{') && !stated.contains('{') && !is_kept(position) {
            *segment = stated;
        }
    }
    let path = segments.join("/");
    (path != operation.path).then(|| format!("{} {path}", operation.method.as_str()))
}

fn selected<'p>(
    api: &Api,
    proposals: &'p [Proposal],
    name: &str,
    entry: &ResourceMapping,
) -> Option<&'p Proposal> {
    match &entry.at {
        Some(at) => Some(&proposals[at_path(api, proposals, &at.value)?]),
        None => proposals.iter().find(|one| one.name == name),
    }
}

/// Points an entry's `at` that has constants at the documented proposal with the same name and create.
fn select_documented(api: &Api, mapping: &mut Mapping, documented: &[Proposal]) {
    let entries = mapping.resources.iter();
    let taken = entries.filter_map(|(name, entry)| selected(api, documented, name, entry)?.create);
    let taken = Vec::from_iter(taken);
    for (name, entry) in &mut mapping.resources {
        let create = named(api, &entry.create).and_then(|index| stated_path::origin(api, index));
        let is_free = |index: &usize| {
            let mut ignored = mapping.ignore.iter();
            !taken.contains(index)
                && !ignored.any(|one| lookup::means(&one.value, &api.operations[*index]))
        };
        if let Some(at) = &mut entry.at
            && at_path(api, documented, &at.value).is_none()
            && let Some(create) = create.filter(is_free)
            && let Some(proposal) =
                (documented.iter()).find(|one| one.name == *name && one.create == Some(create))
        {
            at.value.clone_from(&proposal.at);
        }
    }
}

/// Lets inference see the operations with constants again if the mapping selects or ignores a type that earlier
/// releases inferred from them.
fn release_mentioned(api: &mut Api, mapping: &Mapping, provider: &str, documented: &[Proposal]) {
    let (first, withheld) = (
        infer::proposable(api).len(),
        std::mem::take(&mut api.withheld),
    );
    let all = draft_names::propose(api, mapping, provider);
    let entries = mapping.resources.iter();
    let entries = entries.filter(|(name, own)| selected(api, documented, name, own).is_none());
    let entries = entries.filter_map(|(name, own)| selected(api, &all, name, own));
    let patterns = mapping.ignore.iter().map(|one| one.value.as_str());
    let patterns =
        patterns.filter(|text| !documented.iter().any(|one| glob::text(text, &one.name)));
    let ignored =
        patterns.flat_map(|text| all.iter().filter(move |one| glob::text(text, &one.name)));
    let mentioned = Vec::from_iter(entries.chain(ignored));
    // A mentioned type without constants may owe its name to a collision with one of them, so then all are needed.
    let needs_all = (mentioned.iter()).any(|one| one.operations().all(|index| index < first));
    let is_needed = |index: usize| {
        needs_all || (mentioned.iter()).any(|one| one.operations().any(|own| own == index))
    };
    let narrowed = api.operations.split_off(first).into_iter().zip(first..);
    let (needed, others): (Vec<_>, Vec<_>) = narrowed.partition(|(_, index)| is_needed(*index));
    api.withheld = withheld - needed.len();
    (api.operations).extend(needed.into_iter().chain(others).map(|(one, _)| one));
}
