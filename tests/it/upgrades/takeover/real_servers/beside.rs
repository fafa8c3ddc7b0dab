//! The official provider's state under one provider that has both, while types move over one at a time.

use super::{Switch, merge, output, text};
use crate::upgrades::takeover::{additions, served_schema};
use serde::Deserialize;
use serde_json::{Value as Json, json};
use std::collections::BTreeMap;
use std::path::PathBuf;
use std::process::Command;
use tests::build;
use tests::terraform_version::{self, NEWEST, OLDER, OPENTOFU};
use tfsdk_testing::terraform::{Mirror, Workspace, platform};

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct Suite {
    /// Merged into the draft, after the other edits.
    edits: Json,
    /// Blocks of old types, in addition to those of `SERVER.tf`.
    old: String,
    /// The resources that move, in their order, with their `takes_over`.
    moves: Vec<BTreeMap<String, String>>,
    /// A block of a generated type that refers to an old one, and the path at which the server then has it.
    new: String,
    path: String,
}

/// The vendor's folder, with the document, the mapping and the mirror.
struct Vendor {
    folder: Workspace,
    mapping: Json,
}

impl Vendor {
    fn draft(switch: &Switch, resources: &str) -> Self {
        let (name, version) = (switch.name, &switch.suite.version);
        let package = format!("{}/{version}/{}", switch.source("hashicorp"), platform());
        let official = switch
            .mirror
            .root()
            .join(package)
            .join(format!("terraform-provider-{name}_v{version}"));
        let mut vendor = Self {
            folder: Workspace::new(),
            mapping: Json::Null,
        };
        vendor
            .folder
            .write("openapi.json", &switch.server.document());
        let draft = output(
            vendor
                .command("init")
                .args(["--print", "--beside"])
                .arg(official),
        );
        vendor.mapping = serde_yaml::from_str(&draft).expect("a draft");
        // Large schemas slow every command.
        let drafted = vendor.mapping["resources"]
            .as_object_mut()
            .expect("resources");
        drafted.retain(|short, _| resources.contains(&format!("\"{name}_{short}\"")));
        let listed = json!({
            "provider": {"registry": switch.source("hashicorp")},
            "generate": {"resources": "listed", "data_sources": "none"},
        });
        for edits in [&switch.suite.edits, &listed, &switch.suite.beside.edits] {
            merge(&mut vendor.mapping, edits);
        }
        vendor.mapping["data_sources"] = json!({});
        vendor
    }

    fn command(&self, name: &str) -> Command {
        let mut command = Command::new(build::tested_gen());
        command
            .args([name, "--spec", "openapi.json"])
            .current_dir(self.folder.path());
        command
    }

    fn mirror(&self) -> PathBuf {
        self.folder.path().join("mirror")
    }

    fn install(&self) {
        self.folder.write("mapping.yaml", &self.mapping.to_string());
        output(self.command("install").arg("--mirror").arg(self.mirror()));
    }

    /// A copy of `original`, whose only change is the version of the provider.
    fn user(&self, switch: &Switch, original: &Workspace, binary: &str) -> Workspace {
        let mut user = Workspace::with_mirror(&Mirror::new(self.mirror()));
        user.use_binary(binary);
        for file in ["main.tf", "terraform.tfstate"] {
            std::fs::copy(original.path().join(file), user.path().join(file)).expect(file);
        }
        switch.use_provider(&user, "hashicorp", &switch.suite.official);
        user.init().success();
        user
    }
}

fn migrate(name: &'static str, least_types: usize) {
    terraform_version::require(12);
    let switch = Switch::start(name);
    let (suite, resources) = (&switch.suite.beside, text(&format!("{name}.tf")));
    let official = Workspace::with_mirror(&switch.mirror);
    official.write("main.tf", &format!("{resources}{}", suite.old));
    switch.use_provider(&official, "hashicorp", &switch.suite.official);
    official.init().success();
    official.apply().success();
    let state = official.run(&["state", "list"]).success().stdout;
    let types = std::collections::BTreeSet::from_iter(
        state.lines().filter_map(|line| line.split('.').next()),
    );
    assert!(types.len() >= least_types, "{state}");

    let mut vendor = Vendor::draft(&switch, &resources);
    vendor.install();
    for binary in [OLDER, OPENTOFU] {
        vendor.user(&switch, &official, binary).expect_empty_plan();
    }
    let user = vendor.user(&switch, &official, NEWEST);
    let added = additions(&served_schema(&official), &served_schema(&user));
    assert!(
        added
            .iter()
            .any(|one| one.starts_with("/resource_schemas/")),
        "{added:?}"
    );
    user.expect_empty_plan();

    for (resource, library) in suite.moves.iter().flatten() {
        vendor.mapping["resources"][resource]["takes_over"] = json!(library);
        vendor.install();
        user.run(&["init", "-upgrade"]).success();
        user.expect_empty_plan();
        let schema = |workspace| {
            served_schema(workspace)["resource_schemas"][format!("{name}_{resource}")].clone()
        };
        assert_ne!(schema(&user), schema(&official), "{resource} has not moved");
    }

    user.write("new.tf", &suite.new);
    let applied = user.apply().success().text();
    assert!(
        applied.contains("1 added, 0 changed, 0 destroyed"),
        "{applied}"
    );
    assert_eq!(switch.get(&suite.path).0, 200);
    user.expect_empty_plan();
    user.destroy().success();
    assert_eq!(switch.get(&suite.path).0, 404);
    switch.assert_gone();
}

#[test]
#[ignore = "needs Terraform 1.12, terraform-1.11, OpenTofu and Vault"]
fn vault() {
    migrate("vault", 10);
}

#[test]
#[ignore = "needs Terraform 1.12, terraform-1.11, OpenTofu and Kubernetes"]
fn kubernetes() {
    migrate("kubernetes", 3);
}
