//! The folders of `tests/cases` under every mapping version, compared with their expected outputs and `wanted.txt`.

use crate::versions::VERSIONS;
use crate::{Version, surface};
use gen_lower::{Inputs, understand};
use gen_model::diagnostic::{Sink, Style, render};
use gen_model::source::{Sources, to_yaml};
use similar::TextDiff;
use std::path::{Path, PathBuf};
use std::sync::LazyLock;

const CASES: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../../tests/cases");
const FIX: &str = "if the change is wanted: UPDATE=1 cargo test --workspace --test lowering";

pub fn cases() -> Vec<PathBuf> {
    let folder = Path::new(CASES);
    let entries = std::fs::read_dir(folder).expect("tests/cases");
    let mut cases: Vec<PathBuf> = entries
        .map(|entry| entry.expect("readable").path())
        .filter(|path| path.is_dir())
        .collect();
    cases.sort();
    assert!(cases.len() >= 100, "tests/cases/ lost its folders");
    cases
}

/// What `gen model` prints, messages first; and the facts that `wanted.txt` speaks of.
fn printed(case: &Path, version: Version) -> Result<(String, Vec<String>), String> {
    let sources = Sources::default();
    let read = |name: &str| match std::fs::read_to_string(case.join(name)) {
        Ok(text) => sources
            .add(Path::new(name), text)
            .map(Some)
            .map_err(|message| render(&message, &sources, Style::Plain)),
        Err(_) => Ok(None),
    };
    let inputs = Inputs {
        document: read("openapi.yaml")?.ok_or("there is no openapi.yaml")?,
        more_documents: read("second.yaml")?.into_iter().collect(),
        mapping: read("mapping.yaml")?,
        fallback_name: "sample".to_owned(),
        name: None,
        lock: gen_lower::evolve::Lock::of_version(version),
        ..Inputs::default()
    };
    let mut sink = Sink::default();
    let (sources, model) = understand(sources, &inputs, &mut sink);
    let messages: String = sink
        .diagnostics()
        .iter()
        .map(|message| render(message, &sources, Style::Plain) + "\n")
        .collect();
    let Ok(mut model) = model else {
        return Err(messages);
    };
    // Left out of the output, where it would make the versions differ in every case.
    if model.mapping_version.take() != version.recorded() {
        return Err("remove `version` from mapping.yaml: a case runs under every version".into());
    }
    model.extensions.safeguards.remove("*");
    if std::mem::take(&mut model.extensions.fallback_credentials) && model.authentication.len() == 1
    {
        (model.authentication, model.connection) = Default::default();
    }
    let mut facts = surface::surface(&model);
    facts.extend(messages.lines().map(str::to_owned));
    let messages: String = messages.lines().map(|line| format!("# {line}\n")).collect();
    let text = to_yaml(&model)?;
    // After the format and the release.
    let text = text.splitn(3, '\n').nth(2).ok_or("an empty model")?;
    Ok((messages + text, facts))
}

/// The lines of `wanted.txt` that apply to a version. A line may start with `until v1: ` or `since v2: `.
fn wanted_in(text: &str, version: Version) -> String {
    let number = version as u8;
    let lines = text.lines().filter_map(|line| {
        let bound = |prefix| {
            let (bound, fact) = line.strip_prefix(prefix)?.split_once(": ")?;
            Some((bound.parse::<u8>().ok()?, fact))
        };
        match (bound("until v"), bound("since v")) {
            (Some((last, fact)), _) => (number <= last).then_some(fact),
            (_, Some((first, fact))) => (number >= first).then_some(fact),
            _ => Some(line),
        }
    });
    Vec::from_iter(lines).join("\n")
}

/// A unified diff without context. Each hunk names the YAML keys that enclose it.
fn diff(newer: &str, older: &str) -> String {
    let (diff, lines) = (
        TextDiff::from_lines(newer, older),
        Vec::from_iter(newer.lines()),
    );
    let mut text = String::new();
    for hunk in diff.unified_diff().context_radius(0).iter_hunks() {
        let printed = hunk.to_string();
        let (header, changes) = printed.split_once('\n').expect("a header");
        let above = &lines[..hunk.ops()[0].old_range().start];
        let keys = enclosing_keys(above, &changes[1..]);
        text += format!("{header} {keys}").trim_end();
        text += &format!("\n{changes}");
    }
    text
}

