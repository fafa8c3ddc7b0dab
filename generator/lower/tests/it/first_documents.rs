//! What the folders of `tests/cases` cannot show about a new provider: the origin of its name, a crate under a former
//! name, and a path parameter that may be either of two ids.

use crate::model::Provider;
use gen_lower::evolve::Lock;
use gen_lower::lower::NameOrigin;
use gen_lower::{Inputs, understand};
use gen_model::diagnostic::{Sink, Style, render};
use gen_model::source::{Sources, to_yaml};
use serde_json::{Value as Json, json};
use std::path::Path;

const FILE: &str = "harbour";

fn document(title: &str, server: &str) -> Json {
    let properties = json!({"id": {"type": "string"}, "name": {"type": "string"}});
    let boat = json!({"description": "A boat", "content": {"application/json": {"schema": {"properties": properties}}}});
    let write = json!({"requestBody": boat, "responses": {"200": boat}});
    let parameter =
        |name| json!({"name": name, "in": "path", "required": true, "schema": {"type": "string"}});
    json!({
        "openapi": "3.0.3",
        "info": {"title": title, "version": "1"},
        "servers": [{"url": server}],
        "paths": {
            "/piers/{pier}/boats": {"parameters": [parameter("pier")], "post": write},
            "/piers/{pier}/boats/{id}": {
                "parameters": [parameter("pier"), parameter("id")],
                "get": {"responses": {"200": boat}},
            },
            "/fleets/{fleet}": {"parameters": [parameter("fleet")], "put": write},
        },
    })
}

/// The model, or the rendered errors.
fn lowered(document: &Json, mapping: &Json, lock: Lock) -> Result<Provider, String> {
    let sources = Sources::default();
    let add = |name, tree: &Json| {
        sources
            .add(Path::new(name), tree.to_string())
            .expect("JSON")
    };
    let inputs = Inputs {
        document: add("openapi.json", document),
        mapping: Some(add("mapping.json", mapping)),
        fallback_name: FILE.to_owned(),
        lock,
        ..Inputs::default()
    };
    let mut sink = Sink::default();
    let (sources, model) = understand(sources, &inputs, &mut sink);
    let messages = sink.diagnostics().iter();
    model.map_err(|_| {
        messages
            .map(|one| render(one, &sources, Style::Plain))
            .collect()
    })
}

#[test]
fn a_name_has_an_origin() {
    use NameOrigin::{File, Host, Placeholder, Title};
    let (local, vendor) = ("http://localhost", "https://api.lockwell.test");
    for (title, server, name, origin) in [
        ("Cats example", local, "cats", Title),
        ("@loopback/example-todo-list", local, "todolist", Title),
        (
            "Spring Health API",
            "https://springhealth.test",
            "springhealth",
            Title,
        ),
        (
            "Paperly Museum API",
            "https://paperly.test/_mock/museum",
            "museum",
            Title,
        ),
        ("Management API", vendor, "lockwell", Host),
        ("My App", vendor, "lockwell", Host),
        ("FastAPI", local, FILE, File),
        ("My App", local, "myapp", Placeholder),
    ] {
        let mapping = json!({});
        let model = lowered(&document(title, server), &mapping, Lock::default()).expect(title);
        assert_eq!((&*model.name, NameOrigin::of(&model, FILE)), (name, origin));
    }
}

#[test]
fn a_crate_under_a_name_of_an_earlier_release_keeps_it() {
    let document = document("Ferry Travel API", "https://try.microcks.test");
    let named = json!({"provider": {"name": "microcks"}});
    let released = lowered(&document, &named, Lock::default()).expect("a model");
    let generated = std::env::temp_dir().join(format!("former-name-{}", std::process::id()));
    let folder = generated.join("terraform-provider-microcks");
    std::fs::create_dir_all(&folder).expect("a folder");
    std::fs::write(folder.join("model.yaml"), to_yaml(&released).expect("YAML")).expect("a lock");
    let again = lowered(&document, &json!({"ignore": []}), Lock::below(&generated));
    std::fs::remove_dir_all(&generated).expect("removed");
    assert_eq!(again.map(|model| model.name), Ok(released.name));
}

#[test]
fn a_parameter_that_may_be_either_id_must_be_named() {
    let document = document("Marina", "http://localhost");

    let with = |update: &str| {
        let boat = json!({"at": "/piers/{pier}/boats", "update": update});
        let mapping = json!({"resources": {"boat": boat}});
        lowered(&document, &mapping, Lock::default())
    };
    let error = with("PUT /fleets/{fleet}").expect_err("an ambiguous parameter");
    assert!(error.contains("`PUT /fleets/{ATTRIBUTE}`"), "{error}");
    for attribute in ["id", "pier"] {
        let model = with(&format!("PUT /fleets/{{{attribute}}}")).expect(attribute);
        let update = model.resources["marina_boat"].operations.update.as_ref();
        assert_eq!(
            update.expect("an update").path_parameters["fleet"],
            attribute
        );
    }
}

#[test]
fn a_computed_attribute_takes_the_parameter_of_a_follow_up() {
    for is_computed in [true, false] {
        let properties = json!({
            "id": {"type": "string", "readOnly": true},
            "name": {"type": "string"},
            "hull_id": {"type": "string", "readOnly": is_computed},
        });
        let boat = json!({"description": "A boat", "content": {"application/json": {"schema": {"properties": properties}}}});
        let parameter = |name| json!([{"name": name, "in": "path", "required": true, "schema": {"type": "string"}}]);
        let mut document = document("Marina", "http://localhost");
        document["paths"] = json!({
            "/boats": {"post": {"requestBody": boat, "responses": {"200": boat}}},
            "/boats/{id}": {"parameters": parameter("id"), "get": {"responses": {"200": boat}}},
            "/hulls/{hullId}/paint": {"parameters": parameter("hullId"), "post": {"responses": {"204": {"description": "Done"}}}},
        });
        let entry = json!({"at": "/boats", "then": [{"when": "create", "call": "POST /hulls/{hullId}/paint"}]});
        let mapping = json!({ "resources": {"boat": entry}});
        let model = lowered(&document, &mapping, Lock::default()).expect("a model");
        let paint = &model.resources["marina_boat"].operations.then[0].call;
        assert_eq!(paint.path_parameters["hullId"], "hull_id");
    }
}
