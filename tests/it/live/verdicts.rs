//! A verdict blames the right thing, and comes early.

use super::printed;
use super::shop::{Call, Response, Shop};
use super::updates::{shop, vans};
use serde_json::{Value as Json, json};

fn texts(count: usize) -> String {
    let properties = (0..count).map(|at| format!("text{at}: {{type: string, nullable: true}}"));
    properties.collect::<Vec<_>>().join(", ")
}

fn has_texts(call: &Call, names: &[&str]) -> bool {
    let stored = call.objects.get(call.path).cloned().unwrap_or_default();
    let has_text = |name: &&str| call.body.get(*name).unwrap_or(&stored[*name]).is_string();
    matches!(call.method, "POST" | "PATCH") && names.iter().all(has_text)
}

#[test]
fn a_write_that_fails_twice_by_chance_is_repeated() {
    for (method, status, is_applied) in [
        ("POST", 500, false),
        ("POST", 502, true),
        ("PATCH", 500, false),
        ("PATCH", 500, true),
    ] {
        let mut failures = 0;
        let shop = shop(&texts(3), false, move |call| {
            if call.method != method || !has_texts(call, &["text0", "text2"]) || failures == 2 {
                return call.usual();
            }
            failures += 1;
            if is_applied {
                call.usual();
            }
            (status, json!({"message": "try later"}))
        });
        let report = shop.project.json("shelf", 0);
        assert_eq!(report["passed"], 1, "{method} {status}: {report}");
        shop.assert_untouched();
    }
}

#[test]
fn a_delete_that_fails_once_fails_no_type() {
    let mut deletes = 0;
    let shop = Shop::start(move |call| {
        deletes += usize::from(call.method == "DELETE");
        if call.method == "DELETE" && deletes == 2 {
            return (500, json!({"message": "try later"}));
        }
        call.usual()
    });
    assert_eq!(shop.project.json("van", 0)["passed"], 1);
    shop.assert_untouched();
}

fn refusing_a_pair(status: u16) -> Shop {
    shop(&texts(8), false, move |call| {
        if has_texts(call, &["text1", "text6"]) {
            return (status, json!({"message": "not both"}));
        }
        call.usual()
    })
}

#[test]
fn a_refused_combination_has_only_its_own_arguments() {
    let shop = refusing_a_pair(400);
    let report = shop.project.json("shelf", 0);
    let notes = report["resources"]["shop_shelf"]["notes"].to_string();
    let pairs = ["`text1`, `text6`", "`text6`, `text1`"];
    let names_pair = |pair: &&str| notes.contains(&format!("refused this combination: {pair}. "));
    assert!(pairs.iter().any(names_pair), "{notes}");
    assert!(
        notes.contains("not both") && !notes.contains("`text0`"),
        "{notes}"
    );
    shop.assert_untouched();
}

#[test]
fn a_server_error_that_stays_is_no_conflict() {
    let shop = refusing_a_pair(500);
    let report = shop.project.json("shelf", 1);
    let steps = report["resources"]["shop_shelf"]["steps"]
        .as_object()
        .unwrap();
    let mut failures = steps.values().filter_map(|step| step["failed"].get(0));
    let failure = failures.next().unwrap_or_else(|| panic!("{report}"));
    let detail = failure["detail"].as_str().unwrap();
    assert_eq!(failure["fault"], "server", "{failure}");
    assert!(detail.starts_with("the server fails each time"), "{detail}");
    assert_eq!(detail.matches("`text").count(), 2, "{detail}");
}

/// Stores each decimal with six places. `keeps_removed` ignores an empty `width`.
fn with_decimals(keeps_removed: bool) -> Shop {
    let decimal = "{type: string, format: decimal, nullable: true}";
    let properties = ["width", "height", "depth", "weight", "least"]
        .map(|name| format!("{name}: {decimal}"))
        .join(", ");
    vans(&properties, &[], move |call| -> Response {
        if let Some(body) = call.body.as_object_mut() {
            let is_empty = |width: &Json| width.as_str().is_none_or(str::is_empty);
            if keeps_removed && body.get("width").is_some_and(is_empty) {
                body.remove("width");
            }
            for value in body.values_mut() {
                if let Some(number) = value.as_str().and_then(|text| text.parse::<f64>().ok()) {
                    *value = format!("{number:.6}").into();
                }
            }
        }
        call.usual()
    })
}

#[test]
fn a_decimal_with_more_zeros_is_the_same_value() {
    let report = with_decimals(false).project.json("van", 0);
    assert_eq!(report["passed"], 1, "{report}");

    let report = with_decimals(true).project.json("van", 1);
    let removal = &report["resources"]["shop_van"]["arguments"]["width"]["remove"];
    assert!(removal["failed"].is_string(), "{report}");
}

