//! Values that the API stores or returns otherwise than planned.

use super::*;

/// What a server makes of a value, and the line that is then suggested.
type Behaviour<T> = (fn(T) -> Json, &'static str);

type Edit = fn(Json) -> Json;

async fn cures_string(sent: &str, stored: &str, entry: &str) {
    let (document, part) = (with("put", of_type("string")), format!("it: {{{entry}}}"));
    cures_applies(
        (&document, ""),
        storing(json!(stored)),
        &with_it([json!(sent)]),
        &part,
    )
    .await;
}

async fn no_line_for_value(schema: Json, sent: Json, stored: Json) {
    no_line_for(
        (&with("put", schema), ""),
        storing(stored),
        &with_it([sent]),
    )
    .await;
}

async fn no_line_for_strings<const N: usize>(pairs: [[&str; 2]; N]) {
    for [sent, stored] in pairs {
        no_line_for_value(of_type("string"), json!(sent), json!(stored)).await;
    }
}

#[tokio::test]
async fn masked_value() {
    let subject = (&with("put", of_type("string")), "");
    let configs = with_it([json!("x"), json!("y")]);
    cures_live_test(
        subject,
        storing(json!("****")),
        &configs,
        "it: {sensitive: true}",
    )
    .await;
}

#[tokio::test]
async fn masked_lookalike_is_a_wildcard_or_the_mask_of_another_value() {
    no_line_for_strings([
        ["10.0.0.1", "*"],
        ["prod-a", "prod-*"],
        ["sk-111111", "sk-****2222"],
    ])
    .await;
}

#[tokio::test]
async fn padded_decimal_string() {
    cures_string("1.5", "1.50", "equal: decimal").await;
}

#[tokio::test]
async fn padded_decimal_lookalike_is_a_version() {
    no_line_for_strings([["1.10", "1.1"], ["007", "7"]]).await;
}

#[tokio::test]
async fn converted_duration_in_seconds() {
    cures_string("1h", "3600", "equal: duration").await;
}

#[tokio::test]
async fn converted_duration_lookalike_has_only_lost_its_unit() {
    no_line_for_strings([["30s", "30"], ["1h", "60"], ["500m", "500M"], ["1G", "1Gi"]]).await;
}

#[tokio::test]
async fn rounded_to_float_number() {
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
async fn rounded_to_float_lookalike_has_lost_written_digits() {
    let id = 9_007_199_254_740_993_i64;
    no_line_for_value(of_type("integer"), json!(id), json!(id - 1)).await;
    no_line_for_value(of_type("number"), json!(1_234_567.89), json!(1_234_567.875)).await;
}

fn choice() -> Json {
    json!({"type": "string", "enum": ["read_only", "read_write"]})
}

#[tokio::test]
async fn respelled_member_of_an_enum() {
    let (server, configs) = (storing(json!("ReadOnly")), with_it([json!("read_only")]));
    cures_applies(
        (&with("put", choice()), ""),
        server,
        &configs,
        "{read_only: ReadOnly}",
    )
    .await;
}

#[tokio::test]
async fn respelled_member_lookalike_is_another_word() {
    for stored in ["ReadWrite", "suspended", "2"] {
        no_line_for_value(choice(), json!("read_only"), json!(stored)).await;
    }
}

#[tokio::test]
async fn respelled_member_of_a_secret_is_in_no_line() {
    let document = with(
        "put",
        json!({"type": "string", "enum": ["sesame-1", "sesame-2"]}),
    );
    let subject = (&document, "attributes: {it: {sensitive: true}}");
    for stored in ["hashed-5e884898", "Sesame_1"] {
        let problem = no_line_for(
            subject,
            storing(json!(stored)),
            &with_it([json!("sesame-1")]),
        )
        .await;
        assert!(
            !problem.contains("esame") && !problem.contains("5e884898"),
            "{problem}"
        );
    }
}

#[tokio::test]
async fn flag_as_word_in_responses() {
    let server =
        editing(|widget| widget["it"] = json!(if widget["it"] == true { "On" } else { "Off" }));
    let (subject, part) = (
        (&with("put", of_type("boolean")), ""),
        r#"{"true": "On", "false": "Off"}"#,
    );
    cures_applies(subject, server, &with_it([json!(true), json!(false)]), part).await;
}

#[tokio::test]
async fn flag_as_word_lookalike_may_mean_the_opposite_or_neither() {
    no_line_for_value(of_type("boolean"), json!(true), json!("partial")).await;
    let document = document("put", json!({"disabled": of_type("boolean")}));
    let server = editing(|widget| widget["disabled"] = json!("disabled"));
    no_line_for(
        (&document, ""),
        server,
        &[json!({"name": "a", "disabled": true})],
    )
    .await;
}

#[tokio::test]
async fn other_type_of_a_computed_value() {
    for (value, name) in [
        (json!({"bytes": 1}), "json"),
        (json!("many"), "string"),
        (json!(0.5), "number"),
    ] {
        let document = with("put", json!({"type": "integer", "readOnly": true}));
        let part = format!("it: {{type: {name}}}");
        cures_applies((&document, ""), storing(value), &[named("a")], &part).await;
    }
}

#[tokio::test]
async fn other_type_lookalike_is_configured() {
    no_line_for_value(of_type("integer"), json!(5), json!({"bytes": 1})).await;
}

/// Returns what `moved` makes of `it` in its place.
fn moving(moved: Edit) -> impl Server {
    editing(move |widget| {
        let members = widget.as_object_mut().unwrap();
        let value = members.remove("it").unwrap_or_default();
        members.extend(moved(value).as_object().unwrap().clone());
    })
}

#[tokio::test]
async fn returned_elsewhere_than_it_is_sent() {
    let server = moving(|value| json!({"granted": value}));
    let configs = with_it([json!("eu-north"), json!("eu-south")]);
    cures_applies(
        (&with("put", of_type("string")), ""),
        server,
        &configs,
        "from: /granted",
    )
    .await;
    let server = moving(|value| json!({"it": {"bytes": value}}));
    let configs = with_it([json!(30), json!(60)]);
    cures_applies(
        (&with("put", of_type("integer")), ""),
        server,
        &configs,
        "from: /it/bytes",
    )
    .await;
}

#[tokio::test]
async fn returned_elsewhere_lookalike_is_an_echo_or_a_coincidence() {
    let cases: [(_, _, Edit); 4] = [
        (
            "string",
            json!("eu-north"),
            |value| json!({"requested_zone": value}),
        ),
        (
            "string",
            json!("eu-north"),
            |value| json!({"it": "", "granted": value}),
        ),
        ("integer", json!(30), |_| json!({"timeout": 30})),
        ("boolean", json!(true), |_| json!({"parent": {"it": true}})),
    ];
    for (kind, sent, moved) in cases {
        no_line_for(
            (&with("put", of_type(kind)), ""),
            moving(moved),
            &with_it([sent]),
        )
        .await;
    }
}

fn enveloping(wrap: Edit) -> impl Server {
    move |store: &mut Store, line: &str, body: &Json| match store.respond(line, body) {
        (status @ (200 | 201), widget @ Json::Object(_)) => (status, wrap(widget)),
        other => other,
    }
}

#[tokio::test]
async fn response_envelope_of_two_levels() {
    let server = enveloping(|widget| json!({"result": {"data": widget}}));
    let configs = with_it([json!("x"), json!("y")]);
    cures_applies(
        (&with("put", of_type("string")), ""),
        server,
        &configs,
        "unwrap: /result/data",
    )
    .await;
}

#[tokio::test]
async fn response_envelope_lookalike_has_what_is_not_in_effect() {
    let server = enveloping(|widget| json!({"id": widget["id"], "change": {"pending": widget}}));
    no_line_for(
        (&with("put", of_type("string")), ""),
        server,
        &with_it([json!("x")]),
    )
    .await;
}

/// The document and the mapping's entry for a computed attribute that plans keep.
fn kept(name: &str) -> (Json, String) {
    let document = document("patch", json!({name: {"type": "string", "readOnly": true}}));
    (
        document,
        format!("attributes: {{{name}: {{volatile: false}}}}"),
    )
}

fn counting(name: &'static str) -> impl Server {
    editing(move |widget| widget[name] = json!(if widget["name"] == "a" { "1" } else { "2" }))
}

#[tokio::test]
async fn computed_changed_by_an_update() {
    let (document, entry) = kept("it");
    let configs = [named("a"), named("b")];
    cures_live_test(
        (&document, &entry),
        counting("it"),
        &configs,
        "it: {volatile: true}",
    )
    .await;
}

#[tokio::test]
async fn computed_changed_lookalike_is_what_other_resources_refer_to() {
    let (document, entry) = kept("network_id");
    let mut api = inspected(&document, &mapping(4, &entry), counting("network_id")).await;
    assert_no_line(&apply_all(&mut api, &[named("a"), named("b")]).await);
}

const LEFT_TO_SERVER: &str = "attributes: {it: {default: server}}";

#[tokio::test]
async fn follows_argument_that_it_contains() {
    let server = editing(|widget| {
        widget["it"] = json!(format!("version{}", widget["name"].as_str().unwrap()))
    });
    let subject = (&with("patch", of_type("string")), LEFT_TO_SERVER);
    cures_live_test(
        subject,
        server,
        &[named("a"), named("b")],
        "it: {volatile: true}",
    )
    .await;
}

#[tokio::test]
async fn follows_argument_lookalike_is_a_setting_that_the_update_resets() {
    let server = editing(|widget| {
        widget["it"] = json!(if widget["name"] == "a" {
            "private"
        } else {
            "public"
        })
    });
    let subject = (&with("patch", of_type("string")), LEFT_TO_SERVER);
    no_line_for(subject, server, &[named("a"), named("b")]).await;
}

#[tokio::test]
async fn kept_unless_emptied_although_the_schema_forbids_that() {
    let document = with("patch", json!({"type": "string", "minLength": 1}));
    let (server, configs) = (
        choosy(|_, value| !value.is_null()),
        with_it([json!("x"), Json::Null]),
    );
    cures_applies((&document, ""), server, &configs, "it: {clear: send_empty}").await;
}

#[tokio::test]
async fn kept_unless_emptied_lookalike_survives_the_empty_value_too() {
    let server = choosy(|_, value| !value.is_null() && *value != "");
    no_line_for(
        (&with("patch", of_type("string")), ""),
        server,
        &with_it([json!("x"), Json::Null]),
    )
    .await;
}
