//! Works out for `gen import` which request lists each resource type, and which parent types must be listed before it.

use crate::files::Problem;
use crate::model::{Fact, Operation, Provider, Resource};
use std::collections::{BTreeMap, BTreeSet};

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
            attribute
                .reasons
                .push(Fact::Key.because("the list requires it"));
        }
    }
}

/// A path up to one of its parameters: `/projects/{}/keys/{}`, and the attributes that fill it.
#[derive(Clone, Default)]
pub struct Prefix<'m> {
    pub shape: String,
    pub attributes: Vec<&'m str>,
}

/// The prefixes of the operation's path, one for each parameter, shortest first.
pub fn prefixes(operation: &Operation) -> Vec<Prefix<'_>> {
    let (mut all, mut prefix) = (Vec::new(), Prefix::default());
    for (fixed, parameter) in operation
        .path
        .split('}')
        .filter_map(|part| part.split_once('{'))
    {
        prefix.shape += &format!("{fixed}{{}}");
        prefix.attributes.push(
            operation
                .path_parameters
                .get(parameter)
                .map_or(parameter, String::as_str),
        );
        all.push(prefix.clone());
    }
    all
}

fn ends_in_parameter(operation: &Operation) -> bool {
    operation.path.trim_end_matches('/').ends_with('}')
}

/// The path of one object, which the paths of its children begin with.
pub fn item(resource: &Resource) -> Option<Prefix<'_>> {
    let operations = &resource.operations;
    let all = [&operations.read, &operations.delete, &operations.update];
    let operation = all
        .into_iter()
        .flatten()
        .find(|one| one.among.is_empty() && ends_in_parameter(one));
    let path = prefixes(operation?).pop()?;
    // A resource that is written through its parent's path has an id that the path lacks.
    let has_all_ids = resource
        .import
        .iter()
        .all(|name| path.attributes.contains(&name.as_str()));
    has_all_ids.then_some(path)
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
    let mut scope = prefixes(request).pop().unwrap_or_default().attributes;
    let parents = request.path_parameters.values().map(String::as_str);
    for name in parents.chain(unlisted_keys(resource)) {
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
    let in_path = prefixes(read).pop().unwrap_or_default().attributes;
    let ids = resource.import.iter().map(String::as_str);
    ids.filter(|name| !in_path.contains(name)).collect()
}

pub struct Parent<'m> {
    pub type_name: &'m str,
    /// Attributes of the child, each with the parent's attribute of the same value.
    pub attributes: Vec<(&'m str, &'m str)>,
}

pub struct Routes<'m> {
    pub model: &'m Provider,
    /// The values of `--set` by attribute.
    pub given: BTreeMap<&'m str, Vec<&'m str>>,
    /// Types that can be listed, by the shape of their objects' path.
    items: BTreeMap<String, (&'m str, Vec<&'m str>)>,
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
        let listed = model
            .resources
            .iter()
            .filter(|(_, one)| one.queryable_list().is_some());
        let items = listed.filter_map(|(name, resource)| {
            let path = item(resource)?;
            Some((path.shape, (name.as_str(), path.attributes)))
        });
        Ok(Self {
            model,
            given,
            items: items.collect(),
        })
    }

    /// The resources above the type whose ids the user has not given, nearest first.
    pub fn ancestors(&self, child: &str) -> Vec<Parent<'m>> {
        request(&self.model.resources[child])
            .into_iter()
            .flat_map(prefixes)
            .rev()
            .filter_map(|prefix| {
                let (type_name, theirs) = self.items.get(&prefix.shape)?;
                let is_open = !self.given.contains_key(prefix.attributes.last()?);
                (is_open && *type_name != child).then(|| Parent {
                    type_name,
                    attributes: prefix.attributes.into_iter().zip(theirs.clone()).collect(),
                })
            })
            .collect()
    }

    /// The wanted types and their ancestors, parents first.
    pub fn parents_first(&self, wanted: &BTreeSet<&'m str>) -> Vec<&'m str> {
        let mut wanted: Vec<_> = wanted.iter().copied().collect();
        // A parent that `--set` names is not among the ancestors, but must come first: its children refer to it.
        wanted.sort_by_key(|name| scope(&self.model.resources[*name]).len());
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
