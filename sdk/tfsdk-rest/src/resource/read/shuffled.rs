//! Finds out whether a list whose order has changed was reordered by someone, which is drift, or is returned in random order.
//!
//! ```text
//! state        tags = ["a", "b"]
//! first read   ["b", "a"]
//! second read  ["a", "b"]    the order changes by itself, so the memory learns to ignore it
//! ```

use super::fetch;
use crate::convergence::{compare_read, order};
use crate::exchange::Exchange;
use crate::resource::RestResource;
use crate::resource::state::settle;
use std::borrow::Cow;
use std::sync::Arc;
use tfsdk::Value;

/// The most extra reads to detect shuffling. Two shuffled elements keep their order that often once in 65,536 times.
const SHUFFLE_READS: usize = 16;

/// Reads again while `refreshed` has a list in another order than `state`. `stored` is the object as it was first read, and
/// `refreshed` is the state for it. Returns whether the memory has learned of a shuffled list.
pub(crate) async fn finds_shuffled(
    resource: &RestResource,
    exchange: &Exchange<'_>,
    known: &Value,
    [state, refreshed, stored]: [&Value; 3],
) -> bool {
    let declaration = resource.declaration;
    let attributes = declaration.attributes;
    let mut refreshed = Cow::Borrowed(refreshed);
    let mut has_learned = false;
    for _ in 0..SHUFFLE_READS {
        if !order::differs_by_order(attributes, &resource.memory(), [state, &refreshed, stored]) {
            break;
        }
        // The ETag must stay that of the first read, whose values go into the state.
        let etag = resource.private.etag();
        let again = Box::pin(fetch(declaration, exchange, known)).await;
        resource.private.get().etag = etag;
        let Ok(Some(again)) = again else {
            break;
        };
        let again = settle::managed_part(declaration, state, again.value);
        has_learned |= order::learn_shuffled(
            attributes,
            Arc::make_mut(&mut resource.private.get().memory),
            [state, stored, &again],
        );
        refreshed = Cow::Owned(compare_read(attributes, &resource.memory(), state, stored));
    }
    has_learned
}
