//! Limits the number of concurrent requests and their rate. All provider blocks of the process share the limits,
//! because an API counts requests by client.

use crate::declaration::Connection;
use std::collections::{BTreeMap, VecDeque};
use std::fmt;
use std::sync::{Arc, PoisonError};
use std::time::Duration;
use tfsdk::Context;
use tokio::sync::{Mutex, Semaphore, SemaphorePermit};
use tokio::time::Instant;

/// The concurrency and rate limit of a provider.
#[derive(Debug, Default)]
pub(crate) struct Limit {
    /// The maximum of concurrent requests, and its semaphore.
    slots: Option<(u32, Arc<Semaphore>)>,
    pace: Option<Pace>,
    /// The limits that `paced` has made, by `f64::to_bits` of the user's `requests_per_second`.
    paced: std::sync::Mutex<BTreeMap<u64, Arc<Self>>>,
}

/// A rate limit: at most `calls` requests in any window of `time`.
#[derive(Debug)]
struct Pace {
    calls: u32,
    time: Duration,
    /// When the latest requests began. The lock is held while the next one waits, so that they go in turn.
    begun: Mutex<VecDeque<Instant>>,
}

#[derive(Debug)]
pub(super) struct Slot<'a> {
    _permit: Option<SemaphorePermit<'a>>,
}

impl Limit {
    pub(crate) fn new(connection: &Connection) -> Self {
        let slots = connection.concurrency.map(|most| {
            let most = most.max(1);
            let slots = usize::try_from(most).unwrap_or(Semaphore::MAX_PERMITS);
            let semaphore = Semaphore::new(slots.min(Semaphore::MAX_PERMITS));
            (most, semaphore.into())
        });
        let pace = connection.rate_limit.map(|(calls, seconds)| Pace {
            calls: calls.max(1),
            time: Duration::from_secs(seconds.into()),
            begun: Mutex::default(),
        });
        Self {
            slots,
            pace,
            ..Self::default()
        }
    }

    /// The same concurrency, with `rate` requests a second instead of the declared rate. They are evenly spaced,
    /// because two bursts that are a second apart can reach the server within one.
    pub(crate) fn paced(&self, rate: f64) -> Arc<Self> {
        let limit = || Self {
            slots: self.slots.clone(),
            pace: Some(Pace {
                calls: 1,
                time: Duration::from_secs_f64(1.0 / rate),
                begun: Mutex::default(),
            }),
            ..Self::default()
        };
        let mut paced = self.paced.lock().unwrap_or_else(PoisonError::into_inner);
        let shared = paced.entry(rate.to_bits());
        shared.or_insert_with(|| Arc::new(limit())).clone()
    }

    /// Waits until the rate allows one more request, such as a redirect of one that has its slot.
    pub(super) async fn keep_pace(&self) {
        if let Some(pace) = &self.pace {
            pace.begin().await;
        }
    }

    /// Waits until a request may be sent; `None` if the RPC is cancelled first.
    pub(super) async fn slot(&self, context: &Context) -> Option<Slot<'_>> {
        let waiting = async {
            let permit = match &self.slots {
                // Nobody closes the semaphore.
                Some((_, slots)) => slots.acquire().await.ok(),
                None => None,
            };
            self.keep_pace().await;
            Slot { _permit: permit }
        };
        tokio::select! {
            biased;
            slot = waiting => Some(slot),
            () = context.cancelled() => None,
        }
    }
}

impl Pace {
    async fn begin(&self) {
        let mut begun = self.begun.lock().await;
        let is_full = usize::try_from(self.calls).is_ok_and(|most| begun.len() >= most);
        if let Some(first) = begun.front().copied().filter(|_| is_full) {
            tokio::time::sleep_until(first + self.time).await;
            begun.pop_front();
        }
        begun.push_back(Instant::now());
    }
}

fn calls(number: u32) -> String {
    match number {
        1 => "1 request".to_owned(),
        number => format!("{number} requests"),
    }
}

/// `4 calls at a time and 10 in 1 s`
impl fmt::Display for Limit {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let slots = self.slots.as_ref();
        let slots = slots.map(|(most, _)| format!("{} at a time", calls(*most)));
        let pace = self.pace.as_ref();
        let seconds = |pace: &Pace| (pace.time.as_secs_f64() * 1000.0).round() / 1000.0;
        let pace = pace.map(|pace| format!("{} in {} s", calls(pace.calls), seconds(pace)));
        let texts: Vec<String> = slots.into_iter().chain(pace).collect();
        f.write_str(&texts.join(" and "))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::declaration::connection;
    use tokio_util::sync::CancellationToken;

    const SOON: Duration = Duration::from_millis(50);

    #[tokio::test(start_paused = true)]
    async fn no_stretch_of_time_has_more_calls_than_allowed() {
        let limit = Limit::new(&connection().rate_limit(3, 1));
        let context = Context::default();
        let begin = Instant::now();
        let mut begun = Vec::new();
        for pause in [0, 600, 0, 0, 0, 0, 2_500, 0, 0, 0] {
            tokio::time::sleep(Duration::from_millis(pause)).await;
            limit.slot(&context).await.unwrap();
            begun.push(begin.elapsed().as_millis() / 100);
        }
        assert_eq!(begun, [0, 6, 6, 10, 16, 16, 41, 41, 41, 51]);
    }

    #[tokio::test(start_paused = true)]
    async fn a_users_rate_allows_no_burst() {
        let limit = Limit::default().paced(5.0);
        let (context, begin) = (Context::default(), Instant::now());
        let mut begun = Vec::new();
        for pause in [0, 0, 0, 3_000, 0, 0] {
            tokio::time::sleep(Duration::from_millis(pause)).await;
            limit.slot(&context).await.unwrap();
            begun.push(begin.elapsed().as_millis() / 100);
        }
        assert_eq!(begun, [0, 2, 4, 34, 36, 38]);
    }

    #[tokio::test(start_paused = true)]
    async fn who_gives_up_takes_nobodys_place() {
        let limit = Limit::new(&connection().rate_limit(1, 60));
        let context = Context::default();
        let begin = Instant::now();
        limit.slot(&context).await.unwrap();
        let stopping = CancellationToken::new();
        let stopped = Context::new(stopping.clone());
        let (given_up, ()) = tokio::join!(limit.slot(&stopped), async {
            tokio::time::sleep(SOON).await;
            stopping.cancel();
        });
        assert!(given_up.is_none());
        assert_eq!(begin.elapsed().as_secs(), 0);
        limit.slot(&context).await.unwrap();
        assert_eq!(begin.elapsed().as_secs(), 60);
    }

    #[tokio::test(start_paused = true)]
    async fn no_more_at_once_than_is_allowed() {
        let limit = Limit::new(&connection().concurrency(2));
        let context = Context::default();
        let first = limit.slot(&context).await;
        let _second = limit.slot(&context).await;
        let third = tokio::time::timeout(SOON, limit.slot(&context)).await;
        assert!(third.is_err());
        drop(first);
        assert!(limit.slot(&context).await.is_some());
    }

    #[test]
    fn limits_are_spelled_out() {
        let both = Limit::new(&connection().concurrency(4).rate_limit(300, 60));
        assert_eq!(
            both.to_string(),
            "4 requests at a time and 300 requests in 60 s"
        );
        let one = Limit::new(&connection().concurrency(1));
        assert_eq!(one.to_string(), "1 request at a time");
    }
}
