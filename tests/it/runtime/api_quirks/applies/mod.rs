//! What a careful hand-written provider gets right in an apply.

mod endings;
mod evidence;
mod guidelines;
mod imports;
mod planned;
mod retries;
mod statuses;
mod task_outcomes;
mod tasks;

use super::widgets::{self, body, parameters};
use crate::runtime::convergence::attach_in;
use fake_api::{FakeApi, Request, Response};
use serde_json::{Value as Json, json};
use std::path::Path;
use tfsdk_testing::{Action, Core, Message, Plan};

const WIDGET: &str = "acme_widget.w";

/// Widgets with a `name` and the properties `written`, which responses show as `read`. `update` is a method, or empty.
fn document(update: &str, mut written: Json, mut read: Json) -> Json {
    written["name!"] = json!("string");
    (read["id"], read["name"]) = (json!("string"), json!("string"));
    let mut document = widgets::document(&written, &read);
    let item = document["paths"]["/widgets/{id}"].as_object_mut().unwrap();
    let write = item.remove("patch").unwrap();
    if !update.is_empty() {
        item.insert(update.to_owned(), write);
    }
    document
}

/// Adds an operation below the widget, which takes or returns `schema`.
fn add(document: &mut Json, method: &str, below: &str, schema: Json) {
    let path = format!("/widgets/{{id}}/{below}");
    let names = Vec::from_iter(
        path.split('/')
            .filter_map(|step| step.strip_prefix('{')?.strip_suffix('}')),
    );
    let mut operation = json!({"responses": {"204": {"description": ""}}});
    if method == "get" {
        operation["responses"] = json!({"200": body(&schema)});
    } else if !schema.is_null() {
        operation["requestBody"] = body(&schema);
    }
    document["paths"][&path]["parameters"] = parameters(&names);
    document["paths"][&path][method] = operation;
}

#[derive(Default)]
struct Server {
    /// Null while there is none. Writes are merged into it at the top level.
    widget: Json,
    /// For the test's own use.
    other: Json,
}

impl Server {
    fn respond(&mut self, request: &Request) -> Response {
        match (request.method(), request.path()) {
            ("GET", "/widgets") if self.widget.is_null() => return Response::new(200, json!([])),
            ("GET", "/widgets") => return Response::new(200, json!([self.widget])),
            ("POST", "/widgets") => self.widget = json!({"id": "1"}),
            _ if self.widget.is_null() => {
                return Response::new(404, json!({"message": "no such widget"}));
            }
            ("DELETE", _) => {
                self.widget = Json::Null;
                return Response::empty(204);
            }
            _ => {}
        }
        for (name, value) in request.json().as_object().into_iter().flatten() {
            self.widget[name] = value.clone();
        }
        Response::new(200, self.widget.clone())
    }
}

struct Bench {
    core: Core,
    api: FakeApi<Server>,
}

/// `entry` is that of the widget in a mapping of `version`.
async fn bench(
    document: &Json,
    (version, entry): (u8, &str),
    respond: impl FnMut(&mut Server, &Request) -> Response + Send + 'static,
) -> Bench {
    let api = FakeApi::start(Server::default(), respond);
    let mapping = format!(
        "version: {version}\ngenerate: {{resources: listed}}\nresources: {{widget: {{at: /widgets, {entry}}}}}"
    );
    let core = attach_in(Path::new(""), document, &mapping, &api.url).await;
    Bench { core, api }
}

fn text_of(messages: &[Message]) -> String {
    messages
        .iter()
        .map(|message| message.detail.as_str())
        .collect()
}

impl Bench {
    async fn plan(&mut self, config: &Json) -> Plan {
        self.core.plan(WIDGET, config.clone()).await.unwrap()
    }

    /// The warnings of the apply, or its error. Someone else makes the `change` after the plan.
    async fn apply_after(
        &mut self,
        config: &Json,
        change: impl FnOnce(&mut Server),
    ) -> Result<String, String> {
        let plan = self.plan(config).await;
        change(&mut self.api.state());
        let result = self.core.apply_plan(&plan, config.clone()).await;
        result
            .map(|warnings| text_of(&warnings))
            .map_err(|failure| failure.to_string())
    }

    async fn apply(&mut self, config: &Json) -> Result<String, String> {
        self.apply_after(config, |_| {}).await
    }

    async fn converges(&mut self, config: &Json) {
        assert_eq!(self.apply(config).await.as_deref(), Ok(""), "{config}");
        self.plan(config).await.expect(Action::NoOp);
    }

    async fn destroy(&mut self) -> Result<String, String> {
        self.core
            .destroy(WIDGET)
            .await
            .map_err(|failure| failure.to_string())?;
        Ok(text_of(self.core.delete_warnings()))
    }

    fn widget(&self) -> Json {
        self.api.state().widget.clone()
    }

    /// The bodies of the requests with this method and path.
    fn bodies(&self, line: &str) -> Vec<Json> {
        let requests = self.api.requests().into_iter();
        requests
            .filter(|request| request.line == line)
            .map(|request| request.json())
            .collect()
    }
}

#[track_caller]
fn assert_has(text: &str, part: &str) {
    assert!(text.contains(part), "no `{part}` in: {text}");
}
