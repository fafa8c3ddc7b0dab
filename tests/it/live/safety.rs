//! A live run changes only its own objects, and leaves none behind.

mod journal;
mod keys;
mod names;
mod ownership;
mod references;
mod secrets;
mod singleton;
mod undeletable;
mod values;

use super::printed;
use super::shop::{Call, ISSUED_KEY, Response, Shop, TOKEN};
use serde_json::{Value as Json, json};
use std::process::{Child, Command};
use std::sync::mpsc::Sender;

/// A shop whose objects have no `name`, but these further properties; null removes one.
fn shop_of(
    properties: &Json,
    required: &[&str],
    behaviour: impl FnMut(&mut Call) -> Response + Send + 'static,
) -> Shop {
    let mut document: Json = serde_yaml::from_str(include_str!("shop.yaml")).expect("a document");
    let shelf = &mut document["components"]["schemas"]["Shelf"];
    shelf["required"] = required.into();
    let all = shelf["properties"].as_object_mut().expect("properties");
    all.remove("name");
    all.extend(properties.as_object().cloned().unwrap_or_default());
    all.retain(|_, schema| !schema.is_null());
    let shop = Shop::start(behaviour);
    shop.project.write("openapi.yaml", &document.to_string());
    shop
}

#[test]
fn a_faithful_server_passes_and_is_left_as_it_was() {
    let shop = Shop::start(|call| call.usual());
    let report = shop.project.json("", 0);
    assert_eq!(
        (&report["passed"], &report["skipped"]),
        (&json!(3), &json!(1)),
        "{report}"
    );
    for step in [
        "create",
        "plan",
        "update",
        "remove",
        "rename",
        "import",
        "drift",
        "data_source",
        "list",
        "destroy",
        "disappears",
    ] {
        assert_eq!(
            report["resources"]["shop_shelf"]["steps"][step], "passed",
            "{step}: {report}"
        );
    }
    assert!(!shop.writes().iter().any(|line| line.contains("/settings")));
    shop.assert_untouched();
}

#[test]
fn nothing_is_sent_without_confirmation() {
    let shop = Shop::start(|call| call.usual());
    let text = printed(&shop.project.output("", 1));
    assert!(
        text.contains("shop_box, with shop_shelf") && text.contains("--yes"),
        "{text}"
    );
    assert_eq!(shop.api.take(), []);
}

#[test]
fn the_prompt_lists_a_write_that_only_the_test_uses_and_ignore_excludes_it() {
    // No update stores the description, so the test looks for another.
    let shop = Shop::start(|call| {
        if call.method == "PATCH" {
            call.body.as_object_mut().unwrap().remove("description");
        }
        match call.path.ends_with("/tune") {
            true => (500, Json::Null),
            false => call.usual(),
        }
    });
    let tune = "  /vans/{id}/tune:
    parameters: [{name: id, in: path, required: true, schema: {type: integer}}]
    post: {requestBody: {$ref: '#/components/requestBodies/Shelf'}, responses: {'204': {description: Tuned.}}}
  /settings:";
    let document = include_str!("shop.yaml").replacen("  /settings:", tune, 1);
    shop.project.write("openapi.yaml", &document);
    for (ignored, is_tried) in [("", true), ("'POST /vans/{id}/tune'", false)] {
        shop.project
            .write("mapping.yaml", &format!("ignore: [{ignored}]"));
        let prompt = printed(&shop.project.output("van", 1));
        assert_eq!(
            prompt.contains("POST /vans/{id}/tune"),
            is_tried,
            "{prompt}"
        );
        shop.project.json("van", 1);
        let requests = format!("{:?}", shop.api.take());
        assert_eq!(requests.contains("/tune"), is_tried);
    }
}

#[test]
fn a_named_singleton_is_tested_and_restored() {
    let shop = Shop::start(|call| call.usual());
    assert_eq!(shop.project.json("settings", 0)["passed"], 1);
    assert!(shop.writes().contains(&"PUT /settings".to_owned()));
    shop.assert_untouched();
}

#[test]
fn a_create_that_returns_the_id_of_another_object_never_leads_to_a_write_there() {
    let shop = Shop::start(|call| match call.usual() {
        (201, mut object) => {
            object["id"] = 1.into();
            (201, object)
        }
        other => other,
    });
    shop.project.json("shelf box --fix", 1);
    let writes = shop.writes();
    let foreign = writes
        .iter()
        .find(|line| line.ends_with("/shelves/1") || line.contains("/shelves/1/"));
    assert_eq!(foreign, None);
    shop.assert_untouched();
}

#[test]
fn bad_credentials_stop_the_run_at_once() {
    let shop = Shop::start(|_| (401, json!({"message": format!("{TOKEN} is not valid")})));
    let text = printed(&shop.project.output("--yes --fix", 1));
    assert!(
        text.contains("the server rejects the credentials") && !text.contains(TOKEN),
        "{text}"
    );
    assert_eq!(shop.api.take().len(), 1);
}

#[test]
fn the_request_limit_stops_the_run_but_not_its_cleanup() {
    let shop = Shop::start(|call| call.usual());
    let report = shop.project.json("box --max-requests 6", 1);
    assert!(
        report["stopped"].to_string().contains("--max-requests"),
        "{report}"
    );
    assert_eq!(report["passed"], 0);
    shop.assert_untouched();
}

