//! Checks whether the parent of an object is gone, after the object's read returned 403. Many APIs deny `GET
//! /projects/7/keys/1` once project 7 is deleted, because they check permissions first.

use crate::declaration::{Hooks, Lookup, Method, Operation, Resource, SoftDelete};
use crate::exchange::{Exchange, Reply};
use crate::hooks::Known;
use crate::resource::lookup::in_list::{self, Listed};
use crate::resource::{RestResource, waiting};
use crate::value::nothing;
use crate::wire::request::{Request, path};
use crate::wire::response::{is_deleted, parse_quietly, unwrap};
use tfsdk::Value;

/// A declared read of a parent object. Other paths are not tried: their 404 may only mean that there is no such route.
#[derive(Clone, Copy)]
struct Parent {
    read: &'static Operation,
    soft_delete: Option<&'static SoftDelete>,
    resource: Option<&'static Resource>,
}

/// Reads the parents from the nearest up, skipping those that return 403. If the first other one is gone, returns
/// its request as text, such as `GET /projects/7`.
pub(super) async fn gone_parent(
    resource: &RestResource,
    exchange: &Exchange<'_>,
    known: &Value,
) -> Option<String> {
    let binding = resource.declaration.binding;
    let operation = binding.read.as_ref().or(binding.delete.as_ref())?;
    let item = exchange.request(operation, known, None).ok()?;
    let (template, filled) = (segments(operation.path), segments(&item.path));
    // A parameter with slashes moves the segments after it.
    (template.len() == filled.len()).then_some(())?;
    for length in (1..template.len()).rev() {
        let Some(parent) = parent_at(exchange, operation, &template[..length]) else {
            continue;
        };
        let has_slash = parent.read.path.ends_with('/');
        let slash = if has_slash { "/" } else { "" };
        let probe = Request {
            path: format!("/{}{slash}", filled[..length].join("/")),
            query: item.query.clone(),
            headers: item.headers.clone(),
            gone: parent.read.gone,
            ..Request::get(parent.read)
        };
        let is_gone = match exchange.send(&probe).await.ok()? {
            Reply::Gone(failure) | Reply::Refused(failure, _) if failure.is_forbidden() => {
                continue;
            }
            Reply::Refused(..) => false,
            Reply::Gone(_) => {
                (exchange.take_not_found()).is_none_or(|missing| exchange.is_like_an_api(&missing))
                    && !is_parent_listed(resource, exchange, parent, &probe).await
            }
            Reply::Accepted(accepted) => {
                let json = parse_quietly(&accepted.response.body)?;
                is_deleted(parent.soft_delete?, unwrap(&json, parent.read.unwraps)?)
            }
        };
        return is_gone.then(|| exchange.describe(&probe));
    }
    None
}

async fn is_parent_listed(
    resource: &RestResource,
    exchange: &Exchange<'_>,
    parent: Parent,
    probe: &Request,
) -> bool {
    let Some(declaration) = parent.resource else {
        return false;
    };
    let resource = &RestResource::new(declaration, resource.client.clone());
    let mut known = nothing(declaration.attributes);
    waiting::take_ids_from_results(
        resource.declaration,
        exchange,
        &mut known,
        &[probe.path.as_str().into()],
    );
    let prior = Known::nothing().prior(&known);
    let exchange = resource.exchange(exchange.client, exchange.context, prior);
    in_list::listed(resource.declaration, &exchange, &known).await == Listed::Yes
}

/// The declared read of one object at `template`. Skips those with a hook that may change the request.
fn parent_at(exchange: &Exchange<'_>, child: &Operation, template: &[&str]) -> Option<Parent> {
    template.last().filter(|last| last.contains('{'))?;
    let provider = exchange.client.provider?;
    let is_plain = |hooks: Option<&Hooks>| hooks.is_none_or(|hooks| hooks.before_read.is_none());
    let resources = provider.resources.iter().filter(|one| is_plain(one.hooks));
    let resources = resources.filter_map(|one| {
        Some(Parent {
            read: one.binding.read.as_ref()?,
            soft_delete: one.binding.soft_delete,
            resource: Some(one),
        })
    });
    let sources = provider.data_sources.iter();
    let sources = sources.filter(|one| is_plain(one.hooks) && matches!(one.lookup, Lookup::One));
    let sources = sources.map(|one| Parent {
        read: &one.read,
        soft_delete: one.soft_delete,
        resource: None,
    });
    resources.chain(sources).find(|Parent { read, .. }| {
        let read_path = segments(read.path);
        let is_same = |(a, b): (&&str, &&str)| a == b || a.starts_with('{') && b.starts_with('{');
        read.method == Method::Get
            && read.server == child.server
            && read.among.is_empty()
            && !read.path.contains('?')
            && read_path.len() == template.len()
            && read_path.iter().zip(template).all(is_same)
    })
}

fn segments(path: &str) -> Vec<&str> {
    path::segments(path.split('?').next().unwrap_or_default()).collect()
}
