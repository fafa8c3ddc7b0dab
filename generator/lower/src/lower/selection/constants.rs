//! Handles mapping entries that put a constant in place of a path parameter, as in `POST /zones/main/records`. The
//! entry's other operations inherit the constant, and no further types are inferred from such paths.

use super::at_path;
use crate::infer::{self, Proposal};
use crate::lower::reference::{lookup, stated_path};
use crate::lower::released::former_names;
use crate::mapping::{Mapping, OperationMapping, ResourceMapping};
use crate::model::Topic;
use crate::openapi::Api;
use crate::source::glob;

/// Finds the proposal of each entry with constants, and adds copies of its other operations with those constants.
pub fn settle(api: &mut Api, mapping: &mut Mapping, provider: &str) {
    if api.withheld == 0 {
        return;
    }
    let documented = former_names::propose(api, mapping, provider);
    select_documented(api, mapping, &documented);
    let mut inherited = Vec::new();
    for (name, own) in &mapping.resources {
        let Some(proposal) = selected(api, &documented, name, own) else {
            continue;
        };
        let open = unnamed(own).into_iter().zip(steps(proposal));
        let open = open.filter_map(|(is_open, index)| index.filter(|_| is_open));
        inherited.extend(open.filter_map(|index| Some((index, with_inherited(api, own, index)?))));
    }
    for own in mapping.resources.values_mut() {
        inherited.extend(restate_named(api, own));
    }
    release_mentioned(api, mapping, provider, &documented);
    for (index, call) in inherited {
        stated_path::narrow(api, index, &call);
    }
}

/// Puts the constants of the create and the read into the other requests that the entry names, since no attribute has
/// those values. Returns their operations, each with its new path.
fn restate_named(api: &Api, own: &mut ResourceMapping) -> Vec<(usize, String)> {
    let (stated, mut restated) = (own.clone(), Vec::new());
    let is_list =
        |call: &OperationMapping| stated.list.iter().any(|one| one.position == call.position);
    for call in own.calls_mut().filter(|call| !is_list(call)) {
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
            let segments = segments.map(|((own, old), new)| if old == new { own } else { new });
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
    own: &ResourceMapping,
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
    for ((topic, slot), is_open) in slots.into_iter().zip(unnamed(own)) {
        if let Some(before) = slot.filter(|_| is_open)
            && let Some(call) = with_inherited(api, own, before)
            && let Some(index) = lookup::index(api, &call)
        {
            *slot = Some(index);
            decided[before] = Some("the mapping uses another operation instead");
            let because = format!("`{call}` has the constants of the mapping's create");
            proposal.reasons.push(topic.because("mapping", because));
        }
    }
}

fn steps(proposal: &Proposal) -> [Option<usize>; 4] {
    [
        proposal.read,
        proposal.update,
        proposal.delete,
        proposal.list,
    ]
}

/// Which of the [`steps`] the entry leaves to inference.
fn unnamed(own: &ResourceMapping) -> [bool; 4] {
    let is_open = |step: &Option<OperationMapping>| step.iter().all(|one| one.named().is_none());
    let is_read_in_list = own.read.iter().any(|one| one.list.is_some());
    [
        is_open(&own.read),
        is_open(&own.update),
        is_open(&own.delete),
        is_open(&own.list) && !is_read_in_list,
    ]
}

fn named(api: &Api, step: &Option<OperationMapping>) -> Option<usize> {
    lookup::index(api, step.as_ref()?.named()?)
}

/// The method and path of the operation at `index` with the constants of the entry's create, except where its read
/// keeps the parameter. A read that the entry does not name follows the update and the delete.
fn with_inherited(api: &Api, own: &ResourceMapping, index: usize) -> Option<String> {
    let create = &api.operations[named(api, &own.create)?].path;
    let (origin, operation) = (api.narrowed.get(create)?, &api.operations[index]);
    let [origin, own_key] = [origin, &operation.path].map(|path| infer::key(path));
    let shared = origin.split('/').zip(own_key.split('/'));
    let shared = shared.take_while(|(one, other)| one == other).count();
    let others = match named(api, &own.read) {
        None => [&own.update, &own.delete].map(|step| named(api, step)),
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
    own: &ResourceMapping,
) -> Option<&'p Proposal> {
    match &own.at {
        Some(at) => Some(&proposals[at_path(api, proposals, &at.value)?]),
        None => proposals.iter().find(|one| one.name == name),
    }
}

/// An entry that has the name of a proposal and its create means that proposal, also with the constants in its `at`.
fn select_documented(api: &Api, mapping: &mut Mapping, documented: &[Proposal]) {
    let entries = mapping.resources.iter();
    let taken = entries.filter_map(|(name, own)| selected(api, documented, name, own)?.create);
    let taken = Vec::from_iter(taken);
    for (name, own) in &mut mapping.resources {
        let create = named(api, &own.create).and_then(|index| stated_path::origin(api, index));
        let is_free = |index: &usize| {
            let mut ignored = mapping.ignore.iter();
            !taken.contains(index)
                && !ignored.any(|one| lookup::means(&one.value, &api.operations[*index]))
        };
        if let Some(at) = &mut own.at
            && at_path(api, documented, &at.value).is_none()
            && let Some(create) = create.filter(is_free)
            && let Some(proposal) =
                (documented.iter()).find(|one| one.name == *name && one.create == Some(create))
        {
            at.value.clone_from(&proposal.at);
        }
    }
}

/// Released mappings may select or ignore a type that was inferred from constants, so inference keeps its operations.
fn release_mentioned(api: &mut Api, mapping: &Mapping, provider: &str, documented: &[Proposal]) {
    let (first, withheld) = (
        infer::proposable(api).len(),
        std::mem::take(&mut api.withheld),
    );
    let all = former_names::propose(api, mapping, provider);
    let entries = mapping.resources.iter();
    let entries = entries.filter(|(name, own)| selected(api, documented, name, own).is_none());
    let entries = entries.filter_map(|(name, own)| selected(api, &all, name, own));
    let patterns = mapping.ignore.iter().map(|one| one.value.as_str());
    let patterns =
        patterns.filter(|text| !documented.iter().any(|one| glob::text(text, &one.name)));
    let ignored =
        patterns.flat_map(|text| all.iter().filter(move |one| glob::text(text, &one.name)));
    let mentioned = Vec::from_iter(entries.chain(ignored));
    // A type of the document may have owed its name to a collision with one of them.
    let needs_all = (mentioned.iter()).any(|one| one.operations().all(|index| index < first));
    let is_needed = |index: usize| {
        needs_all || (mentioned.iter()).any(|one| one.operations().any(|own| own == index))
    };
    let narrowed = api.operations.split_off(first).into_iter().zip(first..);
    let (needed, others): (Vec<_>, Vec<_>) = narrowed.partition(|(_, index)| is_needed(*index));
    api.withheld = withheld - needed.len();
    (api.operations).extend(needed.into_iter().chain(others).map(|(one, _)| one));
}
