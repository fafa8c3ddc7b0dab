//! A collection of widgets with a list, whose responses a test can override.

use super::{WIDGET, attach, declare};
use fake_api::FakeApi;
use serde_json::{Value as Json, json};
use std::path::Path;
use std::sync::{Arc, MutexGuard};
use tfsdk_rest::observe::{HttpRequest, HttpResponse, Observer};
use tfsdk_rest::{Client, RestProvider};
use tfsdk_testing::{Action, Core, Message, Plan};

pub type Response = (u16, Json);

pub struct Store {
    /// By id.
    pub widgets: fake_api::Store,
    /// For the test's own use.
    pub count: usize,
}

impl Default for Store {
    fn default() -> Self {
        let mut widgets = fake_api::Store::shallow().on_write(|id, widget| {
            widget
                .as_object_mut()
                .unwrap()
                .retain(|_, value| !value.is_null());
            widget["id"] = json!(id);
        });
        widgets.base = "/widgets/";
        widgets.format_id = |number| json!(format!("w{number}"));
        Self { widgets, count: 0 }
    }
}

impl Store {
    /// `line` is a method and a path. Only `POST` creates.
    pub fn respond(&mut self, line: &str, body: &Json) -> Response {
        let (method, path) = line.split_once(" /widgets").unwrap();
        let path = match (method, path.trim_start_matches('/')) {
            ("POST", _) | ("GET", "") => "/widgets".to_owned(),
            (_, id) if self.widgets.contains_key(id) => format!("/widgets/{id}"),
            _ => return (404, json!({"message": "no such widget"})),
        };
        self.widgets.handle(method, &path, body)
    }

    /// Responds after `edit` has changed the widget that a write stored.
    pub fn editing(&mut self, line: &str, body: &Json, edit: impl Fn(&mut Json)) -> Response {
        let (status, mut widget) = self.respond(line, body);
        if let Some(id) = widget["id"]
            .as_str()
            .map(str::to_owned)
            .filter(|_| !body.is_null())
        {
            edit(&mut widget);
            self.widgets.insert(id, widget.clone());
        }
        (status, widget)
    }
}

pub fn content(schema: &Json) -> Json {
    json!({"description": "", "content": {"application/json": {"schema": schema}}})
}

/// Widgets have an `id`, a required `name` and `properties`. `update` is a method, or empty.
pub fn document(update: &str, mut properties: Json) -> Json {
    properties["id"] = json!({"type": "string", "readOnly": true});
    properties["name"] = json!({"type": "string"});
    let widget = json!({"type": "object", "required": ["name"], "properties": properties});
    let write = json!({"requestBody": content(&widget), "responses": {"200": content(&widget)}});
    let mut item = json!({
        "parameters": [{"name": "id", "in": "path", "required": true, "schema": {"type": "string"}}],
        "get": {"responses": {"200": content(&widget)}},
        "delete": {"responses": {"204": {"description": ""}}},
    });
    if !update.is_empty() {
        item[update] = write.clone();
    }
    let list = json!({"responses": {"200": content(&json!({"type": "array", "items": widget}))}});
    json!({"openapi": "3.0.3", "info": {"title": "Acme", "version": "1"},
        "paths": {"/widgets": {"post": write, "get": list}, "/widgets/{id}": item}})
}

pub struct Api {
    pub core: Core,
    pub server: FakeApi<Store>,
}

pub async fn api(
    document: &Json,
    mapping: &str,
    respond: impl Fn(&mut Store, &str, &Json) -> Response + Send + 'static,
) -> Api {
    let server = FakeApi::scripted_with(Store::default(), respond);
    Api {
        core: attach(document, mapping, &server.url).await,
        server,
    }
}

/// Like the live test, gets a warning for every difference, also for the harmless ones.
#[derive(Debug)]
struct Inspector;

#[async_trait::async_trait]
impl Observer for Inspector {
    fn configured(&self, _: &Arc<Client>) {}

    async fn before(&self, _: &HttpRequest) -> Result<(), String> {
        Ok(())
    }

    fn after(&self, _: &HttpRequest, _: Result<&HttpResponse, &str>) {}

    fn inspects_outcomes(&self) -> bool {
        true
    }
}

