//! The processor time of each command of the editing loop, on a small and a large project.
//!
//! A time is a multiple of Python's `json.load` of the same document, and stands beside that of `BASELINE` if that is set.
//! `PROJECT` adds a folder with an `openapi.json` and a `mapping.yaml`.

use crate::process::once;
use anyhow::{Context, Result, ensure};
use serde_json::{Map, Value as Json, json};
use std::path::{Path, PathBuf};

const RUNS: usize = 3;
const DOCUMENT: &str = "openapi.json";
const MAPPING: &str = "mapping.yaml";

/// Each runs in `sh`. `$GEN` is the program, `$SPEC` names the document, and `$TYPE` is a resource.
const COMMANDS: [(&str, &str); 13] = [
    ("model", "$GEN model $SPEC"),
    (
        "set",
        "$GEN set \"resources: {$TYPE: {lock: bench}}\" $SPEC",
    ),
    (
        "review --dismiss",
        "$GEN review --dismiss credential.none --because bench $SPEC || true",
    ),
    ("review TYPE", "$GEN review $TYPE $SPEC"),
    ("explain TYPE", "$GEN explain $TYPE $SPEC"),
    ("test TYPE", "$GEN test $TYPE $SPEC || true"),
    ("review", "$GEN review $SPEC"),
    ("coverage", "$GEN coverage $SPEC"),
    ("init", "$GEN init --print $SPEC"),
    ("diff", "$GEN diff \"$LOCK\" $SPEC"),
    ("provider", "$GEN provider --sdk 0.1 --out crate $SPEC"),
    ("install", "$GEN install --mirror plugins $SPEC"),
    (
        "preview",
        "mkfifo events; $GEN preview --format json $SPEC >events & exec <events; read -r _; kill $!; wait",
    ),
];

pub fn measure(root: &Path) -> Result<()> {
    let mut programs = vec![crate::build::generator(root)?];
    programs.extend(crate::baseline::folder().map(|folder| folder.join("gen")));
    let scratch = tempfile::tempdir()?;
    let mut projects = Vec::new();
    for types in [15, 150] {
        let folder = scratch.path().join(format!("{types} types"));
        write_project(&folder, types)?;
        projects.push(folder);
    }
    projects.extend(std::env::var_os("PROJECT").map(PathBuf::from));
    projects
        .iter()
        .try_for_each(|project| print_table(project, &programs))
}

/// Every resource has three settings, as after a live test.
fn write_project(folder: &Path, types: usize) -> Result<()> {
    let settings = json!({"attributes": {
        "p0": {"replace": true}, "p2": {"clear": "send_empty"}, "p4": {"default": "x"},
    }});
    let entry = |number| (format!("r{number}x"), settings.clone());
    let mapping = json!({"version": 7, "resources": Map::from_iter((0..types).map(entry))});
    let document = crate::growth::resources(types, |_| {
        crate::growth::wide(30, "", crate::growth::described)
    });
    std::fs::create_dir_all(folder)?;
    std::fs::write(folder.join(DOCUMENT), document.to_string())?;
    Ok(std::fs::write(
        folder.join(MAPPING),
        format!("{mapping:#}"),
    )?)
}

fn print_table(project: &Path, programs: &[PathBuf]) -> Result<()> {
    let load = format!("python3 -c 'import json; json.load(open(\"{DOCUMENT}\"))'");
    let unit = seconds(project, &[], &load)?;
    let subject = first_resource(project, &programs[0])?;
    println!("\n{}: `json.load` takes {unit:.3} s\n", project.display());
    println!(
        "| Command | This build |{}",
        " Baseline |".repeat(programs.len() - 1)
    );
    println!("| --- |{}", " ---: |".repeat(programs.len()));
    let locks = programs.iter().map(|program| lock(project, program));
    let locks = locks.collect::<Result<Vec<_>>>()?;
    for (name, command) in COMMANDS {
        print!("| `{name}` |");
        for (program, lock) in programs.iter().zip(&locks) {
            let [program, lock] = [program, lock.path()].map(Path::to_string_lossy);
            let spec = format!("--spec {DOCUMENT}");
            let environment = [
                ("GEN", &*program),
                ("SPEC", &spec),
                ("TYPE", &subject),
                ("LOCK", &lock),
            ];
            let time = seconds(project, &environment, command)?;
            print!(" {time:.2} s, {:.1}× |", time / unit);
        }
        println!();
    }
    Ok(())
}

/// The least of some runs, each in a fresh copy of the project.
fn seconds(project: &Path, environment: &[(&str, &str)], command: &str) -> Result<f64> {
    let mut least = f64::INFINITY;
    for _ in 0..RUNS {
        let copy = tempfile::tempdir()?;
        for name in [DOCUMENT, MAPPING] {
            std::fs::write(copy.path().join(name), std::fs::read(project.join(name))?)?;
        }
        let ran = once(copy.path(), environment, &["sh", "-c", command])?;
        ensure!(ran.code == Some(0), "`{command}` failed:\n{}", ran.errors);
        least = least.min(ran.cost.cpu);
    }
    Ok(least)
}

fn model(project: &Path, program: &Path, format: &str) -> Result<Vec<u8>> {
    let mut command = std::process::Command::new(program);
    command.args(["model", "--spec", DOCUMENT, "--format", format]);
    Ok(command.current_dir(project).output()?.stdout)
}

fn lock(project: &Path, program: &Path) -> Result<tempfile::NamedTempFile> {
    let file = tempfile::NamedTempFile::new()?;
    std::fs::write(&file, model(project, program, "text")?)?;
    Ok(file)
}

/// Its name in the mapping.
fn first_resource(project: &Path, program: &Path) -> Result<String> {
    let model: Json = serde_json::from_slice(&model(project, program, "json")?)?;
    let first = model["resources"]
        .as_object()
        .and_then(|all| all.keys().next());
    let prefix = format!("{}_", model["name"].as_str().unwrap_or_default());
    let name = first.and_then(|name| name.strip_prefix(&prefix));
    Ok(name.context("the project has no resource")?.to_owned())
}
