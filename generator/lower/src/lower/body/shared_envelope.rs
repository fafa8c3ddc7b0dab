//! Envelopes that the mapping names once: for all calls of a resource, or for the whole API.

use super::assumed::Object;
use super::restated::Paths;
use crate::diagnostic::Sink;
use crate::infer::{Proposal, json_pointer};
use crate::lower::reference::lookup::unmatched;
use crate::mapping::{EnvelopeMapping, Mapping, OperationMapping, ResourceMapping};
use crate::openapi::{Api, Envelope, Operation};
use tfsdk_conventions::suggestion::Suggestion;

/// `defaults.unwrap`, which inference has to know.
pub fn default_envelope(api: &Api, mapping: &Mapping, sink: &mut Sink) -> Option<Envelope> {
    let said = &mut mapping.defaults.envelope.clone()?;
    let responses = api.operations.iter().filter_map(Operation::success);
    Paths::new(api, mapping).resolve(
        &mut said.unwrap,
        responses,
        (said.undocumented, &said.position),
        sink,
    );
    report(api, api.operations.iter(), said, sink);
    let pointer = json_pointer::normalize(&said.unwrap);
    Some(match said.undocumented {
        true => Envelope::Undocumented(pointer),
        false => Envelope::Documented(pointer),
    })
}

/// The resource's `unwrap`, as one call would say it.
pub fn of_call(own: &ResourceMapping) -> Option<OperationMapping> {
    let said = own.envelope.as_ref()?;
    Some(OperationMapping {
        unwrap: Some(said.unwrap.clone()),
        undocumented: said.undocumented,
        ..OperationMapping::at(&own.position)
    })
}

/// Puts the entry's `unwrap` at each call that has this envelope and names no other. If the document shows it
/// nowhere, those are the calls whose response may have it.
pub fn spread(
    paths: Paths<'_>,
    api: &Api,
    (proposal, object): (&Proposal, &Object),
    own: &mut ResourceMapping,
    sink: &mut Sink,
) {
    let steps = [
        proposal.create,
        proposal.read,
        proposal.update,
        proposal.list,
    ];
    let steps = steps.map(|index| index.map(|index| &api.operations[index]));
    let Some(said) = &mut own.envelope else {
        return;
    };
    let responses = steps.iter().flatten().filter_map(|call| call.success());
    paths.resolve(
        &mut said.unwrap,
        responses,
        (said.undocumented, &said.position),
        sink,
    );
    if own.element.is_some() {
        return;
    }
    let mut wrapped = steps.map(|call| call.is_some_and(|call| has(api, call, said)));
    if !wrapped.contains(&true) {
        wrapped = steps
            .map(|call| call.is_some_and(|call| object.may_be_wrapped(api, call, &said.unwrap)));
        wrapped[3] = false;
    }
    if !wrapped.contains(&true) {
        report(api, steps.into_iter().flatten(), said, sink);
    }
    let slots = [
        ("create", &mut own.create),
        ("read", &mut own.read),
        ("update", &mut own.update),
        ("list", &mut own.list),
    ];
    for ((key, slot), _) in slots
        .into_iter()
        .zip(wrapped)
        .filter(|(_, is_wrapped)| *is_wrapped)
    {
        let call = slot.get_or_insert_with(|| OperationMapping::at(&own.position.child(key)));

        if call.unwrap.is_none() {
            call.unwrap = Some(said.unwrap.clone());
            call.undocumented |= said.undocumented;
        }
    }
}

fn has(api: &Api, call: &Operation, said: &EnvelopeMapping) -> bool {
    let inside =
        |schema| json_pointer::schema_at(api, schema, &json_pointer::normalize(&said.unwrap));
    said.undocumented || call.success().and_then(inside).is_some()
}

fn report<'a>(
    api: &Api,
    calls: impl Iterator<Item = &'a Operation> + Clone,
    said: &EnvelopeMapping,
    sink: &mut Sink,
) {
    if calls.clone().any(|call| has(api, call, said)) {
        return;
    }
    let name = &said.unwrap;
    let schemas = calls.filter_map(Operation::success);
    let known = schemas.flat_map(|schema| json_pointer::suggestions(api, schema, name));
    let line = Suggestion::at(said.position.pointer.parent().segments()).set("undocumented", true);
    let message =
        format!("no response has a property `{name}` (write {line} if the API has it anyway)");
    unmatched(sink, &said.position, message, name, known.collect());
}
