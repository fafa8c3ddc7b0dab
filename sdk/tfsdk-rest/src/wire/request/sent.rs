//! Determines which attributes the body of a request contains, for the comparison after a write.

use super::Content;
use super::body::{carries, kind, sent_unchanged};
use super::encode::is_sendable;
use super::wanted::wanted;
use crate::declaration::{Attribute, Body, Kind, Operation};
use crate::value::{changed, declared, member};
use tfsdk::{AttributePath, Step};

/// The inputs of a request's body. `operation` is `None` if no request is sent.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Sending<'a> {
    pub operation: Option<&'static Operation>,
    pub attributes: &'static [Attribute],
    pub content: Content<'a>,
}

impl Sending<'_> {
    /// Whether the body had the value at `path`.
    pub(crate) fn has(&self, path: &AttributePath) -> bool {
        let [Step::Attribute(name), inside @ ..] = path.steps() else {
            return false;
        };
        declared(self.attributes, name).is_some_and(|attribute| {
            self.names().contains(&attribute.name)
                && self.is_sendable_along(&attribute.kind, inside)
        })
    }

    /// The top-level attributes in the body.
    pub(crate) fn names(&self) -> Vec<&'static str> {
        let Some(operation) = self.operation else {
            return Vec::new();
        };
        let wanted = wanted(self.attributes, self.content.config, self.content.plan);
        let repeated = sent_unchanged(operation, self.attributes, self.content);
        let sent = self.attributes.iter().filter(|attribute| {
            let [value, prior] =
                [&wanted, self.content.prior].map(|object| member(object, attribute.name));
            let has_value = !value.is_null() && !value.is_unknown();
            let is_in_body = match kind(operation) {
                Body::Changed | Body::JsonPatch | Body::Echo => {
                    changed(attribute, value, prior)
                        || has_value && repeated.contains(&attribute.name)
                }
                Body::Full | Body::Only(_) | Body::Fixed(_) => has_value,
                Body::None | Body::ByMethod => false,
            };
            is_in_body && self.carries(attribute)
        });
        sent.map(|attribute| attribute.name).collect()
    }

    fn carries(&self, attribute: &Attribute) -> bool {
        self.operation
            .is_some_and(|operation| carries(operation, attribute, self.content.phase))
    }

    /// Whether every attribute along `steps` may be sent.
    fn is_sendable_along(&self, kind: &Kind, steps: &[Step]) -> bool {
        let Some((step, rest)) = steps.split_first() else {
            return true;
        };
        match (kind, step) {
            (Kind::Object(attributes), Step::Attribute(name)) => declared(attributes, name)
                .is_some_and(|attribute| {
                    is_sendable(attribute, self.content.phase)
                        && self.is_sendable_along(&attribute.kind, rest)
                }),
            (Kind::List(element) | Kind::Set(element) | Kind::Map(element), _) => {
                self.is_sendable_along(element, rest)
            }
            _ => true,
        }
    }
}
