//! Reports a 404 of `POST /events/{event}/tags`, or of its list, at the argument `event`.

use crate::declaration::{Attribute, Operation};
use crate::exchange::Exchange;
use crate::failure::Failure;
use crate::value::{at, declared};
use crate::wire::identity;
use crate::wire::request::{parameter_attribute, path};

impl Exchange<'_> {
    /// The arguments in the path of `operation`, the outermost first, but for the object's own id at its end.
    pub(crate) fn parents(&self, operation: &Operation) -> Vec<&'static str> {
        let mut names: Vec<&'static str> = path::parameters(operation.path)
            .filter_map(|name| parameter_attribute(name, self.attributes, self.path_parameters))
            .collect();
        let own_id = self.resource.and_then(|resource| identity(resource).pop());
        if operation.path.trim_end_matches('/').ends_with('}') && names.last() == own_id.as_ref() {
            names.pop();
        }
        names.retain(|name| declared(self.attributes, name).is_some_and(Attribute::is_argument));
        names
    }

    /// Reports `gone` at the parent or id that the server names, or else at the innermost parent.
    pub(crate) fn at_missing_parent(&self, operation: &Operation, gone: Failure) -> Failure {
        let mut parents = self.parents(operation);
        let mentions = |word: &str| !word.is_empty() && gone.rejection().mentions(word);
        let is_named = |name: &&str| {
            mentions(name.trim_end_matches("_id"))
                || at(self.arguments, name).as_str().is_some_and(mentions)
        };
        if parents.iter().any(is_named) {
            parents.retain(is_named);
        }
        if gone.status() != Some(404) {
            return gone;
        }
        // The 404 may also be about an object that the body refers to.
        if gone.attribute().is_some() && !parents.iter().any(is_named) {
            return gone;
        }
        let arguments = self
            .attributes
            .iter()
            .filter(|attribute| attribute.is_argument());
        let mut named: Vec<&'static str> = arguments
            .map(|attribute| attribute.name)
            .filter(is_named)
            .collect();
        if !named.is_empty() && !parents.iter().any(is_named) {
            named.retain(|name| name.ends_with("_id") && !at(self.arguments, name).is_null());
            parents = named;
        }
        let Some(innermost) = parents.last() else {
            return gone;
        };
        let names = parents.join("` or `");
        gone.at_address(innermost)
            .introduced_by(&format!("The API did not find this `{names}`."))
    }
}
