//! An HTTP API for tests: a server on the loopback interface, a request log, a store of objects by
//! path, and a closure that decides each response.

mod request;
mod response;
mod store;
mod transcript;

pub use request::{Log, Part, Request};
pub use response::Response;
pub use store::Store;
pub use transcript::{copy_requests_to, transcript_file};

use serde_json::{Value as Json, json};
use std::collections::VecDeque;
use std::mem::take;
use std::net::TcpListener;
use std::sync::{Arc, Mutex, MutexGuard};
use tokio::runtime::{Builder, Handle};
use transcript::Transcript;

type Respond<S> = Box<dyn FnMut(&mut S, &Request, &Log) -> Response + Send>;

/// A server on its own thread. It stops with the Tokio runtime that started it, if there is one.
pub struct FakeApi<S = Store> {
    /// `http://127.0.0.1:12345`
    pub url: String,
    shared: Arc<Shared<S>>,
}

struct Shared<S> {
    state: Mutex<S>,
    log: Mutex<Log>,
    queue: Mutex<VecDeque<Response>>,
    respond: Mutex<Respond<S>>,
    transcript: Option<Transcript>,
    copies: Option<transcript::Copies>,
}

impl<S: Send + 'static> FakeApi<S> {
    pub fn start(
        state: S,
        mut respond: impl FnMut(&mut S, &Request) -> Response + Send + 'static,
    ) -> Self {
        Self::start_on(free_port(), state, move |state, request, _| {
            respond(state, request)
        })
    }

    /// `respond` maps a request line and JSON body to a status and JSON body. The `ETag` is constant.
    pub fn scripted_with(
        state: S,
        mut respond: impl FnMut(&mut S, &str, &Json) -> (u16, Json) + Send + 'static,
    ) -> Self {
        Self::start(state, move |state, request| {
            Response::from(respond(state, &request.line, &request.json())).header("etag", "\"1\"")
        })
    }

    pub fn start_on(
        listener: TcpListener,
        state: S,
        respond: impl FnMut(&mut S, &Request, &Log) -> Response + Send + 'static,
    ) -> Self {
        Self::start_boxed(listener, state, Box::new(respond))
    }

    fn start_boxed(listener: TcpListener, state: S, respond: Respond<S>) -> Self {
        let url = format!("http://{}", listener.local_addr().unwrap());
        let api = Self {
            shared: Arc::new(Shared {
                state: Mutex::new(state),
                log: Mutex::default(),
                queue: Mutex::default(),
                respond: Mutex::new(respond),
                transcript: Transcript::of_this_test(&url),
                copies: transcript::copies(),
            }),
            url,
        };
        serve(listener, api.router());
        api
    }

    /// The same API, to serve on another listener.
    pub fn router(&self) -> axum::Router {
        let shared = self.shared.clone();
        axum::Router::new().fallback(async move |request: axum::extract::Request| {
            let in_flight = Arc::new(());
            let response = shared.handle(Request::read(request, &in_flight).await);
            response.send().await
        })
    }

    pub fn state(&self) -> MutexGuard<'_, S> {
        self.shared.state.lock().unwrap()
    }

    pub fn log(&self) -> MutexGuard<'_, Log> {
        self.shared.log.lock().unwrap()
    }

    /// Responses to the next requests, which then do not reach the closure.
    pub fn queue(&self) -> MutexGuard<'_, VecDeque<Response>> {
        self.shared.queue.lock().unwrap()
    }

    /// Queues an error response.
    pub fn fail(&self, status: u16) {
        let body = json!({"message": "a failure on request"});
        self.queue().push_back(Response::new(status, body));
    }

    pub fn requests(&self) -> Vec<Request> {
        self.log().0.clone()
    }

    pub fn lines(&self) -> Vec<String> {
        self.log().0.iter().map(|one| one.line.clone()).collect()
    }

    pub fn count(&self, line: &str) -> usize {
        self.log().count(line)
    }

    /// Empties the log, as all `take` methods do.
    pub fn take_requests(&self) -> Vec<Request> {
        take(&mut self.log().0)
    }

    /// Request lines and JSON bodies.
    pub fn take(&self) -> Vec<(String, Json)> {
        let requests = self.take_requests().into_iter();
        requests.map(|one| (one.line.clone(), one.json())).collect()
    }

    pub fn take_lines(&self) -> Vec<String> {
        Vec::from_iter(self.take_requests().into_iter().map(|one| one.line))
    }

    /// [`Request::summary`] of each request but `GET`.
    pub fn take_writes(&self) -> Vec<String> {
        let requests = self.take_requests();
        let writes = requests.iter().filter(|one| one.method() != "GET");
        writes.map(Request::summary).collect()
    }
}