fn enclosing_keys(above: &[&str], line: &str) -> String {
    let indent = |line: &str| line.len() - line.trim_start_matches([' ', '-']).len();
    let (mut depth, mut keys) = (indent(line), Vec::new());
    for line in above.iter().rev() {
        if indent(line) < depth {
            depth = indent(line);
            keys.extend(line[depth..].strip_suffix(':'));
        }
    }
    keys.reverse();
    keys.join(".")
}

/// Compares a file with `found`, or writes it under `UPDATE`. An empty text means no file.
fn compare(case: &Path, file: &str, found: &str) -> Option<String> {
    let path = case.join(file);
    if std::env::var_os("UPDATE").is_some() {
        if !found.is_empty() {
            std::fs::write(&path, found).expect("the golden can be written");
        } else if path.exists() {
            std::fs::remove_file(&path).expect("the golden can be removed");
        }
    }
    let expected = std::fs::read_to_string(&path).unwrap_or_default();
    let same = found.lines().zip(expected.lines());
    let line = same.take_while(|(a, b)| a == b).count();
    (found != expected).then(|| {
        format!(
            "{file}:{}: expected `{}`, found `{}`",
            line + 1,
            expected.lines().nth(line).unwrap_or("the end"),
            found.lines().nth(line).unwrap_or("the end")
        )
    })
}

fn faults(case: &Path) -> Vec<String> {
    let wanted = std::fs::read_to_string(case.join("wanted.txt")).unwrap_or_default();
    let (mut faults, mut newer) = (Vec::new(), None::<String>);
    for version in VERSIONS {
        let number = version as u8;
        let (found, facts) = match printed(case, version) {
            Ok(found) => found,
            Err(messages) => {
                faults.push(format!("openapi.yaml, version {number}: {messages}"));
                break;
            }
        };
        for line in surface::missing(&wanted_in(&wanted, version), &facts) {
            let about: Vec<&str> = facts
                .iter()
                .filter(|fact| fact.split(':').next() == line.split(':').next())
                .map(String::as_str)
                .collect();
            faults.push(format!(
                "wanted.txt, version {number}: wanted `{line}`, found {about:?}"
            ));
        }
        faults.extend(match &newer {
            None => compare(case, "model.yaml", &found),
            Some(newer) => compare(case, &format!("v{number}.diff"), &diff(newer, &found)),
        });
        newer = Some(found);
    }
    faults
}

/// The faults of all cases. Under `UPDATE`, finding them writes the expected outputs.
pub static FAULTS: LazyLock<Vec<String>> = LazyLock::new(|| {
    let mut all = Vec::new();
    for case in cases() {
        let name = case.file_name().expect("a name").display();
        let faults = faults(&case).into_iter();
        all.extend(faults.map(|fault| format!("tests/cases/{name}/{fault}")));
    }
    all
});

#[test]
fn small_documents_become_the_expected_models() {
    assert!(FAULTS.is_empty(), "{}\n{FIX}", FAULTS.join("\n"));
}

#[test]
fn a_wanted_line_can_be_limited_to_versions() {
    let text = "a: x\nuntil v1: b: x\nsince v2: b: y";
    assert_eq!(wanted_in(text, Version::One), "a: x\nb: x");
    assert_eq!(wanted_in(text, Version::Two), "a: x\nb: y");
}

/// The index leads to folders that are there.
#[test]
fn the_index_of_cases_is_true() {
    let folder = Path::new(CASES);
    let index = std::fs::read_to_string(folder.join("README.md")).expect("the index");
    let rows = index.lines().filter_map(|line| line.split('|').nth(2));
    let names = rows.flat_map(|cell| cell.split(", ").map(str::trim));
    let names: Vec<&str> = names
        .filter(|name| name.contains('-') && !name.contains(['`', ' ']))
        .filter(|name| !name.starts_with("---"))
        .collect();
    assert!(names.len() > 80, "{}", names.len());
    for name in names {
        assert!(
            folder.join(name).is_dir(),
            "tests/cases/{name} is not there"
        );
    }
}
