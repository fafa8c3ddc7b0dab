//! Why a proposal has no usable create operation.

use crate::infer::{self, Proposal};
use crate::lower::body::unsupported;
use crate::lower::context::Context;
use crate::openapi::{Api, Method, Operation, Schema, Shape};

/// Why no operation makes the object.
pub fn create(context: Context<'_>, proposal: &Proposal) -> String {
    match candidate(context, proposal) {
        Some((operation, schema)) => {
            format!(
                "`{}` takes {}",
                operation.call(),
                unsupported::instead(&schema)
            )
        }
        None => unsent(context, proposal).unwrap_or_else(|| "no operation creates it".to_owned()),
    }
}

/// Whether no operation even tries to create the object.
pub fn is_absent(context: Context<'_>, proposal: &Proposal) -> bool {
    proposal.create.is_none()
        && candidate(context, proposal).is_none()
        && unsent(context, proposal).is_none()
}

/// Why what would make it cannot be sent.
fn unsent(context: Context<'_>, proposal: &Proposal) -> Option<String> {
    let Context { api, calls, .. } = context;
    let mut makers = makers(api, proposal).into_iter();
    makers
        .find_map(|(method, key)| unsupported::unsendable(&api.operations[calls.at(method, &key)?]))
}

/// The calls that make an object: a POST where all are, or a PUT where it is.
fn makers(api: &Api, proposal: &Proposal) -> [(Method, String); 2] {
    let item = infer::key(infer::path(api, proposal));
    let above = item.strip_suffix("/{}").unwrap_or(&item).to_owned();
    [(Method::Post, above), (Method::Put, item)]
}

/// What to do about that.
pub fn help(context: Context<'_>, proposal: &Proposal) -> &'static str {
    match proposal.create.is_none() && candidate(context, proposal).is_some() {
        true => "describe its body as an object with an overlay, or remove the entry",
        false => "name the missing operation under `create` or `read`, or remove the entry",
    }
}

/// What would make it, if it took an object.
fn candidate<'a>(
    context: Context<'a>,
    proposal: &Proposal,
) -> Option<(&'a Operation, std::rc::Rc<Schema>)> {
    let Context { api, calls, .. } = context;
    makers(api, proposal).into_iter().find_map(|(method, key)| {
        let found = &api.operations[calls.at(method, &key)?];
        let schema = infer::flat(api, found.body()?.schema.as_ref()?);
        (!matches!(schema.shape, Shape::Object(_))).then_some((found, schema))
    })
}
