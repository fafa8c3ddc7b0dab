//! What requests and answers cannot be made of attributes.

use crate::infer;
use crate::openapi::{Api, MediaType, Operation};
use crate::source::Position;

/// The schema that stands in for a read's response of which the document says nothing: the create's
/// response if that repeats some of the request, otherwise the request.
pub fn assumed<'a>(api: &Api, create: &'a Operation, read: &Operation) -> Option<&'a Position> {
    let is_described =
        read.success().is_some() || read.whole_answer().is_some() || read.unsupported().is_some();
    if is_described || read.responses.iter().any(|one| one.status == "204") {
        return None;
    }
    let request = create
        .body()
        .filter(|body| body.whole.is_none())?
        .schema
        .as_ref()?;
    let sent = infer::flat(api, request);
    let repeats = |response: &&Position| {
        let response = infer::flat(api, response);
        sent.properties()
            .iter()
            .any(|one| response.property(&one.name).is_some())
    };
    create.success().filter(repeats).or(Some(request))
}

/// The answer of a read that is one value, where requests are one value as well.
pub fn body_value<'a>(create: &Operation, read: &'a Operation) -> Option<&'a MediaType> {
    let sent = create.body().is_some_and(|media| media.whole.is_some());
    read.whole_answer().filter(|_| sent)
}

pub fn unreadable(read: &Operation) -> String {
    match read.unsupported() {
        Some(name) if name.contains("xml") => {
            format!("the answer of its GET is `{name}`, and XML is not supported")
        }
        Some(name) => format!("the answer of its GET is `{name}`, which is no JSON"),
        None => "the answer of its GET has no JSON schema".to_owned(),
    }
}

/// Why a request cannot be sent that the document describes.
pub fn unsendable(operation: &Operation) -> Option<String> {
    let content = &operation.request.as_ref()?.content;
    let nothing = operation.body().is_none() && operation.commands().is_none();
    let name = content.first().filter(|_| nothing)?.name.as_str();
    let why = match name.contains("xml") {
        true => "and XML is not supported",
        false => "which cannot be made of attributes",
    };
    Some(format!("`{}` takes `{name}`, {why}", operation.call()))
}
