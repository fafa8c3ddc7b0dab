//! Ephemeral resources: values that are obtained for one run and never stored, such as a token.
//!
//! Terraform (1.10 and later) opens one in the plan and again in the apply, renews it while the
//! run lasts, and closes it at the end.
//!
//! ```
//! use async_trait::async_trait;
//! use tfsdk::Value;
//! use tfsdk::ephemeral_resource::{EphemeralResource, OpenRequest, OpenResponse};
//!
//! struct Token;
//!
//! #[async_trait]
//! impl EphemeralResource for Token {
//!     async fn open(&self, request: OpenRequest<'_>, response: &mut OpenResponse) {
//!         // An API would be asked here, for the user that `request.config` names.
//!         if let Some(result) = response.result.as_object_mut() {
//!             result.insert("token".to_owned(), Value::from("secret"));
//!         }
//!     }
//! }
//! ```

use crate::deferral::Deferred;
use crate::schema::Schema;
use crate::{Context, Diagnostics, PrivateState, Value};
use async_trait::async_trait;
use std::sync::Arc;
use std::time::{Duration, SystemTime};

/// An ephemeral resource type.
pub trait EphemeralResourceType<Data>: Send + Sync {
    /// The full name, with the provider's prefix.
    fn type_name(&self) -> &str;

    /// The schema of the `ephemeral` block, including its computed results. Called at most once per
    /// process.
    fn schema(&self) -> Schema;

    /// Creates the ephemeral resource. `data` is `None` during validation, before the provider is
    /// configured.
    fn ephemeral_resource(&self, data: Option<Arc<Data>>) -> Box<dyn EphemeralResource>;
}

/// Opens, renews and closes instances of an ephemeral resource.
///
/// A panic in any method becomes an error diagnostic.
#[async_trait]
pub trait EphemeralResource: Send + Sync {
    /// Validates the configuration beyond its schema. Values may be unknown.
    async fn validate(&self, request: ValidateEphemeralRequest<'_>) -> Diagnostics {
        let _ = request;
        Diagnostics::new()
    }

    /// The default timeout, used unless `timeouts = { open = "5m" }` is configured. `None` means no
    /// timeout.
    fn time_limit(&self) -> Option<Duration> {
        None
    }

    /// Obtains the value. `response.result` holds the configuration when called; fill in the
    /// computed attributes. What was configured must stay.
    async fn open(&self, request: OpenRequest<'_>, response: &mut OpenResponse);

    /// Keeps the value valid. Called at the time that `open` or the last renewal gave, as long as
    /// the run lasts.
    async fn renew(&self, request: RenewRequest<'_>, response: &mut RenewResponse) {
        let _ = request;
        response.diagnostics.error(
            "The value cannot be renewed",
            "The ephemeral resource requested renewal, but the provider does not implement it. This is a bug in the provider; please report it to its developers.",
        );
    }

    /// Releases the value, for example by revoking a token. Called once for each successful `open`.
    async fn close(&self, request: CloseRequest<'_>, response: &mut CloseResponse) {
        let _ = (request, response);
    }
}

/// A request to validate a configuration.
#[derive(Debug)]
pub struct ValidateEphemeralRequest<'a> {
    /// The request context.
    pub context: &'a Context,
    /// The `ephemeral` block, with unknowns.
    pub config: &'a Value,
}

/// A request to open an ephemeral resource.
#[derive(Debug)]
pub struct OpenRequest<'a> {
    /// The request context.
    pub context: &'a Context,
    /// The `ephemeral` block, wholly known.
    pub config: &'a Value,
}

/// The result of opening an ephemeral resource.
#[derive(Debug, Default)]
pub struct OpenResponse {
    /// Holds the configuration initially. Nothing may be left unknown.
    pub result: Value,
    /// When the value has to be renewed; `None` when it lasts as long as any run.
    pub renew_at: Option<SystemTime>,
    /// Private data for `renew` and `close`, such as an ID to revoke. Terraform keeps it in memory
    /// only. Up to at least 1.11, `close` receives the data from `open`, not from `renew`.
    pub private: PrivateState,
    /// Why the value cannot be obtained yet.
    pub deferred: Option<Deferred>,
    /// Errors and warnings.
    pub diagnostics: Diagnostics,
}

/// A request to renew an ephemeral resource.
#[derive(Debug)]
pub struct RenewRequest<'a> {
    /// The request context.
    pub context: &'a Context,
    /// The latest private data.
    pub private: &'a PrivateState,
}

/// The result of a renewal.
#[derive(Debug, Default)]
pub struct RenewResponse {
    /// When to renew again; `None` for never.
    pub renew_at: Option<SystemTime>,
    /// Private data. Initially the latest stored data.
    pub private: PrivateState,
    /// Errors and warnings.
    pub diagnostics: Diagnostics,
}

/// A request to close an ephemeral resource.
#[derive(Debug)]
pub struct CloseRequest<'a> {
    /// The request context.
    pub context: &'a Context,
    /// The private data.
    pub private: &'a PrivateState,
}

/// The result of closing an ephemeral resource.
#[derive(Debug, Default)]
pub struct CloseResponse {
    /// Errors and warnings.
    pub diagnostics: Diagnostics,
}
