//! Builds the framework's schemas from static declarations, with their validators, plan rules and equality.

mod check;
mod conditional;
mod equality;
pub(crate) mod replacement;
pub(crate) mod timeouts;
pub(crate) mod unread_members;

pub(crate) use check::is_valid;

use crate::declaration::{Attribute, Equality, Kind, Plan, Presence, Resource};
use crate::value::literal_value;
use crate::value::secrets::is_sensitive;
use crate::wire::identity;
use std::borrow::Cow;
use std::collections::BTreeMap;
use std::sync::Arc;
use tfsdk::Type;
use tfsdk::schema::validators;
use tfsdk::schema::{self, AttributeKind, Block, DefaultValue, NestingMode, PlanRule, Schema};
use tfsdk_conventions::collections::IntoMap;
use tfsdk_conventions::twin;

type Attributes = BTreeMap<Cow<'static, str>, schema::Attribute>;

/// The schema of a managed resource.
pub(crate) fn of_resource(resource: &Resource) -> Schema {
    let mut attributes = attributes(resource.attributes, Sets::AsDeclared);
    // A create that returns no id fails, because the object could not be managed.
    for name in identity(resource) {
        if let Some(attribute) = attributes.get_mut(name)
            && attribute.is_computed()
        {
            attribute.never_null = true;
        }
    }
    for (address, change) in resource.binding.replaced_when {
        replacement::add(&mut attributes, resource.attributes, address, *change);
    }
    for (address, _) in resource.binding.changes_with {
        keep_prior_value(&mut attributes, address);
    }
    let versions = Vec::from_iter(
        resource
            .binding
            .versions
            .iter()
            .map(|(_, version)| *version),
    );
    replacement::spare_first_versions(&mut attributes, &versions);
    unread_members::relax(&mut attributes, resource.attributes);
    attributes.extend(timeouts::attribute(resource));
    let block = block(attributes, resource.doc, resource.deprecated);
    Schema::new(block).version(resource.schema_version)
}

/// For an output that changes only with some arguments. `convergence::plan` makes it unknown when one of those does.
fn keep_prior_value(attributes: &mut Attributes, address: &str) {
    let (name, rest) = address.split_once('.').unwrap_or((address, ""));
    let Some(attribute) = attributes.get_mut(name) else {
        return;
    };
    if rest.is_empty() {
        for rule in &mut attribute.plan_rules {
            if *rule == PlanRule::ChangesOnUpdate {
                *rule = PlanRule::KeepsPriorValue;
            }
        }
    } else if let AttributeKind::Nested(_, members) = &mut attribute.kind {
        keep_prior_value(members, rest);
    }
}

pub(crate) fn block(attributes: Attributes, doc: &'static str, deprecated: &'static str) -> Block {
    Block {
        attributes,
        description: Cow::Borrowed(doc),
        deprecation: Cow::Borrowed(deprecated),
        ..Block::default()
    }
}

/// Who sets the attributes of an object.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Sets {
    /// Each attribute's declaration says so.
    AsDeclared,
    /// The API sets all of them, as in the results of a data source.
    Computed,
}

pub(crate) fn attributes(declared: &'static [Attribute], sets: Sets) -> Attributes {
    attributes_within(declared, sets, false)
}

/// `is_in_secret` tells that a sensitive attribute has these members.
fn attributes_within(declared: &'static [Attribute], sets: Sets, is_in_secret: bool) -> Attributes {
    // The validators of an argument also judge the value of its write-only twin.
    let with_twins: Vec<_> = (declared.iter())
        .filter_map(|version| twin::secret_of_version(version.name))
        .collect();
    let build = |own: &'static Attribute| {
        let is_secret = is_in_secret || with_twins.contains(&own.name);
        (
            Cow::Borrowed(own.name),
            attribute_within(own, sets, is_secret),
        )
    };
    let mut attributes: Attributes = declared
        .iter()
        .filter(|attribute| attribute.is_shown())
        .filter(|attribute| sets == Sets::AsDeclared || attribute.returned && !attribute.write_only)
        .map(build)
        .into_map();
    if sets == Sets::AsDeclared {
        exactly_one_form(declared, &mut attributes);
    }
    attributes
}

/// Requires exactly one of the variants of a `oneOf`, by a validator on the first configurable one.
fn exactly_one_form(declared: &'static [Attribute], attributes: &mut Attributes) {
    let mut forms = declared
        .iter()
        .filter(|attribute| attribute.is_form() && attribute.presence != Presence::Computed);
    if let Some(first) = forms.next()
        && let Some(attribute) = attributes.get_mut(first.name)
    {
        let others = forms.map(|attribute| attribute.name);
        let rule = validators::ExactlyOneOf::new(others);
        attribute.validators.push(Arc::new(rule));
    }
}

pub(crate) fn attribute(declared: &'static Attribute, sets: Sets) -> schema::Attribute {
    attribute_within(declared, sets, false)
}

