//! Which arguments of an example refer to another resource.

use crate::model::{AttributeMap, Kind, Operation, Presence, Provider, Resource};
use std::collections::BTreeMap;

/// A resource's type name and one of its attributes.
pub type Target<'a> = (&'a str, &'a str);

/// A block that an example is written for.
pub struct Subject<'a> {
    pub type_name: &'a str,
    pub attributes: &'a AttributeMap,
    pub operation: &'a Operation,
    pub from_provider: &'a BTreeMap<String, String>,
    /// Whether the whole path is the subject's own, and so not that of a parent.
    pub owns_path: bool,
}

/// The resources that others can refer to.
pub struct Parents<'a> {
    provider: &'a Provider,
    by_path: BTreeMap<Vec<&'a str>, Target<'a>>,
}

impl<'a> Parents<'a> {
    pub fn new(provider: &'a Provider) -> Self {
        // In reverse, so that the first resource of a path wins.
        let paths = provider
            .resources
            .iter()
            .rev()
            .filter_map(|(name, resource)| {
                let read = resource.operations.read.as_ref()?;
                let key = attribute_of(read, segments(read).last()?)?;
                let is_whole = resource.element.is_none() && read.among.is_empty();
                is_whole.then(|| (shape(read), (name.as_str(), key)))
            });
        Self {
            provider,
            by_path: paths.collect(),
        }
    }

    /// By argument: path parameters that address a resource, and required arguments called `RESOURCE_id`.
    pub fn of<'s>(&self, subject: &Subject<'s>) -> BTreeMap<&'s str, Target<'a>> {
        let by_name = subject.attributes.iter().filter_map(|(name, _)| {
            let parent = format!("{}_{}", self.provider.name, name.strip_suffix("_id")?);
            let (parent, _) = self.provider.resources.get_key_value(&parent)?;
            Some((name.as_str(), (parent.as_str(), "id")))
        });
        let mut path = shape(subject.operation);
        if subject.owns_path {
            path.pop();
        }
        let known: &BTreeMap<Vec<&str>, Target<'a>> = &self.by_path;
        let by_path = segments(subject.operation)
            .enumerate()
            .filter_map(|(index, segment)| {
                Some((
                    attribute_of(subject.operation, segment)?,
                    *known.get(path.get(..=index)?)?,
                ))
            });
        by_name
            .chain(by_path)
            .filter(|(name, target)| self.fits(subject, name, *target))
            .collect()
    }

    /// The resource in whose path that of `resource` lies.
    pub fn nearest(&self, type_name: &str, resource: &Resource) -> Option<&'a str> {
        let path = shape(&resource.operations.create);
        let known: &BTreeMap<Vec<&str>, Target<'a>> = &self.by_path;
        let above = (1..path.len() + usize::from(resource.element.is_some())).rev();
        let mut parents = above.filter_map(|end| Some(known.get(&path[..end])?.0));
        parents.find(|parent| *parent != type_name)
    }

    fn fits(&self, subject: &Subject, name: &str, (parent, key): Target) -> bool {
        let key = self.provider.resources[parent].attributes.get(key);
        subject
            .attributes
            .get(name)
            .zip(key)
            .is_some_and(|(own, key)| {
                let is_needed =
                    own.presence == Presence::Required || subject.from_provider.contains_key(name);
                is_needed
                    && converts(&key.kind, &own.kind)
                    && !key.write_only
                    && parent != subject.type_name
            })
    }
}

/// Whether Terraform turns every value of the first type into one of the second.
pub fn converts(from: &Kind, to: &Kind) -> bool {
    matches!(
        (from, to),
        (Kind::String, Kind::String)
            | (
                Kind::Integer | Kind::Number,
                Kind::String | Kind::Integer | Kind::Number
            )
    )
}

fn segments(operation: &Operation) -> impl Iterator<Item = &str> {
    operation.path.split('/').filter(|part| !part.is_empty())
}

/// The path without the names of its parameters.
fn shape(operation: &Operation) -> Vec<&str> {
    segments(operation)
        .map(|part| attribute_of(operation, part).map_or(part, |_| "{}"))
        .collect()
}

fn attribute_of<'a>(operation: &'a Operation, segment: &str) -> Option<&'a str> {
    let parameter = segment.strip_prefix('{')?.strip_suffix('}')?;
    operation.path_parameters.get(parameter).map(String::as_str)
}