impl FakeApi {
    /// Responds with [`Store::respond`].
    pub fn rest() -> Self {
        Self::start(Store::default(), Store::respond)
    }

    /// `edit` changes each response of `store`.
    pub fn editing(store: Store, edit: fn(&Request, &mut Response)) -> Self {
        Self::start(store, move |store, request| {
            let mut response = store.respond(request);
            edit(request, &mut response);
            response
        })
    }

    /// [`FakeApi::scripted_with`], without state.
    pub fn scripted(mut respond: impl FnMut(&str, &Json) -> (u16, Json) + Send + 'static) -> Self {
        Self::scripted_with(Store::default(), move |_, line, body| respond(line, body))
    }

    /// `respond` gets a request and the earlier ones.
    pub fn with_log(respond: impl Fn(&Request, &Log) -> Response + Send + 'static) -> Self {
        Self::start_on(free_port(), Store::default(), move |_, request, log| {
            respond(request, log)
        })
    }

    pub fn object(&self, path: &str) -> Option<Json> {
        self.state().get(path).cloned()
    }

    /// The object with the first path.
    pub fn first(&self) -> Json {
        self.state().values().next().expect("an object").clone()
    }

    /// Stores or removes an object without a request.
    pub fn put(&self, path: &str, object: Option<Json>) {
        match object {
            Some(object) => self.state().insert(path.to_owned(), object),
            None => self.state().remove(path),
        };
    }

    /// Changes the first object whose path ends with `suffix`, without a request.
    pub fn edit(&self, suffix: &str, change: impl FnOnce(&mut Json)) {
        let mut store = self.state();
        let found = store.iter_mut().find(|(path, _)| path.ends_with(suffix));
        change(found.expect("an object").1);
    }
}

impl<S> Shared<S> {
    fn handle(&self, mut request: Request) -> Response {
        let (mut state, mut log) = (self.state.lock().unwrap(), self.log.lock().unwrap());
        request.before = log.count(&request.line);
        let queued = self.queue.lock().unwrap().pop_front();
        let response =
            queued.unwrap_or_else(|| self.respond.lock().unwrap()(&mut state, &request, &log));
        if let Some(transcript) = &self.transcript {
            transcript.add(&request, &response);
        }
        if let Some(copies) = &self.copies {
            copies.lock().unwrap().push(request.clone());
        }
        log.0.push(request);
        response
    }
}

/// Not generic, or the thread and its runtime would be compiled again for each test's closure.
fn serve(listener: TcpListener, router: axum::Router) {
    let caller = Handle::try_current().map(|it| it.spawn(std::future::pending::<()>()));
    listener.set_nonblocking(true).unwrap();
    std::thread::spawn(move || {
        let runtime = Builder::new_current_thread().enable_all().build().unwrap();
        runtime.block_on(async {
            let listener = tokio::net::TcpListener::from_std(listener).unwrap();
            let server = tokio::spawn(async { axum::serve(listener, router).await.unwrap() });
            // The caller's task is cancelled when its runtime is dropped.
            let _ = caller.unwrap_or(server).await;
        });
    });
}

fn free_port() -> TcpListener {
    TcpListener::bind("127.0.0.1:0").expect("a free port")
}
