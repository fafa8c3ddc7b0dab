//! Describes the requests of `members`, each of which adds, changes or removes one element of a list.

use super::places;
use super::request::{Input, Layout};
use crate::model::{Attribute, AttributeMap, Fact, Presence, Resource, Sent};
use openapi_mock::description::{Key, Role, Step};
use tfsdk_conventions::placeholder::ElementEdit;

/// An input that stands for an element, or for one of its members.
pub struct ElementInput<'a> {
    at: &'a str,
    pub list: &'a str,
    edit: ElementEdit,
    /// Empty for the whole element.
    member: &'a str,
}

impl ElementInput<'_> {
    fn role(&self) -> Role {
        match self.edit {
            ElementEdit::Add => Role::AddElement,
            ElementEdit::Remove => Role::RemoveElement,
            _ => Role::ChangeElement,
        }
    }

    /// What the request does to the list.
    pub fn effect(&self) -> &'static str {
        match self.role() {
            Role::AddElement => "adds to",
            Role::RemoveElement => "removes from",
            _ => "changes an element of",
        }
    }
}

pub fn parse(input: &Input) -> Option<ElementInput<'_>> {
    let (list, edit, member) = match input.address.split_once('.')? {
        (list, "added") => (list, ElementEdit::Add, ""),
        (list, "removed") => (list, ElementEdit::Remove, ""),
        _ => ElementEdit::parse(&input.address)?,
    };
    Some(ElementInput {
        at: &input.at,
        list,
        edit,
        member,
    })
}

/// Completes `step` if its request is about one element. Returns whether it is.
pub fn describe(resource: &Resource, layout: &Layout, step: &mut Step) -> bool {
    let inputs = Vec::from_iter(layout.inputs.iter().filter_map(parse));
    let Some(first) = inputs.first() else {
        return false;
    };
    let Some(list) = resource.attributes.get(first.list) else {
        return false;
    };
    step.role = first.role();
    // Responses may have each scalar in an object: `/users/*/login`.
    let read = places::read(list);
    let (part, slot) = read.split_once("/*").unwrap_or((&read, ""));
    step.part = part.to_owned();
    match list.kind.object() {
        Some(members) => describe_object(members, &inputs, step),
        None => {
            let (sent, slot) = (first.at.to_owned(), slot.to_owned());
            step.moves = vec![places::moved(None, sent.clone(), slot.clone())];
            step.element_keys = vec![Key { sent, slot }];
        }
    }
    if let Some(members) = list
        .kind
        .object()
        .filter(|_| first.edit == ElementEdit::Put)
    {
        let is_sent = |one: &&Attribute| matches!(one.sent, Sent::Always | Sent::OnUpdate);
        let replaced = members
            .values()
            .filter(is_sent)
            .filter(|one| !identifies(one));
        step.resets = replaced.map(places::read).collect();
    }
    true
}

fn describe_object(members: &AttributeMap, inputs: &[ElementInput], step: &mut Step) {
    for input in inputs {
        if input.member.is_empty() {
            step.object = Some(input.at.to_owned());
            step.moves.extend(places::moves(members, input.at));
            continue;
        }
        let member = members.find(input.member);
        let (sent, slot) = (
            input.at.to_owned(),
            places::at(members, input.member, places::read),
        );
        step.moves
            .push(places::moved(member, sent.clone(), slot.clone()));
        step.element_keys
            .extend(member.is_some_and(identifies).then_some(Key { sent, slot }));
    }
    if step.element_keys.is_empty()
        && let Some(object) = &step.object
        && let Some(key) = members.values().find(|one| one.is(Fact::ElementKey))
    {
        step.element_keys.push(Key {
            sent: format!("{object}{}", places::sent(key)),
            slot: places::read(key),
        });
    }
}

/// Whether a request that has the member finds the element by it: it is the user's key, or a value of the server.
fn identifies(member: &Attribute) -> bool {
    member.is(Fact::ElementKey) || member.presence == Presence::Computed
}
