//! Completes a child with the operations at its top-level path: a boat that is created and read below `/piers/{pierId}`
//! is deleted with `DELETE /boats/{boatId}`.

use super::evidence::fields::{self, Object};
use super::request_fields::RequestFields;
use super::{Form, Proposal, create, key, names, parameters, path, reason, takes_object, wording};
use crate::model::{Fact, Topic};
use crate::naming::fold;
use crate::openapi::{Api, Method, Operation};
use std::collections::HashMap;
use tfsdk_conventions::id;

/// The operations whose paths end in a parameter, by their noun.
type Items = HashMap<String, Vec<usize>>;

/// Gives each child the delete and the fuller update that it has at a shorter path. The proposal of that path keeps only
/// its list, unless it has a create of its own.
pub fn complete(api: &Api, proposals: &mut Vec<Proposal>) {
    let mut items = Items::new();
    for (index, operation) in super::proposable(api).iter().enumerate() {
        if key(&operation.path).ends_with("/{}") {
            let noun = names::noun_of(&operation.path);
            items.entry(noun).or_default().push(index);
        }
    }
    for at in 0..proposals.len() {
        let Some(writes) = writes_of(api, &items, &proposals[at]) else {
            continue;
        };
        let owner = proposals.iter().position(|other| {
            let mut own = other.operations();
            own.any(|index| writes.contains(&index))
        });
        let is_own_resource = owner.is_some_and(|owner| has_own_create(&proposals[owner]));
        // The hooks of a repository may have the schema of `/hooks`, and be other objects with the same ids.
        if is_own_resource && !refers_to_parent(api, &proposals[at]) {
            continue;
        }
        if adopt(api, &writes, &mut proposals[at])
            && let Some(owner) = owner.filter(|_| !is_own_resource)
        {
            let list = proposals[owner].list;
            proposals[owner] = Proposal {
                list,
                reasons: vec![
                    Fact::ListedEverywhere.because("it lists the objects of all parents"),
                ],
                ..Proposal::default()
            };
        }
    }
    proposals.retain(|proposal| proposal.operations().next().is_some());
}

fn has_own_create(proposal: &Proposal) -> bool {
    proposal.create.is_some() && !proposal.is(Fact::PutOnItem) && !proposal.is(Fact::PostOnItem)
}

/// The operations at the one shorter path that has the objects of `child`.
fn writes_of(api: &Api, items: &Items, child: &Proposal) -> Option<Vec<usize>> {
    let read = &api.operations[child.read?];
    if child.form != Form::Item || !child.is(Fact::PostOnCollection) {
        return None;
    }
    let namesakes = items.get(&names::noun_of(&read.path))?.iter().copied();
    let shorter = namesakes.filter(|index| lacks_parents(&api.operations[*index].path, &read.path));
    let all = Vec::from_iter(shorter);
    let first = &api.operations[*all.first()?];
    let mut operations = all.iter().map(|index| &api.operations[*index]);
    if operations
        .clone()
        .any(|one| key(&one.path) != key(&first.path))
    {
        return None;
    }
    let other_read = operations.find(|one| one.method == Method::Get);
    has_same_objects(api, read, other_read, &first.path).then_some(all)
}

/// Whether `short` is `long` without one or more parents before the last collection.
fn lacks_parents(short: &str, long: &str) -> bool {
    let (short, long) = (key(short), key(long));
    let Some((prefix, _)) = short.trim_end_matches("/{}").rsplit_once('/') else {
        return false;
    };
    let parents = long.strip_suffix(&short[prefix.len()..]);
    let parents = parents.and_then(|above| above.strip_prefix(prefix));
    parents.is_some_and(|parents| parents.starts_with('/') && parents.ends_with("/{}"))
}

/// Whether the shorter path takes the same id, and its read returns the same properties. Without a read, the
/// parameters must have the same name, and not just `id`.
fn has_same_objects(api: &Api, read: &Operation, other: Option<&Operation>, short: &str) -> bool {
    let noun = names::noun_of(&read.path);
    let Some((own, theirs)) = parameters(&read.path).pop().zip(parameters(short).pop()) else {
        return false;
    };
    // A name is unique only within its parent.
    let is_id = fields::own_key(&own, &noun).is_some_and(|kind| id::OPAQUE.contains(&kind));
    if !is_id || !fields::is_same_key(&own, &theirs, &noun) {
        return false;
    }
    let Some(other) = other else {
        return own == theirs && !id::OPAQUE.contains(&own.as_str());
    };
    let object = create::returned(api, read, &read.path);
    !object.is_empty() && object == create::returned(api, other, &read.path)
}

/// Whether the object has a property for its parent, such as `pierId`.
fn refers_to_parent(api: &Api, child: &Proposal) -> bool {
    let segments = super::fixed_segments(path(api, child));
    let (Some(read), [.., parent, collection]) = (child.read, &segments[..]) else {
        return false;
    };
    let parent = fold(&names::noun_of(parent));
    let object = Object::returned(api, &api.operations[read], &names::noun_of(collection));
    object.own.get(&parent).is_some() || object.own.get(&format!("{parent}id")).is_some()
}

/// Takes a delete that the child lacks, and an update that accepts more of its fields. Returns whether it took any.
fn adopt(api: &Api, writes: &[usize], child: &mut Proposal) -> bool {
    let with = |method| {
        let mut all = writes.iter().copied();
        all.find(|index| api.operations[*index].method == method)
    };
    let because = |index: usize| {
        let call = api.operations[index].call();
        format!("`{call}` addresses the same objects without their parent")
    };
    let before = (child.update, child.delete);
    if let (None, Some(delete)) = (child.delete, with(Method::Delete)) {
        child.delete = Some(delete);
        child
            .reasons
            .push(reason("delete.elsewhere", because(delete)));
    }
    for update in [Method::Patch, Method::Put].into_iter().filter_map(with) {
        if !wording::only_creates(&api.operations[update]) && accepts_more(api, update, child) {
            child.update = Some(update);
            Topic::retract(&[Topic::UPDATE], &mut child.reasons);
            child
                .reasons
                .push(reason("update.elsewhere", because(update)));
        }
    }
    before != (child.update, child.delete)
}

/// Whether `update` accepts every field of the create that the present update does, and one more.
pub(super) fn accepts_more(api: &Api, update: usize, proposal: &Proposal) -> bool {
    let Some(create) = proposal.create.filter(|_| takes_object(api, update)) else {
        return false;
    };
    let noun = names::noun_of(path(api, proposal));
    let created = RequestFields::of(api, create);
    let accepted = |index: usize| {
        let mut fields = RequestFields::of(api, index).fields() & created.fields();
        fields.retain(|name| fields::own_key(name, &noun) != Some("id"));
        fields
    };
    let is_json_patch =
        |index: usize| super::commands(api, &api.operations[index], |_| true).is_some();
    if proposal.update.is_some_and(is_json_patch) {
        return false;
    }
    let (present, offered) = (
        proposal.update.map(accepted).unwrap_or_default(),
        accepted(update),
    );
    offered.is_superset(&present) && offered.len() > present.len()
}
