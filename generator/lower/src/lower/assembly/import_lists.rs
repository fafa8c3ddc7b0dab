//! Finds list operations that only `gen import` uses. In the provider they would add types to a released schema.

use crate::diagnostic::Sink;
use crate::infer::evidence::lists::Lists;
use crate::lower::provider::authentication;
use crate::lower::provider::server::Servers;
use crate::lower::reference::lookup;
use crate::lower::resource::list_resource::{self, Binder};
use crate::mapping::Mapping;
use crate::model::{self, Provider, Resource};
use crate::openapi::{Api, Location, Method, Operation};
use std::collections::BTreeMap;
use tfsdk_conventions::collections::IntoMap;

/// Gives each resource without a list operation one that is a POST, or takes a parent id in its query.
pub(crate) fn add<'a>(
    api: &'a Api,
    mapping: &Mapping,
    provider: &mut Provider,
    documented: impl Fn(&model::Operation) -> Option<&'a Operation>,
) {
    let access = authentication::lower(
        api,
        mapping,
        &provider.name,
        (Some(provider), Some(provider)),
        &mut Sink::default(),
    );
    let servers = Servers::new(api, mapping, &provider.name, &access).with_described_prefix(api);
    let servers = servers.keeping(api, Some(provider), &mut Sink::default());
    let lists = Lists::among(api, |operation| {
        let mut ignored = mapping.ignore.iter();
        !ignored.any(|entry| lookup::means(&entry.value, operation))
    });
    let prefix = format!("{}_", provider.name);
    let find = |type_name: &str, resource: &Resource| {
        let read = resource.operations.direct_read()?;
        let own = mapping.resources.get(type_name.strip_prefix(&prefix)?);
        let candidates = lists.beside(documented(read)?);
        candidates.into_iter().find_map(|(list, noun)| {
            let binder = Binder {
                api,
                servers: &servers,
                entry: own,
                keys: &parents_in_query(list, read, resource),
            };
            // Lowering has already considered plain GET lists.
            if list.method == Method::Get && binder.keys.is_empty() {
                return None;
            }
            let call = list_resource::bind(binder, list, &noun, resource)?.call;
            let has_own_id = resource.import.len() > call.path_parameters.len();
            (has_own_id && call.server == read.server).then_some(call)
        })
    };
    for (type_name, resource) in &mut provider.resources {
        if resource.operations.list.is_none() {
            resource.operations.list = find(type_name, resource);
        }
    }
}

/// Maps each required query parameter of `list` to the import attribute that `read` sends under the same name.
fn parents_in_query(
    list: &Operation,
    read: &model::Operation,
    resource: &Resource,
) -> BTreeMap<String, String> {
    (list.parameters.iter())
        .filter(|one| one.required && one.location == Location::Query)
        .filter_map(|one| {
            Some((
                one.name.clone(),
                read.query.get(&one.name)?.attribute()?.clone(),
            ))
        })
        .filter(|(_, name)| resource.import.contains(name))
        .into_map()
}
