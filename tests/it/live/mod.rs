//! `gen test --live` against a loopback server that departs from its document in one way at a time.

mod announced;
mod cases;
mod claims;
mod companions;
mod controls;
mod cost;
mod elements;
mod examples;
mod expressions;
mod fix;
mod hooks;
mod html_report;
mod in_use;
mod kept_keys;
mod kept_lines;
mod keywords;
mod leftovers;
mod locked;
mod long_lists;
mod nested_references;
mod observed;
mod obstacles;
mod order;
mod own_code;
mod passes;
mod proof;
mod proven_lines;
mod real;
mod record;
mod references;
mod refresh;
mod repeats;
mod report;
mod rounds;
mod safety;
mod samples;
mod scopes;
mod screening;
mod search;
pub(crate) mod shop;
mod stale;
mod stated_references;
mod suggestions;
mod switches;
mod together;
mod trials;
mod unattended;
mod updates;
mod upserts;
mod values;
mod variants;
mod verdicts;
mod wrapped_rows;

use serde_json::Value as Json;
use std::process::{Command, Output, Stdio};
use tests::build;

/// A folder with a document, and the server to test against.
pub(crate) struct Project {
    pub(crate) folder: tempfile::TempDir,
    url: String,
    environment: Vec<(&'static str, String)>,
}

impl Project {
    pub(crate) fn new(document: &str, url: &str, environment: &[(&'static str, &str)]) -> Self {
        let project = Self {
            folder: tempfile::tempdir().expect("a folder"),
            url: url.to_owned(),
            environment: environment
                .iter()
                .map(|(name, value)| (*name, (*value).to_owned()))
                .collect(),
        };
        project.write("openapi.yaml", document);
        project
    }

    pub(crate) fn write(&self, file: &str, text: &str) {
        std::fs::write(self.folder.path().join(file), text).expect("written");
    }

    pub(crate) fn read(&self, file: &str) -> Option<String> {
        std::fs::read_to_string(self.folder.path().join(file)).ok()
    }

    fn edit_document(&self, edit: impl FnOnce(&mut Json)) {
        let text = self.read("openapi.yaml").expect("a document");
        let mut document = serde_yaml::from_str(&text).expect("YAML");
        edit(&mut document);
        self.write("openapi.yaml", &document.to_string());
    }

    /// The report of a run with these overrides.
    #[track_caller]
    fn overridden(&self, words: &str, overrides: &str, code: i32) -> Json {
        self.write("overrides.yaml", overrides);
        self.json(&format!("{words} --overrides overrides.yaml"), code)
    }

    fn generator(&self, words: &str) -> Command {
        let mut command = Command::new(build::program("gen"));
        command
            .args(words.split_whitespace())
            .args(["--spec", "openapi.yaml"])
            .envs(self.environment.clone())
            .stdin(Stdio::null())
            .current_dir(self.folder.path());
        command
    }

    pub(crate) fn command(&self, words: &str) -> Command {
        self.generator(&format!("test {words} --live {}", self.url))
    }

    #[track_caller]
    fn output(&self, words: &str, code: i32) -> Output {
        let output = self.command(words).output().expect("gen runs");
        assert_eq!(output.status.code(), Some(code), "{}", printed(&output));
        output
    }

    #[track_caller]
    pub(crate) fn json(&self, words: &str, code: i32) -> Json {
        let output = self.output(&format!("{words} --yes --format json"), code);
        serde_json::from_slice(&output.stdout).unwrap_or_else(|_| panic!("{}", printed(&output)))
    }
}

/// How many resources have no failure, whether or not all their checks were tried.
pub(crate) fn sound(report: &Json) -> u64 {
    let counts = ["passed", "incomplete"].map(|key| report[key].as_u64().expect(key));
    counts.iter().sum()
}

pub(crate) fn printed(output: &Output) -> String {
    String::from_utf8_lossy(&[&output.stdout[..], &output.stderr].concat()).into_owned()
}
