//! Watching an object whose status shows that the server is still at work.

use super::{Bench, Instance};
use crate::body;
use crate::table::status::{is_busy, status, word};
use serde_json::Value as Json;
use std::time::Duration;
use tfsdk_conventions::status::is_working;
use tokio::time::{Instant, sleep};

/// How long an object is watched whose status, such as `pending`, may also be a lasting one.
const GLANCE: Duration = Duration::from_secs(5);

/// Growing pauses between polls.
pub struct Pauses {
    deadline: Instant,
    pause: Duration,
}

impl Pauses {
    pub fn within(limit: Duration) -> Self {
        Self {
            deadline: Instant::now() + limit,
            pause: Duration::from_millis(25),
        }
    }

    /// Sleeps, unless the time is up.
    pub async fn next(&mut self) -> bool {
        let left = self.deadline.saturating_duration_since(Instant::now());
        sleep(self.pause.min(left)).await;
        self.pause = (self.pause * 2).min(Duration::from_secs(1));
        !left.is_zero()
    }
}

impl Bench<'_> {
    /// Waits until the instance is ready, and returns it as the provider saw it last and as it is now, if that was too soon.
    pub async fn unawaited_status(&self, instance: &Instance) -> Option<[Json; 2]> {
        let server = &self.context.server;
        let index = server.latest(&instance.marker)?;
        // The provider's last view counts: by now a quick server may have finished.
        let is_its = |one: &crate::server::Exchange| {
            !one.is_raw && one.is_success() && body::is_marked(&one.body, &instance.marker)
        };
        let seen = server.traffic().into_iter().rfind(is_its)?.body;
        let settled = self.settled(index, &seen).await?;
        Some([seen, settled])
    }

    /// The object when it is no longer busy; `None` if `seen` is not busy, or stays so.
    pub async fn settled(&self, index: usize, seen: &Json) -> Option<Json> {
        let server = &self.context.server;
        let first = status(seen).filter(is_busy)?;
        let type_name = server.object(index).type_name;
        let mut pauses = Pauses::within(match is_working(&word(&first)) {
            true => self.context.options.timeout,
            false if self.context.pending.borrow().contains(&type_name) => return None,
            false => GLANCE,
        });
        loop {
            let object = server.look(index).await.found()?;
            if !is_busy(&status(&object)?) {
                return Some(object);
            }
            if !pauses.next().await {
                self.context.pending.borrow_mut().insert(type_name);
                return None;
            }
        }
    }
}
