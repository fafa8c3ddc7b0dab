//! Describes the requests of `members`, each of which adds, changes or removes one element of a list.

use super::places;
use super::request::{Input, Layout};
use crate::model::{Attribute, Resource};
use openapi_mock::description::{Key, Role, Step};

/// An input that stands for an element, or for one of its members.
pub struct ElementInput<'a> {
    input: &'a Input,
    pub list: &'a str,
    pub role: Role,
}

impl ElementInput<'_> {
    /// What the request does to the list.
    pub fn effect(&self) -> &'static str {
        match self.role {
            Role::AddElement => "adds to",
            Role::RemoveElement => "removes from",
            _ => "changes an element of",
        }
    }
}

pub fn parse(input: &Input) -> Option<ElementInput<'_>> {
    let (list, role) = match input.address.split_once('.')? {
        (list, "added") => (list, Role::AddElement),
        (list, "removed") => (list, Role::RemoveElement),
        _ => return None,
    };
    Some(ElementInput { input, list, role })
}

/// Completes `step` if its request is about one element. Returns whether it is.
pub fn describe(resource: &Resource, layout: &Layout, step: &mut Step) -> bool {
    let inputs = Vec::from_iter(layout.inputs.iter().filter_map(parse));
    let Some((first, list)) = inputs
        .first()
        .and_then(|first| Some((first, resource.attributes.get(first.list)?)))
    else {
        return false;
    };
    step.role = first.role;
    describe_scalar(list, first.input, step);
    true
}

/// Responses may have each scalar in an object: `/users/*/login`.
fn describe_scalar(list: &Attribute, input: &Input, step: &mut Step) {
    let read = places::read(list);
    let (part, slot) = read.split_once("/*").unwrap_or((&read, ""));
    step.part = part.to_owned();
    step.element_keys = vec![Key {
        sent: input.at.clone(),
        slot: slot.to_owned(),
    }];
    step.moves = vec![places::moved(None, input.at.clone(), slot.to_owned())];
}
