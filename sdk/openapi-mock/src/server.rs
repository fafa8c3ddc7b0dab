//! The HTTP server and the handle that tests control it with.

use crate::faults::{self, Faults};
use crate::foreign::{self, Foreign};
use crate::origin::{Offence, Trace};
use crate::request::{Refusal, Request};
use crate::respond::{self, Reply};
use crate::route::{Verb, split};
use crate::sample::FIRST_SERIAL;
use crate::store::{self, Entry, Store};
use crate::validate::Lack;
use crate::{Document, Error, codec, keyed, login, read, stated, write};
use axum::body::Bytes;
use axum::extract::{DefaultBodyLimit, State};
use axum::http::{StatusCode, request::Parts};
use axum::response::IntoResponse;
use serde_json::{Value, json};
use std::collections::{BTreeMap, VecDeque};
use std::net::{Ipv4Addr, SocketAddr};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use tfsdk_conventions::collections::IntoMap;
use tokio::{net::TcpListener, sync::oneshot};

const LARGEST_BODY: usize = 32 << 20;
const LONGEST_LOG: usize = 100_000;

/// How a mock is started.
#[derive(Clone, Debug, Default)]
pub struct Options {
    /// The port on the loopback interface; 0 picks a free one.
    pub port: u16,
    /// A prefix of all paths, such as `/v1`.
    pub base_path: &'static str,
    /// Determines generated values and which requests fail.
    pub seed: u64,
    /// Records violations of the document without rejecting the request.
    pub lenient: bool,
    pub faults: Faults,
    /// Called after every request.
    pub log: Option<fn(&Exchange)>,
}

impl Options {
    /// The path of a request as the document spells it.
    pub(crate) fn relative<'a>(&self, head: &'a Parts) -> &'a str {
        without_base(head.uri.path(), self.base_path)
    }
}

/// Only whole segments are removed: `/api` is not the base of `/apiaries`.
pub(crate) fn without_base<'a>(path: &'a str, base: &str) -> &'a str {
    path.strip_prefix(base)
        .filter(|rest| rest.is_empty() || rest.starts_with('/'))
        .unwrap_or(path)
}

/// A request that was served. Query, headers and body are left out because they may hold secrets.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Exchange {
    pub method: String,
    pub path: String,
    pub status: u16,
    pub violations: Vec<String>,
}

/// A running server, which stops when this is dropped.
pub struct Mock {
    address: SocketAddr,
    server: Arc<Mutex<Server>>,
    _stop: oneshot::Sender<()>,
}

