//! A plan without changes of an old type: by the official Vault provider alone, behind a compiled crate, and behind
//! an installed `gen`.

use crate::process::{measure as run, medians};
use crate::takeover::server::{Server, output};
use anyhow::{Context, Result};
use std::path::{Path, PathBuf};
use std::process::Command;

const OBJECTS: usize = 300;
const ROUNDS: usize = 15;
const VERSION: &str = "5.9.0";

/// All types of the document that the old provider lacks are added.
const MAPPING: &str = "\
provider:
  registry: registry.terraform.io/hashicorp/vault
  auth: {token: {env: VAULT_TOKEN}}
  beside: {arguments: {endpoint: '{address}/v1'}}
generate: {docs: false, tests: none}
";

const CONFIGURATION: &str = r##"
provider "vault" {
  address          = "$BASE_URL"
  token            = "$TOKEN"
  skip_child_token = true
}
resource "vault_policy" "it" {
  count  = $OBJECTS
  name   = "p${count.index}"
  policy = "# a"
}
"##;

pub fn measure(root: &Path) -> Result<()> {
    if crate::workspace::without_terraform("beside") {
        return Ok(());
    }
    let (server, scratch) = (Server::start(root, "vault")?, tempfile::tempdir()?);
    let scratch = scratch.path();
    std::fs::write(scratch.join("openapi.json"), server.document()?)?;
    let mirrors = mirrors(root, scratch, &server.official(root, VERSION)?)?;

    std::fs::write(scratch.join("terraform.rc"), "")?;
    let empty = scratch.join("terraform.rc").to_string_lossy().into_owned();
    let environment = [("TF_CLI_CONFIG_FILE", &*empty), ("CHECKPOINT_DISABLE", "1")];
    let terraform = |name: &str, arguments: &[&str]| {
        run(
            1,
            &scratch.join(name),
            &environment,
            &[&["terraform"], arguments].concat(),
        )
    };
    let configuration = server
        .fill(CONFIGURATION)
        .replace("$OBJECTS", &OBJECTS.to_string());
    for (name, mirror) in &mirrors {
        std::fs::create_dir(scratch.join(name))?;
        std::fs::write(scratch.join(name).join("main.tf"), &configuration)?;
        terraform(name, &["init", "-plugin-dir", &mirror.to_string_lossy()])?;
    }
    terraform(mirrors[0].0, &["apply", "-auto-approve"])?;
    let state = |name: &str| scratch.join(name).join("terraform.tfstate");
    for (name, _) in &mirrors[1..] {
        std::fs::copy(state(mirrors[0].0), state(name))?;
    }

    // In turns, so that a change of the machine's load affects all.
    let mut costs = mirrors.each_ref().map(|_| Vec::new());
    for _ in 0..ROUNDS {
        for ((name, _), costs) in mirrors.iter().zip(&mut costs) {
            costs.push(terraform(name, &["plan", "-detailed-exitcode"])?);
        }
    }
    let costs = costs.map(|costs| medians(&costs));
    for ((name, _), cost) in mirrors.iter().zip(costs) {
        println!(
            "vault, no-op plan of {OBJECTS} objects of an old type, {name:<9} {:.2} s ({:.3}, aim 1.15), {:.2} s cpu ({:.3})",
            cost.wall,
            cost.wall / costs[0].wall,
            cost.cpu,
            cost.cpu / costs[0].cpu,
        );
    }
    Ok(())
}

/// One for each contender. Terraform reads a whole package for its checksum in every run, so that is measured too.
fn mirrors(root: &Path, scratch: &Path, official: &Path) -> Result<[(&'static str, PathBuf); 3]> {
    std::fs::write(scratch.join("mapping.yaml"), MAPPING)?;
    let generator = crate::build::generator(root)?;
    let command = |name: &str| {
        let mut command = Command::new(&generator);
        command
            .args([name, "--spec", "openapi.json", "--beside"])
            .arg(official)
            .current_dir(scratch);
        command
    };
    output(command("install").args(["--mirror", "installed-mirror"]))?;

    let folder = crate::build::target(root).join("beside/vault");
    output(
        command("provider")
            .args(["--no-lock", "--sdk"])
            .arg(root.join("sdk"))
            .arg("--out")
            .arg(&folder),
    )?;
    let binary = crate::build::standalone(root, &folder, "vault")?;
    let mirror = official
        .ancestors()
        .nth(6)
        .context("the official provider is in no mirror")?;
    let compiled = scratch
        .join("compiled-mirror")
        .join(official.strip_prefix(mirror)?);
    let old = compiled.with_file_name("beside");
    std::fs::create_dir_all(&old)?;
    std::fs::copy(binary, &compiled)?;
    std::fs::copy(official, old.join(official.file_name().unwrap_or_default()))?;
    Ok([
        ("alone", mirror.to_owned()),
        ("compiled", scratch.join("compiled-mirror")),
        ("installed", scratch.join("installed-mirror")),
    ])
}