fn attribute_within(
    declared: &'static Attribute,
    sets: Sets,
    is_in_secret: bool,
) -> schema::Attribute {
    let is_secret = is_in_secret || is_sensitive(declared);
    let presence = match sets {
        Sets::AsDeclared => presence(declared),
        Sets::Computed => schema::Presence::Computed,
    };
    // All members of a computed attribute are computed.
    let members = match presence {
        schema::Presence::Computed
            if sets == Sets::AsDeclared && is_planned_by_members(declared) =>
        {
            sets
        }
        schema::Presence::Computed => Sets::Computed,
        _ => Sets::AsDeclared,
    };
    let mut attribute = schema::Attribute::new(kind(&declared.kind, members, is_secret), presence);
    attribute.sensitive = declared.sensitive;
    attribute.description = Cow::Borrowed(declared.doc);
    attribute.deprecation = Cow::Borrowed(declared.deprecated);
    attribute.equality = equality::of(declared, &attribute.kind);
    if sets == Sets::AsDeclared {
        attribute.write_only = declared.write_only;
        attribute.plan_rules = plan_rules(declared, presence);
        attribute = attribute.keyed_by(key(declared));
        if presence != schema::Presence::Computed {
            attribute.validators = check::of(declared, is_secret);
            attribute.default = declared
                .provider_default()
                .and_then(|literal| literal_value(&declared.kind, literal))
                .map(DefaultValue::Static);
        }
    }
    attribute
}

/// An attribute with a default must be computed, or Terraform would reject a planned value that is not configured.
fn presence(declared: &Attribute) -> schema::Presence {
    match declared.presence {
        Presence::Required => schema::Presence::Required,
        Presence::Computed => schema::Presence::Computed,
        Presence::OptionalComputed => schema::Presence::OptionalComputed,
        Presence::Constant => schema::Presence::Computed,
        Presence::Optional | Presence::Unstated if declared.provider_default().is_some() => {
            schema::Presence::OptionalComputed
        }
        Presence::Optional | Presence::Unstated => schema::Presence::Optional,
    }
}

/// The member that identifies the objects of a list or set, if it can be configured. A map needs none.
fn key(declared: &Attribute) -> Option<&'static str> {
    if declared.map_key().is_some() {
        return None;
    }
    let (Kind::List(Kind::Object(members)) | Kind::Set(Kind::Object(members))) = declared.kind
    else {
        return None;
    };
    let (Equality::KeyedBy(key) | Equality::MatchedBy(key)) = declared.sameness() else {
        return None;
    };
    members
        .iter()
        .find(|member| member.name == key)
        .filter(|member| member.presence != Presence::Computed && !member.write_only)
        .map(|member| member.name)
}

fn plan_rules(declared: &Attribute, presence: schema::Presence) -> Vec<PlanRule> {
    let mut rules = Vec::new();
    match declared.plan {
        Plan::AsConfigured => {}
        // Without a rule, the engine plans a computed object member by member.
        Plan::KeepsPriorValue if is_planned_by_members(declared) => {}
        Plan::KeepsPriorValue => rules.push(PlanRule::KeepsPriorValue),
        Plan::ChangesOnUpdate => rules.push(PlanRule::ChangesOnUpdate),
    }
    if declared.replaces {
        match presence {
            // A change to a computed value never replaces the object.
            schema::Presence::Computed => {}
            schema::Presence::OptionalComputed => {
                rules.push(PlanRule::RequiresReplaceIfConfigured);
            }
            _ => rules.push(PlanRule::RequiresReplace),
        }
    }
    rules
}

/// Whether a computed object stays and has a member that updates change, as `metadata` has `updated_at` beside `id`.
fn is_planned_by_members(declared: &Attribute) -> bool {
    let Kind::Object(members) = declared.kind else {
        return false;
    };
    let changes =
        |member: &Attribute| member.plan == Plan::ChangesOnUpdate || is_planned_by_members(member);
    declared.presence == Presence::Computed
        && declared.plan == Plan::KeepsPriorValue
        && declared.returned
        && members
            .iter()
            .all(|member| member.presence == Presence::Computed)
        && members.iter().any(changes)
}

fn kind(declared: &'static Kind, members: Sets, is_secret: bool) -> AttributeKind {
    let nested = |mode, declared| {
        AttributeKind::Nested(mode, attributes_within(declared, members, is_secret))
    };
    match declared {
        Kind::Object(attributes) => nested(NestingMode::Single, attributes),
        Kind::List(Kind::Object(attributes)) => nested(NestingMode::List, attributes),
        Kind::Set(Kind::Object(attributes)) => nested(NestingMode::Set, attributes),
        Kind::Map(Kind::Object(attributes)) => nested(NestingMode::Map, attributes),
        plain => AttributeKind::Type(plain_type(plain)),
    }
}

/// The Terraform type of `kind`, without nested attributes.
pub(crate) fn plain_type(kind: &Kind) -> Type {
    match kind {
        Kind::String | Kind::Json | Kind::Scalar(_) => Type::String,
        Kind::Dynamic => Type::Dynamic,
        Kind::Integer | Kind::Number => Type::Number,
        Kind::Boolean => Type::Bool,
        Kind::List(element) => Type::List(Box::new(plain_type(element))),
        Kind::Set(element) => Type::Set(Box::new(plain_type(element))),
        Kind::Map(element) => Type::Map(Box::new(plain_type(element))),
        Kind::Object(attributes) => Type::Object(
            attributes
                .iter()
                .filter(|attribute| attribute.is_shown())
                .map(|attribute| (attribute.name.to_owned(), plain_type(&attribute.kind)))
                .into_map(),
        ),
    }
}

#[cfg(test)]
mod tests;
