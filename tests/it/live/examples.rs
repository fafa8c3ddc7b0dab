//! The live test applies the example on each page, and `--fix` corrects it with values that may be published.

use super::shop::{Call, Shop};
use super::updates::vans;
use serde_json::{Value as Json, json};

fn stated_example(shop: &Shop) -> Json {
    let mapping = shop.project.read("mapping.yaml").expect("a mapping");
    let mapping: Json = serde_yaml::from_str(&mapping).expect("YAML");
    mapping["resources"]["van"]["docs"]["example"].clone()
}

fn page(shop: &Shop) -> String {
    let words = "provider --out crate --no-lock --sdk https://git.example/sdk#abc123";
    let output = shop.project.generator(words).output().expect("gen runs");
    assert!(output.status.success(), "{}", super::printed(&output));
    let page = shop.project.read("crate/docs/resources/van.md");
    page.expect("a page")
}

#[test]
fn a_name_that_the_server_rejects_gets_the_shape_that_it_has_accepted() {
    let shop = vans("", &[], |call: &mut Call| {
        match call.body["name"].as_str() {
            Some(name) if !name.ends_with('.') => (422, json!({"name": ["must end in a dot"]})),
            _ => call.usual(),
        }
    });
    let report = shop.project.json("van", 0);
    let notes = report["resources"]["shop_van"]["notes"].to_string();
    assert!(
        notes.contains("example was rejected with its value of `name`")
            && notes.contains("my-van.example.com."),
        "{report}"
    );
    assert_eq!(stated_example(&shop), Json::Null);

    shop.project.json("van --fix", 0);
    assert_eq!(
        stated_example(&shop),
        json!({"name": "my-van.example.com."})
    );
    assert!(page(&shop).contains("name = \"my-van.example.com.\""));

    let report = shop.project.json("van", 0);
    let notes = report["resources"]["shop_van"]["notes"].to_string();
    assert!(!notes.contains("example"), "{report}");
    shop.assert_untouched();
}

#[test]
fn proven_values_replace_invented_ones_but_no_secret_or_value_of_this_server() {
    let properties = "engine: {type: string}, password: {type: string}, depot_host: {type: string}, \
        garage: {type: string}, seats: {type: integer}, callback: {type: string}, \
        settings: {type: object, additionalProperties: {type: string}}";
    let required = [
        "engine",
        "password",
        "depot_host",
        "garage",
        "callback",
        "settings",
    ];
    let shop = vans(properties, &required, |call: &mut Call| call.usual());
    let overrides = "resources:
      shop_van:
        create:
          engine: diesel
          seats: 3
          callback: '{sink}/arrived'
          password: hunter-2
          depot_host: depot.corp.internal
          garage: north-7
          settings: {mode: eco, contact: ann@corp.internal}";
    shop.project.overridden("van --fix", overrides, 0);
    let expected = json!({
        "name": "my-van", "engine": "diesel", "seats": 3, "callback": "https://www.example.com/arrived",
        "password": null, "depot_host": null, "garage": null, "settings": null,
    });
    assert_eq!(stated_example(&shop), expected);
    let page = page(&shop);
    assert!(
        page.contains("= \"diesel\"") && page.contains("= var.garage"),
        "{page}"
    );
    for private in ["hunter", "corp.internal", "north-7", "127.0.0.1"] {
        assert!(!page.contains(private), "{page}");
    }
    shop.assert_untouched();
}

#[test]
fn a_value_that_the_server_does_not_store_is_not_published() {
    let properties = "seats: {type: integer}, axles: {type: integer}";
    let shop = vans(properties, &[], |call: &mut Call| {
        if let Some(axles) = call.body.get_mut("axles") {
            *axles = json!(9);
        }
        call.usual()
    });
    let overrides = "resources: {shop_van: {create: {seats: 3, axles: 2}}}";
    let report = shop.project.overridden("van", overrides, 1);
    let notes = report["resources"]["shop_van"]["notes"].to_string();
    assert!(notes.contains("{name: my-van, seats: 3}"), "{notes}");
}

#[test]
fn an_example_that_works_gets_no_line() {
    let properties = "engine: {type: string, description: 'Such as `diesel`.'}";
    let shop = vans(properties, &["engine"], |call: &mut Call| {
        if call.method == "POST" && call.body["engine"].is_null() {
            return (400, json!({"engine": ["This field is required."]}));
        }
        call.usual()
    });
    shop.project.json("van --fix", 0);
    let requests = shop.api.take();
    let has_example =
        |(line, body): &(String, Json)| line == "POST /vans" && body["engine"] == "diesel";
    assert!(requests.iter().any(has_example), "{requests:?}");
    assert_eq!(stated_example(&shop), Json::Null);
    shop.assert_untouched();
}

#[test]
fn a_proven_duration_is_published_whatever_its_length() {
    let properties = "retention: {type: string}, account: {type: string}";
    let shop = vans(properties, &[], |call: &mut Call| call.usual());
    let overrides = "resources: {shop_van: {create: {retention: 86400s, account: '86400'}}}";
    shop.project.overridden("van --fix", overrides, 0);
    let example = stated_example(&shop);
    assert_eq!(example["retention"], "86400s");
    assert_eq!(example["account"], Json::Null);
}
