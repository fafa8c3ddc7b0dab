//! Runs a program that prints an access token: without a shell, and only if the provider's settings name one.

use super::file::LIMIT;
use crate::value::secrets::Secrets;
use std::io::Read;
use std::process::{Child, Command, Stdio};
use std::time::{Duration, Instant};
use tokio::sync::oneshot;

/// How often to check whether the program has exited.
const POLL_INTERVAL: Duration = Duration::from_millis(10);

/// Kills the program on drop.
struct Running(Child);

impl Drop for Running {
    fn drop(&mut self) {
        let ended = matches!(self.0.try_wait(), Ok(Some(_)));
        if !ended {
            // It may have just exited by itself.
            let _ = self.0.kill();
            let _ = self.0.wait();
        }
    }
}

/// Runs the program `words` and returns the token that it prints.
///
/// # Errors
/// Why there is no token. The message never contains the standard output.
pub(super) async fn run(
    words: &[String],
    limit: Duration,
    secrets: &Secrets,
) -> Result<String, String> {
    let [program, arguments @ ..] = words else {
        return Err("the command is empty".to_owned());
    };
    let mut child = Command::new(program)
        .args(arguments)
        .stdin(Stdio::null())
        .stdout(Stdio::piped())
        .stderr(Stdio::piped())
        .spawn()
        .map_err(|error| format!("{program:?} cannot be started: {error}"))?;
    let printed = child.stdout.take().map(read);
    let stderr = child.stderr.take().map(read);
    let mut running = Running(child);
    let started = Instant::now();
    let status = loop {
        match running.0.try_wait() {
            Ok(Some(status)) => break status,
            Ok(None) if started.elapsed() > limit => {
                let seconds = limit.as_secs();
                return Err(format!(
                    "{program:?} did not exit within {seconds} seconds and was stopped"
                ));
            }
            Ok(None) => tokio::time::sleep(POLL_INTERVAL).await,
            Err(error) => return Err(format!("waiting for {program:?} failed: {error}")),
        }
    };
    if !status.success() {
        let said = text(stderr).await;
        let said = secrets.shown(&String::from_utf8_lossy(&said), 300);
        return Err(match said.as_str() {
            "" => format!("{program:?} failed ({status})"),
            said => format!("{program:?} failed ({status}): {said}"),
        });
    }
    let printed = text(printed).await;
    if printed.len() as u64 > LIMIT {
        return Err(format!("{program:?} printed too much to be a token"));
    }
    let Ok(printed) = tfsdk_conventions::text::decode(&printed) else {
        return Err(format!("{program:?} printed invalid UTF-8"));
    };
    match printed.trim() {
        "" => Err(format!("{program:?} printed nothing")),
        token => Ok(token.to_owned()),
    }
}

/// Reads in its own thread: a process that the program leaves running may hold the pipe open.
fn read(mut pipe: impl Read + Send + 'static) -> oneshot::Receiver<Vec<u8>> {
    let (sender, receiver) = oneshot::channel();
    let (is_attached, until_detached) = std::sync::mpsc::channel::<()>();
    std::thread::spawn(move || {
        // Detaching a thread as it ends can crash in glibc.
        let _ = until_detached.recv();
        let mut bytes = Vec::new();
        // A broken pipe ends the output.
        let _ = pipe.by_ref().take(LIMIT + 1).read_to_end(&mut bytes);
        let _ = sender.send(bytes);
        let _ = std::io::copy(&mut pipe, &mut std::io::sink());
    });
    drop(is_attached);
    receiver
}

async fn text(pipe: Option<oneshot::Receiver<Vec<u8>>>) -> Vec<u8> {
    let Some(pipe) = pipe else {
        return Vec::new();
    };
    let read = tokio::time::timeout(Duration::from_secs(1), pipe).await;
    read.ok().and_then(Result::ok).unwrap_or_default()
}
