//! Sends all requests of the live test, the provider's and its own raw ones: limits, checks, journals and records each.
//! A write goes through only if it creates a test object or targets one.
//!
//! | Question | Module |
//! | --- | --- |
//! | How do the provider's requests get here, and what is kept of each? | `observer`, `exchange` |
//! | May this write be sent? | `guard`, which asks `permitted`, and then `creation` or `ownership` |
//! | Could a create overwrite an existing object? | `vacancy`, `collision`, `possible_key`; `upserts` for an update, and for what the run's own objects have shown |
//! | Which object does a request address? | `keys`, `form`, `elements` |
//! | Is that object this run's? | `object`, by its *marker* (a unique text in its values), the `existing_objects` before it, and its `history` |
//! | What has a write made? | `create_response`, `failed_create`, `copies` |
//! | How is a raw request built? | `route`, `scope`, `switches`; `reroute` once better operations are known |
//! | Which objects does the run have? | `inventory` |
//! | How is an object read or listed? | `locate`, `listing`; `filters` in a long list |
//! | How is everything undone, also after a crash? | `cleanup`, `restore`, `journal` |
//! | Which reads and waits can be saved? | `reuse`, `repeats`, `lag` |
//! | Is the server unreachable, or are the credentials rejected? | `access` |
//! | What must never be printed? | `secrets` |

mod access;
mod cleanup;
mod collision;
mod copies;
mod create_response;
mod creation;
mod elements;
mod exchange;
mod existing_objects;
mod failed_create;
mod filters;
mod form;
mod guard;
mod history;
mod inventory;
mod journal;
mod keys;
mod lag;
mod listing;
mod locate;
mod object;
mod observer;
mod ownership;
mod permitted;
mod possible_key;
mod repeats;
mod reroute;
mod restore;
mod reuse;
mod route;
mod scope;
mod secrets;
mod switches;
mod upserts;
mod vacancy;

pub use collision::{Collision, Doubt};
pub use exchange::{Exchange, decoded};
pub use form::query_of;
pub use history::deletion_mark;
pub use journal::{Journal, Store};
pub use locate::Lookup;
pub use object::{Object, Stage};
pub use possible_key::PossibleKey;
pub use route::{Parameters, Route, split_link};
pub use scope::{Scope, Takes};
pub use secrets::MASK;
pub use upserts::Twins;

use gen_model::model::{Provider, Resource};
use secrets::Secrets;
use serde_json::Value as Json;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use tfsdk_rest::Client;
use tfsdk_rest::observe::{Adaptation, HttpRequest, HttpResponse, Observer};
use tokio::sync::RwLock;

/// The server as one worker sees it. A worker runs one test at a time, concurrently with other workers.
pub struct Server {
    /// Unique to the run, and part of every marker.
    pub token: String,
    run: Arc<Run>,
    worker: Mutex<Worker>,
}

struct Run {
    url: String,
    most_requests: u32,
    store: Store,
    permitted: std::sync::OnceLock<crate::plan::Permitted>,
    state: Mutex<State>,
    /// Exclusive for a create, and shared by other writes: an error from a busy server would leave a create in doubt.
    write_lock: Arc<RwLock<()>>,
}

/// What all workers share.
#[derive(Default)]
struct State {
    objects: Vec<Object>,
    /// By type name: the resource whose operations have worked best.
    working: BTreeMap<String, Resource>,
    /// The types of which a deleted object has outlasted the timeout.
    lingering: BTreeSet<String>,
    /// The objects whose delete was sent, whatever the response. A search may reset their history.
    sent_deletes: BTreeSet<usize>,
    /// The journal's latest text for each object.
    texts: BTreeMap<usize, String>,
    /// The objects that are kept for later tests, and so do not change.
    frozen: BTreeSet<usize>,
    secrets: Secrets,
    /// By type name: the latest resource whose secrets are known.
    prepared: BTreeMap<String, Resource>,
    workers: usize,
    requests: u32,
    denials: Vec<String>,
    /// The types whose list has found one of the run's objects by its name.
    working_filters: BTreeSet<String>,
    /// By type name.
    key_evidence: BTreeMap<String, upserts::KeyEvidence>,
    has_response: bool,
    has_written: bool,
    /// Whether a wait of the provider has ever changed what it read.
    has_lagged: bool,
    steadiness: repeats::Steadiness,
    /// Why nothing but cleanup is sent any more.
    stopped: Option<String>,
}

