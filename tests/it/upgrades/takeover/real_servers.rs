//! An official provider creates objects, and the one drafted from its schema takes them over.
//!
//! `SERVER.tf` has the resource blocks, which the switch leaves as they are. `SERVER.yaml` has the [`Suite`].

mod beside;

use serde::Deserialize;
use serde_json::{Value as Json, json};
use std::collections::BTreeMap;
use std::path::PathBuf;
use std::process::Command;
use tests::build;
use tests::preview::Preview;
use tests::real_server::RealServer;
use tests::terraform_version::{self, NEWEST, OLDER, OPENTOFU};
use tfsdk_testing::terraform::{Mirror, Workspace};

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Suite {
    /// Of the official provider.
    version: String,
    /// Whether it stores resource identities.
    #[serde(default)]
    identities: bool,
    /// The bodies of the two provider blocks, with the server's settings as `$NAME`.
    official: String,
    generated: String,
    /// Merged into the draft.
    edits: Json,
    steps: Vec<Step>,
    beside: beside::Suite,
}

/// A change of the configuration, and what the server has afterwards.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Step {
    replace: BTreeMap<String, String>,
    /// Arguments that are removed wherever they are.
    #[serde(default)]
    remove: Vec<String>,
    /// Values by path and JSON pointer.
    server: BTreeMap<String, BTreeMap<String, Json>>,
}

struct Switch {
    name: &'static str,
    suite: Suite,
    server: RealServer,
    mirror: Mirror,
}

fn file(name: &str) -> PathBuf {
    build::root().join("tests/it/upgrades/takeover").join(name)
}

fn text(name: &str) -> String {
    std::fs::read_to_string(file(name)).expect(name)
}

fn output(command: &mut Command) -> String {
    let output = command.output().expect("it runs");
    assert!(
        output.status.success(),
        "{command:?}: {}",
        String::from_utf8_lossy(&output.stderr)
    );
    String::from_utf8(output.stdout).expect("UTF-8")
}

fn merge(base: &mut Json, edits: &Json) {
    match edits.as_object() {
        Some(members) => members
            .iter()
            .for_each(|(key, value)| merge(&mut base[key], value)),
        None => base.clone_from(edits),
    }
}

impl Switch {
    fn start(name: &'static str) -> Self {
        let suite: Suite = serde_yaml::from_str(&text(&format!("{name}.yaml"))).expect("a suite");
        let cache = std::env::var_os("TEST_SERVERS_CACHE")
            .map_or_else(|| build::target().join("servers"), PathBuf::from);
        let mirror = output(
            Command::new("bash")
                .arg(file("install.sh"))
                .arg(cache)
                .args([name, &suite.version]),
        );
        Self {
            name,
            suite,
            server: RealServer::start(name, &[]),
            mirror: Mirror::new(mirror.trim()),
        }
    }

    fn get(&self, path: &str) -> (u16, String) {
        self.server
            .call("GET", path, &[&self.server.setting("AUTH_HEADER")], "")
    }

    /// With the host, because OpenTofu has another default.
    fn source(&self, namespace: &str) -> String {
        format!("registry.terraform.io/{namespace}/{}", self.name)
    }

    fn use_provider(&self, workspace: &Workspace, namespace: &str, body: &str) {
        let settings = ["BASE_URL", "TOKEN", "CA_FILE"].into_iter();
        let body = settings.fold(body.to_owned(), |body, key| {
            body.replace(
                &format!("${key}"),
                &self.server.optional_setting(key).unwrap_or_default(),
            )
        });
        let name = self.name;
        let required = json!({"terraform": {"required_providers": {name: {"source": self.source(namespace)}}}});
        workspace.write("versions.tf.json", &required.to_string());
        workspace.write(
            "provider.tf",
            &format!("provider \"{name}\" {{\n{body}}}\n"),
        );
    }

    /// Drafts the mapping from the whole schema, and serves the types that `resources` uses.
    fn preview(&self, workspace: &Workspace, resources: &str) -> Preview {
        let schema = workspace
            .run(&["providers", "schema", "-json"])
            .success()
            .stdout;
        let [schema, document] = [("schema", schema), ("document", self.server.document())]
            .map(|(name, text)| workspace.write(&format!("{name}.json"), &text));
        let generator = |command: &str| {
            let mut generator = Command::new(build::tested_gen());
            generator.args([command, "--spec"]).arg(&document);
            generator
        };
        let draft = output(generator("init").args(["--print", "--from"]).arg(schema));
        let mut mapping: Json = serde_yaml::from_str(&draft).expect("a draft");
        // Large schemas slow every command.
        let drafted = mapping["resources"].as_object_mut().expect("resources");
        drafted.retain(|name, _| resources.contains(&format!("\"{}_{name}\"", self.name)));
        merge(&mut mapping, &self.suite.edits);
        mapping["provider"]["registry"] = json!(format!("acme/{}", self.name));
        let mapping = workspace.write("mapping.json", &mapping.to_string());
        Preview::start(generator("preview").arg("--mapping").arg(mapping))
    }

    /// The resources and the state of `original`, for the command `binary`.
    fn copy(&self, original: &Workspace, binary: &str) -> Workspace {
        let mut copy = Workspace::with_mirror(&self.mirror);
        copy.use_binary(binary);
        for file in ["main.tf", "terraform.tfstate"] {
            std::fs::copy(original.path().join(file), copy.path().join(file)).expect(file);
        }
        copy
    }

