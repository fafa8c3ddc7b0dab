//! Takes objects of a real server through everything that Terraform does with them.
//!
//! All of a server's objects live at once, so that one run of terraform takes each through a step:
//! made, changed, drifted, vanished, imported, replaced, destroyed. After each step the plan is empty.

mod coverage;
mod object;

pub use object::{Gone, Object};

use crate::real_provider::RealProvider;
use crate::real_server::RealServer;
use serde_json::Value as Json;
use std::collections::BTreeSet;
use std::process::Command;
use tfsdk_testing::terraform::Workspace;

/// A server, its provider, and the objects on it.
#[derive(Debug)]
pub struct RealLife<'a> {
    /// The server.
    pub server: &'a RealServer,
    /// The provider.
    pub provider: &'a RealProvider,
    /// Environment variables that configure the provider.
    pub environment: &'a [(&'a str, &'a str)],
    /// Headers of the calls behind Terraform's back.
    pub headers: &'a [&'a str],
    /// In an order in which they can be made; removed from the last to the first.
    pub objects: &'a [Object],
    /// Words in the contents that stand for something that only this run knows.
    pub words: &'a [(&'a str, String)],
}

impl RealLife<'_> {
    /// Takes all objects through all steps.
    ///
    /// # Panics
    /// When anything is not as it should be, with terraform's words.
    pub fn run(&self) {
        let workspace = self.workspace();
        let mut now: Vec<_> = self.objects.iter().map(|object| object.made).collect();
        self.reconfigure(
            &workspace,
            &mut now,
            |object| Some(object.made),
            &["create"],
        );
        let mut updates = Vec::new();
        let rounds = self.objects.iter().map(|object| object.changes.len()).max();
        for round in 0..rounds.unwrap_or(0) {
            let change = |object: &Object| object.changes.get(round).copied();
            updates.extend(self.reconfigure(&workspace, &mut now, change, &["update"]));
        }
        self.drift(&workspace);
        self.vanish(&workspace);
        self.import(&workspace, &now);
        self.reconfigure(
            &workspace,
            &mut now,
            |object| object.replaced,
            &["delete", "create"],
        );
        self.destroy(&workspace);
        let gaps = coverage::gaps(&self.provider.model, self.objects, &updates);
        assert!(gaps.is_empty(), "{}", gaps.join("\n"));
    }

    /// Gives the objects their `next` content, where they have one, and takes that step.
    fn reconfigure(
        &self,
        workspace: &Workspace,
        now: &mut [&'static str],
        next: impl Fn(&Object) -> Option<&'static str>,
        actions: &[&str],
    ) -> Vec<Json> {
        let mut addresses = BTreeSet::new();
        for (content, object) in now.iter_mut().zip(self.objects) {
            if let Some(next) = next(object) {
                *content = next;
                addresses.insert(object.address);
            }
        }
        self.write(workspace, now, "");
        step(workspace, &addresses, actions)
    }

    /// A workspace that finds the provider and its configuration.
    pub fn workspace(&self) -> Workspace {
        let mut workspace = Workspace::with_override(&self.provider.name, &self.provider.binary);
        for (name, value) in self.environment {
            workspace.env(name, value);
        }
        workspace
    }

    /// Writes a configuration: a block with its content for each object, and `more`.
    pub fn write(&self, workspace: &Workspace, contents: &[&str], more: &str) {
        let name = &self.provider.name;
        let mut text = format!(
            "terraform {{\n  required_providers {{\n    {name} = {{ source = \"example.com/test/{name}\" }}\n  }}\n}}\n{more}"
        );
        for (object, content) in self.objects.iter().zip(contents) {
            text.push_str(&object.block(content));
        }
        for (word, meaning) in self.words {
            text = text.replace(word, meaning);
        }
        workspace.write("main.tf", &text);
    }

    fn drift(&self, workspace: &Workspace) {
        println!("drift");
        let mut drifted = BTreeSet::new();
        for object in self.objects {
            if let Some(call) = object.drift {
                self.tell(workspace, object, call);
                drifted.insert(object.address);
            }
        }
        step(workspace, &drifted, &["update"]);
    }

    fn vanish(&self, workspace: &Workspace) {
        println!("vanish");
        let mut removed = BTreeSet::new();
        for object in self.objects.iter().rev() {
            for call in object.remove {
                self.tell(workspace, object, *call);
                removed.insert(object.address);
            }
        }
        step(workspace, &removed, &["create"]);
    }

    fn import(&self, workspace: &Workspace, contents: &[&str]) {
        println!("import");
        let other = self.workspace();
        let block = |object: &Object| {
            let (to, id) = (object.address, filled(workspace, object, object.import));
            format!("\nimport {{\n  to = {to}\n  id = \"{id}\"\n}}\n")
        };
        let blocks: String = self.objects.iter().map(block).collect();
        self.write(&other, contents, &blocks);
        let again = self
            .objects
            .iter()
            .filter(|object| !object.unseen.is_empty());
        let again = again.map(|object| object.address).collect();
        for change in step(&other, &again, &["update"]) {
            let mut objects = self.objects.iter();
            let object = objects.find(|object| change["address"] == object.address);
            let object = object.expect("one of the objects");
            let changed: Vec<_> = coverage::changed(&change).collect();
            assert_eq!(
                changed, object.unseen,
                "{} after its import",
                object.address
            );
        }
    }

    fn destroy(&self, workspace: &Workspace) {
        let read = |object: &Object| filled(workspace, object, object.read);
        let reads: Vec<_> = self.objects.iter().map(read).collect();
        let expect_gone = |destroyed: bool| {
            for (object, path) in self.objects.iter().zip(&reads) {
                let (status, body) = self.server.call("GET", path, self.headers, "");
                let expected = destroyed && object.gone != Gone::Never;
                let is_gone = object.gone.is_shown(status, &body);
                assert_eq!(
                    is_gone, expected,
                    "whether {} is gone: {status} {body}",
                    object.address
                );
            }
        };
        expect_gone(false);
        workspace.destroy().success();
        expect_gone(true);
    }

    fn tell(&self, workspace: &Workspace, object: &Object, call: (&str, &str, &str)) {
        let (method, path, body) = call;
        let path = if path.is_empty() { object.read } else { path };
        let [path, body] = [path, body].map(|text| filled(workspace, object, text));
        self.server.tell(method, &path, self.headers, &body);
    }
}

