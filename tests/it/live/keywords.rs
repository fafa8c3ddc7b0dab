//! The guard against overwriting finds a keyword at any depth, and fails a type only if no other value can show that it
//! is no key.

use super::shop::Shop;
use super::updates::shop;
use super::upserts::{created_by, fill, harmless_run};
use super::{printed, sound};
use serde_json::{Value as Json, json};

const ROLE: &str = "role: {type: string, enum: [parent, child], nullable: true}";
const GIVEN_ROLE: &str = "resources: {shop_shelf: {create: {role: parent}}}";

#[test]
fn no_create_has_a_taken_keyword_inside_an_object() {
    let target = "target: {type: object, required: [type], properties: {type: {type: string, enum: [mail, sms, chat]}}}";
    let shop = shop(target, false, created_by(&["target"]));
    fill(&shop, &["target"], json!([{"target": {"type": "mail"}}]));
    assert_eq!(sound(&harmless_run(&shop, "shelf", 0)), 1);
}

#[test]
fn no_create_has_a_taken_keyword_inside_a_collection() {
    let keyword = "{type: string, enum: [mail, sms, chat, fax]}";
    let object = format!("{{type: object, required: [type], properties: {{type: {keyword}}}}}");
    for (schema, theirs) in [
        (format!("array, items: {keyword}"), json!(["fax", "mail"])),
        (
            format!("array, items: {object}"),
            json!([{"type": "fax"}, {"type": "mail"}]),
        ),
        (
            format!("object, additionalProperties: {object}"),
            json!({"a": {"type": "mail"}}),
        ),
    ] {
        for required in [&["targets"][..], &[]] {
            let shop = shop(&format!("targets: {{type: {schema}}}"), false, |call| {
                let sent = call.body["targets"].to_string();
                let shares_keyword = |shelf: &&mut Json| {
                    let stored = shelf["targets"].to_string();
                    let mut keywords = ["mail", "sms", "chat", "fax"].into_iter();
                    keywords.any(|keyword| sent.contains(keyword) && stored.contains(keyword))
                };
                match call.objects.values_mut().find(shares_keyword) {
                    Some(theirs) if call.method == "POST" => {
                        theirs["name"] = call.body["name"].clone();
                        (201, theirs.clone())
                    }
                    _ => call.usual(),
                }
            });
            fill(&shop, required, json!([{"targets": theirs}]));
            let before = shop.objects();
            let output = shop.project.command("shelf --yes").output();
            let report = printed(&output.expect("gen runs"));
            assert_eq!(shop.objects(), before, "{schema}: {report}");
            assert!(report.contains("1 passed"), "{schema}: {report}");
        }
    }
}

#[test]
fn another_member_shows_that_a_given_one_is_no_key() {
    let shop = shop(ROLE, false, |call| call.usual());
    fill(&shop, &[], json!([{"role": "parent"}, {}]));
    shop.project.write("overrides.yaml", GIVEN_ROLE);
    let report = harmless_run(&shop, "box --overrides overrides.yaml", 0);
    assert_eq!(sound(&report), 1, "{report}");
    let mut creates = shop.api.take();
    creates.retain(|(line, _)| line == "POST /shelves");
    let roles: Vec<_> = creates
        .iter()
        .map(|(_, body)| body["role"].as_str())
        .collect();
    assert_eq!(roles[..3], [Some("child"), Some("child"), Some("parent")]);
}

#[test]
fn an_argument_that_only_a_rejected_free_value_needed_leaves_the_creates() {
    let properties =
        "mode: {type: string, enum: [plain, custom], default: plain}, engine: {type: string}";
    let shop = shop(properties, false, |call| {
        if call.method != "POST" || call.body["mode"] != "custom" {
            return call.usual();
        }
        let message = match call.body["engine"] {
            Json::Null => "engine is required",
            _ => "this edition cannot do that",
        };
        (400, json!({"message": message}))
    });
    fill(&shop, &[], json!([{"mode": "plain"}]));
    let report = printed(&shop.project.command("shelf --yes").output().unwrap());
    let mut creates = shop.api.take();
    creates.retain(|(line, _)| line == "POST /shelves");
    assert_eq!(creates[0].1["mode"], "custom", "{report}");
    let accepted = creates.iter().find(|(_, body)| body["mode"] != "custom");
    assert_eq!(accepted.unwrap().1["engine"], Json::Null, "{report}");
    assert!(!report.contains("lacks `engine`"), "{report}");
}

fn keyed_by_role() -> Shop {
    let shop = shop(ROLE, false, created_by(&["role"]));
    fill(&shop, &[], json!([{"role": "parent"}, {}]));
    shop.project.write("overrides.yaml", GIVEN_ROLE);
    shop
}

#[test]
fn a_withheld_create_asks_once_for_its_own_argument() {
    for type_name in ["shelf", "box"] {
        let shop = keyed_by_role();
        let before = shop.objects();
        let words = format!("{type_name} -y --overrides overrides.yaml");
        let text = printed(&shop.project.output(&words, 1));
        assert_eq!(shop.objects(), before, "{text}");
        let rule = r#"{match: "shelf:role", shared: true}"#;
        assert_eq!(text.matches(rule).count(), 1, "{text}");
        assert!(!text.contains("name: VALUE"), "{text}");
    }
}

#[test]
fn the_dry_run_names_a_keyword_without_a_second_value() {
    let shop = keyed_by_role();
    let preview = |overrides: &str| {
        shop.project.write("overrides.yaml", overrides);
        printed(
            &shop
                .project
                .output("--dry-run --overrides overrides.yaml", 0),
        )
    };
    let rule = r#"{match: "shelf:role", shared: true}"#;
    let text = preview(GIVEN_ROLE);
    assert_eq!(text.matches(rule).count(), 1, "{text}");
    let text = preview(&format!("{GIVEN_ROLE}\nrules: [{rule}]"));
    assert!(!text.contains("shared: true"), "{text}");
}
