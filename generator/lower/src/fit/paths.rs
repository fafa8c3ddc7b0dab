//! Finds a property path in a resource's requests and waits that the document lacks. A map allows any key, but names
//! none, so for `links: [{additionalProperties: {type: string}}]`:
//!
//! | Path | The document |
//! | --- | --- |
//! | `/links/0`, `/links/0/*` | Has it |
//! | `/links/0/self`, `/id` | Lacks it |
//!
//! A body without a schema lacks nothing.

use super::body::Body;
use super::index;
use crate::infer::key;
use crate::model::{self, Resource, Sign, Told, Wait};
use crate::openapi::{Additional, Api, Envelope, Method, Operation, Schema, Shape};
use crate::source::property_path;
use std::rc::Rc;

/// The first such path in the requests of `resource`, as a sentence. `documented` has their operations.
pub fn in_requests(api: &Api, resource: &Resource, documented: &[&Operation]) -> Option<String> {
    let reads = resource.operations.read.iter().chain(&resource.find);
    let steps = resource.operations.steps().into_iter().flatten();
    steps.chain(&resource.find).find_map(|call| {
        let spelled = (call.method, call.path.clone());
        let mut all = documented.iter();
        let operation = all.find(|one| index::spelled(one) == spelled)?;
        let path = match reads.clone().any(|read| read == call) {
            true => in_read(api, call, operation),
            false => in_write(api, call, operation),
        }?;
        Some(format!("`{}` has no `{path}`", operation.call()))
    })
}

/// Its response may lack the API's usual envelope, since a read then supplies the object.
fn in_write<'a>(api: &Api, call: &'a model::Operation, operation: &Operation) -> Option<&'a str> {
    if lacks(api, &Body::request(api, Some(operation), ""), &call.wraps) {
        return Some(&call.wraps);
    }
    match &call.told {
        Some(Told::Answer(id)) if response_lacks(api, operation, id) => Some(id),
        _ => None,
    }
}

fn in_read<'a>(api: &Api, call: &'a model::Operation, operation: &Operation) -> Option<&'a str> {
    if response_lacks(api, operation, &call.unwraps) {
        return Some(&call.unwraps);
    }
    // The elements of a map or a list of keys get properties that the document does not have.
    if call.entries.is_some() {
        return None;
    }
    let element = Body::response(api, Some(operation), &call.unwraps);
    let mut compared = call.among.keys().map(String::as_str);
    compared.find(|path| lacks(api, &element, path))
}

/// The first such path in the task that `wait` polls, as a sentence.
pub fn in_wait(api: &Api, wait: &Wait) -> Option<String> {
    let Sign::Path(url) = &wait.sign else {
        return None;
    };
    let mut operations = api.operations.iter();
    let poll = operations.find(|one| one.method == Method::Get && key(&one.path) == key(url))?;
    let path = [
        &wait.field,
        &wait.outcome,
        &wait.message,
        &wait.error,
        &wait.result,
    ]
    .into_iter()
    .find(|path| response_lacks(api, poll, &property_path::pointer(path)))?;
    Some(format!("`{}` has no `{path}`", poll.call()))
}

/// `path` is a property's name or a JSON pointer.
pub fn response_lacks(api: &Api, operation: &Operation, path: &str) -> bool {
    let inside = match &api.envelope {
        Some(Envelope::Undocumented(outer)) => path.strip_prefix(outer.as_str()).unwrap_or(path),
        _ => path,
    };
    let body = Body::of(operation.success().map(|one| api.schema(one)));
    lacks(api, &body, inside)
}

fn lacks(api: &Api, body: &Body, path: &str) -> bool {
    let is_map = |schema: &Rc<Schema>| matches!(&schema.shape, Shape::Object(map) if matches!(map.additional, Additional::Schema(_)));
    let is_described = super::is_described(body) || body.schemas.iter().any(is_map);
    is_described && !body.at(api, path).exists()
}
