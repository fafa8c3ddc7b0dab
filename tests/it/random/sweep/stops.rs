//! Records the writes that a provider declines to send, and limits the share of a sweep's steps that end so.
//!
//! The judges accept a stop wherever something was at risk, so without a limit a provider that always stops would pass.

use serde_json::json;
use std::collections::BTreeSet;
use std::sync::{Arc, Mutex};
use tfsdk_rest::observe::{HttpRequest, HttpResponse, Observer, Stop};
use tfsdk_rest::{Client, RestProvider};
use tfsdk_testing::Core;

/// For each sweep, how many of 1,000 steps may stop. Each prints its share with `--nocapture`. Lower a limit when that falls.
const LIMITS: &[(&str, u64)] = &[
    ("main", 3),
    ("list as map", 2),
    ("twins", 47),
    ("whole", 40),
    ("tasks", 0),
    ("relay", 141),
    ("pump", 0),
    ("objects", 46),
    ("objects as map", 43),
    ("inferred", 0),
    ("sequences", 0),
];

/// The stops that a provider has reported.
#[derive(Debug, Default)]
pub struct StopLog {
    recent: Mutex<BTreeSet<Stop>>,
    tally: Mutex<Tally>,
}

impl StopLog {
    /// Starts `provider` for the API at `url`, and records its stops.
    pub async fn start(self: &Arc<Self>, provider: RestProvider, url: &str) -> Core {
        let service = tfsdk::serve::service(provider.observed_by(self.clone()));
        let mut core = Core::direct(service).await.unwrap();
        core.configure(json!({"endpoint": url})).await.unwrap();
        core
    }

    /// Those since the last call.
    pub fn take(&self) -> BTreeSet<Stop> {
        std::mem::take(&mut self.recent.lock().unwrap())
    }

    pub fn count_step(&self) {
        self.tally.lock().unwrap().steps += 1;
    }

    /// The counted steps, and all stops.
    pub fn tally(&self) -> Tally {
        *self.tally.lock().unwrap()
    }
}

#[async_trait::async_trait]
impl Observer for StopLog {
    fn configured(&self, _: &Arc<Client>) {}

    async fn before(&self, _: &HttpRequest) -> Result<(), String> {
        Ok(())
    }

    fn after(&self, _: &HttpRequest, _: Result<&HttpResponse, &str>) {}

    fn stopped(&self, _: &str, stop: Stop) {
        self.recent.lock().unwrap().insert(stop);
        self.tally.lock().unwrap().stopped += 1;
        super::spellings::note_stop(stop);
    }
}

/// A *step* is a plan and its apply.
#[derive(Clone, Copy, Debug, Default)]
pub struct Tally {
    pub steps: u64,
    pub stopped: u64,
}

impl std::iter::Sum for Tally {
    fn sum<I: Iterator<Item = Self>>(tallies: I) -> Self {
        tallies.fold(Self::default(), |total, tally| Self {
            steps: total.steps + tally.steps,
            stopped: total.stopped + tally.stopped,
        })
    }
}

impl Tally {
    pub fn count(&mut self, has_stopped: bool) {
        self.steps += 1;
        self.stopped += u64::from(has_stopped);
    }

    /// Fails if more steps have stopped than [`LIMITS`] allows for `sweep`.
    pub fn require_within_limit(self, sweep: &str) {
        let Self { steps, stopped } = self;
        let (_, limit) = LIMITS.iter().find(|(name, _)| *name == sweep).expect(sweep);
        let share = (stopped * 1000).div_ceil(steps.max(1));
        let summary = format!(
            "{sweep}: {stopped} of {steps} steps stop, which is {share} in 1,000; the limit is {limit}"
        );
        println!("{summary}");
        // The limits hold for the default sample, and these variables select other kinds of draw.
        if is_set("KEYS") || is_set("EPISODE") {
            return;
        }
        let mut allowed = steps * limit / 1000;
        if is_set("SEED") || is_set("DRAWS") || is_set("SEQUENCES") {
            // Both samples vary by chance.
            allowed += allowed / 2 + 3 * allowed.isqrt() + steps / 100 + 3;
        }
        assert!(stopped <= allowed, "{summary}");
    }
}

fn is_set(variable: &str) -> bool {
    std::env::var_os(variable).is_some()
}
