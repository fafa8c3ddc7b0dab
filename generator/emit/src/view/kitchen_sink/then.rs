//! The requests besides the main ones.

use super::operation;
use crate::model::{Method, Operation, Switch, Switched, Then, ThenRole, When};

/// A switch, `follow_up` at every step, a further read, and the addition of an element.
pub fn requests(follow_up: &Operation, text: &str) -> Vec<Then> {
    use When::{BeforeDelete, Create, Delete, Either, Update};
    let required = vec![Switched::Null, Switched::To(text.to_owned())];
    let switch = Then {
        when: Create,
        role: ThenRole::Switch(Switch {
            sets: [(text.to_owned(), Switched::Configured)].into(),
            requires: [(text.to_owned(), required)].into(),
        }),
        call: follow_up.clone(),
    };
    let follow_ups = [Create, Update, Either, BeforeDelete, Delete]
        .map(|when| Then::follow_up(when, follow_up.clone()));
    let read = Then::further_read(operation(Method::Get, "/object"), vec!["object".to_owned()]);
    let add = Then::member(Operation {
        path_parameters: [("element".to_owned(), "set.added".to_owned())].into(),
        ..operation(Method::Put, "/set/{element}")
    });
    let all = [switch].into_iter().chain(follow_ups).chain([read, add]);
    all.collect()
}
