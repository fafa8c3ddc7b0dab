//! Serves the objects in a fixture's `api.json`, and refuses writes unless a test allows them.

use super::{frozen, read_json};
use fake_api::{FakeApi, Request, Response};
use serde_json::{Value as Json, json};
use std::net::TcpListener;
use std::time::Duration;

pub struct Api {
    pub url: String,
    /// The objects by path, and whether writes are allowed.
    server: FakeApi<(Json, bool)>,
}

impl Api {
    pub async fn start(fixture: &str) -> Self {
        Self::start_at(fixture, 0).await
    }

    /// Listens on a fixed port, as soon as no other test holds it.
    pub async fn start_at(fixture: &str, port: u16) -> Self {
        for _ in 0..1200 {
            match TcpListener::bind(("127.0.0.1", port)) {
                Ok(listener) => return Self::serve(fixture, listener),
                Err(_) => tokio::time::sleep(Duration::from_millis(100)).await,
            }
        }
        panic!("this test needs port {port}, which is in use");
    }

    fn serve(fixture: &str, listener: TcpListener) -> Self {
        let (objects, etags) = (by_path(fixture, "api.json"), by_path(fixture, "etags.json"));
        let server = FakeApi::start_on(listener, (objects, false), move |state, request, _| {
            let response = match request.method() == "GET" || state.1 {
                true => respond(&mut state.0, request),
                false => Response::new(400, json!({})),
            };
            match etags[request.path()].as_str() {
                Some(etag) => response.header("etag", etag),
                None => response,
            }
        });
        let url = server.url.clone();
        Self { url, server }
    }

    pub fn allow_writes(&self) {
        self.server.state().1 = true;
    }

    /// Changes the objects, by path, outside Terraform.
    pub fn edit(&self, change: impl FnOnce(&mut Json)) {
        change(&mut self.server.state().0);
    }

    /// Method, URI, `If-Match`, `X-Client` and body of each request.
    pub fn requests(&self) -> Vec<String> {
        let describe = |one: &Request| {
            let body = one
                .body
                .parse()
                .map_or(String::new(), |body: Json| body.to_string());
            let mut parts = vec![
                one.line.as_str(),
                one.header("if-match"),
                one.header("x-client"),
                &body,
            ];
            parts.retain(|part| !part.is_empty());
            parts.join(" ")
        };
        self.server.requests().iter().map(describe).collect()
    }

    #[track_caller]
    pub fn assert_received(&self, request: &str) {
        let all = self.requests();
        assert!(all.iter().any(|one| one == request), "{request} in {all:?}");
    }
}

/// The entries of a fixture's file, and those that later releases added beside it.
pub fn by_path(fixture: &str, file: &str) -> Json {
    let files = [
        "", "fourth/", "fifth/", "sixth/", "seventh/", "eighth/", "ninth/", "tenth/",
    ]
    .map(|release| format!("{fixture}/{release}{file}"));
    let files = files.iter().filter(|file| frozen(file).exists());
    let entries = files.flat_map(|file| read_json(file).as_object().cloned().expect("an object"));
    entries.collect()
}

/// Reads, updates or deletes an object, whose key may include the query.
fn respond(objects: &mut Json, request: &Request) -> Response {
    let objects = objects.as_object_mut().expect("objects by path");
    let (method, uri) = request.line.split_once(' ').expect("a request line");
    let Some(key) = [uri, request.path()]
        .into_iter()
        .find(|key| objects.contains_key(*key))
    else {
        return Response::new(404, json!({"message": "not found"}));
    };
    if method == "DELETE" {
        objects.remove(key);
        return Response::new(200, json!({}));
    }
    if let (Json::Object(changes), Json::Object(object)) = (request.json(), &mut objects[key]) {
        object.extend(changes);
    }
    Response::new(200, objects[key].clone())
}
