//! Completes resources whose operations are spread over several paths, such as a read at `/users/{id}` and a delete at
//! `/admin/users/{id}`.

use super::paths::Paths;
use super::request_fields::RequestFields;
use super::{Form, Proposal, create, names, parameters, path, reason, takes_object, wording};
use crate::lexicon::nouns;
use crate::model::{Fact, Topic};
use crate::openapi::{Api, Method};
use std::collections::{BTreeMap, BTreeSet};

/// Adds to `proposals` the reads, updates and deletes at such other paths, and removes the read-only proposals that it
/// merges into a resource.
pub fn complete(api: &Api, paths: &Paths<'_>, proposals: &mut Vec<Proposal>) {
    read_elsewhere(api, proposals);
    for proposal in proposals.iter_mut().filter(|one| one.form == Form::Item) {
        if let Some(create) = proposal.create {
            write_under_prefix(api, paths, proposal, create);
            update_below(api, paths, proposal, create);
        }
    }
}

/// Joins the writes at `/admin/users/{name}` and the read at `/users/{name}`.
fn read_elsewhere(api: &Api, proposals: &mut Vec<Proposal>) {
    let kind = |proposal: &Proposal| {
        let path = path(api, proposal);
        (names::noun_of(path), parameters(path).len())
    };
    let items = || {
        let all = proposals.iter().enumerate();
        all.filter(|(_, one)| one.form == Form::Item)
    };
    let mut readers: BTreeMap<_, Vec<usize>> = BTreeMap::new();
    for (index, reader) in items().filter(|(_, one)| one.read.is_some() && one.create.is_none()) {
        readers.entry(kind(reader)).or_default().push(index);
    }
    let mut pairs = BTreeMap::new();
    for (index, writer) in items().filter(|(_, one)| one.read.is_none() && one.delete.is_some()) {
        let mut namesakes = readers.get(&kind(writer)).into_iter().flatten();
        let reader = namesakes.find(|reader| returns_objects_of(api, &proposals[**reader], writer));
        if let Some(reader) = reader {
            pairs.entry(*reader).or_insert(index);
        }
    }
    for (reader, writer) in &pairs {
        let reader = proposals[*reader].clone();
        let writer = &mut proposals[*writer];
        (writer.read, writer.list) = (reader.read, writer.list.or(reader.list));
        Topic::retract(&[Topic::READ], &mut writer.reasons);
        let because = format!(
            "`GET {}` has the same response as the create",
            path(api, &reader)
        );
        writer.reasons.push(Fact::ReadElsewhere.because(because));
    }
    for reader in pairs.keys().rev() {
        proposals.remove(*reader);
    }
}

/// Whether `reader` returns the objects of `writer`, by the same parameters.
fn returns_objects_of(api: &Api, reader: &Proposal, writer: &Proposal) -> bool {
    let (Some(read), Some(create)) = (reader.read, writer.create) else {
        return false;
    };
    let (read, create) = (&api.operations[read], &api.operations[create]);
    let (read_key, write_key) = (super::key(&read.path), super::key(path(api, writer)));
    let is_prefixed = write_key.ends_with(&read_key) || read_key.ends_with(&write_key);
    let object = create::returned(api, read, &read.path);
    let created = create::returned(api, create, &read.path);
    let is_same = object == created || is_prefixed && created.is_subset(&object);
    !object.is_empty()
        && reader.delete.is_none()
        && is_same
        && (is_prefixed || parameters(&read.path) == parameters(path(api, writer)))
}

/// Takes the update and the delete from `/admin/users/{id}` for an object at `/users/{id}`.
fn write_under_prefix(api: &Api, paths: &Paths<'_>, proposal: &mut Proposal, create: usize) {
    if proposal.delete.is_some() || proposal.read.is_none() {
        return;
    }
    let item_key = paths.key(path(api, proposal));
    let is_prefixed = |other: &str| {
        let mut cuts = other.match_indices("/admin/").map(|(at, _)| at);
        cuts.any(|at| item_key == [&other[..at], &other[at + "/admin".len()..]].concat())
    };
    let mut groups = paths.by_key.iter();
    let Some((key, group)) = groups.find(|(key, _)| is_prefixed(key)) else {
        return;
    };
    let collection = key.strip_suffix("/{}").unwrap_or(key);
    if group.contains_key(&Method::Get) || paths.at(collection, Method::Post).is_some() {
        return;
    }
    let mut adopt = |rule, index: Option<usize>| {
        let because = |index: usize| {
            let call = api.operations[index].call();
            format!("`{call}` is at the item's path, under a prefix")
        };
        let reasons = index.map(|index| reason(rule, because(index)));
        proposal.reasons.extend(reasons);
        index
    };
    proposal.delete = adopt("delete.elsewhere", group.get(&Method::Delete).copied());
    if proposal.update.is_none() {
        let writes = [Method::Patch, Method::Put].map(|method| group.get(&method).copied());
        let mut writes = writes.into_iter().flatten();
        let update = writes.find(|index| !shared_fields(api, *index, create).is_empty());
        proposal.update = adopt("update.elsewhere", update);
    }
}

/// Uses a write at a subpath such as `…/{id}/tune` as the update, if the object has none or its POST only creates.
fn update_below(api: &Api, paths: &Paths<'_>, proposal: &mut Proposal, create: usize) {
    let repeats_create =
        proposal.update == Some(create) && wording::only_creates(&api.operations[create]);
    let item = paths.key(path(api, proposal));
    let has_update = [Method::Put, Method::Patch].map(|method| paths.at(&item, method));
    let has_update = has_update
        .into_iter()
        .flatten()
        .any(|index| index != create);
    if has_update || proposal.update.is_some() && !repeats_create {
        return;
    }
    let writes = nouns::OWN_PARTS.iter().flat_map(|part| {
        let key = format!("{item}/{part}");
        [Method::Patch, Method::Put, Method::Post].map(|method| paths.at(&key, method))
    });
    // One shared name may be chance, and a part that the create takes as a whole is another object.
    let Some(update) = writes
        .flatten()
        .find(|index| shared_fields(api, *index, create).len() > 1)
    else {
        return;
    };
    proposal.update = Some(update);
    let reasons = &mut proposal.reasons;
    Topic::retract(&[Topic::UPDATE], reasons);
    let call = api.operations[update].call();
    let because = format!("`{call}` accepts fields of the create, and the item has no update");
    reasons.push(Fact::UpdateBelow.because(because));
}

fn shared_fields(api: &Api, update: usize, create: usize) -> BTreeSet<String> {
    if !takes_object(api, update) {
        return BTreeSet::new();
    }
    RequestFields::of(api, update).fields() & RequestFields::of(api, create).fields()
}
