//! Computes, for the test cases, how the sweeper (which deletes leftover test objects) lists a resource's objects, and
//! by which attribute it recognises test objects.

use crate::infer::{key, parameters};
use crate::model::{Kind, OnDestroy, Operation, Presence, Provider, Resource, Returned};
use std::collections::BTreeMap;
use tfsdk_cases::Listing;
use tfsdk_conventions::id;

/// The type name and read operation of each listable resource, by its path without parameter names.
pub struct Parents<'a>(BTreeMap<String, (&'a String, &'a Operation)>);

impl<'a> Parents<'a> {
    pub fn of(provider: &'a Provider) -> Self {
        let listed = provider.resources.iter().filter_map(|(name, resource)| {
            resource.queryable_list()?;
            let read = resource.operations.read.as_ref()?;
            Some((key(&read.path), (name, read)))
        });
        Self(listed.collect())
    }

    /// `None` if the resource cannot be listed, or a parameter of its list has no source.
    pub fn listing(&self, resource: &Resource) -> Option<Listing> {
        let list = resource.queryable_list()?;
        let mut listing = Listing {
            name: name(resource),
            ..Listing::default()
        };
        let parent = list
            .path
            .rfind('}')
            .and_then(|end| self.0.get(&key(&list.path[..=end])));
        let Some((parent, read)) = parent else {
            let mut needed = list.path_parameters.values();
            return needed
                .all(|name| resource.from_provider.contains_key(name))
                .then_some(listing);
        };
        for (own, theirs) in parameters(&list.path).iter().zip(&parameters(&read.path)) {
            listing.from_parent.insert(
                list.path_parameters.get(own)?.clone(),
                read.path_parameters.get(theirs)?.clone(),
            );
        }
        listing.parent = Some((*parent).clone());
        Some(listing)
    }
}

/// The attribute that holds a name chosen by the object's creator, and not its parent's name.
fn name(resource: &Resource) -> Option<String> {
    let parents = &resource.operations.list.as_ref()?.path_parameters;
    let mut own = id::swept().filter(|name| parents.values().all(|parent| parent != name));
    let name = own.find(|name| {
        resource.attributes.get(*name).is_some_and(|one| {
            one.kind == Kind::String
                && one.returned == Returned::Always
                && one.presence != Presence::Computed
                && !one.sensitive
        })
    })?;
    (resource.on_destroy == OnDestroy::Delete && !resource.deletes_others())
        .then(|| name.to_owned())
}
