//! A collection of widgets with a list, whose responses a test can override.

use super::{WIDGET, attach};
use serde_json::{Value as Json, json};
use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, MutexGuard};
use tests::scripted::Scripted;
use tfsdk_testing::{Action, Core, Message, Plan};

pub type Response = (u16, Json);

#[derive(Default)]
pub struct Store {
    pub widgets: BTreeMap<String, Json>,
    /// For the test's own use.
    pub count: usize,
    created: usize,
}

impl Store {
    /// `line` is a method and a path. `PUT` replaces, and `PATCH` merges at the top level.
    pub fn respond(&mut self, line: &str, body: &Json) -> Response {
        let (method, path) = line.split_once(" /widgets").unwrap();
        let mut id = path.trim_start_matches('/').to_owned();
        let mut widget = match (method, self.widgets.get(&id)) {
            ("GET", _) if id.is_empty() => return (200, self.widgets.values().cloned().collect()),
            ("POST", _) => {
                self.created += 1;
                id = format!("w{}", self.created);
                json!({})
            }
            (_, None) => return (404, json!({"message": "no such widget"})),
            ("GET", Some(widget)) => return (200, widget.clone()),
            ("DELETE", _) => {
                self.widgets.remove(&id);
                return (204, Json::Null);
            }
            ("PUT", _) => json!({}),
            (_, Some(widget)) => widget.clone(),
        };
        let members = widget.as_object_mut().unwrap();
        members.extend(body.as_object().unwrap().clone());
        members.retain(|_, value| !value.is_null());
        widget["id"] = json!(id);
        self.widgets.insert(id, widget.clone());
        (if method == "POST" { 201 } else { 200 }, widget)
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
    pub server: Scripted,
    store: Arc<Mutex<Store>>,
}

pub async fn api(
    document: &Json,
    mapping: &str,
    respond: impl Fn(&mut Store, &str, &Json) -> Response + Send + 'static,
) -> Api {
    let store = Arc::<Mutex<Store>>::default();
    let shared = store.clone();
    let server =
        Scripted::start(move |line, body| respond(&mut shared.lock().unwrap(), line, body)).await;
    Api {
        core: attach(document, mapping, &server.url).await,
        server,
        store,
    }
}

pub fn text_of(messages: &[Message]) -> String {
    messages.iter().map(|one| one.detail.as_str()).collect()
}

impl Api {
    pub fn store(&self) -> MutexGuard<'_, Store> {
        self.store.lock().unwrap()
    }

    /// The first widget that was created.
    pub fn first(&self) -> Json {
        self.store().widgets["w1"].clone()
    }

    pub fn set(&self, name: &str, value: Json) {
        self.store().widgets.get_mut("w1").unwrap()[name] = value;
    }

    pub fn ids(&self) -> Vec<String> {
        self.store().widgets.keys().cloned().collect()
    }

    /// The requests since the last call.
    pub fn lines(&self) -> Vec<String> {
        self.server
            .take()
            .into_iter()
            .map(|(line, _)| line)
            .collect()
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

    pub async fn converges(&mut self, config: &Json) {
        assert_eq!(self.apply(config).await, "", "{config}");
        let plan = self.plan(config).await;
        assert_eq!(
            (plan.action, text_of(&plan.warnings)),
            (Action::NoOp, String::new()),
            "{config}"
        );
    }

    pub async fn import(&mut self, id: &str) {
        self.core.set_state(WIDGET, None);
        self.core.import(WIDGET, id).await.unwrap();
    }
}
