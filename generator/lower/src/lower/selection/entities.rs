//! Applies the vendor extensions that name resources and assign operations to them. `x-speakeasy-entity-operation:
//! Pet#create` makes its operation the create of the *entity* `Pet`, which becomes the resource `pet`. Extensions
//! override the proposals (groups of operations) inferred from paths, and the mapping overrides both.

use crate::diagnostic::{Code, Diagnostic, Sink};
use crate::infer::{self, Form, Proposal};
use crate::model::data::VendorExtension;
use crate::model::{Reason, Topic};
use crate::naming;
use crate::openapi::Api;
use crate::source::{Position, Tree};
use std::collections::{BTreeMap, BTreeSet};
use tfsdk_conventions::collections::OrderBy;

const OPERATION: &str = "x-speakeasy-entity-operation";
const ENTITY: &str = "x-speakeasy-entity";
const NAME: &str = "x-terraform-resource-name";

/// What an operation does with an object.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Step {
    Create,
    Read,
    Update,
    Delete,
}

impl Step {
    fn of(word: &str) -> Option<Self> {
        Some(match word {
            "create" => Step::Create,
            "read" | "get" => Step::Read,
            "update" => Step::Update,
            "delete" => Step::Delete,
            _ => return None,
        })
    }

    fn slot(self, proposal: &mut Proposal) -> &mut Option<usize> {
        match self {
            Step::Create => &mut proposal.create,
            Step::Read => &mut proposal.read,
            Step::Update => &mut proposal.update,
            Step::Delete => &mut proposal.delete,
        }
    }
}

/// For each entity, by its snake_case name: the index of the operation for each step.
type Entities = BTreeMap<String, BTreeMap<Step, usize>>;

/// Gives each entity a proposal with its name and operations, and takes those operations from all other proposals. Then
/// applies the two extensions that only rename. The result is sorted by name.
pub fn apply(api: &Api, mut proposals: Vec<Proposal>, sink: &mut Sink) -> Vec<Proposal> {
    if !api.reads_extensions() {
        return proposals;
    }
    let entities = entities(api, sink);
    let mut named = BTreeSet::new();
    for (name, steps) in &entities {
        let Some(index) = find_or_add(api, &mut proposals, steps, &named) else {
            continue;
        };
        assign_operations(api, &mut proposals[index], steps);
        let path = infer::without_format(infer::path(api, &proposals[index]));
        if path.ends_with('}') {
            proposals[index].form = Form::Item;
        }
        rename(&mut proposals, index, name, OPERATION);
        named.insert(name.clone());
    }
    remove_claimed(&mut proposals, &entities);
    rename_by_create(api, &mut proposals, &mut named);
    rename_by_schema(api, &mut proposals, &named);
    proposals.order_by(|a, b| a.name.cmp(&b.name));
    proposals
}

/// Collects the entities from the extensions of all operations, and reports the values that have no effect.
fn entities(api: &Api, sink: &mut Sink) -> Entities {
    let mut entities = Entities::new();
    for (index, operation) in crate::infer::proposable(api).iter().enumerate() {
        let Some(extension) = api.stated(&operation.position, OPERATION) else {
            continue;
        };
        let mut place = operation.position.child(OPERATION);
        let mut extension = &extension;
        if let Some(resource) = extension.get("terraform-resource") {
            (extension, place) = (resource, place.child("terraform-resource"));
        }
        let texts: Vec<_> = match extension {
            // The operation belongs to no resource.
            Tree::Null => continue,
            Tree::Array(list) => (list.iter().enumerate())
                .map(|(index, one)| (one.as_str(), place.child(&index.to_string())))
                .collect(),
            one => vec![(one.as_str(), place)],
        };
        for (text, place) in texts {
            match text.map(parsed) {
                Some(Ok((name, steps))) => {
                    let entity = entities.entry(name.clone()).or_default();
                    for step in steps {
                        let first = *entity.entry(step).or_insert(index);
                        if first != index {
                            let call = api.operations[first].call();
                            let because = format!("`{name}` already uses `{call}` for that");
                            note_unused(&place, &because, sink);
                        }
                    }
                }
                Some(Err(Unusable::Unsupported(word))) => {
                    let because = format!("a resource has no operation `{word}`");
                    note_unused(&place, &because, sink);
                }
                Some(Err(Unusable::NotFirst)) => {
                    note_unused(
                        &place,
                        "a resource uses one operation for each lifecycle step",
                        sink,
                    );
                }
                Some(Err(Unusable::Malformed)) | None => sink.push(
                    Diagnostic::warning(
                        Code::Malformed,
                        format!("`{OPERATION}` must name an entity and a lifecycle operation"),
                    )
                    .at_value(&place, "has no effect")
                    .help("write `ENTITY#create`, or `#read`, `#update` or `#delete`"),
                ),
            }
        }
    }
    entities
}

