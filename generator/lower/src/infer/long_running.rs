//! Recognises the tasks that writes return. The runtime follows an `Operation-Location` header without a declaration.
//!
//! | Question | Module |
//! | --- | --- |
//! | Which part of a response is a task, and which operation reads it? | `tasks` |
//! | Which of its states mean success and failure? | `outcomes` |
//! | Where does it have the object that it works on? | `target` |

mod outcomes;
mod target;
pub mod tasks;

use super::key;
use crate::openapi::{Api, Method, Operation};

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
