//! Request signing, digest authentication, OpenID Connect, `private_key_jwt` and Unix sockets.

mod carriers;
mod certificates;
mod cookies;
mod digest;
mod expired_sessions;
mod fallback;
mod forms;
mod hook;
mod login;
mod login_bodies;
mod login_steps;
mod oauth;
mod oidc;
mod recipes;
mod schemes;
mod sessions;
#[cfg(unix)]
mod socket;

use crate::runtime::api_quirks::widgets::{self, model};
use fake_api::{FakeApi, Log, Request, Response};
use generator::declared;
use serde_json::{Value as Json, json};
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
    let provider = RestProvider::new(declared::hooked_provider(&model, hook));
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

type Script = fn(&Request, &Log) -> Response;

fn response(status: u16, body: &str) -> Response {
    Response::raw(status, body).header("content-type", "application/json")
}

/// The responses of an API that has one widget.
fn one_widget(request: &Request, _: &Log) -> Response {
    match request.line.as_str() {
        line if line.starts_with("GET") && line.ends_with("/widgets") => response(200, "[]"),
        line if line.contains("/token") => response(200, r#"{"access_token": "issued"}"#),
        _ => response(200, STORED),
    }
}
