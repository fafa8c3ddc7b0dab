//! Runs Terraform on zones of the PowerDNS provider, and measures it.

use crate::process::measure;
use crate::share::{Share, StandIn};
use anyhow::Result;
use std::path::Path;

pub const OBJECTS: usize = 200;

/// Folders in which Terraform finds the committed provider for PowerDNS.
pub struct Workspace {
    scratch: tempfile::TempDir,
    stand_in: StandIn,
}

impl Workspace {
    pub fn new(binary: &Path) -> Result<Self> {
        let scratch = tempfile::tempdir()?;
        Ok(Self {
            stand_in: StandIn::new(binary, scratch.path())?,
            scratch,
        })
    }

    /// Runs `command` on the zones of the server at `endpoint`, and returns what the provider used.
    pub fn run(&self, endpoint: &str, command: &[&str]) -> Result<Share> {
        let text = format!(
            "{HEAD}provider \"powerdns\" {{\n  endpoint = \"{endpoint}/api/v1\"\n}}\n{ZONES}"
        );
        let text = text.replace("OBJECTS", &OBJECTS.to_string());
        let (providers, more) = (self.stand_in.folder(), self.stand_in.environment());
        let folder = self.scratch.path().join("objects");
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
        measure(1, &folder, &environment, command)?;
        self.stand_in.taken()
    }
}

const HEAD: &str = r#"terraform {
  required_providers {
    powerdns = { source = "example.com/acme/powerdns" }
  }
}

"#;

const ZONES: &str = r#"
resource "powerdns_zone" "zone" {
  count     = OBJECTS
  server_id = "localhost"
  name      = "zone${count.index}.example."
  kind      = "Native"
}
"#;
