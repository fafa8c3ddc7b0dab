//! Actions: operations that have no state, such as a restart.
//!
//! Terraform 1.14 invokes them when a resource changes (`action_trigger`) or by hand (`-invoke`).
//!
//! ```
//! use async_trait::async_trait;
//! use tfsdk::action::{Action, InvokeRequest, InvokeResponse};
//!
//! struct Restart;
//!
//! #[async_trait]
//! impl Action for Restart {
//!     async fn invoke(&self, request: InvokeRequest<'_>, response: &mut InvokeResponse) {
//!         request.progress.send("stopping").await;
//!         if request.context.is_cancelled() {
//!             response.diagnostics.error("Stopped", "It was not started again.");
//!         }
//!     }
//! }
//! ```

use crate::deferral::Deferred;
use crate::diagnostics::visible;
use crate::schema::Schema;
use crate::{Context, Diagnostics, Value};
use async_trait::async_trait;
use std::sync::Arc;
use std::time::Duration;
use tokio::sync::mpsc;

/// An action type.
pub trait ActionType<Data>: Send + Sync {
    /// The full name, with the provider's prefix.
    fn type_name(&self) -> &str;

    /// The schema of the `config` block of an `action`. Called at most once per process.
    fn schema(&self) -> Schema;

    /// Creates the action. `data` is `None` during validation, before the provider is configured.
    fn action(&self, data: Option<Arc<Data>>) -> Box<dyn Action>;
}

/// The implementation of an action.
///
/// A panic in any method becomes an error diagnostic.
#[async_trait]
pub trait Action: Send + Sync {
    /// Validates the configuration beyond its schema. Values may be unknown.
    async fn validate(&self, request: ValidateActionRequest<'_>) -> Diagnostics {
        let _ = request;
        Diagnostics::new()
    }

    /// Called during planning; may warn, fail, or defer the action. Values may be unknown. Must
    /// have no side effects.
    async fn plan(&self, request: PlanActionRequest<'_>, response: &mut PlanActionResponse) {
        let _ = (request, response);
    }

    /// The default timeout, used unless `timeouts = { invoke = "5m" }` is configured. `None` means
    /// no timeout.
    fn time_limit(&self) -> Option<Duration> {
        None
    }

    /// Invokes the action. The configuration is wholly known. If the client disconnects, the future
    /// is not dropped, but `request.context` is cancelled.
    async fn invoke(&self, request: InvokeRequest<'_>, response: &mut InvokeResponse);
}

/// A request to validate a configuration.
#[derive(Debug)]
pub struct ValidateActionRequest<'a> {
    /// The request context.
    pub context: &'a Context,
    /// The `config` block, with unknowns.
    pub config: &'a Value,
}

/// A request to plan an action.
#[derive(Debug)]
pub struct PlanActionRequest<'a> {
    /// The request context.
    pub context: &'a Context,
    /// The `config` block, with unknowns.
    pub config: &'a Value,
}

/// The result of planning an action.
#[derive(Debug, Default)]
pub struct PlanActionResponse {
    /// Why the action cannot be planned yet.
    pub deferred: Option<Deferred>,
    /// Errors and warnings. An error stops the run.
    pub diagnostics: Diagnostics,
}

/// A request to invoke an action.
#[derive(Debug)]
pub struct InvokeRequest<'a> {
    /// The request context.
    pub context: &'a Context,
    /// The `config` block, wholly known.
    pub config: &'a Value,
    /// Reports the action's progress to the user.
    pub progress: &'a Progress,
}

/// The result of invoking an action.
#[derive(Debug, Default)]
pub struct InvokeResponse {
    /// Errors and warnings.
    pub diagnostics: Diagnostics,
}

/// Reports the action's progress to the user.
#[derive(Clone, Debug)]
pub struct Progress {
    sender: mpsc::Sender<String>,
}

impl Progress {
    pub(crate) fn new() -> (Self, mpsc::Receiver<String>) {
        let (sender, receiver) = mpsc::channel(32);
        (Self { sender }, receiver)
    }

    /// Shows a progress message. Does nothing if the client has disconnected.
    pub async fn send(&self, message: impl Into<String>) {
        let _ = self.sender.send(visible(message.into())).await;
    }
}