    /// The state as the official provider writes it under a `binary` that knows no identities.
    fn rewritten(&self, original: &Workspace, binary: &str) -> Workspace {
        let copy = self.copy(original, binary);
        self.use_provider(&copy, "hashicorp", &self.suite.official);
        copy.init().success();
        // The output forces a write.
        copy.write("output.tf", "output \"written\" { value = true }");
        copy.apply().success();
        copy.write("output.tf", "");
        copy.run(&["apply", "-auto-approve", "-refresh=false"])
            .success();
        assert!(!has_identities(&copy));
        copy
    }

    fn replace_provider(&self, workspace: &mut Workspace, reattach: &str) {
        workspace.env("TF_REATTACH_PROVIDERS", reattach);
        self.use_provider(workspace, "acme", &self.suite.generated);
        let [old, new] = ["hashicorp", "acme"].map(|namespace| self.source(namespace));
        workspace
            .run(&["state", "replace-provider", "-auto-approve", &old, &new])
            .success();
        workspace.init().success();
        workspace.expect_empty_plan();
    }

    /// `moved` blocks hand every object to the new provider.
    fn move_all(&self, mut workspace: Workspace, reattach: &str, resources: &str) {
        workspace.env("TF_REATTACH_PROVIDERS", reattach);
        let types = resources
            .lines()
            .filter_map(|line| line.strip_prefix("resource \"")?.split('"').next());
        let moved: Vec<_> = types
            .map(|one| format!("moved {{\nfrom = {one}.it\nto = {one}.moved\n}}\n"))
            .collect();
        let renamed = resources
            .replace("\"it\"", "\"moved\"")
            .replace(".it.", ".moved.");
        workspace.write("main.tf", &(renamed + &moved.concat()));
        self.use_provider(&workspace, "acme", &self.suite.generated);
        // Unless the configuration names it, OpenTofu looks for the state's provider in its own registry.
        let official = json!({"terraform": {"required_providers": {"official": {"source": self.source("hashicorp")}}}});
        workspace.write("override.tf.json", &official.to_string());
        workspace.init().success();
        let applied = workspace.apply().success().stdout;
        assert_eq!(
            applied.matches("has moved to").count(),
            moved.len(),
            "{applied}"
        );
        assert!(
            applied.contains("0 added, 0 changed, 0 destroyed"),
            "{applied}"
        );
        workspace.expect_empty_plan();
    }

    fn change(&self, workspace: &Workspace, resources: &mut String, step: &Step) {
        let replaced = step
            .replace
            .iter()
            .fold(resources.clone(), |text, (from, to)| text.replace(from, to));
        let is_removed = |line: &str| {
            step.remove
                .iter()
                .any(|name| line.split_whitespace().next() == Some(name))
        };
        *resources = replaced
            .split_inclusive('\n')
            .filter(|line| !is_removed(line))
            .collect();
        workspace.write("main.tf", resources);
        let applied = workspace.apply().success().text();
        assert!(
            applied.contains("0 added") && applied.contains("0 destroyed"),
            "{applied}"
        );
        assert!(!applied.contains("Warning"), "{applied}");
        workspace.expect_empty_plan();
        for (path, values) in &step.server {
            let object: Json = serde_json::from_str(&self.get(path).1).expect(path);
            for (pointer, value) in values {
                assert_eq!(
                    object.pointer(pointer).unwrap_or(&Json::Null),
                    value,
                    "{pointer} of {object}"
                );
            }
        }
    }

    /// Vault reports a missing mount with 400.
    fn assert_gone(&self) {
        for path in self.suite.steps[0].server.keys() {
            let (status, body) = self.get(path);
            assert!([400, 404].contains(&status), "{path}: {status} {body}");
        }
    }
}

fn has_identities(workspace: &Workspace) -> bool {
    let state = std::fs::read_to_string(workspace.path().join("terraform.tfstate"));
    state.expect("a state").contains("\"identity\": {")
}

fn switch(name: &'static str) {
    terraform_version::require(12);
    let switch = Switch::start(name);
    let mut workspace = Workspace::with_mirror(&switch.mirror);
    let mut resources = text(&format!("{name}.tf"));
    workspace.write("main.tf", &resources);
    switch.use_provider(&workspace, "hashicorp", &switch.suite.official);
    workspace.init().success();
    workspace.apply().success();

    let preview = switch.preview(&workspace, &resources);
    let reattach = preview.event("serving")["reattach"].to_string();
    assert_eq!(has_identities(&workspace), switch.suite.identities);
    let [older, opentofu] = [OLDER, OPENTOFU].map(|one| switch.rewritten(&workspace, one));
    for (writer, written) in [(NEWEST, &workspace), (OLDER, &older), (OPENTOFU, &opentofu)] {
        for reader in [NEWEST, OPENTOFU] {
            println!("written by {writer}, read by {reader}");
            switch.move_all(switch.copy(written, reader), &reattach, &resources);
            switch.replace_provider(&mut switch.copy(written, reader), &reattach);
        }
    }
    switch.replace_provider(&mut workspace, &reattach);

    for step in &switch.suite.steps {
        switch.change(&workspace, &mut resources, step);
    }
    workspace.destroy().success();
    switch.assert_gone();
}

#[test]
#[ignore = "needs Terraform 1.12, terraform-1.11, OpenTofu and Vault"]
fn vault() {
    switch("vault");
}

#[test]
#[ignore = "needs Terraform 1.12, terraform-1.11, OpenTofu and Kubernetes"]
fn kubernetes() {
    switch("kubernetes");
}
