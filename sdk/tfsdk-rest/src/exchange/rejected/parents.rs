//! Reports a 404 of `POST /events/{event}/tags`, or of its list, at the argument `event`.

use crate::declaration::Operation;
use crate::exchange::Exchange;
use crate::failure::Failure;
use crate::value::declared;
use crate::wire::request::{parameter_attribute, path};
use tfsdk::AttributePath;

impl Exchange<'_> {
    /// The arguments in the path of `operation` before its last segment, the outermost first.
    pub(crate) fn parents(&self, operation: &Operation) -> Vec<&'static str> {
        let template = operation.path.trim_end_matches('/');
        let (above, _) = template.rsplit_once('/').unwrap_or_default();
        path::parameters(above)
            .filter_map(|name| parameter_attribute(name, self.attributes, self.path_parameters))
            .filter(|name| {
                declared(self.attributes, name).is_some_and(|parent| parent.is_argument())
            })
            .collect()
    }

    /// Reports `gone` at the parent that the server names, or else at the innermost one.
    pub(crate) fn at_missing_parent(&self, operation: &Operation, gone: Failure) -> Failure {
        let mut parents = self.parents(operation);
        let is_named = |name: &&str| gone.rejection().mentions(name.trim_end_matches("_id"));
        if parents.iter().any(is_named) {
            parents.retain(is_named);
        }
        // The 404 may also be about an object that the body refers to.
        let names_other = self.attributes.iter().any(|attribute| {
            attribute.is_argument() && is_named(&attribute.name) && !parents.iter().any(is_named)
        });
        if gone.status() != Some(404) || names_other {
            return gone;
        }
        let Some(innermost) = parents.last() else {
            return gone;
        };
        let names = parents.join("` or `");
        let path = innermost
            .split('.')
            .fold(AttributePath::root(), |path, name| path.attribute(name));
        gone.at(path)
            .introduced_by(&format!("The API did not find this `{names}`."))
    }
}
