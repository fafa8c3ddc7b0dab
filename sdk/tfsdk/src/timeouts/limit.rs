//! The resolved timeout of one operation: its duration, the attribute that sets it, and the message when it is
//! exceeded.

use super::{NAME, Operation, Timeouts};
use crate::schema::{Block, attribute_at};
use crate::wait::WaitError;
use crate::{AttributePath, Context, Value};
use std::time::Duration;

/// A timeout and the attribute that configures it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Limit {
    /// How long.
    pub duration: Duration,
    /// The attribute that a user can set to change it: `timeouts.create`.
    pub attribute: Option<String>,
}

/// A limit that no attribute changes.
impl From<Duration> for Limit {
    fn from(duration: Duration) -> Self {
        Self {
            duration,
            attribute: None,
        }
    }
}

impl Limit {
    /// The timeout that `values` configure, or else `default`. `None` if the provider has no default.
    pub(crate) fn of(
        default: Option<Duration>,
        operation: Operation,
        block: &Block,
        values: &Value,
    ) -> Option<Self> {
        // Validation rejects invalid durations, but an old state may have one.
        let timeouts = Timeouts::of(values).unwrap_or_default();
        let path = AttributePath::root()
            .attribute(NAME)
            .attribute(operation.name());
        let mut limit = timeouts.limit(operation, default?);
        limit.attribute = attribute_at(block, &path).map(|_| path.to_string());
        Some(limit)
    }

    /// The message for an operation that exceeded the timeout. `how` says how it ended.
    pub(crate) fn overrun(&self, type_name: &str, doing: &str, how: &str) -> String {
        let length = crate::custom::Duration::from(self.duration);
        let retry = || " Check the result in the API before you try again.".to_owned();
        let advice = self.attribute.as_ref().map_or_else(retry, |attribute| {
            format!(" If it needs more time, set {attribute} to more than {length}.")
        });
        format!("{type_name}: {doing} took longer than {length}, {how}{advice}")
    }

    /// Runs `work` with this timeout. `what` completes the phrase "waited for": `the disk to be attached`.
    ///
    /// # Errors
    /// This timeout or the operation's passed, or Terraform asked to stop. The work is then dropped.
    pub async fn run<T>(
        &self,
        context: &Context,
        what: &str,
        work: impl Future<Output = T>,
    ) -> Result<T, WaitError> {
        tokio::select! {
            biased;
            () = context.cancelled() => Err(WaitError::cancelled(context, what, None)),
            outcome = tokio::time::timeout(self.duration, work) => {
                outcome.map_err(|_| WaitError::TimedOut {
                    what: what.to_owned(),
                    limit: self.duration,
                    last: None,
                    attribute: self.attribute.clone(),
                })
            }
        }
    }
}
