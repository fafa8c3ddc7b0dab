//! Recognises a singleton that the mapping reads without an id and writes at one, as with `GET /yards/{id}/rule` and
//! `PUT /yards/{id}/rule/{ruleId}`. The id comes from the read.

use crate::infer::{self, Form, Proposal};
use crate::lower::reference::stated_path;
use crate::mapping::{OperationMapping, ResourceMapping};
use crate::openapi::{Api, Location, Method, Operation, Shape};
use tfsdk_conventions::Template;
use tfsdk_conventions::id;

/// The last path parameter of a write, which takes the singleton's own id.
pub struct OwnId<'a> {
    pub write: &'a Operation,
    pub parameter: String,
    /// The attribute that the mapping writes in its place.
    pub stated: Option<String>,
}

/// Makes such a proposal a singleton, also if inference took its read for a list.
pub fn settle(api: &Api, proposal: &mut Proposal, entry: &ResourceMapping) {
    if !own_ids(api, proposal, entry).is_empty() {
        proposal.form = Form::Singleton;
        proposal.list = proposal.list.filter(|list| Some(*list) != proposal.read);
    }
}

/// Those parameters in the create, the update and the delete.
pub fn own_ids<'a>(api: &'a Api, proposal: &Proposal, entry: &ResourceMapping) -> Vec<OwnId<'a>> {
    let operation = |index: Option<usize>| index.map(|index| &api.operations[index]);
    let both = operation(proposal.read).zip(entry.read.as_ref());
    let Some((read, read_entry)) = both.filter(|(read, own)| is_single(api, read, own)) else {
        return Vec::new();
    };
    if entry.identity.id.is_some() {
        return Vec::new();
    }
    let renamed = stated_path::bound(Some(read_entry), read);
    let parents = infer::parameters(&read.path);
    let is_parent = |name: &String| {
        let mut names = parents.iter().map(|one| renamed.get(one).unwrap_or(one));
        names.any(|one| one == name)
    };
    let own_id = |index, step: &Option<OperationMapping>| {
        let write = operation(index).filter(|write| ends_in_parameter(write))?;
        let mut parameters = infer::parameters(&write.path);
        let parameter = parameters.pop()?;
        let stated = stated_path::bound(step.as_ref(), write).remove(&parameter);
        let is_own = match &stated {
            // Without a body, the id is what users choose.
            Some(name) => {
                index == proposal.create
                    && write.request.is_some()
                    && id::OPAQUE.contains(&name.as_str())
                    && !renamed.values().any(|one| one == name)
            }
            None if parameters.len() >= parents.len() => true,
            None => {
                let is_below_parent = infer::key(&read.path).starts_with(&infer::key(&write.path));
                !renamed.is_empty() && !is_parent(&parameter) && !is_below_parent
            }
        };
        is_own.then_some(OwnId {
            write,
            parameter,
            stated,
        })
    };
    let steps = [
        own_id(proposal.create, &entry.create),
        own_id(proposal.update, &entry.update),
        own_id(proposal.delete, &entry.delete),
    ];
    steps.into_iter().flatten().collect()
}

/// Whether the read returns one object, and takes no key of its own.
fn is_single(api: &Api, read: &Operation, entry: &OperationMapping) -> bool {
    let is_object = |schema| matches!(infer::flat(api, schema).shape, Shape::Object(_));
    entry.call.is_some()
        && read.method == Method::Get
        && !ends_in_parameter(read)
        && read.success().is_some_and(is_object)
        && entry.placeholders().next().is_none()
        && !entry.unwrap.as_ref().is_some_and(|path| path.contains('{'))
        && read.parameters_in(Location::Query).all(|one| !one.required)
}

fn ends_in_parameter(operation: &Operation) -> bool {
    let path = infer::without_format(&operation.path);
    Template::new(path).ends_in_parameter()
}
