//! Replacing another provider: `gen init --from schema.json`, `gen diff schema.json`, and the switch itself.

mod beside;
mod diff;
mod draft;
mod real_servers;

use serde_json::Value as Json;
use std::process::{Command, Output};
use tests::build;
use tfsdk_testing::terraform::Workspace;

/// A folder with the depot's document, and the schema of an imaginary provider for it.
struct Project(tempfile::TempDir);

impl Project {
    fn new() -> Self {
        Self::with_schema(&schema())
    }

    fn with_schema(schema: &Json) -> Self {
        let project = Self(tempfile::tempdir().expect("a folder"));
        project.write("openapi.yaml", include_str!("depot.yaml"));
        project.write("schema.json", &format!("{schema:#}"));
        project
    }

    fn write(&self, file: &str, text: &str) {
        std::fs::write(self.0.path().join(file), text).expect("written");
    }

    fn run(&self, words: &str, code: i32) -> Output {
        let mut command = Command::new(build::program("gen"));
        command
            .args(words.split(' '))
            .args(["--spec", "openapi.yaml"])
            .current_dir(self.0.path());
        let output = command.output().expect("gen runs");
        let errors = String::from_utf8_lossy(&output.stderr);
        assert_eq!(output.status.code(), Some(code), "gen {words}: {errors}");
        output
    }

    /// Writes the draft and returns it.
    fn draft(&self) -> String {
        self.run("init --from schema.json", 0);
        std::fs::read_to_string(self.0.path().join("mapping.yaml")).expect("a draft")
    }

    /// The breaking changes since `old`, as `NAME.ATTRIBUTE RULE`.
    fn breaking(&self, old: &str) -> Vec<String> {
        let output = self.run(&format!("diff {old} --format json"), 3).stdout;
        let last = output
            .split(|byte| *byte == b'\n')
            .rfind(|line| !line.is_empty());
        let diff: Json = serde_json::from_slice(last.expect("a line")).expect("JSON");
        let changes = diff["changes"].as_array().expect("a list").iter();
        let lines = changes.filter(|one| one["breaking"] == true).map(|one| {
            let [name, attribute, rule] =
                ["name", "attribute", "rule"].map(|key| one[key].as_str().expect(key));
            format!(
                "{} {rule}",
                format!("{name}.{attribute}").trim_end_matches('.')
            )
        });
        let lines: Vec<_> = lines.collect();
        assert_eq!(diff["breaking"], lines.len());
        lines
    }
}

fn schema() -> Json {
    serde_yaml::from_str(include_str!("depot.schema.yaml")).expect("a schema")
}

/// The schema of the workspace's only provider.
fn served_schema(workspace: &Workspace) -> Json {
    let text = workspace
        .run(&["providers", "schema", "-json"])
        .success()
        .stdout;
    let all: Json = serde_json::from_str(&text).expect("JSON");
    let mut providers = all["provider_schemas"]
        .as_object()
        .expect("providers")
        .values();
    providers.next().expect("a provider").clone()
}

/// The JSON pointers of the types and provider arguments that `new` adds to `old`. All else must be equal.
fn additions(old: &Json, new: &Json) -> Vec<String> {
    let (mut rest, mut added) = (new.clone(), Vec::new());
    let kinds = new
        .as_object()
        .expect("kinds")
        .keys()
        .map(|kind| match kind.as_str() {
            "provider" => "/provider/block/attributes".to_owned(),
            kind => format!("/{kind}"),
        });
    for kind in kinds {
        let entries = rest
            .pointer_mut(&kind)
            .and_then(Json::as_object_mut)
            .expect("entries");
        entries.retain(|name, _| {
            let pointer = format!("{kind}/{name}");
            let is_old = old.pointer(&pointer).is_some();
            added.extend((!is_old).then_some(pointer));
            is_old
        });
    }
    for (kind, entries) in old.as_object().expect("kinds") {
        assert!(rest[kind] == *entries, "`{kind}` has changed");
    }
    added
}

#[track_caller]
fn assert_has(text: &str, parts: &[&str]) {
    for part in parts {
        assert!(text.contains(part), "no `{part}` in:\n{text}");
    }
}
