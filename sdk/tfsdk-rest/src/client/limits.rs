//! The client's timeouts, retry pauses and size limits.

use super::Client;
use crate::failure::Failure;
use std::time::Duration;
use tfsdk::Context;

#[derive(Clone, Copy, Debug)]
pub(crate) struct Limits {
    pub connect: Duration,
    pub request: Duration,
    /// Whether the provider has the argument `request_timeout`, which sets `request`.
    pub offers_timeout: bool,
    /// Whether the provider has the arguments `requests_per_second` and `max_retries`.
    pub offers_pace: bool,
    /// How long a write in flight may still take after Ctrl-C. Giving up at once would lose a created object.
    pub grace: Duration,
    /// The pause before the first retry; doubled before each further one.
    pub pause: Duration,
    /// The longest pause before a retry, unless the server asks for another.
    pub longest_pause: Duration,
    /// The longest `Retry-After` that is honoured when the operation has no timeout.
    pub longest_asked: Duration,
    pub response_bytes: usize,
    /// The size of the cache for list responses that several resources read; 0 turns it off.
    pub list_bytes: usize,
    pub retry: RetryPolicy,
}

impl Default for Limits {
    fn default() -> Self {
        Self {
            connect: Duration::from_secs(10),
            request: Duration::from_secs(60),
            offers_timeout: false,
            offers_pace: false,
            grace: Duration::from_secs(20),
            pause: Duration::from_millis(500),
            longest_pause: Duration::from_secs(60),
            longest_asked: Duration::from_secs(300),
            response_bytes: 64 << 20,
            list_bytes: 32 << 20,
            retry: RetryPolicy::default(),
        }
    }
}

/// The maximum number of retries, and the status codes that cause one.
#[derive(Clone, Copy, Debug)]
pub(crate) struct RetryPolicy {
    pub most: u32,
    pub codes: &'static [u16],
    /// Whether the mapping lists none. Then a 500 is retried too, except for a `PATCH`.
    pub has_default_codes: bool,
}

impl Default for RetryPolicy {
    fn default() -> Self {
        Self {
            most: 3,
            codes: &[408, 429, 502, 503, 504],
            has_default_codes: true,
        }
    }
}

impl Client {
    /// Names the provider's argument in the `failure` of a request that has used up its retries.
    pub(crate) fn after_last_retry(&self, failure: Failure) -> Failure {
        if !self.settings.limits.offers_pace {
            return failure;
        }
        failure.and(&format!(
            "The provider has retried it as often as its `max_retries` allows: {}.",
            self.settings.limits.retry.most
        ))
    }

    pub(crate) fn first_pause(&self) -> Duration {
        self.settings.limits.pause
    }

    /// How long reads may go on after Ctrl-C to confirm a write: 8 s by default. Added to `grace`, that must be less
    /// than the time that `tfsdk` gives a cancelled RPC.
    pub(crate) fn confirming_grace(&self) -> Duration {
        self.settings.limits.grace * 2 / 5
    }

    /// Sleeps for `pause`, or until the RPC is cancelled.
    pub(crate) async fn pause_for(&self, context: &Context, pause: Duration) {
        tokio::select! {
            () = context.cancelled() => {}
            () = tokio::time::sleep(pause) => {}
        }
    }
}
