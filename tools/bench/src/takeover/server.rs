//! Vault or Kubernetes, started by the scripts of the tests, and how many requests it has had.

use anyhow::{Context, Result, ensure};
use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::process::Command;

/// On loopback, with the next two.
const PORT: &str = "24100";

/// It stops when dropped.
pub struct Server {
    name: &'static str,
    scripts: PathBuf,
    data: tempfile::TempDir,
    settings: BTreeMap<String, String>,
}

pub fn output(command: &mut Command) -> Result<String> {
    let output = command
        .output()
        .with_context(|| format!("cannot run {:?}", command.get_program()))?;
    ensure!(
        output.status.success(),
        "{:?} failed:\n{}",
        command.get_program(),
        String::from_utf8_lossy(&output.stderr)
    );
    Ok(String::from_utf8(output.stdout)?)
}

fn cache(root: &Path) -> PathBuf {
    std::env::var_os("TEST_SERVERS_CACHE")
        .map_or_else(|| crate::build::target(root).join("servers"), PathBuf::from)
}

impl Server {
    pub fn start(root: &Path, name: &'static str) -> Result<Self> {
        let mut server = Self {
            name,
            scripts: root.join("tests/servers"),
            data: tempfile::tempdir()?,
            settings: BTreeMap::new(),
        };
        let mut start = Command::new("bash");
        start
            .arg(server.scripts.join(name).join("start.sh"))
            .arg(cache(root))
            .arg(PORT)
            .arg(server.data.path());
        // Controllers would send requests of their own.
        let printed = output(start.env("CONTROLLERS", ""))?;
        let settings = printed.lines().filter_map(|line| line.split_once('='));
        server.settings = settings
            .map(|(key, value)| (key.to_owned(), value.trim_matches('\'').to_owned()))
            .collect();
        if name == "vault" {
            let device =
                serde_json::json!({"type": "file", "options": {"file_path": server.audit_log()}});
            server.curl(
                "$BASE_URL/v1/sys/audit/file",
                &["--data", &device.to_string()],
            )?;
        }
        Ok(server)
    }

    /// Installs the official provider and returns its binary.
    pub fn official(&self, root: &Path, version: &str) -> Result<PathBuf> {
        let (name, mut install) = (self.name, Command::new("bash"));
        let mirror = output(
            install
                .arg(root.join("tests/it/upgrades/takeover/install.sh"))
                .arg(cache(root))
                .args([name, version]),
        )?;
        let platforms = Path::new(mirror.trim())
            .join(format!("registry.terraform.io/hashicorp/{name}/{version}"));
        let platform = platforms
            .read_dir()?
            .next()
            .context("the mirror is empty")??;
        Ok(platform
            .path()
            .join(format!("terraform-provider-{name}_v{version}")))
    }

    /// Replaces each `$NAME` by that setting.
    pub fn fill(&self, text: &str) -> String {
        self.settings
            .iter()
            .fold(text.to_owned(), |text, (key, value)| {
                text.replace(&format!("${key}"), value)
            })
    }

    pub fn document(&self) -> Result<String> {
        self.curl("$OPENAPI_URL", &[])
    }

    /// From Vault's audit log, or from the metrics of Kubernetes for config maps and for paths without a resource.
    pub fn requests(&self) -> Result<usize> {
        if self.name == "vault" {
            return Ok(std::fs::read_to_string(self.audit_log())?
                .matches(r#""type":"request""#)
                .count());
        }
        let metrics = self.curl("$BASE_URL/metrics", &[])?;
        let is_ours = |line: &&str| {
            line.starts_with("apiserver_request_total{")
                && (line.contains(r#",resource="configmaps""#) || line.contains(r#",resource="""#))
                && !line.contains("/metrics")
                && !line.contains("WATCH")
        };
        let counts = metrics
            .lines()
            .filter(is_ours)
            .filter_map(|line| line.rsplit(' ').next()?.parse::<f64>().ok());
        Ok(counts.sum::<f64>() as usize)
    }

    fn audit_log(&self) -> PathBuf {
        self.data.path().join("audit.jsonl")
    }

    fn curl(&self, url: &str, more: &[&str]) -> Result<String> {
        let mut curl = Command::new("curl");
        curl.args(["-fsS", "-H", &self.fill("$AUTH_HEADER"), &self.fill(url)])
            .args(more);
        if let Some(file) = self.settings.get("CA_FILE") {
            curl.args(["--cacert", file]);
        }
        output(&mut curl)
    }
}

impl Drop for Server {
    fn drop(&mut self) {
        let _ = Command::new("bash")
            .arg(self.scripts.join("stop.sh"))
            .arg(self.data.path())
            .output();
    }
}
