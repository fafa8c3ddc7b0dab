//! Runs an action (an operation without state, Terraform 1.14) for the `PlanAction` and `InvokeAction` RPCs.

use super::supervisor::Supervisor;
use super::{deferral, guard};
use crate::action::{
    Action, InvokeRequest, InvokeResponse, PlanActionRequest, PlanActionResponse, Progress,
};
use crate::schema::Schema;
use crate::timeouts::{Limit, Operation};
use crate::{Context, Diagnostics, Value};

/// Runs `Action::plan`, and checks any deferral.
pub(crate) async fn plan(
    type_name: &str,
    action: &dyn Action,
    context: &Context,
    config: &Value,
) -> PlanActionResponse {
    let mut response = PlanActionResponse::default();
    let work = action.plan(PlanActionRequest { context, config }, &mut response);
    if let Err(panic) = guard::run(type_name, "planning the action", work).await {
        response.diagnostics.extend(panic);
    }
    let deferred = response.deferred.take();
    response.deferred = deferral::checked(type_name, context, deferred, &mut response.diagnostics);
    response
}

/// Runs `Action::invoke` within its timeout.
pub(crate) async fn invoke(
    type_name: &str,
    action: &dyn Action,
    context: &Context,
    schema: &Schema,
    config: &Value,
    progress: &Progress,
) -> Diagnostics {
    let mut response = InvokeResponse::default();
    let default = guard::timeout(type_name, || action.time_limit());
    let limit = Limit::of(default, Operation::Invoke, &schema.block, config);
    let limited = context.within(limit.as_ref());
    let request = InvokeRequest {
        context: &limited,
        config,
        progress,
    };
    let work = action.invoke(request, &mut response);
    let supervisor = Supervisor {
        context: &limited,
        limit,
        type_name,
        doing: "invoking the action",
        recorded: None,
    };
    let end = supervisor.wait(work).await;
    end.report(&mut response.diagnostics, || true);
    response.diagnostics
}
