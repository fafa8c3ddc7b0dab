//! Where the values of arguments come from: the user's rules, the document, or nowhere.

use super::printed;
use super::updates::{sent, shop, vans};
use serde_json::json;

#[test]
fn one_rule_serves_all_types_and_a_shared_cause_is_reported_once() {
    let shop = shop("owner: {type: string, nullable: true}", false, |call| {
        call.usual()
    });
    let text = printed(&shop.project.output("van shelf -y", 0));
    assert!(
        text.starts_with("shared causes") && text.contains("\nnot proven: 10 of "),
        "{text}"
    );
    assert_eq!(text.matches("`owner`").count(), 1, "{text}");
    let report = shop.project.overridden(
        "van shelf",
        "rules: [{match: '*:owner', values: [ann, bob]}]",
        0,
    );
    assert_eq!(report["passed"], 2, "{report}");
    assert_eq!(sent(&shop, "owner"), ["ann", "bob"]);
    let rules = "rules: [{match: '*:owner', values: [ann]}, {match: 'van:owner', skip: no users}]";
    let report = shop.project.overridden("van", rules, 0);
    assert_eq!([&report["passed"], &report["accepted"]], [1, 5]);
    assert!(sent(&shop, "owner").is_empty());
}

#[test]
fn a_wrong_rule_is_reported_with_its_place_before_any_request() {
    let shop = vans("", &[], |call| call.usual());
    for (rule, message) in [
        ("{match: '*:nome', skip: a}", "matches no argument"),
        ("{match: '*:name', value: a}", "unknown field `value`"),
        ("{match: '*:name'}", "has no effect"),
        ("{match: '*:name', skip: ''}", "reason is empty"),
        ("{match: '*:name', skip: a, values: [b]}", "only one of"),
        ("{match: '*:name', accept: {plan: a}}", "takes the checks"),
        ("{match: '*:name', lookup: shelf}", "`lookup` needs"),
        ("{match: '*:name', reference: shelv}", "mean `shop_shelf`"),
    ] {
        shop.project.write("own.yaml", &format!("rules: [{rule}]"));
        let error = printed(&shop.project.output("-y --overrides own.yaml", 1));
        assert!(
            error.contains("`own.yaml`: entry 1 of `rules`") && error.contains(message),
            "{error}"
        );
    }
    assert!(shop.api.take().is_empty());
}

#[test]
fn a_value_for_one_member_leaves_its_siblings_tested() {
    let options = "options: {type: object, nullable: true, properties: {note: {type: string}, owner: {type: string}}}";
    let shop = vans(options, &[], |call| call.usual());
    let report = shop.project.overridden(
        "van",
        "resources: {shop_van: {update: {options: {owner: ann}}}}",
        0,
    );
    for member in ["options.note", "options.owner"] {
        assert_eq!(
            report["resources"]["shop_van"]["arguments"][member]["update"], "proven",
            "{report}"
        );
    }
}

#[test]
fn the_members_of_an_enumeration_are_tried_until_one_is_accepted() {
    let properties = "status: {type: string, enum: [old, new, locked, odd, good]}, fuel: {type: string, enum: [gas]}, \
    axles: {type: integer, enum: [2, 4]}";
    let shop = vans(
        properties,
        &["status", "fuel", "axles"],
        |call| match call.body["status"].as_str() {
            Some("old" | "odd") => (400, json!({"status": ["not available"]})),
            _ => call.usual(),
        },
    );
    let report = shop.project.json("van", 0);
    assert_eq!(report["passed"], 1, "{report}");
    assert_eq!(sent(&shop, "status"), ["good", "new", "odd", "old"]);
}

#[test]
fn no_command_is_made_up() {
    for (required, code) in [(&[][..], 0), (&["start_command"], 1)] {
        let shop = vans(
            "start_command: {type: string, example: reboot}",
            required,
            |call| call.usual(),
        );
        shop.project.json("van --fix", code);
        assert!(sent(&shop, "start_command").is_empty());
    }
}

#[test]
fn an_element_is_never_empty() {
    let stops = "stops: {type: array, items: {type: object, properties: {note: {type: string}}}}";
    let shop = vans(stops, &[], |call| call.usual());
    shop.project.json("van", 0);
    let all = sent(&shop, "stops");
    assert!(
        !all.contains(&json!([{}])) && all.iter().any(|one| one[0]["note"].is_string()),
        "{all:?}"
    );
}

#[test]
fn the_mark_of_deletion_is_not_sent() {
    let shop = vans("retired: {type: boolean}", &[], |call| call.usual());
    shop.project.write(
        "mapping.yaml",
        "version: 4\nresources: {van: {soft_delete: retired}}",
    );
    shop.project.json("van", 0);
    assert!(!sent(&shop, "retired").contains(&json!(true)));
}
