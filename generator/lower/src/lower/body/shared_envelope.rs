//! Envelopes that the mapping names once: for all calls of a resource, or for the whole API.

use crate::diagnostic::Sink;
use crate::infer::{Proposal, json_pointer};
use crate::lower::reference::lookup::unmatched;
use crate::mapping::{EnvelopeMapping, Mapping, OperationMapping, ResourceMapping};
use crate::openapi::{Api, Envelope, Operation};

/// `defaults.unwrap`, which inference has to know.
pub fn default_envelope(api: &Api, mapping: &Mapping, sink: &mut Sink) -> Option<Envelope> {
    let said = mapping.defaults.envelope.as_ref()?;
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

/// The entry with its `unwrap` at each call that has this envelope and names no other.
pub fn spread(
    api: &Api,
    proposal: &Proposal,
    own: &ResourceMapping,
    sink: &mut Sink,
) -> Option<ResourceMapping> {
    let said = own.envelope.as_ref().filter(|_| own.element.is_none())?;
    let mut spread = own.clone();
    let mut calls = Vec::new();
    for (index, slot) in [
        (proposal.create, &mut spread.create),
        (proposal.read, &mut spread.read),
        (proposal.update, &mut spread.update),
        (proposal.list, &mut spread.list),
    ] {
        let call = index.map(|index| &api.operations[index]);
        calls.extend(call);
        match slot {
            _ if !call.is_some_and(|call| has(api, call, said)) => {}
            None => *slot = of_call(own),
            Some(call) if call.unwrap.is_none() => {
                call.unwrap = Some(said.unwrap.clone());
                call.undocumented |= said.undocumented;
            }
            Some(_) => {}
        }
    }
    report(api, calls.into_iter(), said, sink);
    Some(spread)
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
    let message = format!(
        "no response has a property `{name}` (set `undocumented: true` if the API has it anyway)"
    );
    unmatched(sink, &said.position, message, name, known.collect());
}
