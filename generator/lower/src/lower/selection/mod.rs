//! Applies the mapping's `resources` and `ignore` to the inferred proposals (groups of operations): which become part
//! of the provider, under which names, and with which operations.

mod bare_list;
pub mod constants;
pub mod draft_names;
pub mod entities;
pub mod extent;
pub mod mapped_resources;
pub mod opt_in;
pub mod singleton;

use crate::diagnostic::{Code, Diagnostic, Sink};
use crate::infer::{self, Proposal};
use crate::model::data::InferredName;
use tfsdk_conventions::collections::OrderBy;

use crate::lower::reference::{lookup, methods};
use crate::mapping::{Mapping, Placed, ResourceMapping, Step};
use crate::model::{Fact, Reason, Topic};
use crate::openapi::{self, Api};
use crate::source::glob;
use std::collections::BTreeMap;

/// Returns the proposals as the mapping renames, ignores and completes them. `decided` gets, by operation index, why
/// the mapping leaves an operation unused.
pub fn select(
    api: &Api,
    mut proposals: Vec<Proposal>,
    mapping: &Mapping,
    decided: &mut [Option<&'static str>],
    sink: &mut Sink,
) -> Vec<Proposal> {
    for ignored in &mapping.ignore {
        ignore(api, &mut proposals, ignored, decided, sink);
    }
    let mut described: BTreeMap<String, &String> = BTreeMap::new();
    for (name, resource) in &mapping.resources {
        if let Some(element) = &resource.element {
            proposals.retain(|proposal| proposal.name != *name);
            proposals.extend(mapped_resources::propose_element(api, name, element, sink));
            continue;
        }
        if proposals.iter().all(|proposal| proposal.name != *name) {
            proposals.extend(mapped_resources::propose(name, resource));
        }
        if let Some(at) = resource.at.as_ref().map(|at| &at.value)
            && at_path(api, &proposals, at).is_none()
        {
            proposals.extend(mapped_resources::propose_at(api, name, resource, at));
        }
        let Some(index) = claim(api, &mut proposals, name, resource, sink) else {
            continue;
        };
        let path = infer::path(api, &proposals[index]).to_owned();
        if !path.is_empty()
            && let Some(other) = described.insert(path, name)
        {
            sink.push(
                Diagnostic::error(
                    Code::MappingContradiction,
                    format!("`{other}` and `{name}` manage the same API object"),
                )
                .at(&mapping.resources[other].position, "described here")
                .at(&resource.position, "and here")
                .help("merge the two entries"),
            );
        }
        let proposal = &mut proposals[index];
        rename(proposal, name, resource);
        bare_list::make_singleton(api, proposal, resource);
        replace_operations(api, proposal, resource, decided, sink);
        singleton::settle(api, proposal, resource);
        constants::inherit(api, proposal, resource, decided);
        refuse_deleting_then(api, proposal, resource, sink);
        for step in &resource.skip {
            match step {
                Step::Read => {
                    skip(&mut proposal.read, decided);
                    proposal
                        .reasons
                        .push(Fact::Unread.because("the mapping skips its read"));
                }
                Step::Update => skip(&mut proposal.update, decided),
                Step::Delete => skip(&mut proposal.delete, decided),
            }
        }
    }
    drop_misread_lists(api, mapping, &mut proposals);
    proposals.order_by(|a, b| a.name.cmp(&b.name));
    proposals
}

/// Inference takes a response that is a list or a page for one object. The mapping outranks that by naming it as a list.
fn drop_misread_lists(api: &Api, mapping: &Mapping, proposals: &mut Vec<Proposal>) {
    let is_mapped = |one: &Proposal| mapping.resources.contains_key(&one.name);
    let is_union = |index: &usize| {
        api.operations[*index]
            .success()
            .is_some_and(|one| matches!(api.schema(one).shape, openapi::Shape::Union(_)))
    };
    let lists = Vec::from_iter(
        proposals
            .iter()
            .filter(|one| is_mapped(one))
            .filter_map(|one| one.list)
            .filter(is_union),
    );
    proposals.retain(|one| is_mapped(one) || !one.read.is_some_and(|read| lists.contains(&read)));
}

/// Applies one entry of `ignore`: a tag, a path or a name.
fn ignore(
    api: &Api,
    proposals: &mut Vec<Proposal>,
    ignored: &Placed<String>,
    decided: &mut [Option<&'static str>],
    sink: &mut Sink,
) {
    let mut report = |what: &str, value: &str, known: Vec<String>| {
        let message = lookup::lacks(what, value);
        lookup::unmatched(sink, &ignored.position, message, value, known);
    };
    if let Some(tag) = ignored.value.strip_prefix("tag:") {
        if !ignore_paths(api, proposals, &ignored.value) {
            let known = api.operations.iter().flat_map(|one| one.tags.clone());
            report("tag", tag, known.collect());
        }
        return;
    }
    if ignored.value.contains('/') {
        if !ignore_paths(api, proposals, &ignored.value) {
            let known = api.operations.iter().map(openapi::Operation::call);
            report("path or operation", &ignored.value, known.collect());
        }
        return;
    }
    let before = proposals.len();
    proposals.retain(|proposal| {
        let kept =
            !lookup::any_alternative(&ignored.value, |name| glob::text(name, &proposal.name));
        for index in proposal.operations().filter(|_| !kept) {
            decided[index] = Some("the mapping ignores it");
        }
        kept
    });
    if proposals.len() == before {
        report("resource", &ignored.value, names(proposals));
    }
}

/// The index of the proposal that an entry refers to. Another one with the entry's name is renamed.
fn claim(
    api: &Api,
    proposals: &mut [Proposal],
    name: &String,
    resource: &ResourceMapping,
    sink: &mut Sink,
) -> Option<usize> {
    let wanted = match &resource.at {
        Some(at) => at_path(api, proposals, &at.value).ok_or((&at.position, "path", &at.value)),
        None => proposals
            .iter()
            .position(|proposal| proposal.name == *name)
            .ok_or((&resource.position, "resource", name)),
    };
    let index = match wanted {
        Ok(index) => index,
        Err((position, "path", at)) if let Some(create) = mapped_resources::create_at(api, at) => {
            mapped_resources::report_unread(name, create, position, sink);
            return None;
        }
        Err((position, what, value)) => {
            let known = match what {
                "path" => paths(api, proposals),
                _ => names(proposals),
            };
            lookup::unmatched(sink, position, lookup::lacks(what, value), value, known);
            return None;
        }
    };
    if let Some(other) = proposals
        .iter()
        .position(|proposal| proposal.name == *name)
        .filter(|other| *other != index)
    {
        let noun = proposals[other].noun.clone();
        proposals[other].name = format!("{name}_{noun}");
    }
    Some(index)
}

fn rename(proposal: &mut Proposal, name: &String, resource: &ResourceMapping) {
    // The lock may have renamed the proposal; its reason still has the inferred name.

    let is_inferred =
        Reason::all::<InferredName<'_>>(&proposal.reasons).any(|one| one.name == name);
    if resource.at.is_some() && !is_inferred {
        Topic::retract(&[Topic::NAME], &mut proposal.reasons);
        proposal
            .reasons
            .push(infer::reason("name.mapping", "the mapping names it"));
    }
    proposal.name.clone_from(name);
}

/// Puts the operations that the entry names in place of the inferred ones.
fn replace_operations(
    api: &Api,
    proposal: &mut Proposal,
    resource: &ResourceMapping,
    decided: &mut [Option<&'static str>],
    sink: &mut Sink,
) {
    let name = &proposal.name;
    let mut in_list = None;
    for (verb, slot, own) in [
        ("create", &mut proposal.create, &resource.create),
        ("read", &mut proposal.read, &resource.read),
        ("update", &mut proposal.update, &resource.update),
        ("delete", &mut proposal.delete, &resource.delete),
        ("list", &mut proposal.list, &resource.list),
    ] {
        if let Some(own) = own {
            let before = *slot;
            *slot = lookup::find(api, own, sink).or(before);
            if let (Some(_), Some(index)) = (&own.call, *slot) {
                methods::report(verb, &api.operations[index], &own.position, sink);
            }

            if let (true, Some(list)) = (own.call.is_none(), &own.list) {
                // The mapping reads the object from a list, even if an operation reads it alone.
                in_list = lookup::called(api, list, sink);
                if let Some(index) = in_list {
                    methods::report("list", &api.operations[index], &list.position, sink);
                }
                *slot = None;
            }
            if own.call.is_none() && own.list.is_none() && slot.is_none() {
                let message = format!("no operation was found to {verb} `{name}`");
                sink.push(
                    Diagnostic::error(Code::MappingUnmatched, message)
                        .at(&own.position, "described here")
                        .help(format!(
                            "name it as the `call` of `{verb}`, or remove `{verb}`"
                        )),
                );
            }
            if let Some(index) = before.filter(|_| before != *slot) {
                decided[index] = Some("the mapping uses another operation instead");
            }
        }
    }
    proposal.list = in_list.or(proposal.list);
    if in_list.is_some() {
        // An object in a list is no singleton, even if inference took the list for one.
        proposal.form = infer::Form::Item;
    }
}

fn refuse_deleting_then(
    api: &Api,
    proposal: &Proposal,
    resource: &ResourceMapping,
    sink: &mut Sink,
) {
    let name = &proposal.name;
    let following = resource.then.iter();
    for then in following.filter(|then| !then.when.is_of_deletion()) {
        let called = lookup::find(api, &then.operation, &mut Sink::default());
        if called.is_some() && called == proposal.delete {
            sink.push(
                Diagnostic::error(
                    Code::MappingContradiction,
                    format!("`{name}` would be deleted right after it is created"),
                )
                .at(&then.operation.position, "this is its delete operation")
                .help("name an operation that finishes setting up the object"),
            );
        }
    }
}

fn skip(slot: &mut Option<usize>, decided: &mut [Option<&'static str>]) {
    if let Some(index) = slot.take() {
        decided[index] = Some("the mapping lists it under `skip`");
    }
}

/// Removes the operations that match `METHOD /path`, `/path` or `/path/**`. Returns whether there were any.
fn ignore_paths(api: &Api, proposals: &mut Vec<Proposal>, pattern: &str) -> bool {
    let ignored: Vec<bool> = api
        .operations
        .iter()
        .map(|operation| lookup::means(pattern, operation))
        .collect();
    for proposal in proposals.iter_mut() {
        for slot in [
            &mut proposal.create,
            &mut proposal.read,
            &mut proposal.update,
            &mut proposal.delete,
            &mut proposal.list,
        ] {
            *slot = slot.filter(|index| !ignored[*index]);
        }
    }
    proposals.retain(|proposal| {
        proposal.create.is_some() || proposal.read.is_some() || proposal.list.is_some()
    });
    ignored.contains(&true)
}

/// The proposal that `at` means: by its own path, else by its collection, else by where it is created.
fn at_path(api: &Api, proposals: &[Proposal], at: &str) -> Option<usize> {
    let is = |at: &str, path: &str| {
        !path.is_empty() && infer::key(&infer::with_version_of(at, path)) == infer::key(path)
    };
    let find = |fits: &dyn Fn(&Proposal) -> bool| proposals.iter().position(fits);
    let item = format!("{}/{{id}}", at.trim_end_matches('/'));
    find(&|one| one.at == at)
        .or_else(|| find(&|one| is(at, infer::path(api, one))))
        .or_else(|| find(&|one| is(&item, infer::path(api, one))))
        .or_else(|| {
            find(&|one| {
                one.create
                    .is_some_and(|create| is(at, &api.operations[create].path))
            })
        })
        .or_else(|| {
            let is_item = |delete: usize| {
                [at, &item]
                    .iter()
                    .any(|at| is(at, &api.operations[delete].path))
            };
            find(&|one| one.is(Fact::ReadElsewhere) && one.delete.is_some_and(is_item))
        })
}

fn names(proposals: &[Proposal]) -> Vec<String> {
    proposals
        .iter()
        .map(|proposal| proposal.name.clone())
        .collect()
}

fn paths(api: &Api, proposals: &[Proposal]) -> Vec<String> {
    proposals
        .iter()
        .flat_map(|proposal| {
            let path = infer::path(api, proposal);
            let collection = path
                .rsplit_once('/')
                .filter(|(_, last)| last.ends_with('}'));
            [Some(path), collection.map(|(above, _)| above)]
        })
        .flatten()
        .map(str::to_owned)
        .collect()
}

/// Drops each assembled proposal whose create an entry uses under another name.
pub fn yield_to_entries(api: &Api, mapping: &Mapping, proposals: &mut Vec<Proposal>) {
    proposals.retain(|proposal| {
        let Some(create) = proposal.create.filter(|_| proposal.is(Fact::Assembled)) else {
            return true;
        };
        let mut entries = mapping.resources.iter();
        !entries.any(|(name, own)| {
            let call = own.create.as_ref().and_then(|own| own.call.as_deref());
            let is_named =
                call.is_some_and(|call| lookup::is_called(call, &api.operations[create]));
            is_named && own.at.is_none() && own.read.is_some() && *name != proposal.name
        })
    });
}

/// Removes the writes of proposals whose create the mapping lists as an action or ephemeral resource. Reads stay.
pub fn without_claimed(
    api: &openapi::Api,
    proposals: Vec<Proposal>,
    mapping: &Mapping,
) -> Vec<Proposal> {
    let actions = mapping.actions.values().map(|entry| &entry.operation);
    let ephemeral = mapping.ephemeral.values().map(|entry| &entry.open);
    let mut discarded = Sink::default();
    let claimed: Vec<usize> = actions
        .chain(ephemeral)
        .filter_map(|entry| lookup::find(api, entry, &mut discarded))
        .collect();
    let open = proposals.into_iter().filter_map(|mut proposal| {
        let has_entry = mapping.resources.contains_key(&proposal.name);
        if has_entry
            || !proposal
                .create
                .is_some_and(|index| claimed.contains(&index))
        {
            return Some(proposal);
        }
        (proposal.create, proposal.update, proposal.delete) = (None, None, None);
        (proposal.read.is_some() || proposal.list.is_some()).then_some(proposal)
    });
    open.collect()
}
