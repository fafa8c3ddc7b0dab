//! Picks the list in which an import looks an object up, and works out which values select that list.
//!
//! | The list | A lookup | Part of the [`Grammar`] |
//! | --- | --- | --- |
//! | `GET /projects/{project}/stands/{stand}/drinks` | `a/north/slug:tea` | `parents`: `project` and `stand` |
//! | The same, if the provider block has `project` | `north/slug:tea` | `own_parents`: `stand` |
//! | `GET /drinks?team=`, if `team` defaults to the provider's, and no element shows it | `team:a,slug:tea` | `scope`: `team` |

use super::terms::Grammar;
use crate::declaration::{DataSource, Operation, Resource};
use crate::resource::RestResource;
use crate::resource::identity::is_from_provider;
use crate::resource::identity::schema::names_in;
use crate::resource::lookup::in_list;
use crate::value::declared;
use crate::wire::request::{parameter_attribute, path};

/// An operation that lists the resource's objects.
#[derive(Clone, Copy)]
pub(super) struct List {
    pub operation: &'static Operation,
    /// The data source that declares it; `None` if the resource does.
    pub data_source: Option<&'static DataSource>,
}

impl List {
    /// Whether the list has a query parameter for the attribute `name`.
    fn filters_by(self, name: &str) -> bool {
        let mut query = self.operation.query.iter();
        query.any(|(_, argument)| argument.source() == Some(name))
    }
}

/// `None` if the resource has no list, and so no lookups.
pub(super) fn any_list(resource: &RestResource) -> Option<List> {
    best_list(resource, &[])
}

/// Of the lists of the resource and of its data source, the one with the most filters for the `sought` attributes.
pub(super) fn best_list(resource: &RestResource, sought: &[String]) -> Option<List> {
    let declaration = resource.declaration;
    let binding = declaration.binding;
    // A singleton accepts any import ID, and needs no lookup.
    if binding.import_id.is_empty() {
        return None;
    }
    let read = binding.read.as_ref()?;
    // A read with `among` is itself a search of a list.
    let searching_read = (!read.among.is_empty()).then_some(read);
    let of_resource = binding
        .list
        .iter()
        .chain(searching_read)
        .map(|operation| List {
            operation,
            data_source: None,
        });
    let provider = resource.client.as_ref().and_then(|client| client.provider);
    // A data source with the same name and read returns the same objects, and its search may have more filters.
    let of_data_source = provider
        .into_iter()
        .flat_map(|provider| provider.data_sources)
        .filter(|source| source.type_name == declaration.type_name && source.read.path == read.path)
        .filter_map(|source| {
            Some(List {
                operation: &source.search?.list,
                data_source: Some(*source),
            })
        });
    let count_unfiltered =
        |list: &List| sought.iter().filter(|name| !list.filters_by(name)).count();
    of_resource
        .chain(of_data_source)
        .min_by_key(count_unfiltered)
}

/// Works out which attributes select `list`, and so come before the terms in an import ID.
pub(super) fn grammar(declaration: &'static Resource, list: List) -> Grammar {
    let (attributes, binding) = (declaration.attributes, declaration.binding);
    let path_parameters = list
        .data_source
        .map_or(binding.path_parameters, |source| source.path_parameters);
    let in_path = Vec::from_iter(
        path::parameters(list.operation.path)
            .filter_map(|parameter| parameter_attribute(parameter, attributes, path_parameters)),
    );
    // No element of the list shows an unreturned value. If the read needs it, as in `?project=`, it has to come from
    // the import ID or the provider block.
    let is_unreturned = |name: &&str| {
        !in_path.contains(name)
            && declared(attributes, name).is_some_and(|attribute| !attribute.returned)
    };
    let needed_by_read = names_in(binding.import_id)
        .filter(is_unreturned)
        .filter(|name| in_list::scope(declaration).any(|locating| locating == *name));
    let from_provider = binding.from_provider.iter().map(|(name, _)| *name);
    Grammar {
        attributes,
        parents: in_path.iter().copied().chain(needed_by_read).collect(),
        own_parents: in_path
            .iter()
            .copied()
            .filter(|name| !is_from_provider(declaration, name))
            .collect(),
        scope: from_provider
            .filter(is_unreturned)
            .filter(|name| list.filters_by(name))
            .collect(),
    }
}
