//! One fault is one question, whichever parts of `gen` report it, and one line ends it.

use super::{analyse_into, ids, line, patched, table, with_properties};
use gen_model::diagnostic::{Code, Sink};
use gen_review::findings::{Findings, warnings};
use serde_json::{Value, json};

/// The list, and the codes of the diagnostics under `--strict`.
fn ask(document: &Value, mapping: &str) -> (Findings, Vec<Code>) {
    let mapping = patched(&json!({"version": 5}), &line(mapping));
    let mut sink = Sink::default();
    let analysis = analyse_into(document, &mapping, &mut sink).unwrap();
    let strict = warnings(&analysis.api, &analysis.mapping, &analysis.model, &sink);
    let codes = sink.diagnostics().iter().chain(&strict).map(|one| one.code);
    (Findings::new(&analysis), codes.collect())
}

#[track_caller]
fn assert_settled(document: &Value, mapping: &str) {
    let (findings, codes) = ask(document, mapping);
    assert_eq!(ids(&findings.entries()), [""; 0], "{mapping}");
    assert!(findings.remarks().is_empty(), "{mapping}");
    assert_eq!(findings.unmatched_dismissals(), [""; 0], "{mapping}");
    assert_eq!(codes, [], "{mapping}");
}

fn kilns(patch: &str) -> Value {
    patched(&table().document, &line(patch))
}

const NO_DELETE: &str = "{paths: {'/kilns/{id}': {delete: null}}}";

#[test]
fn a_doubt_and_its_finding_are_one_question_that_each_dismissal_ends() {
    let mut document = table().document;
    let responses = &mut document["paths"]["/kilns"]["post"]["responses"];
    *responses = json!({"202": responses["201"]});
    let (findings, codes) = ask(&document, "{}");
    assert_eq!(ids(&findings.entries()), ["state.unawaited"]);
    assert!(findings.remarks().is_empty());
    assert_eq!(codes, [Code::Lint]);
    assert_settled(&document, &findings.entries()[0].dismissal);
    assert_settled(
        &document,
        "declined: {kiln: [{wait.undecided: it is quick}]}",
    );
    assert_settled(&document, "resources: {kiln: {wait: none}}");

    document["paths"]["/kilns"]["post"]["description"] = "This operation is asynchronous.".into();
    let status = "{burner: {type: object, readOnly: true, properties: {phase: {type: string, enum: [PROVISIONING, READY]}}}}";
    let document = with_properties(&document, &line(status));
    assert_settled(&document, "resources: {kiln: {wait: none}}");
    assert_settled(
        &document,
        "{resources: {kiln: {wait: none}}, declined: {kiln: [{state.unawaited: it is quick}]}}",
    );
}

#[test]
fn a_missing_key_is_one_question_whose_dismissal_ends_its_warning() {
    let document = kilns("{paths: {/kilns: {post: {responses: {'201': {content: null}}}}}}");
    let (findings, codes) = ask(&document, "{}");
    assert_eq!(ids(&findings.entries()), ["key.missing/id"]);
    assert_eq!(codes, [Code::IdUntold]);
    assert_settled(&document, &findings.entries()[0].dismissal);
}

#[test]
fn an_unused_delete_is_offered_only_if_it_takes_the_key() {
    let with_delete = |property: &str| {
        let list = json!({"type": "array", "items": {"type": "string"}});
        let schema = json!({"type": "object", "properties": {property: list}});
        let mut document = kilns(NO_DELETE);
        document["paths"]["/kilns"]["delete"] = json!({
            "summary": "Delete kilns",
            "requestBody": {"content": {"application/json": {"schema": schema}}},
            "responses": {"204": {"description": "Gone"}},
        });
        let entries = ask(&document, "version: 3").0.entries();
        assert_eq!(ids(&entries), ["delete.none"]);
        (document, entries[0].repair.concat())
    };
    assert_eq!(with_delete("glazes").1, "");
    let (document, repair) = with_delete("targetIds");
    assert!(repair.contains("DELETE /kilns"));
    assert_settled(&document, &format!("version: 3\n{repair}"));
}

#[test]
fn a_possible_envelope_is_one_question_whose_lines_end_its_warning() {
    let text = include_str!("../../../../tests/errors/G309-payload/openapi.yaml");
    let document = line(text);
    let (findings, codes) = ask(&document, "version: 4");
    let entries = findings.entries();
    assert_eq!(ids(&entries), ["body.envelope/payload"]);
    assert!(codes.contains(&Code::Envelope));
    for line in [&entries[0].repair[0], &entries[0].dismissal] {
        let (findings, codes) = ask(&document, &format!("version: 4\n{line}"));
        assert_eq!(ids(&findings.entries()), [""; 0], "{line}");
        assert!(!codes.contains(&Code::Envelope), "{line}");
    }
}

#[test]
fn a_decision_is_no_question_and_declined_ends_its_warning() {
    let document = kilns(NO_DELETE);
    let (findings, codes) = ask(&document, "{}");
    assert_eq!(ids(&findings.entries()), [""; 0]);
    assert_eq!(codes, [Code::NoDelete]);
    assert_settled(&document, "declined: {kiln: [{delete.none: kilns stay}]}");
}

#[test]
fn a_remark_passes_strict_and_may_still_be_dismissed() {
    let document = kilns(
        "{paths: {/kilns: {post: {requestBody: {content: {application/json: {example: {name: a, colour: red}}}}}}}}",
    );
    let (findings, codes) = ask(&document, "{}");
    assert_eq!(ids(&findings.entries()), [""; 0]);
    assert_eq!(ids(&findings.audited()), ["example.invalid/request"]);
    assert!(findings.remarks()["acme_kiln"][0].contains("`colour`"));
    assert_eq!(codes, []);
    assert_settled(&document, &findings.audited()[0].dismissal);
}

#[test]
fn replacement_is_not_offered_where_it_would_leave_the_old_object() {
    let zone = line("{zone: {type: string, description: It cannot be changed.}}");
    let repairs = |document: &Value| {
        let (findings, _) = ask(&with_properties(document, &zone), "version: 4");
        assert_eq!(ids(&findings.entries()), ["update.refused/zone"]);
        findings.entries()[0].repair.len()
    };
    assert_eq!(repairs(&table().document), 1);
    assert_eq!(repairs(&kilns(NO_DELETE)), 0);
}

#[test]
fn a_candidate_is_a_question_and_is_not_offered_if_it_would_lose_its_objects() {
    let with_glazes = |patch: &str| {
        let mut document = kilns(patch);
        for (old, new) in [("/kilns", "/glazes"), ("/kilns/{id}", "/glazes/{id}")] {
            document["paths"][new] = table().document["paths"][old].clone();
        }
        document
    };
    let silent =
        "{paths: {/kilns: {post: {responses: {'201': null, '204': {description: Done}}}}}}";
    let document = with_glazes(silent);
    let entries = ask(&document, "{}").0.entries();
    assert_eq!(ids(&entries), ["candidate"]);
    assert_eq!(entries[0].resources, ["acme_kiln"]);
    assert_eq!(entries[0].repair, [""; 0]);
    assert_settled(&document, &entries[0].dismissal);
    assert_settled(&document, "ignore: [kiln]");

    let threshold = "generate: {confidence: high}";
    let document = with_glazes(NO_DELETE);
    let entries = ask(&document, threshold).0.entries();
    assert_eq!(entries[0].repair, ["resources: {kiln: {at: /kilns}}"]);
    let listed = ask(&document, &format!("{threshold}\n{}", entries[0].repair[0])).0;
    assert_eq!(ids(&listed.entries()), [""; 0]);
}
