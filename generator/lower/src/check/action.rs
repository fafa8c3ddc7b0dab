//! Validates the actions and ephemeral resources of a model.

use super::attribute::{self, Owner};
use super::findings::Findings;
use super::{check_reserved_names, check_type_name, operation};
use crate::model::{AttributeMap, Expires, Presence, Provider};

pub(super) fn check(provider: &Provider, findings: &mut Findings) {
    for (name, action) in &provider.actions {
        findings.about("actions", &action.call);
        check_type_name(provider, name, findings);
        attribute::check(name, &action.arguments, Owner::Action, findings);
        check_not_computed(name, &action.arguments, findings);
        check_no_keyed_maps(name, &action.arguments, findings);
        operation::check(name, "call", &action.call, &action.arguments, findings);
    }
    for (name, one) in &provider.ephemeral {
        findings.about("ephemeral", &one.open);
        check_type_name(provider, name, findings);
        check_reserved_names(name, &one.attributes, findings);
        attribute::check(name, &one.attributes, Owner::DataSource, findings);
        check_no_keyed_maps(name, &one.attributes, findings);
        let calls = [
            ("open", Some(&one.open)),
            ("renew", one.renew.as_ref()),
            ("close", one.close.as_ref()),
        ];
        for (key, call) in calls {
            if let Some(call) = call {
                operation::check(name, key, call, &one.attributes, findings);
            }
        }
        if let Some(Expires::At(end) | Expires::In(end)) = &one.expires
            && !one.attributes.contains_key(end)
        {
            let what = format!("the expiry attribute `{end}` does not exist");
            findings.add(name, "expires", &what);
        }
    }
}

/// Reports computed arguments: an action cannot return values.
fn check_not_computed(place: &str, attributes: &AttributeMap, findings: &mut Findings) {
    for (name, attribute) in attributes {
        let place = format!("{place}.{name}");
        let computed = [Presence::Computed, Presence::OptionalComputed];
        if computed.contains(&attribute.presence) {
            findings.add(
                &place,
                "computed",
                "an action cannot return values to Terraform",
            );
        }
        if let Some(members) = attribute.kind.object() {
            check_not_computed(&place, members, findings);
        }
    }
}

/// A map keeps plans small, and these types have none.
fn check_no_keyed_maps(owner: &str, attributes: &AttributeMap, findings: &mut Findings) {
    for map in attributes.keyed_maps() {
        let place = format!("{owner}.{}", map.path.replace(".*", ""));
        let why = "only a list of a resource or a data source can be a map";
        findings.add(&place, "type", why);
    }
}
