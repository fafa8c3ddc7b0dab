//! Where the values of arguments come from: the user's rules, the document, or nowhere.

use super::printed;
use super::updates::{sent, shop, vans};
use serde_json::{Value as Json, json};

#[test]
fn one_rule_serves_all_types_and_a_shared_cause_is_reported_once() {
    let shop = shop("owner: {type: string, nullable: true}", false, |call| {
        call.usual()
    });
    let text = String::from_utf8(shop.project.output("van shelf -y", 0).stdout).unwrap();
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
        ("{match: '*:name', needs: [nome]}", "no argument `nome`"),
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
            _ => call.with_list_of_vans(),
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

#[test]
fn the_mappings_example_is_sent_unless_it_is_a_name_or_a_url() {
    let shop = vans(
        "fuel_type: {type: string, nullable: true}, hook: {type: string}",
        &[],
        |call| call.usual(),
    );
    let attributes = "fuel_type: {example: diesel}, name: {example: theirs}, hook: {example: 'http://127.0.0.1/theirs'}";
    shop.project.write(
        "mapping.yaml",
        &format!("version: 4\nresources: {{van: {{attributes: {{{attributes}}}}}}}"),
    );
    assert_eq!(shop.project.json("van", 0)["passed"], 1);
    let requests = format!("{:?}", shop.api.take());
    assert!(
        requests.contains("diesel") && !requests.contains("theirs"),
        "{requests}"
    );
}

#[test]
fn an_example_that_does_not_fit_is_an_error_in_an_entry_and_skipped_in_a_rule() {
    let shop = vans("axles: {type: integer, maximum: 4}", &[], |call| {
        call.usual()
    });
    for (settings, message) in [
        ("example: two", "another type"),
        ("example: 5", "its validators"),
        ("example: 3, sensitive: true", "are published"),
    ] {
        shop.project.write(
            "mapping.yaml",
            &format!("version: 4\nresources: {{van: {{attributes: {{axles: {{{settings}}}}}}}}}"),
        );
        let error = printed(&shop.project.output("van -y", 1));
        assert!(
            error.contains(message) && error.contains("mapping.yaml:2"),
            "{error}"
        );
    }
    shop.project.write(
        "mapping.yaml",
        "version: 4\nrules: [{match: 'van:*', example: sturdy}]",
    );
    let model = printed(&shop.project.generator("model").output().unwrap());
    assert!(
        model.contains("sturdy") && !model.contains("error"),
        "{model}"
    );
}

#[test]
fn a_time_a_short_pattern_and_a_numbered_value_are_tested() {
    let properties = "built: {type: string, format: date-time, nullable: true}, \
    paint: {type: string, pattern: '^[0-9a-f]{6}$', nullable: true}, range: {type: string}";
    let shop = vans(properties, &["range"], |call| call.usual());
    let rules = "rules: [{match: 'van:range', values: ['{unique_number}']}]";
    let report = shop.project.overridden("van", rules, 0);
    assert_eq!(report["passed"], 1, "{report}");
    let all = sent(&shop, "range");
    assert!(
        all.len() > 2
            && all
                .iter()
                .all(|one| one.as_str().unwrap().parse::<u8>().is_ok()),
        "{all:?}"
    );
}

#[test]
fn numbers_are_positive_lists_of_them_change_and_a_blank_document_is_filled() {
    let properties = "volts: {type: integer, minimum: -32768}, gears: {type: array, items: {type: integer}}, data: {}";
    let shop = vans(
        properties,
        &["gears", "data"],
        |call| match call.body["volts"].as_i64() {
            Some(..0) => (400, json!({"volts": ["negative"]})),
            _ if call.body["data"] == json!({}) => (400, json!({"data": ["blank"]})),
            _ => call.usual(),
        },
    );
    let report = shop.project.json("van --fix", 0);
    assert_eq!(report["passed"], 1, "{report}");
}

#[test]
fn an_error_that_quotes_another_value_is_not_about_the_name() {
    let shop = vans("formula: {type: string}", &["formula"], |call| {
        match call.method {
            "POST" => (
                400,
                json!({"formula": [format!("Unexpected name {}", call.body["formula"])]}),
            ),
            _ => call.usual(),
        }
    });
    shop.project.json("van --fix", 1);
    assert!(shop.writes().len() <= 8);
}

#[test]
fn types_that_fail_alike_show_their_evidence_once() {
    let shop = shop("motto: {type: string}", false, |call| {
        match (&call.body["motto"], call.body.get("description")) {
            (Json::String(text), _) => (400, json!({"motto": [format!("{text} is unknown")]})),
            (_, Some(text)) if text.is_null() || text == "" => (400, json!("no")),
            _ => call.usual(),
        }
    });
    let output = shop.project.output("van shelf -y", 1);
    let [text, progress] = [&output.stdout, &output.stderr].map(|all| String::from_utf8_lossy(all));
    for part in [" is unknown", "request:", "see shop_shelf"] {
        assert_eq!(text.matches(part).count(), 1, "{part}: {text}");
    }
    assert_eq!(progress.matches("FAIL ").count(), 1, "{progress}");
}

#[test]
fn a_rule_gives_json_as_plain_values() {
    let shop = vans(
        "fields: {type: object, additionalProperties: {}}",
        &["fields"],
        |call| call.usual(),
    );
    shop.project.overridden(
        "van",
        "rules: [{match: '*:fields', values: [{owner: ann}, {owner: bob}]}]",
        0,
    );
    assert_eq!(
        sent(&shop, "fields"),
        [json!({"owner": "ann"}), json!({"owner": "bob"})]
    );
}

#[test]
fn a_placeholder_for_an_unknown_type_is_reported_and_not_sent() {
    let shop = vans("", &[], |call| call.usual());
    let report = shop.project.overridden(
        "van",
        "rules: [{match: 'van:description', values: ['{shop_shelv.id}']}]",
        1,
    );
    assert!(report.to_string().contains("names no resource"), "{report}");
    assert!(shop.writes().is_empty());
}
