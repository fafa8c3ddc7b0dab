//! Finds the operations that may list the objects of a finished resource: GETs, and POSTs that only search.

use super::family::FreeOperations;
use super::meaning::Route;
use super::{fields, verb};
use crate::infer::wording;
use crate::openapi::{Api, Method, Operation};
use gen_search::words;
use tfsdk_conventions::collections::OrderBy;

pub struct Lists<'a>(FreeOperations<'a>);

impl<'a> Lists<'a> {
    pub fn among(api: &'a Api, is_allowed: impl Fn(&Operation) -> bool) -> Self {
        Self(FreeOperations::of(
            api,
            api.operations.iter().map(is_allowed).collect(),
        ))
    }

    /// The possible lists in the collection of `read`, the likeliest first, each with its noun.
    pub fn beside(&self, read: &Operation) -> Vec<(&Operation, String)> {
        let mut all = self
            .0
            .in_collection(&Route::of(read.method, &read.path).collection());
        all.retain(|one| {
            let route = &one.meaning.route;
            one.meaning.verb.is_read()
                && !route.is_qualified
                && !route.has_item()
                && !std::ptr::eq(one.operation, read)
                && (one.operation.method == Method::Get || is_search(self.0.api, one.operation))
        });
        all.order_by_key(|one| {
            let list = one.operation;
            (list.deprecated, list.method != Method::Get, &list.path)
        });
        all.iter()
            .map(|one| (one.operation, one.meaning.route.noun()))
            .collect()
    }
}

/// Whether nothing suggests that a POST writes, and it accepts an empty body.
fn is_search(api: &Api, operation: &Operation) -> bool {
    let last = operation.path.trim_end_matches('/').rsplit('/').next();
    let names = [
        last.unwrap_or_default(),
        words::id(operation),
        &operation.summary,
    ];
    let mut words = names.into_iter().flat_map(words::split);
    let mut inputs = fields::inputs(api, operation).into_iter();
    verb::stated(operation).is_none_or(verb::Verb::is_read)
        // To "index" by a POST is to write.
        && words.all(|word| word != "index")
        && wording::has_status(operation, "200")
        && inputs.all(|input| input.is_in_query || !input.is_required)
}
