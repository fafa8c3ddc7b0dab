//! Plans the references inside an argument: an object that names another by its natural key, such as `{name, slug}`, and
//! the entries of a list with the id of another object.

use super::references::Embedding;
use super::{Reference, values};
use gen_model::model::reference::{
    ReferenceEvidence, has_natural_key, id_member, is_identifying, key_attribute, natural_key,
    required_scalars, type_argument,
};
use gen_model::model::{Provider, Resource};

/// The reference inside the argument at `path` of the type `owner`, if it has exactly one.
pub fn find(model: &Provider, owner: &str, path: &str) -> Option<Reference> {
    by_natural_key(model, owner, path).or_else(|| in_entry(model, owner, path))
}

fn by_natural_key(model: &Provider, owner: &str, path: &str) -> Option<Reference> {
    let resource = model.resources.get(owner)?;
    let attribute = resource.attributes.find(path)?;
    let key = natural_key(attribute.kind.object()?);
    let of_member = |name: &str| model.possible_reference(owner, &format!("{path}.{name}"));
    let first = of_member(key.first()?)?;
    let is_part = |name: &&str| {
        of_member(name).is_some_and(|own| own.resource == first.resource && own.attribute == *name)
    };
    let is_natural = id_member(attribute).is_none()
        && key.iter().all(is_part)
        && (first.is_stated() || key.iter().any(|name| is_identifying(name)));
    is_natural.then(|| Reference::of_model(resource, path, first))
}

fn in_entry(model: &Provider, owner: &str, path: &str) -> Option<Reference> {
    let resource = model.resources.get(owner)?;
    let mut found = Vec::new();
    for (member, attribute) in required_scalars(resource.attributes.find(path)?) {
        let address = format!("{path}.{member}");
        if type_argument(&resource.attributes, &address).is_some() {
            return None;
        }
        let Some(known) = model.possible_reference(owner, &address) else {
            continue;
        };
        if known.evidence > ReferenceEvidence::Name || values::may_address(&member, attribute) {
            let mut reference = Reference::of_model(resource, path, known);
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
