//! Recognises the tasks that writes return. The runtime follows an `Operation-Location` header without a declaration.
//!
//! | Question | Module |
//! | --- | --- |
//! | Which part of a response is a task, and which operation reads it? | `tasks` |
//! | Is a plain value in the response the id of a task? | `bare_id` |
//! | Which of its states mean success and failure? | `outcomes` |
//! | Where does it have the object that it works on? | `target` |

pub mod bare_id;
mod outcomes;
mod target;
pub mod tasks;

use super::{flat, key};
use crate::naming::fold;
use crate::openapi::{Api, Method, Operation};
use tfsdk_conventions::is_listed;
use tfsdk_conventions::status::TASK_COLLECTIONS;

/// Whether a response of `call` may have a task that needs no declaration: it is a 202 or a 303, has a header of
/// Microsoft's guidelines, is an operation of Google's, or has a link such as `status_url`.
pub fn may_return_task(api: &Api, call: &Operation) -> bool {
    let is_header = |name: &String| {
        is_listed(
            &fold(name),
            "operationlocation azureasyncoperation operationid",
        )
    };
    let mut responses = call.responses.iter();
    if responses
        .any(|one| matches!(&*one.status, "202" | "303") || one.headers.iter().any(is_header))
    {
        return true;
    }
    let Some(body) = call.success().map(|schema| flat(api, schema)) else {
        return false;
    };
    let is_link = |name: &str| {
        let mut rests = TASK_COLLECTIONS
            .iter()
            .filter_map(|word| name.strip_prefix(word));
        rests.any(|rest| is_listed(rest, "url uri href link location"))
    };
    let is_operation = ["name", "done", "response"]
        .into_iter()
        .all(|name| body.property(name).is_some());
    is_operation
        || body
            .properties()
            .iter()
            .any(|one| is_link(&fold(&one.name)))
}

/// Who makes the objects of a collection that is named like tasks. Those of users are another resource.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Authorship {
    Server,
    /// Users can start them.
    Posted,
    /// Users can create and update them.
    Edited,
}

impl Authorship {
    /// That of the objects that `poll` reads.
    pub(super) fn of(api: &Api, poll: &Operation) -> Self {
        let collection = poll.path.split("/{").next().unwrap_or_default();
        let has = |methods: &[Method], path: &str| {
            let mut near = starting_with(api, collection).iter();
            near.any(|one| methods.contains(&one.method) && key(&one.path) == key(path))
        };
        let item = format!("{collection}/{{}}");
        let is_posted = has(&[Method::Post], collection);
        if has(&[Method::Put], &item) || is_posted && has(&[Method::Patch], &item) {
            Self::Edited
        } else if is_posted {
            Self::Posted
        } else {
            Self::Server
        }
    }
}

/// The operations whose path starts with `prefix`. They are sorted by path.
pub(super) fn starting_with<'a>(api: &'a Api, prefix: &str) -> &'a [Operation] {
    let start = api
        .operations
        .partition_point(|one| one.path.as_str() < prefix);
    let rest = &api.operations[start..];
    &rest[..rest.partition_point(|one| one.path.starts_with(prefix))]
}
