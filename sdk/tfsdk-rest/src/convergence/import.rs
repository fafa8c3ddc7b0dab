//! Handles values that an object has although Terraform never set them: after an import, an adoption, or a provider
//! upgrade that adds attributes. Such values may move from the state to the *memory* (private state), so that plans do
//! not show them and updates do not erase them. An imported state must be a valid configuration, since
//! `-generate-config-out` copies it.

use super::memory::{Fact, Memory};

use super::visit::{Peers, attribute_key, visit};
use crate::declaration::{Attribute, Equality, Kind, Presence, Resource, Validator};
use crate::schema::is_valid;
use crate::value::equality::json_text;
use crate::value::followers::is_link_of_reference;
use crate::value::{
    View, changed, elements, enum_members, equal, holds_secrets, is_zero, is_zero_for, look_up,
    member,
};
use crate::wire::{identity, request::is_of_another_variant};
use std::collections::BTreeSet;
use tfsdk::Value;

/// Moves the optional values that would be invalid in a configuration from `state` to `memory`.
pub(crate) fn make_configurable(resource: &Resource, memory: &mut Memory, state: &mut Value) {
    let (attributes, identity) = (resource.attributes, identity(resource));
    let stored = state.clone();
    let mut excluded: BTreeSet<String> = excluded_members(attributes, "", &stored).collect();
    let root = Peers::root(&stored, &Value::Null);
    visit(attributes, state, &root, &mut |attribute, value, peers| {
        let is_id = identity
            .iter()
            .any(|name| look_up(&stored, name).is_some_and(|id| std::ptr::eq(id, peers.prior)));
        if is_id || !attribute.is_argument() || !attribute.returned {
            return false;
        }
        let valid = match excluded.contains(&peers.key) {
            true => Value::Null,
            false => configurable(attribute, value),
        };
        if valid != *value {
            let secret = peers.secret || holds_secrets(&attribute.kind);
            memory.record(&peers.key, &attribute.kind, [&valid, value], secret);
            *value = valid;
        }
        match attribute.kind {
            Kind::Object(members) => excluded.extend(excluded_members(members, &peers.key, value)),
            Kind::List(Kind::Object(members)) => {
                for (at, element) in elements(value).iter().enumerate() {
                    let key = format!("{}/{at}", peers.key);
                    excluded.extend(excluded_members(members, &key, element));
                }
            }
            _ => {}
        }
        true
    });
}

/// Records the imported value as the default of each boolean that servers often turn on by themselves, and of every
/// boolean of a singleton. Plans would otherwise turn off those that are not configured.
pub(crate) fn presume_defaults(
    resource: &Resource,
    is_singleton: bool,
    memory: &mut Memory,
    state: &Value,
) {
    let (attributes, copy) = (resource.attributes, &mut state.clone());
    let root = Peers::root(state, &Value::Null);
    visit(attributes, copy, &root, &mut |attribute, value, peers| {
        let is_flag = matches!(value, Value::Bool(_))
            && attribute.server_default().is_none()
            && (is_singleton || is_often_on(attribute));
        let is_secret = peers.secret || holds_secrets(&attribute.kind);
        let is_declared = attribute.is_kept_after_import() && !value.is_null() && !is_secret;
        if (is_flag || is_declared)
            && attribute.is_reset()
            && attribute.presence == Presence::OptionalComputed
            && !memory.has(&peers.key, Fact::Default)
        {
            memory.set(&peers.key, Fact::Default, value);
        }
        attribute.is_argument()
    });
}

/// Whether the name of a flag suggests that its default may be true.
pub(super) fn is_often_on(flag: &Attribute) -> bool {
    const WORDS: [&str; 17] = [
        "active",
        "allow",
        "allowed",
        "auto",
        "can",
        "enable",
        "enabled",
        "has",
        "include",
        "notify",
        "send",
        "show",
        "use",
        "validate",
        "verification",
        "verify",
        "visible",
    ];
    flag.name.split('_').any(|word| WORDS.contains(&word))
}