fn note_unused(place: &Position, because: &str, sink: &mut Sink) {
    sink.push(
        Diagnostic::note(
            Code::Unread,
            format!("`{OPERATION}` has no effect: {because}"),
        )
        .at_value(place, "")
        .help(
            "nothing needs doing unless the resource needs this operation; then name it in the \
            mapping",
        ),
    );
}

/// Why an extension value yields no step.
enum Unusable {
    /// It names an operation kind that resources do not have.
    Unsupported(String),
    /// It is a second or later operation of one step, as in `Pet#create#2`.
    NotFirst,
    Malformed,
}

/// Parses `Pet#create,update` into the snake_case name and the steps.
fn parsed(text: &str) -> Result<(String, Vec<Step>), Unusable> {
    let (name, words) = text.split_once('#').ok_or(Unusable::Malformed)?;
    let name = naming::attribute(name.trim()).map_err(|_| Unusable::Malformed)?;
    let (words, order) = match words.split_once('#') {
        Some((words, order)) => (words, Some(order.trim())),
        None => (words, None),
    };
    if let Some(order) = order.filter(|order| *order != "1") {
        return Err(match order.parse::<u32>() {
            Ok(_) => Unusable::NotFirst,
            Err(_) => Unusable::Malformed,
        });
    }
    let steps = words.split(',').map(str::trim).map(|word| {
        Step::of(word).ok_or_else(|| match word {
            "invoke" | "open" | "close" | "renew" | "list" => {
                Unusable::Unsupported(word.to_owned())
            }
            _ => Unusable::Malformed,
        })
    });
    Ok((name, steps.collect::<Result<_, _>>()?))
}

/// The index of a proposal that shares an operation with the entity and is not yet `named` after another entity.
/// Otherwise adds a proposal, if the entity has a create or a read.
fn find_or_add(
    api: &Api,
    proposals: &mut Vec<Proposal>,
    steps: &BTreeMap<Step, usize>,
    named: &BTreeSet<String>,
) -> Option<usize> {
    for step in [Step::Read, Step::Delete, Step::Update, Step::Create] {
        let Some(wanted) = steps.get(&step) else {
            continue;
        };
        let found = proposals.iter().position(|proposal| {
            let operations = [
                proposal.create,
                proposal.read,
                proposal.update,
                proposal.delete,
            ];
            operations.contains(&Some(*wanted)) && !named.contains(&proposal.name)
        });
        if found.is_some() {
            return found;
        }
    }
    let only = steps.get(&Step::Read).filter(|_| steps.len() == 1);
    // A list that belongs to another proposal already has a data source.
    if only.is_some_and(|only| proposals.iter().any(|one| one.list == Some(*only))) {
        return None;
    }
    if !steps.contains_key(&Step::Read) && !steps.contains_key(&Step::Create) {
        return None;
    }
    let mut proposal = Proposal::default();
    assign_operations(api, &mut proposal, steps);
    proposal.noun = infer::noun(api, &proposal);
    proposal.at = infer::path(api, &proposal).to_owned();
    proposals.push(proposal);
    Some(proposals.len() - 1)
}

