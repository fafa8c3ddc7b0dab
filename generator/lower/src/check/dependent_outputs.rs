//! Validates `volatile: {with: name}`. The addresses are those in Terraform, so this needs the names after the lock, and
//! is no part of a trial lowering.

use super::findings::Findings;
use crate::diagnostic::{harmless, nearest};
use crate::model::{AttributeMap, Resource};

pub(super) fn check(name: &str, resource: &Resource, findings: &mut Findings) {
    let attributes = &resource.attributes;
    for (address, output) in attributes.dependent_outputs() {
        let place = format!("{name}.{address}");
        if output.default.is_some() {
            let why = "it has a default, so it cannot change with another argument";
            findings.add_with_fix(&place, "volatile", why, Some("remove one of the two"));
        }
        for argument in &output.changes_with {
            if let Some((why, fix)) = wrong_argument(attributes, &address, argument) {
                findings.add_with_fix(&place, "volatile", &why, Some(&fix));
            }
        }
    }
}

/// Why the attribute at `address` cannot change with `argument`, and the fix.
fn wrong_argument(
    attributes: &AttributeMap,
    address: &str,
    argument: &str,
) -> Option<(String, String)> {
    let Some(chain) = attributes.chain_to(argument) else {
        let why = format!("there is no argument `{}`", harmless(argument));
        let fix = match nearest(argument_addresses(attributes), argument) {
            Some(near) => format!("did you mean `{near}`?"),
            None => "use its whole address in Terraform, such as `rules.port`".to_owned(),
        };
        return Some((why, fix));
    };
    let is_argument = chain.iter().all(|step| step.presence.is_argument());
    if is_argument && argument != address {
        return None;
    }
    let why = format!("it can change only with other arguments, and `{argument}` is none");
    let fix = "name the arguments that the server derives it from";
    Some((why, fix.to_owned()))
}

fn argument_addresses(attributes: &AttributeMap) -> Vec<String> {
    let mut addresses = Vec::new();
    for (name, attribute) in attributes {
        if !attribute.presence.is_argument() {
            continue;
        }
        addresses.push(name.clone());
        if let Some(members) = attribute.kind.object() {
            let inner = argument_addresses(members).into_iter();
            addresses.extend(inner.map(|rest| format!("{name}.{rest}")));
        }
    }
    addresses
}
