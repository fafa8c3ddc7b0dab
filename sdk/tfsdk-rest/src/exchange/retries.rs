//! The pauses between requests to a server whose replicas may lag behind a write.

use super::Exchange;
use std::time::{Duration, Instant};

const LONGEST: Duration = Duration::from_secs(5);

/// An exponential backoff: three pauses, or as many as fit into a time limit.
pub(crate) struct Retries<'a> {
    exchange: &'a Exchange<'a>,
    started: Instant,
    limit: Option<Duration>,
    /// The pauses that are left without a time limit.
    pauses_left: u32,
    next: Duration,
}

impl<'a> Retries<'a> {
    pub(crate) fn new(exchange: &'a Exchange<'a>, limit: Option<Duration>) -> Self {
        Self {
            exchange,
            started: Instant::now(),
            limit,
            pauses_left: 3,
            next: exchange.client.first_pause(),
        }
    }

    /// Allows a fourth pause, which doubles the total.
    pub(crate) fn once_more(mut self) -> Self {
        self.pauses_left += 1;
        self
    }

    /// Raises the time limit to `limit` after the start. Returns false if it was that high already.
    pub(crate) fn extend(&mut self, limit: Duration) -> bool {
        let is_longer = self.limit < Some(limit);
        self.limit = self.limit.max(Some(limit));
        is_longer
    }

    /// Waits before the next request; false if there is to be none.
    pub(crate) async fn pause(&mut self) -> bool {
        let (client, context) = (self.exchange.client, self.exchange.read_context());
        let left = self
            .limit
            .map(|limit| limit.saturating_sub(self.started.elapsed()));
        if left.map_or(self.pauses_left == 0, |left| left.is_zero()) || context.is_cancelled() {
            return false;
        }
        let pause = left.map_or_else(|| client.lag_pause(self.next), |left| self.next.min(left));
        client.pause_for(context, pause).await;
        self.pauses_left = self.pauses_left.saturating_sub(1);
        self.next = (self.next * 2).min(LONGEST);
        true
    }
}
