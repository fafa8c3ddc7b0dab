//! What a live run prints, and where the mock defers to it.

use super::printed;
use super::shop::Shop;
use serde_json::json;

#[test]
fn a_rejected_value_shows_the_exchange_and_the_override_that_then_works() {
    let shop = Shop::start(|call| match call.body["name"].as_str() {
        Some(name) if !name.ends_with(".zone") => {
            (422, json!({"message": "name must end in <zone>\u{1b}[2J"}))
        }
        _ => call.usual(),
    });
    let text = printed(&shop.project.output("van --yes --junit junit.xml", 1));
    for part in [
        "request:  POST /vans {",
        "response: 422 {",
        "override: resources: {shop_van: {create: {name: VALUE}}}",
    ] {
        assert!(text.contains(part), "{part}: {text}");
    }
    assert!(!text.contains('\u{1b}'));
    let junit = shop.project.read("junit.xml").expect("a report");
    assert!(
        junit.contains("name=\"create\"><failure") && junit.contains("&lt;zone&gt;"),
        "{junit}"
    );

    shop.project.write(
        "overrides.yaml",
        "resources: {shop_van: {create: {name: '{unique}.zone'}}}",
    );
    assert_eq!(
        shop.project.json("van --overrides overrides.yaml", 0)["passed"],
        1
    );
    shop.assert_untouched();
}

#[test]
fn a_name_is_respelled_until_the_server_takes_it() {
    let shop = Shop::start(|call| match call.body["name"].as_str() {
        Some(name) if name.contains('-') => (400, json!({"message": "name must be alphanumeric"})),
        _ => call.usual(),
    });
    assert_eq!(shop.project.json("van", 0)["passed"], 1);
}

#[test]
fn the_mock_invents_no_location_and_defers_a_mapping_that_relies_on_one() {
    let created = "responses: {'201': {$ref: '#/components/responses/Shelf'}}";
    let document =
        include_str!("shop.yaml").replace(created, "responses: {'201': {description: Created.}}");
    let project = super::Project::new(&document, "", &[]);
    let run = || project.generator("test van").output().expect("gen runs");
    project.write("mapping.yaml", "resources: {van: /vans}");
    assert_eq!(run().status.code(), Some(1), "{}", printed(&run()));
    project.write(
        "mapping.yaml",
        "resources: {van: {at: /vans, id: 'header:Location'}}",
    );
    let output = run();
    assert!(
        output.status.success() && printed(&output).contains("needs a live test"),
        "{}",
        printed(&output)
    );
}

#[test]
fn an_override_can_contain_an_attribute_of_another_object() {
    let shop = Shop::start(|call| {
        let text = call.body["description"].as_str().unwrap_or_default();
        let shelf = call.objects.get(&text.replace("for ", "/shelves/"));
        let is_own = shelf.is_some_and(|one| one["name"] != "example");
        match (call.method, call.path) {
            ("POST", "/vans") if !is_own => (422, json!({})),
            _ => call.usual(),
        }
    });
    shop.project.write(
        "overrides.yaml",
        "resources: {shop_van: {create: {description: 'for {shop_shelf.id}'}}}",
    );
    assert_eq!(
        shop.project.json("van --overrides overrides.yaml", 0)["passed"],
        1
    );
    shop.assert_untouched();
}

#[test]
#[ignore = "needs Terraform"]
fn the_real_terraform_finds_what_the_harness_finds() {
    let shop = Shop::start(|call| {
        if let ("PATCH", Some(body)) = (call.method, call.body.as_object_mut()) {
            body.remove("name");
        }
        call.usual()
    });
    let [own, real] = ["shelf", "shelf --terraform"].map(|words| {
        let mut steps = shop.project.json(words, 1)["resources"]["shop_shelf"]["steps"].take();
        assert_eq!(steps["rename"].take()["failed"][0]["attribute"], "name");
        steps
    });
    assert_eq!((&real, &real["drift"]), (&own, &json!("passed")));
    shop.assert_untouched();
}

#[test]
fn progress_is_json_where_the_report_is() {
    let mut is_first = true;
    let shop = Shop::start(move |call| {
        if call.method == "POST" && std::mem::take(&mut is_first) {
            std::thread::sleep(std::time::Duration::from_secs(11));
        }
        call.usual()
    });
    let output = shop
        .project
        .command("van --yes --format json")
        .output()
        .unwrap();
    let errors = String::from_utf8_lossy(&output.stderr);
    assert!(errors.contains("testing shop_van"), "{errors}");
    for line in errors.lines() {
        assert!(
            serde_json::from_str::<serde_json::Value>(line).is_ok(),
            "{line}"
        );
    }
}

#[test]
fn a_long_body_shows_the_properties_that_the_failure_is_about() {
    let shop = Shop::start(|call| {
        let (status, mut body) = call.usual();
        if let Some(object) = body.as_object_mut().filter(|all| all.contains_key("name")) {
            let padding = json!({"about": "long ".repeat(200)});
            let mut padded = padding.as_object().unwrap().clone();
            padded.append(object);
            padded.insert("name".to_owned(), json!("another"));
            body = padded.into();
        }
        (status, body)
    });
    let text = printed(&shop.project.output("van --yes --verbose", 1));
    let response = text.lines().find(|line| line.contains("response:"));
    let response = response.unwrap_or_else(|| panic!("{text}"));
    assert!(response.contains(r#""name":"another""#), "{text}");
    assert!(
        response.ends_with("(excerpt)") && !response.contains("long"),
        "{text}"
    );
}
