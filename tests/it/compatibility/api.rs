//! Serves the objects in a fixture's `api.json`, and refuses writes unless a test allows them.

use super::{frozen, read_json};
use axum::Router;
use axum::http::{HeaderMap, Method, StatusCode, Uri};
use serde_json::{Value as Json, json};
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Mutex};
use std::time::Duration;
use tokio::net::TcpListener;

pub struct Api {
    pub url: String,
    objects: Arc<Mutex<Json>>,
    is_writable: Arc<AtomicBool>,
    /// Method, URI, `If-Match`, `X-Client` and body of each request.
    requests: Arc<Mutex<Vec<String>>>,
}

impl Api {
    pub async fn start(fixture: &str) -> Self {
        Self::serve(
            fixture,
            TcpListener::bind("127.0.0.1:0").await.expect("a port"),
        )
    }

    /// Listens on a fixed port, as soon as no other test holds it.
    pub async fn start_at(fixture: &str, port: u16) -> Self {
        for _ in 0..1200 {
            match TcpListener::bind(("127.0.0.1", port)).await {
                Ok(listener) => return Self::serve(fixture, listener),
                Err(_) => tokio::time::sleep(Duration::from_millis(100)).await,
            }
        }
        panic!("this test needs port {port}, which is in use");
    }

    fn serve(fixture: &str, listener: TcpListener) -> Self {
        let objects = Arc::new(Mutex::new(by_path(fixture, "api.json")));
        let etags = by_path(fixture, "etags.json");
        let requests = Arc::<Mutex<Vec<_>>>::default();
        let (log, stored) = (Arc::clone(&requests), Arc::clone(&objects));
        let is_writable = Arc::<AtomicBool>::default();
        let allowed = Arc::clone(&is_writable);
        let respond = move |method: Method, uri: Uri, headers: HeaderMap, body: String| async move {
            let mut parts = vec![method.to_string(), uri.to_string()];
            let values = ["if-match", "x-client"].map(|name| headers.get(name));
            let values = values.into_iter().flatten();
            parts.extend(values.map(|value| value.to_str().expect("ASCII").to_owned()));
            parts.extend(serde_json::from_str(&body).map(|body: Json| body.to_string()));
            log.lock().expect("no panic").push(parts.join(" "));

            let mut headers = HeaderMap::new();
            if let Some(etag) = etags[uri.path()].as_str() {
                headers.insert("etag", etag.parse().expect("a header value"));
            }
            let (status, body) = match method == Method::GET || allowed.load(Ordering::Relaxed) {
                true => handle(&mut stored.lock().expect("no panic"), &method, &uri, &body),
                false => (StatusCode::BAD_REQUEST, json!({})),
            };
            (status, headers, axum::Json(body))
        };
        let url = format!("http://{}", listener.local_addr().expect("an address"));
        tokio::spawn(axum::serve(listener, Router::new().fallback(respond)).into_future());
        Self {
            url,
            objects,
            is_writable,
            requests,
        }
    }

    pub fn allow_writes(&self) {
        self.is_writable.store(true, Ordering::Relaxed);
    }

    /// Changes the objects, by path, outside Terraform.
    pub fn edit(&self, change: impl FnOnce(&mut Json)) {
        change(&mut self.objects.lock().expect("no panic"));
    }

    pub fn requests(&self) -> Vec<String> {
        self.requests.lock().expect("no panic").clone()
    }

    #[track_caller]
    pub fn assert_received(&self, request: &str) {
        let all = self.requests();
        assert!(all.iter().any(|one| one == request), "{request} in {all:?}");
    }
}

/// The entries of a fixture's file, and those that the fourth release added beside it.
pub fn by_path(fixture: &str, file: &str) -> Json {
    let files = [
        format!("{fixture}/{file}"),
        format!("{fixture}/fourth/{file}"),
    ];
    let files = files.iter().filter(|file| frozen(file).exists());
    let entries = files.flat_map(|file| read_json(file).as_object().cloned().expect("an object"));
    entries.collect()
}

/// Reads, updates or deletes an object, whose key may include the query.
fn handle(objects: &mut Json, method: &Method, uri: &Uri, body: &str) -> (StatusCode, Json) {
    let objects = objects.as_object_mut().expect("objects by path");
    let keys = [uri.to_string(), uri.path().to_owned()];
    let Some(key) = keys.iter().find(|key| objects.contains_key(*key)) else {
        return (StatusCode::NOT_FOUND, json!({"message": "not found"}));
    };
    if method == Method::DELETE {
        objects.remove(key);
        return (StatusCode::OK, json!({}));
    }
    if let (Ok(Json::Object(changes)), Json::Object(object)) = (body.parse(), &mut objects[key]) {
        object.extend(changes);
    }
    (StatusCode::OK, objects[key].clone())
}
