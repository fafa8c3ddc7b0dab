//! The arguments that add entries to the collections of all resources or ignore some, such as `default_labels` and
//! `ignore_labels`.

use super::controls::strings_in;
use crate::client::authentication::Environment;
use crate::declaration::{Kind, Provider};
use crate::resource::wrappers::default_values::Entries;
use crate::value::declared;
use std::borrow::Cow;
use std::collections::BTreeMap;
use tfsdk::schema::{Attribute, AttributeKind, NestingMode, Presence};
use tfsdk::{Type, Value};
use tfsdk_conventions::collections::IntoMap;
use tfsdk_conventions::default_values::{
    IGNORED_KEYS, IGNORED_PREFIXES, default_description, default_name, ignore_description,
    ignore_name, ignore_variable,
};

/// The type of each attribute that takes default entries, by its address.
fn defaulted(provider: &Provider) -> BTreeMap<&'static str, Kind> {
    let mut all = BTreeMap::new();
    for resource in provider.resources {
        for address in resource.default_values {
            if let Some(own) = declared(resource.attributes, address) {
                all.entry(*address).or_insert(own.kind);
            }
        }
    }
    all
}

pub(super) fn attributes(provider: &Provider) -> Vec<(Cow<'static, str>, Attribute)> {
    let attribute = |name: &str, kind: Kind| -> (Cow<'static, str>, Attribute) {
        let kind = match Entries::of(kind).has_keys() {
            true => Type::map(Type::String),
            false => Type::set(Type::String),
        };
        let attribute = Attribute::new(AttributeKind::Type(kind), Presence::Optional);
        (
            default_name(name).into(),
            attribute.description(default_description(name)),
        )
    };
    let all = defaulted(provider).into_iter();
    all.flat_map(|(name, kind)| {
        [
            attribute(name, kind),
            (ignore_name(name).into(), ignoring(provider, name)),
        ]
    })
    .collect()
}

fn ignoring(provider: &Provider, name: &str) -> Attribute {
    let strings = |text: &'static str| {
        let kind = AttributeKind::Type(Type::set(Type::String));
        Attribute::new(kind, Presence::Optional).description(text)
    };
    let members = [
        (IGNORED_KEYS.into(), strings("The keys to ignore.")),
        (
            IGNORED_PREFIXES.into(),
            strings("Keys that start with one of these are ignored."),
        ),
    ];
    let kind = AttributeKind::Nested(NestingMode::Single, members.into_map());
    Attribute::new(kind, Presence::Optional).description(ignore_description(provider.name, name))
}

/// `ignore_labels` from the provider block or else the environment, by the address of the resources' attribute.
pub(super) fn ignored(
    provider: &Provider,
    config: &Value,
    environment: Environment<'_>,
) -> BTreeMap<&'static str, Value> {
    let from_environment = |name: &str, member: &str| {
        let text = environment(&ignore_variable(provider.name, name, member));
        let mut strings = strings_in(&text.unwrap_or_default());
        // An empty prefix would hide every entry.
        strings.retain(|one| !one.is_empty());
        Value::set(strings.into_iter().map(Value::string))
    };
    let value = |name: &str| match config.attribute(&ignore_name(name)) {
        Some(configured) if !configured.is_null() => configured.clone(),
        _ => Value::object(
            [IGNORED_KEYS, IGNORED_PREFIXES].map(|member| (member, from_environment(name, member))),
        ),
    };
    let addresses = defaulted(provider).into_keys();
    addresses.map(|name| (name, value(name))).into_map()
}

/// The configured defaults, by the address of the resources' attribute. Null entries are dropped.
pub(super) fn configured(provider: &Provider, config: &Value) -> BTreeMap<&'static str, Value> {
    let value = |name: &str| match config.attribute(&default_name(name)).cloned() {
        _ if config.is_unknown() => Value::unknown(),
        Some(Value::Map(all)) => Value::map(all.into_iter().filter(|(_, one)| !one.is_null())),
        other => other.unwrap_or_default(),
    };
    let addresses = defaulted(provider).into_keys();
    addresses.map(|name| (name, value(name))).into_map()
}
