//! Finds the operations that add and remove the elements of a collection. A placeholder
//! in a parameter or in the body template shows what an operation does. No IO.
//!
//! | Placeholder | The operation |
//! | --- | --- |
//! | `{users.added}`, `{users.removed}` | adds or removes one scalar of `users`: an [`Edit`] |
//! | `{pools.to-add}`, `{pools.to-patch}`, `{pools.to-remove}` | adds, updates or removes one object of `pools`: an [`ElementEdit`] |

use super::list;
use crate::declaration::{Attribute, Body, Kind, Operation, Resource, Then};
use crate::resource::write;
use crate::value::put;
use tfsdk::Value;
use tfsdk_conventions::placeholder::{self, ElementEdit};

/// What a request does to a scalar element.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Edit {
    Add,
    Remove,
}

impl Edit {
    /// The suffix of the placeholder for the element, as in `{members.added}`.
    fn placeholder(self) -> &'static str {
        match self {
            Self::Add => "added",
            Self::Remove => "removed",
        }
    }

    /// The values for the path and query: `parent`, in which the placeholder stands for `element`.
    pub(crate) fn arguments(self, parent: &Value, attribute: &Attribute, element: &Value) -> Value {
        let mut arguments = parent.clone();
        let edited = Value::object([(self.placeholder(), element.clone())]);
        put(&mut arguments, attribute.name, edited);
        arguments
    }
}

/// Whether the elements of `attribute`, scalars or objects, have requests of their own.
pub(crate) fn has_members(declaration: &'static Resource, attribute: &Attribute) -> bool {
    scalar_operation(declaration, attribute, Edit::Add).is_some()
        || is_object_list(declaration, attribute)
}

/// Whether `attribute` is a list of objects with requests of their own.
pub(crate) fn is_object_list(declaration: &'static Resource, attribute: &Attribute) -> bool {
    list::element_request(declaration, attribute, ElementEdit::Add).is_some()
}

/// The operations that add, update or remove one element of any collection.
pub(super) fn all(declaration: &'static Resource) -> impl Iterator<Item = &'static Operation> {
    declaration
        .binding
        .then
        .iter()
        .filter_map(|then| match then {
            Then::Member(operation) => Some(operation),
            _ => None,
        })
}

/// The operation that performs `edit` on a scalar of `attribute`.
pub(crate) fn scalar_operation(
    declaration: &'static Resource,
    attribute: &Attribute,
    edit: Edit,
) -> Option<&'static Operation> {
    all(declaration).find(|operation| performs(declaration, operation, attribute, edit))
}

/// Whether `operation` has the placeholder for `edit` of `attribute`, such as `{users.added}`.
fn performs(
    declaration: &'static Resource,
    operation: &Operation,
    attribute: &Attribute,
    edit: Edit,
) -> bool {
    let is_collection = matches!(attribute.kind, Kind::Set(_) | Kind::List(_));
    let placeholder = (attribute.name, edit.placeholder());
    is_collection
        && inputs(declaration, operation)
            .any(|address| address.split_once('.') == Some(placeholder))
}

/// The addresses in the parameters and the body template of `operation`.
pub(super) fn inputs(
    declaration: &'static Resource,
    operation: &Operation,
) -> impl Iterator<Item = &'static str> {
    let template = match operation.body {
        Body::Fixed(text) => text,
        _ => "",
    };
    let in_body = placeholder::in_template(template);
    write::parameters(declaration, operation).chain(in_body)
}
