//! Finds the references inside an argument: an object that names another by its natural key, such as `{name, slug}`, and
//! the entries of a list with the id of another object.

use super::references::Embedding;
use super::{DEEPEST, Reference, arguments, is_argument, namesakes, values};
use crate::body;
use gen_emit::view::{Evidence, References, id_member, key_attribute};
use gen_model::model::{Attribute, AttributeMap, Kind, Presence, Provider, Resource};
use tfsdk_conventions::id;

fn is_identifying(name: &str) -> bool {
    id::NATURAL.contains(&name) || id::marked().any(|known| known == name)
}

/// The members by which a nested object would select another: the required ones, or else one such as `name`.
pub fn natural_key(members: &AttributeMap) -> Vec<&str> {
    let required = members
        .iter()
        .filter(|(_, member)| member.presence == Presence::Required);
    let mut names = Vec::from_iter(required.map(|(name, _)| name.as_str()));
    if names.is_empty() {
        names.extend(
            id::NATURAL
                .iter()
                .find(|name| members.get(**name).is_some_and(is_argument)),
        );
    }
    names
}

fn has_natural_key(target: &Resource, members: &AttributeMap) -> bool {
    let is_shared = |name: &&str| {
        target.attributes.get(*name).is_some_and(|theirs| {
            theirs.kind == Kind::String && members[*name].kind == Kind::String && !theirs.sensitive
        })
    };
    let names = natural_key(members);
    !names.is_empty() && names.iter().all(is_shared)
}

/// The scalars that each entry of a list requires, by their path in it.
fn required_scalars(list: &Attribute) -> Vec<(String, &Attribute)> {
    let (Kind::List(element) | Kind::Set(element)) = &list.kind else {
        return Vec::new();
    };
    let Kind::Object(members) = &**element else {
        return Vec::new();
    };
    let is_required = |path| {
        members
            .find(path)
            .is_some_and(|member| member.presence == Presence::Required)
    };
    let all = arguments(members, DEEPEST);
    let required = all.iter().filter(|(path, member)| {
        member.kind.object().is_none()
            && body::parents(path).chain([path.as_str()]).all(is_required)
    });
    required.cloned().collect()
}

/// The reference inside the argument at `path` of the type `owner`, if it has exactly one.
pub fn find(model: &Provider, finder: &References, owner: &str, path: &str) -> Option<Reference> {
    by_natural_key(model, finder, owner, path).or_else(|| in_entry(model, finder, owner, path))
}

fn by_natural_key(
    model: &Provider,
    finder: &References,
    owner: &str,
    path: &str,
) -> Option<Reference> {
    let resource = model.resources.get(owner)?;
    let attribute = resource.attributes.find(path)?;
    let members = attribute.kind.object()?;
    let by_schema = id::PLAIN
        .iter()
        .find_map(|key| resource.referenced_by(&format!("{path}.{key}")));
    let type_name = by_schema.or_else(|| finder.named_type(path.rsplit('.').next()?))?;
    let target = model.resources.get(type_name)?;
    let key = natural_key(members);
    // An object with values of its own, or a child, is created along with its owner.
    let only_selects = match by_schema {
        Some(_) => key.iter().any(|name| is_identifying(name)),
        None => {
            type_name != owner
                && key.iter().all(|name| is_identifying(name))
                && arguments(members, 0)
                    .iter()
                    .all(|(name, _)| target.attributes.contains_key(name))
        }
    };
    let is_reference = only_selects
        && !attribute.inline
        && !matches!(attribute.kind, Kind::Map(_))
        && id_member(attribute).is_none()
        && target.operations.create.path_parameters.is_empty()
        && has_natural_key(target, members);
    is_reference.then(|| Reference::new(resource, path, (type_name, key[0]), by_schema.is_some()))
}

fn in_entry(model: &Provider, finder: &References, owner: &str, path: &str) -> Option<Reference> {
    let resource = model.resources.get(owner)?;
    let mut found = Vec::new();
    for (member, attribute) in required_scalars(resource.attributes.find(path)?) {
        let address = format!("{path}.{member}");
        if References::type_argument(&resource.attributes, &address).is_some() {
            return None;
        }
        let Some((target, evidence)) = finder.find(owner, &address) else {
            continue;
        };
        if namesakes::is_ambiguous(model, (owner, &address), target, evidence) {
            return None;
        }
        if evidence > Evidence::Name || values::may_address(&member, attribute) {
            let mut reference = Reference::new(resource, path, target, evidence > Evidence::Name);
            reference.embedding = Embedding::Member(member);
            found.push(reference);
        }
    }
    if found.len() == 1 { found.pop() } else { None }
}

/// The reference that a rule states for a list whose entries require the target's key among other members.
pub fn stated(
    model: &Provider,
    resource: &Resource,
    path: &str,
    (type_name, key): (&str, Option<&str>),
) -> Option<Reference> {
    let list = resource.attributes.find(path)?;
    let target = model.resources.get(type_name)?;
    if id_member(list).is_some() || has_natural_key(target, list.kind.object()?) {
        return None;
    }
    let noun = type_name.rsplit('_').next()?;
    let scalars = required_scalars(list);
    let named = scalars
        .iter()
        .find(|(member, _)| member.trim_end_matches("_id").ends_with(noun));
    let (member, attribute) = named.or_else(|| {
        scalars
            .iter()
            .find(|(member, attribute)| values::may_address(member, attribute))
    })?;
    let key = key.or(key_attribute(target, member, attribute))?;
    let mut reference = Reference::new(resource, path, (type_name, key), true);
    reference.embedding = Embedding::Member(member.clone());
    Some(reference)
}
