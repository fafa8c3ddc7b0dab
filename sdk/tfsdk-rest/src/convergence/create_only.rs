//! Finds the create-only values that were removed from the configuration, and for which the framework plans no replacement.
//! Most are optional and computed, so Terraform plans no change, and only the private state knows that they were configured.
//!
//! ```text
//! first apply    zone = "b"    `configured` returns the key "/zone", for the private state
//! later plan     no zone       `removed` returns the address "zone", for a warning
//! ```

use super::visit::{Then, Traversal};
use crate::declaration::{Attribute, Kind, Presence, Resource};
use crate::value::is_empty_for;
use std::collections::BTreeSet;
use tfsdk::Value;

/// The memory keys of the create-only values in `config` whose removal no plan would show.
pub(crate) fn configured(resource: &Resource, config: &Value) -> BTreeSet<String> {
    let mut keys = BTreeSet::new();
    let may_stay = |attribute: &Attribute| {
        attribute.replaces && (stays_if_removed(attribute) || attribute.kind.has(stays_if_removed))
    };
    if !Kind::Object(resource.attributes).has(may_stay) {
        return keys;
    }
    let traversal = Traversal::new(resource.attributes, [config]);
    traversal.inspect(config, |place, value, _| {
        let attribute = place.attribute;
        let is_configured = place.is_create_only && !value.is_null();
        if is_configured
            && stays_if_removed(attribute)
            && !defaults_to_provider_block(resource, attribute)
        {
            keys.insert(place.key.clone());
        }
        Then::Descend
    });
    keys
}

/// The addresses of the values with one of `keys` that `config` lacks, unless they are at their default.
pub(crate) fn removed(
    attributes: &'static [Attribute],
    keys: &BTreeSet<String>,
    config: &Value,
    prior: &Value,
) -> BTreeSet<String> {
    let mut addresses = BTreeSet::new();
    if keys.is_empty() {
        return addresses;
    }
    let traversal = Traversal::new(attributes, [prior]);
    traversal.inspect(config, |place, config, [prior]| {
        if config.is_null() && keys.contains(&place.key) && !is_default(place.attribute, prior) {
            addresses.insert(place.address());
        }
        Then::Descend
    });
    addresses
}

/// Whether `config` removes a create-only value that is not computed from an element inside `attribute`. The framework takes
/// an edited element without a key for a new one, which has lost nothing.
pub(crate) fn is_removed_from_element(
    attribute: &'static Attribute,
    config: &Value,
    prior: &Value,
) -> bool {
    let is_fixed = |inner: &Attribute| inner.replaces && inner.presence == Presence::Optional;
    if !attribute.kind.has(is_fixed) {
        return false;
    }
    let mut is_removed = false;
    let traversal = Traversal::new(std::slice::from_ref(attribute), [prior]);
    traversal.inspect(config, |place, config, [prior]| {
        if place.in_renamed_element || place.is_of_other_variant {
            return Then::Skip;
        }
        let inner = place.attribute;
        is_removed |=
            place.in_list && is_fixed(inner) && config.is_null() && !is_default(inner, prior);
        Then::Descend
    });
    is_removed
}

/// Whether Terraform keeps the prior value when the argument is removed from the configuration.
fn stays_if_removed(attribute: &Attribute) -> bool {
    attribute.presence == Presence::OptionalComputed && attribute.provider_default().is_none()
}

/// Whether the provider block supplies the value of a removed argument, such as a `region`. The plan then shows any
/// change.
fn defaults_to_provider_block(resource: &Resource, attribute: &Attribute) -> bool {
    (resource.binding.from_provider.iter()).any(|(name, _)| *name == attribute.name)
}

fn is_default(attribute: &Attribute, value: &Value) -> bool {
    match attribute.server_default() {
        Some(default) => default == *value,
        None => is_empty_for(attribute, value),
    }
}