impl Mock {
    /// Starts serving on the current Tokio runtime.
    pub async fn start(document: Document, options: Options) -> Result<Self, Error> {
        let port = options.port;
        let failed = |source| Error::Listen { port, source };
        let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, port))
            .await
            .map_err(failed)?;
        let address = listener.local_addr().map_err(failed)?;
        let store = Store {
            serial: FIRST_SERIAL - 1 + options.seed % 1000 * 1000,
            ..Store::default()
        };
        let server = Arc::new(Mutex::new(Server {
            document,
            random: options.seed,
            options,
            store,
            log: VecDeque::new(),
            lacks: None,
            trace: None,
            latest: BTreeMap::new(),
        }));
        let router = axum::Router::new()
            .fallback(serve)
            .layer(DefaultBodyLimit::max(LARGEST_BODY))
            .with_state(server.clone());
        let (stop, stopped) = oneshot::channel();
        tokio::spawn(
            axum::serve(listener, router)
                .with_graceful_shutdown(async { stopped.await.unwrap_or(()) })
                .into_future(),
        );
        Ok(Self {
            address,
            server,
            _stop: stop,
        })
    }

    /// The URL that the document's paths are appended to.
    pub fn url(&self) -> String {
        format!(
            "http://{}{}",
            self.address,
            lock(&self.server).options.base_path
        )
    }

    /// What the first invalid request of an operation lacked.
    pub fn lacks(&self) -> Vec<Lack> {
        lock(&self.server).lacks.clone().unwrap_or_default()
    }

    /// From now on, traces invalid values to their origin, in a test of this type.
    #[doc(hidden)]
    pub fn trace(&self, type_name: &str) {
        let mut server = lock(&self.server);
        server.trace = Some(Trace::new(server.document.departures(type_name).to_vec()));
    }

    /// The invalid values of the traced request with this index.
    #[doc(hidden)]
    pub fn offences(&self, request: usize) -> Vec<Offence> {
        let trace = &lock(&self.server).trace;
        let offences = trace
            .as_ref()
            .and_then(|trace| trace.offences.get(&request));
        offences.cloned().unwrap_or_default()
    }

    /// The stored values that the latest traced read could not return.
    #[doc(hidden)]
    pub fn misfits(&self) -> Vec<Offence> {
        let trace = &lock(&self.server).trace;
        Vec::from_iter(trace.iter().flat_map(|trace| trace.misfits.clone()))
    }

    /// The stored objects, without envelopes, by their path.
    pub fn objects(&self) -> BTreeMap<String, Value> {
        let store = &lock(&self.server).store;
        let all = store.objects.iter();
        all.filter(|(path, _)| !store.foreign.is_at(path))
            .map(|(path, entry)| (path.clone(), entry.value.clone()))
            .into_map()
    }

    /// Makes the next create also store somebody else's object of that type. Requests find it, and [`Self::objects`] omits it.
    #[doc(hidden)]
    pub fn add_foreign_object(&self) {
        lock(&self.server).store.foreign = Foreign::Wanted;
    }

    /// The values that someone else could add to the stored objects.
    #[doc(hidden)]
    pub fn additions(&self) -> Vec<crate::Addition> {
        let objects = self.objects();
        let document = &lock(&self.server).document.0;
        let all = objects
            .iter()
            .flat_map(|(path, stored)| crate::additions::of(document, path, stored));
        all.collect()
    }

    /// What a request has done to the foreign object, as a sentence.
    #[doc(hidden)]
    pub fn harm(&self) -> Option<String> {
        match &lock(&self.server).store.foreign {
            Foreign::Harmed(sentence) => Some(sentence.clone()),
            _ => None,
        }
    }

    /// Decides whether the tasks that start from now on fail, and resets [`Self::polled`].
    #[doc(hidden)]
    pub fn fail_tasks(&self, must_fail: bool) {
        let tasks = &mut lock(&self.server).store.progress;
        (tasks.must_fail, tasks.polled) = (must_fail, None);
    }

    /// What clients have seen of the tasks; `None` if they have polled none.
    #[doc(hidden)]
    pub fn polled(&self) -> Option<crate::Polled> {
        lock(&self.server).store.progress.polled.clone()
    }

    /// Stores an object without validation, as if someone else had written it.
    pub fn put(&self, path: &str, value: Value) {
        let store = &mut lock(&self.server).store;
        let key = store.key(path).unwrap_or_else(|| path.to_owned());
        let entry = store
            .objects
            .remove(&key)
            // An object that is put back returns to the collection that listed it.
            .or_else(|| store.stale.remove(&key)?.0)
            .unwrap_or_else(|| store.new_entry(split(path).0));
        store.write(
            &key,
            Entry {
                value,
                pending: None,
                ..entry
            },
            0,
        );
    }

    /// Removes an object and everything below it.
    pub fn remove(&self, path: &str) {
        let store = &mut lock(&self.server).store;
        let key = store.key(path).unwrap_or_else(|| path.to_owned());
        store.remove(&key, 0);
    }

    /// The latest 100,000 requests, oldest first.
    pub fn requests(&self) -> Vec<Exchange> {
        lock(&self.server).log.iter().cloned().collect()
    }

    /// The latest request with this method, as an object with `path`, `query`, `headers` and `body`; null if there is none.
    pub fn last_request(&self, method: &str) -> Value {
        let server = lock(&self.server);
        let Some((head, body)) = server.latest.get(method) else {
            return Value::Null;
        };
        let text = |bytes: &[u8]| Value::from(String::from_utf8_lossy(bytes));
        let query = form_urlencoded::parse(head.uri.query().unwrap_or_default().as_bytes());
        let headers = head.headers.iter();
        let headers = headers.map(|(name, value)| (name.as_str(), text(value.as_bytes())));
        json!({
            "path": server.options.relative(head),
            "query": Value::from_iter(query),
            "headers": Value::from_iter(headers),
            "body": serde_json::from_slice(body).unwrap_or_else(|_| text(body)),
        })
    }
}

struct Server {
    document: Document,
    options: Options,
    store: Store,
    random: u64,
    log: VecDeque<Exchange>,
    lacks: Option<Vec<Lack>>,
    trace: Option<Trace>,
    /// The latest request of each method.
    latest: BTreeMap<String, (Parts, Bytes)>,
}

fn lock(server: &Mutex<Server>) -> MutexGuard<'_, Server> {
    server.lock().unwrap_or_else(PoisonError::into_inner)
}

