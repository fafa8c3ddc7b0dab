//! No write reaches somebody else's object through a key that the document does not name.

use super::shop::{Call, Response, Shop};
use super::updates::{shop, vans};
use super::{printed, sound};
use serde_json::{Value as Json, json};

const KIND: &str = "kind: {type: string, enum: [wall, floor, roof]}";
const LEVEL: &str = "level: {type: integer}";
const ENGINE: &str = "engine: {type: string, example: acme}";

/// A write that has the `keys` of another shelf goes to that shelf.
fn keyed_by(keys: &'static [&str]) -> impl FnMut(&mut Call) -> Response {
    move |call| {
        let has_keys = |one: &Json| {
            keys.iter()
                .all(|key| !one[key].is_null() && one[key] == call.body[key])
        };
        let mut others = call
            .objects
            .iter_mut()
            .filter(|(path, _)| *path != call.path);
        match others.find(|(_, one)| has_keys(one)) {
            Some((_, existing)) => {
                existing["name"] = call.body["name"].clone();
                (
                    if call.method == "POST" { 201 } else { 200 },
                    existing.clone(),
                )
            }
            None => call.usual(),
        }
    }
}

/// Makes `required` the required properties beside the name, and `theirs` the only shelves.
pub(super) fn fill(shop: &Shop, required: &[&str], theirs: Json) {
    shop.project.edit_document(|document| {
        document["components"]["schemas"]["Shelf"]["required"] =
            json!([&["name"], required].concat())
    });
    shop.store().retain(|path, _| !path.starts_with("/shelves"));
    for (id, shelf) in theirs.as_array().expect("a list").iter().enumerate() {
        let mut shelf = shelf.clone();
        (shelf["id"], shelf["name"]) = (id.into(), "theirs".into());
        shop.store().insert(format!("/shelves/{id}"), shelf);
    }
}

/// A create that has the `keys` of another object goes to that object. An update checks no key.
pub(super) fn created_by(keys: &'static [&str]) -> impl FnMut(&mut Call) -> Response {
    let mut create = keyed_by(keys);
    move |call| match call.method {
        "POST" => create(call),
        _ => call.usual(),
    }
}

fn describe_as_upsert(shop: &Shop, path: &str) {
    shop.project.edit_document(|document| {
        document["paths"][path]["post"]["summary"] = "Create or update an object".into()
    });
}

#[track_caller]
pub(super) fn harmless_run(shop: &Shop, words: &str, code: i32) -> Json {
    let before = shop.objects();
    let report = shop.project.json(words, code);
    assert_eq!(shop.objects(), before, "{report}");
    assert_eq!(report["leftovers"], json!([]), "{report}");
    report
}

#[test]
fn no_write_has_a_choice_that_the_server_goes_by() {
    let shop = shop(KIND, false, keyed_by(&["kind"]));
    fill(&shop, &["kind"], json!([{"kind": "wall"}]));
    assert_eq!(harmless_run(&shop, "shelf", 0)["passed"], 1);

    fill(
        &shop,
        &["kind"],
        json!([{"kind": "wall"}, {"kind": "floor"}, {"kind": "roof"}]),
    );
    let report = harmless_run(&shop, "shelf", 1).to_string();
    assert!(
        report.contains("an existing object has the same `kind`"),
        "{report}"
    );
}

#[test]
fn a_create_avoids_a_number_and_a_pair_that_only_one_object_has() {
    let numbered = shop(
        "level: {type: integer, minimum: 1, maximum: 9}",
        false,
        keyed_by(&["level"]),
    );
    fill(
        &numbered,
        &["level"],
        Json::from_iter((1..=8).map(|level| json!({"level": level}))),
    );
    assert_eq!(sound(&harmless_run(&numbered, "shelf", 0)), 1);

    let properties = format!("{KIND}, side: {{type: string, enum: [left, right]}}");
    let paired = shop(&properties, false, created_by(&["kind", "side"]));
    let pairs = [["wall", "left"], ["wall", "right"], ["floor", "left"]];
    fill(
        &paired,
        &["kind", "side"],
        Json::from_iter(pairs.map(|[kind, side]| json!({"kind": kind, "side": side}))),
    );
    assert_eq!(sound(&harmless_run(&paired, "shelf", 0)), 1);
}

