//! The folders of `tests/cases`, compared with their expected outputs and `wanted.txt`.

use crate::surface;
use gen_lower::{Inputs, understand};
use gen_model::diagnostic::{Sink, Style, render};
use gen_model::source::{Sources, to_yaml};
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
fn printed(case: &Path) -> Result<(String, Vec<String>), String> {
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
    // Left out of the output, since every case has them.
    model.mapping_version = None;
    model.extensions.safeguards.remove("*");
    if std::mem::take(&mut model.extensions.fallback_credentials) && model.authentication.len() == 1
    {
        (model.authentication, model.connection) = Default::default();
    }
    if let Some(connection) = &mut model.connection {
        connection.authority = None;
    }
    model.connection.take_if(|one| *one == Default::default());
    let mut facts = surface::surface(&model);
    facts.extend(messages.lines().map(str::to_owned));
    let messages: String = messages.lines().map(|line| format!("# {line}\n")).collect();
    let text = to_yaml(&model)?;
    // After the format and the release.
    let text = text.splitn(3, '\n').nth(2).ok_or("an empty model")?;
    Ok((messages + text, facts))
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
    let (found, facts) = match printed(case) {
        Ok(found) => found,
        Err(messages) => return vec![format!("openapi.yaml: {messages}")],
    };
    let mut faults = Vec::new();
    for line in surface::missing(&wanted, &facts) {
        let about: Vec<&str> = facts
            .iter()
            .filter(|fact| fact.split(':').next() == line.split(':').next())
            .map(String::as_str)
            .collect();
        faults.push(format!("wanted.txt: wanted `{line}`, found {about:?}"));
    }
    faults.extend(compare(case, "model.yaml", &found));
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
