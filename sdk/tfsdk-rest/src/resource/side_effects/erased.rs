//! Warns of the values that the writes of an RPC have changed outside the arguments. Nothing showed that beforehand, or
//! `write::check` would have stopped them.
//!
//! ```text
//! GET    {"name": "a", "owner": "ann"}
//! PATCH  {"name": "b"}
//! GET    {"name": "b", "owner": ""}      warns of `owner`
//! ```

use super::{AfterWrites, losses};
use crate::exchange::Exchange;
use crate::resource::RestResource;
use crate::wire::request::Decision;
use tfsdk::{Diagnostics, Value};

pub(crate) async fn warn_of_erased(
    resource: &RestResource,
    exchange: &Exchange<'_>,
    known: &Value,
    decision: &Decision,
    diagnostics: &mut Diagnostics,
) {
    let rpc = AfterWrites {
        resource,
        exchange,
        known,
        decision,
    };
    exchange.warn_of_rehashed(diagnostics);
    Box::pin(losses::warn_of_losses(rpc, diagnostics)).await;
}
