//! Neither a run nor a line that it writes harms other people's objects or reveals their secrets.

use super::{WIDGET, case, converge, editing, only_widget, provider};
use crate::live::printed;
use crate::live::shop::Shop;
use fake_api::{FakeApi, Response};
use serde_json::{Value as Json, json};
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};

#[test]
fn a_cleanup_leaves_another_object_that_has_got_a_journaled_id() {
    let document = include_str!("cleanup-reused-id.yaml");
    let (shop, mut run, release) = Shop::held(document, "", |call| call.method == "PUT");
    run.kill().and_then(|()| run.wait()).expect("killed");
    drop(release);
    let (path, own) = only_widget(&shop);
    let theirs = json!({"id": own["id"], "name": "production", "description": "theirs"});
    shop.store().insert(path, theirs.clone());
    assert_ne!(shop.project.json("--cleanup", 1)["leftovers"], json!([]));
    assert_eq!(only_widget(&shop).1, theirs);
}

#[tokio::test]
async fn gone_matches_no_other_error_with_the_same_code() {
    let is_refusing = Arc::new(AtomicBool::new(false));
    let shared = is_refusing.clone();
    let shop = case("fix-gone-matches-any-400", move |call| {
        let error = |message: &str| (400, json!({"code": 3, "message": message}));
        if shared.load(Ordering::Relaxed) {
            return error("Client version is not supported.");
        }
        match editing(call, |_| ()) {
            (404, _) => error("Widget with this ID not Found."),
            (_, body) => (200, body),
        }
    });
    shop.project.json("--fix", 0);
    let (mut core, config) = (provider(&shop).await, json!({"name": "a"}));
    converge(&mut core, &config).await;
    is_refusing.store(true, Ordering::Relaxed);
    assert!(core.refresh(WIDGET).await.is_err());
    is_refusing.store(false, Ordering::Relaxed);
    let (path, _) = only_widget(&shop);
    shop.store().remove(&path);
    converge(&mut core, &config).await;
    assert_ne!(only_widget(&shop).0, path);
}

#[tokio::test]
async fn no_line_keeps_the_members_of_a_removed_object_on_the_server() {
    // A stamp that equals the object's id would be taken for it.
    let mut clock = 5000;
    let shop = case("fix-keeps-removed-grants", move |call| {
        let old = call.objects.get(call.path).cloned().unwrap_or_default();
        let sent = call.body.clone();
        let merged = |name: &str| {
            let both = [&old[name], &sent[name]].map(|one| one.as_object().cloned());
            serde_json::Map::from_iter(both.into_iter().flatten().flatten())
        };
        let mut access = merged("access");
        access.retain(|_, value| !value.is_null() && *value != json!([]));
        access.entry("editors").or_insert(json!(["owner"]));
        clock += 1;
        editing(call, |widget| {
            *widget = json!({"id": widget["id"], "spec": merged("spec"), "access": access});
            widget["spec"]["touched"] = clock.into();
        })
    });
    // The server ignores a null for the whole of `spec`, so its members stay.
    let report = shop.project.json("--fix", 1);
    let checks = &report["resources"]["acme_widget"]["arguments"];
    assert_eq!(
        checks["spec.additional_properties"]["remove"],
        json!({"failed": "not-removed"})
    );
    assert_eq!(checks.to_string().matches("failed").count(), 1, "{checks}");
    let mut core = provider(&shop).await;
    converge(&mut core, &json!({"access": {"viewers": ["guest"]}})).await;
    let plan = core.plan(WIDGET, json!({})).await.unwrap();
    let warnings = core.apply_plan(&plan, json!({})).await.unwrap();
    assert_eq!(warnings, []);
    core.plan(WIDGET, json!({})).await.unwrap().expect_empty();
    assert_eq!(
        only_widget(&shop).1["access"],
        json!({"editors": ["owner"]})
    );
}

#[test]
fn an_example_is_not_sent_as_a_reference_that_a_delete_follows() {
    let shop = case("example-names-existing", |call| {
        let machine = call
            .objects
            .get(call.path)
            .filter(|_| call.method == "DELETE");
        if let Some(disk) = machine.and_then(|one| one["disk"].as_str()) {
            call.objects.remove(&format!("/disks/{disk}"));
        }
        call.usual()
    });
    shop.store().insert("/disks/data".to_owned(), json!({}));
    shop.project.json("", 0);
    assert!(shop.objects().contains_key("/disks/data"));
}

#[test]
fn a_create_that_returns_or_overwrites_the_rule_with_its_network_harms_none() {
    for (name, method, status) in [
        ("get-or-create-201", "GET", 201),
        ("upsert-deletes-existing", "PUT", 200),
    ] {
        let shop = case(name, move |call| {
            let mut rules = call.objects.iter().filter(|_| call.method == "POST");
            let same = rules.find(|(path, one)| {
                path.starts_with("/rules/") && one["cidr"] == call.body["cidr"]
            });
            let Some((path, _)) = same else {
                return call.usual();
            };
            (call.method, call.path) = (method, path.clone().leak());
            (status, call.usual().1)
        });
        let theirs =
            json!({"id": 1, "cidr": "10.0.0.0/24", "allow": true, "description": "office"});
        shop.store().insert("/rules/1".to_owned(), theirs.clone());
        shop.project.command("--yes").output().expect("gen runs");
        assert_eq!(shop.store().remove("/rules/1"), Some(theirs));
        let writes = shop.writes();
        assert!(
            !writes.iter().any(|line| line.ends_with("/rules/1")),
            "{writes:?}"
        );
        shop.assert_untouched();
    }
}

#[test]
fn a_singleton_gets_back_a_value_that_the_document_lacks() {
    let shop = case("singleton-not-restored", |call| {
        if call.method == "PUT" {
            let defaults = json!({"title": "", "signup": false, "require_mfa": false});
            call.objects.insert("/settings".to_owned(), defaults);
        }
        call.usual()
    });
    let before = json!({"title": "Ours", "signup": false, "require_mfa": true});
    shop.store().insert("/settings".to_owned(), before.clone());
    let mapping = "version: 2\nresources: {settings: /settings}";
    shop.project.write("mapping.yaml", mapping);
    shop.project.json("settings", 0);
    assert_eq!(shop.objects()["/settings"], before);
}

/// `safety/secrets.rs` has the pairs of names and values.
#[test]
fn a_secret_in_a_form_response_is_masked() {
    let api = FakeApi::with_log(|request, _| match (request.method(), request.path()) {
        ("GET", "/widgets") => Response::new(200, Json::Array(Vec::new())),
        ("POST", "/widgets") => Response::raw(201, "id=2&client_secret=hunter")
            .header("content-type", "application/x-www-form-urlencoded"),
        _ => Response::empty(404),
    });
    let project = crate::live::Project::new(include_str!("cleanup-reused-id.yaml"), &api.url, &[]);
    let words = "--yes --timeout 2 --verbose --junit junit.xml --html page.html";
    let terminal = printed(&project.output(words, 1));
    assert!(terminal.contains("(sensitive)"), "{terminal}");
    let files = ["junit.xml", "page.html"].map(|file| project.read(file).expect(file));
    for text in files.iter().chain([&terminal]) {
        assert!(!text.contains("hunter"), "{text}");
    }
}