#[derive(Default)]
struct Worker {
    number: usize,
    client: Option<Arc<Client>>,
    /// The create that may be sent next.
    intent: Option<Intent>,
    /// The object whose create request is in flight.
    creating: Option<usize>,
    /// The object whose update or delete is in flight.
    target: Option<ownership::Target>,
    /// The object that the latest write was for.
    written: Option<usize>,
    /// The object and id that the latest exchange has proven.
    proof: Option<(usize, Parameters)>,
    /// Operations that read although their method is not `GET`.
    searches: Vec<Route>,
    traffic: Vec<Exchange>,
    /// The adaptations of the provider's latest command that writes.
    adaptations: Vec<(String, Adaptation)>,
    /// Why the latest write was not sent, if that is in its values.
    collision: Option<Collision>,
    /// A list, and the filtered page that the provider gets in its place.
    narrowed_list: Option<(Route, HttpResponse)>,
    /// The latest exchange, which outlasts `traffic`.
    latest: Option<Exchange>,
    /// Whether `latest` may serve as the response to the next raw read.
    may_reuse: bool,
    repeats: repeats::Repeats,
    wait: Option<lag::Wait>,
    has_waited_without_change: bool,
    is_cleaning: bool,
    /// The guard of `Run::write_lock`, while a write is in flight.
    write_lock: Option<Box<dyn Send>>,
    requests: u32,
}

/// Permission for one create.
#[derive(Clone, Debug)]
pub struct Intent {
    pub object: Object,
    /// The object's name, unless it has the marker.
    pub plain_name: Option<Json>,
    pub has_unique_name: bool,
    /// Whether the user named this singleton, so that it may be changed although it exists.
    pub may_exist: bool,
}

impl std::fmt::Debug for Server {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("Server").finish_non_exhaustive()
    }
}

impl Server {
    pub fn new(journal: Journal, most_requests: u32, store: Store) -> Arc<Self> {
        let run = Run {
            url: journal.url,
            most_requests,
            store,
            permitted: Default::default(),
            write_lock: Arc::default(),
            state: Mutex::new(State {
                objects: journal.objects,
                ..State::default()
            }),
        };
        Arc::new(Self {
            token: journal.token,
            run: Arc::new(run),
            worker: Mutex::default(),
        })
    }

    /// Another worker of the same run. It uses this worker's client until it has a provider of its own.
    pub fn new_worker(&self) -> Arc<Self> {
        let mut state = self.state();
        state.workers += 1;
        let own = self.worker();
        Arc::new(Self {
            token: self.token.clone(),
            run: self.run.clone(),
            worker: Mutex::new(Worker {
                number: state.workers,
                client: own.client.clone(),
                searches: own.searches.clone(),
                ..Worker::default()
            }),
        })
    }

    /// The observer through which this worker checks and records a provider's requests.
    pub fn observer(self: &Arc<Self>) -> Arc<dyn Observer> {
        Arc::new(observer::WorkerObserver(Arc::downgrade(self)))
    }

