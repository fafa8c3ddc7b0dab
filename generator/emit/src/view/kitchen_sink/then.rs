//! The requests besides the main ones.

use super::operation;
use crate::model::{Method, Operation, Then, When};

/// `follow_up` at every step, a further read, and the addition of an element. The first request is the one that
/// `waiting::switch` makes a switch of.
pub fn requests(follow_up: &Operation) -> Vec<Then> {
    use When::{BeforeDelete, Create, Delete, Either, Update};
    let read = Operation {
        always: vec!["object".to_owned()],
        ..operation(Method::Get, "/object")
    };
    let add = Operation {
        path_parameters: [("element".to_owned(), "set.added".to_owned())].into(),
        ..operation(Method::Put, "/set/{element}")
    };
    let follow_ups = [Create, Create, Update, Either, BeforeDelete, Delete]
        .map(|when| (when, follow_up.clone()));
    let all = follow_ups
        .into_iter()
        .chain([(Either, read), (Either, add)]);
    all.map(|(when, call)| Then { when, call }).collect()
}
