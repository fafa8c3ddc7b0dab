//! Binds the path parameters of a resource's other operations. They may have other names than in the path that
//! addresses the object (the item path), so they are matched by position.

use super::path_parameters::scalar;
use crate::infer;
use crate::lower::attribute::extensions;
use crate::lower::reference::stated_path::counterparts;
use crate::model::AttributeMap;
use crate::openapi::{Api, Operation};
use std::collections::BTreeMap;

/// Binds each parameter of `other` to the attribute that an extension names, or else to that of the parameter at the
/// same position in `item`.
pub fn bind(
    api: &Api,
    (other, item): (&Operation, &Operation),
    attributes: &AttributeMap,
    bound: &mut BTreeMap<String, String>,
) {
    for (parameter, counterpart) in counterparts(api, &other.path, &item.path) {
        let own = extensions::matched_by(api, other, &parameter);
        if let Some((name, _)) = own.filter(|(name, _)| scalar(attributes, name)) {
            bound.entry(parameter).or_insert(name);
        } else if let Some(name) = counterpart.and_then(|own| bound.get(&own)).cloned() {
            bound.entry(parameter).or_insert(name);
        }
    }
}

/// The bindings for one operation, which may use a parameter name of the read's path for another parameter:
/// `/barns/{id}/cows` beside `/barns/{barn_id}/cows/{id}`.
pub fn of_call(
    api: &Api,
    (call, read): (&Operation, &Operation),
    bound: &BTreeMap<String, String>,
) -> BTreeMap<String, String> {
    let mut own = bound.clone();
    let known = infer::parameters(&read.path);
    for (parameter, counterpart) in counterparts(api, &call.path, &read.path) {
        let counterpart = counterpart.filter(|one| *one != parameter && known.contains(&parameter));
        let attribute = bound.get(&scoped(call, &parameter));
        if let Some(attribute) = attribute.or_else(|| bound.get(&counterpart?)) {
            own.insert(parameter, attribute.clone());
        }
    }
    own
}

/// The key in `Identity::bound` of a parameter that means something else in `call` than in the item's path.
pub fn scoped(call: &Operation, parameter: &str) -> String {
    format!("{parameter} of {}", call.path)
}