#[test]
fn a_create_that_returns_the_first_of_two_test_objects_leaves_nothing() {
    let shop = shop(KIND, false, |call| {
        let mut all = call.objects.values();
        match all.find(|one| call.method == "POST" && one["kind"] == call.body["kind"]) {
            Some(existing) => (201, existing.clone()),
            None => call.usual(),
        }
    });
    fill(&shop, &["kind"], json!([{"kind": "wall"}]));
    assert_eq!(harmless_run(&shop, "shelf", 0)["passed"], 1);
    // The experiment has a second object of its own.
    assert_eq!(sound(&harmless_run(&shop, "shelf --fix --explore", 0)), 1);
}

#[test]
fn the_objects_of_others_do_not_decide_which_kind_is_tested() {
    let shop = shop(
        &format!("{KIND}, hooks: {{type: integer}}"),
        false,
        |call| {
            if call.method == "POST" && call.body["kind"] == "wall" && call.body["hooks"].is_null()
            {
                call.body["hooks"] = 4.into();
            }
            call.usual()
        },
    );
    fill(&shop, &["kind"], json!([{"kind": "wall"}]));
    shop.project.write(
        "mapping.yaml",
        "resources: {shelf: {attributes: {hooks: {optional: true}}}}",
    );
    let report = harmless_run(&shop, "shelf", 1);
    let import = &report["resources"]["shop_shelf"]["arguments"]["hooks"]["import"];
    assert!(import["failed"].is_string(), "{report}");
}

#[test]
fn a_documented_upsert_gets_no_taken_value_of_an_optional_argument() {
    for (theirs, default) in [
        ("wall", Json::Null),
        ("floor", Json::Null),
        ("wall", json!("wall")),
    ] {
        let mut keyed = keyed_by(&["kind"]);
        let shop = shop(KIND, false, move |call| {
            if call.method == "POST" && call.body["kind"].is_null() {
                call.body["kind"] = default.clone();
            }
            keyed(call)
        });
        fill(&shop, &[], json!([{"kind": theirs}]));
        describe_as_upsert(&shop, "/shelves");
        shop.project.write(
            "mapping.yaml",
            "resources: {shelf: {attributes: {kind: {default: server}}}}",
        );
        assert_eq!(sound(&harmless_run(&shop, "shelf", 0)), 1, "{theirs}");
    }
}

#[test]
fn the_raw_creates_of_a_search_and_an_experiment_avoid_a_taken_choice_too() {
    let shop = shop(KIND, false, created_by(&["kind"]));
    fill(&shop, &["kind"], json!([{"kind": "wall"}]));
    let report = harmless_run(&shop, "shelf --fix --explore", 0);
    assert_eq!(sound(&report), 1, "{report}");
}

#[test]
fn a_create_gets_no_example_that_only_one_object_has() {
    let shop = shop(ENGINE, false, keyed_by(&["engine"]));
    let theirs = json!([{"engine": "acme"}, {"engine": "other"}]);
    fill(&shop, &["engine"], theirs);
    let report = harmless_run(&shop, "shelf --fix", 1).to_string();
    assert!(
        report.contains("an existing object has the same `engine`"),
        "{report}"
    );
    assert_eq!(shop.writes(), [""; 0]);
}

#[test]
fn an_example_that_two_objects_share_is_no_key() {
    let shop = shop(ENGINE, false, |call| call.usual());
    let theirs = json!([{"engine": "acme"}, {"engine": "acme"}]);
    fill(&shop, &["engine"], theirs);
    assert_eq!(sound(&harmless_run(&shop, "shelf", 0)), 1);
}

