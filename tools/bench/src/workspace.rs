//! Runs Terraform on a thousand zones of the PowerDNS provider, and measures it.

use crate::process::{Cost, measure as run};
use crate::share::{Share, StandIn};
use anyhow::Result;
use std::path::{Path, PathBuf};

/// Folders in which Terraform finds the committed provider for PowerDNS.
pub struct Workspace {
    scratch: tempfile::TempDir,
    stand_in: StandIn,
}

impl Workspace {
    pub fn new(root: &Path) -> Result<Self> {
        Self::of(crate::build::provider(root, "terraform-provider-powerdns")?)
    }

    pub fn of(binary: PathBuf) -> Result<Self> {
        let scratch = tempfile::tempdir()?;
        Ok(Self {
            stand_in: StandIn::new(&binary, scratch.path())?,
            scratch,
        })
    }

    /// What Terraform and the provider cost together, with `text` as `main.tf` in the folder `name`.
    /// Also the provider's own share. The wrapper that measures it delays Terraform a little.
    pub fn shared(
        &self,
        times: usize,
        name: &str,
        text: &str,
        command: &[&str],
    ) -> Result<(Cost, Share)> {
        self.stand_in.taken()?;
        let more = self.stand_in.environment();
        let mut cost = self.run_with(
            times,
            (self.stand_in.folder(), &more),
            (name, text),
            command,
        )?;
        let all = self.stand_in.taken()?;
        let each = |figure: f64| figure / times as f64;
        cost.cpu -= each(all.stand_in);
        let share = Share {
            starts: all.starts / times,
            provider: each(all.provider),
            stand_in: 0.0,
            memory: all.memory,
        };
        Ok((cost, share))
    }

    fn run_with(
        &self,
        times: usize,
        (providers, more): (&Path, &[(&'static str, String)]),
        (name, text): (&str, &str),
        command: &[&str],
    ) -> Result<Cost> {
        let folder = self.scratch.path().join(name);
        std::fs::create_dir_all(&folder)?;
        std::fs::write(folder.join("main.tf"), text)?;
        let configuration = self.scratch.path().join("terraform.rc");
        std::fs::write(
            &configuration,
            format!(
                "provider_installation {{\n  dev_overrides {{ \"example.com/acme/powerdns\" = {providers:?} }}\n  direct {{}}\n}}\n"
            ),
        )?;
        let configuration = configuration.to_string_lossy();
        let mut environment = vec![
            ("TF_CLI_CONFIG_FILE", configuration.as_ref()),
            ("CHECKPOINT_DISABLE", "1"),
        ];
        environment.extend(more.iter().map(|(name, value)| (*name, value.as_str())));
        run(times, &folder, &environment, command)
    }
}

/// Says that a part is skipped where there is no Terraform.
pub fn without_terraform(part: &str) -> bool {
    let missing = std::process::Command::new("terraform")
        .arg("version")
        .output()
        .is_err();
    if missing {
        println!("{part}: skipped, terraform is not on PATH");
    }
    missing
}

/// A thousand zones of the server at `endpoint`.
pub fn zones(endpoint: &str) -> String {
    format!("{HEAD}provider \"powerdns\" {{\n  endpoint = \"{endpoint}/api/v1\"\n}}\n{ZONES}")
}

const HEAD: &str = r#"terraform {
  required_providers {
    powerdns = { source = "example.com/acme/powerdns" }
  }
}

"#;

const ZONES: &str = r#"
resource "powerdns_zone" "zone" {
  count     = 1000
  server_id = "localhost"
  name      = "zone${count.index}.example."
  kind      = "Native"
}
"#;
