//! Identifies operations by method and path, to match those of the document with the requests of the model.

pub use crate::fit::index::{method, path, spelled};

use crate::infer;
use crate::model::{self, Operation, Provider};
use crate::openapi::{self, Api, Method};
use std::collections::{BTreeSet, HashMap};

/// The index in [`Api::operations`] of the first operation with each method and path.
#[derive(Debug)]
pub struct Calls(HashMap<(Method, String), usize>);

impl Calls {
    pub fn new(api: &Api) -> Self {
        let mut found = HashMap::new();
        for (index, operation) in api.operations.iter().enumerate() {
            let place = (operation.method, infer::key(&operation.path));
            found.entry(place).or_insert(index);
        }
        Self(found)
    }

    /// The documented operation of a request of the model.
    pub fn of<'a>(&self, api: &'a Api, call: &Operation) -> Option<&'a openapi::Operation> {
        let method = match call.method {
            model::Method::Get => Method::Get,
            model::Method::Post => Method::Post,
            model::Method::Put => Method::Put,
            model::Method::Patch => Method::Patch,
            model::Method::Delete => Method::Delete,
        };
        let found = &api.operations[self.at(method, &infer::key(&call.path))?];
        // Operations that differ only in a fragment cannot be told apart here.
        (!found.path.contains('#')).then_some(found)
    }

    /// The operation at a path that is normalised by [`infer::key`].
    pub fn at(&self, method: Method, key: &str) -> Option<usize> {
        self.0.get(&(method, key.to_owned())).copied()
    }
}

/// A method and a path. Paths that differ only in a fragment are the same here.
pub type Call = (model::Method, String);

/// All operations that the provider calls.
pub fn called(provider: &Provider) -> BTreeSet<Call> {
    calls(provider)
        .map(|(call, _)| (call.method, call.path.clone()))
        .collect()
}

/// Each operation of each type, with the attributes that fill it.
pub fn calls(provider: &Provider) -> impl Iterator<Item = (&Operation, &model::AttributeMap)> {
    let resources = (provider.resources.values())
        .flat_map(|one| of_resource(one).map(|call| (call, &*one.attributes)));
    let sources = provider.data_sources.values().flat_map(|source| {
        let search = source.search.as_ref().map(|search| &search.list);
        [Some(&source.read), search]
            .into_iter()
            .flatten()
            .map(|call| (call, &source.arguments))
    });
    let actions = provider
        .actions
        .values()
        .map(|one| (&one.call, &*one.arguments));
    let ephemeral = provider.ephemeral.values().flat_map(|one| {
        let all = [Some(&one.open), one.renew.as_ref(), one.close.as_ref()];
        all.into_iter()
            .flatten()
            .map(|call| (call, &*one.attributes))
    });
    resources.chain(sources).chain(actions).chain(ephemeral)
}

fn of_resource(resource: &model::Resource) -> impl Iterator<Item = &Operation> {
    let own = &resource.operations;
    let steps = [own.read.as_ref(), own.update.as_ref(), own.delete.as_ref()];
    let others = [own.list.as_ref(), resource.find.as_ref()];
    let then = own.then.iter().map(|then| &then.call);
    let all = steps.into_iter().chain(others).flatten();
    all.chain([&own.create]).chain(then)
}
