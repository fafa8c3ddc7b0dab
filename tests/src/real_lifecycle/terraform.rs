//! Terraform commands for all objects at once. Each object has its own file, so that a diagnostic can be attributed to it.

use serde_json::Value as Json;
use std::collections::{BTreeMap, BTreeSet};
use tfsdk_testing::terraform::Workspace;

/// What went wrong, by the object's address.
pub type Faults = BTreeMap<&'static str, Vec<String>>;

pub(super) struct Terraform<'a> {
    pub workspace: &'a Workspace,
    /// The addresses of the objects that have had no error.
    pub active: BTreeSet<&'static str>,
    pub faults: Faults,
    /// The step that faults are attributed to.
    pub step: &'static str,
}

impl Terraform<'_> {
    pub fn fault(&mut self, address: &'static str, text: &str) {
        let fault = format!("{}: {text}", self.step);
        println!("{address}: {fault}");
        self.faults.entry(address).or_default().push(fault);
    }

    /// Withdraws the warnings of this step that contain `text`.
    pub fn excuse(&mut self, address: &'static str, text: &str) {
        let start = format!("{}: \"Warning", self.step);
        let own = self.faults.entry(address).or_default();
        own.retain(|fault| !(fault.starts_with(&start) && fault.contains(text)));
        self.faults.retain(|_, faults| !faults.is_empty());
    }

    /// Saves a plan, and returns its entries of `resource_changes` that are not `no-op`.
    /// Objects with an error are dropped, and the others planned again.
    pub fn plan(&mut self) -> Vec<Json> {
        loop {
            match self.run(&["plan", "-json", "-detailed-exitcode", "-out=plan"]) {
                0 => return Vec::new(),
                2 => break,
                _ => {}
            }
        }
        let shown = self.workspace.run(&["show", "-json", "plan"]).success();
        let shown: Json = serde_json::from_str(&shown.stdout).expect("a plan");
        let changes = shown["resource_changes"].as_array().expect("changes");
        let has_action = |change: &&Json| change["change"]["actions"][0] != "no-op";
        changes.iter().filter(has_action).cloned().collect()
    }

    /// Runs a command that prints JSON events, and returns its exit code. Each diagnostic is a fault, and an error drops its object.
    pub fn run(&mut self, arguments: &[&str]) -> i32 {
        let output = self.workspace.run(arguments);
        let events = output.stdout.lines().map(serde_json::from_str::<Json>);
        let mut failed = BTreeSet::new();
        for event in events.flatten() {
            let diagnostic = &event["diagnostic"];
            let detail = diagnostic["detail"].as_str().unwrap_or_default();
            let text = format!("{} {detail}", event["@message"]);
            if diagnostic.is_object() && !text.contains("development overrides") {
                let address = self.subject(diagnostic, &text);
                self.fault(address, &text);
                failed.extend((diagnostic["severity"] == "error").then_some(address));
            }
        }
        assert!(output.code != 1 || !failed.is_empty(), "{}", output.text());
        for address in failed {
            self.active.remove(address);
            self.workspace.write(&format!("{address}.tf"), "");
            // It is not in the state if its create failed.
            self.workspace.run(&["state", "rm", address]);
        }
        output.code
    }

    /// The object that a diagnostic is about. A failed import has no address, but names the resource type.
    fn subject(&self, diagnostic: &Json, text: &str) -> &'static str {
        let active = || self.active.iter().copied();
        let located = active().find(|address| {
            diagnostic["address"] == *address
                || diagnostic["range"]["filename"] == format!("{address}.tf")
        });
        located
            .or_else(|| {
                active().find(|address| address.split('.').take(1).any(|name| text.contains(name)))
            })
            .unwrap_or_else(|| panic!("{}: {text}", self.step))
    }

    /// `text` with each `{name}` replaced by that attribute of the object. The state file is read
    /// because `terraform show` would start the provider each time.
    pub fn fill(&self, address: &str, text: &str) -> String {
        let state = std::fs::read(self.workspace.path().join("terraform.tfstate"));
        let state: Json = serde_json::from_slice(&state.expect("a state")).expect("JSON");
        let (kind, label) = address.split_once('.').expect("TYPE.NAME");
        let mut resources = state["resources"].as_array().into_iter().flatten();
        let resource = resources.find(|one| one["type"] == kind && one["name"] == label);
        let attributes = &resource.expect(address)["instances"][0]["attributes"];
        let mut filled = text.to_owned();
        for (name, value) in attributes.as_object().expect("attributes") {
            let value = value
                .as_str()
                .map_or_else(|| value.to_string(), str::to_owned);
            filled = filled.replace(&format!("{{{name}}}"), &value);
        }
        filled
    }
}
