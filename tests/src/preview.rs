//! A running `gen preview`.

use serde_json::Value as Json;
use std::io::{BufRead as _, BufReader};
use std::process::{Child, Command, ExitStatus, Stdio};
use std::sync::mpsc::{Receiver, channel};
use std::time::Duration;
use tempfile::NamedTempFile;
use tfsdk_testing::terraform::Workspace;

/// It ends when dropped.
#[derive(Debug)]
pub struct Preview {
    child: Child,
    lines: Receiver<String>,
    log: NamedTempFile,
}

impl Preview {
    /// Runs `command`, which is `gen preview` with its input.
    pub fn start(command: &mut Command) -> Self {
        let log = NamedTempFile::new().expect("a temporary file");
        let command = command
            .args(["--format", "json"])
            .stdout(Stdio::piped())
            .stderr(log.reopen().expect("the log"));
        let mut child = command.spawn().expect("gen runs");
        let output = BufReader::new(child.stdout.take().expect("a pipe"));
        let (sender, lines) = channel();
        std::thread::spawn(move || {
            output
                .lines()
                .map_while(Result::ok)
                .try_for_each(|line| sender.send(line))
        });
        Self { child, lines, log }
    }

    /// Waits for the next event of this name.
    pub fn event(&self, name: &str) -> Json {
        let mut others = String::new();
        loop {
            // An unoptimised `gen` takes over a minute for the largest documents on a busy machine.
            let line = self.lines.recv_timeout(Duration::from_secs(300));
            let line = line.unwrap_or_else(|error| {
                let log = std::fs::read_to_string(&self.log).unwrap_or_default();
                panic!("no event `{name}` ({error}); `gen preview` printed:\n{others}{log}")
            });
            let event: Json = serde_json::from_str(&line).expect("JSON");
            if event["event"] == name {
                return event;
            }
            others.push_str(&line);
            others.push('\n');
        }
    }

    /// Waits until it serves, and points `workspace` to it.
    pub fn attach(&self, workspace: &mut Workspace) {
        workspace.env(
            "TF_REATTACH_PROVIDERS",
            &self.event("serving")["reattach"].to_string(),
        );
    }

    /// Ctrl-C.
    pub fn interrupt(&mut self) -> std::io::Result<ExitStatus> {
        if self.child.try_wait()?.is_none() {
            Command::new("sh")
                .args(["-c", &format!("kill -INT {}", self.child.id())])
                .status()?;
        }
        self.child.wait()
    }
}

impl Drop for Preview {
    fn drop(&mut self) {
        let _ = self.interrupt();
    }
}

/// The files are formatted, and their plan imports `count` objects and changes nothing.
#[track_caller]
pub fn assert_only_imports(workspace: &Workspace, count: usize) {
    workspace.run(&["fmt", "-check", "-diff"]).success();
    let plan = workspace.plan().text();
    let expected = format!("Plan: {count} to import, 0 to add, 0 to change, 0 to destroy.");
    assert!(plan.contains(&expected), "{plan}");
}
