//! Applies every repair that the review offers for the corpus. None may lose an input, or fail on the mock where the
//! draft passes. `DOCUMENT=hcloud` limits the test to the documents whose path has that text.

use super::documents;
use serde_json::{Value, json};
use std::collections::{BTreeMap, BTreeSet};
use std::path::PathBuf;
use std::process::Command;
use tempfile::TempDir;
use tests::build;

/// The lines of one question, and the resources that they change.
struct Repair {
    id: String,
    lines: Vec<Value>,
    resources: Vec<String>,
}

struct Api {
    document: PathBuf,
    folder: TempDir,
}

impl Api {
    /// What `gen` prints, whatever its exit code; null if it refuses its input.
    fn run(&self, command: &[&str], mapping: &Value) -> Value {
        let file = self.folder.path().join("repaired.json");
        std::fs::write(&file, mapping.to_string()).expect("written");
        let output = Command::new(build::tested_gen())
            .args(command)
            .args(["--name", "real", "--format", "json", "--spec"])
            .arg(&self.document)
            .arg("--mapping")
            .arg(file)
            .current_dir(self.folder.path())
            .output();
        serde_json::from_slice(&output.expect("gen runs").stdout).unwrap_or_default()
    }

    /// Those of `resources` that fail on the mock, each with its steps.
    fn failing(&self, resources: &[&str], mapping: &Value) -> BTreeMap<String, String> {
        let report = self.run(&[&["test"], resources].concat(), mapping);
        let results = report["resources"].as_object().expect("a report");
        let mut failing = BTreeMap::new();
        for (name, result) in results {
            let mut steps = result["steps"].as_object().into_iter().flatten();
            if let Some((step, outcome)) =
                steps.find(|(_, outcome)| outcome.get("failed").is_some())
            {
                failing.insert(name.clone(), format!("{step}: {outcome}"));
            }
        }
        failing
    }
}

fn texts(list: &Value) -> Vec<String> {
    serde_json::from_value(list.clone()).unwrap_or_default()
}

fn offered(coverage: &Value, model: &Value) -> Vec<Repair> {
    let questions = coverage["questions"].as_array().into_iter().flatten();
    let repairs = questions.map(|question| {
        let unrepaired = texts(&question["unrepaired"]);
        let mut resources = texts(&question["resources"]);
        resources
            .retain(|name| !unrepaired.contains(name) && model["resources"].get(name).is_some());
        let lines = texts(&question["repair"]).into_iter();
        Repair {
            id: question["id"].as_str().expect("an id").to_owned(),
            lines: lines
                .map(|line| serde_yaml::from_str(&line).expect(&line))
                .collect(),
            resources,
        }
    });
    repairs
        .filter(|repair| !repair.resources.is_empty())
        .collect()
}

/// Merges a line as a user would: lists grow.
fn merge(mapping: &mut Value, line: &Value) {
    match (mapping, line) {
        (Value::Object(own), Value::Object(added)) => {
            for (key, value) in added {
                merge(own.entry(key).or_insert(Value::Null), value);
            }
        }
        (Value::Array(own), Value::Array(added)) => own.extend(added.iter().cloned()),
        (own, _) => own.clone_from(line),
    }
}

/// Takes repairs that can be tried together: any that only hide values, and one other for each resource.
fn next_round(waiting: &mut Vec<Repair>) -> Vec<Repair> {
    let mut taken = BTreeSet::new();
    let fits = |repair: &mut Repair| {
        if repair.id.starts_with("secret.shown") {
            return true;
        }
        let is_free = repair.resources.iter().all(|name| !taken.contains(name));
        if is_free {
            taken.extend(repair.resources.clone());
        }
        is_free
    };
    waiting.extract_if(.., fits).collect()
}

/// The arguments that the create sends, each with its place in the request.
fn inputs(resource: &Value) -> BTreeMap<&String, String> {
    let pointer = |place: &Value| {
        format!(
            "/{}",
            place.as_str().unwrap_or_default().trim_start_matches('/')
        )
    };
    let envelope = pointer(&resource["operations"]["create"]["wraps"]);
    let attributes = resource["attributes"].as_object().into_iter().flatten();
    let arguments =
        attributes.filter(|(_, one)| one["presence"] != "computed" && one["sent"] != "never");
    let places = arguments.map(|(name, one)| {
        let own = pointer(one.get("sent_at").unwrap_or(&one["wire"]));
        (name, format!("{}{own}/", envelope.trim_end_matches('/')))
    });
    places.collect()
}

fn lost_inputs<'a>(before: &'a Value, after: &Value) -> Vec<&'a String> {
    let kept = inputs(after);
    let mut lost = inputs(before);
    lost.retain(|name, place| {
        let is_argument = after["attributes"]
            .get(name)
            .is_some_and(|one| one["presence"] != "computed");
        !is_argument
            && !kept
                .values()
                .any(|other| other.starts_with(&*place) || place.starts_with(other))
    });
    lost.into_keys().collect()
}

/// Returns how many repairs it has applied.
fn apply_all(api: &Api, faults: &mut Vec<String>) -> usize {
    let draft = json!({});
    let model = api.run(&["model"], &draft);
    let mut waiting = offered(&api.run(&["coverage"], &draft), &model);
    let count = waiting.iter().map(|repair| repair.resources.len()).sum();
    while !waiting.is_empty() {
        let round = next_round(&mut waiting);
        let mut mapping = draft.clone();
        for line in round.iter().flat_map(|repair| &repair.lines) {
            merge(&mut mapping, line);
        }
        let repaired = api.run(&["model"], &mapping);
        assert!(repaired["resources"].is_object(), "refused: {mapping}");
        for Repair { id, resources, .. } in &round {
            for name in resources {
                let mut lost = lost_inputs(&model["resources"][name], &repaired["resources"][name]);
                // That is the very purpose of this repair.
                lost.retain(|argument| *id != format!("argument.assigned/{argument}"));
                faults.extend((!lost.is_empty()).then(|| format!("{name}: {id} loses {lost:?}")));
            }
        }
        let changed = BTreeSet::from_iter(round.iter().flat_map(|repair| &repair.resources));
        let mut failing = api.failing(
            &Vec::from_iter(changed.iter().map(|name| name.as_str())),
            &mapping,
        );
        if !failing.is_empty() {
            let before = api.failing(&Vec::from_iter(failing.keys().map(String::as_str)), &draft);
            failing.retain(|name, _| !before.contains_key(name));
        }
        for (name, failure) in failing {
            let own = round
                .iter()
                .filter(|repair| repair.resources.contains(&name));
            let ids = Vec::from_iter(own.map(|repair| &repair.id));
            faults.push(format!("{name}: {ids:?} fails at {failure}"));
        }
    }
    count
}

#[test]
#[ignore = "needs the corpus"]
fn every_repair_keeps_the_inputs_and_passes_on_the_mock() {
    let part = std::env::var("DOCUMENT").unwrap_or_default();
    let (mut faults, mut applied) = (Vec::new(), 0);
    for file in documents().iter().filter(|file| file.contains(&part)) {
        let api = Api {
            document: build::corpus(&format!("specs/{file}")),
            folder: tempfile::tempdir().expect("a folder"),
        };
        let count = apply_all(&api, &mut faults);
        println!("{file}: {count} repairs");
        applied += count;
    }
    assert!(faults.is_empty(), "{}", faults.join("\n"));
    assert!(applied > if part.is_empty() { 100 } else { 0 }, "{applied}");
}
