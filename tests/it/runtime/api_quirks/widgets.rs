//! Widgets whose request and response schemas a test writes in short, as a model or against a server.

use fake_api::FakeApi;
use generator::diagnostic::Sink;
use generator::model::{Presence, Provider, Resource, Returned};
use generator::source::Sources;
use generator::{Inputs, declared};
use serde_json::{Value as Json, json};
use std::path::Path;
use std::sync::{Arc, Mutex};
use tfsdk_rest::RestProvider;
use tfsdk_testing::{Action, Core};

const WIDGET: &str = "acme_widget.w";

/// A schema in short: `"string"`, `[element]` or `{"required!": …, "optional": …}`; `{"=": schema}` is literal.
pub fn schema(short: &Json) -> Json {
    match short {
        Json::String(name) => json!({"type": name}),
        Json::Array(element) => json!({"type": "array", "items": schema(&element[0])}),
        _ if short.get("=").is_some() => short["="].clone(),
        _ => {
            let members = short.as_object().unwrap();
            let required: Vec<_> = members
                .keys()
                .filter_map(|one| one.strip_suffix('!'))
                .collect();
            let properties: serde_json::Map<_, _> = (members.iter())
                .map(|(name, one)| (name.trim_end_matches('!').to_owned(), schema(one)))
                .collect();
            json!({"type": "object", "required": required, "properties": properties})
        }
    }
}

pub fn body(short: &Json) -> Json {
    json!({"description": "", "content": {"application/json": {"schema": schema(short)}}})
}

pub fn api(paths: Json) -> Json {
    json!({"openapi": "3.0.3", "info": {"title": "Acme", "version": "1"}, "paths": paths})
}

pub fn parameters(names: &[&str]) -> Json {
    let one =
        |name| json!({"name": name, "in": "path", "required": true, "schema": {"type": "string"}});
    names.iter().map(one).collect()
}

/// Widgets that are updated by PATCH.
pub fn document(request: &Json, response: &Json) -> Json {
    let write = json!({"requestBody": body(request), "responses": {"200": body(response)}});
    let read = json!({"responses": {"200": body(response)}});
    api(json!({
        "/widgets": {"post": write, "get": {"responses": {"200": body(&json!([response]))}}},
        "/widgets/{id}": {"parameters": parameters(&["id"]), "get": read, "patch": write,
            "delete": {"responses": {"204": {"description": ""}}}},
    }))
}

/// The model, and the messages.
pub fn model(document: &Json, mapping: &str) -> (Provider, String) {
    let (model, messages) = understand(document, mapping);
    (model.unwrap_or_else(|| panic!("{messages}")), messages)
}

/// The messages of a mapping that is refused.
pub fn messages(document: &Json, mapping: &str) -> String {
    let (model, messages) = understand(document, mapping);
    assert!(model.is_none(), "accepted: {mapping}");
    messages
}

fn understand(document: &Json, mapping: &str) -> (Option<Provider>, String) {
    let (sources, mut sink) = (Sources::default(), Sink::default());
    let add = |name, text| sources.add(Path::new(name), text).unwrap();
    let inputs = Inputs {
        document: add("openapi.json", document.to_string()),
        mapping: (!mapping.is_empty()).then(|| add("mapping.yaml", mapping.to_owned())),
        ..Inputs::default()
    };
    let model = generator::understand(sources, &inputs, &mut sink).1;
    let messages = format!("{:?}", sink.diagnostics());
    (model.ok(), messages)
}

pub fn widget(request: Json, response: Json, mapping: &str) -> Resource {
    model(&document(&request, &response), mapping).0.resources["acme_widget"].clone()
}

/// `name<wire` for each attribute that Terraform shows; the name alone where they are equal, `?` if it is not read.
pub fn outline(resource: &Resource) -> String {
    let shown = resource.attributes.iter();
    let shown = shown.filter(|(_, one)| one.presence != Presence::Constant);
    let names = shown.map(|(name, one)| match one.returned {
        Returned::Never => format!("{name}?"),
        Returned::Always if one.wire == *name => name.clone(),
        Returned::Always => format!("{name}<{}", one.wire),
    });
    names.collect::<Vec<_>>().join(" ")
}

pub struct Server {
    core: Core,
    api: FakeApi,
    /// The requests so far, merged at the top level.
    pub stored: Arc<Mutex<Json>>,
}

impl Server {
    pub async fn start(document: &Json, mapping: &str, respond: fn(&Json) -> Json) -> Self {
        let stored = Arc::new(Mutex::new(json!({})));
        let shared = Arc::clone(&stored);
        let api = FakeApi::scripted(move |line, body| {
            let mut stored = shared.lock().unwrap();
            if line == "GET /widgets" && *stored == json!({}) {
                return (200, json!([]));
            }
            match (body, stored.as_object_mut()) {
                (Json::Null, _) => {}
                (Json::Object(members), Some(all)) => all.extend(members.clone()),
                _ => *stored = body.clone(),
            }
            (200, respond(&stored))
        });
        let provider = declared::provider(&model(document, mapping).0);
        let service = tfsdk::serve::service(RestProvider::new(provider));
        let mut core = Core::direct(service).await.unwrap();
        core.configure(json!({"endpoint": api.url})).await.unwrap();
        Self { core, api, stored }
    }

    pub async fn next(&mut self, config: &Json) -> Action {
        self.core.refresh(WIDGET).await.unwrap();
        self.core.plan(WIDGET, config.clone()).await.unwrap().action
    }

    /// Applies without a warning or a remaining diff, and returns the last request body.
    pub async fn apply(&mut self, config: &Json) -> Json {
        let plan = self.core.plan(WIDGET, config.clone()).await.unwrap();
        let warnings = self.core.apply_plan(&plan, config.clone()).await.unwrap();
        assert!(warnings.is_empty(), "{warnings:?}");
        assert_eq!(self.next(config).await, Action::NoOp, "{config}");
        let mut bodies = self.api.take().into_iter().map(|(_, body)| body);
        bodies.rfind(|body| !body.is_null()).unwrap()
    }

    /// An import plans nothing, and then an outside change at `pointer` is seen.
    pub async fn reads_back(&mut self, config: &Json, pointer: &str, outside: Json) {
        self.core.set_state(WIDGET, None);
        self.core.import(WIDGET, "1").await.unwrap();
        assert_eq!(self.next(config).await, Action::NoOp);
        *self.stored.lock().unwrap().pointer_mut(pointer).unwrap() = outside;
        assert_eq!(self.next(config).await, Action::Update);
    }
}