/// Like [`api`], with the diagnostics that the live test gets.
pub async fn inspected(
    document: &Json,
    mapping: &str,
    respond: impl Fn(&mut Store, &str, &Json) -> Response + Send + 'static,
) -> Api {
    let server = FakeApi::scripted_with(Store::default(), respond);
    let declared = declare(Path::new(""), document, mapping);
    let provider = RestProvider::new(declared).observed_by(Arc::new(Inspector));
    let mut core = Core::direct(tfsdk::serve::service(provider)).await.unwrap();
    core.configure(json!({"endpoint": server.url}))
        .await
        .unwrap();
    Api { core, server }
}

pub fn text_of(messages: &[Message]) -> String {
    messages.iter().map(|one| one.detail.as_str()).collect()
}

impl Api {
    pub fn store(&self) -> MutexGuard<'_, Store> {
        self.server.state()
    }

    /// The first widget that was created.
    pub fn first(&self) -> Json {
        self.store().widgets["w1"].clone()
    }

    pub fn set(&self, name: &str, value: Json) {
        self.store().widgets.get_mut("w1").unwrap()[name] = value;
    }

    /// Starts a new provider with the same states, as each run of Terraform does.
    pub async fn next_run(&mut self, document: &Json, mapping: &str, addresses: &[String]) {
        let mut core = attach(document, mapping, &self.server.url).await;
        for address in addresses {
            core.set_state(address, self.core.state(address).cloned());
        }
        self.core = core;
    }

    pub fn ids(&self) -> Vec<String> {
        self.store().widgets.keys().cloned().collect()
    }

    /// The requests since the last call.
    pub fn lines(&self) -> Vec<String> {
        self.server.take_lines()
    }

    pub async fn plan(&mut self, config: &Json) -> Plan {
        self.core.plan(WIDGET, config.clone()).await.unwrap()
    }

    /// The warnings of the apply, or its error.
    pub async fn try_apply(&mut self, config: &Json) -> Result<String, String> {
        let plan = self.plan(config).await;
        let result = self.core.apply_plan(&plan, config.clone()).await;
        result
            .map(|warnings| text_of(&warnings))
            .map_err(|failure| failure.to_string())
    }

    pub async fn apply(&mut self, config: &Json) -> String {
        self.try_apply(config).await.unwrap()
    }

    /// The errors and warnings of an apply that fails.
    pub async fn fails(&mut self, config: &Json) -> String {
        match self.try_apply(config).await {
            Ok(warnings) => panic!("{config} was applied: {warnings}"),
            Err(errors) => errors,
        }
    }

    /// The plan or the apply stops for the secret `name`, and the widget stays as it is.
    pub async fn stops(&mut self, config: &Json, name: &str) -> String {
        self.stops_at(WIDGET, config, name).await
    }

    /// The same for the resource at `address`.
    pub async fn stops_at(&mut self, address: &str, config: &Json, name: &str) -> String {
        let before = self.first();
        let error = match self.core.plan(address, config.clone()).await {
            Ok(plan) => {
                let result = self.core.apply_plan(&plan, config.clone()).await;
                result
                    .expect_err(&format!("{config} for {before}"))
                    .to_string()
            }
            Err(failure) => failure.to_string(),
        };
        assert!(
            error.contains("was not sent, because it may erase a secret") && error.contains(name),
            "{name}: {error}"
        );
        assert_eq!(self.first(), before);
        error
    }

    /// The error of a plan that must fail.
    pub async fn refused_plan(&mut self, config: &Json) -> String {
        let result = self.core.plan(WIDGET, config.clone()).await;
        result
            .map(|plan| plan.action)
            .expect_err(&config.to_string())
            .to_string()
    }

    pub async fn converges(&mut self, config: &Json) {
        assert_eq!(self.apply(config).await, "", "{config}");
        let plan = self.plan(config).await;
        assert_eq!(
            (plan.action, text_of(&plan.warnings)),
            (Action::NoOp, String::new()),
            "{config}"
        );
    }

    /// After the write of `config`: no plan shows anything, nor does a rename.
    pub async fn stays_settled(&mut self, config: &Json) {
        let plan = self.plan(config).await;
        assert_eq!(text_of(&plan.expect(Action::NoOp).warnings), "", "{config}");
        let mut renamed = config.clone();
        renamed["name"] = json!("b");
        self.converges(&renamed).await;
    }

    pub async fn import(&mut self, id: &str) {
        self.core.set_state(WIDGET, None);
        self.core.import(WIDGET, id).await.unwrap();
    }
}
