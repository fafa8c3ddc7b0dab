//! The mapping language is regular: one grammar for paths and one for requests, wire forms, and no line without effect.

mod addresses;
mod binding;
mod children;
mod constants;
mod containers;
mod copies;
mod corrections;
mod further_keys;
mod lines;
mod mapping;
mod mistyped_lists;
mod outranking;
mod path_steps;
mod paths;
mod pins;
mod placeholders;
mod plans;
mod references;
mod repeated_writes;
mod requests;
mod seams;
mod secrets;
mod selectors;
mod switches;
mod targets;
mod value_names;
mod wire_forms;

#[path = ""]
mod slow {
    use super::*;

    pub mod schemas;
}

use slow::schemas;

use crate::runtime::convergence::api::{Api, Response, api};
use generator::diagnostic::{Diagnostic, Sink};
use generator::evolve::Lock;
use generator::model::Provider;
use generator::source::{Sources, to_yaml};
use generator::{Inputs, understand};
use serde_json::{Value as Json, json};
use std::path::Path;

const WIDGET: &str = "acme_widget.w";

/// See [`crate::generation::inference::conventions::document`].
fn document(calls: &str) -> Json {
    let mut document = crate::generation::inference::conventions::document(calls);
    document["info"]["title"] = json!("Acme");
    document
}

/// A mapping with this entry for `widget`, in YAML's flow style.
fn mapping(version: u8, entry: &str) -> String {
    format!("version: {version}\nresources:\n  widget: {{{entry}}}\n")
}

fn lowered(document: &Json, mapping: &str) -> (Option<Provider>, Vec<Diagnostic>) {
    lowered_after(None, document, mapping)
}

/// The model that follows `previous`. A second run must not change it.
#[track_caller]
pub(crate) fn regenerated(previous: Option<&Provider>, document: &Json, mapping: &str) -> Provider {
    let (model, messages) = lowered_after(previous, document, mapping);
    let model = model.unwrap_or_else(|| panic!("{mapping}{messages:#?}"));
    let again = lowered_after(Some(&model), document, mapping).0;
    assert_eq!(again.as_ref().map(to_yaml), Some(to_yaml(&model)));
    model
}

pub(crate) fn lowered_after(
    previous: Option<&Provider>,
    document: &Json,
    mapping: &str,
) -> (Option<Provider>, Vec<Diagnostic>) {
    let (sources, mut sink) = (Sources::default(), Sink::default());
    let add = |name, text| sources.add(Path::new(name), text).unwrap();
    let inputs = Inputs {
        document: add("openapi.json", document.to_string()),
        mapping: Some(add("mapping.yaml", mapping.to_owned())),
        lock: previous.cloned().map(Lock::of).unwrap_or_default(),
        ..Inputs::default()
    };
    let model = understand(sources, &inputs, &mut sink).1.ok();
    (model, sink.diagnostics().to_vec())
}

/// A server with at most one object. `respond` gets it, null while there is none; `None` is a request in another style.
async fn serving(
    document: &Json,
    mapping: &str,
    respond: impl Fn(&mut Json, &str, &Json) -> Option<Response> + Send + 'static,
) -> Api {
    let messages = lowered(document, mapping).1;
    assert!(messages.is_empty(), "{mapping}{messages:#?}");
    api(document, mapping, move |store, line, body| {
        let object = store.widgets.entry("w1".to_owned()).or_default();
        let response = respond(object, line, body);
        response.unwrap_or_else(|| (400, json!({"message": format!("unexpected {line} {body}")})))
    })
    .await
}

/// Creates and updates a widget, repairs `drift`, imports it as `id`, recreates it and destroys it.
async fn lifecycle(mut api: Api, [first, second]: [Json; 2], drift: (&str, Json), id: &str) {
    use tfsdk_testing::Action;
    api.converges(&first).await;
    assert_eq!(api.plan(&second).await.action, Action::Update);
    api.converges(&second).await;
    let stored = api.first();
    api.set(drift.0, drift.1);
    assert_eq!(api.plan(&second).await.action, Action::Update);
    api.converges(&second).await;
    assert_eq!(api.first(), stored);
    api.import(id).await;
    assert_eq!(api.plan(&second).await.action, Action::NoOp);
    api.store().widgets.clear();
    assert_eq!(api.plan(&second).await.action, Action::Create);
    api.converges(&second).await;
    api.core.destroy(WIDGET).await.unwrap();
    assert_eq!(api.first(), Json::Null);
}

/// `/widgets/a` as a resource that is written flat. `show` is the response to a read, also of nothing.
fn by_name(
    show: impl Fn(&Json) -> Response,
) -> impl Fn(&mut Json, &str, &Json) -> Option<Response> {
    move |object, line, body| {
        match line {
            "PUT /widgets/a" => *object = body.clone(),
            "DELETE /widgets/a" => *object = Json::Null,
            "GET /widgets/a" => return Some(show(object)),
            _ => return None,
        }
        Some((204, Json::Null))
    }
}

fn or_404(object: &Json, response: Json) -> Response {
    match object {
        Json::Null => (404, json!({"message": "no such widget"})),
        _ => (200, response),
    }
}

/// The document for [`by_name`], with this schema of the read's response.
fn named_document(request: &str, response: &str) -> Json {
    document(&format!(
        "put /widgets/{{name}} {request} -\nget /widgets/{{name}} - {response}\ndelete /widgets/{{name}} - -"
    ))
}

fn sizes() -> [Json; 2] {
    ["small", "large"].map(|size| json!({"name": "a", "size": size}))
}
