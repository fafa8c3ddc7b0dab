//! The traits, requests and responses with which a provider implements a data source.

use crate::deferral::Deferred;
use crate::schema::Schema;
use crate::{Context, Diagnostics, Value};
use async_trait::async_trait;
use std::sync::Arc;
use std::time::Duration;

/// A data source type.
pub trait DataSourceType<Data>: Send + Sync {
    /// The full name, with the provider's prefix.
    fn type_name(&self) -> &str;

    /// The schema of the `data` block. Called at most once per process, unless
    /// [`can_rebuild_schema`](Self::can_rebuild_schema) is true.
    fn schema(&self) -> Schema;

    /// As [`ResourceType::can_rebuild_schema`](crate::resource::ResourceType::can_rebuild_schema).
    fn can_rebuild_schema(&self) -> bool {
        false
    }

    /// Creates the data source. `data` is `None` during validation, before the provider is
    /// configured, and for reads [without the provider](DataSource::without_provider).
    fn data_source(&self, data: Option<Arc<Data>>) -> Box<dyn DataSource>;
}

/// The implementation of a data source.
#[async_trait]
pub trait DataSource: Send + Sync {
    /// Validates the configuration beyond its schema. Values may be unknown.
    async fn validate(&self, request: ValidateDataSourceRequest<'_>) -> Diagnostics {
        let _ = request;
        Diagnostics::new()
    }

    /// The default timeout, used unless `timeouts = { read = "5m" }` is configured. `None` means no
    /// timeout.
    fn time_limit(&self) -> Option<Duration> {
        None
    }

    /// Whether the data source can be read from its configuration alone. Called when part of the
    /// provider's configuration is unknown and
    /// [`WhenUnknown::PlanOffline`](crate::deferral::WhenUnknown::PlanOffline) applies. Other data
    /// sources are deferred if Terraform allows it, and fail otherwise.
    fn without_provider(&self) -> WithoutProvider {
        WithoutProvider::Unreadable
    }

    /// Reads the data source. The configuration is wholly known, with defaults filled in, and has been validated.
    ///
    /// Called during the plan, or during apply if the configuration or a dependency of the block is not known earlier.
    /// `response.state` holds the configuration when called; every computed attribute must get a known value or stay
    /// null.
    async fn read(&self, request: ReadDataSourceRequest<'_>, response: &mut ReadDataSourceResponse);
}

/// Whether a data source can be read while the provider is not configured.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub enum WithoutProvider {
    /// It needs the provider's data.
    #[default]
    Unreadable,
    /// It is read with `data` set to `None`.
    Readable,
}

/// A request to validate a configuration.
#[derive(Debug)]
pub struct ValidateDataSourceRequest<'a> {
    /// The request context.
    pub context: &'a Context,
    /// The `data` block, with unknowns.
    pub config: &'a Value,
}

/// A request to read a data source.
#[derive(Debug)]
pub struct ReadDataSourceRequest<'a> {
    /// The request context.
    pub context: &'a Context,
    /// The `data` block, wholly known.
    pub config: &'a Value,
}

/// The result of reading a data source.
#[derive(Debug, Default)]
pub struct ReadDataSourceResponse {
    /// Holds the configuration initially; fill in the computed attributes.
    pub state: Value,
    /// Why the read is deferred. The computed attributes are then unknown.
    pub deferred: Option<Deferred>,
    /// Errors and warnings. Finding nothing is an error.
    pub diagnostics: Diagnostics,
}
