//! Merges the mapping entry that the pairing search produced for a resource with the user's entry, whose keys win.

use crate::fit::body::Body;
use crate::fit::paths;
use crate::infer::{self, Proposal};
use crate::lower::context::Context;
use crate::lower::operation::tasks;
use crate::lower::reference::{lookup, stated_path};
use crate::mapping::{Id, Mapping, OperationMapping, ResourceMapping};
use crate::model::data::Paired;
use crate::model::{Reason, Told};
use crate::naming;
use crate::openapi::Operation;
use crate::source::Sources;

/// The user's entry, completed with the keys that the search found. `None` if the search found none.
pub fn with_paired(
    context: Context<'_>,
    proposal: &Proposal,
    user_entry: Option<&ResourceMapping>,
) -> Option<ResourceMapping> {
    let mut paired = read(context, proposal)?;
    let has_call = |step: &OperationMapping, index| {
        step.named()
            .and_then(|call| lookup::index(context.api, call))
            == index
    };
    paired
        .create
        .as_ref()
        .filter(|step| has_call(step, proposal.create))?;
    if let Some(id) = user_entry.and_then(|entry| entry.identity.id.as_ref()) {
        release_keys(context, proposal, &mut paired, &id.value);
    }
    let mut entry = user_entry
        .cloned()
        .unwrap_or_else(|| ResourceMapping::at(&paired.position));
    let steps = [
        (&mut entry.create, paired.create, proposal.create),
        (
            &mut entry.read,
            paired.read,
            proposal.read.or(proposal.list),
        ),
        (&mut entry.update, paired.update, proposal.update),
        (&mut entry.delete, paired.delete, proposal.delete),
        (&mut entry.list, paired.list, proposal.list),
    ];
    for (step, paired, index) in steps {
        if let Some(mut paired) = paired.filter(|step| has_call(step, index)) {
            paired.unwrap.take_if(|_| entry.envelope.is_some());
            *step = Some(merged(step.take(), paired));
        }
    }
    paired
        .identity
        .id
        .take_if(|id| is_wrong_id(context, proposal, &id.value));
    if entry.identity.id.is_none() && entry.identity.find.is_none() {
        (entry.identity.id, entry.identity.find) = (paired.identity.id, paired.identity.find);
    }
    if entry.then.is_empty() && proposal.update.is_some() {
        entry.then = paired.then;
        paired.attributes.append(&mut entry.attributes);
        entry.attributes = paired.attributes;
    }
    Some(entry)
}

/// Restores the document's names for the last parameters of the item's path, which the user's `id` fills. The
/// search has written its own keys there, as in `/jobs/{id}` for `/jobs/{job}`, and a placeholder would win over `id`.
fn release_keys(context: Context<'_>, proposal: &Proposal, paired: &mut ResourceMapping, id: &Id) {
    let count = match id {
        Id::Attributes(names) => names.len(),
        Id::Told(_) => 1,
    };
    let (item, step) = match proposal.read {
        Some(read) => (Some(read), &paired.read),
        None => (proposal.delete, &paired.delete),
    };
    let has_key = |item: &&Operation| infer::key(&item.path).ends_with("{}");
    let Some(item) = context.operation(item).filter(has_key) else {
        return;
    };
    let last = Vec::from_iter(infer::parameters(&item.path).into_iter().rev().take(count));
    let mut keys = stated_path::bound(step.as_ref(), item);
    keys.retain(|parameter, _| last.contains(parameter));
    if let Id::Told(told) = id {
        keys.retain(|_, key| is_other_argument(context, proposal, paired, key, told));
    }
    for (step, index) in [
        (&mut paired.read, proposal.read),
        (&mut paired.update, proposal.update),
        (&mut paired.delete, proposal.delete),
    ] {
        let Some(operation) = context.operation(index) else {
            continue;
        };
        let bound = stated_path::bound(step.as_ref(), operation);
        let Some(call) = step.as_mut().and_then(|step| step.call.as_mut()) else {
            continue;
        };
        for (parameter, key) in &keys {
            if bound.get(parameter) == Some(key) {
                *call = call.replace(&format!("{{{key}}}"), &format!("{{{parameter}}}"));
            }
        }
    }
}

/// Whether the search's `key` is an argument of the create, such as `name`, although the id is `told` elsewhere, such as at
/// `/metadata/guid`.
fn is_other_argument(
    context: Context<'_>,
    proposal: &Proposal,
    paired: &ResourceMapping,
    key: &str,
    told: &Told,
) -> bool {
    let is_key = |property: &str| naming::fold(property) == naming::fold(key);
    if let Told::Answer(pointer) = told
        && pointer.rsplit('/').next().is_some_and(is_key)
    {
        return false;
    }
    let api = context.api;
    let wrap = paired.create.as_ref().and_then(|step| step.wrap.as_deref());
    let create = context.operation(proposal.create);
    let request = Body::request(api, create, wrap.unwrap_or_default());
    request.names(api).iter().any(|property| is_key(property))
}

/// Whether the search has found the `id` at a path that the document lacks, such as a key of a map, or in place of a
/// task's result.
fn is_wrong_id(context: Context<'_>, proposal: &Proposal, id: &Id) -> bool {
    let Some(create) = context.operation(proposal.create) else {
        return false;
    };
    if let Id::Told(Told::Answer(pointer)) = id
        && paths::response_lacks(context.api, create, pointer)
    {
        return true;
    }
    let sent = create.body().and_then(|body| body.schema.as_ref());
    let task = sent.and_then(|sent| {
        tasks::in_place_of_object(context, create, &infer::flat(context.api, sent))
    });
    task.is_some_and(|task| !task.wait.result.is_empty())
}

/// Reads the entry that the search has found as if the mapping had it.
fn read(context: Context<'_>, proposal: &Proposal) -> Option<ResourceMapping> {
    let Paired(entry) = Reason::find(&proposal.reasons)?;
    let (sources, mut mapping) = (Sources::default(), Mapping::default());
    let file = sources.add("entry.json".as_ref(), entry.to_string()).ok()?;
    let name = format!("paired_{}", proposal.create?);
    mapping
        .read_entry(
            "resources",
            &name,
            &sources.file(file).tree,
            context.api.file,
        )
        .then_some(())?;
    let mut entry = mapping.resources.remove(&name)?;
    // The search names properties as the document has them.
    for line in entry.attributes.values_mut() {
        line.undoes_conventions = true;
    }
    Some(entry)
}

/// Completes the user's keys for one operation with those that the search found.
fn merged(own: Option<OperationMapping>, paired: OperationMapping) -> OperationMapping {
    let Some(mut own) = own else {
        return paired;
    };
    own.unwrap = own.unwrap.or(paired.unwrap);
    if own.body.is_none() && own.wrap.is_none() && own.query.is_empty() {
        (own.body, own.wrap, own.query) = (paired.body, paired.wrap, paired.query);
    }
    if own.named().is_none() {
        (own.call, own.list, own.same) = (paired.call, paired.list, paired.same);
    }
    own
}
