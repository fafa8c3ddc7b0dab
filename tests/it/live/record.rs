//! The recorded result of a live test, and the checks that the user accepts.

use super::printed;
use super::shop::{Call, Response, Shop};
use super::updates::vans;
use serde_json::json;

const OWNER: &str = "owner: {type: string, nullable: true}";
const VALUES: &str = "rules: [{match: '*:owner', values: [ann, bob]}]";
const FILE: &str = "live.record.yaml";

fn keeping_owner(call: &mut Call) -> Response {
    match call.body.get("owner") {
        Some(owner) if owner.is_null() || owner == "" => (400, json!({"owner": ["stays"]})),
        _ => call.usual(),
    }
}

#[test]
fn a_run_lists_better_checks_and_fails_for_one_that_is_no_longer_tried() {
    let shop = vans(OWNER, &[], |call| call.usual());
    shop.project.json("--record", 0);
    let report = shop.project.overridden("--remaining --record", VALUES, 0);
    assert_eq!(report["passed"], 1, "{report}");
    assert_eq!(report["record"]["better"].as_array().unwrap().len(), 5);
    let recorded = shop.project.read(FILE).unwrap();
    assert!(
        recorded.contains("shop_shelf:") && !recorded.contains("untried"),
        "{recorded}"
    );
    let text = printed(&shop.project.output("van -y", 1));
    assert!(
        text.contains("worse: shop_van owner drift: proven -> untried"),
        "{text}"
    );
    assert_eq!(shop.project.read(FILE).unwrap(), recorded);
    assert_eq!(shop.project.json("--remaining", 0)["requests"], 0);
}

#[test]
fn a_recorded_failure_is_tolerated_and_only_an_accepted_one_is_strict() {
    let shop = vans(OWNER, &[], keeping_owner);
    shop.project
        .write("mapping.yaml", "version: 4\nignore: [/settings]");
    shop.project.overridden("van", VALUES, 1);
    shop.project.write(FILE, "format: 1");
    let text = printed(&shop.project.output("van -y --overrides overrides.yaml", 1));
    assert_eq!(text.matches("worse: shop_van").count(), 1, "{text}");
    assert!(!text.contains("    tries "), "{text}");
    shop.project.overridden("van --record", VALUES, 0);
    assert_eq!(shop.project.overridden("van", VALUES, 0)["failed"], 1);
    shop.project
        .output("van -y --strict --overrides overrides.yaml", 1);
    let accepting = VALUES.replace("]}", "], accept: {remove: a van keeps its owner}}");
    let report = shop.project.overridden("van --strict", &accepting, 0);
    assert_eq!([&report["passed"], &report["accepted"]], [1, 1]);
}

#[test]
fn a_stopped_run_records_nothing_and_a_damaged_record_is_an_error() {
    let shop = Shop::start(|call| call.usual());
    shop.project.json("van --record --max-requests 5", 1);
    assert_eq!(shop.project.read(FILE), None);
    shop.project.write(FILE, "format: 2");
    let error = printed(&shop.project.output("van -y", 1));
    assert!(
        error.contains(FILE) && error.contains("format 2"),
        "{error}"
    );
}

#[test]
fn a_singleton_without_values_is_incomplete() {
    let shop = Shop::start(|call| call.usual());
    shop.project.edit_document(|document| {
        document["components"]["schemas"]["Settings"]["properties"] =
            json!({"size": {"type": "integer"}})
    });
    shop.store()
        .insert("/settings".to_owned(), json!({"size": 3}));
    shop.project.write(
        "mapping.yaml",
        "version: 4\nresources: {settings: /settings}",
    );
    assert_eq!(shop.project.json("settings", 1)["incomplete"], 1);
    shop.project.json("settings --record", 0);
    assert_eq!(
        shop.project.json("--remaining", 0)["record"]["unnamed"],
        json!(["shop_settings"])
    );
}

#[test]
fn a_recorded_run_sends_fewer_requests_and_still_finds_a_new_fault() {
    let shop = vans(OWNER, &[], |call| {
        match call.objects.contains_key("/broken") {
            true => keeping_owner(call),
            false => call.usual(),
        }
    });
    let [first, second] = ["van --record", "van"]
        .map(|words| shop.project.overridden(words, VALUES, 0)["requests"].as_u64());
    assert!(second < first, "{first:?}, {second:?}");
    shop.store().insert("/broken".to_owned(), json!({}));
    let worse = shop.project.overridden("van", VALUES, 1)["record"]["worse"].take();
    assert!(
        worse
            .as_array()
            .unwrap()
            .iter()
            .any(|one| one["argument"] == "owner" && one["now"] == "failed"),
        "{worse}"
    );
}

#[test]
fn fix_writes_no_replacement_for_an_update_that_was_proven_or_is_accepted() {
    let shop = vans(OWNER, &[], |call| {
        match (call.method, call.body.get("owner")) {
            ("PATCH", Some(_)) if call.objects.contains_key("/broken") => {
                (400, json!({"errors": ["No"]}))
            }
            _ => call.usual(),
        }
    });
    let replaces = |values: &str, code| {
        shop.project.overridden("van --fix", values, code)["fixes"]
            .to_string()
            .contains("replace")
    };
    shop.project.overridden("van --record", VALUES, 0);
    shop.store().insert("/broken".to_owned(), json!({}));
    assert!(!replaces(VALUES, 1));
    shop.project.write(FILE, "format: 1");
    assert!(!replaces(
        &VALUES.replace(
            "]}",
            "], accept: {update: a bug, drift: a bug, remove: a bug}}"
        ),
        0
    ));
    assert!(replaces(VALUES, 0));
}

#[test]
fn a_named_run_creates_the_recorded_types_that_it_refers_to() {
    let shop = vans("shelf_id: {type: integer, nullable: true}", &[], |call| {
        call.usual()
    });
    shop.project.json("van shelf --record", 0);
    let report = shop.project.json("van", 0);
    assert_eq!(report["passed"], 1, "{report}");
    shop.assert_untouched();
}

#[test]
fn the_repair_of_an_accepted_failure_of_an_object_is_not_worse() {
    let cabin = "cabin: {type: object, nullable: true, required: [size], properties: {size: {type: integer, minimum: 1}}}";
    let shop = vans(cabin, &[], |call| match call.body.get("cabin") {
        Some(cabin) if cabin["size"].is_null() && !call.objects.contains_key("/repaired") => {
            (400, json!("no"))
        }
        _ => call.usual(),
    });
    let rules = "rules: [{match: '*:cabin', accept: {remove: a bug}}]";
    assert_ne!(
        shop.project.overridden("van --record", rules, 0)["accepted"],
        0
    );
    shop.store().insert("/repaired".to_owned(), json!({}));
    assert_eq!(shop.project.overridden("van", rules, 0)["accepted"], 0);
}
