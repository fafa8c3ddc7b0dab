//! The arguments that add entries to the collections of all resources, such as `default_labels`.

use crate::declaration::{Extensions, Provider};
use crate::resource::wrappers::default_values::Entries;
use crate::value::declared;
use std::borrow::Cow;
use std::collections::BTreeMap;
use tfsdk::schema::{Attribute, AttributeKind, Presence};
use tfsdk::{Type, Value};
use tfsdk_conventions::default_values::{default_description, default_name};

pub(super) fn attributes(
    provider: &Provider,
    extensions: &Extensions,
) -> Vec<(Cow<'static, str>, Attribute)> {
    let attribute = |(name, types): &(&str, &[&str])| {
        let mut resources = provider
            .resources
            .iter()
            .filter(|one| types.contains(&one.type_name));
        let own = resources.find_map(|one| declared(one.attributes, name))?;
        let kind = match Entries::of(own.kind).has_keys() {
            true => Type::map(Type::String),
            false => Type::set(Type::String),
        };
        let attribute = Attribute::new(AttributeKind::Type(kind), Presence::Optional);
        Some((
            default_name(name).into(),
            attribute.description(default_description(name)),
        ))
    };
    extensions
        .default_values
        .iter()
        .filter_map(attribute)
        .collect()
}

/// The configured defaults, by the address of the resources' attribute. Null entries are dropped.
pub(super) fn configured(extensions: &Extensions, config: &Value) -> BTreeMap<&'static str, Value> {
    let value = |name: &str| match config.attribute(&default_name(name)).cloned() {
        _ if config.is_unknown() => Value::unknown(),
        Some(Value::Map(all)) => Value::map(all.into_iter().filter(|(_, one)| !one.is_null())),
        other => other.unwrap_or_default(),
    };
    extensions
        .default_values
        .iter()
        .map(|(name, _)| (*name, value(name)))
        .collect()
}