/// Plans `actions` for each of `addresses` and nothing for the others, applies that without a warning,
/// and finds the next plan empty. Returns what was planned.
fn step(workspace: &Workspace, addresses: &BTreeSet<&str>, actions: &[&str]) -> Vec<Json> {
    println!("{actions:?} of {} objects", addresses.len());
    let plan = workspace.plan_json();
    let changes = plan["resource_changes"].as_array().expect("changes");
    let mut wrong = String::new();
    for change in changes {
        let address = change["address"].as_str().expect("an address");
        let expected = if addresses.contains(address) {
            actions
        } else {
            &["no-op"]
        };
        let planned = &change["change"]["actions"];
        if *planned != serde_json::json!(expected) {
            let names: Vec<_> = coverage::changed(change).collect();
            wrong += &format!("{address}: {planned} for {names:?}, not {expected:?}\n");
        }
    }
    assert!(wrong.is_empty(), "{wrong}");
    let applied = workspace
        .run(&["apply", "-no-color", "plan"])
        .success()
        .text();
    let warns =
        |line: &str| line.starts_with("Warning:") && !line.contains("development overrides");
    assert!(!applied.lines().any(warns), "{applied}");
    workspace.expect_empty_plan();
    changes.clone()
}

/// `text` with the attributes of the state in the place of their names in braces. The file is read
/// because `terraform show` would start the provider each time.
fn filled(workspace: &Workspace, object: &Object, text: &str) -> String {
    let state = std::fs::read(workspace.path().join("terraform.tfstate")).expect("a state");
    let state: Json = serde_json::from_slice(&state).expect("JSON");
    let (kind, label) = object.address.split_once('.').expect("TYPE.NAME");
    let mut resources = state["resources"].as_array().into_iter().flatten();
    let resource = resources.find(|one| one["type"] == kind && one["name"] == label);
    let attributes = &resource.expect(object.address)["instances"][0]["attributes"];
    let mut filled = text.to_owned();
    for (name, value) in attributes.as_object().expect("attributes") {
        let value = value
            .as_str()
            .map_or_else(|| value.to_string(), str::to_owned);
        filled = filled.replace(&format!("{{{name}}}"), &value);
    }
    filled
}

/// The time in so many days, to the second.
///
/// # Panics
/// Where there is no program `date`.
pub fn in_days(days: u32) -> String {
    let output = Command::new("date")
        .args(["-u", "-d", &format!("+{days} days"), "+%Y-%m-%dT%H:%M:%SZ"])
        .output()
        .expect("date runs");
    String::from_utf8_lossy(&output.stdout).trim().to_owned()
}
