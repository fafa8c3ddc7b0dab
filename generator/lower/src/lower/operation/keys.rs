//! Handles operations that take the id in the query or the body, such as `GET /getPet?id=1`. Such keys are appended to
//! a copy of the path, so that the identity pass treats them as path parameters.

use crate::infer::evidence::address::Producer;
use crate::infer::evidence::fields::{self, Input, Names};
use crate::infer::{Form, json_pointer};
use crate::lower::context::Subject;
use crate::lower::decided::{self, OperationKey};
use crate::lower::overrides::renaming;
use crate::mapping::{AttributeMapping, OperationMapping, ResourceMapping};
use crate::model::{Fact, import_names};
use crate::naming;
use crate::openapi::{Location, Operation, Parameter, Written};
use tfsdk_conventions::collections::OrderBy;

/// Selects one operation's entry in the mapping, with the fact that is set if `infer::evidence` chose that operation.
pub type Step = (fn(&ResourceMapping) -> &Option<OperationMapping>, Fact);

pub const READ: Step = (|entry| &entry.read, Fact::ReadByEvidence);
pub const UPDATE: Step = (|entry| &entry.update, Fact::UpdateByEvidence);
pub const DELETE: Step = (|entry| &entry.delete, Fact::DeleteByEvidence);

/// Whether the operation's keys are inferred. A mapping that specifies the body has placed them itself.
pub fn are_inferred(subject: Subject<'_>, (pick, fact): Step) -> bool {
    let entry = subject.step(pick);
    let applies = decided::in_operation(entry, &[OperationKey::Call]) || subject.proposal.is(fact);
    applies && !decided::key_locations(entry)
}

/// The operation that addresses the object, as if its keys were further parameters of its path.
/// `None` if its path has them all.
pub fn item(subject: Subject<'_>, create: &Operation) -> Option<Operation> {
    let (context, proposal) = (subject.context, subject.proposal);
    let (read, delete) = (
        context.operation(proposal.read),
        context.operation(proposal.delete),
    );
    let step = if read.is_some() { READ } else { DELETE };
    let item = read
        .or(delete)
        .filter(|_| proposal.form == Form::Item && are_inferred(subject, step))?;
    let producer = Producer::new(context.api, create, &proposal.noun);
    let delete = delete.filter(|_| read.is_some());
    let address = producer
        .address(item, delete)
        .ok()
        .filter(|one| one.keys > 0)?;
    let mut addressed = item.clone();
    // A placeholder segment, so that no key is named after the verb before it, such as `getPet`.
    addressed.path = format!("{}/-", item.path.trim_end_matches('/'));
    let keys = &address.parameters[address.parameters.len() - address.keys..];
    let mut keys = super::repeated_object::identifying(subject, create, item, keys);
    keys.retain(|key| !is_overruled(subject, item, key));
    keys.first()?;
    for key in &keys {
        let input = find(subject, item, key)?;
        if is_mapped(subject, step, &input) || key.contains(['{', '}', '/', '#']) {
            return None;
        }
        addressed.path += &format!("/{{{key}}}");
        addressed
            .parameters
            .insert(0, parameter(subject, item, &input, key));
    }
    Some(addressed)
}

/// Whether `key` is optional, and the mapping selects the object in another way: its import ID has a query parameter
/// that `parameters` lists, and not the key. Servers refuse a read with two selectors.
///
/// | `GET /bucket?id&alias` with `parameters: [alias]` | Sends |
/// | --- | --- |
/// | No import ID, or `{id}/{alias}` | `id` and `alias` |
/// | `{alias}` | `alias` |
/// | `{bucket_id}/{alias}` with `bucket_id: {from: id, to: bucketId}`, which makes `id` the parent's | `alias` |
fn is_overruled(subject: Subject<'_>, item: &Operation, key: &str) -> bool {
    let (Some(entry), Some(input)) = (subject.entry, find(subject, item, key)) else {
        return false;
    };
    let imported = match entry.state.import.first() {
        Some(format) => import_names(format).unwrap_or_default(),
        None => Vec::from_iter(entry.state.identity.iter().map(String::as_str)),
    };
    let is_imported = |property: &str| {
        naming::property(property)
            .is_ok_and(|name| imported.contains(&renaming::renamed(Some(entry), &name)))
    };
    let is_selector = |one: &Parameter| {
        decided::query_parameter(subject.context.mapping, Some(entry), None, &one.name)
            && is_imported(&one.name)
    };
    let reads_key = |(name, keys): (&String, &AttributeMapping)| {
        let Some(at) = imported.iter().position(|one| one == name) else {
            return false;
        };
        let is_parent = keys.to.is_some() && at + 1 < imported.len();
        keys.from.as_deref() == Some(key) && !is_parent
    };
    let has_key =
        is_imported(key) || is_imported(&input.name) || entry.attributes.iter().any(reads_key);
    !input.is_required && !has_key && item.parameters_in(Location::Query).any(is_selector)
}

/// The input of `operation` for `key`; a required one first.
pub fn find(subject: Subject<'_>, operation: &Operation, key: &str) -> Option<Input> {
    let mut inputs = fields::inputs(subject.context.api, operation);
    inputs.retain(|one| one.is_scalar);
    inputs.order_by_key(|one| !one.is_required);
    let names = Names::from_iter(inputs.iter().map(|one| one.name.as_str()));
    let name = names.scalar_key(key, &subject.proposal.noun)?;
    inputs.iter().find(|one| one.name == name).cloned()
}

/// Whether the mapping gives the input a constant or an attribute of its own.
pub fn is_mapped(subject: Subject<'_>, (pick, _): Step, input: &Input) -> bool {
    let (mapping, operation) = (subject.context.mapping, subject.step(pick));
    input.is_in_query && decided::query_parameter(mapping, subject.entry, operation, &input.name)
}

fn parameter(subject: Subject<'_>, item: &Operation, input: &Input, key: &str) -> Parameter {
    let mut declared = item.parameters.iter();
    let declared = declared.find(|one| input.is_in_query && one.name == input.name);
    let in_body = || json_pointer::member(subject.context.api, fields::request(item)?, &input.name);
    Parameter {
        name: key.to_owned(),
        location: Location::Path,
        required: true,
        schema: declared.map_or_else(in_body, |one| one.schema.clone()),
        description: declared
            .map(|one| one.description.clone())
            .unwrap_or_default(),
        position: declared.map_or(&item.position, |one| &one.position).clone(),
        style: None,
        written: Written::Plain,
    }
}
