//! Errors of the old provider's child process, and their diagnostics.

use std::path::{Path, PathBuf};
use std::process::ExitStatus;
use tfplugin6::proto::Diagnostic;
use tfplugin6::proto::diagnostic::Severity;

/// The seconds that the process has to start, to return its schema, or to respond to a health check.
pub(super) const TIMEOUT_SECONDS: u32 = 30;

/// A failure of the old provider's process.
#[derive(Clone, Debug, thiserror::Error)]
#[error("the old provider `{}` {}", .path.display(), sanitize(&.cause.to_string()))]
pub struct Fault {
    path: PathBuf,
    cause: Cause,
}

#[derive(Clone, Debug, thiserror::Error)]
pub(super) enum Cause {
    #[error("is missing")]
    Missing,
    #[error("did not start: {0}")]
    NotStarted(String),
    #[error("did not return its schema: {0}")]
    NoSchema(String),
    #[error("has not responded for {TIMEOUT_SECONDS} seconds")]
    Hung,
    #[error("ended unexpectedly ({0})")]
    Exited(ExitStatus),
    #[error("closed its connection")]
    Disconnected,
    #[error("was stopped")]
    Stopped,
}

/// Removes control characters and limits the length: the text may be any program's output.
fn sanitize(text: &str) -> String {
    let sign = |sign: char| if sign.is_control() { ' ' } else { sign };
    text.trim().chars().take(600).map(sign).collect()
}

impl Fault {
    pub(super) fn new(path: &Path, cause: Cause) -> Self {
        let path = path.to_owned();
        Self { path, cause }
    }

    pub(crate) fn diagnostic(&self) -> Diagnostic {
        let advice = match self.cause {
            Cause::Missing | Cause::NotStarted(_) => {
                "The provider's package must have that executable, built for this platform. Install the provider again."
            }
            _ => {
                "Its log is shown with TF_LOG_PROVIDER=DEBUG. If it was creating or changing an object, check that \
                 object before you apply again."
            }
        };
        Diagnostic {
            severity: Severity::Error.into(),
            summary: "The old provider failed".to_owned(),
            detail: format!(
                "This provider passes some of its types to another executable, but {self}.\n\n{advice}"
            ),
            attribute: None,
        }
    }
}
