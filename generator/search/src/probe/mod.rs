//! Sends the requests of a search. It decides only what to try next.

mod create;
mod read;
mod write;

use crate::call::Call;
use crate::document::Family;
use crate::log::{Log, Observation, Purpose, Record, Response};
use crate::observe::Subject;
use crate::tree::Steps;
use serde_json::Value as Json;
use std::time::Duration;

/// The values for a create that the caller knows to be valid, or takes for it.
#[derive(Clone, Debug)]
pub struct Sample {
    /// Unique to the object, in lower case.
    pub marker: String,
    /// Its `path` and `query` parameters, and its `body`.
    pub request: Json,
}

/// The result of a create.
#[derive(Clone, Debug)]
pub struct Creation {
    pub response: Response,
    /// Whether it has certainly left no object.
    pub is_rejected: bool,
}

/// A read that shows the marker together with the key of a write.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct Proof {
    pub call: Call,
    /// The place of the object in its response, or that of its list.
    pub envelope: Steps,
    /// Whether only the create's response has shown the key.
    pub lacks_key: bool,
}

/// The API's server, behind a guard. Each request is about the object of the latest sample.
pub trait Server {
    /// Values for one more object.
    fn sample(&mut self) -> impl Future<Output = Option<Sample>>;
    /// Other values for the same object, according to the error.
    fn revise(&mut self, rejected: &Response) -> impl Future<Output = Option<Sample>>;
    /// Whether a made-up value for the property of this name reaches nothing but the object.
    fn may_set(&self, name: &str) -> bool;
    fn create(&mut self, call: &Call) -> impl Future<Output = Creation>;
    fn read(&mut self, call: &Call) -> impl Future<Output = Response>;
    /// Sends an update, unless its key may be that of another object.
    fn update(&mut self, call: &Call, proof: &Proof) -> impl Future<Output = Response>;
    /// The same for a delete.
    fn delete(&mut self, call: &Call, proof: &Proof) -> impl Future<Output = Response>;
    /// Tells that reads have shown the object to be gone.
    fn forget(&mut self) -> impl Future<Output = ()>;
    /// Returns whether the search may go on.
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

    fn subject(&self) -> Option<Subject<'_>> {
        Subject::of(self.family, &self.record)
    }

    fn note(&mut self, purpose: Purpose, call: Call, response: Response) {
        let observation = Observation {
            purpose,
            call,
            response,
        };
        self.record.observations.push(observation);
    }

    async fn read(&mut self, purpose: Purpose, call: Call) {
        let response = self.server.read(&call).await;
        self.note(purpose, call, response);
    }
}

/// Pauses that double, and together last about `limit`.
fn pauses(limit: Duration) -> impl Iterator<Item = Duration> {
    [32, 16, 8, 4, 2].into_iter().map(move |part| limit / part)
}
