//! Finds a type's parent resources from its path, for examples, pages and tests. In `POST /hives/{hive_id}/frames`,
//! `hive_id` refers to the resource that is read at `/hives/{id}`.

use crate::model::{
    Action, AttributeMap, DataSource, Ephemeral, Kind, Operation, Presence, Provider, Resource,
};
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

impl<'a> Subject<'a> {
    pub fn of_resource(type_name: &'a str, resource: &'a Resource) -> Self {
        Self {
            type_name,
            attributes: &resource.attributes,
            operation: &resource.operations.create,
            from_provider: &resource.from_provider,
            owns_path: resource.element.is_none(),
        }
    }

    pub fn of_data_source(type_name: &'a str, source: &'a DataSource) -> Self {
        Self {
            type_name,
            attributes: &source.arguments,
            operation: &source.read,
            from_provider: &source.from_provider,
            owns_path: true,
        }
    }

    pub fn of_action(type_name: &'a str, action: &'a Action) -> Self {
        Self {
            type_name,
            attributes: &action.arguments,
            operation: &action.call,
            from_provider: &action.from_provider,
            owns_path: false,
        }
    }

    pub fn of_ephemeral(type_name: &'a str, one: &'a Ephemeral) -> Self {
        Self {
            type_name,
            attributes: &one.attributes,
            operation: &one.open,
            from_provider: &one.from_provider,
            owns_path: false,
        }
    }
}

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

    /// Maps each argument that fills a path parameter to the resource that it addresses.
    pub fn of<'s>(&self, subject: &Subject<'s>) -> BTreeMap<&'s str, Target<'a>> {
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
        by_path
            .filter(|(name, target)| self.fits(subject, name, *target))
            .collect()
    }

    /// The nearest resource whose path is a prefix of that of `resource`.
    pub fn nearest(&self, type_name: &str, resource: &Resource) -> Option<&'a str> {
        self.above(
            type_name,
            &resource.operations.create,
            resource.element.is_some(),
        )
    }

    /// The nearest resource whose path is a prefix of that of `operation`, or equals it if `may_be_same`.
    pub fn above(
        &self,
        type_name: &str,
        operation: &Operation,
        may_be_same: bool,
    ) -> Option<&'a str> {
        let path = shape(operation);
        let known: &BTreeMap<Vec<&str>, Target<'a>> = &self.by_path;
        // Behind a further parameter, the parent is another object, which no resource manages.
        let inner = path[..path.len().saturating_sub(1)]
            .iter()
            .rposition(|one| *one == "{}");
        let above = (inner.map_or(1, |at| at + 1)..path.len() + usize::from(may_be_same)).rev();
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
pub fn shape(operation: &Operation) -> Vec<&str> {
    segments(operation)
        .map(|part| attribute_of(operation, part).map_or(part, |_| "{}"))
        .collect()
}

fn attribute_of<'a>(operation: &'a Operation, segment: &str) -> Option<&'a str> {
    let parameter = segment.strip_prefix('{')?.strip_suffix('}')?;
    operation.path_parameters.get(parameter).map(String::as_str)
}
