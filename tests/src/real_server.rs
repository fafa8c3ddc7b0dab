//! Real API servers: the scripts in `tests/servers` install and start them on a loopback port.

use crate::build;
use std::net::TcpListener;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::{Mutex, MutexGuard, PoisonError};

/// One server at a time: they are heavy, and two that start at once could choose one port.
static TURN: Mutex<()> = Mutex::new(());

/// A running server; stopped when dropped.
#[derive(Debug)]
pub struct RealServer {
    data: tempfile::TempDir,
    _turn: Option<MutexGuard<'static, ()>>,
}

impl RealServer {
    /// Starts `name` with `environment`, after installing it into `TEST_SERVERS_CACHE` or the
    /// target folder.
    ///
    /// # Panics
    /// When the server does not start.
    pub fn start(name: &str, environment: &[(&str, &str)]) -> Self {
        let turn = TURN.lock().unwrap_or_else(PoisonError::into_inner);
        Self::launch(name, environment, Some(turn))
    }

    /// Starts `name` while this one runs.
    ///
    /// # Panics
    /// When it does not start.
    pub fn beside(&self, name: &str, environment: &[(&str, &str)]) -> Self {
        Self::launch(name, environment, None)
    }

    fn launch(
        name: &str,
        environment: &[(&str, &str)],
        turn: Option<MutexGuard<'static, ()>>,
    ) -> Self {
        let cache = std::env::var_os("TEST_SERVERS_CACHE")
            .map_or_else(|| build::target().join("servers"), PathBuf::from);
        std::fs::create_dir_all(&cache).expect("a folder for servers");
        let data = tempfile::tempdir().expect("a temporary folder");
        let port = free_ports();
        let output = Command::new("bash")
            .arg(scripts().join(name).join("start.sh"))
            .arg(&cache)
            .arg(port.to_string())
            .arg(data.path())
            .envs(environment.iter().copied())
            .output()
            .expect("bash runs");
        let server = Self { data, _turn: turn };
        assert!(
            output.status.success(),
            "{name} does not start:\n{}",
            String::from_utf8_lossy(&output.stderr)
        );
        server
    }

    /// Where it has its data and its log.
    pub fn folder(&self) -> &Path {
        self.data.path()
    }

    /// What its script says under `name`, such as another address or the file of a key.
    ///
    /// # Panics
    /// When it says nothing of that.
    pub fn setting(&self, name: &str) -> String {
        self.optional_setting(name).expect(name)
    }

    /// A setting that only some servers have.
    ///
    /// # Panics
    /// When the server has no settings.
    pub fn optional_setting(&self, name: &str) -> Option<String> {
        let all = std::fs::read_to_string(self.folder().join("env.sh")).expect("env.sh");
        let found = all
            .lines()
            .find_map(|line| line.strip_prefix(name)?.strip_prefix('='));
        found.map(|value| value.trim_matches('\'').to_owned())
    }

    /// Makes a call that must succeed, and waits for the `operation` that LXD may answer.
    ///
    /// # Panics
    /// When it is refused or fails.
    pub fn tell(&self, method: &str, path: &str, headers: &[&str], body: &str) {
        let (status, answer) = self.call(method, path, headers, body);
        assert!(
            (200..300).contains(&status),
            "{method} {path}: {status} {answer}"
        );
        let answer: serde_json::Value = serde_json::from_str(&answer).unwrap_or_default();
        if let Some(operation) = answer["operation"].as_str().filter(|_| status == 202) {
            let (_, end) = self.call("GET", &format!("{operation}/wait"), headers, "");
            assert!(!end.contains("\"Failure\""), "{method} {path}: {end}");
        }
    }

    /// `http://127.0.0.1:PORT`, or `https://…` for a server that has no plain port.
    pub fn url(&self) -> String {
        self.setting("BASE_URL")
    }

    /// The OpenAPI document that the server publishes.
    ///
    /// # Panics
    /// When it is not complete JSON, also after retries: a server that has just started may still be busy.
    pub fn document(&self) -> String {
        let path = self.setting("OPENAPI_URL").replace(&self.url(), "");
        let mut failures = Vec::new();
        for _ in 0..5 {
            let (status, body) = self.call("GET", &path, &[&self.setting("AUTH_HEADER")], "");
            if status == 200 && serde_json::from_str::<serde::de::IgnoredAny>(&body).is_ok() {
                return body;
            }
            failures.push(format!("{status}, {} bytes: {body:.200}", body.len()));
            std::thread::sleep(std::time::Duration::from_secs(2));
        }
        panic!("GET {path} returned no document: {failures:#?}");
    }

    /// Calls the server behind Terraform's back: status and body.
    ///
    /// # Panics
    /// When the server cannot be reached.
    pub fn call(&self, method: &str, path: &str, headers: &[&str], body: &str) -> (u16, String) {
        let mut command = Command::new("curl");
        command
            .args([
                "-sS",
                "--max-time",
                "120",
                "-w",
                "\n%{http_code}",
                "-X",
                method,
            ])
            .args(["-H", "Content-Type: application/json"]);
        let url = self.url();
        if url.starts_with("https:") {
            command.args(["--cacert", &self.setting("CA_FILE")]);
        }
        for header in headers {
            command.args(["-H", header]);
        }
        if !body.is_empty() {
            command.args(["--data-binary", body]);
        }
        let output = command
            .arg(format!("{url}{path}"))
            .output()
            .expect("curl runs");
        let text = String::from_utf8_lossy(&output.stdout).into_owned();
        let (body, status) = text.rsplit_once('\n').expect("a status");
        let status = status.parse().expect("a number");
        if status == 0 {
            let why = String::from_utf8_lossy(&output.stderr);
            eprintln!("{method} {path}: {why}{}", self.end_of_log());
        }
        (status, body.to_owned())
    }

    fn end_of_log(&self) -> String {
        let log = std::fs::read_to_string(self.folder().join("server.log")).unwrap_or_default();
        let lines = Vec::from_iter(log.lines());
        lines[lines.len().saturating_sub(40)..].join("\n")
    }
}

impl Drop for RealServer {
    fn drop(&mut self) {
        // The script stops what it started, by process id.
        let _ = Command::new("bash")
            .arg(scripts().join("stop.sh"))
            .arg(self.data.path())
            .output();
    }
}

fn scripts() -> PathBuf {
    build::root().join("tests/servers")
}

/// A port that is free together with the next two, which some servers need as well.
///
/// A server needs seconds to bind it. Meanwhile the kernel could give an ephemeral port to another test's mock.
///
/// # Panics
/// When there are none.
pub fn free_ports() -> u16 {
    const BELOW_EPHEMERAL: std::ops::Range<u16> = 10_000..32_000;
    static TAKEN: AtomicUsize = AtomicUsize::new(0);
    let all = Vec::from_iter(BELOW_EPHEMERAL.step_by(3));
    // Test processes that run together have close ids, and must start far apart.
    let start = std::process::id() as usize * 997;
    std::iter::repeat_with(|| all[(start + TAKEN.fetch_add(1, Ordering::Relaxed)) % all.len()])
        .take(all.len())
        .find(|first| {
            (*first..first + 3).all(|port| TcpListener::bind(("127.0.0.1", port)).is_ok())
        })
        .expect("three free ports in a row")
}
