//! A run goes from cheap evidence to dear, and searches only after a failure, and only about that failure.

use super::printed;
use super::shop::{Call, Response, Shop};
use super::updates::{entry, vans};
use serde_json::{Value as Json, json};

fn texts(count: usize) -> String {
    Vec::from_iter((0..count).map(|at| format!("text{at}: {{type: string}}"))).join(", ")
}

/// A new van has a `width` of 19, and null does not bring that back.
fn with_width(call: &mut Call) -> Response {
    match (call.method, call.body.get("width")) {
        ("POST", None) => call.body["width"] = 19.into(),
        (_, Some(Json::Null)) => return (400, json!({"width": ["may not be null"]})),
        _ => {}
    }
    call.usual()
}

/// Twelve types like the van, `crate0` and so on, each with a reference to a shelf.
fn crates(behaviour: impl FnMut(&mut Call) -> Response + Send + 'static) -> Shop {
    let shop = vans(
        "shelf_id: {type: integer, nullable: true}, hue: {type: string}",
        &["hue"],
        behaviour,
    );
    shop.project.edit_document(|document| {
        for letter in 'a'..='l' {
            for end in ["", "/{id}"] {
                document["paths"][format!("/{letter}crates{end}")] =
                    document["paths"][format!("/vans{end}")].clone();
            }
        }
    });
    shop
}

#[test]
fn a_sound_type_takes_the_same_requests_with_fix_and_few_for_each_argument() {
    let requests = |count, words| {
        let report = vans(&texts(count), &[], |call| call.usual())
            .project
            .json(words, 0);
        assert_eq!(report["passed"], 1, "{report}");
        report["requests"].as_u64().unwrap()
    };
    let few = requests(2, "van");
    assert_eq!(requests(2, "van --fix"), few);
    assert!(requests(30, "van --fix") <= few + 12, "{few}");
}

#[test]
fn a_deletion_that_the_provider_notices_only_with_a_warning_gets_its_line() {
    let shop = Shop::start(|call| match call.usual() {
        (404, _) => (403, json!({"message": "forbidden"})),
        response => response,
    });
    assert_eq!(shop.project.json("shelf", 0)["passed"], 1);
    let report = shop.project.json("shelf --fix", 0);
    assert!(
        entry(&shop, "shelf").to_string().contains("403"),
        "{report}"
    );
}

#[test]
fn the_search_is_about_the_failed_argument() {
    let shop = vans(
        &format!("{}, width: {{type: integer}}", texts(20)),
        &[],
        with_width,
    );
    shop.project.write(
        "overrides.yaml",
        "rules: [{match: 'van:width', values: [21, 23]}]",
    );
    let report = shop.project.json("van --fix --overrides overrides.yaml", 0);
    assert_eq!(
        entry(&shop, "van")["attributes"],
        json!({"width": {"default": 19, "clear": "reset"}}),
        "{report}"
    );
    let alone = shop.api.take().into_iter().filter(|(line, body)| {
        let is_single = body
            .as_object()
            .is_some_and(|all| all.keys().filter(|key| key.starts_with("text")).count() == 1);
        line.starts_with("PATCH") && is_single
    });
    assert!(
        alone.count() < 10,
        "a search of all twenty takes forty: {report}"
    );
}

#[test]
fn every_type_is_created_before_any_is_updated() {
    let shop = Shop::start(|call| match (call.method, call.path) {
        ("POST", "/vans") => (400, json!({"message": "no"})),
        _ => call.usual(),
    });
    let text = printed(&shop.project.output("-y", 1));
    assert!(text.contains("[1/3] shop_van: failed"), "{text}");
    let writes = shop.writes();
    let first_update = writes.iter().position(|line| line.starts_with("PATCH"));
    assert!(
        writes.iter().rposition(|line| line == "POST /vans") < first_update,
        "{writes:?}"
    );
    shop.assert_untouched();
}

#[test]
fn types_share_their_referenced_objects_and_one_that_differs_still_fails() {
    let shop = crates(|call| {
        if call.path.starts_with("/kcrates/") && call.body["shelf_id"].is_null() {
            call.body.as_object_mut().map(|all| all.remove("shelf_id"));
        }
        call.usual()
    });
    let report = shop.project.json("--jobs 1", 1);
    assert_eq!(report["failed"], 1, "{report}");
    let check = &report["resources"]["shop_kcrate"]["arguments"]["shelf_id"]["remove"];
    assert!(check["failed"].is_string(), "{report}");
    let shelves = shop
        .writes()
        .into_iter()
        .filter(|line| line == "POST /shelves");
    assert!(shelves.count() < 10, "{report}");
    shop.assert_untouched();
}

