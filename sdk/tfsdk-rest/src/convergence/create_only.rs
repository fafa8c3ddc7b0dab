//! Finds the create-only values that were removed from the configuration and stay on the server. They are optional and
//! computed, so Terraform plans no change, and only the private state knows that they were configured.

use super::visit::{Peers, visit};
use crate::declaration::{Attribute, Kind, Presence, Resource};
use crate::value::is_empty_for;
use std::collections::BTreeSet;
use tfsdk::Value;

/// The memory keys of such values in `config`.
pub(crate) fn configured(resource: &Resource, config: &Value) -> BTreeSet<String> {
    fn is_open(one: &Attribute) -> bool {
        one.presence == Presence::OptionalComputed && one.provider_default().is_none()
    }
    let mut keys = BTreeSet::new();
    let may_stay = |one: &Attribute| one.replaces && (is_open(one) || one.kind.has(is_open));
    if Kind::Object(resource.attributes).has(may_stay) {
        let root = Peers::root(config, &Value::Null);
        let (attributes, copy) = (resource.attributes, &mut config.clone());
        visit(attributes, copy, &root, &mut |one, value, peers| {
            let is_provided =
                (resource.binding.from_provider.iter()).any(|(name, _)| *name == one.name);
            if peers.create_only && is_open(one) && !is_provided && !value.is_null() {
                keys.insert(peers.key.clone());
            }

            true
        });
    }
    keys
}

/// The addresses of the values with one of `keys` that `config` lacks, unless they are at their default.
pub(crate) fn removed(
    attributes: &'static [Attribute],
    keys: &BTreeSet<String>,
    [config, prior]: [&Value; 2],
) -> BTreeSet<String> {
    let (mut found, root) = (BTreeSet::new(), Peers::root(prior, &Value::Null));
    if !keys.is_empty() || attributes.iter().any(|one| one.kind.has(|it| it.replaces)) {
        let copy = &mut config.clone();
        visit(attributes, copy, &root, &mut |one, value, peers| {
            let is_default = (one.server_default())
                .map_or(is_empty_for(one, peers.prior), |own| own == *peers.prior);
            // The engine takes an edited element without a key for a new one, from which nothing is removed.
            let is_edited =
                one.replaces && !one.may_be_computed() && peers.listed && !peers.renamed;
            if value.is_null() && !is_default && (is_edited || keys.contains(&peers.key)) {
                found.insert(peers.address());
            }
            true
        });
    }
    found
}
