//! The third-party documents of the corpus.
//!
//! `expected.tsv` has the result of each. `UPDATE=1` rewrites it.

mod page_defects;
mod pages;
mod repairs;
mod schemas;

use crate::generation::examples::{self, Found};
use generator::diagnostic::{Code, Severity, Sink, Style, render};
use generator::evolve::{Lock, diff};
use generator::files::FileSet;
use generator::model::Provider;
use generator::openapi::Operation;
use generator::source::Sources;
use generator::view::Sdk;
use generator::{Inputs, generate, understand, understand_reviewed};
use std::collections::BTreeSet;
use std::path::Path;
use std::process::Command;
use tempfile::TempDir;
use tests::build;
use tfsdk_testing::Failure;

/// The crates and examples of larger documents are left to `scripts/check/corpus`.
const LARGEST: u64 = 1_000_000;

/// A typical document, and the largest.
const COMPILED: [&str; 2] = ["hcloud/hcloud.json", "github/api.github.com.json"];

#[tokio::test]
#[ignore = "needs the corpus"]
async fn each_gives_its_expected_provider_or_error() -> Result<(), Failure> {
    let (mut rows, mut found, mut compiled) = (Vec::new(), Found::default(), 0);
    for file in documents() {
        println!("{file}");
        let path = build::corpus(&format!("specs/{file}"));
        let (result, model) = lower(&path);
        rows.push(format!("{file}\t{result}"));
        let Some(model) = model else { continue };
        if path.metadata().expect("a file").len() <= LARGEST {
            assert_formatted(&model);
            examples::hold(&model, &path, &mut found).await?;
        }
        if COMPILED.contains(&file.as_str()) {
            assert!(model.resources.len() > 10, "{:?}", model.resources.keys());
            build::linked(write(&files_of(&model)).path());
            compiled += 1;
        }
    }
    assert_expected(&rows);
    assert_eq!(compiled, COMPILED.len());
    assert_eq!(found.refused, [""; 0]);
    assert!(
        found.left_out.len() * 20 < found.valid,
        "{:#?}",
        found.left_out
    );
    Ok(())
}

#[test]
#[ignore = "needs the corpus"]
fn a_second_run_changes_and_offers_nothing() {
    let (mut changed, mut compared) = (Vec::new(), 0);
    for file in documents() {
        let path = build::corpus(&format!("specs/{file}"));
        let Some((first, _)) = lower_with(&path, Lock::default()) else {
            continue;
        };
        let (second, sink) = lower_with(&path, Lock::of(first.clone())).expect(&file);
        let mut codes = sink.diagnostics().iter().map(|one| one.code);
        if !diff(&first, &second).is_empty() || codes.any(|code| code == Code::BreakingChange) {
            changed.push(file);
        }
        compared += 1;
    }
    assert_eq!(changed, [""; 0]);
    assert!(compared > 90, "{compared}");
}

fn lower_with(path: &Path, lock: Lock) -> Option<(Provider, Sink)> {
    let (sources, mut sink) = (Sources::default(), Sink::default());
    let inputs = Inputs {
        document: sources.read(path).ok()?,
        name: Some("real".to_owned()),
        lock,
        ..Inputs::default()
    };
    let model = understand(sources, &inputs, &mut sink).1.ok()?;
    Some((model, sink))
}

fn documents() -> Vec<String> {
    let index = include_str!("../../corpus/specs.tsv");
    let files = index
        .lines()
        .skip(1)
        .filter_map(|line| line.split('\t').nth(2));
    files.map(str::to_owned).collect()
}

/// The sizes of the API and its provider, or the codes of the errors.
fn lower(path: &Path) -> (String, Option<Provider>) {
    let (sources, mut sink) = (Sources::default(), Sink::default());
    let document = match sources.read(path) {
        Ok(document) => document,
        Err(error) => return (format!("unreadable: {}", error.code.as_str()), None),
    };
    let inputs = Inputs {
        document,
        name: Some("real".to_owned()),
        ..Inputs::default()
    };
    let (mut operations, mut schemas) = (Vec::new(), 0);
    let (sources, model) = understand_reviewed(
        sources,
        &inputs,
        None,
        &mut sink,
        |api, _| {
            operations.extend(api.operations.iter().map(Operation::call));
            schemas = schemas::convert_all(api);
        },
        |_, _, _| {},
    );
    if let Some(first) = sink.diagnostics().first() {
        assert!(!render(first, &sources, Style::Plain).is_empty());
    }
    let api = format!("{} operations, {schemas} schemas", operations.len());
    let Ok(model) = model else {
        return (format!("{api}\trefused: {}", error_codes(&sink)), None);
    };
    assert_eq!(
        crate::generation::operations::lost(&model, operations),
        [""; 0]
    );
    let (resources, data_sources) = (model.resources.len(), model.data_sources.len());
    (
        format!("{api}\t{resources} resources, {data_sources} data sources"),
        Some(model),
    )
}

fn error_codes(sink: &Sink) -> String {
    let errors = sink
        .diagnostics()
        .iter()
        .filter(|one| one.severity == Severity::Error);
    let codes = BTreeSet::from_iter(errors.map(|one| one.code.as_str()));
    let codes = Vec::from_iter(codes).join(" ");
    assert!(
        !codes.contains("G4"),
        "an invalid model: {:?}",
        sink.diagnostics()
    );
    codes
}

fn assert_expected(rows: &[String]) {
    assert!(!rows.is_empty(), "no document was found; check CORPUS");
    let file = build::root().join("tests/it/real_documents/expected.tsv");
    if std::env::var_os("UPDATE").is_some() {
        std::fs::write(&file, rows.join("\n") + "\n").expect("expected.tsv");
    }
    let expected = std::fs::read_to_string(file).expect("expected.tsv");
    let expected = BTreeSet::from_iter(expected.lines());
    let found = BTreeSet::from_iter(rows.iter().map(String::as_str));
    assert_eq!(
        &found - &expected,
        &expected - &found,
        "found, and expected.tsv"
    );
}

fn files_of(model: &Provider) -> FileSet {
    let sdk = build::root().join("sdk/tfsdk-rest");
    generate(model, &Sdk::Path(sdk.display().to_string())).expect("no bug")
}

fn write(files: &FileSet) -> TempDir {
    let folder = tempfile::tempdir().expect("a folder");
    tests::crate_files::write(folder.path(), files);
    folder
}

fn assert_formatted(model: &Provider) {
    let files = files_of(model);
    let folder = write(&files);
    let output = Command::new("rustfmt")
        .args(["--check", "--edition", "2024"])
        .arg(folder.path().join("src/main.rs"))
        .output()
        .expect("rustfmt is part of the pinned toolchain");
    let difference = String::from_utf8_lossy(&output.stdout);
    assert!(output.status.success(), "{difference}");
    for (path, text) in files.iter().filter(|(path, _)| path.ends_with(".rs")) {
        for line in text.lines() {
            assert!(line.chars().count() <= 100, "{path}: {line}");
        }
    }
}
