//! What `gen` reports about a crate's hand-written code, and what that code can reach.

use super::shop::Shop;
use super::{Project, printed};
use serde_json::{Value as Json, json};
use std::os::unix::fs::PermissionsExt as _;

#[track_caller]
fn run(project: &Project, words: &str) -> String {
    let output = project.generator(words).output().unwrap();
    assert!(output.status.success(), "{}", printed(&output));
    printed(&output)
}

fn generated(mapping: &str) -> Shop {
    let shop = Shop::start(|call| call.usual());
    shop.project
        .write("mapping.yaml", &format!("version: 4\n{mapping}"));
    run(&shop.project, "provider --out out --sdk 0.1");
    shop
}

fn script(project: &Project, name: &str, code: &str) -> std::path::PathBuf {
    project.write(name, &format!("#!/bin/sh\n{code}\n"));
    let path = project.folder.path().join(name);
    std::fs::set_permissions(&path, std::fs::Permissions::from_mode(0o700)).unwrap();
    path
}

#[test]
fn a_hand_written_type_is_named_as_not_compared_and_not_tested() {
    let shop = generated("custom: {resources: [broom]}");
    let text = run(&shop.project, "diff out");
    assert!(
        text.contains("not compared: resource `shop_broom` is hand-written"),
        "{text}"
    );
    assert_eq!(
        shop.project.json("--quick", 0)["not_tested"],
        json!(["shop_broom"])
    );
}

#[test]
fn hand_written_types_are_compared_by_the_schema_of_the_built_provider() {
    let kiosk = tests::build::root().join("generated/terraform-provider-kiosk");
    let shop = Shop::start(|call| call.usual());
    let strength = json!({"type": "number", "required": true});
    let blend = json!({"version": 0, "block": {"attributes": {"intensity": strength}}});
    let provider = json!({"resource_schemas": {"kiosk_blend": blend}});
    let schema = json!({"format_version": "1.0", "provider_schemas": {"example/kiosk": provider}});
    shop.project.write("schema.json", &schema.to_string());
    let artifact = json!({"executable": tests::build::program("terraform-provider-kiosk")});
    let log = shop.project.folder.path().join("cargo.log");
    let cargo = format!("echo \"$1\" >> '{}'; echo '{artifact}'", log.display());
    let output = std::process::Command::new(tests::build::program("gen"))
        .args(["diff", "--format", "json", "schema.json"])
        .arg(kiosk)
        .env("CARGO", script(&shop.project, "cargo", &cargo))
        .current_dir(shop.project.folder.path())
        .output()
        .unwrap();
    let result: Json =
        serde_json::from_slice(&output.stdout).unwrap_or_else(|_| panic!("{}", printed(&output)));
    let mut changes = result["changes"].as_array().unwrap().iter();
    let change = changes
        .find(|change| change["name"] == "kiosk_blend" && change["attribute"] == "intensity");
    assert_eq!(
        change.map(|change| &change["breaking"]),
        Some(&json!(true)),
        "{result}"
    );
    assert_eq!(result["not_compared"], Json::Null);
    // A shared target folder may have the build of another crate with this name.
    assert_eq!(shop.project.read("cargo.log").unwrap(), "clean\nbuild\n");
}

#[test]
fn a_module_beside_the_hooks_is_compiled_unless_it_has_the_hooks_of_no_resource() {
    let shop = generated("resources: {van: {hooks: [plan]}}");
    let project = &shop.project;
    project.write("out/src/hooks/labels.rs", "pub fn label() {}\n");
    project.write("out/src/hooks/lorry.rs", "pub fn plan() {}\n");
    let text = run(project, "provider --out out");
    assert!(
        text.contains("lorry.rs` is not compiled") && !text.contains("labels.rs"),
        "{text}"
    );
    let list = project.read("out/src/hooks/mod.rs").unwrap();
    assert!(
        list.ends_with("pub mod van;\n\n#[allow(dead_code)]\npub mod labels;\n"),
        "{list}"
    );
    assert_eq!(
        project.read("out/src/hooks/labels.rs").unwrap(),
        "pub fn label() {}\n"
    );
    run(project, "provider --out out --check");
}

#[test]
fn the_process_of_the_hooks_has_no_credential() {
    let provider = "provider: {tls: [client_certificate], extra_headers: true, hooks: [before_request], arguments: {signing_key: {}}}";
    let shop = generated(&format!(
        "{provider}\nresources: {{van: {{hooks: [before_create]}}}}"
    ));
    let project = &shop.project;
    let model: Json = serde_yaml::from_str(&project.read("out/model.yaml").unwrap()).unwrap();
    let connection =
        ["certificate_key", "extra_headers"].map(|key| &model["connection"][key]["environment"]);
    let mut names = Vec::from_iter(connection.map(|name| name.as_str().unwrap()));
    names.extend(["SHOP_TOKEN", "SHOP_SIGNING_KEY"]);
    let seen = project.folder.path().join("seen");
    let program = script(project, "hooks", &format!("env > '{}'", seen.display()));
    let artifact = json!({"profile": {"test": true}, "executable": program});
    let mut command = project.generator("test van --lock out");
    command.env(
        "CARGO",
        script(project, "cargo", &format!("echo '{artifact}'")),
    );
    let output = command
        .envs(names.iter().map(|name| (name, "")))
        .output()
        .unwrap();
    let seen = project
        .read("seen")
        .unwrap_or_else(|| panic!("{}", printed(&output)));
    assert!(names.iter().all(|name| !seen.contains(name)), "{seen}");
}

#[test]
fn the_first_example_has_the_mapped_credential_and_no_deprecated_one() {
    for (description, mapping) in [
        ("Deprecated.", ""),
        ("A key.", "provider: {auth: {second: {scheme: second}}}"),
    ] {
        let shop = Shop::start(|call| call.usual());
        shop.project.edit_document(|document| {
            let key = |name, text| json!({"type": "apiKey", "in": "header", "name": name, "description": text});
            document["components"]["securitySchemes"] =
                json!({"first": key("X-First", description), "second": key("X-Second", "Replaces the deprecated key.")});
            document["security"] = json!([{"first": []}, {"second": []}]);
        });
        shop.project
            .write("mapping.yaml", &format!("version: 5\n{mapping}"));
        run(&shop.project, "provider --out out --sdk 0.1");
        let page = shop.project.read("out/docs/index.md").unwrap();
        let (_, block) = page.split_once("provider \"shop\" {").unwrap();
        let (example, _) = block.split_once('}').unwrap();
        assert!(
            example.contains("second") && !example.contains("first"),
            "{example}"
        );
    }
}
