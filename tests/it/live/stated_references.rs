//! The live test, the pages, the sheet and `gen explain` read the same references.

use super::printed;
use super::shop::{Call, Response, Shop};
use super::updates::vans;
use serde_json::json;

const STATED: &str = "version: 7\nresources: {van: {attributes: {home: {reference: shelf}}}}\n";
const LINK: &str = "[`shop_shelf`](../resources/shelf.md)";

/// Takes only the id of an existing shelf, as a number or a string.
fn checking(call: &mut Call) -> Response {
    for name in ["home", "shelf"] {
        let Some(value) = call.body.get(name).filter(|value| !value.is_null()) else {
            continue;
        };
        let id = value.to_string().replace('"', "");
        if !call.objects.contains_key(&format!("/shelves/{id}")) {
            return (400, json!({name: ["no such object"]}));
        }
    }
    call.usual()
}

fn run(shop: &Shop, words: &str) -> String {
    let mut command = shop
        .project
        .generator(&format!("{words} --mapping mapping.yaml"));
    printed(&command.output().unwrap())
}

/// What the page of a van says about the argument.
fn description(shop: &Shop, argument: &str) -> String {
    let output = run(shop, "provider --out crate --sdk vendored");
    let page = shop
        .project
        .read("crate/docs/resources/van.md")
        .expect(&output);
    let start = format!("- `{argument}` ");
    let line = page.lines().find(|line| line.starts_with(&start));
    line.expect(&page).to_owned()
}

#[test]
fn one_line_reaches_the_test_the_page_the_sheet_and_the_explanation() {
    let shop = vans("home: {type: integer}", &["home"], checking);
    shop.project.write("mapping.yaml", STATED);
    let report = shop.project.json("van --mapping mapping.yaml", 0);
    assert_eq!(
        report["resources"]["shop_van"]["arguments"]["home"]["update"], "proven",
        "{report}"
    );
    shop.assert_untouched();

    assert!(description(&shop, "home").contains(LINK));
    let example = shop
        .project
        .read("crate/examples/resources/shop_van/resource.tf");
    assert!(example.unwrap().contains("home = shop_shelf.example.id"));
    for (words, expected) in [
        ("review van", "refers to shelf.id"),
        ("explain van.home", "it holds the `id` of `shop_shelf`"),
    ] {
        let output = run(&shop, words);
        assert!(output.contains(expected), "{output}");
    }
}

#[test]
fn the_references_in_the_overrides_reach_the_page() {
    for overrides in [
        "rules: [{match: 'shop_van:home', reference: shelf}]",
        "fixtures: [{name: low, of: shelf, create: {}}]\nrules: [{match: '*:home', reference: low.id}]",
        "resources: {shop_van: {create: {home: '{shop_shelf.id}'}}}",
    ] {
        let shop = vans("home: {type: integer}", &[], checking);
        shop.project.write("overrides.yaml", overrides);
        assert!(description(&shop, "home").contains(LINK), "{overrides}");
        shop.project
            .write("mapping.yaml", &STATED.replace("shelf", "false"));
        assert!(!description(&shop, "home").contains(LINK), "{overrides}");
    }
}

#[test]
fn fix_writes_a_guess_once_the_server_has_accepted_it() {
    let shop = vans("shelf: {type: string}", &["shelf"], checking);
    assert!(!description(&shop, "shelf").contains(LINK));
    assert!(run(&shop, "review van").contains("may refer to shelf.id"));
    shop.project
        .json("van shelf --mapping mapping.yaml --fix", 0);
    let mapping = shop.project.read("mapping.yaml").unwrap();
    assert!(mapping.contains("reference: shelf.id"), "{mapping}");
    assert!(description(&shop, "shelf").contains(LINK));
}

#[test]
fn fix_writes_no_guess_that_the_server_has_rejected() {
    let shop = vans("shelf: {type: string}", &["shelf"], |call| {
        if call.body.get("shelf").is_some() {
            return (400, json!({"shelf": ["not a letter from A to F"]}));
        }
        call.usual()
    });
    let mut command = shop
        .project
        .command("van shelf --mapping mapping.yaml --fix --yes");
    let output = command.output().unwrap();
    assert!(!output.status.success(), "{}", printed(&output));
    assert!(
        !shop
            .project
            .read("mapping.yaml")
            .unwrap()
            .contains("reference")
    );
}

#[test]
fn gen_set_shows_the_new_target_and_the_review_stays_accepted() {
    let shop = vans("home: {type: integer}", &[], checking);
    shop.project.write(
        "mapping.yaml",
        "version: 7\nresources: {van: {at: /vans}}\n",
    );
    run(&shop, "review --accept --all");
    let mut set = shop.project.generator("set --mapping mapping.yaml");
    set.arg("resources: {van: {attributes: {home: {reference: shelf}}}}");
    let output = printed(&set.output().unwrap());
    assert!(output.contains("van.home -> shelf.id"), "{output}");
    let mut check = shop
        .project
        .generator("review --check --mapping mapping.yaml");
    let output = check.output().unwrap();
    assert!(output.status.success(), "{}", printed(&output));
}
