//! From one generation of a provider to the next.

mod branches;
mod changes;
mod command;
mod conversions;
mod losses;
mod names;
mod offers;
mod plans;
mod properties;
mod replay;
mod requests;
mod unchanged;
mod unsent;
mod upgrades;

use generator::diagnostic::Sink;
use generator::evolve::Lock;
use generator::model::Provider;
use generator::source::{Sources, to_yaml};
use generator::{Inputs, understand};
use serde_json::{Value as Json, json};
use std::path::Path;
use tfsdk_rest::RestProvider;
use tfsdk_testing::{Core, Instance};

/// An API with one collection at each of `paths`. `properties` is YAML in flow style, without braces.
fn api(paths: &[&str], properties: &str) -> String {
    let mut properties: Json = serde_yaml::from_str(&format!("{{{properties}}}")).expect("YAML");
    properties["id"] = json!({"type": "string", "readOnly": true});
    let content =
        json!({"application/json": {"schema": {"type": "object", "properties": properties}}});
    let responses = json!({"200": {"description": "", "content": content}});
    let write = json!({"requestBody": {"content": content}, "responses": responses});
    let mut document = json!({"openapi": "3.1.0", "info": {"title": "Bar", "version": "1"}});
    for path in paths {
        document["paths"][path] = json!({"post": write});
        document["paths"][format!("{path}/{{id}}")] = json!({
            "parameters": [{"name": "id", "in": "path", "required": true, "schema": {"type": "string"}}],
            "get": {"responses": responses},
            "put": write,
            "delete": {"responses": {"204": {"description": ""}}},
        });
    }
    document.to_string()
}

/// The model that follows `previous`, or the messages. `resources` is that key of the mapping.
fn attempt(
    previous: Option<&Provider>,
    document: &str,
    resources: &str,
) -> Result<Provider, String> {
    attempt_in(1, previous, document, resources)
}

fn attempt_in(
    version: u8,
    previous: Option<&Provider>,
    document: &str,
    resources: &str,
) -> Result<Provider, String> {
    let sources = Sources::default();
    let add = |name, text| sources.add(Path::new(name), text).expect("YAML");
    let folder = tempfile::tempdir().expect("a folder");
    if let Some(model) = previous {
        let text = to_yaml(model).expect("YAML");
        std::fs::write(folder.path().join("model.yaml"), text).expect("written");
    }
    let inputs = Inputs {
        document: add("openapi.json", document.to_owned()),
        mapping: Some(add(
            "mapping.yaml",
            format!("version: {version}\nresources: {{{resources}}}"),
        )),
        lock: Lock::in_crate(folder.path()),
        ..Inputs::default()
    };
    let mut sink = Sink::default();
    let (_, model) = understand(sources, &inputs, &mut sink);
    model.map_err(|_| format!("{:?}", sink.diagnostics()))
}

/// The same where it succeeds, after making sure that a second run changes nothing.
fn next(previous: Option<&Provider>, document: &str, resources: &str) -> Provider {
    let model = attempt(previous, document, resources).expect("a model");
    assert_eq!(
        attempt(Some(&model), document, resources).as_ref(),
        Ok(&model)
    );
    model
}

/// The model with `bar_drink`, whose mapping entry has the keys `entry`.
fn drinks(previous: Option<&Provider>, properties: &str, entry: &str) -> Provider {
    next(
        previous,
        &api(&["/drinks"], properties),
        &format!("drink: {{{entry}}}"),
    )
}

async fn core(model: &Provider, endpoint: &str) -> Core {
    let provider = RestProvider::new(generator::declared::provider(model));
    let mut core = Core::direct(tfsdk::serve::service(provider))
        .await
        .expect("valid schemas");
    core.configure(json!({"endpoint": endpoint}))
        .await
        .expect("configured");
    core
}

/// A state of `bar_drink` of version 0 as `model` reads it, without a refresh.
async fn upgraded(model: &Provider, state: &Json) -> Result<Json, String> {
    let mut model = model.clone();
    let drink = model.resources.get_mut("bar_drink").expect("a drink");
    drink.operations.read = None;
    let mut core = core(&model, "http://127.0.0.1:1").await;
    let stored = Instance {
        schema_version: 0,
        attributes: state.to_string(),
        private: Default::default(),
        tainted: false,
    };
    core.set_state("bar_drink.a", Some(stored));
    core.refresh("bar_drink.a")
        .await
        .map_err(|failure| failure.to_string())?;
    Ok(core.state("bar_drink.a").expect("a state").json())
}
