//! The requests besides the main ones, and the role of each. One list has them all, because their order counts, and
//! the key of an expression has the index: `then.0.to`.

use super::{Body, Operation, Operations, Switch, When, mentioned, set_of_element};
use serde::{Deserialize, Serialize};
use tfsdk_conventions::placeholder::ElementEdit;

/// A further request that accompanies a lifecycle step.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Then {
    pub when: When,
    #[serde(default, skip_serializing_if = "ThenRole::is_follow_up")]
    pub role: ThenRole,
    pub call: Operation,
}

/// What a further request does.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum ThenRole {
    #[default]
    FollowUp,
    /// A follow-up with a declared effect.
    Switch(Switch),
    /// Returns these attributes. The `wraps` of its request is the place of the response in the object.
    Read(Vec<String>),
    /// Adds, changes or removes one element of a collection.
    Member,
}

impl ThenRole {
    pub fn is_follow_up(&self) -> bool {
        *self == Self::FollowUp
    }
}

impl Then {
    pub fn follow_up(when: When, call: Operation) -> Self {
        let role = ThenRole::FollowUp;
        Self { when, role, call }
    }

    pub fn further_read(call: Operation, supplied: Vec<String>) -> Self {
        let (when, role) = (When::Either, ThenRole::Read(supplied));
        Self { when, role, call }
    }

    pub fn member(call: Operation) -> Self {
        let (when, role) = (When::Either, ThenRole::Member);
        Self { when, role, call }
    }

    pub fn is_read(&self) -> bool {
        matches!(self.role, ThenRole::Read(_))
    }

    pub fn switch(&self) -> Option<&Switch> {
        match &self.role {
            ThenRole::Switch(switch) => Some(switch),
            _ => None,
        }
    }

    /// The attributes that its body has, by their dotted addresses.
    pub fn carried(&self) -> Vec<&str> {
        match &self.call.body {
            _ if self.is_read() => Vec::new(),
            Body::Only(names) => names.iter().map(String::as_str).collect(),
            Body::Fixed(text) => mentioned(text),
            _ => Vec::new(),
        }
    }

    /// The attributes that it returns, if it is a further read.
    pub fn supplied(&self) -> &[String] {
        match &self.role {
            ThenRole::Read(supplied) => supplied,
            _ => &[],
        }
    }

    /// The list of objects of which it adds, updates or removes one, through a placeholder such as `NAME.to-add`.
    pub fn edited_object(&self) -> Option<(&str, ElementEdit)> {
        let (list, edit, _) = self.call.inputs().find_map(ElementEdit::parse)?;
        Some((list, edit))
    }

    /// The collection of which it changes one element: that list, or the set of `NAME.added` or `NAME.removed`.
    pub fn edited(&self) -> Option<&str> {
        match self.role {
            ThenRole::Member => self.call.inputs().find_map(set_of_element),
            _ => None,
        }
    }

    /// Replaces each address in its role by `renamed`.
    pub fn rename_in_role(&mut self, renamed: &dyn Fn(&str) -> String) {
        match &mut self.role {
            ThenRole::Switch(switch) => *switch = switch.renamed(renamed),
            ThenRole::Read(supplied) => supplied.iter_mut().for_each(|name| *name = renamed(name)),
            ThenRole::FollowUp | ThenRole::Member => {}
        }
    }

    /// As format 4 has it, of which records store digests: the `always` of a further read lists what it returns.
    pub fn without_role(&self) -> Self {
        let mut call = self.call.clone();
        call.always.extend_from_slice(self.supplied());
        Self::follow_up(self.when, call)
    }
}

impl Operations {
    /// See [`Then::without_role`].
    pub fn without_roles(&self) -> Self {
        Self {
            then: self.then.iter().map(Then::without_role).collect(),
            ..self.clone()
        }
    }
}