    fn worker(&self) -> MutexGuard<'_, Worker> {
        self.worker.lock().unwrap_or_else(PoisonError::into_inner)
    }

    fn state(&self) -> MutexGuard<'_, State> {
        self.run
            .state
            .lock()
            .unwrap_or_else(PoisonError::into_inner)
    }

    /// Learns the secrets and the read operations of the provider under test.
    pub fn prepare(&self, model: &Provider) {
        let mut state = self.state();
        for (type_name, resource) in &model.resources {
            if state.prepared.get(type_name) != Some(resource) {
                state.secrets.add_resource(resource);
                state.prepared.insert(type_name.clone(), resource.clone());
            }
        }
        let reads = |resource: &'_ Resource| {
            let operations = &resource.operations;
            let all = operations
                .read
                .iter()
                .chain(&operations.list)
                .chain(&resource.find);
            let own = all.filter(|one| {
                (one.method, &one.path) != (operations.create.method, &operations.create.path)
            });
            own.map(|one| Route::of(one, &[])).collect::<Vec<_>>()
        };
        let polls = |resource: &Resource| {
            let waiting = &resource.waiting;
            !waiting.waits.is_empty() || waiting.consistency != Default::default()
        };
        self.worker().repeats.polls = model.resources.values().any(polls);
        self.worker().searches = model.resources.values().flat_map(reads).collect();
    }

    /// Lets the requests of `route` pass as reads, until the next provider is prepared.
    pub fn allow_read(&self, route: Route) {
        self.worker().searches.push(route);
    }

    pub fn expect_create(&self, intent: Option<Intent>) {
        let mut worker = self.worker();
        if intent.is_some() {
            worker.collision = None;
        }
        worker.intent = intent;
    }

    /// The worker's exchanges since the last call.
    pub fn take_traffic(&self) -> Vec<Exchange> {
        let mut worker = self.worker();
        // A request that timed out has no response to release the lock.
        worker.write_lock = None;
        std::mem::take(&mut worker.traffic)
    }

    pub fn traffic(&self) -> Vec<Exchange> {
        self.worker().traffic.clone()
    }

    /// The read that the worker has just sent several times in a row.
    pub fn polled(&self) -> Option<String> {
        let worker = self.worker();
        let [first, second, last] = worker.traffic.last_chunk()?.each_ref().map(Exchange::line);
        (first == last && second == last).then_some(last)
    }

    pub fn requests(&self) -> u32 {
        self.state().requests
    }

    pub fn own_requests(&self) -> u32 {
        self.worker().requests
    }

    pub fn stop(&self, reason: &str) {
        self.state()
            .stopped
            .get_or_insert_with(|| reason.to_owned());
    }

    pub fn stopped(&self) -> Option<String> {
        self.state().stopped.clone()
    }

    pub fn learn_secrets(&self, configuration: &Json) {
        self.state()
            .secrets
            .learn_configuration(configuration, &self.token);
    }

    /// Lets the report show these ids, although they may look like tokens.
    pub fn learn_ids(&self, ids: impl IntoIterator<Item = String>) {
        self.state().secrets.ids.extend(ids);
    }

    pub fn is_hidden(&self, name: &str, value: &Json) -> bool {
        self.state().secrets.is_hidden(name, value)
    }

    pub fn mask(&self, text: &str) -> String {
        self.state().secrets.mask(text)
    }

    /// The value with a pseudonym for each secret.
    pub fn pseudonymise(&self, mut value: Json) -> Json {
        (self.state().secrets).pseudonymise(&mut value, false, &self.token, &mut Vec::new());
        value
    }

    /// A body as text for the report.
    pub fn show(&self, body: &Json) -> String {
        let redacted = self.state().secrets.redact(body, &self.token);
        self.mask(&redacted.to_string())
    }

    /// `GET /pets?name=rex`, without secrets.
    pub fn show_request(&self, exchange: &Exchange) -> String {
        let pair = |(name, value): &(String, String)| {
            let name = decoded(name);
            let plain = serde_json::json!({&name: decoded(value)});
            let shown = self.state().secrets.redact(&plain, &self.token);
            format!("{name}={}", shown[&name].as_str().unwrap_or(MASK))
        };
        let query = Vec::from_iter(exchange.request.query.iter().map(pair)).join("&");
        let separator = if query.is_empty() { "" } else { "?" };
        self.mask(&format!("{}{separator}{query}", exchange.line()))
    }

    /// Sends a request of the test's own, which passes the same guard as the provider's.
    pub async fn send(&self, request: &HttpRequest) -> Result<Exchange, String> {
        if self.is_ignored(request) {
            return Err(format!("The mapping ignores {}.", exchange::line(request)));
        }
        self.admit(request).await?;
        let sent = self.send_unguarded(request).await;
        let exchange = sent.inspect_err(|_| self.worker().write_lock = None)?;
        self.conclude(&exchange);
        Ok(exchange)
    }

    /// Counts the request, takes the write lock, and checks that the request is allowed.
    async fn admit(&self, request: &HttpRequest) -> Result<(), String> {
        // A request that timed out has no response to wait for.
        self.worker().creating = None;
        self.worker().may_reuse = false;
        self.worker().target = None;
        self.worker().write_lock = None;
        self.count()?;
        let write_lock = self.lock_for_write(request).await;
        Box::pin(self.authorise(request)).await?;
        self.note_written();
        self.worker().write_lock = write_lock;
        self.worker().latest = None;
        if !self.is_read(request) {
            // A request that times out has no response to do this.
            self.forget_reads();
        }
        Ok(())
    }

    async fn lock_for_write(&self, request: &HttpRequest) -> Option<Box<dyn Send>> {
        let (write_lock, is_create) = (self.run.write_lock.clone(), self.worker().intent.is_some());
        match is_create {
            _ if self.is_read(request) => None,
            true => Some(Box::new(write_lock.write_owned().await)),
            false => Some(Box::new(write_lock.read_owned().await)),
        }
    }

    /// Records the effect of an admitted request on the run's objects.
    fn conclude(&self, exchange: &Exchange) {
        self.worker().write_lock = None;
        self.finish_create(exchange);
        let target = self.worker().target.take();
        if let Some(target) = target {
            self.note_write(&target, exchange);
        }
        self.recognise(exchange);
    }

    /// Sends a read.
    async fn fetch(&self, request: &HttpRequest) -> Option<Exchange> {
        if !self.is_read(request) || self.is_ignored(request) {
            return None;
        }
        if let Some(read) = self.reused(request) {
            return Some(read);
        }
        self.count().ok()?;
        self.send_unguarded(request).await.ok()
    }

    async fn send_unguarded(&self, request: &HttpRequest) -> Result<Exchange, String> {
        let client = self
            .worker()
            .client
            .clone()
            .ok_or("The provider is not configured.")?;
        let response = client.send_raw(request).await;
        self.note_for_repeats(request, response.as_ref().ok());
        let exchange = Exchange::new(request, response.as_ref().map_err(String::as_str), true);
        self.record(exchange.clone());
        Ok(exchange)
    }

    /// Counts a request, and refuses it if the run has stopped or reached its limit.
    fn count(&self) -> Result<(), String> {
        let is_cleaning = self.worker().is_cleaning;
        let mut state = self.state();
        if state.requests >= self.run.most_requests && !is_cleaning {
            let reason = format!(
                "the limit of {} requests was reached; raise `--max-requests`",
                self.run.most_requests
            );
            state.stopped.get_or_insert(reason);
        }
        if let Some(reason) = state.stopped.as_ref().filter(|_| !is_cleaning) {
            return Err(format!("The live test has stopped: {reason}."));
        }
        state.requests += 1;
        Ok(())
    }

    fn record(&self, exchange: Exchange) {
        self.follow_wait(&exchange);
        let newest = self.newest();
        let mut state = self.state();
        state.secrets.learn(&exchange.sent, &self.token);
        // The text of an error is no secret, and neither are the ids of a whole list.
        match exchange.is_success() && !exchange.body.is_array() {
            true => state.secrets.learn(&exchange.body, &self.token),
            false => state.secrets.learn_pairs(&exchange.body, &self.token),
        }
        if let Some(reason) = state.access_failure(&exchange) {
            state.stopped.get_or_insert(reason);
        }
        let creator = newest.map(|index| &mut state.objects[index]);
        if let Some(object) =
            creator.filter(|one| exchange.is_success() && one.is_polled_by(&exchange))
        {
            object.task = exchange.body.clone();
        }
        let mut worker = self.worker();
        worker.requests += 1;
        worker.proof = None;
        worker.may_reuse = false;
        worker.latest = Some(exchange.clone());
        worker.traffic.push(exchange);
    }
}
