//! The questions that structure raises, about waits, replacements, secrets and samples, and the limits of their repairs.

use super::{ids, line, patched, table, try_analyse, with_properties};
use gen_review::findings::{Entry, Findings, warnings};
use serde_json::{Value, json};

fn ask(document: &Value, mapping: &str) -> Vec<Entry> {
    let mapping = patched(&json!({"version": 6}), &line(mapping));
    Findings::new(&try_analyse(document, &mapping).unwrap()).entries()
}

/// The repair of the only question, which must end it.
#[track_caller]
fn repair_of(document: &Value, id: &str) -> String {
    let entries = ask(document, "{}");
    assert_eq!(ids(&entries), [id]);
    assert!(entries[0].message.ends_with('?'), "{}", entries[0].message);
    for repair in &entries[0].repair {
        assert_eq!(ids(&ask(document, repair)), [""; 0], "{repair}");
    }
    entries[0].repair.concat()
}

#[track_caller]
fn assert_silent(document: &Value) {
    assert_eq!(ids(&ask(document, "{}")), [""; 0]);
}

fn kilns(properties: &str) -> Value {
    with_properties(&table().document, &line(properties))
}

fn with_status(keywords: &str) -> Value {
    kilns(&format!(
        "{{status: {{type: string, readOnly: true, {keywords}}}}}"
    ))
}

/// Kilns with a `size` that no update takes, and a `POST` below them with these properties.
fn with_write(rest: &str, properties: &str) -> Value {
    let mut document = kilns("{size: {type: integer}}");
    let write = |properties| {
        json!({
            "requestBody": {"content": {"application/json": {"schema": {"type": "object", "properties": properties}}}},
            "responses": {"204": {"description": "Done"}},
        })
    };
    let item = &mut document["paths"]["/kilns/{id}"];
    item["put"] = write(line("{name: {type: string}, heat: {type: integer}}"));
    let below = json!({"parameters": item["parameters"], "post": write(line(properties))});
    document["paths"][format!("/kilns/{{id}}{rest}")] = below;
    document
}

const SIZE: &str = "{size: {type: integer}}";

#[test]
fn a_status_that_nothing_awaits_is_asked_about_whatever_its_words() {
    assert_eq!(
        repair_of(
            &with_status("enum: [KINDLING, READY, FAILED]"),
            "state.unawaited"
        ),
        "resources: {kiln: {wait: {field: status, done: [READY], fail: [FAILED]}}}"
    );
    assert_eq!(
        repair_of(
            &with_status("description: 'One of `CREATING`, `CREATED` and `FAILED`.'"),
            "state.unawaited"
        ),
        "resources: {kiln: {wait: {field: status, done: [CREATED], fail: [FAILED]}}}"
    );
    assert_eq!(
        repair_of(
            &with_status("enum: [KINDLING, HOT, CRACKED]"),
            "state.unawaited"
        ),
        ""
    );
    assert_silent(&with_status("enum: [pending, approved, declined]"));
}

#[test]
fn a_status_without_values_is_asked_about_only_for_infrastructure() {
    let document = with_status("description: The status");
    assert_silent(&document);
    let document = with_properties(&document, &line("{zone: {type: string}}"));
    assert_eq!(repair_of(&document, "state.unawaited"), "");
}

#[test]
fn the_name_of_a_state_is_a_status() {
    let document = kilns("{stateName: {type: string, readOnly: true, enum: [CREATING, READY]}}");
    assert_eq!(
        repair_of(&document, "state.unawaited"),
        "resources: {kiln: {wait: {field: state_name, done: [READY]}}}"
    );
}

#[test]
fn a_part_is_not_awaited_while_the_object_waits_for_a_person() {
    assert_silent(&kilns(
        "{status: {type: string, readOnly: true, enum: [pending_verification, ready]},
          certificate: {type: object, readOnly: true, properties: {status: {type: string, enum: [provisioning, provisioned]}}}}",
    ));
}

#[test]
fn an_unknown_activity_does_not_count_as_done_in_silence() {
    let document = with_status("enum: [INSTALLING, READY, REDEPLOYING, ERROR]");
    assert_eq!(
        repair_of(&document, "state.misread"),
        "resources: {kiln: {wait: {field: status, done: [READY], fail: [ERROR]}}}"
    );
    let stated = "resources: {kiln: {wait: {field: status, done: [READY, REDEPLOYING]}}}";
    assert_eq!(ids(&ask(&document, stated)), [""; 0]);
}

#[test]
fn only_a_plain_setter_is_offered_for_a_replacing_argument() {
    for rest in ["/resize", ":scale", "/actions/change_size"] {
        assert_eq!(
            repair_of(&with_write(rest, SIZE), "update.unused/size"),
            format!(
                r#"resources: {{kiln: {{then: [{{when: update, call: "POST /kilns/{{id}}{rest}", body: {{size: "{{size}}"}}}}]}}}}"#
            )
        );
    }
    let with_option = "{size: {type: integer}, force: {type: boolean}}";
    for document in [
        with_write("/resize", with_option),
        with_write("/fire", SIZE),
    ] {
        assert_eq!(repair_of(&document, "update.unused/size"), "");
    }
    for rest in ["/rebuild", "/actions/restore", ":clone", "/reset"] {
        assert_silent(&with_write(rest, SIZE));
    }
}

