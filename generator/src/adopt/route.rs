//! Works out for `gen import` which request lists each resource type, and which parent types must be listed before it.

use crate::files::Problem;
use crate::model::reference::{Ancestor, Parents, Prefix};
use crate::model::{Fact, Operation, Provider, Resource};
use std::collections::{BTreeMap, BTreeSet};
use tfsdk_conventions::Template;
use tfsdk_conventions::collections::OrderBy;

/// A copy of the model in which a list that only serves to read or find an object also counts as the type's list.
pub fn with_all_lists(model: &Provider) -> Provider {
    let mut model = model.clone();
    for resource in model.resources.values_mut() {
        let mapped = resource.operations.list.clone();
        resource.operations.list = resource.queryable_list().cloned();
        let operations = &mut resource.operations;
        if operations.list.is_none() {
            let read = operations
                .read
                .as_ref()
                .filter(|read| !read.among.is_empty());
            operations.list = read.or(resource.find.as_ref()).map(|list| Operation {
                among: BTreeMap::new(),
                ..list.clone()
            });
        }
        if request(resource).is_none() {
            // Keep the list that cannot be queried, so that the report can give the reason.
            resource.operations.list = mapped;
        }
        mark_parents_in_query(resource);
    }
    model
}

/// Marks parents in the list's query as keys: the runtime copies only keys and path parameters into a listed object.
fn mark_parents_in_query(resource: &mut Resource) {
    let Some(list) = &resource.operations.list else {
        return;
    };
    for (parameter, name) in &list.path_parameters {
        if list.query.contains_key(parameter)
            && let Some(attribute) = resource.attributes.get_mut(name)
        {
            attribute.handling.identifies = true;
            attribute
                .reasons
                .push(Fact::Key.because("the list requires it"));
        }
    }
}

fn ends_in_parameter(operation: &Operation) -> bool {
    Template::new(&operation.path).ends_in_parameter()
}

/// The operation that finds the type's objects: its list, or a read whose path does not end in an id.
pub fn request(resource: &Resource) -> Option<&Operation> {
    let operations = &resource.operations;
    let single = operations
        .read
        .as_ref()
        .filter(|read| !ends_in_parameter(read));
    operations.list.as_ref().or(single)
}

/// The attributes that [`request`] needs: those in its path, then those in its query or body.
pub fn scope(resource: &Resource) -> Vec<&str> {
    let Some(request) = request(resource) else {
        return Vec::new();
    };
    let mut scope = Prefix::all(request).pop().unwrap_or_default().attributes;
    let parents = request.path_parameters.values().map(String::as_str);
    let provided = resource.import.iter().filter(|name| {
        resource.from_provider.contains_key(*name)
            && request
                .query
                .values()
                .any(|one| one.attribute() == Some(name))
    });
    for name in parents
        .chain(provided.map(String::as_str))
        .chain(unlisted_keys(resource))
    {
        if !scope.contains(&name) {
            scope.push(name);
        }
    }
    scope
}

/// The ids that neither a list nor a parent supplies. If there are any, the type is not a singleton.
pub fn unlisted_keys(resource: &Resource) -> Vec<&str> {
    let Some(read) = request(resource).filter(|_| resource.operations.list.is_none()) else {
        return Vec::new();
    };
    let in_path = Prefix::all(read).pop().unwrap_or_default().attributes;
    let ids = resource.import.iter().map(String::as_str);
    ids.filter(|name| !in_path.contains(name)).collect()
}

pub struct Routes<'m> {
    pub model: &'m Provider,
    /// The values of `--set` by attribute.
    pub given: BTreeMap<&'m str, Vec<&'m str>>,
    parents: Parents<'m>,
}

impl<'m> Routes<'m> {
    pub fn new(model: &'m Provider, parents: &'m [(String, String)]) -> Result<Self, Problem> {
        let known: BTreeSet<_> = model.resources.values().flat_map(scope).collect();
        let mut given = BTreeMap::<_, Vec<_>>::new();
        for (name, value) in parents {
            if !known.contains(name.as_str()) {
                return Err(Problem {
                    sentence: format!(
                        "`--set` names `{name}`, but no list operation has such a path parameter"
                    ),
                    help: super::suggestion(crate::diagnostic::nearest(known, name)),
                });
            }
            given.entry(name.as_str()).or_default().push(value.as_str());
        }
        Ok(Self {
            model,
            given,
            parents: Parents::listed(model),
        })
    }

    /// The resources above the type whose ids the user has not given, nearest first.
    pub fn ancestors(&self, child: &str) -> Vec<Ancestor<'m, 'm>> {
        let request = request(&self.model.resources[child]).into_iter();
        let all = request.flat_map(|one| self.parents.ancestors(child, one, true));
        let is_open = |(name, _): &(&str, &str)| !self.given.contains_key(name);
        all.filter(|one| one.attributes.last().is_some_and(is_open))
            .collect()
    }

    /// The wanted types and their ancestors, parents first.
    pub fn parents_first(&self, wanted: &BTreeSet<&'m str>) -> Vec<&'m str> {
        let mut wanted: Vec<_> = wanted.iter().copied().collect();
        // A parent that `--set` names is not among the ancestors, but must come first: its children refer to it.
        wanted.order_by_key(|name| scope(&self.model.resources[*name]).len());
        let (mut order, mut seen) = (Vec::new(), BTreeSet::new());
        for name in wanted {
            let upwards = std::iter::successors(Some(name), |name| {
                Some(self.ancestors(name).first()?.type_name)
            });
            let new: Vec<_> = upwards.take_while(|name| seen.insert(*name)).collect();
            order.extend(new.into_iter().rev());
        }
        order
    }
}
