//! `gen test` with the hooks of a crate, and without it.

use super::shop::Shop;
use super::{printed, sound};
use serde_json::json;
use std::os::unix::fs::PermissionsExt as _;
use tests::build;

const MAPPING: &str = "
provider: {hooks: [before_request]}
resources:
  shelf:
    at: /shelves
    hooks: [before_create, before_update, before_read, before_delete, after_read, after_delete, plan, plan.name,
      validate.name, encode.name, decode.name]
";

/// The server wants `key` for each shelf, a mark after its name, and `description` as `note`.
const SHELF: &str = r#"
use crate::keys::shelf::{ID, NAME};
use tfsdk_rest::hooks::*;

pub fn has(fault: &str) -> bool { std::env::var("FAULT").is_ok_and(|name| name == fault) }
fn fail(fault: &str) -> Outcome { if has(fault) { Err(format!("planted in {fault}")) } else { Ok(()) } }
fn rename(object: &mut Json, from: &str, to: &str) {
    if let Some(value) = object.as_object_mut().unwrap().shift_remove(from) { object.insert(to, value); }
}
pub fn before_create(call: &mut Outgoing, _: Known<'_>) -> Outcome {
    assert!(std::env::var("SHOP_TOKEN").is_err());
    rename(call.body().unwrap(), "description", "/note");
    if has("name") { call.body().unwrap().insert("/name", "example"); }
    Ok(())
}
pub fn before_update(call: &mut Outgoing, known: Known<'_>) -> Outcome {
    assert!(!has("panic"), "planted");
    if has("exit") { std::process::exit(1); }
    rename(call.body().unwrap(), "description", "/note");
    if has("value") { call.body().unwrap().insert("/note", "wrong"); }
    before_read(call, known)
}
pub fn before_read(call: &mut Outgoing, known: Known<'_>) -> Outcome {
    let id = known.prior.get(ID).into_known().or(known.config.get(ID).into_known());
    call.query("key", &id.ok_or("no id")?.to_string());
    Ok(())
}
pub fn before_delete(call: &mut Outgoing, known: Known<'_>) -> Outcome { before_read(call, known) }
pub fn after_read(object: &mut Json, _: Known<'_>) -> Outcome { rename(object, "note", "/description"); Ok(()) }
pub fn after_delete(_: Known<'_>) -> Outcome { fail("after_delete") }
pub fn plan(planning: &mut Planning<'_>) -> Outcome {
    if has("plan") { planning.reject(NAME, "planted in plan"); }
    Ok(())
}
pub fn plan_name(_: &mut AttributePlan<'_>) -> Outcome { fail("plan.name") }
pub fn validate_name(_: &Value, _: Object<'_>) -> Outcome { fail("validate.name") }
pub fn encode_name(value: &mut Json) -> Outcome { *value = format!("{}!", value.as_str().unwrap()).into(); Ok(()) }
pub fn decode_name(value: &mut Json) -> Outcome { *value = value.as_str().unwrap().trim_end_matches('!').into(); Ok(()) }
"#;

const BEFORE_REQUEST: &str = r#"
use super::shelf::has;
use tfsdk_rest::hooks::*;

pub fn before_request(attempt: &mut Attempt<'_>) -> Outcome {
    match attempt.method() {
        "PATCH" if has("path") => attempt.set_url("/shelves/1?key=1")?,
        "PATCH" if has("prefix") => attempt.set_url(&format!("/other{}", attempt.target()))?,
        "PATCH" if has("query") => attempt.set_url("?key=1")?,
        "POST" if has("method") => attempt.set_method("DELETE")?,
        "POST" if has("body") => attempt.set_body("{\"name\": \"example\"}"),
        _ => {}
    }
    attempt.set_url(&format!("/signed{}", attempt.target()))
}
"#;

fn generate(shop: &Shop, mapping: &str) {
    shop.project.write("mapping.yaml", mapping);
    let mut command = shop.project.generator("provider --out crate");
    let output = command
        .arg("--sdk")
        .arg(build::root().join("sdk"))
        .output()
        .unwrap();
    assert!(output.status.success(), "{}", printed(&output));
}

/// Replaces Cargo, which would compile the SDK again, by a script.
fn set_cargo(shop: &mut Shop, script: &str) {
    shop.project
        .write("cargo", &format!("#!/bin/sh\n{script}\n"));
    let path = shop.project.folder.path().join("cargo");
    std::fs::set_permissions(&path, std::fs::Permissions::from_mode(0o755)).unwrap();
    shop.project
        .environment
        .push(("CARGO", path.display().to_string()));
}

fn shop_that_needs_hooks() -> Shop {
    let mut shop = Shop::start(|call| {
        let Some(path) = call.path.strip_prefix("/signed") else {
            return (401, json!({"message": "not signed"}));
        };
        call.path = path;
        let is_accepted = match path.strip_prefix("/shelves/") {
            Some(id) if !id.contains('/') => call.query == format!("key={id}"),
            _ => path != "/shelves" || call.body.get("description").is_none(),
        };
        if is_accepted {
            call.usual()
        } else {
            (400, json!({"message": "no"}))
        }
    });
    // The tested provider has data sources that the crate lacks.
    generate(&shop, &format!("{MAPPING}generate: {{data_sources: none}}"));
    shop.project.write("mapping.yaml", MAPPING);
    shop.project.write("crate/src/hooks/shelf.rs", SHELF);
    shop.project
        .write("crate/src/hooks/before_request.rs", BEFORE_REQUEST);
    let program = build::linked_tests(&shop.project.folder.path().join("crate"), "src/main.rs");
    let artifact = json!({"profile": {"test": true}, "executable": program});
    set_cargo(&mut shop, &format!("echo '{artifact}'"));
    shop
}

#[track_caller]
fn assert_found(shop: &mut Shop, fault: &str, expected: &str) {
    shop.project.environment.push(("FAULT", fault.to_owned()));
    let report = shop.project.json("shelf --lock crate", 1).to_string();
    assert!(report.contains(expected), "{fault}: {report}");
    shop.assert_untouched();
}

#[test]
fn hooks_are_proven_and_cannot_write_to_a_foreign_object() {
    let mut shop = shop_that_needs_hooks();
    let report = shop.project.json("shelf box --lock crate", 0);
    assert_eq!(sound(&report), 2, "{report}");
    let checks = &report["resources"]["shop_shelf"]["arguments"]["description"];
    assert_eq!([&checks["update"], &checks["drift"]], ["proven"; 2]);
    assert_found(&mut shop, "path", "hook changed the path");
}

#[test]
fn without_the_crate_a_resource_is_listed_once_and_keeps_its_record() {
    let shop = Shop::start(|call| call.usual());
    let project = &shop.project;
    project.edit_document(|document| {
        document["components"]["schemas"]["Shelf"]["properties"]["van_id"] =
            json!({"type": "integer", "nullable": true});
    });
    project.write(
        "mapping.yaml",
        "resources: {shelf: {at: /shelves, hooks: [validate.name]}}",
    );
    assert_eq!(sound(&project.json("--record", 0)), 3);
    let recorded = project.read("live.record.yaml").unwrap();
    for (entry, unrun) in [
        ("shelf: {at: /shelves", "shop_box, shop_shelf"),
        ("van: {at: /vans", "shop_van"),
    ] {
        project.write(
            "mapping.yaml",
            &format!("resources: {{{entry}, hooks: [after_read]}}}}"),
        );
        let text = printed(&project.output("--yes --record", 0));
        assert!(text.contains(&format!("hooks: {unrun}\n")), "{text}");
        assert!(
            text.contains("--lock CRATE\n") && text.contains("\n0 worse"),
            "{text}"
        );
        assert!(!text.contains("skipped: its hooks"), "{text}");
        let kept = project.read("live.record.yaml").unwrap();
        assert_eq!(
            kept.matches(": proven").count(),
            recorded.matches(": proven").count()
        );
    }
}

#[test]
fn a_crate_that_cannot_run_is_reported() {
    const HOOKED: &str = "resources: {shelf: {at: /shelves, hooks: [plan]}}";
    let mut shop = Shop::start(|call| call.usual());
    generate(&shop, HOOKED);
    let run = |shop: &Shop, name: &str, code: i32, expected: &str| {
        let text = printed(
            &shop
                .project
                .output(&format!("{name} --yes --lock crate"), code),
        );
        assert!(text.contains(expected), "{text}");
    };
    set_cargo(&mut shop, "echo mismatched types >&2; [ $1 = --version ]");
    run(&shop, "shelf", 1, "mismatched types");
    assert!(shop.writes().is_empty());
    shop.project.write(
        "mapping.yaml",
        &HOOKED.replace(']', "], attributes: {name: {replace: true}}"),
    );
    run(&shop, "van", 0, "a mapping that it does not have");
    shop.project
        .write("mapping.yaml", &HOOKED.replace("plan", "after_read"));
    run(&shop, "shelf", 1, "is out of date, so its hooks do not run");
    shop.project.write("mapping.yaml", HOOKED);
    set_cargo(&mut shop, "exit 127");
    run(&shop, "shelf", 1, "without Cargo");

    let file = "crate/tests/known_failures.yaml";
    shop.project.write(
        file,
        "shop_shelf: 'create: timeout'\nshop_van: 'create: timeout'",
    );
    shop.project
        .generator("test --lock crate --record")
        .output()
        .unwrap();
    let known = shop.project.read(file).unwrap();
    assert!(
        known.contains("shop_shelf") && !known.contains("shop_van"),
        "{known}"
    );
}

mod exhaustive {
    use super::*;

    #[test]
    #[ignore = "slow"]
    fn each_fault_of_a_hook_is_found_without_harm() {
        let mut shop = shop_that_needs_hooks();
        for (fault, expected) in [
            ("value", "wrong"),
            ("name", "an existing object has the same"),
            ("prefix", "hook changed the path"),
            ("query", "hook changed a query parameter"),
            ("method", "hook changed the method"),
            ("body", "hook changed a value in the body"),
            ("panic", "it panicked: planted"),
            ("exit", "the process of the hooks has ended"),
            ("after_delete", "planted in after_delete"),
            ("plan", "Invalid attribute value: planted in plan"),
            ("plan.name", "planted in plan.name"),
            ("validate.name", "planted in validate.name"),
        ] {
            assert_found(&mut shop, fault, expected);
        }
        shop.project
            .generator("test --lock crate --record")
            .output()
            .unwrap();
        let known = shop
            .project
            .read("crate/tests/known_failures.yaml")
            .unwrap();
        assert!(known.contains("planted in validate.name"), "{known}");
    }
}
