//! Request signing, digest authentication, OpenID Connect, `private_key_jwt` and Unix sockets.

mod carriers;
mod digest;
mod hook;
mod oauth;
mod recipes;
mod schemes;
#[cfg(unix)]
mod socket;

use crate::api_quirks::widgets::{self, model};
use axum::body::to_bytes;
use axum::extract::Request;
use axum::http::HeaderMap;
use axum::response::Response;
use generator::declared;
use serde_json::{Value as Json, json};
use std::sync::{Arc, Mutex};
use tfsdk_rest::RestProvider;
use tfsdk_rest::hooks::BeforeRequest;
use tfsdk_testing::{Action, Core, Failure};

const WIDGET: &str = "acme_widget.w";
const STORED: &str = r#"{"id": "1", "name": "a", "status": "ready"}"#;

/// Widgets behind the security scheme `main`.
fn document(scheme: Json) -> Json {
    let response = json!({"id": "string", "name": "string"});
    let mut document = widgets::document(&json!({"name!": "string"}), &response);
    document["components"] = json!({"securitySchemes": {"main": scheme}});
    document["security"] = json!([{"main": []}]);
    document
}

async fn core(document: &Json, mapping: &str, hook: Option<BeforeRequest>) -> Core {
    let model = model(document, mapping).0;
    let extensions = declared::extensions(&model);
    let extensions = hook.map_or(extensions, |hook| extensions.before_request(hook));
    let provider = RestProvider::new(declared::provider(&model)).extended(&extensions);
    Core::direct(tfsdk::serve::service(provider)).await.unwrap()
}

/// Configures the provider and creates a widget.
async fn create(core: &mut Core, block: Json) -> Result<(), Failure> {
    core.configure(block).await?;
    core.apply(WIDGET, json!({"name": "a"})).await.map(drop)
}

/// Updates the widget, refreshes it and destroys it.
async fn finish(core: &mut Core) {
    let config = json!({"name": "b & ü"});
    let plan = core.apply(WIDGET, config.clone()).await.unwrap();
    plan.expect(Action::Update);
    core.refresh(WIDGET).await.unwrap();
    core.plan(WIDGET, config).await.unwrap().expect_empty();
    core.destroy(WIDGET).await.unwrap();
}

#[track_caller]
fn assert_fails(result: Result<(), Failure>, parts: &[&str]) -> String {
    let text = result.expect_err("an error").to_string();
    for part in parts {
        assert!(text.contains(part), "no `{part}` in:\n{text}");
    }
    text
}

#[derive(Clone, Debug)]
struct Received {
    /// `POST /widgets?again`
    line: String,
    headers: HeaderMap,
    body: String,
}

impl Received {
    fn header(&self, name: &str) -> &str {
        let value = self.headers.get(name);
        value.map_or("", |value| value.to_str().unwrap())
    }
}

/// Responds to a request, knowing how many came before it.
type Script = fn(&Received, usize) -> Response;

/// A server that records its requests.
#[derive(Clone, Default)]
struct Recorder(Arc<Mutex<Vec<Received>>>);

impl Recorder {
    fn router(&self, script: Script) -> axum::Router {
        let recorder = self.clone();
        axum::Router::new().fallback(move |request: Request| async move {
            let (head, body) = request.into_parts();
            let body = to_bytes(body, usize::MAX).await.unwrap();
            let mut all = recorder.0.lock().unwrap();
            all.push(Received {
                line: format!("{} {}", head.method, head.uri),
                headers: head.headers,
                body: String::from_utf8(body.into()).unwrap(),
            });
            script(&all[all.len() - 1], all.len() - 1)
        })
    }

    /// The recorder and its URL.
    async fn start(script: Script) -> (Self, String) {
        let listener = tokio::net::TcpListener::bind("127.0.0.1:0").await.unwrap();
        let url = format!("http://{}", listener.local_addr().unwrap());
        let recorder = Self::default();
        tokio::spawn(axum::serve(listener, recorder.router(script)).into_future());
        (recorder, url)
    }

    fn take(&self) -> Vec<Received> {
        std::mem::take(&mut self.0.lock().unwrap())
    }
}

fn response(status: u16, headers: &[(&str, &str)], body: &str) -> Response {
    let mut response = Response::builder().status(status);
    for (name, value) in [("content-type", "application/json")].iter().chain(headers) {
        response = response.header(*name, *value);
    }
    response.body(body.to_owned().into()).unwrap()
}

/// The responses of an API that has one widget.
fn one_widget(request: &Received, _: usize) -> Response {
    match request.line.as_str() {
        line if line.starts_with("GET") && line.ends_with("/widgets") => response(200, &[], "[]"),
        line if line.contains("/token") => response(200, &[], r#"{"access_token": "issued"}"#),
        _ => response(200, &[], STORED),
    }
}
