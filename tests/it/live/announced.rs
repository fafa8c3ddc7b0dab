//! `--fix` sends only what its dry run prints, and writes only lines that suit every user.

use super::printed;
use super::shop::Shop;
use super::updates::{entry, vans};
use serde_json::{Value as Json, json};

fn with_default(property: &'static str, kind: &str, value: Json) -> Shop {
    vans(&format!("{property}: {{type: {kind}}}"), &[], move |call| {
        if call.method == "POST" && call.body[property].is_null()
            || call
                .body
                .get(property)
                .is_some_and(|own| own.is_null() || own == "")
        {
            call.body[property] = value.clone();
        }
        call.usual()
    })
}

#[test]
fn a_type_that_is_ignored_by_name_gets_no_request() {
    let shop = vans("", &[], |call| call.usual());
    shop.project.edit_document(|document| {
        let paths = &mut document["paths"];
        paths["/vans"]["post"] =
            json!({"responses": {"201": {"$ref": "#/components/responses/Van"}}});
        paths["/vans/{id}"]["parameters"][0]["schema"]["type"] = "string".into();
        paths["/vans/{id}"]["put"] = paths["/vans/{id}"]["patch"].clone();
    });
    shop.project.write("mapping.yaml", "ignore: [van]");
    let text = printed(&shop.project.output("--fix --dry-run", 0));
    assert!(!text.contains("/vans"), "{text}");
    assert!(shop.project.json("--fix", 0)["unresolved"].is_null());
    assert!(
        shop.api
            .take()
            .iter()
            .all(|(line, _)| !line.contains("/vans"))
    );
}

#[test]
fn an_ignored_list_is_not_read() {
    let shop = vans("", &[], |call| call.usual());
    shop.project.write("mapping.yaml", "ignore: [GET /shelves]");
    assert_eq!(shop.project.json("shelf --fix", 0)["passed"], 1);
    assert!(
        shop.api
            .take()
            .iter()
            .all(|(line, _)| line != "GET /shelves")
    );
}

#[test]
fn the_dry_run_has_the_resources_own_create_and_no_bulk_delete() {
    let shop = super::cases::case("login-below-collection", |call| call.usual());
    shop.project
        .write("mapping.yaml", "resources: {badge: /badges}");
    let text = printed(&shop.project.output("badge --fix --dry-run", 0));
    assert!(
        text.contains("  POST /badges\n") && !text.contains("DELETE /badges\n"),
        "{text}"
    );
    assert_eq!(shop.project.json("badge --fix", 0)["passed"], 1);
    let writes = shop.writes();
    assert!(
        !writes
            .iter()
            .any(|line| line.contains("provision") || line == "DELETE /badges"),
        "{writes:?}"
    );
}

#[test]
fn the_user_who_runs_the_test_is_no_default() {
    for (property, kind, value) in [
        ("created_by", "integer", json!(7)),
        ("approved_by", "string", json!("ann")),
        ("creator", "string", json!("ann")),
    ] {
        let shop = with_default(property, kind, value.clone());
        let report = shop.project.json("van --fix", 0);
        assert_ne!(
            entry(&shop, "van")["attributes"][property]["default"],
            value,
            "{report}"
        );
    }
}

#[test]
fn a_word_of_the_error_makes_no_argument_required() {
    let shop = vans(
        "hue: {type: string}, required: {type: boolean}",
        &[],
        |call| match call.method == "POST" && call.body["hue"].is_null() {
            true => (400, json!({"hue": ["This field is required."]})),
            false => call.usual(),
        },
    );
    let report = shop.project.json("van --fix", 0);
    let attributes = &entry(&shop, "van")["attributes"];
    assert_eq!(attributes["hue"]["required"], true, "{report}");
    assert_eq!(attributes["required"]["required"], Json::Null, "{report}");
}

#[test]
fn a_line_that_the_user_has_removed_is_only_suggested() {
    let shop = with_default("finish", "string", json!("matt"));
    shop.project.json("van --fix --record", 0);
    assert_eq!(
        entry(&shop, "van")["attributes"]["finish"]["default"],
        "matt"
    );

    shop.project.write("mapping.yaml", "version: 4\n");
    let report = shop.project.json("van --fix", 1).to_string();
    assert!(report.contains("not written again"), "{report}");
    assert_eq!(entry(&shop, "van"), Json::Null);

    shop.project.write("live.fixes.yaml", "");
    shop.project.json("van --fix", 0);
    assert_eq!(
        entry(&shop, "van")["attributes"]["finish"]["default"],
        "matt"
    );
}

#[test]
fn the_dry_run_asks_for_the_values_of_a_singleton() {
    let shop = Shop::start(|call| call.usual());
    shop.project.edit_document(|document| {
        document["components"]["schemas"]["Settings"]["properties"]["size"] =
            json!({"type": "integer"});
    });
    shop.project.write(
        "mapping.yaml",
        "version: 6\nresources: {settings: /settings}",
    );
    let text = printed(&shop.project.output("settings --dry-run", 0));
    assert!(
        text.contains("`size` (settings): needs a value from you"),
        "{text}"
    );
    assert!(!text.contains("`title` (settings)"), "{text}");
}

#[test]
fn a_long_run_says_at_once_why_a_type_is_incomplete() {
    let shop = vans("force: {type: boolean}", &[], |call| call.usual());
    shop.project.edit_document(|document| {
        for name in [
            "ants", "bees", "cats", "dogs", "eels", "figs", "hats", "jars",
        ] {
            for end in ["", "/{id}"] {
                let item = document["paths"][format!("/shelves{end}")].clone();
                document["paths"][format!("/{name}{end}")] = item;
            }
        }
    });
    let output = shop.project.output("--yes", 0);
    let progress = String::from_utf8_lossy(&output.stderr);
    let mut lines = progress
        .lines()
        .skip_while(|line| !line.contains("shop_van: incomplete"));
    let reason = lines.nth(1).unwrap_or_default();
    assert!(
        reason.contains("not verified: `force`: needs a value from you"),
        "{progress}"
    );
}