async fn serve(
    State(server): State<Arc<Mutex<Server>>>,
    head: Parts,
    body: Bytes,
) -> impl IntoResponse {
    let reply = if head.uri.path() == "/_mock/faults" {
        lock(&server).control(&head, &body)
    } else {
        let latency = lock(&server).options.faults.latency;
        if !latency.is_zero() {
            tokio::time::sleep(latency).await;
        }
        let mut server = lock(&server);
        let reply = server.exchange(&head, &body);
        server.latest.insert(head.method.to_string(), (head, body));
        reply
    };
    (
        StatusCode::from_u16(reply.status).unwrap_or_default(),
        reply.headers,
        axum::body::Body::from(reply.body),
    )
}

impl Server {
    fn control(&mut self, head: &Parts, body: &[u8]) -> Reply {
        let faults = &mut self.options.faults;
        match (head.method.as_str(), faults.changed(body)) {
            ("GET", _) => {}
            ("PATCH", Some(changed)) => *faults = changed,
            _ => {
                return Reply::message(
                    400,
                    &format!("expected a PATCH with some of {}", faults.to_json()),
                );
            }
        }
        Reply::new(200, Some(faults.to_json()))
    }

    fn exchange(&mut self, head: &Parts, body: &[u8]) -> Reply {
        let mut violations = Vec::new();
        let mut reply = self.reply(head, body, &mut violations);
        if head.method == "GET" {
            reply = self.store.progress.poll(self.options.relative(head), reply);
        }
        let exchange = Exchange {
            method: head.method.to_string(),
            path: self.options.relative(head).to_owned(),
            status: reply.status,
            violations,
        };
        foreign::check(&mut self.store, &exchange);
        if let Some(log) = self.options.log {
            log(&exchange);
        }
        if self.log.len() == LONGEST_LOG {
            self.log.pop_front();
        }
        self.log.push_back(exchange);
        reply
    }

    fn reply(&mut self, head: &Parts, body: &[u8], violations: &mut Vec<String>) -> Reply {
        if faults::random(&mut self.random) < self.options.faults.error_rate {
            return Reply::message(503, "injected fault").with("retry-after", "0");
        }
        let has_grant = || {
            codec::pairs(&String::from_utf8_lossy(body))
                .iter()
                .any(|(name, _)| name == "grant_type")
        };
        if self.document.0.is_token_path(self.options.relative(head)) && has_grant() {
            return Reply::new(
                200,
                Some(
                    json!({"access_token": login::TOKEN, "token_type": "Bearer", "expires_in": 3600}),
                ),
            );
        }
        let path = self.options.relative(head);
        let mut tasks = self.store.tasks.iter();
        let task = tasks.find(|(own, _)| head.method == "GET" && store::same(own, path));
        let task = task.map(|(_, finished)| Reply::new(200, Some(finished.clone())));
        let (request, refusals) = match Request::new(&self.document.0, head, body, &self.options) {
            Ok(accepted) => accepted,
            Err(_) if let Some(reply) = task => return reply,
            Err(_)
                if let Some(reply) =
                    login::undocumented(&self.document.0, head.method.as_str(), path) =>
            {
                return reply;
            }
            Err(status) => {
                violations.push("the document has no such operation".to_owned());
                return Reply::message(status, &violations[0]);
            }
        };
        violations.extend(refusals.iter().flat_map(Refusal::sentences));
        if !refusals.is_empty() {
            let all = refusals.iter().flat_map(|refusal| &refusal.violations);
            self.lacks
                .get_or_insert(all.filter_map(|one| one.lack).collect());
            if let Some(trace) = &mut self.trace {
                trace.note_refusals(self.log.len(), &request, &refusals);
            }
        }
        if !violations.is_empty() && !self.options.lenient {
            let status = if request.route.operation["responses"]["422"].is_object() {
                422
            } else {
                400
            };
            return respond::error(&request, status, &violations.join("; "));
        }
        let is_polled = |task: &str| self.log.iter().any(|one| store::same(&one.path, task));
        violations.extend(crate::task::mistaken_id(&request, &self.store, is_polled));
        let reply = task
            .or_else(|| stated::reply(&request, self.document.followed(), &mut self.store))
            .or_else(|| keyed::reply(&request, &mut self.store))
            .unwrap_or_else(|| {
                let reply = match request.route.verb {
                    Verb::Get => read::read(&request, &mut self.store),
                    _ => write::write(&request, &mut self.store),
                };
                login::add_token(&request, reply)
            });
        if let Some(trace) = &mut self.trace {
            trace.note_exchange(&request, &reply, &self.store);
        }
        reply
    }
}
