//! Runs of the generator against the bare parse of the same document, for all large real documents.

use crate::process::{Cost, measure as run};
use anyhow::Result;
use serde::de::IgnoredAny;
use std::path::Path;

/// In bytes. Of smaller documents, the ratios measure the start of the program.
const LARGE: u64 = 1_000_000;
const RUNS: usize = 3;

/// Prints the table of `docs/measurements.md`.
pub fn measure(root: &Path) -> Result<()> {
    let documents = crate::corpus::documents()?;
    let generator = crate::build::generator(root)?;
    let generator = generator.to_string_lossy();
    let bench = std::env::current_exe()?;
    let provider = |document: &str| -> Result<Cost> {
        let folder = tempfile::tempdir()?;
        let output = folder.path().join("out");
        let output = output.to_string_lossy();
        let command = [
            &*generator,
            "provider",
            "--spec",
            document,
            "--sdk",
            "0.1",
            "--out",
            &output,
        ];
        run(RUNS, root, &[], &command)
    };
    let fixed = provider("specs/powerdns/openapi.yaml")?;
    println!(
        "the smallest example: {:.3} s of cpu, {:.1} MB\n",
        fixed.cpu, fixed.memory
    );
    println!(
        "| document | file | bare parse | `gen model` | `gen provider` | peak memory | without the program's own |"
    );
    println!("| --- | ---: | ---: | ---: | ---: | ---: | ---: |");
    for (api, document) in documents {
        let size = std::fs::metadata(&document)?.len();
        if size < LARGE {
            continue;
        }
        let document = document.to_string_lossy();
        let floor = run(
            RUNS,
            root,
            &[],
            &[&bench.to_string_lossy(), "parse", &document],
        )?;
        let model = run(RUNS, root, &[], &[&generator, "model", "--spec", &document])?;
        let whole = provider(&document)?;
        let time = |cost: Cost| format!("{:.2} s, {:.1}×", cost.cpu, cost.cpu / floor.cpu);
        let file = size as f64 / 1_048_576.0;
        println!(
            "| {api} | {file:.1} MB | {:.3} s | {} | {} | {:.0} MB, {:.1}× | {:.1}× |",
            floor.cpu,
            time(model),
            time(whole),
            whole.memory,
            whole.memory / file,
            (whole.memory - fixed.memory) / file,
        );
    }
    Ok(())
}

/// The floor: parse the document and nothing else.
pub fn parse(document: &Path) -> Result<()> {
    let bytes = std::fs::read(document)?;
    if document.extension().is_some_and(|e| e == "json") {
        let value: serde_json::Value = serde_json::from_slice(&bytes)?;
        anyhow::ensure!(value.is_object());
    } else {
        // `serde_yaml::Value` refuses the integers beyond 64 bits that some documents have. Building no
        // value makes the floor lower.
        serde_yaml::from_slice::<IgnoredAny>(&bytes)?;
    }
    Ok(())
}
