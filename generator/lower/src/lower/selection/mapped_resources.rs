//! Resources that no path proposes, because their calls do not stand where those of a collection and
//! its items do: the mapping names each of them.

use crate::diagnostic::{Code, Diagnostic, Sink};
use crate::infer::{self, Form, Proposal};
use crate::lower::reference::lookup;
use crate::mapping::{ElementMapping, ResourceMapping};
use crate::openapi::{Api, Method, Operation};
use crate::source::Position;
use tfsdk_conventions::suggestion::{Suggestion, Value};

/// A proposal without operations, for an entry that has no path and names what creates and what reads.
pub fn propose(name: &str, own: &ResourceMapping) -> Option<Proposal> {
    (own.at.is_none() && names_operations(own)).then(|| empty(name))
}

/// The same for an entry whose path has a create, but is that of no proposal.
pub fn propose_at(api: &Api, name: &str, own: &ResourceMapping, at: &str) -> Option<Proposal> {
    (names_operations(own) && create_at(api, at).is_some()).then(|| Proposal {
        at: at.to_owned(),
        ..empty(name)
    })
}

fn names_operations(own: &ResourceMapping) -> bool {
    let mut both = own.create.iter().zip(&own.read);
    both.any(|(create, read)| create.call.is_some() && (read.call.is_some() || read.list.is_some()))
}

pub fn create_at<'a>(api: &'a Api, at: &str) -> Option<&'a Operation> {
    let mut all = api.operations.iter();
    all.find(|one| one.method == Method::Post && infer::key(&one.path) == infer::key(at))
}

/// For a path of the mapping that has a `POST`, of which inference has made no resource.
pub fn report_unread(name: &str, create: &Operation, position: &Position, sink: &mut Sink) {
    let read = format!("GET {}/{{id}}", create.path.trim_end_matches('/'));
    let read = Value::object([("call", read.into()), ("undocumented", true.into())]);
    let line = Suggestion::resource(name)
        .set("create", create.call())
        .set("read", read);
    let message = format!(
        "no operation was found that reads what `{}` creates",
        create.call()
    );
    sink.push(
        Diagnostic::error(Code::MappingUnmatched, message)
            .at(position, "")
            .help(format!(
                "name both operations; if the API has a read that the document lacks, write {line}"
            )),
    );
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
