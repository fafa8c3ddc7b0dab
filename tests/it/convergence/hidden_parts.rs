//! A write keeps the parts of a value that its `from` hides, or names those that it has lost.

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
async fn a_joined_list_keeps_its_other_items() {
    let expressions = [
        r#"map(. * 60 | tostring) | join(",")"#,
        r#"split(",") | map(tonumber / 60 | floor)"#,
    ];
    check(
        list_of("integer"),
        expressions,
        json!([[1, 2], "90,130", [1, 3], "90,180"]),
    )
    .await;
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
async fn a_document_in_a_string_keeps_its_other_members() {
    let values = json!([
        "h",
        r#"{"host":"h","port":1}"#,
        "i",
        r#"{"host":"i","port":1}"#
    ]);
    check(
        json!({"type": "string"}),
        ["{host: .} | tojson", "fromjson | .host"],
        values,
    )
    .await;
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
                let warning = result.unwrap();
                assert!(warning.contains("`it/a/locked`"), "{mapping}: {warning}");
            }
        }
    }
}

#[tokio::test]
async fn what_an_expression_keeps_out_of_a_body_is_named_if_it_is_lost() {
    for (keys, lost) in [
        (r#"attributes: {it: {from: {jq: '. - ["x"]'}}}"#, "`it/1`"),
        ("to: {jq: '{name, it}'}", "`zone`"),
        ("from: {jq: '{id, name, it}'}", "`zone`"),
    ] {
        let document = document("put", json!({"it": list_of("string")}));
        let mut api = api(&document, &mapping(keys), Store::respond).await;
        api.converges(&json!({"name": "a", "it": ["a"]})).await;
        api.set("it", json!(["a", "x"]));
        api.set("zone", json!("north"));
        let warning = api.apply(&json!({"name": "a", "it": ["b"]})).await;
        assert!(warning.contains(lost), "{keys}: {warning}");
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
async fn a_number_behind_a_map_of_strings_stays_a_number() {
    let [mapping, ..] = at_each_level("tojson", "fromjson");
    let document = document("put", json!({"it": map_of("string")}));
    let mut api = api(&document, &mapping, Store::respond).await;
    let values =
        json!([{"host": "h", "port": "5"}, r#"{"host":"h","port":5}"#, {"host": "i", "port": "5"}]);
    assert_eq!(edit(&mut api, &values).await, "");
    assert_eq!(api.first()["it"], r#"{"host":"i","port":5}"#);
}

#[tokio::test]
async fn the_hidden_element_of_a_removed_list_stays_or_is_named() {
    let [of_attribute, mapping, _] = at_each_level(".", r#"(. // []) - ["x"]"#);
    for method in ["put", "patch"] {
        let document = document(method, json!({"it": list_of("string")}));
        let mut api = api(&document, &of_attribute, Store::respond).await;
        assert_eq!(edit(&mut api, &json!([["a"], ["a", "x"], null])).await, "");
        api.converges(&json!({"name": "c"})).await;
        assert_eq!(api.first()["it"], json!(["x"]), "{method}");
    }
    let document = document("put", json!({"it": list_of("string")}));
    let mut api = api(&document, &mapping, Store::respond).await;
    let warning = edit(&mut api, &json!([["a"], ["a", "x"], null])).await;
    assert!(warning.contains("`it/1`"), "{warning}");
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
async fn the_loss_in_an_element_that_may_be_the_same_is_named() {
    let [mapping, ..] = at_each_level(
        r#"map(split("/") | {role: .[0], user: .[1]})"#,
        r#"map(.role + "/" + .user)"#,
    );
    let document = document("patch", json!({"it": list_of("string")}));
    for (planned, is_named) in [("write/ann", true), ("write/bob", false)] {
        let mut api = api(&document, &mapping, Store::respond).await;
        let values = json!([["read/ann"], [{"role": "read", "user": "ann", "days": 7}], [planned]]);
        let warning = edit(&mut api, &values).await;
        assert_eq!(warning.contains("`it/0/days`"), is_named, "{warning}");
    }
}

#[tokio::test]
async fn the_conversion_shows_the_separator_of_a_filtered_list() {
    for sign in [" ", "|"] {
        let to = format!(r#"join("{sign}")"#);
        let from = format!(r#"split("{sign}") - ["x"]"#);
        let values = json!([["a"], format!("a{sign}x"), ["b"], format!("b{sign}x")]);
        check(list_of("string"), [to.as_str(), from.as_str()], values).await;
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
