//! Resources that no path proposes, because their calls do not stand where those of a collection and
//! its items do: the mapping names each of them.

use crate::diagnostic::Sink;
use crate::infer::{self, Form, Proposal};
use crate::lower::reference::lookup;
use crate::mapping::{ElementMapping, ResourceMapping};
use crate::openapi::Api;

/// A proposal without operations, for an entry that has no path and names what creates and what reads.
pub fn propose(name: &str, own: &ResourceMapping) -> Option<Proposal> {
    let (create, read) = (own.create.as_ref()?, own.read.as_ref()?);
    let is_named = create.call.is_some() && (read.call.is_some() || read.list.is_some());
    (own.at.is_none() && is_named).then(|| empty(name))
}

/// A proposal whose operations the mapping will name.
pub fn empty(name: &str) -> Proposal {
    Proposal {
        name: name.to_owned(),
        noun: name.to_owned(),
        reasons: vec![infer::reason(
            "operations.mapping",
            "the mapping names each of its operations",
        )],
        ..Proposal::default()
    }
}

/// Takes the place of what has the name of an element in `proposals`.
pub fn select_element(
    api: &Api,
    proposals: &mut Vec<Proposal>,
    (name, own): (&str, &ElementMapping),
    sink: &mut Sink,
) {
    proposals.retain(|proposal| proposal.name != name);
    proposals.extend(propose_element(api, name, own, sink));
}

/// Adds what the mapping says is an element, in the place of what else has its name.
pub fn propose_element(
    api: &Api,
    name: &str,
    own: &ElementMapping,
    sink: &mut Sink,
) -> Option<Proposal> {
    let of = lookup::called(api, &own.of, sink);
    let write = lookup::called(api, &own.write, sink);
    Some(Proposal {
        name: name.to_owned(),
        noun: name.to_owned(),
        create: Some(write?),
        read: Some(of?),
        form: Form::Singleton,
        ..Proposal::default()
    })
}