/// Moves the values of an adopted object that `plan` lacks from `state` to a new memory: the plan to create the object
/// did not show their removal.
pub(crate) fn hide_unconfigured(
    attributes: &'static [Attribute],
    plan: &Value,
    state: &mut Value,
) -> Memory {
    let (mut memory, stored) = (Memory::default(), state.clone());
    let root = Peers::root(&stored, plan);
    visit(attributes, state, &root, &mut |attribute, value, peers| {
        if attribute.is_reset() && peers.other.is_null() && !value.is_null() {
            let secret = peers.secret || holds_secrets(&attribute.kind);
            let filled = std::mem::take(value);
            memory.record(&peers.key, &attribute.kind, [&Value::Null, &filled], secret);
        }
        peers.other.as_object().is_some()
    });
    memory
}

/// Keeps plans from changing the arguments at `added`, which the provider version that wrote `prior` did not have.
pub(crate) fn hide_added(
    attributes: &'static [Attribute],
    added: &[String],
    memory: &mut Memory,
    prior: &Value,
    state: &mut Value,
) {
    let root = Peers::root(prior, &Value::Null);
    visit(attributes, state, &root, &mut |attribute, value, peers| {
        if !attribute.is_argument() || value.is_null() || !added.contains(&peers.address()) {
            return attribute.is_argument() && !peers.prior.is_null();
        }
        let secret = peers.secret || holds_secrets(&attribute.kind);
        if attribute.presence == Presence::Optional
            && attribute.provider_default().is_none()
            && !attribute.is_form()
        {
            let stored = std::mem::take(value);
            memory.record(&peers.key, &attribute.kind, [&Value::Null, &stored], secret);
        } else if attribute.is_enforced() && !secret {
            memory.set(&peers.key, Fact::Default, value);
        }
        false
    });
}

/// Whether the imported value `prior` differs from `plan` only in ways that an import cannot avoid: it leaves out the
/// null members of a JSON document, and cannot know which members of a subset the configuration will have.
pub(crate) fn is_in_import(attribute: &Attribute, plan: &Value, prior: &Value) -> bool {
    let lean = json_text::without_added_nulls(&attribute.kind, prior, plan);
    lean.is_some_and(|lean| !changed(attribute, &lean, prior))
        || attribute.sameness() == Equality::Subset
            && plan != prior
            && is_subset(&attribute.kind, plan, prior)
}

/// Reduces `state` to what an update to `plan` may change. If a subset was imported or not configured, its further
/// members are others'.
pub(crate) fn own_part(
    attributes: &'static [Attribute],
    memory: &Memory,
    plan: &Value,
    state: &mut Value,
) {
    let root = Peers::root(plan, &Value::Null);
    visit(attributes, state, &root, &mut |attribute, value, peers| {
        if memory.is_imported() && is_in_import(attribute, peers.prior, value) {
            value.clone_from(peers.prior);
        } else if attribute.sameness() == Equality::Subset
            && memory.has_read_subset(attribute, &peers.key)
            && let Some(part) = json_text::stated_part(&attribute.kind, peers.prior, value)
        {
            *value = part;
        }
        value != peers.prior
    });
}

/// Only documents may have further members: a map has the same keys, and a list the same length.
fn is_subset(kind: &Kind, plan: &Value, prior: &Value) -> bool {
    match (kind, plan, prior) {
        (Kind::List(element), Value::List(plan), Value::List(prior)) => {
            let mut pairs = plan.iter().zip(prior);
            plan.len() == prior.len() && pairs.all(|(a, b)| is_subset(element, a, b))
        }
        (Kind::Map(element), Value::Map(plan), Value::Map(prior)) => {
            let mut pairs = plan.values().zip(prior.values());
            plan.keys().eq(prior.keys()) && pairs.all(|(a, b)| is_subset(element, a, b))
        }
        _ => {
            let part = json_text::stated_part(kind, plan, prior);
            plan == prior
                || part.is_some_and(|part| equal(kind, Equality::Json, plan, &part, View::Whole))
        }
    }
}

/// Whether `plan` has no other changes than those of [`is_in_import`].
pub(crate) fn is_unchanged_import(
    attributes: &'static [Attribute],
    [config, prior]: [&Value; 2],
    plan: &Value,
) -> bool {
    let (copy, mut has_any) = (&mut plan.clone(), false);
    let root = Peers::root(prior, config);
    visit(attributes, copy, &root, &mut |attribute, value, peers| {
        let is_same = is_in_import(attribute, value, peers.prior);
        if is_same || value.is_unknown() && peers.other.is_null() {
            value.clone_from(peers.prior);
        }
        has_any |= is_same;
        true
    });
    has_any && copy == prior
}

