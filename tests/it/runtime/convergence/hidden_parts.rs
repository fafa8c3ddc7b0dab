//! A write keeps the parts of a value that its `from` hides, or stops before the request.

use super::api::{Api, Store, api, content, document};
use super::unconverted::mapping;
use serde_json::{Value as Json, json};

const TO_PAIRS: &str = "to_entries | map({name: .key, value})";

pub fn map_of(kind: &str) -> Json {
    json!({"type": "object", "additionalProperties": {"type": kind}})
}

fn list_of(kind: &str) -> Json {
    json!({"type": "array", "items": {"type": kind}})
}

/// The mappings that convert `it` as an attribute, in the resource and in the operations.
pub fn at_each_level(to: &str, from: &str) -> [String; 3] {
    let outer = |source| format!("{{jq: '.it |= ({source})'}}");
    let both = format!("to: {}, from: {}", outer(to), outer(from));
    [
        mapping(&format!(
            "attributes: {{it: {{to: {{jq: '{to}'}}, from: {{jq: '{from}'}}}}}}"
        )),
        mapping(&both),
        mapping(&format!(
            "create: {{{both}}}, update: {{{both}}}, read: {{from: {}}}",
            outer(from)
        )),
    ]
}

/// Creates `it` as `values[0]`, lets the server store `values[1]`, and applies `values[2]`. Returns the warnings.
async fn edit(api: &mut Api, values: &Json) -> String {
    api.apply(&json!({"name": "a", "it": values[0]})).await;
    api.set("it", values[1].clone());
    api.apply(&json!({"name": "b", "it": values[2]})).await
}

/// After that edit, the server has `values[3]`.
async fn check(schema: Json, [to, from]: [&str; 2], values: Json) {
    for mapping in at_each_level(to, from) {
        for method in ["put", "patch"] {
            let mut api = api(
                &document(method, json!({"it": schema})),
                &mapping,
                Store::respond,
            )
            .await;
            assert_eq!(edit(&mut api, &values).await, "", "{method} {mapping}");
            assert_eq!(api.first()["it"], values[3], "{method} {mapping}");
        }
    }
}

/// The update to `values[2]` is not sent.
async fn check_stop(schema: Json, [to, from]: [&str; 2], values: Json) {
    for mapping in at_each_level(to, from) {
        for method in ["put", "patch"] {
            let document = document(method, json!({"it": schema}));
            let mut api = api(&document, &mapping, Store::respond).await;
            api.apply(&json!({"name": "a", "it": values[0]})).await;
            api.set("it", values[1].clone());
            api.converges(&json!({"name": "b", "it": values[0]})).await;
            assert_eq!(api.first()["it"], values[1], "{method} {mapping}");
            api.server.take_writes();
            let error = api.fails(&json!({"name": "b", "it": values[2]})).await;
            assert!(error.contains("it would lose a part of `it`"), "{error}");
            assert!(api.server.take_writes().is_empty(), "{method} {mapping}");
        }
    }
}

#[tokio::test]
async fn an_unchanged_number_is_not_rounded() {
    check(
        json!({"type": "integer"}),
        [". * 60", ". / 60 | floor"],
        json!([1, 90, 1, 90]),
    )
    .await;
}

#[tokio::test]
async fn an_edited_list_keeps_its_other_elements() {
    let values = json!([[1, 5, 1], [70, 310, 110], [5, 1, 10], [310, 110, 600]]);
    check(
        list_of("integer"),
        ["map(. * 60)", "map(. / 60 | floor)"],
        values,
    )
    .await;
}

#[tokio::test]
async fn a_joined_list_that_would_be_rounded_stops() {
    let expressions = [
        r#"map(. * 60 | tostring) | join(",")"#,
        r#"split(",") | map(tonumber / 60 | floor)"#,
    ];
    let values = json!([[1, 2], "90,130", [1, 3]]);
    check_stop(list_of("integer"), expressions, values).await;
    let values = json!([[1, 2], "60,120", [1, 3], "60,180"]);
    check(list_of("integer"), expressions, values).await;
}

