//! Starts the old provider's child process, connects to it, checks its health, and stops it. One task owns the process
//! and publishes its [`State`].

use super::fault::{Cause, Fault, TIMEOUT_SECONDS};
use super::handshake::Handshake;
use super::launcher;
use super::protocol::Protocol;
use crate::grpc;
use http::Response;
use std::io::{self, Write as _};
use std::path::{Path, PathBuf};
use std::process::{Child, ExitStatus, Stdio};
use std::time::Duration;
use tfplugin6::client::{Channel, Identity};
use tfplugin6::proto::plugin::grpc_stdio_client::GrpcStdioClient;
use tokio::io::{AsyncBufReadExt as _, AsyncRead, AsyncReadExt as _, BufReader};
use tokio::process::{ChildStderr, ChildStdout};
use tokio::sync::watch;
use tokio::task::JoinHandle;
use tokio::time::{sleep, timeout};
use tokio_util::sync::CancellationToken;
use tonic::Status;
use tonic::body::Body;
use tonic::codegen::Service as _;

const HEALTH_INTERVAL: Duration = Duration::from_secs(2);
/// Less than the two seconds after which Terraform kills this process.
const SHUTDOWN: Duration = Duration::from_millis(1500);
const LAUNCHER_EXIT: Duration = Duration::from_millis(200);
/// How often the exit status is asked for.
const WHILE_RUNNING: Duration = Duration::from_millis(200);
const WHILE_ENDING: Duration = Duration::from_millis(1);
pub(super) const COOKIE: &str = "TF_PLUGIN_MAGIC_COOKIE";
/// The most bytes of the handshake line, and of the output that explains a failed start.
const LONGEST_OUTPUT: u64 = 8 << 10;

/// Where the standard error of the old provider goes. It has all levels of the log, which Terraform filters.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Log {
    /// To that of this process.
    Inherited,
    /// Only into the error of a failed start.
    Hidden,
}

pub(super) enum State {
    Starting,
    Running(Connection),
    Ended(Fault),
}

#[derive(Clone)]
pub(super) struct Connection {
    channel: Channel,
    pub protocol: Protocol,
}

impl Connection {
    pub(super) async fn send(&self, path: &str, body: Body) -> Result<Response<Body>, Status> {
        let response = self.channel.clone().call(grpc::request(path, body)?).await;
        let response = response.map_err(|error| Status::from_error(error.into()))?;
        Ok(response.map(Body::new))
    }

    /// Returns when the process no longer responds. Any response will do, and a slow RPC does not delay it.
    async fn hung(&self) {
        let check = || self.send("/grpc.health.v1.Health/Check", grpc::body(&[]));
        loop {
            sleep(HEALTH_INTERVAL).await;
            if with_timeout(check()).await.is_none() {
                return;
            }
        }
    }

    /// go-plugin sends what a provider prints after the handshake, and blocks the provider if nobody reads it.
    async fn relay_output(self, log: Log) -> Result<(), Status> {
        let mut chunks = GrpcStdioClient::new(self.channel)
            .stream_stdio(())
            .await?
            .into_inner();
        while let Some(chunk) = chunks.message().await? {
            for line in String::from_utf8_lossy(&chunk.data)
                .lines()
                .filter(|_| log == Log::Inherited)
            {
                let _ =
                    io::stderr().write_all(format!("[WARN] unexpected data: {line}\n").as_bytes());
            }
        }
        Ok(())
    }
}

/// Runs `work`, or returns `None` after [`TIMEOUT_SECONDS`]. Counts seconds one by one, so that Ctrl-Z or a sleeping
/// machine does not use them up.
pub(super) async fn with_timeout<T>(work: impl Future<Output = T>) -> Option<T> {
    let mut work = std::pin::pin!(work);
    for _ in 0..TIMEOUT_SECONDS {
        if let Ok(done) = timeout(Duration::from_secs(1), &mut work).await {
            return Some(done);
        }
    }
    None
}

/// Takes charge of the process that [`Process::spawn`] has returned for `path`.
pub(super) fn watch(
    path: PathBuf,
    spawned: Spawned,
    stop: CancellationToken,
) -> watch::Receiver<State> {
    let (state, receiver) = watch::channel(State::Starting);
    tokio::spawn(async move {
        let cause = match spawned {
            Ok((mut process, identity)) => {
                let output = process
                    .child
                    .stderr
                    .take()
                    .and_then(|pipe| ChildStderr::from_std(pipe).ok());
                let output = output.map(|pipe| tokio::spawn(read_head(pipe)));
                let cause = process.run(identity, &state, &stop).await;
                process.end().await;
                with_output(cause, output).await
            }
            Err(cause) => cause,
        };
        state.send_replace(State::Ended(Fault::new(&path, cause)));
    });
    receiver
}

pub(super) type Spawned = Result<(Process, Identity), Cause>;

/// Its child is not tokio's, so that it can start before there is a runtime.
pub(super) struct Process {
    child: Child,
    log: Log,
}

fn not_started(error: io::Error) -> Cause {
    Cause::NotStarted(error.to_string())
}

/// Adds the process's output to the error of a failed start. It has received no configuration yet, so the output has no
/// secret.
async fn with_output(cause: Cause, output: Option<JoinHandle<String>>) -> Cause {
    match (cause, output) {
        (Cause::NotStarted(reason), Some(output)) => match timeout(LAUNCHER_EXIT, output).await {
            Ok(Ok(output)) if !output.is_empty() => {
                Cause::NotStarted(format!("{reason}: {output}"))
            }
            _ => Cause::NotStarted(reason),
        },
        (cause, _) => cause,
    }
}

