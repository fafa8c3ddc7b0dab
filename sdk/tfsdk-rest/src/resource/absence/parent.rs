//! Checks whether the parent of an object is gone, after the object's read returned 403. Many APIs check permissions first,
//! so they deny everything below a deleted parent:
//!
//! ```text
//! GET /projects/7/keys/1 -> 403
//! GET /projects/7        -> 404    so the key is gone too
//! ```

use crate::declaration::{Hooks, Lookup, Method, Operation, Resource, SoftDelete};
use crate::exchange::origin::Wording;
use crate::exchange::{Accepted, Exchange, Reply};
use crate::hooks::Known;
use crate::resource::RestResource;
use crate::resource::lookup::in_list::{self, Listed};
use crate::resource::waiting::results;
use crate::value::nothing;
use crate::wire::request::{Request, path};
use crate::wire::response::{is_deleted, parse_quietly, unwrap};
use tfsdk::Value;

/// A declared read of a parent object. Other paths are not tried: their 404 may only mean that there is no such route.
#[derive(Clone, Copy)]
struct Parent {
    read: &'static Operation,
    soft_delete: Option<&'static SoftDelete>,
    /// `None` if the read is that of a data source.
    resource: Option<&'static Resource>,
}

/// Reads the parents from the nearest up, until one returns something other than 403. If that one is gone, returns its
/// request as text, such as `GET /projects/7`.
pub(super) async fn gone_parent(
    resource: &RestResource,
    exchange: &Exchange<'_>,
    known: &Value,
) -> Option<String> {
    let binding = resource.declaration.binding;
    let operation = binding.read.as_ref().or(binding.delete.as_ref())?;
    let item = exchange.request(operation, known, None).ok()?;
    let (template, filled) = (segments(operation.path), segments(&item.path));
    // If a parameter's value contains slashes, the segments of the path no longer line up with those of the template.
    if template.len() != filled.len() {
        return None;
    }
    for length in (1..template.len()).rev() {
        let Some(parent) = parent_at(exchange, operation, &template[..length]) else {
            continue;
        };
        let slash = if parent.read.path.ends_with('/') {
            "/"
        } else {
            ""
        };
        // The parent's path is the start of the object's. It needs the same scope, such as `?team=`.
        let probe = Request {
            path: format!("/{}{slash}", filled[..length].join("/")),
            query: item.query.clone(),
            headers: item.headers.clone(),
            gone: parent.read.gone,
            ..Request::get(parent.read)
        };
        match status_of(resource, exchange, parent, &probe).await {
            Status::Denied => {}
            Status::Gone => return Some(exchange.describe(&probe)),
            Status::MayExist => return None,
        }
    }
    None
}

enum Status {
    /// The parent returns 403 too, so its own parent may be gone.
    Denied,
    Gone,
    /// The parent exists, or the probe proves nothing.
    MayExist,
}

async fn status_of(
    child: &RestResource,
    exchange: &Exchange<'_>,
    parent: Parent,
    probe: &Request,
) -> Status {
    let is_gone = match exchange.send(probe).await {
        Ok(Reply::Gone(failure) | Reply::Refused(failure, _)) if failure.is_forbidden() => {
            return Status::Denied;
        }
        Ok(Reply::Refused(..)) | Err(_) => false,
        Ok(Reply::Gone(failure)) => {
            let doubtful = failure.not_found();
            let is_from_api = doubtful.is_none_or(|missing| Wording::of(&missing).is_like_an_api());
            is_from_api && !is_parent_listed(child, exchange, parent, probe).await
        }
        Ok(Reply::Accepted(accepted)) => is_marked_as_deleted(parent, &accepted),
    };
    if is_gone {
        Status::Gone
    } else {
        Status::MayExist
    }
}

/// Whether the parent that was read has the mapping's `soft_delete` mark, such as `"status": "deleted"`.
fn is_marked_as_deleted(parent: Parent, accepted: &Accepted) -> bool {
    let (Some(json), Some(mark)) = (parse_quietly(&accepted.response.body), parent.soft_delete)
    else {
        return false;
    };
    unwrap(&json, parent.read.unwraps).is_some_and(|object| is_deleted(mark, object))
}

/// Whether the parent's own list contradicts the 404 for `probe`.
async fn is_parent_listed(
    child: &RestResource,
    exchange: &Exchange<'_>,
    parent: Parent,
    probe: &Request,
) -> bool {
    let Some(declaration) = parent.resource else {
        return false;
    };
    let parent_resource = &RestResource::new(declaration, child.client.clone());
    let mut known = nothing(declaration.attributes);
    // The parent's ids are in the path of the probe.
    results::take_ids(
        declaration,
        exchange,
        &mut known,
        &[probe.path.as_str().into()],
    );
    let prior = Known::nothing().prior(&known);
    let exchange = parent_resource.exchange(exchange.client, exchange.context, prior);
    in_list::listed(declaration, &exchange, &known).await == Listed::Yes
}

/// The resource or data source of this provider that reads one object at `template`, such as `projects`, `{id}`.
fn parent_at(exchange: &Exchange<'_>, child: &Operation, template: &[&str]) -> Option<Parent> {
    if !template.last()?.contains('{') {
        return None;
    }
    let provider = exchange.client.provider?;
    // A hook may change the request, which the probe would not reproduce.
    let has_no_read_hook =
        |hooks: Option<&Hooks>| hooks.is_none_or(|hooks| hooks.before_read.is_none());
    let resources = provider
        .resources
        .iter()
        .filter(|resource| has_no_read_hook(resource.hooks))
        .filter_map(|resource| {
            Some(Parent {
                read: resource.binding.read.as_ref()?,
                soft_delete: resource.binding.soft_delete,
                resource: Some(resource),
            })
        });
    let data_sources = provider
        .data_sources
        .iter()
        .filter(|source| has_no_read_hook(source.hooks) && matches!(source.lookup, Lookup::One))
        .map(|source| Parent {
            read: &source.read,
            soft_delete: source.soft_delete,
            resource: None,
        });
    resources
        .chain(data_sources)
        .find(|parent| parent.read.server == child.server && is_plain_get(parent.read, template))
}

/// Whether `read` is a `GET` of `template`, whatever it calls the parameters.
fn is_plain_get(read: &Operation, template: &[&str]) -> bool {
    let is_parameter = |segment: &str| segment.starts_with('{');
    let is_same = |(a, b): (&&str, &&str)| a == b || (is_parameter(a) && is_parameter(b));
    let path = segments(read.path);
    read.method == Method::Get
        && read.among.is_empty()
        && !read.path.contains('?')
        && path.len() == template.len()
        && path.iter().zip(template).all(is_same)
}

fn segments(path: &str) -> Vec<&str> {
    path::segments(path.split('?').next().unwrap_or_default()).collect()
}
