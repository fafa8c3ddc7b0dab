//! Implements `refresh: list`: the refreshes of one resource type share one list request, and an object whose element
//! equals its state is not read on its own.
//!
//! ```text
//! GET /drinks     once for all drinks
//! GET /drinks/1   the first drink is read too, to check that the list shows the same as reads
//!                 drinks 2 to 99 are listed as in the state, and need no request
//! GET /drinks/100 is listed with other values, or not at all
//! ```
//!
//! The list is never trusted to show a change or an absence.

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

/// The object, if the shared list shows it as it is in the state `prior`. For the first object of a list, this is the
/// result of its own read. With `None`, the caller must read the object.
pub(super) async fn read_from_list(
    resource: &RestResource,
    exchange: &Exchange<'_>,
    prior: &Value,
) -> Option<Decoded> {
    let list = list_for_reads(resource, exchange)?;
    let found = Box::pin(take_listed(resource, exchange, list, prior));
    match exchange.context.time_left() {
        // The list gets half of the read's timeout, because the object's own read may have to follow.
        Some(left) => tokio::time::timeout(left / 2, found).await.ok()?,
        None => found.await,
    }
}

/// The list operation, if its elements can stand in for this object's read.
fn list_for_reads(resource: &RestResource, exchange: &Exchange<'_>) -> Option<&'static Operation> {
    let may_keep_lists = exchange.client.list_bytes() > 0;
    if !resource.declaration.binding.refreshes_from_list || !may_keep_lists {
        return None;
    }
    let binding = resource.declaration.binding;
    let list = binding.list.as_ref()?;
    // An element cannot replace a read that has hooks or expressions which depend on the state, that supplies an ETag, or
    // that takes several requests.
    let is_plain_read = binding.read?.method == Method::Get
        && exchange.transforms.is_none_or(Transforms::reads_alike)
        && !etag::is_used(binding)
        && !read::has_further_reads(resource.declaration);
    if !is_plain_read || list.method != Method::Get || resource.memory().is_imported() {
        return None;
    }
    Some(list)
}

async fn take_listed(
    resource: &RestResource,
    exchange: &Exchange<'_>,
    list: &'static Operation,
    prior: &Value,
) -> Option<Decoded> {
    let declaration = resource.declaration;
    let arguments = in_list::without_filters(declaration, list, prior);
    let keys = Keys::of(declaration, list);
    let list_key = (
        declaration.type_name,
        key_of_state(&keys.of_list, &arguments)?,
    );
    let shared = SharedList::join(exchange, list_key, list, arguments);
    let key_of = |element: &Json| key_of_element(declaration, &keys.of_element, element);
    let element = shared
        .take(&key_of_state(&keys.of_element, prior)?, key_of)
        .await?;
    let mut listed = response::decode(declaration.attributes, &element, "");
    identity::keep_identity(declaration, &mut listed.value, prior);

    // Only the first object of a list runs this comparison. The others wait for its result.
    let mut direct_read = None;
    let compare_with_read = async {
        let Ok(Some(mut found)) = Box::pin(read::fetch(declaration, exchange, prior)).await else {
            return false;
        };
        identity::keep_identity(declaration, &mut found.value, prior);
        let is_equal = found.value == listed.value && is_as_complete(declaration, &listed, &found);
        direct_read = Some(found);
        is_equal
    };
    let is_list_reliable = shared.equals_reads(compare_with_read).await;
    if direct_read.is_some() {
        return direct_read;
    }
    if !is_list_reliable || !is_unchanged(resource, &listed, prior) {
        return None;
    }
    shared.count_saved();
    Some(listed)
}

/// The attributes that locate an object. For `/stands/{stand}/drinks/{id}`, they are `stand` and `id`.
struct Keys {
    /// Those that select the list.
    of_list: Vec<&'static str>,
    /// Those that identify the object among its elements.
    of_element: Vec<&'static str>,
}

impl Keys {
    fn of(declaration: &'static Resource, list: &Operation) -> Self {
        let scope = Vec::from_iter(in_list::scope(declaration));
        // A query parameter that only filters, such as `?color=`, is left out of the request, and so selects no list.
        let is_filter = |name: &str| {
            let mut query = list.query.iter();
            !scope.contains(&name) && query.any(|(_, argument)| argument.source() == Some(name))
        };
        let mut of_list = in_path(declaration, list);
        of_list.extend(outside_path(list).filter(|name| !is_filter(name)));
        let mut of_element = wire::identity(declaration);
        of_element.extend(declaration.binding.read.iter().flat_map(outside_path));
        of_element.retain(|name| !of_list.contains(name));
        Self {
            of_list,
            of_element,
        }
    }
}

/// The attributes in the query, headers and cookies.
fn outside_path(operation: &Operation) -> impl Iterator<Item = &'static str> + use<> {
    let all = (operation.query.iter())
        .chain(operation.headers)
        .chain(operation.cookies);
    all.filter_map(|(_, argument)| argument.source())
}

/// The values of `names` as JSON text, such as `["north",7]`.
fn key_of_state(names: &[&'static str], object: &Value) -> Option<String> {
    let values = names
        .iter()
        .map(|name| untyped::json(at(object, name)).ok());
    Some(values.collect::<Option<Json>>()?.to_string())
}

/// Like `key_of_state`, for an element of the list. `None` if the element is excluded, such as by a mark of deletion.
fn key_of_element(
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
        let is_root = |attribute: &&Attribute| name.split('.').next() == Some(attribute.name);
        let root = std::slice::from_ref(attributes.iter().find(is_root)?);
        untyped::json(at(&response::decode(root, element, "").value, name)).ok()
    };
    let values: Option<Json> = names.iter().map(value).collect();
    Some(values?.to_string())
}

/// Whether the element has every property that the read has, apart from the ids.
fn is_as_complete(declaration: &'static Resource, listed: &Decoded, read: &Decoded) -> bool {
    let identity = wire::identity(declaration);
    (listed.lacks.iter()).all(|name| read.lacks.contains(name) || identity.contains(name))
}

/// Whether a refresh that had read `listed` would leave the state as it is.
fn is_unchanged(resource: &RestResource, listed: &Decoded, prior: &Value) -> bool {
    let declaration = resource.declaration;
    let attributes = declaration.attributes;
    let stored = settle::managed_part(resource, prior, listed.value.clone());
    let state = compare_read(attributes, &resource.memory(), prior, &stored);
    // A misfit is a value of the wrong type, which the object's own read has to report.
    listed.misfits.is_empty() && read::is_same_state(declaration, &state, prior)
}
