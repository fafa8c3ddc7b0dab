//! `gen test --live`, without and with `--fix`, on the core objects of four real servers, which `tests/servers` installs.

use crate::build;
use crate::process::{once, report};
use anyhow::{Context, Result, ensure};
use std::path::Path;
use std::process::Command;

const SERVERS: &str = "gitea kubernetes meilisearch vault";
/// The flag, and the aim in seconds.
const MODES: [(&str, u32); 2] = [("", 60), ("--fix", 180)];
const RUN: &str = r#". "$0" && exec "$1" test $RESOURCES --spec document --overrides overrides.yaml \
    --live "$LIVE_URL" --yes $FIX --format json >report.json"#;

/// All four, or those in `SERVERS`, one at a time on `PORT` and the next two. `GEN` names another build to measure.
pub fn measure(root: &Path) -> Result<()> {
    let generator =
        std::env::var_os("GEN").map_or_else(|| build::generator(root), |path| Ok(path.into()))?;
    let setting = |name, default: &str| std::env::var(name).unwrap_or_else(|_| default.to_owned());
    let cache = std::env::temp_dir().join("provider-gen-servers");
    let cache = setting("TEST_SERVERS_CACHE", &cache.to_string_lossy());
    for server in setting("SERVERS", SERVERS).split_whitespace() {
        let data = tempfile::tempdir()?;
        let started = Command::new(root.join("tests/servers").join(server).join("start.sh"))
            .args([&cache, &setting("PORT", "8400")])
            .arg(data.path())
            .output()?;
        let result = match started.status.success() {
            true => MODES
                .iter()
                .try_for_each(|mode| run(root, &generator, server, data.path(), mode)),
            false => Err(anyhow::anyhow!(
                "{server} does not start: {}",
                String::from_utf8_lossy(&started.stderr)
            )),
        };
        Command::new(root.join("tests/servers/stop.sh"))
            .arg(data.path())
            .output()?;
        result?;
    }
    Ok(())
}

fn run(
    root: &Path,
    generator: &Path,
    server: &str,
    data: &Path,
    (flag, aim): &(&str, u32),
) -> Result<()> {
    let folder = tempfile::tempdir()?;
    let project = root.join("tests/it/live/servers/project.sh");
    let environment = [
        ("SERVER", server),
        ("FIX", flag),
        ("DATA", &data.to_string_lossy()),
    ];
    let command = [
        "bash",
        "-c",
        RUN,
        &project.to_string_lossy(),
        &generator.to_string_lossy(),
    ];
    let ran = once(folder.path(), &environment, &command)?;
    let text = std::fs::read(folder.path().join("report.json")).unwrap_or_default();
    let result: serde_json::Value = serde_json::from_slice(&text).context(ran.errors)?;
    // A resource may fail, but a run that ends early would look fast.
    ensure!(
        result["stopped"].is_null() && result["skipped"] == 0,
        "the run on {server} is incomplete: {result}"
    );
    report(
        &format!(
            "live {server} {flag}, {} requests (aim {aim} s, 200 MB)",
            result["requests"]
        ),
        ran.cost,
    );
    for (name, resource) in result["resources"].as_object().into_iter().flatten() {
        println!("  {name}: {} requests", resource["requests"]);
    }
    Ok(())
}