#[tokio::test]
async fn pairs_keep_their_flags_and_order_and_a_new_pair_gets_none() {
    let flagged = |name: &str, value: &str| json!({"name": name, "value": value, "locked": true});
    let values = json!([
        {"a": "1", "b": "2", "c": "3"},
        [flagged("c", "3"), flagged("b", "2"), flagged("a", "1")],
        {"a": "1", "b": "9", "d": "3"},
        [flagged("b", "9"), flagged("a", "1"), {"name": "d", "value": "3"}],
    ]);
    check(map_of("string"), [TO_PAIRS, "from_entries"], values).await;
}

#[tokio::test]
async fn a_filtered_element_stays() {
    let values = json!([["a"], [{"name": "x", "system": true}, {"name": "a"}], ["b"], [{"name": "x", "system": true}, {"name": "b"}]]);
    check(
        list_of("string"),
        ["map({name: .})", "map(select(.system | not) | .name)"],
        values,
    )
    .await;
}

#[tokio::test]
async fn a_document_in_a_string_that_would_lose_a_member_stops() {
    let values = json!(["h", r#"{"host":"h","port":1}"#, "i"]);
    let expressions = ["{host: .} | tojson", "fromjson | .host"];
    check_stop(json!({"type": "string"}), expressions, values).await;
}

#[tokio::test]
async fn the_elements_behind_a_single_value_stop_its_change() {
    let values = json!(["a", ["a", "b"], "c"]);
    check_stop(json!({"type": "string"}), ["[.]", ".[0]"], values).await;
}

#[tokio::test]
async fn an_edited_object_keeps_its_hidden_property_only_by_a_declared_key() {
    let text = json!({"type": "string"});
    let rules = |required: Json| {
        let rule = json!({"type": "object", "required": required, "properties": {"name": text, "port": text}});
        json!({"type": "array", "items": rule})
    };
    let rule = |port| json!([{"name": "a", "port": port}]);
    let locked = |port| json!([{"name": "a", "port": port, "locked": true}]);
    let values = json!([rule("1"), locked("1"), rule("2"), locked("2")]);
    for from in ["map({name, port})", "map(del(.locked))"] {
        check(rules(json!(["name"])), [".", from], values.clone()).await;
        check_stop(rules(json!([])), [".", from], values.clone()).await;
    }
}

#[tokio::test]
async fn a_from_with_variables_hides_what_it_hides_with_any_of_them() {
    let from = r#"(. - ["x"]) as $shown | if ($plan.it // [] | sort) == ($shown | sort) then $plan.it else $shown end"#;
    let values = json!([["a"], ["x", "a"], ["b"], ["x", "b"]]);
    check(list_of("string"), [".", from], values).await;
}

#[tokio::test]
async fn a_changed_reference_gets_nothing_of_the_former_object() {
    let [mapping, ..] = at_each_level("{email: .}", ".email");
    let document = document("put", json!({"it": {"type": "string"}}));
    let mut api = api(&document, &mapping, Store::respond).await;
    edit(&mut api, &json!(["ann", {"email": "ann", "id": 1}, "bob"])).await;
    assert_eq!(api.first()["it"], json!({"email": "bob"}));
}

#[tokio::test]
async fn a_refused_property_is_left_out_only_if_the_server_names_it() {
    for mapping in at_each_level(TO_PAIRS, "from_entries") {
        for message in ["locked is read-only", "bad request"] {
            let document = document("put", json!({"it": map_of("string")}));
            let mut api = api(&document, &mapping, move |store, line, body| {
                match body.pointer("/it/0/locked") {
                    Some(_) => (400, json!({"message": message})),
                    None => store.respond(line, body),
                }
            })
            .await;
            api.apply(&json!({"name": "a", "it": {"a": "1"}})).await;
            api.set("it", json!([{"name": "a", "value": "1", "locked": true}]));
            let result = api.try_apply(&json!({"name": "b", "it": {"a": "2"}})).await;
            if message == "bad request" {
                assert!(
                    result.is_err() && api.first()["it"][0]["locked"] == true,
                    "{mapping}"
                );
            } else {
                assert_eq!(result.unwrap(), "", "{mapping}");
                assert_eq!(api.first()["it"][0]["value"], "2", "{mapping}");
            }
        }
    }
}

#[tokio::test]
async fn a_from_without_a_to_loses_nothing() {
    for (keys, it) in [
        (
            r#"attributes: {it: {from: {jq: '. - ["x"]'}}}"#,
            json!(["b", "x"]),
        ),
        (r#"from: {jq: '.it -= ["x"]'}"#, json!(["b", "x"])),
        ("from: {jq: '{id, name, it}'}", json!(["b"])),
    ] {
        let document = document("put", json!({"it": list_of("string")}));
        let mut api = api(&document, &mapping(keys), Store::respond).await;
        api.converges(&json!({"name": "a", "it": ["a"]})).await;
        api.set("it", json!(["a", "x"]));
        api.set("zone", json!("north"));
        api.converges(&json!({"name": "a", "it": ["b"]})).await;
        let wanted = json!({"id": "w1", "name": "a", "it": it, "zone": "north"});
        assert_eq!(api.first(), wanted, "{keys}");
    }
}

#[tokio::test]
async fn what_a_to_keeps_out_of_a_body_is_named_if_it_is_lost() {
    let document = document("put", json!({}));
    let mut api = api(&document, &mapping("to: {jq: '{name}'}"), Store::respond).await;
    api.converges(&json!({"name": "a"})).await;
    api.set("zone", json!("north"));
    let error = api.fails(&json!({"name": "b"})).await;
    assert!(error.contains("`zone`"), "{error}");
}

#[tokio::test]
async fn a_json_patch_keeps_a_hidden_element_or_stops() {
    let [of_attribute, ..] = at_each_level(".", r#". - ["x"]"#);
    for mapping in [of_attribute, mapping(r#"from: {jq: '.it -= ["x"]'}"#)] {
        let mapping = mapping.replace("widget: {", "widget: {update: {body: json_patch}, ");
        let document = document("patch", json!({"it": list_of("string")}));
        let mut api = api(&document, &mapping, |store, line, body| {
            if !line.starts_with("PATCH") {
                return store.respond(line, body);
            }
            let widget = store.widgets.get_mut("w1").unwrap();
            crate::random::sweep::patch::commands(widget, body).expect("the commands apply");
            (200, widget.clone())
        })
        .await;
        assert_eq!(edit(&mut api, &json!([["a"], ["a", "x"], ["b"]])).await, "");
        let error = api.fails(&json!({"name": "b"})).await;
        assert!(error.contains("it would lose a part of `it`"), "{error}");
        assert_eq!(api.first()["it"], json!(["b", "x"]), "{mapping}");
    }
}

#[tokio::test]
async fn an_object_from_a_converted_list_is_not_rounded() {
    let both = "to: {jq: '.it *= 60'}, from: {jq: '.it |= (. / 60 | floor)'}";
    let read = "list: GET /widgets, where: {id: id}, from: {jq: 'map(.it |= (. / 60 | floor))'}";
    let mapping = mapping(&format!(
        "create: {{{both}}}, update: {{{both}}}, read: {{{read}}}"
    ));
    let mut document = document("put", json!({"it": {"type": "integer"}}));
    let widget = &document["paths"]["/widgets/{id}"]["get"]["responses"]["200"]["content"]["application/json"]
        ["schema"];
    let list = content(&json!({"type": "array", "items": widget}));
    document["paths"]["/widgets"]["get"] = json!({"responses": {"200": list}});
    let mut api = api(&document, &mapping, Store::respond).await;
    assert_eq!(edit(&mut api, &json!([1, 90, 1])).await, "");
    assert_eq!(api.first()["it"], 90);
}

#[tokio::test]
async fn a_number_behind_a_map_of_strings_does_not_become_a_string() {
    let [mapping, ..] = at_each_level("tojson", "fromjson");
    let document = document("put", json!({"it": map_of("string")}));
    let mut api = api(&document, &mapping, Store::respond).await;
    let config = |host| json!({"name": "a", "it": {"host": host, "port": "5"}});
    api.converges(&config("h")).await;
    api.set("it", json!(r#"{"host":"h","port":5}"#));
    api.fails(&config("i")).await;
    assert_eq!(api.first()["it"], r#"{"host":"h","port":5}"#);
}

#[tokio::test]
async fn the_hidden_element_of_a_removed_list_stays() {
    let [of_attribute, of_resource, _] = at_each_level(".", r#"(. // []) - ["x"]"#);
    for mapping in [of_attribute, of_resource] {
        for method in ["put", "patch"] {
            let document = document(method, json!({"it": list_of("string")}));
            let mut api = api(&document, &mapping, Store::respond).await;
            assert_eq!(edit(&mut api, &json!([["a"], ["a", "x"], null])).await, "");
            api.converges(&json!({"name": "c"})).await;
            assert_eq!(api.first()["it"], json!(["x"]), "{method} {mapping}");
        }
    }
}

fn grant(role: &str, user: &str) -> Json {
    json!({"role": role, "user": user})
}

#[tokio::test]
async fn the_conversion_shows_which_property_is_the_key_of_a_pair() {
    let conversion = [
        "to_entries | map({role: .value, user: .key})",
        "map({key: .user, value: .role}) | from_entries",
    ];
    let limited = |role| json!([{"role": role, "user": "ann", "days": 7}]);
    for (planned, expected) in [
        (json!({"ann": "write"}), limited("write")),
        (json!({"bob": "read"}), json!([grant("read", "bob")])),
    ] {
        let values = json!([{"ann": "read"}, limited("read"), planned, expected]);
        check(map_of("string"), conversion, values).await;
    }
}

#[tokio::test]
async fn a_replaced_string_takes_its_hidden_property_along() {
    let expressions = [
        r#"map(split("/") | {role: .[0], user: .[1]})"#,
        r#"map(.role + "/" + .user)"#,
    ];
    let stored = json!([{"role": "read", "user": "ann", "days": 7}]);
    let values = json!([["read/ann"], stored, ["read/bob"], [grant("read", "bob")]]);
    check(list_of("string"), expressions, values).await;
}

#[tokio::test]
async fn a_filtered_item_of_a_string_stops_the_update_and_a_unit_does_not() {
    for sign in [" ", "|"] {
        let to = format!(r#"join("{sign}")"#);
        let from = format!(r#"split("{sign}") - ["x"]"#);
        let values = json!([["a"], format!("a{sign}x"), ["b"]]);
        check_stop(list_of("string"), [to.as_str(), from.as_str()], values).await;
    }
    let values = json!(["10", "10 MB", "20", "20"]);
    check(
        json!({"type": "string"}),
        [".", r#"split(" ") | .[0]"#],
        values,
    )
    .await;
}

#[tokio::test]
async fn hidden_elements_keep_their_neighbours_also_if_they_repeat() {
    let list = |letters: &str| Vec::from_iter(letters.chars().map(String::from));
    for values in [
        ["a", "ax", "bac", "bacx"],
        ["ab", "xaxb", "cadbe", "xcadxbe"],
        ["abc", "abxc", "bc", "bxc"],
    ] {
        check(
            list_of("string"),
            [".", r#". - ["x"]"#],
            json!(values.map(list)),
        )
        .await;
    }
}

#[tokio::test]
async fn the_unread_secret_of_a_hidden_element_stops_the_update() {
    for mapping in at_each_level(TO_PAIRS, "map(select(.secured | not)) | from_entries") {
        for value in [Json::Null, json!("shown")] {
            let document = document("put", json!({"it": map_of("string")}));
            let mut api = api(&document, &mapping, Store::respond).await;
            let stored = json!([{"name": "a", "value": "1"}, {"name": "b", "value": value, "secured": true}]);
            api.apply(&json!({"name": "a", "it": {"a": "1"}})).await;
            api.set("it", stored);
            let config = json!({"name": "b", "it": {"a": "2"}});
            if value.is_null() {
                api.stops(&config, "`it").await;
            } else {
                assert_eq!(api.apply(&config).await, "", "{mapping}");
            }
        }
    }
}