/// Puts the entity's operations into `proposal`, and replaces the reasons for the inferred ones. An explicit create
/// also clears its doubts (the reasons not to generate it).
fn assign_operations(api: &Api, proposal: &mut Proposal, steps: &BTreeMap<Step, usize>) {
    if steps.contains_key(&Step::Create) {
        proposal.doubts.clear();
    }
    for (step, index) in steps {
        let slot = step.slot(proposal);
        if *slot == Some(*index) {
            continue;
        }
        *slot = Some(*index);
        let inferred = match step {
            Step::Create => Topic::CREATE,
            Step::Update => Topic::UPDATE,
            Step::Read => Topic::READ,
            Step::Delete => Topic::DELETE,
        };
        Topic::retract(&[inferred, Topic::DATA_SOURCE], &mut proposal.reasons);
        let because = format!("`{OPERATION}` names `{}`", api.operations[*index].call());
        proposal
            .reasons
            .push(inferred.because("extension", because));
        if *step == Step::Read {
            proposal.form = match api.operations[*index].path.ends_with('}') {
                true => Form::Item,
                false => Form::Singleton,
            };
        }
    }
}

/// Renames a proposal. Another one that has the name gets a suffix.
fn rename(proposals: &mut [Proposal], index: usize, name: &str, because: &str) {
    Topic::retract(&[Topic::NAME], &mut proposals[index].reasons);
    let mut others = proposals.iter().enumerate();
    let other = others.position(|(at, other)| at != index && other.name == name);
    if let Some(other) = other {
        proposals[other].name = format!("{name}_{}", proposals[other].noun);
    }
    let proposal = &mut proposals[index];
    name.clone_into(&mut proposal.name);
    proposal.reasons.push(Reason::of(VendorExtension(because)));
}

/// Removes the operations of entities from all other proposals.
fn remove_claimed(proposals: &mut Vec<Proposal>, entities: &Entities) {
    let claimed: BTreeSet<usize> = entities
        .values()
        .flat_map(|steps| steps.values().copied())
        .collect();
    for proposal in proposals.iter_mut() {
        let steps = entities.get(&proposal.name);
        let is_own = |index: usize| steps.is_some_and(|all| all.values().any(|one| *one == index));
        for step in [Step::Create, Step::Read, Step::Update, Step::Delete] {
            let slot = step.slot(proposal);
            *slot = slot.filter(|index| is_own(*index) || !claimed.contains(index));
        }
    }
    proposals.retain(|one| one.create.is_some() || one.read.is_some() || one.list.is_some());
}

/// Names proposals by `x-terraform-resource-name` on their create.
fn rename_by_create(api: &Api, proposals: &mut [Proposal], named: &mut BTreeSet<String>) {
    for index in 0..proposals.len() {
        let create = proposals[index].create;
        let extension =
            create.and_then(|create| api.stated(&api.operations[create].position, NAME));
        let name = extension.as_ref().and_then(Tree::as_str);
        let Some(name) = name.and_then(|name| naming::attribute(name).ok()) else {
            continue;
        };
        if named.insert(name.clone()) {
            rename(proposals, index, &name, NAME);
        }
    }
}

/// Names proposals by `x-speakeasy-entity` on their schema, if that name is unique and free.
fn rename_by_schema(api: &Api, proposals: &mut [Proposal], named: &BTreeSet<String>) {
    let mut wanted: BTreeMap<String, Vec<usize>> = BTreeMap::new();
    for (index, proposal) in proposals.iter().enumerate() {
        let Some(read) = proposal.read.filter(|_| proposal.create.is_some()) else {
            continue;
        };
        let Some(response) = api.operations[read].success() else {
            continue;
        };
        let (_, object) = infer::unwrap(api, response, &infer::inside(api, proposal));
        let object = api.schema(&object);
        let entity = object.extensions.get(ENTITY).and_then(Tree::as_str);
        if let Some(name) = entity.and_then(|name| naming::attribute(name).ok()) {
            wanted.entry(name).or_default().push(index);
        }
    }
    for (name, indexes) in wanted {
        let [index] = indexes[..] else { continue };
        let taken = named.contains(&proposals[index].name)
            || proposals.iter().any(|other| other.name == name);
        if !taken {
            rename(proposals, index, &name, ENTITY);
        }
    }
}