/// The addresses of the values that `plan` changes although the configuration does not mention them.
pub(crate) fn unconfigured_changes(
    attributes: &'static [Attribute],
    [config, prior]: [&Value; 2],
    plan: &Value,
) -> BTreeSet<String> {
    let mut found = BTreeSet::new();
    let (copy, root) = (&mut plan.clone(), Peers::root(prior, config));
    visit(attributes, copy, &root, &mut |attribute, value, peers| {
        // Null and a zero value are the same to most servers.
        let is_reset = changed(attribute, value, peers.prior)
            && !(is_zero_for(attribute, value)
                && (is_zero_for(attribute, peers.prior) || peers.prior.as_str() == Some("{}")))
            && !(value.is_null() && attribute.server_default().as_ref() == Some(peers.prior));
        if peers.other.is_null() && is_reset && !peers.prior.is_null() && !attribute.is_form() {
            found.insert(peers.address());
        }
        attribute.is_argument() && !peers.other.is_null()
    });
    found
}

/// `value` if a configuration may have it; else its valid spelling, or null where the attribute may be omitted.
fn configurable(attribute: &Attribute, value: &Value) -> Value {
    if value.is_null() {
        return implied_zero(attribute)
            .filter(|zero| is_valid(attribute, zero))
            .unwrap_or_default();
    }
    if is_valid(attribute, value) && !lacks_required(attribute, value) {
        return value.clone();
    }
    let text = value.as_str().unwrap_or_default();
    let mut allowed = enum_members(attribute).iter();
    match allowed.find(|one| one.eq_ignore_ascii_case(text)) {
        Some(spelling) => Value::string(*spelling),
        None if attribute.presence == Presence::Required
            || attribute.provider_default().is_some() =>
        {
            value.clone()
        }
        None => Value::Null,
    }
}

/// The zero value that an absent property stands for.
fn implied_zero(attribute: &Attribute) -> Option<Value> {
    let is_bound = |one: &Validator| matches!(one, Validator::AtLeast(_) | Validator::AtMost(_));
    match (attribute.presence, attribute.kind) {
        _ if attribute.sensitive || attribute.write_only => None,
        (Presence::Required, Kind::Boolean) => Some(Value::Bool(false)),
        (Presence::Required, Kind::Integer | Kind::Number) => Some(Value::from(0_i64)),
        (Presence::OptionalComputed, _) if attribute.validators.iter().all(is_bound) => {
            crate::value::literal_value(&attribute.kind, attribute.default?).filter(is_zero)
        }
        _ => None,
    }
}

/// Whether an all-zero object lacks a valid required member. Servers return such an object for one that is not set.
fn lacks_required(attribute: &Attribute, value: &Value) -> bool {
    let Kind::Object(members) = attribute.kind else {
        return false;
    };
    let mut required = members
        .iter()
        .filter(|one| one.presence == Presence::Required && one.returned);
    !attribute.inline
        && is_zero_for(attribute, value)
        && required.any(|one| {
            let member_value = member(value, one.name);
            member_value.is_null() || !is_valid(one, member_value)
        })
}

/// The memory keys of the members that conflict with others in `object`, or are derived from them.
fn excluded_members<'a>(
    members: &'static [Attribute],
    key: &'a str,
    object: &'a Value,
) -> impl Iterator<Item = String> + 'a {
    let rank = |one: &Attribute| (is_zero(member(object, one.name)), one.name);
    let excluded = members.iter().filter(move |one| {
        let member_value = member(object, one.name);
        // Hiding the create-only value that the practitioner chose to configure would replace the object.
        if member_value.is_null() || one.presence == Presence::Required || one.replaces && !is_zero(member_value) {
            return false;
        }
        let mut rivals = members.iter().filter(|other| one.excludes(other));
        let lacks_companion = one.validators.iter().any(|rule| {
            matches!(rule, Validator::Requires(names) if is_zero(member_value) && names.iter().any(|name| member(object, name).is_null()))
        });
        // The server has derived it from the id.
        let is_link = one.presence == Presence::Optional && is_link_of_reference(members, one, object);
        is_link || is_of_another_variant(one, object) || lacks_companion
            || rivals.any(|other| !member(object, other.name).is_null() && rank(other) < rank(one))
    });
    excluded.map(move |one| attribute_key(key, one))
}
