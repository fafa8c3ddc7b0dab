//! Tables of small servers that each depart from one document, and the entries that they call for.

use super::*;
use crate::plan::{Planner, TestPlan};
use crate::table::Table;
use gen_lower::report::Analysis;
use gen_model::diagnostic::Sink;
use gen_model::source::Sources;
use serde_json::{Value as Json, json};
use std::collections::BTreeSet;
use std::rc::Rc;

const DOCUMENT: &str = r##"
openapi: 3.0.3
info: {title: Acme, version: "1"}
paths:
  /widgets:
    post:
      requestBody: {content: {application/json: {schema: {$ref: "#/components/schemas/Widget"}}}}
      responses: {"201": {description: New, content: {application/json: {schema: {$ref: "#/components/schemas/Widget"}}}}}
  /widgets/{id}:
    parameters: [{name: id, in: path, required: true, schema: {type: string}}]
    get:
      responses: {"200": {description: Found, content: {application/json: {schema: {$ref: "#/components/schemas/Widget"}}}}}
    patch:
      requestBody: {content: {application/json: {schema: {$ref: "#/components/schemas/Widget"}}}}
      responses: {"200": {description: Changed, content: {application/json: {schema: {$ref: "#/components/schemas/Widget"}}}}}
    delete:
      responses: {"204": {description: Deleted}}
components:
  schemas:
    Widget:
      type: object
      required: [name]
      properties:
        id: {type: string, readOnly: true}
        name: {type: string}
        note: {type: string}
        colour: {type: string}
        steps: {type: array, items: {type: string}}
"##;

struct Offline;

impl Drafts for Offline {
    fn analyse(&self, fixes: &[Fix]) -> Result<Analysis, Refusal> {
        let mapping = json!({"version": 3, "resources": {"widget": entry(fixes)}});
        let sources = Sources::default();
        let add = |name: &str, text: String| sources.add(name.as_ref(), text).expect("parsed");
        let inputs = gen_lower::Inputs {
            document: add("openapi.yaml", DOCUMENT.to_owned()),
            more_documents: Vec::new(),
            overlays: Vec::new(),
            mapping: Some(add("mapping.json", mapping.to_string())),
            fallback_name: "acme".to_owned(),
            name: None,
            lock: gen_lower::evolve::Lock::below("generated".as_ref()).ignored(),
        };
        let (_, analysis) = gen_lower::analyse(sources, &inputs, &mut Sink::default());
        analysis.map_err(|_| Refusal::Invalid)
    }

    fn test_plan(&self, analysis: &Analysis) -> Option<TestPlan> {
        Planner::new(&analysis.model, &Json::Null, &BTreeSet::new()).test_plan("acme_widget")
    }
}

fn entry(fixes: &[Fix]) -> Json {
    let mut entry = json!({});
    for (keys, value) in fixes.iter().flat_map(|fix| &fix.entries) {
        *keys.iter().fold(&mut entry, |inner, key| &mut inner[key]) = value.clone();
    }
    entry
}

/// The read of a widget with these further properties.
fn widget(more: Json) -> Json {
    let mut read = json!({"id": "7", "name": "tf-acc-xqzaaa"});
    for (key, value) in more.as_object().expect("an object") {
        read[key] = value.clone();
    }
    read
}

fn write(before: Json, after: Json) -> Json {
    json!({"before": widget(before), "after": widget(after)})
}

/// What a server gives that follows the document, with `changes` in place of its columns.
fn table(changes: Json) -> Table {
    let mut table = json!({
        "token": "xqz",
        "created": {
            "config": {"name": "tf-acc-xqzaaa"},
            "response": {"status": 201, "body": widget(json!({}))},
            "id": "7",
            "read": widget(json!({})),
        },
        "twin": {"id": "8", "name": "tf-acc-xqzaab"},
        "arguments": {"note": {
            "value": "second xqzaaa",
            "update": write(json!({}), json!({"note": "second xqzaaa"})),
            "removals": {"plain": write(json!({"note": "second xqzaaa"}), json!({}))},
        }},
        "deletion": {"before": widget(json!({})), "after": {"status": 404}},
    });
    for (pointer, value) in changes.as_object().expect("an object") {
        *pointer
            .split('/')
            .fold(&mut table, |inner, key| &mut inner[key]) = value.clone();
    }
    serde_json::from_value(table).expect("a table")
}

