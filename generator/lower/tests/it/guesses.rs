//! No guess destroys, overwrites or hides anything: the rows of `guesses.yaml`, also under a lock that has the guess.

use crate::surface::{missing, surface};
use gen_lower::evolve::Lock;
use gen_lower::{Inputs, understand};
use gen_model::diagnostic::Sink;
use gen_model::model::{Provider, SoftDelete};
use gen_model::source::Sources;
use serde::Deserialize;
use serde_json::{Value, json};
use std::path::Path;

fn patched(target: &Value, patch: &Value) -> Value {
    let mut result = target.clone();
    if !patch.is_null() {
        json_patch::merge(&mut result, patch);
    }
    result
}

#[derive(Deserialize)]
struct Table {
    document: Value,
    rows: Vec<Row>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Row {
    name: String,
    /// Merge patches of the properties of `Kiln`, and of the whole document.
    #[serde(default)]
    properties: Value,
    #[serde(default)]
    patch: Value,
    #[serde(default)]
    mapping: Value,
    /// A further patch, with which the lock was written.
    #[serde(default)]
    locked: Value,
    /// Lines as in a case's `wanted.txt`.
    wanted: Vec<String>,
}

fn table() -> Table {
    serde_yaml::from_str(include_str!("guesses.yaml")).unwrap()
}

fn model(document: &Value, mapping: &Value, lock: Option<&Provider>) -> Provider {
    let (sources, mut sink) = (Sources::default(), Sink::default());
    let add = |name, tree: &Value| sources.add(Path::new(name), tree.to_string()).unwrap();
    let inputs = Inputs {
        document: add("openapi.json", document),
        mapping: Some(add(
            "mapping.json",
            &patched(&json!({"version": 7}), mapping),
        )),
        lock: lock.cloned().map(Lock::of).unwrap_or_default(),
        ..Inputs::default()
    };
    let model = understand(sources, &inputs, &mut sink).1;
    model.unwrap_or_else(|_| panic!("{mapping}: {:?}", sink.diagnostics()))
}

fn with_properties(document: &Value, properties: &Value) -> Value {
    let mut document = document.clone();
    let own = &mut document["components"]["schemas"]["Kiln"]["properties"];
    *own = patched(own, properties);
    document
}

#[test]
fn each_row_has_its_facts() {
    let table = table();
    let mut failures = Vec::new();
    for row in &table.rows {
        let document = patched(
            &with_properties(&table.document, &row.properties),
            &row.patch,
        );
        let lock = model(&patched(&document, &row.locked), &row.mapping, None);
        let facts = surface(&model(&document, &row.mapping, Some(&lock)));
        let wanted = row.wanted.join("\n");
        let lacking = missing(&wanted, &facts);
        if !lacking.is_empty() {
            failures.push(format!(
                "{}: {lacking:?} in\n{}",
                row.name,
                facts.join("\n")
            ));
        }
    }
    assert!(failures.is_empty(), "{}", failures.join("\n\n"));
}

#[test]
fn a_lock_keeps_only_a_certain_mark_of_deletion() {
    let status = json!({"type": "string", "readOnly": true});
    let properties =
        json!({"status": status, "site": {"readOnly": true, "properties": {"status": status}}});
    let document = with_properties(&table().document, &properties);
    for (field, value, is_kept) in [
        ("/status", "deleted", true),
        ("/status", "detached", false),
        ("/site/status", "deleted", false),
    ] {
        let mut lock = model(&document, &Value::Null, None);
        let kiln = lock.resources.get_mut("acme_kiln").unwrap();
        kiln.soft_delete = Some(SoftDelete {
            field: field.to_owned(),
            values: vec![value.to_owned()],
        });
        let kiln = &model(&document, &Value::Null, Some(&lock)).resources["acme_kiln"];
        assert_eq!(kiln.soft_delete.is_some(), is_kept, "{field} {value}");
    }
}
