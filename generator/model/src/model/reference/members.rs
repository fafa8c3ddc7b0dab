//! Finds the members that hold the key where an argument is an object, or a list of objects.
//!
//! ```text
//! site = {id = 7}                          its id
//! site = {name = "North", slug = "north"}  its natural key
//! lines = [{shelf_id = 7, count = 2}]      one of the scalars that each entry requires
//! ```

use super::{element, is_collapsed, is_id, is_key, may_hold_key};
use crate::model::{Attribute, AttributeMap, Fact, Kind, Presence, Resource};
use tfsdk_conventions::id;

/// How many objects deep an entry's required scalars are looked for.
const DEEPEST: usize = 2;

/// The member by which an object such as `{id, type, url}`, or each in a list, selects another. It requires no other.
pub fn id_member(attribute: &Attribute) -> Option<&'static str> {
    let Kind::Object(members) = element(&attribute.kind) else {
        return None;
    };
    let is_argument = |one: &Attribute| may_hold_key(one) && one.presence != Presence::Computed;
    let key = id::PLAIN
        .iter()
        .find(|key| members.get(**key).is_some_and(is_argument))?;
    let mut others = members.iter().filter(|(name, _)| name != key);
    (!attribute.inline && others.all(|(_, one)| one.presence != Presence::Required)).then_some(key)
}

/// Whether the argument's shape shows a reference, whatever its target: a nested id, beside which at most the target's
/// type and URL can be set.
pub fn has_reference_shape(attribute: &Attribute) -> bool {
    let describes_target = |(name, one): (&String, &Attribute)| {
        let last = name.rsplit('_').next().unwrap_or_default();
        one.presence == Presence::Computed
            || id::PLAIN.contains(&last)
            || ["type", "kind", "url", "uri", "href"].contains(&last)
    };
    let members = attribute.kind.object();
    let only_selects = id_member(attribute).is_some()
        && members.is_some_and(|all| all.iter().all(describes_target));
    is_collapsed(attribute) || only_selects
}

pub fn is_identifying(name: &str) -> bool {
    id::NATURAL.contains(&name) || id::marked().any(|known| known == name)
}

/// The members by which a nested object would select another: the required ones, or else one such as `name`.
pub fn natural_key(members: &AttributeMap) -> Vec<&str> {
    let required = members
        .iter()
        .filter(|(_, member)| member.presence == Presence::Required);
    let mut names = Vec::from_iter(required.map(|(name, _)| name.as_str()));
    if names.is_empty() {
        names.extend(id::NATURAL.iter().find(|name| {
            members
                .get(**name)
                .is_some_and(|member| member.presence.is_argument())
        }));
    }
    names
}

pub fn has_natural_key(target: &Resource, members: &AttributeMap) -> bool {
    let is_shared = |name: &&str| {
        target.attributes.get(*name).is_some_and(|theirs| {
            theirs.kind == Kind::String && members[*name].kind == Kind::String && !theirs.sensitive
        })
    };
    let names = natural_key(members);
    !names.is_empty() && names.iter().all(is_shared)
}

/// The scalars that each entry of a list requires, by their address in it.
pub fn required_scalars(list: &Attribute) -> Vec<(String, &Attribute)> {
    match &list.kind {
        Kind::List(entry) | Kind::Set(entry) => required_in(entry, DEEPEST),
        _ => Vec::new(),
    }
}

fn required_in(object: &Kind, depth: usize) -> Vec<(String, &Attribute)> {
    let Kind::Object(members) = object else {
        return Vec::new();
    };
    let mut found = Vec::new();
    for (name, member) in members {
        if member.presence != Presence::Required || member.is(Fact::OnlyValue) {
            continue;
        }
        if member.kind.object().is_none() {
            found.push((name.clone(), member));
        } else if depth > 0 {
            let inner = required_in(&member.kind, depth - 1).into_iter();
            found.extend(inner.map(|(rest, scalar)| (format!("{name}.{rest}"), scalar)));
        }
    }
    found
}

/// Where the attribute at `address` has the key of `target`, if it is said to refer to that: itself, or some members.
pub fn key_addresses(
    (address, attribute): (&str, &Attribute),
    (type_name, target): (&str, &Resource),
) -> Vec<String> {
    let inside = |member: &str| format!("{address}.{member}");
    if is_key(&attribute.kind) {
        return vec![address.to_owned()];
    }
    let Kind::Object(members) = element(&attribute.kind) else {
        return Vec::new();
    };
    if let Some(member) = id_member(attribute) {
        return vec![inside(member)];
    }
    if has_natural_key(target, members) {
        return natural_key(members).into_iter().map(inside).collect();
    }
    let noun = type_name.rsplit('_').next().unwrap_or(type_name);
    let mut scalars = required_scalars(attribute);
    scalars.retain(|(_, scalar)| is_key(&scalar.kind));
    let named = scalars
        .iter()
        .find(|(name, _)| name.trim_end_matches("_id").ends_with(noun));
    let found = named.or_else(|| scalars.iter().find(|(name, scalar)| is_id(name, scalar)));
    found.map(|(name, _)| inside(name)).into_iter().collect()
}

/// Whether it could hold a key at all, itself or in its members.
pub fn may_refer(attribute: &Attribute) -> bool {
    let is_object = matches!(element(&attribute.kind), Kind::Object(_));
    attribute.presence != Presence::Constant && (is_object || is_key(&attribute.kind))
}
