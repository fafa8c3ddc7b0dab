//! Computes, for the test cases, how the sweeper (which deletes leftover test objects) lists a resource's objects, and
//! by which attribute it recognises test objects.

use crate::model::reference::{Parents, Prefix};
use crate::model::{Kind, OnDestroy, Presence, Resource, Returned};
use tfsdk_cases::Listing;
use tfsdk_conventions::id;

/// `None` if the resource cannot be listed, or a parameter of its list has no source.
pub fn listing(parents: &Parents, type_name: &str, resource: &Resource) -> Option<Listing> {
    let list = resource.queryable_list()?;
    let mut listing = Listing {
        name: name(resource),
        ..Listing::default()
    };
    let mut ancestors = parents.ancestors(type_name, list, true).into_iter();
    let Some(parent) = ancestors.find(|one| one.attributes.len() == Prefix::all(list).len()) else {
        let mut needed = list.path_parameters.values();
        return needed
            .all(|name| resource.from_provider.contains_key(name))
            .then_some(listing);
    };
    let pairs = parent.attributes.into_iter();
    listing
        .from_parent
        .extend(pairs.map(|(own, theirs)| (own.to_owned(), theirs.to_owned())));
    listing.parent = Some(parent.type_name.to_owned());
    Some(listing)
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
