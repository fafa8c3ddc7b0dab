//! Implements `refresh: list`: the refreshes of one resource type share one list request, and an object whose element
//! equals its state is not read on its own.
//!
//! The list is never trusted to show a change or an absence. In those cases the object is read as usual.

use crate::convergence::compare_read;
use crate::declaration::{Attribute, Method, Operation, Resource};
use crate::exchange::shared_list::SharedList;
use crate::exchange::{Exchange, etag};
use crate::hooks::Transforms;
use crate::resource::lookup::in_list::{self, in_path};
use crate::resource::state::settle;
use crate::resource::{RestResource, identity, read};
use crate::value::{at, untyped};
use crate::wire;
use crate::wire::response::{self, Decoded};
use tfsdk::Value;
use tfsdk::value::json::Json;

/// Returns the listed object if it equals `prior`, or the result of a real read that was sent to check whether the
/// list shows the same as reads. With `None`, the caller must read the object.
pub(super) async fn read_from_list(
    resource: &RestResource,
    exchange: &Exchange<'_>,
    prior: &Value,
) -> Option<Decoded> {
    let list = list_for_reads(resource, exchange)?;
    let found = Box::pin(take_listed(resource, exchange, list, prior));
    match exchange.context.time_left() {
        // The object's own read needs time too.
        Some(left) => tokio::time::timeout(left / 2, found).await.ok()?,
        None => found.await,
    }
}

/// The list operation, unless reads depend on the state, involve ETags or further reads, or follow an import.
fn list_for_reads(resource: &RestResource, exchange: &Exchange<'_>) -> Option<&'static Operation> {
    let binding = resource.declaration.binding;
    let is_plain = resource.options.refreshes_from_list
        && exchange.client.list_bytes() > 0
        && binding.read?.method == Method::Get
        && exchange.transforms.is_none_or(Transforms::reads_alike)
        && !etag::is_used(binding)
        && !read::has_further_reads(resource.declaration)
        && !resource.memory().is_imported();
    let list = binding.list.as_ref();
    list.filter(|list| is_plain && list.method == Method::Get)
}

async fn take_listed(
    resource: &RestResource,
    exchange: &Exchange<'_>,
    list: &'static Operation,
    prior: &Value,
) -> Option<Decoded> {
    let declaration = resource.declaration;
    let arguments = in_list::without_filters(declaration, list, prior);
    let (of_list, of_element) = key_attributes(declaration, list);
    let parent = (declaration.type_name, key(&of_list, &arguments)?);
    let shared = SharedList::join(exchange, parent, list, arguments);
    let key_of = |element: &Json| key_of(declaration, &of_element, element);
    let element = shared.take(&key(&of_element, prior)?, key_of).await?;
    let mut listed = response::decode(declaration.attributes, &element, "");
    identity::keep_identity(declaration, &mut listed.value, prior);
    let mut read = None;
    let compare = async {
        read = Box::pin(read::fetch(declaration, exchange, prior))
            .await
            .ok()
            .flatten();
        read.as_mut().is_some_and(|read| {
            identity::keep_identity(declaration, &mut read.value, prior);
            read.value == listed.value && is_as_complete(declaration, &listed, read)
        })
    };
    let equals_reads = shared.equals_reads(compare).await;
    if read.is_some() || !equals_reads || !is_unchanged(resource, &listed, prior) {
        return read;
    }
    shared.count_saved();
    Some(listed)
}

/// Returns the attributes that select the list, and those that identify the object among its elements.
fn key_attributes(
    declaration: &'static Resource,
    list: &Operation,
) -> (Vec<&'static str>, Vec<&'static str>) {
    let (binding, mut of_list) = (declaration.binding, in_path(declaration, list));
    let scope = Vec::from_iter(in_list::scope(declaration));
    let is_filter = |name: &str| {
        let mut query = list.query.iter();
        !scope.contains(&name) && query.any(|(_, one)| one.source() == Some(name))
    };
    of_list.extend(sources(list).filter(|name| !is_filter(name)));
    let of_read = binding.read.iter().flat_map(sources);
    let mut of_element = Vec::from_iter(wire::identity(declaration).into_iter().chain(of_read));
    of_element.retain(|name| !of_list.contains(name));
    (of_list, of_element)
}

fn key_of(
    declaration: &'static Resource,
    names: &[&'static str],
    element: &Json,
) -> Option<String> {
    let attributes = declaration.attributes;
    if response::is_excluded(attributes, declaration.binding.soft_delete, element) {
        return None;
    }
    // Most elements of a long list are never needed, so only their keys are decoded.
    let value = |name: &&str| {
        let root = |one: &&Attribute| name.split('.').next() == Some(one.name);
        let root = std::slice::from_ref(attributes.iter().find(root)?);
        untyped::json(at(&response::decode(root, element, "").value, name)).ok()
    };
    let values: Option<Json> = names.iter().map(value).collect();
    Some(values?.to_string())
}

fn is_as_complete(declaration: &'static Resource, listed: &Decoded, read: &Decoded) -> bool {
    let identity = wire::identity(declaration);
    (listed.lacks.iter()).all(|name| read.lacks.contains(name) || identity.contains(name))
}

fn is_unchanged(resource: &RestResource, listed: &Decoded, prior: &Value) -> bool {
    let declaration = resource.declaration;
    let attributes = declaration.attributes;
    let stored = settle::managed_part(declaration, prior, listed.value.clone());
    let state = compare_read(attributes, &resource.memory(), prior, &stored);
    listed.misfits.is_empty() && read::is_same_state(declaration, &state, prior)
}

/// The attributes in the query, headers and cookies.
fn sources(operation: &Operation) -> impl Iterator<Item = &'static str> + use<> {
    let all = (operation.query.iter())
        .chain(operation.headers)
        .chain(operation.cookies);
    all.filter_map(|(_, argument)| argument.source())
}

fn key(names: &[&'static str], object: &Value) -> Option<String> {
    let values = names
        .iter()
        .map(|name| untyped::json(at(object, name)).ok());
    Some(values.collect::<Option<Json>>()?.to_string())
}
