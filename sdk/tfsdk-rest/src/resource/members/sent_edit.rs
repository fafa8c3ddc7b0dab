//! Remembers a request for one element of a list, and decides whether a read shows its effect. No IO.
//!
//! | Request | A read shows it if |
//! | --- | --- |
//! | Add `web` | the list has `web`, or a similar key |
//! | Remove `web` | the list has no element with exactly that key |
//! | Update `size` of `web` from 1 to 2 | `size` is no longer 1. The server may have rounded the 2 |

use super::list::List;
use super::snapshot::Snapshot;
use crate::declaration::Attribute;
use crate::value::secrets::may_be_secret;
use crate::value::{changed, member};
use tfsdk::Value;
use tfsdk_conventions::placeholder::ElementEdit;

/// A request that the server has accepted or may have applied.
#[derive(Clone, Debug)]
pub(crate) struct SentEdit {
    edit: ElementEdit,
    /// The new element of an addition. For an update or a removal, the element as it was read before.
    pub element: Value,
    /// The members that an update changes.
    pub members: Vec<&'static Attribute>,
    /// The names of those `members` whose change a read can show: no secrets, and none that had the value already.
    visible: Vec<&'static str>,
    /// True until the server has accepted the request and its waits have ended.
    pub is_doubtful: bool,
}

impl SentEdit {
    fn new(edit: ElementEdit, element: &Value) -> Self {
        Self {
            edit,
            element: element.clone(),
            members: Vec::new(),
            visible: Vec::new(),
            is_doubtful: true,
        }
    }

    pub(crate) fn added(element: &Value) -> Self {
        Self::new(ElementEdit::Add, element)
    }

    pub(crate) fn removed(stored: &Value) -> Self {
        Self::new(ElementEdit::Remove, stored)
    }

    pub(crate) fn updated(
        stored: &Value,
        members: Vec<&'static Attribute>,
        planned: &Value,
    ) -> Self {
        let visible = members.iter().filter(|attribute| {
            attribute.returned
                && !may_be_secret(attribute)
                && changed(
                    attribute,
                    member(planned, attribute.name),
                    member(stored, attribute.name),
                )
        });
        Self {
            visible: visible.map(|attribute| attribute.name).collect(),
            members,
            ..Self::new(ElementEdit::Patch, stored)
        }
    }

    pub(crate) fn is_addition(&self) -> bool {
        self.edit == ElementEdit::Add
    }

    pub(crate) fn is_removal(&self) -> bool {
        self.edit == ElementEdit::Remove
    }

    /// Whether a read can show that the server has applied it.
    pub(crate) fn is_visible(&self) -> bool {
        self.is_addition() || self.is_removal() || !self.visible.is_empty()
    }

    /// Whether `read` shows that the server has applied it.
    pub(crate) fn is_shown(&self, list: &List, read: &Snapshot) -> bool {
        let is_changed = |current: &Value| {
            let mut names = self.visible.iter();
            names.any(|name| member(current, name) != member(&self.element, name))
        };
        match self.edit {
            ElementEdit::Add => read.has(list, &self.element),
            ElementEdit::Remove => read.with_exact_key(list, &self.element).is_empty(),
            _ => read
                .with_key(list, &self.element)
                .into_iter()
                .any(is_changed),
        }
    }
}
