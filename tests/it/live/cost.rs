//! Trials are spared where that changes no verdict.

use super::shop::{Call, Response, Shop};
use super::updates::{entry, shop};
use serde_json::{Value as Json, json};
use std::time::{Duration, Instant};

/// The properties `flag0` and so on, which a new object has as true, and which only a boolean changes.
fn with_flags(count: usize, mut first: impl FnMut(&mut Call) + Send + 'static) -> Shop {
    let names = Vec::from_iter((0..count).map(|at| format!("flag{at}")));
    let properties = Vec::from_iter(
        names
            .iter()
            .map(|name| format!("{name}: {{type: boolean}}")),
    );
    let shop = shop(&properties.join(", "), false, move |call| -> Response {
        first(call);
        for name in names
            .iter()
            .filter(|_| call.method != "GET" && call.method != "DELETE")
        {
            match (call.method, &call.body[name]) {
                ("POST", Json::Null) => call.body[name] = true.into(),
                (_, Json::Null) => drop(call.body.as_object_mut().unwrap().remove(name)),
                _ => {}
            }
        }
        call.usual()
    });
    shop.project.write("mapping.yaml", "version: 4\n");
    shop
}

#[test]
fn twelve_lines_take_no_more_objects_than_two_and_each_has_its_own_evidence() {
    let creates = [2, 12].map(|count| {
        let shop = with_flags(count, |_| {});
        shop.project.json("van --fix", 0);
        let mapping = shop.project.read("mapping.yaml").unwrap();
        for at in 0..count {
            let line = format!("flag{at}:\n        default: true  # live: a new object has true\n");
            assert!(mapping.contains(&line), "{line} is not in {mapping}");
        }
        shop.writes()
            .iter()
            .filter(|line| line.starts_with("POST"))
            .count()
    });
    assert!(creates[1] <= creates[0], "{creates:?}");
}

#[test]
fn a_default_that_would_harm_a_create_is_only_sent_by_a_removal() {
    // A create that has this value is given another name.
    let shop = with_flags(4, |call| {
        if call.method == "POST" && call.body["flag2"] == true {
            call.body["name"] = format!("x{}", call.body["name"]).replace('"', "-").into();
        }
    });
    let report = shop.project.json("van --fix", 0);
    let attributes = &entry(&shop, "van")["attributes"];
    for name in ["flag0", "flag1", "flag2", "flag3"] {
        assert_eq!(attributes[name]["default"], true, "{report}");
        assert_eq!(attributes[name]["clear"], "reset", "{report}");
    }
}

#[test]
fn a_harmful_line_does_not_take_the_others_along() {
    // An update that turns this flag on cannot remove the description.
    let shop = with_flags(4, |call| {
        let description = call.body.get("description");
        let removes = description.is_some_and(|text| text.is_null() || text == "");
        if call.method == "PATCH" && call.body["flag2"] == true && removes {
            call.body["description"] = "kept".into();
        }
    });
    let output = shop.project.command("van --fix --yes").output();
    let report = super::printed(&output.expect("gen runs"));
    let attributes = &entry(&shop, "van")["attributes"];
    assert_ne!(attributes["flag2"]["default"], true, "{report}");
    for name in ["flag0", "flag1", "flag3"] {
        assert_eq!(attributes[name]["default"], true, "{report}");
    }
}

/// The requests of a passing run for shelves whose `finish` cannot change, with an unused `PUT` if `has_put`.
fn requests_with_replacement(has_put: bool, is_declared: bool) -> usize {
    let shop = shop(
        "finish: {type: string, enum: [matt, gloss]}",
        has_put,
        |call| call.usual(),
    );
    shop.project.edit_document(|document| {
        let mut update = document["components"]["schemas"]["Shelf"].clone();
        update["properties"]
            .as_object_mut()
            .unwrap()
            .retain(|name, _| is_declared || name != "finish");
        for method in ["patch", "put"] {
            if let Some(operation) = document["paths"]["/shelves/{id}"].get_mut(method) {
                operation["requestBody"] =
                    json!({"content": {"application/json": {"schema": update}}});
            }
        }
    });
    let line = if is_declared {
        "{finish: {replace: true}}"
    } else {
        "{}"
    };
    shop.project.write(
        "mapping.yaml",
        &format!("resources: {{shelf: {{update: 'PATCH /shelves/{{id}}', attributes: {line}}}}}"),
    );
    let report = shop.project.json("shelf --fix", 0);
    assert_eq!(super::sound(&report), 1, "{report}");
    shop.api.take().len()
}

#[test]
fn a_replacement_starts_no_search_if_it_is_declared_or_no_other_update_can_end_it() {
    for is_declared in [true, false] {
        let [alone, beside_put] =
            [false, true].map(|has_put| requests_with_replacement(has_put, is_declared));
        assert_eq!(alone, beside_put, "{is_declared}");
    }
}

#[test]
fn a_server_whose_reads_lag_keeps_the_whole_wait() {
    let mut stale: Option<(Instant, Json)> = None;
    let shop = shop("motto: {type: string}", false, move |call| {
        if call.method == "PATCH" {
            let before = call.objects.get(call.path).cloned().unwrap_or_default();
            stale = Some((Instant::now() + Duration::from_millis(250), before));
            call.body.as_object_mut().unwrap().remove("motto");
            call.usual();
            return (204, Json::Null);
        }
        match stale.take_if(|(end, _)| call.method != "GET" || *end < Instant::now()) {
            None if call.is_item() && stale.is_some() => (200, stale.clone().unwrap().1),
            _ => call.usual(),
        }
    });
    let overrides = json!({"resources": {"shop_van": {"update": {"motto": "new", "admin": null}}}});
    shop.project.write("overrides.yaml", &overrides.to_string());
    let van =
        shop.project.json("van --overrides overrides.yaml", 1)["resources"]["shop_van"].take();
    assert_eq!(van["arguments"]["description"]["update"], "proven", "{van}");
    assert_eq!(van["arguments"]["name"]["update"], "proven", "{van}");
    assert!(
        van["arguments"]["motto"]["update"]["failed"].is_string(),
        "{van}"
    );
}