#[test]
fn the_value_of_a_further_read_is_seen_in_every_check() {
    for is_removed in [true, false] {
        let shop = vans("", &[], move |call| {
            let Some(van) = call.path.strip_suffix("/sign") else {
                let (status, mut body) = call.usual();
                body.as_object_mut().map(|van| van.remove("comment"));
                return (status, body);
            };
            let Some(van) = call.objects.get_mut(van) else {
                return (404, json!({}));
            };
            let is_removal = call.body["comment"].as_str().is_none_or(str::is_empty);
            if call.method == "PUT" && (is_removed || !is_removal) {
                van["comment"] = call.body["comment"].clone();
            }
            (200, json!({"comment": van["comment"]}))
        });
        shop.project.edit_document(|document| {
            let comment = json!({"type": "string", "nullable": true});
            let schema = json!({"type": "object", "properties": {"comment": comment}});
            let body =
                json!({"description": "", "content": {"application/json": {"schema": schema}}});
            document["paths"]["/vans/{id}/sign"] = json!({
                "parameters": document["paths"]["/vans/{id}"]["parameters"],
                "get": {"responses": {"200": body}},
                "put": {"requestBody": body, "responses": {"200": body}},
            });
        });
        shop.project.write(
            "mapping.yaml",
            "version: 7\nresources: {van: {at: /vans, read: ['GET /vans/{id}', 'GET /vans/{id}/sign'], then: [{call: 'PUT /vans/{id}/sign', body: [comment]}]}}",
        );
        let rules = "rules: [{match: 'van:comment', values: [first, second]}]";
        shop.project.write("overrides.yaml", rules);
        let words = "van --overrides overrides.yaml";
        let report = shop.project.json(words, i32::from(!is_removed));
        let van = &report["resources"]["shop_van"];
        let removal = &van["arguments"]["comment"]["remove"];
        assert_eq!(van["unreturned"], json!([]), "{report}");
        assert_eq!(*removal == "proven", is_removed, "{report}");
    }
}

#[test]
fn a_message_keeps_the_values_of_the_test() {
    let shop = Shop::start(|call| match call.body["name"].as_str() {
        Some(name) if call.method == "PATCH" => {
            (400, json!({"message": format!("Van {name} is parked")}))
        }
        _ => call.usual(),
    });
    let report = shop.project.json("van", 1);
    let detail =
        report["resources"]["shop_van"]["steps"]["rename"]["failed"][0]["detail"].to_string();
    assert!(
        detail.contains("Van tf-acc-") && !detail.contains("value of"),
        "{detail}"
    );
}

#[test]
fn a_pass_names_its_waived_checks() {
    let shop = Shop::start(|call| call.usual());
    let rules = "rules: [{match: 'van:admin', skip: it grants rights}]";
    shop.project.write("overrides.yaml", rules);
    let text = printed(&shop.project.output("van -y --overrides overrides.yaml", 0));
    let verdict = text.lines().find(|line| line.starts_with("shop_van  "));
    let verdict = verdict.unwrap_or_else(|| panic!("{text}"));
    let (_, count) = verdict.split_once("passed with ").expect(&text);
    let count = count.strip_suffix(" waived checks").expect(&text);
    let total = format!("\n{count} checks are waived in overrides.yaml\n");
    assert!(text.contains(&total), "{text}");
    assert!(text.contains("[1/1] shop_van: passed with "), "{text}");
}

#[test]
fn a_failure_prints_what_differs_before_its_verdict() {
    let shop = vans("", &[], |call| {
        if let ("PATCH", Some(body)) = (call.method, call.body.as_object_mut()) {
            body.remove("name");
        }
        call.usual()
    });
    let output = shop.project.output("van -y", 1);
    let progress = String::from_utf8_lossy(&output.stderr);
    let mut lines = progress
        .lines()
        .skip_while(|line| !line.starts_with("FAIL"));
    assert_eq!(lines.next(), Some("FAIL shop_van: rename"), "{progress}");
    let [titles, row] = [lines.next(), lines.next()]
        .map(|line| line.unwrap().split_whitespace().collect::<Vec<_>>());
    assert_eq!(titles, ["sent", "stored"], "{progress}");
    assert!(row[0] == "name" && row[1] != row[2], "{progress}");
    assert!(
        lines.any(|line| line.starts_with("[1/1] shop_van: failed")),
        "{progress}"
    );
}

#[test]
fn a_long_run_has_a_verdict_before_most_types_are_created() {
    let shop = Shop::start(|call| call.usual());
    shop.project.edit_document(|document| {
        for letter in 'a'..='t' {
            for end in ["", "/{id}"] {
                let item = document["paths"][format!("/shelves{end}")].clone();
                document["paths"][format!("/{letter}crates{end}")] = item;
            }
        }
    });
    let output = shop.project.output("-y --max-requests 400", 1);
    let progress = String::from_utf8_lossy(&output.stderr);
    assert!(progress.contains("[1/23] "), "{progress}");
    let writes = shop.writes();
    let before_update = writes.iter().take_while(|line| !line.starts_with("PATCH"));
    let creates = before_update.filter(|line| line.starts_with("POST"));
    assert!(creates.count() <= 8, "{writes:?}");
}

#[test]
fn types_without_a_parent_share_one_line_that_makes_them_testable() {
    let shop = Shop::start(|call| call.usual());
    shop.project.edit_document(|document| {
        let paths = document["paths"].take();
        for (name, end) in [
            ("tags", ""),
            ("tags", "/{id}"),
            ("talks", ""),
            ("talks", "/{id}"),
        ] {
            let item = paths[format!("/shelves/{{shelf_id}}/boxes{end}")].to_string();
            let item: Json = item.replace("shelf_id", "event").parse().unwrap();
            document["paths"][format!("/events/{{event}}/{name}{end}")] = item;
        }
    });
    let text = printed(&shop.project.output("--dry-run", 0));
    assert!(text.contains("No resource can be tested yet"), "{text}");
    assert_eq!(
        text.matches("no resource supplies `event`").count(),
        1,
        "{text}"
    );

    let line = text.split('`').find(|part| part.starts_with("provider: "));
    shop.project.write("mapping.yaml", line.expect(&text));
    let mut command = shop.project.command("--yes");
    let text = printed(&command.env("SHOP_EVENT", "7").output().unwrap());
    assert!(text.contains("2 passed"), "{text}");
}
