//! Both ends of the process in which `gen test` runs a crate's hooks: the crate's unit tests. Not a stable API.
//!
//! Its standard input is a socket, over which each call and each reply is one line.

use serde_json::Value as Json;
use std::io::{self, BufRead as _, BufReader, Write as _};
use std::os::fd::{AsFd as _, OwnedFd};
use std::os::unix::net::UnixStream;
use std::os::unix::process::CommandExt as _;
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};
use std::time::Duration;
use tfsdk_rest::declaration::Provider;
use tfsdk_rest::hooks::remote;
use tfsdk_rest::{RestProvider, tfsdk};
use tfsdk_testing::cargo;

/// The test in the crate's `main.rs` that calls [`check_or_serve`].
pub const TEST: &str = "schemas_and_hooks";
const SERVE: &str = "GEN_SERVE_HOOKS";
const HOOK_LIMIT: Duration = Duration::from_secs(30);

/// Runs hooks for the `gen` that has started this process. In any other run, it checks the provider's schemas.
pub fn check_or_serve(provider: &'static Provider) {
    if std::env::var_os(SERVE).is_some() {
        return serve(provider).expect("`gen` is connected");
    }
    let provider = RestProvider::new(provider);
    let faults = tfsdk::schema::check::check_all(&provider);
    assert!(faults.is_empty(), "{faults:?}");
}

fn serve(provider: &Provider) -> io::Result<()> {
    let socket = UnixStream::from(io::stdin().as_fd().try_clone_to_owned()?);
    for line in BufReader::new(&socket).lines() {
        let reply = remote::answer(provider, &line?) + "\n";
        (&socket).write_all(reply.as_bytes())?;
    }
    Ok(())
}

/// Whether Cargo can be started.
pub fn has_cargo() -> bool {
    let output = cargo::command().arg("--version").output();
    output.is_ok_and(|output| output.status.success())
}

/// Compiles the unit tests of the binary `name`, and returns their program. The error is Cargo's output.
pub fn build(folder: &Path, name: &str) -> Result<PathBuf, String> {
    let output = cargo::command()
        .args(["test", "--quiet", "--no-run", "--bin", name])
        .arg("--message-format=json-render-diagnostics")
        .current_dir(folder)
        .output()
        .map_err(|error| error.to_string())?;
    let messages = String::from_utf8_lossy(&output.stdout);
    let mut messages = messages.lines().flat_map(serde_json::from_str::<Json>);
    let test = messages.find(|message| message["profile"]["test"] == true);
    match test.unwrap_or_default()["executable"].as_str() {
        Some(program) if output.status.success() => Ok(program.into()),
        _ => Err(String::from_utf8_lossy(&output.stderr).trim().to_owned()),
    }
}

/// A running program of [`build`]. It ends when this is dropped, or with this process.
pub struct Process {
    child: Child,
    socket: BufReader<UnixStream>,
}

impl Process {
    /// Starts `program` without the environment variables `withheld`.
    pub fn start(program: &Path, withheld: &[String]) -> io::Result<Self> {
        let (near, far) = UnixStream::pair()?;
        near.set_read_timeout(Some(HOOK_LIMIT))?;
        let mut command = Command::new(program);
        for name in withheld {
            command.env_remove(name);
        }
        let child = command
            .args(["--exact", TEST, "--nocapture"])
            .env(SERVE, "1")
            .stdin(OwnedFd::from(far))
            // Nothing would mask the secrets that a hook prints.
            .stdout(Stdio::null())
            .stderr(Stdio::null())
            // The cleanup after Ctrl-C still needs the hooks.
            .process_group(0)
            .spawn()?;
        Ok(Self {
            child,
            socket: BufReader::new(near),
        })
    }

    /// Sends one call, and waits for its reply. After an error, the process is of no further use.
    pub fn call(&mut self, line: &str) -> Result<String, String> {
        let mut reply = String::new();
        let sent = writeln!(self.socket.get_mut(), "{line}");
        match sent.and_then(|()| self.socket.read_line(&mut reply)) {
            Ok(1..) => Ok(reply),
            Err(error) if error.kind() == io::ErrorKind::WouldBlock => {
                Err(format!("it did not return within {HOOK_LIMIT:?}"))
            }
            _ => Err("the process of the hooks has ended".to_owned()),
        }
    }
}

impl Drop for Process {
    fn drop(&mut self) {
        let _ = self.child.kill();
        let _ = self.child.wait();
    }
}
