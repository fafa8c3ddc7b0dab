//! The client's timeouts, retry pauses and size limits.

use super::Client;
use std::time::Duration;
use tfsdk::Context;

#[derive(Clone, Copy, Debug)]
pub(crate) struct Limits {
    pub connect: Duration,
    pub request: Duration,
    /// Whether users can set `request` with `request_timeout`.
    pub offers_timeout: bool,
    /// Whether users can set `requests_per_second` and `max_retries`.
    pub offers_pace: bool,
    /// How long a write in flight may still take after Ctrl-C. Giving up at once would lose a created object.
    pub grace: Duration,
    /// The pause before the first retry; doubled before each further one.
    pub pause: Duration,
    /// The longest pause before a retry, unless the server asks for another.
    pub longest_pause: Duration,
    /// The longest pause that a server may ask for where the operation has no limit of its own.
    pub longest_asked: Duration,
    pub response_bytes: usize,
    /// How many bytes of shared lists are cached; 0 turns that off.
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
}

impl Default for RetryPolicy {
    fn default() -> Self {
        Self {
            most: 3,
            codes: &[408, 429, 502, 503, 504],
        }
    }
}

impl Client {
    /// The pause before the first retry.
    pub(crate) fn first_pause(&self) -> Duration {
        self.settings.limits.pause
    }

    /// How long reads may confirm a write after a stop. With the write's own grace, that stays within the engine's.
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
