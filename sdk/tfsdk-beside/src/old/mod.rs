//! Calls the old provider, a child process. Callers use protocol 6, which is translated if the process speaks 5.

mod fault;
mod handshake;
pub(crate) mod launcher;
mod process;
mod protocol;

pub use fault::Fault;
pub use process::Log;

use crate::{grpc, rpc};
use bytes::Bytes;
use fault::Cause;
use futures_util::StreamExt as _;
use http::Response;
use http_body::Frame;
use http_body_util::{BodyStream, StreamBody};
use process::{Connection, Process, Spawned, State};
use prost::Message as _;
use std::ffi::OsStr;
use std::path::PathBuf;
use std::sync::{Mutex, OnceLock};
use std::time::Duration;
use tfplugin6::proto::diagnostic::Severity;
use tfplugin6::proto::{get_provider_schema, get_resource_identity_schemas};
use tokio::sync::watch;
use tokio_util::sync::CancellationToken;
use tonic::body::Body;
use tonic::{Code, Status};

/// How long the exit status may follow a broken connection.
const EXIT_WAIT: Duration = Duration::from_secs(2);

/// An old provider's executable. Its process ends when this is dropped, or when the program ends in any way.
///
/// The program's `main` must begin with [`launch_if_asked`](crate::launch_if_asked).
pub struct OldProvider {
    path: PathBuf,
    log: Log,
    /// The process, if it was started before the first RPC.
    early: Mutex<Option<Spawned>>,
    state: OnceLock<watch::Receiver<State>>,
    stop: CancellationToken,
}

/// The schemas of an old provider.
#[derive(Debug)]
#[non_exhaustive]
pub struct Schemas {
    /// The provider block, the types and the functions.
    pub types: get_provider_schema::Response,
    /// Empty for a provider that predates identities.
    pub identities: get_resource_identity_schemas::Response,
}

pub(crate) enum CallError {
    /// A gRPC error that the old provider returned.
    Status(Status),
    Fault(Fault),
}

impl OldProvider {
    /// Starts nothing yet.
    pub fn new(path: PathBuf, log: Log) -> Self {
        Self {
            path,
            log,
            early: Mutex::default(),
            state: OnceLock::new(),
            stop: CancellationToken::new(),
        }
    }

    /// The one named `executable` in this program's package. If Terraform has started this program, the old one starts
    /// at once, and so loads while this one does.
    pub fn packaged(executable: &OsStr) -> Self {
        let path = launcher::own_path()
            .with_file_name(crate::FOLDER)
            .join(executable);
        let is_plugin =
            std::env::var_os(process::COOKIE).is_some() && std::env::args_os().len() == 1;
        let mut old = Self::new(path, Log::Inherited);
        old.early = Mutex::new(is_plugin.then(|| Process::spawn(&old.path, old.log)));
        old
    }

    /// Starts the process, reads its schemas, and stops it.
    ///
    /// # Errors
    /// The file is missing, is not a provider, or fails.
    pub async fn schemas(self) -> Result<Schemas, Fault> {
        let schemas = self.read_schemas().await;
        self.stop().await;
        schemas.map_err(|error| match error {
            CallError::Fault(fault) => fault,
            CallError::Status(status) => self.fault(Cause::NoSchema(status.message().to_owned())),
        })
    }

    async fn read_schemas(&self) -> Result<Schemas, CallError> {
        let malformed = |error| CallError::Status(crate::wire::malformed(error));
        let types =
            get_provider_schema::Response::decode(self.schema().await?).map_err(malformed)?;
        if let Some(error) = types
            .diagnostics
            .iter()
            .find(|one| one.severity() == Severity::Error)
        {
            let text = format!("{}: {}", error.summary, error.detail);
            return Err(CallError::Status(Status::unknown(text)));
        }
        let identities = match self.call_with_timeout(rpc::IDENTITY_SCHEMAS).await {
            Err(CallError::Status(status)) if status.code() == Code::Unimplemented => Bytes::new(),
            other => other?,
        };
        let identities =
            get_resource_identity_schemas::Response::decode(identities).map_err(malformed)?;
        Ok(Schemas { types, identities })
    }