#[test]
fn an_unused_update_hides_no_other_write() {
    let mut document = with_write("/resize", SIZE);
    let paths = &mut document["paths"];
    paths["/kilns/{id}"].as_object_mut().unwrap().remove("put");
    paths["/kilns/{id}/actions#ChangeHeat"] =
        with_write("/heat", "{heat: {type: integer}}")["paths"]["/kilns/{id}/heat"].clone();
    paths["/kilns/{id}/actions#ChangeHeat"]["post"]["summary"] = "Update the heat".into();
    let entries = ask(&document, "{}");
    assert_eq!(entries.len(), 2, "{entries:?}");
    assert!(ids(&entries).contains(&"update.unused/size"));
}

#[test]
fn a_question_shows_what_follows_from_each_answer() {
    let text = ask(&with_write("/resize", SIZE), "{}")[0].text();
    assert_eq!(
        text[0],
        "acme_kiln: Changing `size` destroys the kiln. Should the provider call `POST /kilns/{id}/resize` instead? [update.unused/size]"
    );
    assert!(
        text[3].contains("result: `size` changes in place"),
        "{text:?}"
    );
    assert!(
        text[5].contains("result: a change of `size` destroys"),
        "{text:?}"
    );
}

#[test]
fn a_suspicion_fails_strict() {
    let documents = [
        with_write("/resize", SIZE),
        with_status("enum: [KINDLING, READY, FAILED]"),
        with_status("enum: [INSTALLING, READY, REDEPLOYING]"),
        with_samples(),
    ];
    for document in documents {
        let analysis = try_analyse(&document, &json!({})).unwrap();
        assert_eq!(Findings::new(&analysis).entries().len(), 1);
        let strict = warnings(
            &analysis.api,
            &analysis.mapping,
            &analysis.model,
            &Default::default(),
        );
        assert_eq!(strict.len(), 1, "{strict:?}");
    }
}

#[test]
fn a_hidden_value_is_not_asked_about() {
    assert_silent(&kilns(
        "{ports: {type: array, readOnly: true, items: {type: object, x-sensitive: [connection_uri], properties: {connection_uri: {type: string}}}}}",
    ));
}

fn with_samples() -> Value {
    kilns(
        "{id: {default: kln_0001}, name: {default: my-kiln}, glaze: {type: string, nullable: true, default: MY_GLAZE}}",
    )
}

#[test]
fn defaults_are_asked_about_if_even_an_id_has_one() {
    assert_eq!(
        repair_of(&with_samples(), "default.sample"),
        "resources: {kiln: {attributes: {glaze: {default: server}, name: {required: true}}}}"
    );
    assert_silent(&kilns("{glaze: {type: string, default: matt}}"));
}

#[test]
fn a_sound_resource_is_offered_no_envelope_and_no_custom_method() {
    let mut document = with_write(
        ":attach",
        "{goat: {type: object, properties: {name: {type: string}}}}",
    );
    let paths = &mut document["paths"];
    paths["/kilns/{id}"].as_object_mut().unwrap().remove("put");
    let attach = paths["/kilns/{id}:attach"].as_object_mut().unwrap();
    let write = attach.remove("post").unwrap();
    attach.insert("put".to_owned(), write);
    assert_silent(&document);

    let mut document = kilns("{path: {type: string}, primer: {type: string}}");
    let request = line(
        "{type: object, required: [name], properties: {name: {type: string},
          canvas: {type: object, properties: {path: {type: string}, primer: {type: string}}}}}",
    );
    document["paths"]["/kilns"]["post"]["requestBody"]["content"]["application/json"]["schema"] =
        request;
    document["paths"]["/kilns/{id}"]
        .as_object_mut()
        .unwrap()
        .remove("put");
    assert_silent(&document);
}

#[test]
fn a_version_that_only_the_delete_takes_is_offered_as_computed() {
    let mut document = kilns("{version: {type: integer}}");
    let request = line("{type: object, properties: {name: {type: string}}}");
    let paths = &mut document["paths"];
    paths["/kilns"]["post"]["requestBody"]["content"]["application/json"]["schema"] = request;
    paths["/kilns/{id}"].as_object_mut().unwrap().remove("put");
    paths["/kilns/{id}"]["delete"]["parameters"] =
        line("[{name: version, in: query, required: true, schema: {type: integer}}]");
    let entries = ask(&document, "version: 5");
    assert_eq!(ids(&entries), ["argument.assigned/version"]);
    assert_eq!(
        entries[0].repair,
        [r#"rules: [{match: "kiln:version", computed: true}]"#]
    );
}
