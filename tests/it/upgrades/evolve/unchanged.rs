//! A second run on the same inputs reports no change, whichever keys the mapping has.

use generator::diagnostic::{Severity, Sink};
use generator::evolve::{Lock, diff};
use generator::model::Provider;
use generator::source::{Sources, to_yaml};
use generator::{Inputs, understand};
use std::fs;
use std::path::Path;

/// Every key has one of them, which a test of `gen-input` ensures.
const EXAMPLES: &str = include_str!("../../../../generator/input/src/mapping/keys/examples.yaml");

/// The edits of the examples that one document cannot fit together with the others. None removes a key.
const ADAPTATIONS: [(&str, &str); 14] = [
    (
        "POST /widgets/edit,",
        "POST /widgets/edit, undocumented: true,",
    ),
    ("wrap: widgets.0", "wrap: widgets.0, undocumented: true"),
    ("status.power", "engine.power"),
    ("{tenant}", "{shop}"),
    (
        r#"{id}", identity: [shop, id]"#,
        r#"{new_id}", identity: [shop, new_id]"#,
    ),
    ("derived: {id:", "derived: {path:"),
    (
        "generate: {resources:",
        "resources: {widget: /widgets}\ngenerate: {resources:",
    ),
    ("unused_operations: error", "unused_operations: warn"),
    (
        "default_env: ACME_SHOP",
        "default_env: ACME_SHOP, in: [body]",
    ),
    (", metadata.labels]", ", limits.marks]"),
    ("specs: [api.yaml, ", "specs: ["),
    (
        "shop: {on_destroy: {cascades_to: widget, no_cascade_to: offer}}",
        "widget: {on_destroy: {cascades_to: widget.parent, no_cascade_to: coupon}}",
    ),
    ("reference: shelf", "reference: coupon"),
    ("reference: vendor.slug", "reference: coupon.name"),
];

/// The document, and the files that the examples name.
const FILES: [(&str, &str); 5] = [
    ("openapi.yaml", include_str!("unchanged.yaml")),
    (
        "admin.yaml",
        "{openapi: 3.0.3, info: {title: Admin, version: '1'}, paths: {}}",
    ),
    (
        "overlay.yaml",
        "{overlay: 1.0.0, info: {title: A, version: '1'}, actions: [{target: $.info, update: {version: '2'}}]}",
    ),
    ("mapping/more.yaml", "resources: {widget: /widgets}"),
    ("examples/widget.tf", "resource \"acme_widget\" \"a\" {}\n"),
];

fn model(folder: &Path, lock: &Lock) -> Result<Provider, String> {
    let (sources, mut sink) = (Sources::default(), Sink::default());
    let read = |file| sources.read(&folder.join(file)).expect(file);
    let inputs = Inputs {
        document: read("openapi.yaml"),
        mapping: Some(read("mapping.yaml")),
        lock: lock.clone(),
        ..Inputs::default()
    };
    understand(sources, &inputs, &mut sink).1.map_err(|_| {
        let all = sink.diagnostics().iter();
        let errors = all.filter(|diagnostic| diagnostic.severity == Severity::Error);
        Vec::from_iter(errors.map(|error| error.message.as_str())).join("; ")
    })
}

/// Runs twice, with the lock in a file, as `gen provider` and `gen install` do.
fn run_twice(example: &str) -> Result<(), String> {
    let mut mapping = example.to_owned();
    for (from, to) in ADAPTATIONS {
        mapping = mapping.replace(from, to);
    }
    let project = tempfile::tempdir().expect("a folder");
    let folder = project.path();
    for (file, text) in FILES.into_iter().chain([("mapping.yaml", &*mapping)]) {
        let path = folder.join(file);
        fs::create_dir_all(path.with_file_name("")).expect("a folder");
        fs::write(path, text).expect("written");
    }
    let first = to_yaml(&model(folder, &Lock::default())?)?;
    fs::write(folder.join("model.yaml"), &first).expect("written");

    let lock = Lock::in_crate(folder);
    let second = model(folder, &lock)?;
    if let Some(change) = diff(lock.previous().expect("a lock"), &second).first() {
        return Err(change.sentence());
    }
    if to_yaml(&second)? != first {
        return Err("the second model differs".to_owned());
    }
    Ok(())
}

fn assert_unchanged<'a>(examples: impl IntoIterator<Item = &'a str>) {
    let faults = examples.into_iter().filter_map(|example| {
        let fault = run_twice(example).err()?;
        Some(format!("{example}\n=> {fault}\n"))
    });
    let faults = String::from_iter(faults);
    assert!(faults.is_empty(), "{faults}");
}

#[test]
fn conversions_give_no_change_at_any_depth() {
    assert_unchanged([
        "resources: {widget: {from: {jq: '.note //= \"\"'}, attributes: {limits.most: {to: {jq: '. * 2'}, from: {jq: '. / 2'}}}}}",
        "data_sources: {weather: {call: GET /weather, attributes: {temp: {from: {jq: ascii_downcase}}}}}",
    ]);
}

mod exhaustive {
    use super::*;

    #[test]
    #[ignore = "slow"]
    fn the_example_of_every_key_gives_no_change() {
        assert_unchanged(EXAMPLES.split("\n---\n"));
    }
}