    pub(crate) async fn schema(&self) -> Result<Bytes, CallError> {
        self.call_with_timeout(rpc::SCHEMA).await
    }

    /// Calls an RPC that should return quickly, and fails if it hangs.
    async fn call_with_timeout(&self, name: &str) -> Result<Bytes, CallError> {
        self.connection().await?;
        let response = process::with_timeout(self.call(name, &[])).await;
        response.ok_or_else(|| CallError::Fault(self.fault(Cause::Hung)))?
    }

    pub(crate) async fn call(&self, name: &str, request: &[u8]) -> Result<Bytes, CallError> {
        let connection = self.connection().await?;
        let path = connection.protocol.path(name);
        let call = async {
            let response = connection.send(&path, grpc::body(request)).await?;
            let response = grpc::unary(response).await?;
            connection.protocol.upgraded(name, response)
        };
        self.explain_error(call.await).await
    }

    /// Passes both bodies on as they arrive.
    pub(crate) async fn stream(
        &self,
        name: &str,
        request: Body,
    ) -> Result<Response<Body>, CallError> {
        let connection = self.connection().await?;
        let response = connection
            .send(&connection.protocol.path(name), request)
            .await;
        let response = self.explain_error(response).await?;
        // Such a response has no body, which a wrapper would hide.
        if Status::from_header_map(response.headers()).is_some() {
            return Ok(response);
        }
        let (state, disconnected) = (self.state(), self.fault(Cause::Disconnected));
        let frames = move |frame: Result<Frame<Bytes>, Status>| {
            let (state, disconnected) = (state.clone(), disconnected.clone());
            async move {
                Ok::<_, Status>(match frame {
                    Ok(frame) => frame,
                    Err(_) => {
                        let fault = exit_fault(state).await.unwrap_or(disconnected);
                        Frame::trailers(grpc::trailers(&Status::unknown(fault.to_string())))
                    }
                })
            }
        };
        Ok(response.map(|body| Body::new(StreamBody::new(BodyStream::new(body).then(frames)))))
    }

    /// Ends the process, if it was started, and waits for that.
    pub(crate) async fn stop(&self) {
        self.stop.cancel();
        if self.state.get().is_some() || self.early.lock().is_ok_and(|early| early.is_some()) {
            exit_fault(self.state()).await;
        }
    }

    fn state(&self) -> watch::Receiver<State> {
        let start = || {
            let early = self.early.lock().ok().and_then(|mut early| early.take());
            let spawned = early.unwrap_or_else(|| Process::spawn(&self.path, self.log));
            process::watch(self.path.clone(), spawned, self.stop.clone())
        };
        self.state.get_or_init(start).clone()
    }

    async fn connection(&self) -> Result<Connection, CallError> {
        let mut state = self.state();
        let state = state
            .wait_for(|state| !matches!(state, State::Starting))
            .await;
        match state.as_deref() {
            Ok(State::Running(connection)) => Ok(connection.clone()),
            Ok(State::Ended(fault)) => Err(CallError::Fault(fault.clone())),
            _ => Err(CallError::Fault(self.fault(Cause::Disconnected))),
        }
    }

    /// Turns a transport error (a status with a source) into the reason why the process ended.
    async fn explain_error<T>(&self, outcome: Result<T, Status>) -> Result<T, CallError> {
        match outcome {
            Err(status) if std::error::Error::source(&status).is_some() => {
                let fault = exit_fault(self.state()).await;
                Err(CallError::Fault(
                    fault.unwrap_or_else(|| self.fault(Cause::Disconnected)),
                ))
            }
            other => other.map_err(CallError::Status),
        }
    }

    fn fault(&self, cause: Cause) -> Fault {
        Fault::new(&self.path, cause)
    }
}

impl Drop for OldProvider {
    fn drop(&mut self) {
        self.stop.cancel();
    }
}

/// Why the process ended, if it ends within [`EXIT_WAIT`].
async fn exit_fault(mut state: watch::Receiver<State>) -> Option<Fault> {
    let ended = state.wait_for(|state| matches!(state, State::Ended(_)));
    match &*tokio::time::timeout(EXIT_WAIT, ended).await.ok()?.ok()? {
        State::Ended(fault) => Some(fault.clone()),
        _ => None,
    }
}
