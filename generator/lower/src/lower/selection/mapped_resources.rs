//! Creates proposals for resources that inference does not find, because their operations follow no path convention.
//! The mapping names each operation.

use crate::diagnostic::{Code, Diagnostic, Sink};
use crate::infer::{self, Form, Proposal};
use crate::lower::decided::{self, EntryKey};
use crate::lower::reference::lookup;
use crate::mapping::{ElementMapping, ResourceMapping};
use crate::openapi::{Api, Method, Operation};
use crate::source::Position;
use tfsdk_conventions::suggestion::{Suggestion, Value};

/// An empty proposal for an entry that has no `at`, and names its create and read.
pub fn propose(name: &str, entry: &ResourceMapping) -> Option<Proposal> {
    (entry.at.is_none() && names_operations(entry)).then(|| empty(name))
}

/// Like [`propose`], for an entry whose `at` has a POST but belongs to no proposal.
pub fn propose_at(api: &Api, name: &str, entry: &ResourceMapping, at: &str) -> Option<Proposal> {
    (names_operations(entry) && create_at(api, at).is_some()).then(|| Proposal {
        at: at.to_owned(),
        ..empty(name)
    })
}

fn names_operations(entry: &ResourceMapping) -> bool {
    let has_create = entry.create.iter().any(|create| create.call.is_some());
    let has_read = entry
        .read
        .iter()
        .any(|read| read.call.is_some() || read.list.is_some());
    has_create && (has_read || decided::in_entry(Some(entry), &[EntryKey::SkippedRead]))
}

pub fn create_at<'a>(api: &'a Api, at: &str) -> Option<&'a Operation> {
    let mut all = api.operations.iter();
    all.find(|one| one.method == Method::Post && infer::key(&one.path) == infer::key(at))
}

/// Reports an `at` that has a POST for which inference found no read.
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

/// The proposal of an `element` entry: the parent's read and write.
pub fn propose_element(
    api: &Api,
    name: &str,
    entry: &ElementMapping,
    sink: &mut Sink,
) -> Option<Proposal> {
    let of = lookup::called(api, &entry.of, sink);
    let write = lookup::called(api, &entry.write, sink);
    Some(Proposal {
        name: name.to_owned(),
        noun: name.to_owned(),
        create: Some(write?),
        read: Some(of?),
        form: Form::Singleton,
        ..Proposal::default()
    })
}
