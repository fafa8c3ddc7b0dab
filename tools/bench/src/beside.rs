//! A plan without changes of an old type: by the official Vault provider alone, and behind an installed `gen`.

use crate::process::{measure as run, medians};
use crate::takeover::server::{Server, output};
use anyhow::Result;
use std::path::Path;
use std::process::Command;

const OBJECTS: usize = 300;
const ROUNDS: usize = 15;

/// All types of the document that the old provider lacks are added.
const MAPPING: &str = "\
provider:
  registry: registry.terraform.io/hashicorp/vault
  auth: {token: {env: VAULT_TOKEN}}
  beside: {arguments: {endpoint: '{address}/v1'}}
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
    if crate::plan::without_terraform("beside") {
        return Ok(());
    }
    let generator = crate::build::generator(root)?;
    let (server, scratch) = (Server::start(root, "vault")?, tempfile::tempdir()?);
    let official = server.official(root, "5.9.0")?;
    std::fs::write(scratch.path().join("openapi.json"), server.document()?)?;
    std::fs::write(scratch.path().join("mapping.yaml"), MAPPING)?;
    let mut install = Command::new(generator);
    install.args([
        "install",
        "--spec",
        "openapi.json",
        "--mirror",
        "mirror",
        "--beside",
    ]);
    output(install.arg(&official).current_dir(scratch.path()))?;

    let empty = scratch.path().join("terraform.rc");
    std::fs::write(&empty, "")?;
    let empty = empty.to_string_lossy();
    let environment = [("TF_CLI_CONFIG_FILE", &*empty), ("CHECKPOINT_DISABLE", "1")];
    let folders = ["alone", "beside"].map(|name| scratch.path().join(name));
    let mirrors = [
        official.ancestors().nth(6).unwrap_or(root),
        &scratch.path().join("mirror"),
    ];
    for (folder, mirror) in folders.iter().zip(mirrors) {
        std::fs::create_dir(folder)?;
        let configuration = server
            .fill(CONFIGURATION)
            .replace("$OBJECTS", &OBJECTS.to_string());
        std::fs::write(folder.join("main.tf"), configuration)?;
        run(
            1,
            folder,
            &environment,
            &[
                "terraform",
                "init",
                "-plugin-dir",
                &mirror.to_string_lossy(),
            ],
        )?;
    }
    run(
        1,
        &folders[0],
        &environment,
        &["terraform", "apply", "-auto-approve"],
    )?;
    let [from, to] = folders
        .each_ref()
        .map(|folder| folder.join("terraform.tfstate"));
    std::fs::copy(from, to)?;

    // In turns, so that a change of the machine's load affects both.
    let mut costs = [Vec::new(), Vec::new()];
    for _ in 0..ROUNDS {
        for (folder, costs) in folders.iter().zip(&mut costs) {
            costs.push(run(
                1,
                folder,
                &environment,
                &["terraform", "plan", "-detailed-exitcode"],
            )?);
        }
    }
    let [alone, beside] = costs.map(|costs| medians(&costs));
    println!(
        "vault, no-op plan of {OBJECTS} objects of an old type: alone {:.2} s, {:.2} s cpu; beside {:.2} s ({:.3}, aim 1.15), \
         {:.2} s cpu ({:.3})",
        alone.wall,
        alone.cpu,
        beside.wall,
        beside.wall / alone.wall,
        beside.cpu,
        beside.cpu / alone.cpu,
    );
    Ok(())
}
