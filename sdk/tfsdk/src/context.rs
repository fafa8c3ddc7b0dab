//! The context of every operation: cancellation, logging, provider meta and client capabilities.

use crate::Value;
use crate::log::Logger;
use crate::timeouts::Limit;
use std::sync::{Arc, Mutex, OnceLock, PoisonError};
use std::time::Duration;
use tokio::time::Instant;
use tokio_util::sync::CancellationToken;

/// The context of one RPC from Terraform.
#[derive(Clone, Debug, Default)]
pub struct Context {
    cancellation: CancellationToken,
    /// The parent token: cancelled by a stop, but not by this operation's timeout.
    outer: CancellationToken,
    logger: Logger,
    provider_meta: Option<Arc<Value>>,
    deferral_allowed: bool,
    deadline: Option<Instant>,
    limit: Option<Limit>,
    /// How long a stop is ignored, and when it was first noticed.
    grace: Option<Arc<(Duration, OnceLock<Instant>)>>,
    pub(crate) added_attributes: Vec<String>,
    pub(crate) former_state: Option<Arc<Value>>,
    extensions: Arc<Mutex<tonic::Extensions>>,
}

static NO_META: Value = Value::Null;

impl Context {
    /// Creates a context that is cancelled with `cancellation` and discards its log.
    pub fn new(cancellation: CancellationToken) -> Self {
        Self {
            outer: cancellation.clone(),
            cancellation,
            ..Self::default()
        }
    }

    /// Sets the logger. Its entries should name the RPC.
    #[must_use]
    pub fn with_logger(mut self, logger: Logger) -> Self {
        self.logger = logger;
        self
    }

    /// The logger for Terraform's log, which users see when they set `TF_LOG`. Each entry carries
    /// the RPC's name and request ID.
    pub fn logger(&self) -> &Logger {
        &self.logger
    }

    /// This RPC's value of the type `T`, such as a count of its requests. It starts as the default, and all copies
    /// of the context share it.
    pub fn extension<T: Default + Send + Sync + 'static>(&self) -> Arc<T> {
        let mut extensions = self
            .extensions
            .lock()
            .unwrap_or_else(PoisonError::into_inner);
        Arc::clone(extensions.get_or_insert_default::<Arc<T>>())
    }

    pub(crate) fn cancellation(&self) -> &CancellationToken {
        &self.cancellation
    }

    /// Completes when Terraform asks providers to stop (`StopProvider`, sent at the first Ctrl-C)
    /// or the operation times out. Work in flight then has 30 seconds to finish and report its
    /// progress; see [`CreateResponse`](crate::resource::CreateResponse).
    pub async fn cancelled(&self) {
        self.cancellation.cancelled().await;
        if let Some(end) = self.end_of_grace() {
            tokio::time::sleep_until(end).await;
        }
    }

    /// Whether Terraform has asked providers to stop, or the operation has timed out.
    pub fn is_cancelled(&self) -> bool {
        self.cancellation.is_cancelled()
            && self.end_of_grace().is_none_or(|end| end <= Instant::now())
    }

    /// The same context, cancelled only `grace` after it notices a stop: for the reads that confirm an accepted write.
    /// A timeout still cancels it at once.
    #[must_use]
    pub fn with_grace(mut self, grace: Duration) -> Self {
        self.grace = Some(Arc::new((grace, OnceLock::new())));
        self
    }

    /// Starts the grace period, so the cancellation must have happened.
    fn end_of_grace(&self) -> Option<Instant> {
        let (grace, noticed) = self.grace.as_deref().filter(|_| !self.is_overdue())?;
        noticed.get_or_init(Instant::now).checked_add(*grace)
    }

    /// Whether the operation was cancelled by its timeout.
    pub fn is_overdue(&self) -> bool {
        self.overrun().is_some()
    }

    /// The timeout, if it is what cancelled the operation.
    pub(crate) fn overrun(&self) -> Option<&Limit> {
        let overdue = self.cancellation.is_cancelled() && !self.outer.is_cancelled();
        self.limit.as_ref().filter(|_| overdue)
    }

    /// Completes at the deadline, or never if there is none.
    pub(crate) async fn time_up(&self) {
        match self.deadline {
            Some(deadline) => tokio::time::sleep_until(deadline).await,
            None => std::future::pending().await,
        }
    }

    /// The same context with the module's `provider_meta` block.
    #[must_use]
    pub fn with_provider_meta(mut self, meta: Value) -> Self {
        self.provider_meta = Some(Arc::new(meta));
        self
    }

    /// Marks the client as allowing deferral.
    #[must_use]
    pub fn allowing_deferral(mut self) -> Self {
        self.deferral_allowed = true;
        self
    }

    /// The module's `provider_meta` block, an object of
    /// [`Provider::meta_schema`](crate::provider::Provider::meta_schema). Null if the module or the
    /// RPC has none: Terraform sends it with resource reads, plans and applies, and with data
    /// source reads.
    pub fn provider_meta(&self) -> &Value {
        self.provider_meta.as_deref().unwrap_or(&NO_META)
    }

    /// In the read of a resource, the attributes that the schema has gained since its state was stored. They are null
    /// in the prior state, whatever the object has. Nested ones are named without indexes, as in `rules.port`.
    pub fn added_attributes(&self) -> &[String] {
        &self.added_attributes
    }

    /// In a read with [added attributes](Self::added_attributes), the state as it was stored. It has the values of the
    /// attributes that have become write-only, which the prior state lacks. Otherwise null.
    pub fn former_state(&self) -> &Value {
        self.former_state.as_deref().unwrap_or(&Value::Null)
    }

    /// Whether the response may defer the operation. Otherwise deferring is an error.
    pub fn allows_deferral(&self) -> bool {
        self.deferral_allowed
    }

    /// The time left until the timeout from
    /// [`Resource::time_limit`](crate::resource::Resource::time_limit), if there is one. Useful for
    /// requests that take their own timeout.
    pub fn time_left(&self) -> Option<Duration> {
        let deadline = self.deadline?;
        Some(deadline.saturating_duration_since(Instant::now()))
    }

    /// A child context for an operation that starts now, with `limit` as its timeout.
    pub(crate) fn within(&self, limit: Option<&Limit>) -> Self {
        let mut context = self.clone();
        context.outer = self.cancellation.clone();
        context.cancellation = self.cancellation.child_token();
        context.limit = limit.cloned();
        context.deadline = limit.and_then(|limit| Instant::now().checked_add(limit.duration));
        context
    }
}
