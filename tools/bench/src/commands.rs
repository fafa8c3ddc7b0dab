//! The processor time of each command of the editing loop, on a small and a large project.
//!
//! A time is a multiple of Python's `json.load` of the same document, and stands beside that of `BASELINE` if that is set.
//! `PROJECTS` names other folders, each with an `openapi.json` and a `mapping.yaml`, separated as in `PATH`.
//! `RUNS` replaces the number of runs, and `COMMANDS` selects rows by their names, separated by commas.

use crate::process::once;
use anyhow::{Context, Result, ensure};
use serde_json::{Map, Value as Json, json};
use std::path::{Path, PathBuf};
use tempfile::NamedTempFile;

const RUNS: usize = 3;
const DOCUMENT: &str = "openapi.json";
const MAPPING: &str = "mapping.yaml";
const LONG_MAPPING_LINES: usize = 2_300;

/// Each runs in `sh`, with the variables of [`Program::variables`].
const COMMANDS: [(&str, &str); 14] = [
    ("model", r#""$GEN" model $SPEC"#),
    (
        "set",
        r#""$GEN" set "resources: {$TYPE: {lock: bench}}" $SPEC"#,
    ),
    ("review --repair", r#""$GEN" review $REPAIR $SPEC"#),
    ("review TYPE", r#""$GEN" review $TYPE $SPEC"#),
    ("explain TYPE", r#""$GEN" explain $TYPE $SPEC"#),
    (
        "explain TYPE --mapping LONG",
        r#""$GEN" explain $TYPE $SPEC --mapping "$LONG_MAPPING""#,
    ),
    // A test that fails has run too, unlike a command that prints no result.
    ("test TYPE", r#""$GEN" test $TYPE $SPEC | grep ' passed, '"#),
    ("review", r#""$GEN" review $SPEC"#),
    ("coverage", r#""$GEN" coverage $SPEC"#),
    ("init", r#""$GEN" init --print --name bench $SPEC"#),
    ("diff", r#""$GEN" diff "$LOCK" $SPEC"#),
    ("provider", r#""$GEN" provider --sdk 0.1 --out crate $SPEC"#),
    ("install", r#""$GEN" install --mirror plugins $SPEC"#),
    (
        "preview",
        r#"mkfifo events; "$GEN" preview --format json $SPEC >events & exec <events; grep -qm1 serving && kill $! && wait"#,
    ),
];

pub fn measure(root: &Path) -> Result<()> {
    let mut programs = vec![crate::build::generator(root)?];
    programs.extend(crate::baseline::folder().map(|folder| folder.join("gen")));
    let scratch = tempfile::tempdir()?;
    let projects = match std::env::var_os("PROJECTS") {
        Some(folders) => std::env::split_paths(&folders).collect(),
        None => invented_projects(scratch.path())?,
    };
    projects
        .iter()
        .try_for_each(|project| print_table(project, &programs))
}

fn invented_projects(scratch: &Path) -> Result<Vec<PathBuf>> {
    let project = |types| {
        let folder = scratch.join(format!("{types} types"));
        write_project(&folder, types).map(|()| folder)
    };
    [15, 150].into_iter().map(project).collect()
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

fn print_table(project: &Path, paths: &[PathBuf]) -> Result<()> {
    let unit = json_load(project)?;
    let programs = paths.iter().map(|path| Program::prepare(project, path));
    let programs = programs.collect::<Result<Vec<_>>>()?;
    println!("\n{}: `json.load` takes {unit:.3} s\n", project.display());
    match programs.len() {
        1 => println!("| Command | This build |\n| --- | ---: |"),
        _ => println!("| Command | This build | Baseline | Ratio |\n| --- | ---: | ---: | ---: |"),
    }
    for (name, command) in COMMANDS.into_iter().filter(|(name, _)| is_selected(name)) {
        if command.contains("$REPAIR") && programs.iter().any(|one| one.repair.is_none()) {
            println!("| `{name}` | no question has a repair |");
            continue;
        }
        let times = programs
            .iter()
            .map(|program| program.seconds(project, command));
        let times = times.collect::<Result<Vec<_>>>()?;
        print!("| `{name}` |");
        for time in &times {
            print!(" {time:.2} s, {:.1}× |", time / unit);
        }
        match times[..] {
            [own, baseline] => println!(" {:.2} |", own / baseline),
            _ => println!(),
        }
    }
    Ok(())
}

/// Python measures itself, so that the start of the interpreter, or of a launcher before it, does not count.
fn json_load(project: &Path) -> Result<f64> {
    let script = format!(
        "import json, time, timeit; \
         print(min(timeit.repeat(lambda: json.load(open('{DOCUMENT}', encoding='utf-8')), 'import gc; gc.enable()', time.process_time, {RUNS}, 1)))"
    );
    let mut python = std::process::Command::new("python3");
    let output = python.args(["-c", &script]).current_dir(project).output();
    let printed = String::from_utf8(output.context("cannot run python3")?.stdout)?;
    let seconds = printed.trim().parse();
    seconds.with_context(|| format!("Python cannot load `{DOCUMENT}` in {}", project.display()))
}

fn is_selected(name: &str) -> bool {
    match std::env::var("COMMANDS") {
        Ok(names) => names.split(',').any(|one| one == name),
        Err(_) => true,
    }
}

/// One `gen`, with the arguments of its commands in one project.
struct Program {
    path: PathBuf,
    /// A resource's name in the mapping.
    subject: String,
    /// The arguments of `gen review` that repair a question.
    repair: Option<String>,
    lock: NamedTempFile,
    long_mapping: NamedTempFile,
}

impl Program {
    fn prepare(project: &Path, path: &Path) -> Result<Self> {
        let path = std::path::absolute(path)?;
        let lock = output(project, &path, &["model"])?;
        let model: Json =
            serde_json::from_slice(&output(project, &path, &["model", "--format", "json"])?)?;
        let prefix = format!("{}_", model["name"].as_str().unwrap_or_default());
        let resources = members(&model["resources"]);
        let resources =
            resources.filter_map(|(name, one)| Some((name.strip_prefix(&prefix)?, one)));
        let resources = Vec::from_iter(resources);
        let (subject, _) = resources.first().context("the project has no resource")?;
        let repair = match is_selected("review --repair") {
            true => first_repair(project, &path, &prefix)?,
            false => None,
        };
        Ok(Self {
            subject: (*subject).to_owned(),
            repair,
            lock: file_with(&lock)?,
            long_mapping: file_with(long_mapping(project, &resources)?.as_bytes())?,
            path,
        })
    }

    fn variables(&self) -> [(&'static str, String); 6] {
        let text = |path: &Path| path.display().to_string();
        [
            ("GEN", text(&self.path)),
            ("SPEC", format!("--spec {DOCUMENT}")),
            ("TYPE", self.subject.clone()),
            ("REPAIR", self.repair.clone().unwrap_or_default()),
            ("LOCK", text(self.lock.path())),
            ("LONG_MAPPING", text(self.long_mapping.path())),
        ]
    }

    fn seconds(&self, project: &Path, command: &str) -> Result<f64> {
        let variables = self.variables();
        let environment = variables
            .each_ref()
            .map(|(name, value)| (*name, value.as_str()));
        seconds(project, &environment, command)
    }
}

/// The least of some runs, each in a fresh copy of the project.
fn seconds(project: &Path, environment: &[(&str, &str)], command: &str) -> Result<f64> {
    let mut least = f64::INFINITY;
    let runs = std::env::var("RUNS").map_or(Ok(RUNS), |text| text.parse());
    for _ in 0..runs.context("`RUNS` must be a number")?.max(1) {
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

fn output(project: &Path, program: &Path, arguments: &[&str]) -> Result<Vec<u8>> {
    let mut command = std::process::Command::new(program);
    command.args(arguments).args(["--spec", DOCUMENT]);
    let output = command.current_dir(project).output();
    let output = output.with_context(|| format!("cannot run {command:?}"))?;
    let errors = String::from_utf8_lossy(&output.stderr);
    ensure!(output.status.success(), "{command:?} failed:\n{errors}");
    Ok(output.stdout)
}

fn file_with(content: &[u8]) -> Result<NamedTempFile> {
    let file = NamedTempFile::new()?;
    std::fs::write(&file, content)?;
    Ok(file)
}

fn members(object: &Json) -> impl Iterator<Item = (&String, &Json)> {
    object.as_object().into_iter().flatten()
}

/// `pet --repair ID`, for the first question that has a repair.
fn first_repair(project: &Path, program: &Path, prefix: &str) -> Result<Option<String>> {
    let coverage = output(project, program, &["coverage", "--format", "json"])?;
    let coverage: Json = serde_json::from_slice(&coverage)?;
    let mut findings = coverage["findings"].as_array().into_iter().flatten();
    Ok(findings.find_map(|finding| {
        let is_repaired = finding["repair"][0].is_string() && finding["unrepaired"] == json!([]);
        let name = finding["resources"][0].as_str()?.strip_prefix(prefix)?;
        let id = finding["id"].as_str()?;
        is_repaired.then(|| format!("{name} --repair {id}"))
    }))
}

/// The project's mapping, with `replace` for the optional strings of one resource after another until it is long enough.
fn long_mapping(project: &Path, resources: &[(&str, &Json)]) -> Result<String> {
    let mut mapping: Json = serde_yaml::from_slice(&std::fs::read(project.join(MAPPING))?)?;
    let mut text = serde_yaml::to_string(&mapping)?;
    for (name, resource) in resources {
        if text.lines().count() >= LONG_MAPPING_LINES {
            break;
        }
        let entry = &mut mapping["resources"][*name];
        if let Some(path) = entry.as_str() {
            *entry = json!({"at": path});
        }
        let mut optional = Vec::from_iter(members(&resource["attributes"]));
        optional.retain(|(_, one)| one["presence"] == "optional" && one["kind"] == "string");
        for (attribute, _) in optional {
            entry["attributes"][attribute]["replace"] = true.into();
        }
        if entry.is_null() {
            *entry = json!({});
        }
        text = serde_yaml::to_string(&mapping)?;
    }
    Ok(text)
}