#[test]
fn without_a_list_a_possible_key_needs_a_value_from_the_user() {
    for (property, name, value, is_documented) in [
        (KIND, "kind", "roof", false),
        (ENGINE, "engine", "mine", false),
        (LEVEL, "level", "7", false),
        (LEVEL, "level", "7", true),
    ] {
        let shop = vans(property, &[name], |call| call.usual());
        if is_documented {
            describe_as_upsert(&shop, "/vans");
        }
        let preview = printed(&shop.project.output("van --dry-run", 0));
        let request = format!("`{name}` (van, required): no list shows");
        assert!(preview.contains(&request), "{preview}");
        let report = harmless_run(&shop, "van --fix", 1).to_string();
        assert!(report.contains("no list shows"), "{report}");
        assert_eq!(shop.writes(), [""; 0]);

        let overrides = format!("resources: {{shop_van: {{create: {{{name}: {value}}}}}}}");
        let report = shop.project.overridden("van", &overrides, 0);
        assert_eq!(sound(&report), 1, "{report}");
    }
}

fn create_check<'r>(report: &'r Json, type_name: &str, argument: &str) -> &'r Json {
    &report["resources"][type_name]["arguments"][argument]["create"]
}

#[test]
fn an_optional_argument_gets_a_free_value_in_a_create() {
    let kind = "kind: {type: string, enum: [wall, floor, roof], nullable: true}";
    let level = "level: {type: integer, nullable: true}";
    for (property, keys, theirs, words) in [
        (kind, &["kind"], json!([{"kind": "wall"}]), "shelf"),
        (
            level,
            &["level"],
            json!([{"level": 1}, {"level": 2}]),
            "shelf --fix --explore",
        ),
    ] {
        let shop = shop(property, false, created_by(keys));
        fill(&shop, &[], theirs);
        let report = harmless_run(&shop, words, 0);
        assert_eq!(
            create_check(&report, "shop_shelf", keys[0]),
            "proven",
            "{report}"
        );
    }
}

#[test]
fn an_optional_argument_without_a_free_value_is_untried_in_a_create() {
    let shop = shop(ENGINE, false, created_by(&["engine"]));
    fill(&shop, &[], json!([{"engine": "acme"}]));
    let report = harmless_run(&shop, "shelf", 0);
    assert_eq!(report["incomplete"], 1, "{report}");
    let reason = "an existing object has the same `engine`";
    assert!(report.to_string().contains(reason), "{report}");
}

#[test]
fn a_create_avoids_a_default_that_only_one_object_has() {
    for (schema, default) in [
        ("type: string, enum: [wall, floor, roof]", json!("wall")),
        (
            "type: string, enum: [wall, floor, roof], default: wall",
            json!("wall"),
        ),
        ("type: integer, default: 5", json!(5)),
    ] {
        let (mut create, filled) = (created_by(&["slot"]), default.clone());
        let shop = shop(&format!("slot: {{{schema}}}"), false, move |call| {
            if call.method == "POST" && call.body["slot"].is_null() {
                call.body["slot"] = filled.clone();
            }
            create(call)
        });
        fill(&shop, &[], json!([{"slot": default}]));
        if !schema.contains("default") {
            let mapping = "resources: {shelf: {attributes: {slot: {default: server}}}}";
            shop.project.write("mapping.yaml", mapping);
        }
        assert_eq!(sound(&harmless_run(&shop, "shelf", 0)), 1, "{schema}");
    }
}

#[test]
fn a_default_stays_if_the_server_takes_no_other_value() {
    let property = "kind: {type: string, enum: [wall, floor], default: wall}";
    let shop = shop(property, false, |call| match call.body["kind"] == "floor" {
        true => (400, json!({"message": "not in your plan"})),
        false => call.usual(),
    });
    fill(&shop, &[], json!([{"kind": "wall"}]));
    let report = harmless_run(&shop, "shelf --quick", 0);
    let create = &report["resources"]["shop_shelf"]["steps"]["create"];
    assert_eq!(create, "passed", "{report}");
}

#[test]
fn a_list_of_choices_is_no_key() {
    let property = "sides: {type: array, items: {type: string, enum: [left, right]}}";
    let shop = shop(property, false, |call| call.usual());
    fill(&shop, &[], json!([{"sides": ["left"]}]));
    assert_eq!(harmless_run(&shop, "shelf --quick", 0)["failed"], 0);
}

