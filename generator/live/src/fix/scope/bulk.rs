//! Recognises the writes to a whole collection, which the live test does not try as alternatives. An id in the body does
//! not confine one to the run's object, because a server may ignore the body of `DELETE /routers`.

use super::calls::uses;
use gen_input::openapi::{Api, Method, Operation, Shape};
use gen_lower::infer::changes_existing;
use gen_lower::report::Analysis;
use gen_search::Family;
use std::collections::BTreeSet;

/// The indexes of the family's candidate updates and deletes that address its whole collection.
pub(super) fn writes(api: &Api, family: &Family) -> BTreeSet<usize> {
    let create = family.create.path.trim_end_matches('/');
    let mut indexes = BTreeSet::new();
    for write in family.updates.iter().chain(&family.deletes) {
        let path = write.path.trim_end_matches('/');
        // A create such as `PUT /routers/{name}` is one segment below the collection.
        let is_at_collection = path == create || collection_of(create) == Some(path);
        if is_at_collection && is_bulk(api, &api.operations[write.index]) {
            indexes.insert(write.index);
        }
    }
    indexes
}

/// Whether the family's supposed create changes several objects of a resource that the provider has, as `PUT /routers`
/// does beside `POST /routers`.
pub(super) fn updates_resource(analysis: &Analysis, family: &Family) -> bool {
    let api = &analysis.api;
    let related: Vec<usize> = family
        .operations()
        .map(|operation| operation.index)
        .collect();
    let create = &api.operations[family.create.index];
    analysis.model.resources.values().any(|resource| {
        let mut steps = family.reads.iter().chain(&family.deletes);
        if !steps.any(|step| uses(analysis, resource, step.index)) {
            return false;
        }
        let own_create = analysis.documented(&resource.operations.create);
        if own_create.is_some_and(|own| own.path == create.path) && is_bulk(api, create) {
            return true;
        }
        changes_existing(api, family.create.index, &related)
    })
}

/// Whether the operation replaces a collection, or does to it what another does to one of its objects.
/// `DELETE /routers` is bulk beside `DELETE /routers/{id}`. Alone, it may be the API's way to delete one router.
pub(super) fn is_bulk(api: &Api, operation: &Operation) -> bool {
    let path = operation.path.trim_end_matches('/');
    if path.ends_with('}') {
        return false;
    }
    let objects_take = |method: Method| {
        let mut operations = api.operations.iter();
        operations.any(|other| other.method == method && collection_of(&other.path) == Some(path))
    };
    let schema = operation.body().and_then(|body| body.schema.as_ref());
    let takes_array =
        schema.is_some_and(|schema| matches!(api.schema(schema).shape, Shape::Array(_)));
    match operation.method {
        Method::Delete => objects_take(Method::Delete),
        Method::Put if takes_array && objects_take(Method::Get) => true,
        Method::Put | Method::Patch => objects_take(Method::Put) || objects_take(Method::Patch),
        _ => false,
    }
}

/// `/routers` for `/routers/{id}/`.
pub(super) fn collection_of(path: &str) -> Option<&str> {
    let (collection, last) = path.trim_end_matches('/').rsplit_once('/')?;
    last.starts_with('{').then_some(collection)
}
