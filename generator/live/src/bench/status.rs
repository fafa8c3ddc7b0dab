//! Watching an object whose status shows that the server is still at work.

use super::{Bench, Instance};
use crate::body::{self, Member, members};
use serde_json::Value as Json;
use std::time::Duration;
use tfsdk_conventions::status::{is_queued, is_succeeded, is_working};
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

pub fn status(object: &Json) -> Option<Member<'_>> {
    let is_status = |key: &str| {
        ["status", "state", "phase"]
            .iter()
            .any(|end| key.ends_with(end))
    };
    members(object)
        .into_iter()
        .find(|one| one.keys.len() <= 3 && one.value.is_string() && is_status(&one.key()))
}

pub fn word(status: &Member) -> String {
    body::normalised(status.value.as_str().unwrap_or_default())
}

pub fn is_busy(status: &Member) -> bool {
    is_queued(&word(status)) || is_working(&word(status))
}

/// The status of a settled object, unless it is the end of a job. How soon a job ends depends on what it was given to
/// do, and the object is usable before.
pub fn readiness(settled: &Json) -> Option<Member<'_>> {
    let is_of_provisioning = |one: &Member| one.key().contains("provision");
    status(settled).filter(|one| !is_succeeded(&word(one)) || is_of_provisioning(one))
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
