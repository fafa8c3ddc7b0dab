//! A plan of a thousand unchanged objects under a rate limit: with `refresh: list`, and with single reads.
//!
//! The single reads are those of the provider in the folder `BASELINE`, or else those of the same provider.

use crate::api::Api;
use crate::takeover::server::output;
use crate::workspace::{Workspace, zones};
use anyhow::{Result, ensure};
use serde_json::Value as Json;
use std::path::{Path, PathBuf};
use std::process::Command;

const RATE: u32 = 20;
const MOST_REQUESTS: usize = 15;
const MAPPING: &str = "
version: 2
provider: {name: powerdns}
resources:
  zone:
    at: /servers/{server_id}/zones
    list: {call: 'GET /servers/{server_id}/zones', pagination: link_header}
    refresh: list
";

pub fn measure(root: &Path) -> Result<()> {
    if crate::workspace::without_terraform("refresh") {
        return Ok(());
    }
    let scratch = tempfile::tempdir()?;
    let provider = install(root, scratch.path())?;
    let (reads, slow) = match crate::baseline::folder() {
        Some(folder) => plan(folder.join("terraform-provider-powerdns"), "")?,
        None => plan(provider.clone(), "refresh_from_list = false")?,
    };
    let (requests, fast) = plan(provider, "")?;
    println!(
        "no-op plan of 1,000 objects at {RATE} requests a second: single reads {reads} requests, {slow:.1} s; \
         from the list {requests} requests (aim {MOST_REQUESTS}), {fast:.1} s ({:.2}, aim 0.10)",
        fast / slow
    );
    ensure!(requests <= MOST_REQUESTS, "too many requests");
    Ok(())
}

fn install(root: &Path, folder: &Path) -> Result<PathBuf> {
    std::fs::write(folder.join("mapping.yaml"), MAPPING)?;
    let mut install = Command::new(crate::build::generator(root)?);
    install.args(["install", "--mapping", "mapping.yaml", "--format", "json"]);
    install.arg("--mirror").arg(folder).current_dir(folder);
    let spec = root.join("specs/powerdns/openapi.yaml");
    let report: Json = serde_json::from_str(&output(install.arg("--spec").arg(spec))?)?;
    crate::install::executable(&report, "powerdns")
}

/// The requests and the seconds of a plan, which fails if it has changes.
fn plan(provider: PathBuf, argument: &str) -> Result<(usize, f64)> {
    let (workspace, api) = (Workspace::of(provider)?, Api::start()?);
    let text = zones(&api.endpoint()).replace("endpoint =", &format!("{argument}\nendpoint ="));
    workspace.run_times(1, "zones", &text, &["terraform", "apply", "-auto-approve"])?;
    api.calls();
    api.limit_rate(RATE);
    let plan = ["terraform", "plan", "-detailed-exitcode"];
    let cost = workspace.run_times(1, "zones", &text, &plan)?;
    Ok((api.calls().values().sum(), cost.wall))
}
