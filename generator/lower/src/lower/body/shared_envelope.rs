//! Applies an `unwrap` that the mapping sets once for a whole resource, or under `defaults` for the whole API.

use super::assumed::Object;
use super::restated::resolve;
use crate::diagnostic::Sink;
use crate::infer::{Proposal, json_pointer};
use crate::lower::reference::lookup::unmatched;
use crate::mapping::{EnvelopeMapping, Mapping, OperationMapping, ResourceMapping};
use crate::openapi::{Api, Envelope, Operation};
use tfsdk_conventions::suggestion::Suggestion;

/// The envelope of `defaults.unwrap`, which inference needs.
pub fn default_envelope(api: &Api, mapping: &Mapping, sink: &mut Sink) -> Option<Envelope> {
    let envelope = &mut mapping.defaults.envelope.clone()?;
    let responses = api.operations.iter().filter_map(Operation::success);
    resolve(api, &mut envelope.unwrap, responses);
    report_unmatched(api, api.operations.iter(), envelope, sink);
    let pointer = json_pointer::normalize(&envelope.unwrap);
    Some(match envelope.undocumented {
        true => Envelope::Undocumented(pointer),
        false => Envelope::Documented(pointer),
    })
}

/// The resource's `unwrap` as the mapping of one operation.
pub fn of_call(entry: &ResourceMapping) -> Option<OperationMapping> {
    let envelope = entry.envelope.as_ref()?;
    Some(OperationMapping {
        unwrap: Some(envelope.unwrap.clone()),
        undocumented: envelope.undocumented,
        ..OperationMapping::at(&entry.position)
    })
}

/// Copies the entry's `unwrap` to each operation whose response has that envelope and that sets no other. If the
/// document shows it nowhere, it goes to the operations whose response may have it.
pub fn spread(
    api: &Api,
    (proposal, object): (&Proposal, &Object),
    entry: &mut ResourceMapping,
    sink: &mut Sink,
) {
    let steps = [
        proposal.create,
        proposal.read,
        proposal.update,
        proposal.list,
    ];
    let steps = steps.map(|index| index.map(|index| &api.operations[index]));
    let Some(envelope) = &mut entry.envelope else {
        return;
    };
    let responses = steps.iter().flatten().filter_map(|call| call.success());
    resolve(api, &mut envelope.unwrap, responses);
    if entry.element.is_some() {
        return;
    }
    let mut wrapped = steps.map(|call| call.is_some_and(|call| has_envelope(api, call, envelope)));
    if !wrapped.contains(&true) {
        wrapped = steps.map(|call| {
            call.is_some_and(|call| object.may_be_wrapped(api, call, &envelope.unwrap))
        });
        wrapped[3] = false;
    }
    if !wrapped.contains(&true) {
        report_unmatched(api, steps.into_iter().flatten(), envelope, sink);
    }
    let slots = [
        ("create", &mut entry.create),
        ("read", &mut entry.read),
        ("update", &mut entry.update),
        ("list", &mut entry.list),
    ];
    for ((key, slot), _) in slots
        .into_iter()
        .zip(wrapped)
        .filter(|(_, is_wrapped)| *is_wrapped)
    {
        let call = slot.get_or_insert_with(|| OperationMapping::at(&entry.position.child(key)));

        if call.unwrap.is_none() {
            call.unwrap = Some(envelope.unwrap.clone());
            call.undocumented |= envelope.undocumented;
        }
    }
}

fn has_envelope(api: &Api, call: &Operation, envelope: &EnvelopeMapping) -> bool {
    let inside =
        |schema| json_pointer::schema_at(api, schema, &json_pointer::normalize(&envelope.unwrap));
    envelope.undocumented || call.success().and_then(inside).is_some()
}

fn report_unmatched<'a>(
    api: &Api,
    calls: impl Iterator<Item = &'a Operation> + Clone,
    envelope: &EnvelopeMapping,
    sink: &mut Sink,
) {
    if calls.clone().any(|call| has_envelope(api, call, envelope)) {
        return;
    }
    let name = &envelope.unwrap;
    let schemas = calls.filter_map(Operation::success);
    let known = schemas.flat_map(|schema| json_pointer::suggestions(api, schema, name));
    let line =
        Suggestion::at(envelope.position.pointer.parent().segments()).set("undocumented", true);
    let message =
        format!("no response has a property `{name}` (write {line} if the API has it anyway)");
    unmatched(sink, &envelope.position, message, name, known.collect());
}
