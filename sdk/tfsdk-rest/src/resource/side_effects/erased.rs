//! Reports the values that the writes of an RPC have lost outside the arguments. Nothing showed that beforehand, or
//! `write::check` would have stopped them.
//!
//! ```text
//! GET    {"name": "a", "owner": "ann"}
//! PATCH  {"name": "b"}
//! GET    {"name": "b", "owner": ""}      fails for `owner`
//! ```

use super::{AfterWrites, losses};
use crate::exchange::Exchange;
use crate::resource::RestResource;
use crate::wire::request::Decision;
use tfsdk::{Diagnostics, Value};

pub(crate) async fn report_erased(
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
    exchange.report_rehashed(diagnostics);
    Box::pin(losses::report_losses(rpc, diagnostics)).await;
}