/// Returns the first [`LONGEST_OUTPUT`] bytes and discards the rest, so that the writer never blocks.
async fn read_head(mut output: impl AsyncRead + Unpin) -> String {
    let mut kept = Vec::new();
    let _ = (&mut output)
        .take(LONGEST_OUTPUT)
        .read_to_end(&mut kept)
        .await;
    let _ = tokio::io::copy(&mut output, &mut tokio::io::sink()).await;
    String::from_utf8_lossy(&kept).into_owned()
}

impl Process {
    pub(super) fn spawn(path: &Path, log: Log) -> Spawned {
        if !path.exists() {
            return Err(Cause::Missing);
        }
        let identity = Identity::generate().map_err(not_started)?;
        // A bare name would be searched in the `PATH`.
        let mut command = launcher::command(&std::path::absolute(path).map_err(not_started)?);
        command
            .env(COOKIE, tfplugin6::MAGIC_COOKIE)
            .env("PLUGIN_PROTOCOL_VERSIONS", "6,5")
            .env("PLUGIN_MIN_PORT", "10000")
            .env("PLUGIN_MAX_PORT", "25000")
            .env("PLUGIN_CLIENT_CERT", identity.pem())
            .env_remove("PLUGIN_MULTIPLEX_GRPC")
            .stdout(Stdio::piped());
        if log == Log::Hidden {
            command.stderr(Stdio::piped());
        }
        let child = command.spawn().map_err(not_started)?;
        Ok((Self { child, log }, identity))
    }

    async fn exit(&mut self, interval: Duration) -> io::Result<ExitStatus> {
        loop {
            match self.child.try_wait()? {
                Some(status) => return Ok(status),
                None => sleep(interval).await,
            }
        }
    }

    /// Returns when the process has ended, or must be ended.
    async fn run(
        &mut self,
        identity: Identity,
        state: &watch::Sender<State>,
        stop: &CancellationToken,
    ) -> Cause {
        let given_up = async {
            stop.cancelled().await;
            sleep(LAUNCHER_EXIT).await;
        };
        let connection = tokio::select! {
            connected = with_timeout(self.connect(identity)) => connected.unwrap_or(Err(Cause::Hung)),
            () = given_up => Err(Cause::Stopped),
        };
        let connection = match connection {
            Ok(connection) => connection,
            Err(cause) => return cause,
        };
        tokio::spawn(connection.clone().relay_output(self.log));
        state.send_replace(State::Running(connection.clone()));
        tokio::select! {
            status = self.exit(WHILE_RUNNING) => return status.map_or(Cause::Disconnected, Cause::Exited),
            () = connection.hung() => return Cause::Hung,
            () = stop.cancelled() => {}
        }
        let shutdown = async {
            let _ = connection
                .send("/plugin.GRPCController/Shutdown", grpc::body(&[]))
                .await;
            self.exit(WHILE_ENDING).await
        };
        let _ = timeout(SHUTDOWN, shutdown).await;
        Cause::Stopped
    }

    async fn connect(&mut self, identity: Identity) -> Result<Connection, Cause> {
        let pipe = self.child.stdout.take().ok_or(Cause::Disconnected)?;
        let mut output = BufReader::new(ChildStdout::from_std(pipe).map_err(not_started)?);
        let mut line = Vec::new();
        let mut limited = (&mut output).take(LONGEST_OUTPUT);
        limited
            .read_until(b'\n', &mut line)
            .await
            .map_err(not_started)?;
        tokio::spawn(read_head(output));
        let line = String::from_utf8_lossy(&line);
        if line.is_empty() {
            let status = self.exit(WHILE_ENDING).await.map_err(not_started)?;
            return Err(Cause::NotStarted(format!(
                "it ended without a provider's handshake ({status})"
            )));
        }
        if let Some(error) = line.strip_prefix(launcher::FAILED) {
            return Err(Cause::NotStarted(error.to_owned()));
        }
        let needs_tls =
            std::env::var_os("TF_DISABLE_PLUGIN_TLS").is_none_or(|value| value.is_empty());
        let handshake = Handshake::parse(&line, needs_tls).map_err(Cause::NotStarted)?;
        let protocol = handshake.protocol;
        let channel = handshake.connect(identity).await.map_err(not_started)?;
        Ok(Connection { channel, protocol })
    }

    /// Makes sure that the process is gone.
    async fn end(mut self) {
        // Closing stdin makes a supervising launcher kill the old provider, which would otherwise outlive it.
        drop(self.child.stdin.take());
        if timeout(LAUNCHER_EXIT, self.exit(WHILE_ENDING))
            .await
            .is_err()
            && self.child.kill().is_ok()
        {
            let _ = self.exit(WHILE_ENDING).await;
        }
    }
}

#[cfg(test)]
mod tests {
    use super::{Duration, TIMEOUT_SECONDS, sleep, with_timeout};

    #[tokio::test(start_paused = true)]
    async fn a_suspended_machine_does_not_use_up_the_patience() {
        let long = Duration::from_secs(u64::from(TIMEOUT_SECONDS) + 1);
        assert_eq!(with_timeout(sleep(long)).await, None);
        let after_waking = async {
            tokio::time::advance(long).await;
            sleep(Duration::from_secs(2)).await;
        };
        assert_eq!(with_timeout(after_waking).await, Some(()));
    }
}
