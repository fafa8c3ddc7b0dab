//! Finds the resources above a path: that of `POST /hives/{hive_id}/frames` begins with the path of the resource that is
//! read at `/hives/{id}`.

use super::{ReferenceEvidence, Target};
use crate::model::{
    Action, AttributeMap, DataSource, Ephemeral, Fact, Operation, Presence, Provider, Resource,
};
use std::collections::BTreeMap;
use tfsdk_conventions::Template;
use tfsdk_conventions::collections::{IntoMap, OrderBy};

/// A type of any kind, with its arguments and its first request.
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

    /// Whether every request has a value for the argument.
    pub fn needs(&self, name: &str) -> bool {
        self.attributes.get(name).is_some_and(|argument| {
            argument.presence == Presence::Required || self.from_provider.contains_key(name)
        })
    }
}

/// A path up to one of its parameters: `/projects/{}/keys/{}`, and the attributes that fill it.
#[derive(Clone, Default)]
pub struct Prefix<'a> {
    pub shape: String,
    pub attributes: Vec<&'a str>,
}

impl<'a> Prefix<'a> {
    /// The prefixes of the operation's path, one for each parameter, shortest first.
    pub fn all(operation: &'a Operation) -> Vec<Self> {
        let (mut all, mut prefix) = (Vec::new(), Self::default());
        let parts = Template::new(&operation.path).parts();
        for (fixed, parameter) in parts.filter_map(|(fixed, parameter)| Some((fixed, parameter?))) {
            let attribute = operation
                .path_parameters
                .get(parameter.trim_end_matches('+'));
            prefix.shape += &format!("{fixed}{{}}");
            prefix
                .attributes
                .push(attribute.map_or(parameter, String::as_str));
            all.push(prefix.clone());
        }
        all
    }

    /// The paths of one object, which the paths of its children begin with.
    pub fn of_object(resource: &'a Resource) -> impl Iterator<Item = Self> {
        let operations = &resource.operations;
        let all = [&operations.read, &operations.delete, &operations.update]
            .into_iter()
            .flatten();
        all.filter(|one| one.among.is_empty() && ends_in_parameter(one))
            .filter_map(|one| Self::all(one).pop())
    }

    /// Whether it has the resource's whole id. A resource that is written through its parent's path has a further part.
    pub fn identifies(&self, resource: &Resource) -> bool {
        resource
            .import
            .iter()
            .all(|name| self.attributes.contains(&name.as_str()))
    }
}

fn ends_in_parameter(operation: &Operation) -> bool {
    Template::new(&operation.path).ends_in_parameter()
}

/// A resource whose path is the start of another's.
pub struct Ancestor<'a, 'c> {
    pub type_name: &'a str,
    /// Attributes of the child, each with the ancestor's attribute of the same value.
    pub attributes: Vec<(&'c str, &'a str)>,
}

pub struct Parents<'a> {
    provider: &'a Provider,
    /// By the shape of an object's path: its type, and the attributes in that path.
    by_path: BTreeMap<String, (&'a str, Vec<&'a str>)>,
}

impl<'a> Parents<'a> {
    pub fn new(provider: &'a Provider) -> Self {
        Self::among(provider, |resource, _| resource.element.is_none())
    }

    /// Only the parents whose objects a list finds.
    pub fn listed(provider: &'a Provider) -> Self {
        Self::among(provider, |resource, path| {
            resource.queryable_list().is_some() && path.identifies(resource)
        })
    }

    fn among(provider: &'a Provider, admits: fn(&Resource, &Prefix) -> bool) -> Self {
        let mut paths = Vec::from_iter(provider.resources.iter().flat_map(|(name, resource)| {
            let own = Prefix::of_object(resource).filter(|path| admits(resource, path));
            own.map(move |path| (name.as_str(), resource, path))
        }));
        paths.order_by_key(|(name, resource, path)| {
            let operations = &resource.operations;
            (
                !path.identifies(resource),
                operations.read.is_none(),
                operations.delete.is_none(),
                name.len(),
            )
        });
        // In reverse, so that the best resource of a path wins.
        let paths = paths
            .into_iter()
            .rev()
            .map(|(name, _, path)| (path.shape, (name, path.attributes)));
        Self {
            provider,
            by_path: paths.into_map(),
        }
    }

    /// The other resources whose path is a prefix of that of `operation`, or equals it if `may_be_same`; nearest first.
    pub fn ancestors<'c>(
        &self,
        type_name: &str,
        operation: &'c Operation,
        may_be_same: bool,
    ) -> Vec<Ancestor<'a, 'c>> {
        let mut prefixes = Prefix::all(operation);
        prefixes.pop_if(|_| !may_be_same && ends_in_parameter(operation));
        let ancestor = |prefix: Prefix<'c>| {
            let (parent, theirs) = self.by_path.get(&prefix.shape)?;
            (*parent != type_name).then(|| Ancestor {
                type_name: self.variant_for(type_name, parent),
                attributes: prefix.attributes.into_iter().zip(theirs.clone()).collect(),
            })
        };
        prefixes.into_iter().rev().filter_map(ancestor).collect()
    }

    /// The resource that the name of `child` mentions, among those that are split from the same entry as `parent`.
    fn variant_for(&self, child: &str, parent: &'a str) -> &'a str {
        let provider = self.provider;
        if !Fact::SplitVariant.is_among(&provider.resources[parent].reasons) {
            return parent;
        }
        let shared_words = |name: &&str| {
            name.split('_')
                .filter(|word| child.split('_').any(|own| own == *word))
                .count()
        };
        let variants = provider.resources_with(Fact::SplitVariant);
        let variants = variants
            .filter(|one| *one != child && provider.entry_of(one) == provider.entry_of(parent));
        variants
            .chain([parent])
            .max_by_key(shared_words)
            .unwrap_or(parent)
    }

    /// Maps each argument that fills a path parameter to the resource that the model has as its target.
    pub fn of<'s>(&self, subject: &Subject<'s>) -> BTreeMap<&'s str, Target<'a>> {
        let provider = self.provider;
        let mut prefixes = Prefix::all(subject.operation);
        prefixes.pop_if(|_| subject.owns_path && ends_in_parameter(subject.operation));
        let names = prefixes.pop().unwrap_or_default().attributes;
        let parent = |name: &'s str| {
            let reference = provider.reference(subject.type_name, name)?;
            let is_parent = reference.evidence >= ReferenceEvidence::Path
                && reference.resource != subject.type_name
                && subject.needs(name);
            is_parent.then(|| (name, reference.target()))
        };
        names.into_iter().filter_map(parent).into_map()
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
        let nearest = self
            .ancestors(type_name, operation, may_be_same)
            .into_iter()
            .next()?;
        // Behind a further parameter, the parent is another object, which no resource manages.
        let inner = Prefix::all(operation).len() - usize::from(ends_in_parameter(operation));
        (nearest.attributes.len() >= inner).then_some(nearest.type_name)
    }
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
