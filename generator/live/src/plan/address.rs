//! Finds the resource type that an argument certainly refers to, for the live test: `shelf_id` matches the collection
//! `/shelves`, or the parameter in `/racks/{shelf_id}`. A merely similar name does not count.

use super::own_parameter;
use super::validators::{choices, has_form};
use super::values::{is_amount, is_id};
use gen_model::model::{Attribute, Form, Kind, Operation, Provider, Resource};
use gen_model::naming;
use tfsdk_conventions::id;

/// An argument's name in its parts, such as `shelf` and `id`.
struct Name<'a> {
    whole: &'a str,
    /// In the singular.
    noun: String,
    /// `id` in `shelf_id`; empty in a bare `shelf`.
    key: &'a str,
}

impl<'a> Name<'a> {
    fn new(whole: &'a str) -> Self {
        let (stem, key) = whole
            .rsplit_once('_')
            .map(|(stem, key)| (stem, key.trim_end_matches('s')))
            .filter(|(_, key)| is_key(key))
            .unwrap_or((whole, ""));
        let noun = singular(stem);
        Self { whole, noun, key }
    }

    /// Whether it names the resource's collection, as `shelf_id` names `/shelves`. A singular segment is often a
    /// variant, as in `/stages/source`.
    fn names_collection(&self, resource: &Resource) -> bool {
        let mut path = segments(&resource.operations.create);
        path.retain(|(_, parameter)| parameter.is_none());
        let last = path
            .pop()
            .and_then(|(text, _)| naming::attribute(text).ok());
        let is_plural = |last: &String| *last != self.noun || !self.key.is_empty();
        last.is_some_and(|last| singular(&last) == self.noun && is_plural(&last))
    }

    /// Whether it is the name of the resource's id parameter, as in `/racks/{shelf_id}`.
    fn names_parameter(&self, resource: &Resource) -> bool {
        let urls = resource
            .operations
            .read
            .iter()
            .chain(&resource.operations.delete);
        let mut parameters = urls.flat_map(|one| &one.path_parameters);
        parameters.any(|(written, attribute)| {
            Some(attribute.as_str()) == own_parameter(resource)
                && naming::attribute(written).is_ok_and(|one| one == self.whole)
        })
    }

    /// Whether its key can identify the resource: `shelf_name` is a plain text unless shelves are addressed by name.
    fn names_key(&self, resource: &Resource) -> bool {
        let mut keys = resource.import.iter();
        !id::NATURAL.contains(&self.key) || keys.any(|one| one == self.key || one == self.whole)
    }
}

/// The type and the attribute that the argument refers to, unless several types fit equally well.
pub fn target(
    model: &Provider,
    type_name: &str,
    (name, attribute): (&str, &Attribute),
    is_parent: bool,
) -> Option<(String, String)> {
    let (own, name) = (&model.resources[type_name], Name::new(name));
    // A bare `label` may be a text, and a `rate_limit` an amount.
    let is_bare_key =
        is_opaque(attribute) && !is_amount(name.whole) || is_id(name.whole, attribute);
    let holds_key = !name.key.is_empty() || is_parent || is_bare_key;
    let is_own_key = !is_parent && own.import.last().is_some_and(|one| one == name.whole);
    if !holds_key
        || is_key(name.whole)
        || choices(attribute).is_some()
        || !is_parent && name.names_collection(own)
    {
        return None;
    }
    let own_path = segments(&own.operations.create);
    let rank = |other: &str, resource: &Resource| {
        let has_type_name = other == format!("{}_{}", model.name, name.noun);
        let is_collection = (has_type_name || name.names_collection(resource))
            && (is_parent || name.names_key(resource));
        let is_parameter = !is_own_key && name.names_parameter(resource);
        let path = segments(&resource.operations.create);
        let pairs = own_path.iter().zip(&path);
        let shared = pairs.take_while(|(a, b)| a.0 == b.0).count();
        (other != type_name && (is_collection || is_parameter)).then_some((
            is_collection,
            has_type_name,
            shared,
        ))
    };
    let all = model.resources.iter();
    let mut ranked =
        Vec::from_iter(all.filter_map(|(other, one)| Some((rank(other, one)?, other))));
    ranked.sort();
    let (best, other) = ranked.pop()?;
    let attribute = target_attribute(&model.resources[other], name.whole, name.key)?;
    let is_only = ranked.last().is_none_or(|(next, _)| *next < best);
    is_only.then(|| (other.clone(), attribute))
}

fn singular(name: &str) -> String {
    let (start, last) = name.split_at(name.rfind('_').map_or(0, |at| at + 1));
    format!("{start}{}", naming::singular(last))
}

/// Whether its values can only be ids, so that an optional `project` is as clear as `project_id`.
pub fn is_opaque(attribute: &Attribute) -> bool {
    let is_uuid =
        attribute.formats().any(|format| format == "uuid") || has_form(attribute, Form::Uuid);
    *attribute.kind.innermost() == Kind::Integer || is_uuid
}

/// The segments of the path, each with its attribute if it is a parameter.
pub fn segments(operation: &Operation) -> Vec<(&str, Option<&String>)> {
    let path = operation.path.split('?').next().unwrap_or_default();
    let segment = |text| {
        let name = str::strip_prefix(text, '{').and_then(|rest| rest.strip_suffix('}'));
        match name.and_then(|name| operation.path_parameters.get(name.trim_end_matches('+'))) {
            Some(attribute) => ("{}", Some(attribute)),
            None => (text, None),
        }
    };
    path.split('/')
        .filter(|text| !text.is_empty())
        .map(segment)
        .collect()
}

/// The attribute of `resource` whose value goes into the argument `name`, which ends in `key`.
pub fn target_attribute(resource: &Resource, name: &str, key: &str) -> Option<String> {
    let known = [name, key]
        .into_iter()
        .find(|key| resource.attributes.get(*key).is_some());
    let attribute = known
        .or(own_parameter(resource))
        .or(resource.import.last().map(String::as_str))?;
    Some(attribute.to_owned())
}

pub fn is_key(name: &str) -> bool {
    id::OPAQUE.contains(&name) || id::NATURAL.contains(&name)
}
