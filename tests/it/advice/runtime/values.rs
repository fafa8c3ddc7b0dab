//! Values that the API stores or returns otherwise than planned.

use super::*;

/// What a server makes of a value, and the line that is then suggested.
type Behaviour<T> = (fn(T) -> Json, &'static str);

fn with(update: &str, schema: Json) -> Json {
    document(update, json!({"it": schema}))
}

/// An update changes only the members for which `takes` holds.
fn choosy(takes: fn(&str, &Json) -> bool) -> impl Server {
    move |store: &mut Store, line: &str, body: &Json| match line.split_once(' ') {
        Some(("PATCH" | "PUT", path)) => {
            let mut body = body.clone();
            body.as_object_mut()
                .unwrap()
                .retain(|name, value| takes(name, value));
            store.respond(&format!("PATCH {path}"), &body)
        }
        _ => store.respond(line, body),
    }
}

#[tokio::test]
async fn volatile_for_a_value_of_the_server_that_an_update_changes() {
    let server = editing(|widget| {
        widget["it"] = json!(format!("version{}", widget["name"].as_str().unwrap()))
    });
    let subject = (
        &with("patch", of_type("string")),
        "attributes: {it: {default: server}}",
    );
    cures_applies(
        subject,
        server,
        &[named("a"), named("b")],
        "it: {volatile: true}",
    )
    .await;
}

#[tokio::test]
async fn server_default_for_a_value_that_was_never_configured() {
    let server = editing(|widget| {
        if widget["name"] == "b" {
            widget["it"] = json!("chosen");
        }
    });
    let entry = "attributes: {it: {optional: true, equal: exact}}";
    let subject = (&with("patch", of_type("string")), entry);
    cures_applies(
        subject,
        server,
        &[named("a"), named("b")],
        "it: {default: server",
    )
    .await;
}

#[tokio::test]
async fn default_for_a_value_that_only_another_replaces() {
    let choice = json!({"type": "string", "enum": ["low", "high"]});
    for (schema, value, default) in [
        (of_type("integer"), json!(5), "0"),
        (json!({"type": "integer", "minimum": 1}), json!(5), "1"),
        (choice, json!("high"), "low"),
    ] {
        let server = choosy(|_, value| !value.is_null() && *value != "");
        let part = format!("it: {{default: {default}}}");
        let configs = with_it([value, Json::Null]);
        let problem = cures_applies((&with("patch", schema), ""), server, &configs, &part).await;
        assert!(!problem.contains("default: server"), "{problem}");
    }
}

#[tokio::test]
async fn send_empty_for_a_string_whose_schema_forbids_that() {
    let document = with("patch", json!({"type": "string", "minLength": 1}));
    let (server, configs) = (
        choosy(|_, value| !value.is_null()),
        with_it([json!("x"), Json::Null]),
    );
    cures_applies((&document, ""), server, &configs, "it: {clear: send_empty}").await;
}

#[tokio::test]
async fn put_for_a_key_that_a_patch_cannot_remove() {
    let mut document = with(
        "patch",
        json!({"type": "object", "additionalProperties": of_type("string")}),
    );
    let item = &mut document["paths"]["/widgets/{id}"];
    item["put"] = item["patch"].clone();
    let server = |store: &mut Store, line: &str, body: &Json| {
        let mut body = body.clone();
        if line.starts_with("PATCH") {
            let mut all = store.widgets["w1"]["it"].clone();
            let sent = body["it"].as_object().into_iter().flatten();
            sent.filter(|(_, value)| !value.is_null())
                .for_each(|(key, value)| all[key] = value.clone());
            body["it"] = all;
        }
        store.respond(line, &body)
    };
    let configs = with_it([json!({"a": "1", "b": "2"}), json!({"a": "1"})]);
    let subject = (&document, "update: {call: 'PATCH /widgets/{id}'}");
    cures_applies(subject, server, &configs, "PUT /widgets/{id}").await;
}

#[tokio::test]
async fn never_read_for_a_value_that_no_response_has() {
    let server = editing(|widget| drop(widget.as_object_mut().unwrap().remove("it")));
    let subject = (&with("put", of_type("string")), "");
    cures_applies(subject, server, &with_it([json!("x")]), "it: {read: never}").await;
}

#[tokio::test]
async fn never_read_for_a_renamed_attribute() {
    let server = editing(|widget| drop(widget.as_object_mut().unwrap().remove("it")));
    for name in ["area", "zone"] {
        let entry = format!("attributes: {{it: {{rename: {name}}}}}");
        let (configs, part) = (
            [json!({"name": "a", name: "x"})],
            format!("{name}: {{read: never}}"),
        );
        cures_applies(
            (&with("put", of_type("string")), &entry),
            server.clone(),
            &configs,
            &part,
        )
        .await;
    }
}

#[tokio::test]
async fn rounded_for_a_number_that_is_stored_as_a_float() {
    let cases: [Behaviour<f64>; 2] = [
        (
            |number| json!(f64::from(number as f32)),
            "it: {equal: float32}",
        ),
        (
            |number| json!((3.0 * number).round() / 3.0),
            "it: {equal: float64}",
        ),
    ];
    // Terraform computes `1 / 3` to 512 bits, and a string is converted to the attribute's type.
    let configs =
        with_it(["0.3333333333333333333333333", "0.6666666666666666666666667"].map(Json::from));
    // Only `exact` rejects a double.
    for ((round, part), entry) in cases
        .into_iter()
        .zip(["", "attributes: {it: {equal: exact}}"])
    {
        for update in ["put", ""] {
            let server =
                editing(move |widget| widget["it"] = round(widget["it"].as_f64().unwrap()));
            let problem = cures_applies(
                (&with(update, of_type("number")), entry),
                server,
                &configs,
                part,
            )
            .await;
            assert_eq!(suggested(&problem).len(), 1, "{problem}");
        }
    }
}

#[tokio::test]
async fn subset_for_json_that_the_server_adds_to() {
    let server = editing(|widget| widget["it"]["added"] = json!(1));
    let subject = (&with("put", json!({})), "attributes: {it: {equal: exact}}");
    cures_applies(
        subject,
        server,
        &with_it([json!(r#"{"a":1}"#)]),
        "it: {equal: subset}",
    )
    .await;
}

#[tokio::test]
async fn own_listed_for_a_list_with_an_element_of_the_server() {
    let server = editing(|widget| {
        let all = widget["it"].as_array_mut().unwrap();
        all.retain(|one| one != "theirs");
        all.push(json!("theirs"));
    });
    let document = with("put", json!({"type": "array", "items": of_type("string")}));
    cures_applies(
        (&document, "attributes: {it: {equal: exact}}"),
        server,
        &with_it([json!(["ours"])]),
        "it: {own: listed}",
    )
    .await;
}

#[tokio::test]
async fn replace_for_a_value_that_an_update_ignores() {
    let (server, configs) = (
        choosy(|name, _| name != "it"),
        with_it([json!("x"), json!("y")]),
    );
    cures_applies(
        (&with("patch", of_type("string")), ""),
        server,
        &configs,
        "it: {replace: true}",
    )
    .await;
}

#[tokio::test]
async fn replace_when_unset_for_a_string_that_no_update_removes() {
    let server = choosy(|_, value| !value.is_null() && *value != "");
    let configs = with_it([json!("x"), json!("y"), Json::Null]);
    cures_applies(
        (&with("patch", of_type("string")), ""),
        server,
        &configs,
        "{when: unset}",
    )
    .await;
}

#[tokio::test]
async fn type_for_a_computed_value_of_another_one() {
    for (value, name) in [
        (json!({"bytes": 1}), "json"),
        (json!("many"), "string"),
        (json!(0.5), "number"),
    ] {
        let document = with("put", json!({"type": "integer", "readOnly": true}));
        let server = editing(move |widget| widget["it"] = value.clone());
        cures_applies(
            (&document, ""),
            server,
            &[named("a")],
            &format!("it: {{type: {name}}}"),
        )
        .await;
    }
}

#[tokio::test]
async fn read_as_for_another_spelling() {
    let choice = json!({"type": "string", "enum": ["low", "high"]});
    for (schema, rows, part) in [
        (
            of_type("boolean"),
            json!([[true, "On"], [false, "Off"]]),
            r#"{"true": "On", "false": "Off"}"#,
        ),
        (
            of_type("integer"),
            json!([[-1, "unlimited"], [3, 3]]),
            r#"{"-1": unlimited}"#,
        ),
        (choice, json!([["high", "2"]]), r#"{high: "2"}"#),
    ] {
        let rows = rows.as_array().unwrap().clone();
        let configs = Vec::from_iter(rows.iter().map(|row| json!({"name": "a", "it": row[0]})));
        let server = editing(move |widget| {
            widget["it"] = rows.iter().find(|row| row[0] == widget["it"]).unwrap()[1].clone();
        });
        cures_applies((&with("put", schema), ""), server, &configs, part).await;
    }
}

#[tokio::test]
async fn a_line_never_has_a_secret() {
    let server = editing(|widget| widget["it"] = json!("hashed-5e884898"));
    let document = with(
        "put",
        json!({"type": "string", "enum": ["sesame-1", "sesame-2"]}),
    );
    let entry = "attributes: {it: {sensitive: true}}";
    let mut api = api(&document, &mapping(4, entry), server).await;
    let problem = apply_all(&mut api, &with_it([json!("sesame-1")])).await;
    assert_eq!(suggested(&problem).len(), 1, "{problem}");
    assert!(
        !problem.contains("sesame") && !problem.contains("5e884898"),
        "{problem}"
    );
}

#[tokio::test]
async fn read_from_for_a_value_in_another_property() {
    let moves: [Behaviour<Json>; 2] = [
        (|value| json!({"granted": value}), "from: /granted"),
        (|value| json!({"it": {"bytes": value}}), "from: /it/bytes"),
    ];
    for (moved, part) in moves {
        let server = editing(move |widget| {
            let members = widget.as_object_mut().unwrap();
            let value = members.remove("it").unwrap();
            members.extend(moved(value).as_object().unwrap().clone());
        });
        let configs = with_it([json!(30), json!(60)]);
        cures_applies(
            (&with("put", of_type("integer")), ""),
            server,
            &configs,
            part,
        )
        .await;
    }
}

#[tokio::test]
async fn unwrap_for_values_in_a_deep_envelope() {
    let server = |store: &mut Store, line: &str, body: &Json| match store.respond(line, body) {
        (status @ (200 | 201), widget @ Json::Object(_)) => {
            (status, json!({"result": {"data": widget}}))
        }
        other => other,
    };
    let subject = (&with("put", of_type("string")), "");
    let problem = cures_applies(
        subject,
        server,
        &with_it([json!("x"), json!("y")]),
        "unwrap: /result/data",
    )
    .await;
    assert!(!problem.contains("read: never"), "{problem}");
}

#[tokio::test]
async fn similar_for_a_value_that_is_stored_in_a_form_of_its_own() {
    let url = json!({"type": "string", "format": "uri"});
    let labels = json!({"type": "object", "additionalProperties": of_type("string")});
    for (schema, sent, stored, equal) in [
        (
            of_type("string"),
            json!("main"),
            json!("refs/heads/main"),
            "similar",
        ),
        (of_type("string"), json!("1.50"), json!("1.5"), "decimal"),
        (
            of_type("string"),
            json!("a.example"),
            json!("a.example."),
            "dns_name",
        ),
        (
            of_type("string"),
            json!("http://a/B"),
            json!("http://a/b"),
            "case_insensitive",
        ),
        (of_type("string"), json!("[2,1]"), json!("[1,2]"), "similar"),
        (
            of_type("string"),
            json!(r#"{"a":1}"#),
            json!(r#"{"a":1,"b":2}"#),
            "subset",
        ),
        (
            of_type("object"),
            json!(r#"{"a":1}"#),
            json!({"a": 1, "b": 2}),
            "subset",
        ),
        (
            of_type("object"),
            json!(r#"{"a":"X"}"#),
            json!({"a": "x", "b": 2}),
            "similar",
        ),
        (texts(), json!(["a", "a"]), json!(["a"]), "similar"),
        (texts(), json!(["a"]), json!(["a", "b"]), "similar"),
        (
            labels,
            json!({"a": "1"}),
            json!({"a": "1", "b": "2"}),
            "similar",
        ),
        (
            rules(),
            json!([{"name": "a"}]),
            json!([{"name": "a"}, {"name": "b"}]),
            "similar",
        ),
        (of_type("string"), json!("1h"), json!("3600"), "duration"),
        (of_type("string"), json!("0.5"), json!("500m"), "quantity"),
        (
            url,
            json!("https://a.example/x"),
            json!("https://a.example/x/"),
            "similar",
        ),
        (
            json!({"type": "array", "items": of_type("string")}),
            json!(["My Tag"]),
            json!(["my-tag"]),
            "similar",
        ),
    ] {
        let server = editing(move |widget| widget["it"] = stored.clone());
        let part = format!("it: {{equal: {equal}}}");
        cures_applies((&with("put", schema), ""), server, &with_it([sent]), &part).await;
    }
}

fn texts() -> Json {
    json!({"type": "array", "items": of_type("string")})
}

fn rules() -> Json {
    let rule =
        json!({"type": "object", "required": ["name"], "properties": {"name": of_type("string")}});
    json!({"type": "array", "items": rule})
}

#[tokio::test]
async fn ignore_order_for_a_list_that_is_stored_in_another_order() {
    let objects = json!([{"name": "a"}, {"name": "b"}]);
    for (schema, sent) in [(texts(), json!(["a", "b"])), (rules(), objects)] {
        let server = editing(|widget| widget["it"].as_array_mut().unwrap().reverse());
        let subject = (&with("put", schema), "");
        cures_applies(subject, server, &with_it([sent]), "it: {order: ignore}").await;
    }
}

#[tokio::test]
async fn sensitive_for_a_value_that_is_masked() {
    let server = editing(|widget| widget["it"] = json!("****"));
    let subject = (&with("put", of_type("string")), "");
    let configs = with_it([json!("x"), json!("y")]);
    cures_applies(subject, server, &configs, "it: {sensitive: true}").await;
}
