//! Finds the create-only values that were removed from the configuration and stay on the server. They are optional and
//! computed, so Terraform plans no change, and only the private state knows that they were configured.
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
    let has_create_only_member = |attribute: &Attribute| attribute.kind.has(|inner| inner.replaces);
    if keys.is_empty() && !attributes.iter().any(has_create_only_member) {
        return addresses;
    }
    let traversal = Traversal::new(attributes, [prior]);
    traversal.inspect(config, |place, config, [prior]| {
        let attribute = place.attribute;
        // The plan engine of `tfsdk` takes an edited list element without a key for a new one. So it plans no
        // replacement if a create-only value is removed from that element, even if the value is not computed.
        let is_in_edited_element = place.in_list && !place.in_renamed_element;
        let is_missed_by_engine =
            is_in_edited_element && attribute.replaces && !attribute.may_be_computed();
        let was_configured = is_missed_by_engine || keys.contains(&place.key);
        if config.is_null() && was_configured && !is_default(attribute, prior) {
            addresses.insert(place.address());
        }
        Then::Descend
    });
    addresses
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