/// The entries, which leave nothing to derive a second time.
#[track_caller]
fn derived(changes: Json) -> Json {
    let table = table(changes);
    let analysis = Offline.analyse(&[]).ok().expect("a model");
    let first = derive(&table, Rc::new(analysis), &Offline);
    assert!(first.fixes.iter().all(|fix| !fix.evidence.is_empty()));
    assert_eq!(derive(&table, first.analysis, &Offline).fixes, []);
    entry(&first.fixes)
}

#[test]
fn a_server_that_follows_the_document_needs_nothing() {
    assert_eq!(derived(json!({})), json!({}));
}

#[test]
fn a_tracer_under_another_name_is_read_from_there() {
    let update = write(json!({}), json!({"look": {"shade": "xqzaaaa"}}));
    let entry = derived(json!({"arguments/colour": {"value": "xqzaaaa", "update": update}}));
    assert_eq!(entry["attributes"]["colour"]["from"], "look.shade");
}

#[test]
fn a_shuffled_list_ignores_its_order_also_beside_an_element_of_the_server() {
    for (stored, entry) in [
        (json!(["xqza", "xqzb"]), json!({"order": "ignore"})),
        (
            json!(["own", "xqza", "xqzb"]),
            json!({"order": "ignore", "equal": "similar"}),
        ),
    ] {
        let update = write(json!({}), json!({"steps": stored}));
        let argument = json!({"value": ["xqzb", "xqza"], "update": update});
        assert_eq!(
            derived(json!({"arguments/steps": argument})),
            json!({"attributes": {"steps": entry}})
        );
    }
}

#[test]
fn an_ignored_update_forces_no_replacement() {
    let argument = json!({
        "value": "xqzaaaa",
        "update": write(json!({"colour": null}), json!({"colour": null})),
        "create": write(json!({}), json!({"colour": "xqzaaaa"})),
    });
    assert_eq!(derived(json!({"arguments/colour": argument})), json!({}));
}

#[test]
fn a_write_that_is_always_ignored_is_not_hidden() {
    let ignored = write(json!({"colour": null}), json!({"colour": null}));
    let argument = json!({"value": "xqzaaaa", "update": ignored, "create": ignored});
    assert_eq!(derived(json!({"arguments/colour": argument})), json!({}));
}

#[test]
fn the_removal_that_works_is_sent() {
    let set = json!({"note": "second xqzaaa"});
    let kept = write(set.clone(), set.clone());
    let removals = json!({"plain": kept, "empty": kept, "null": write(set, json!({"note": null}))});
    assert_eq!(
        derived(json!({"arguments/note/removals": removals})),
        json!({"attributes": {"note": {"clear": "send_null"}}})
    );
}

#[test]
fn an_error_counts_as_gone_only_by_what_no_other_error_says() {
    let error = |text: &str| json!({"status": 400, "body": {"error": text}});
    let missing = error("widget does not exist");
    assert_eq!(
        derived(json!({"deletion/after": missing, "invalid": error("bad JSON")})),
        json!({"gone": [404, {"status": 400, "body": "widget does not exist"}]})
    );
    assert_eq!(
        derived(json!({"deletion/after": missing, "invalid": missing})),
        json!({})
    );
    assert_eq!(
        derived(json!({"deletion/after": error("bad request")})),
        json!({})
    );
}

#[test]
fn a_denial_counts_as_gone_only_if_the_list_lacked_the_object() {
    let denial = json!({"status": 403, "body": {"error": "access is denied"}});
    assert_eq!(derived(json!({"deletion/after": denial})), json!({}));
    assert_eq!(
        derived(json!({"deletion/after": denial, "deletion/is_unlisted": true})),
        json!({"gone": [404, {"status": 403, "body": "access is denied"}]})
    );
}