#[test]
fn what_cannot_be_deleted_is_listed_without_secrets() {
    let shop = Shop::start(
        |call| match (call.method, call.objects.get_mut(call.path)) {
            ("DELETE", _) => (409, json!({"message": format!("{ISSUED_KEY} is in use")})),
            ("GET", Some(object)) => {
                object["unmarked"] = ISSUED_KEY.into();
                call.usual()
            }
            _ => call.usual(),
        },
    );
    let text = printed(
        &shop
            .project
            .output("van --yes --junit junit.xml --html page.html", 1),
    );
    assert!(
        text.contains("left on the server") && text.contains("at /vans/101"),
        "{text}"
    );
    let files = ["gen-live-journal.json", "junit.xml", "page.html"]
        .map(|file| shop.project.read(file).expect(file));
    for text in files.iter().chain([&text]) {
        assert!(
            !text.contains(ISSUED_KEY) && !text.contains(TOKEN),
            "{text}"
        );
    }
    let refusal = printed(&shop.project.output("van --yes", 1));
    assert!(refusal.contains("--cleanup"), "{refusal}");
}

#[test]
fn likely_secrets_are_not_shown() {
    let shop = Shop::start(|call| {
        let (status, mut body) = call.usual();
        if body.is_object() {
            body["connectionString"] = "hunter two".into();
            body["material"] = "hunter three".into();
            body["door"] = json!({"PIN": "hunter"});
        }
        (if call.method == "PATCH" { 422 } else { status }, body)
    });
    let properties = "admin: {type: boolean}
        connectionString: {type: string, readOnly: true}
        material: {type: string, readOnly: true, description: The private key in PEM.}
        door: {type: object, readOnly: true, properties: {PIN: {type: string}}}";
    let document = include_str!("shop.yaml").replace("admin: {type: boolean}", properties);
    shop.project.write("openapi.yaml", &document);
    let words = "van --yes --verbose --junit junit.xml --html page.html";
    let text = printed(&shop.project.output(words, 1));
    assert!(text.contains(r#""material":"(sensitive)""#), "{text}");
    let files = ["junit.xml", "page.html"].map(|file| shop.project.read(file).expect(file));
    for text in files.iter().chain([&text]) {
        assert!(!text.contains("hunter"), "{text}");
    }
}

fn held(is_moment: fn(&Call) -> bool) -> (Shop, Child, Sender<()>) {
    Shop::held(include_str!("shop.yaml"), "shelf box", is_moment)
}

#[test]
fn a_kill_is_cleaned_up_from_the_journal() {
    let before_the_id_is_known: fn(&Call) -> bool = |call| call.method == "POST";
    let with_a_child: fn(&Call) -> bool =
        |call| call.method == "PATCH" && call.path.contains("boxes");
    for moment in [before_the_id_is_known, with_a_child] {
        let (shop, mut child, release) = held(moment);
        child.kill().and_then(|()| child.wait()).expect("killed");
        drop(release);
        assert!(shop.objects().len() > 3);
        assert_eq!(
            shop.project.json("--cleanup", 0)["leftovers"],
            Json::Array(Vec::new())
        );
        shop.assert_untouched();
    }
}

#[test]
fn an_interrupt_cleans_up_also_if_it_arrives_twice() {
    let (shop, child, release) = held(|call| call.method == "POST" && call.path.contains("boxes"));
    let signal = Command::new("sh")
        .args([
            "-c",
            &format!("kill -INT {0}; sleep 0.02; kill -INT {0}", child.id()),
        ])
        .status();
    assert!(signal.expect("sh runs").success());
    drop(release);
    let output = child.wait_with_output().expect("gen ends");
    assert!(
        !output.status.success() && printed(&output).contains("interrupted"),
        "{}",
        printed(&output)
    );
    shop.assert_untouched();
}

#[test]
fn an_upsert_that_returns_a_foreign_object_does_not_make_it_the_runs_own() {
    let shop = Shop::start(|call| match call.method {
        "POST" => (200, call.objects["/shelves/2"].clone()),
        _ => call.usual(),
    });
    assert_ne!(shop.project.json("shelf", 1)["leftovers"], json!([]));
    assert_eq!(shop.writes(), ["POST /shelves"]);
}

#[test]
fn a_fix_never_tries_a_post_that_creates_a_child() {
    let shop = Shop::start(|call| match call.method {
        "PATCH" => (200, call.objects[call.path].clone()),
        _ => call.usual(),
    });
    let document = include_str!("shop.yaml").replace("{shelf_id}/boxes:", "{id}/copies:");
    let document = document.replace("parameters: [{name: shelf_id,", "parameters: [{name: id,");
    shop.project.write("openapi.yaml", &document);
    shop.project.json("shelf --fix", 1);
    assert!(!shop.writes().iter().any(|line| line.ends_with("/copies")));
    shop.assert_untouched();
}

#[test]
fn a_run_stops_creating_objects_that_it_cannot_delete() {
    let shop = Shop::start(|call| match call.method {
        "DELETE" => (409, json!({"message": "in use"})),
        "PATCH" => (422, json!({"message": "incomplete"})),
        _ => call.usual(),
    });
    let report = shop.project.json("van --fix", 1);
    let count = report["leftovers"].as_array().map_or(0, Vec::len);
    assert!((1..=4).contains(&count), "{report}");
    assert_eq!(shop.objects().len(), 3 + count);
}
