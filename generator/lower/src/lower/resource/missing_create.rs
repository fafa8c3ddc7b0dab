//! Explains, for messages, why a proposal (an inferred group of operations) has no usable create operation.

use crate::infer::{self, Proposal};
use crate::lower::body::unsupported;
use crate::lower::context::Context;
use crate::openapi::{Api, Method, Operation, Schema, Shape};

/// Says why: the conventional create takes no object, cannot be sent, or does not exist.
pub fn create(context: Context<'_>, proposal: &Proposal) -> String {
    match non_object_create(context, proposal) {
        Some((operation, schema)) => {
            format!(
                "`{}` takes {}",
                operation.call(),
                unsupported::describe_non_object(&schema)
            )
        }
        None => unsendable_create(context, proposal)
            .or_else(|| unpaired_create(context, proposal))
            .unwrap_or_else(|| "no operation creates it".to_owned()),
    }
}

/// Whether no operation even tries to create the object.
pub fn is_absent(context: Context<'_>, proposal: &Proposal) -> bool {
    proposal.create.is_none()
        && non_object_create(context, proposal).is_none()
        && unsendable_create(context, proposal).is_none()
}

/// Why the request of the conventional create cannot be built, if it cannot.
fn unsendable_create(context: Context<'_>, proposal: &Proposal) -> Option<String> {
    let Context { api, calls, .. } = context;
    let mut routes = create_routes(api, proposal).into_iter();
    routes
        .find_map(|(method, key)| unsupported::unsendable(&api.operations[calls.at(method, &key)?]))
}

/// A write where a create conventionally is, which inference has not taken for one.
fn unpaired_create(context: Context<'_>, proposal: &Proposal) -> Option<String> {
    let Context { api, calls, .. } = context;
    let own = infer::key(infer::path(api, proposal));
    let [(method, collection), _] = create_routes(api, proposal);
    let post = calls
        .at(method, &collection)
        .or_else(|| calls.at(method, &own))?;
    Some(format!(
        "`{}` was not recognised as the create of an object that can be read by its id",
        api.operations[post].call()
    ))
}

/// Where a create conventionally is: a POST on the collection, or a PUT on the item.
fn create_routes(api: &Api, proposal: &Proposal) -> [(Method, String); 2] {
    let item = infer::key(infer::path(api, proposal));
    let above = item.strip_suffix("/{}").unwrap_or(&item).to_owned();
    [(Method::Post, above), (Method::Put, item)]
}

/// The help text of the diagnostic.
pub fn help(context: Context<'_>, proposal: &Proposal) -> &'static str {
    let body = non_object_create(context, proposal).filter(|_| proposal.create.is_none());
    match body.as_ref().map(|(_, schema)| &schema.shape) {
        Some(Shape::Array(_)) => {
            "name it under `create` with `wrap: \"0\"`, which sends a list of one object, or remove the entry"
        }
        Some(_) => "describe its body as an object with an overlay, or remove the entry",
        None => "name the missing operation under `create` or `read`, or remove the entry",
    }
}

/// A conventional create whose body is not an object, with that body.
fn non_object_create<'a>(
    context: Context<'a>,
    proposal: &Proposal,
) -> Option<(&'a Operation, std::rc::Rc<Schema>)> {
    let Context { api, calls, .. } = context;
    create_routes(api, proposal)
        .into_iter()
        .find_map(|(method, key)| {
            let found = &api.operations[calls.at(method, &key)?];
            let schema = infer::flat(api, found.body()?.schema.as_ref()?);
            (!matches!(schema.shape, Shape::Object(_))).then_some((found, schema))
        })
}
