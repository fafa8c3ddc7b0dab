//! Fills the path of a named list from the arguments of the same names, and not from the object's own id.
//!
//! Beside `DELETE /gloves/{id}`, the `{shelf}` of `GET /gloves/{shelf}` has the position of the id. But a list of many
//! objects is not addressed by one of them.

use crate::lower::context::Subject;
use crate::model::{AttributeMap, PlanRule, Presence, Resource};
use crate::naming;
use std::collections::BTreeMap;

/// Applies to the read and the `find`, if they search a list. An argument that is named like a parameter of its path
/// becomes required.
pub fn bind(subject: Subject<'_>, resource: &mut Resource) {
    if subject.user_entry().is_none() {
        return;
    }
    let calls = resource
        .operations
        .read
        .iter_mut()
        .chain(&mut resource.find);
    let is_parent = resource.element.is_some();
    for list in calls.filter(|call| !call.among.is_empty() && !is_parent) {
        rebind(&mut list.path_parameters, &resource.attributes);
        let scopes = list.path_parameters.iter().filter(|(parameter, name)| {
            let is_namesake = naming::attribute(parameter).is_ok_and(|own| own == **name);
            is_namesake && !resource.import.contains(name)
        });
        for (_, name) in scopes {
            if let Some(argument) = resource.attributes.get_mut(name)
                && argument.presence.is_argument()
            {
                (argument.presence, argument.plan) = (Presence::Required, PlanRule::AsConfigured);
                (argument.default, argument.reset) = (None, None);
            }
        }
    }
}

pub fn rebind(parameters: &mut BTreeMap<String, String>, attributes: &AttributeMap) {
    for (parameter, filling) in parameters {
        if let Some(name) = namesake(parameter, filling, attributes) {
            *filling = name;
        }
    }
}

/// The argument that is named like `parameter`, if the server assigns the attribute `filling` that is bound to it.
fn namesake(parameter: &str, filling: &str, attributes: &AttributeMap) -> Option<String> {
    let is_assigned = attributes.get(filling)?.presence == Presence::Computed;
    let name = naming::attribute(parameter).ok()?;
    let argument = attributes.get(&name)?;
    (is_assigned && argument.presence.is_argument() && argument.kind.is_primitive()).then_some(name)
}