#[test]
fn a_given_value_that_only_one_object_has_needs_evidence() {
    let run = |shop: &Shop, keys: &str, code| {
        fill(shop, &["engine"], json!([{"engine": "mine"}]));
        let (before, rules) = (
            shop.objects(),
            format!("rules: [{{match: 'shelf:engine', {keys}}}]"),
        );
        let report = shop.project.overridden("shelf", &rules, code);
        assert_eq!(shop.objects(), before, "{report}");
        report
    };
    let keyed = shop(ENGINE, false, created_by(&["engine"]));
    let report = run(&keyed, "values: [mine]", 1).to_string();
    assert!(report.contains("or `shared: true`"), "{report}");
    assert_eq!(keyed.writes(), [""; 0]);
    assert_eq!(sound(&run(&keyed, "values: [mine, yours]", 0)), 1);

    // Twins with the second value, the user's word, and a documented conflict.
    let plain = shop(ENGINE, false, |call| call.usual());
    let has_created_first = || {
        let mut requests = plain.api.take().into_iter();
        requests.any(|(line, body)| line == "POST /shelves" && body["engine"] == "mine")
    };
    for keys in ["values: [mine, yours]", "values: [mine], shared: true"] {
        run(&plain, keys, 0);
        assert!(has_created_first(), "{keys}");
    }
    plain.project.edit_document(|document| {
        document["paths"]["/shelves"]["post"]["responses"]["409"] =
            json!({"description": "Exists."})
    });
    run(&plain, "values: [mine]", 0);
    assert!(has_created_first());
}

#[test]
fn without_a_list_a_create_gets_only_an_optional_value_that_an_update_has_stored() {
    let mut create = created_by(&["level"]);
    let unique = vans(LEVEL, &[], move |call| match call.method {
        "PATCH" if call.body["level"] == 1 => (409, json!({"message": "exists"})),
        _ => create(call),
    });
    let theirs = json!({"id": 1, "name": "theirs", "level": 1});
    unique.store().insert("/vans/1".to_owned(), theirs);
    let before = unique.objects();
    unique
        .project
        .command("van --fix --yes")
        .output()
        .expect("gen runs");
    assert_eq!(unique.objects(), before);

    let report = harmless_run(&vans(LEVEL, &[], |call| call.usual()), "van", 0);
    assert_eq!(
        create_check(&report, "shop_van", "level"),
        "proven",
        "{report}"
    );
}

#[test]
fn without_a_list_an_optional_value_that_only_a_create_takes_is_asked_for() {
    let shop = vans(LEVEL, &[], |call| call.usual());
    let mapping = "resources: {van: {attributes: {level: {replace: true}}}}";
    shop.project.write("mapping.yaml", mapping);
    let preview = printed(&shop.project.output("van --dry-run", 0));
    assert!(
        preview.contains("`level` (van): no list shows"),
        "{preview}"
    );
    assert_eq!(harmless_run(&shop, "van", 0)["incomplete"], 1);

    let report = (shop.project).overridden("van", "rules: [{match: 'van:level', shared: true}]", 0);
    assert_eq!(report["passed"], 1, "{report}");
}

#[test]
fn an_old_object_that_a_create_returns_gets_no_further_write() {
    for status in [200, 201] {
        let shop = vans("", &[], move |call| match call.method {
            "POST" => {
                (call.method, call.path) = ("PATCH", "/vans/1");
                (status, call.usual().1)
            }
            _ => call.usual(),
        });
        let theirs = json!({"id": 1, "name": "theirs", "created_at": "2020-02-02T10:00:00Z"});
        shop.store().insert("/vans/1".to_owned(), theirs);
        let report = shop.project.json("van --fix", 1);
        assert!(
            report["leftovers"].to_string().contains("existed before"),
            "{report}"
        );
        shop.project
            .command("--cleanup")
            .output()
            .expect("gen runs");
        assert_eq!(shop.writes(), ["POST /vans"]);
    }
}
