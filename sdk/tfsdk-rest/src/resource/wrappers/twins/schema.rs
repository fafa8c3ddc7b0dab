//! Adds the write-only twins to the schema that Terraform sees.
//!
//! Every validator treats `password_wo` as it treats `password`. So the twin must have the same length, and satisfies
//! an argument that requires `password`.

use super::holders::{Names, holders};
use crate::value::member;
use std::collections::BTreeMap;
use std::sync::Arc;
use tfsdk::schema::validators::{AlsoRequires, ConflictsWith, ExactlyOneOf};
use tfsdk::schema::{Attribute, AttributeKind, Block, Presence, Schema, Validation, Validator};
use tfsdk::{AttributePath, Diagnostic, Diagnostics, PathExpression, Step, Value};
use tfsdk_conventions::twin;

type Attributes = BTreeMap<std::borrow::Cow<'static, str>, Attribute>;
type Secrets = &'static [&'static str];

pub(super) fn with_twins(mut schema: Schema, secrets: Secrets) -> Schema {
    adapt_block(&mut schema.block, secrets);
    for address in secrets {
        let names = Names::of(address);
        if let Some(attributes) = attributes_beside(&mut schema.block, address) {
            add_twin(attributes, &names, secrets);
        }
    }
    schema
}

/// The attributes of the object that has the one at `address`.
fn attributes_beside<'s>(block: &'s mut Block, address: &str) -> Option<&'s mut Attributes> {
    if let Some((name, rest)) = address.split_once('.')
        && block.blocks.contains_key(name)
    {
        return attributes_beside(&mut block.blocks.get_mut(name)?.block, rest);
    }
    let (outer, _) = address.rsplit_once('.').unwrap_or_default();
    let mut names = outer.split_terminator('.');
    names.try_fold(
        &mut block.attributes,
        |attributes, name| match &mut attributes.get_mut(name)?.kind {
            AttributeKind::Nested(_, members) => Some(members),
            AttributeKind::Type(_) => None,
        },
    )
}

fn add_twin(attributes: &mut Attributes, names: &Names, secrets: Secrets) {
    let Some(secret) = attributes.get_mut(names.stored) else {
        return;
    };
    adapt(&mut secret.validators, secrets, |one| {
        one.mentions().is_empty()
    });
    let twin = Attribute::new(secret.kind.clone(), Presence::Optional)
        .sensitive()
        .write_only()
        .description(twin::description(names.stored))
        .deprecated(secret.deprecation.clone())
        .validator(AlsoRequires::new([names.version.as_str()]));
    let twin = if secret.presence == Presence::Required {
        secret.presence = Presence::Optional;
        twin.validator(ExactlyOneOf::new([names.stored]))
    } else {
        twin.validator(ConflictsWith::new([names.stored]))
    };
    attributes.insert(names.twin.clone().into(), twin);
    if let Some(version) = attributes.get_mut(names.version.as_str()) {
        let needs_twin = AlsoRequires::new([names.twin.as_str()]);
        version.validators.push(Arc::new(needs_twin));
    }
}

/// Adapts the validators that look at other attributes.
fn adapt_block(block: &mut Block, secrets: Secrets) {
    adapt_attributes(&mut block.attributes, secrets);
    for nested in block.blocks.values_mut() {
        adapt(&mut nested.validators, secrets, is_relation);
        adapt_block(&mut nested.block, secrets);
    }
}

fn adapt_attributes(attributes: &mut Attributes, secrets: Secrets) {
    for attribute in attributes.values_mut() {
        adapt(&mut attribute.validators, secrets, is_relation);
        if let AttributeKind::Nested(_, members) = &mut attribute.kind {
            adapt_attributes(members, secrets);
        }
    }
}

fn is_relation(validator: &dyn Validator) -> bool {
    !validator.mentions().is_empty()
}

fn adapt(all: &mut [Arc<dyn Validator>], secrets: Secrets, select: fn(&dyn Validator) -> bool) {
    for validator in all {
        if select(&**validator) {
            let inner = Arc::clone(validator);
            *validator = Arc::new(AcceptsTwins { inner, secrets });
        }
    }
}

/// Runs a validator on the [`merged`] configuration.
#[derive(Debug)]
struct AcceptsTwins {
    inner: Arc<dyn Validator>,
    secrets: Secrets,
}

impl Validator for AcceptsTwins {
    fn describe(&self) -> String {
        self.inner.describe()
    }

    fn mentions(&self) -> Vec<PathExpression> {
        self.inner.mentions()
    }

    fn validate_within(&self, validation: &Validation<'_>, diagnostics: &mut Diagnostics) {
        let config = &merged(&around(validation.config, validation.path), self.secrets);
        let as_declared = Validation {
            config,
            value: config.get(validation.path).unwrap_or(validation.value),
            ..*validation
        };
        let mut found = Diagnostics::new();
        self.inner.validate_within(&as_declared, &mut found);
        diagnostics.extend(pointing_at_twins(found, validation.config));
    }
}

/// `config` with nothing but the object that has the attribute at `path`. A validator reads only that, and a copy of
/// everything for each element would take quadratic time.
fn around(config: &Value, path: &AttributePath) -> Value {
    let holder = path.parent().unwrap_or_default();
    let object = config.get(&holder).cloned().unwrap_or_default();
    let enclose = |inner: Value, step: &Step| match step {
        Step::Attribute(name) => Value::object([(name, inner)]),
        Step::Key(key) => Value::map([(key, inner)]),
        Step::Index(index) => Value::list((0..*index).map(|_| Value::Null).chain([inner])),
        Step::Element(_) => Value::set([inner]),
    };
    holder.steps().iter().rev().fold(object, enclose)
}

/// `config` with the value of each twin in the place of its secret.
pub(super) fn merged(config: &Value, secrets: Secrets) -> Value {
    let mut merged = config.clone();
    for address in secrets {
        let names = Names::of(address);
        for (path, holder) in holders(config, address) {
            if member(holder, names.stored).is_null() {
                let value = member(holder, &names.twin).clone();
                names.put_stored(&mut merged, &path, value);
            }
        }
    }
    merged
}

/// Moves the diagnostics about `password` to `password_wo`, where `config` has that instead.
pub(super) fn pointing_at_twins(diagnostics: Diagnostics, config: &Value) -> Diagnostics {
    let moved = |mut diagnostic: Diagnostic| {
        if let Some(path) = &diagnostic.path
            && let (Some(holder), Some(Step::Attribute(name))) =
                (path.parent(), path.steps().last())
            && config.get(path).is_some_and(Value::is_null)
        {
            let twin = holder.attribute(twin::name(name));
            if config.get(&twin).is_some_and(|value| !value.is_null()) {
                if !diagnostic.detail.contains(&twin::name(name)) {
                    diagnostic.detail = diagnostic
                        .detail
                        .replace(&format!("`{path}`"), &format!("`{twin}`"));
                }
                diagnostic.path = Some(twin);
            }
        }
        diagnostic
    };
    diagnostics.into_iter().map(moved).collect()
}