#[test]
fn an_argument_that_blocks_many_types_is_one_question() {
    let shop = crates(|call| match call.body["hue"].as_str() {
        Some(hue) if !hue.starts_with('#') => (400, json!({"hue": [format!("{hue} is bad")]})),
        _ => call.usual(),
    });
    let text = printed(&shop.project.output("-y", 1));
    assert!(
        text.contains("13 resources: failed: `hue`: rejected"),
        "{text}"
    );
    let rules = text
        .lines()
        .filter(|line| line.contains(":hue\", values: ["));
    assert_eq!(rules.count(), 1, "{text}");
    assert!(text.matches("response:").count() <= 2, "{text}");
}

#[test]
fn a_size_that_only_grows_replaces_nothing_and_is_left_to_the_server() {
    let shop = vans("size: {type: integer, default: 10}", &[], |call| {
        let stored = call
            .objects
            .get(call.path)
            .and_then(|van| van["size"].as_u64());
        match call.body["size"].as_u64() {
            Some(size) if Some(size) < stored => return (422, json!("size can only grow")),
            None if call.method != "GET" && call.method != "DELETE" => {
                call.body["size"] = stored.unwrap_or(10).into()
            }
            _ => {}
        }
        call.with_list_of_vans()
    });
    // The made-up value is too small, which is no reason for `replace`.
    let report = shop.project.json("van --fix", 1);
    assert_eq!(report["fixes"], json!([]), "{report}");
    let report = shop.project.overridden(
        "van --fix",
        "rules: [{match: 'van:size', values: [20, 30]}]",
        0,
    );
    assert_eq!(
        entry(&shop, "van")["attributes"],
        json!({"size": {"default": "server"}}),
        "{report}"
    );
}

#[test]
fn drift_is_proven_for_a_size_that_cannot_go_back() {
    let shop = vans("size: {type: integer, minimum: 10}", &[], |call| {
        let stored = call
            .objects
            .get(call.path)
            .and_then(|van| van["size"].as_u64());
        match call.body["size"].as_u64() {
            Some(size) if Some(size) < stored => return (422, json!("size can only grow")),
            None if call.method == "POST" => call.body["size"] = 10.into(),
            _ => {}
        }
        call.usual()
    });
    let mapping = "version: 6\nresources: {van: {attributes: {size: {default: server}}}}";
    shop.project.write("mapping.yaml", mapping);
    let report = shop
        .project
        .overridden("van", "rules: [{match: 'van:size', values: [20]}]", 0);
    let van = &report["resources"]["shop_van"];
    assert_eq!(van["verdict"], "passed", "{report}");
    assert!(
        van["notes"]
            .to_string()
            .contains("refused to change the value back"),
        "{report}"
    );
}

#[test]
fn a_singleton_gets_the_line_that_clears_its_list() {
    let shop = Shop::start(|call| {
        if let Some(body) = call.body.as_object_mut() {
            body.retain(|_, value| !value.is_null());
        }
        call.usual()
    });
    shop.store()
        .insert("/settings".to_owned(), json!({"networks": [], "size": 3}));
    shop.project.edit_document(|document| {
        document["components"]["schemas"]["Settings"]["properties"] = json!({
            "networks": {"type": "array", "nullable": true, "uniqueItems": true, "default": [], "items": {"type": "string"}},
            "size": {"type": "integer", "default": 3},
        });
        let item = document["paths"]["/settings"].as_object_mut().unwrap();
        let update = item.remove("put").unwrap();
        item.insert("patch".to_owned(), update);
    });
    let mapping = "version: 7\nresources: {settings: /settings}";
    shop.project.write("mapping.yaml", mapping);
    let rules = "rules: [{match: 'settings:networks', values: [[a], [b]]}, {match: 'settings:size', values: [4, 5]}]";
    let report = shop.project.overridden("settings --fix", rules, 0);
    assert_eq!(report["passed"], 1, "{report}");
    assert_eq!(
        shop.objects()["/settings"],
        json!({"networks": [], "size": 3})
    );
}

#[test]
fn references_that_are_rejected_only_together_start_no_experiment() {
    let id = "{type: integer, nullable: true}";
    let properties = format!("home_shelf_id: {id}, spare_shelf_id: {id}");
    let shop = vans(&properties, &[], |call| {
        let is_set = |name: &str| {
            let stored = call.objects.get(call.path).and_then(|van| van.get(name));
            call.body.get(name).or(stored).is_some_and(Json::is_number)
        };
        let has_both = is_set("home_shelf_id") && is_set("spare_shelf_id");
        if has_both && call.method != "GET" && call.method != "DELETE" {
            return (400, json!({"spare_shelf_id": ["not beside another shelf"]}));
        }
        call.usual()
    });
    let overrides = "rules: [{match: 'van:*_shelf_id', reference: shelf}]\nfixtures: [shelf]";
    let report = shop
        .project
        .overridden("van --fix --log log.json", overrides, 0);
    assert_eq!(report["passed"], 1, "{report}");
    let log = shop.project.read("log.json").expect("a log");
    assert!(
        log.contains("shop_van") && !log.contains("experiment"),
        "{log}"
    );
}
