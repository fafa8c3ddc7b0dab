//! Terraform commands for all objects at once. Each object has its own file, so diagnostics find their object.

use serde_json::Value as Json;
use std::collections::{BTreeMap, BTreeSet};
use tfsdk_testing::terraform::Workspace;

pub struct Terraform<'a> {
    pub workspace: &'a Workspace,
    pub provider: &'a str,
    /// The objects that have had no error.
    pub active: BTreeSet<String>,
    pub faults: BTreeMap<String, Vec<String>>,
    /// The step that faults are attributed to.
    pub step: &'static str,
}

impl Terraform<'_> {
    pub fn address(&self, name: &str) -> String {
        format!("{}_{name}.it", self.provider)
    }

    pub fn fault(&mut self, name: &str, text: &str) {
        let fault = format!("{}: {text}", self.step);
        self.faults.entry(name.to_owned()).or_default().push(fault);
    }

    /// Runs a command that prints JSON events, and returns the planned action of each object that has one.
    /// An object with an error is dropped, and the command is repeated if that stopped the plan.
    pub fn run(&mut self, arguments: &[&str]) -> BTreeMap<String, String> {
        let output = self
            .workspace
            .run(&[arguments, &["-json", "-parallelism=1"]].concat());
        let events = output
            .stdout
            .lines()
            .filter_map(|line| serde_json::from_str::<Json>(line).ok());
        let (mut actions, mut failed, mut has_applied) = (BTreeMap::new(), BTreeSet::new(), false);
        for event in events {
            let (change, diagnostic) = (&event["change"], &event["diagnostic"]);
            has_applied |= event["type"] == "apply_start";
            if event["type"] == "planned_change" {
                let name = self.object(&change["resource"]["addr"]).expect("an object");
                actions.insert(
                    name,
                    change["action"].as_str().unwrap_or_default().to_owned(),
                );
            } else if diagnostic.is_object() {
                let name = self.object(&diagnostic["address"]);
                let name = name.or_else(|| self.object(&diagnostic["range"]["filename"]));
                let detail = diagnostic["detail"]
                    .as_str()
                    .and_then(|text| text.lines().next());
                let text = format!("{} {}", event["@message"], detail.unwrap_or_default());
                // Terraform attributes the failure of an import to no resource, but names it.
                let named = || {
                    self.active
                        .iter()
                        .find(|name| text.contains(&format!("{}_{name}", self.provider)))
                };
                let name = name
                    .or_else(|| named().cloned())
                    .unwrap_or_else(|| panic!("{}: {text}", self.step));
                self.fault(&name, &text);
                failed.extend((diagnostic["severity"] == "error").then_some(name));
            }
        }
        assert!(output.code == 0 || !failed.is_empty(), "{}", output.text());
        for name in &failed {
            self.drop_object(name);
        }
        match failed.is_empty() || has_applied {
            true => actions,
            false => self.run(arguments),
        }
    }

    /// The object with this address or file.
    fn object(&self, place: &Json) -> Option<String> {
        let is_it = |name: &&String| *place == self.address(name) || *place == format!("{name}.tf");
        self.active.iter().find(is_it).cloned()
    }

    fn drop_object(&mut self, name: &str) {
        self.active.remove(name);
        self.workspace.write(&format!("{name}.tf"), "");
        // It is not in the state if its create failed.
        self.workspace.run(&["state", "rm", &self.address(name)]);
    }

    /// The `id` of each object in the state that has one.
    pub fn ids(&self) -> BTreeMap<String, String> {
        let state =
            std::fs::read(self.workspace.path().join("terraform.tfstate")).unwrap_or_default();
        let state: Json = serde_json::from_slice(&state).unwrap_or_default();
        let resources = state["resources"].as_array().into_iter().flatten();
        let ids = resources.filter_map(|resource| {
            let name = &resource["type"].as_str()?[self.provider.len() + 1..];
            let id = resource["instances"][0]["attributes"].get("id")?;
            Some((name.to_owned(), id.to_string().trim_matches('"').to_owned()))
        });
        ids.collect()
    }

    /// For each object that the saved plan changes, its actions and the attributes that get another known value.
    pub fn differences(&self, plan: &str) -> Vec<(String, Json, Vec<String>)> {
        let shown = self.workspace.run(&["show", "-json", plan]).success();
        let shown: Json = serde_json::from_str(&shown.stdout).expect("a plan");
        let changes = shown["resource_changes"].as_array().into_iter().flatten();
        let changes = changes.filter(|one| one["change"]["actions"][0] != "no-op");
        let differences = changes.filter_map(|one| {
            let change = &one["change"];
            let names = changed(&change["before"], &change["after"], "");
            Some((
                self.object(&one["address"])?,
                change["actions"].clone(),
                names,
            ))
        });
        differences.collect()
    }
}

/// The addresses of the known values in `after` that `before` does not have.
fn changed(before: &Json, after: &Json, address: &str) -> Vec<String> {
    let below = |name: &str, before: &Json, after: &Json| {
        changed(
            before,
            after,
            format!("{address}.{name}").trim_start_matches('.'),
        )
    };
    match (before, after) {
        (Json::Object(_), Json::Object(members)) => {
            let members = members.iter();
            members
                .flat_map(|(name, value)| below(name, &before[name], value))
                .collect()
        }
        (Json::Array(before), Json::Array(after)) if before.len() == after.len() => {
            let pairs = before.iter().zip(after);
            pairs
                .flat_map(|(before, after)| below("*", before, after))
                .collect()
        }
        _ => Vec::from_iter((before != after).then(|| address.to_owned())),
    }
}
