//! The arguments that add entries to the collections of all resources or ignore some, such as `default_labels` and
//! `ignore_labels`.

use crate::declaration::{Extensions, Provider};
use crate::resource::wrappers::default_values::Entries;
use crate::value::declared;
use std::borrow::Cow;
use std::collections::BTreeMap;
use tfsdk::schema::{Attribute, AttributeKind, NestingMode, Presence};
use tfsdk::{Type, Value};
use tfsdk_conventions::default_values::{
    IGNORED_KEYS, IGNORED_PREFIXES, default_description, default_name, ignore_description,
    ignore_name,
};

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
    let all = extensions.default_values.iter();
    let ignoring = all
        .clone()
        .map(|(name, _)| (ignore_name(name).into(), ignoring(name)));
    all.filter_map(attribute).chain(ignoring).collect()
}

fn ignoring(name: &str) -> Attribute {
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
    let kind = AttributeKind::Nested(NestingMode::Single, members.into_iter().collect());
    Attribute::new(kind, Presence::Optional).description(ignore_description(name))
}

/// The configured `ignore_labels`, by the address of the resources' attribute.
pub(super) fn ignored(extensions: &Extensions, config: &Value) -> BTreeMap<&'static str, Value> {
    let all = extensions.default_values.iter();
    all.filter_map(|(name, _)| Some((*name, config.attribute(&ignore_name(name))?.clone())))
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
