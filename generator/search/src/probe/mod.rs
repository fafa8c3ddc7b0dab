//! Runs a search: creates a test object, tries the candidate reads, updates and deletes on it, and logs each request.
//! It decides only what to try next; `conclude` interprets the log.

mod create;
mod read;
mod write;

use crate::call::Call;
use crate::document::Family;
use crate::log::{Log, Observation, Purpose, Record, Response};
use crate::observe::TestObject;
use crate::tree::Steps;
use serde_json::Value as Json;
use std::time::Duration;

/// Values for a create request that the caller believes to be valid.
#[derive(Clone, Debug)]
pub struct Sample {
    /// A lower-case string unique to the test object, by which responses are recognised.
    pub marker: String,
    /// Its `path` and `query` parameters, and its `body`.
    pub request: Json,
}

/// The result of a create.
#[derive(Clone, Debug)]
pub struct Creation {
    pub response: Response,
    /// Whether the create certainly left no object behind.
    pub is_rejected: bool,
}

/// Evidence that a write's key is the test object's: a read that returned its marker together with that key.
#[derive(Clone, Debug)]
pub struct Proof {
    pub call: Call,
    /// The path of the object, or of its list, in the response.
    pub envelope: Steps,
    /// Whether only the create's response has shown the key.
    pub lacks_key: bool,
}

/// The server that a search runs against. The implementer guards against writes to other objects. Each request concerns
/// the object of the latest sample.
pub trait Server {
    /// Values for one more object.
    fn sample(&mut self) -> impl Future<Output = Option<Sample>>;
    /// Corrected values for the same object, after the create was `rejected`.
    fn revise(&mut self, rejected: &Response) -> impl Future<Output = Option<Sample>>;
    /// Whether a made-up value in the property of this name can affect only the test object.
    fn may_set(&self, name: &str) -> bool;
    fn create(&mut self, call: &Call) -> impl Future<Output = Creation>;
    fn read(&mut self, call: &Call) -> impl Future<Output = Response>;
    /// Sends an update, unless its key may be that of another object.
    fn update(&mut self, call: &Call, proof: &Proof) -> impl Future<Output = Response>;
    /// Sends a delete, unless its key may be that of another object.
    fn delete(&mut self, call: &Call, proof: &Proof) -> impl Future<Output = Response>;
    /// Notifies the server's guard that reads have confirmed the deletion.
    fn forget(&mut self) -> impl Future<Output = ()>;
    /// Sleeps for `time`, and returns whether the search may continue.
    fn wait(&mut self, time: Duration) -> impl Future<Output = bool>;
}

/// Creates, reads and deletes one object. If that works, it does the same with a second, which it also updates.
pub async fn probe(family: &Family, server: &mut impl Server) -> Log {
    let mut log = Log::default();
    for is_second in [false, true] {
        let Some(sample) = server.sample().await else {
            break;
        };
        let record = Record {
            marker: sample.marker.clone(),
            observations: Vec::new(),
        };
        let mut prober = Prober {
            family,
            server,
            record,
        };
        let is_gone = prober.lifecycle(sample, is_second).await.is_some();
        log.records.push(prober.record);
        if !is_gone {
            break;
        }
    }
    log
}

struct Prober<'a, S> {
    family: &'a Family,
    server: &'a mut S,
    record: Record,
}

impl<S: Server> Prober<'_, S> {
    /// Creates, finds, optionally updates, and deletes one object, logging each request. `None` if a step fails.
    async fn lifecycle(&mut self, sample: Sample, updates: bool) -> Option<()> {
        self.create(sample).await?;
        self.find().await?;
        if updates {
            self.update().await;
        }
        self.delete().await?;
        self.server.forget().await;
        self.read_invalid().await;
        Some(())
    }

    fn subject(&self) -> Option<TestObject<'_>> {
        TestObject::of(self.family, &self.record)
    }

    fn record_call(&mut self, purpose: Purpose, call: Call, response: Response) {
        let observation = Observation {
            purpose,
            call,
            response,
        };
        self.record.observations.push(observation);
    }

    async fn read(&mut self, purpose: Purpose, call: Call) {
        let response = self.server.read(&call).await;
        self.record_call(purpose, call, response);
    }
}

/// Pauses that double, and together last about `limit`.
fn pauses(limit: Duration) -> impl Iterator<Item = Duration> {
    [32, 16, 8, 4, 2].into_iter().map(move |part| limit / part)
}
