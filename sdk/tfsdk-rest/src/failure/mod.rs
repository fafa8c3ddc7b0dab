//! [`Failure`], the error type of this crate: what went wrong, and what the user and the maintainer can do.
//!
//! `advice` has the mapping lines that a failure suggests, `rejection` the message of its error response, `not_found`
//! what is needed to check a 404, `diagnostic` how Terraform shows it, `stop` the reasons for not sending a write, and
//! `warning` the kinds of warnings.

mod advice;
mod diagnostic;
mod not_found;
mod rejection;
mod stop;
mod warning;

pub(crate) use advice::{Lookup, Observation, Place, Trait, paragraph};
pub(crate) use not_found::{ErrorBody, NotFound};
pub(crate) use rejection::Rejection;
pub use stop::Stop;
pub(crate) use warning::Warning;

use diagnostic::Presentation;
use std::fmt;
use std::sync::Arc;
use std::time::Duration;
use tfsdk::AttributePath;

/// Advice for a failure that a user cannot resolve.
pub(crate) const REPORT: &str = "Report this to the provider's maintainer.";

/// Advice for a failure that is likely to be temporary.
pub(crate) const RETRY: &str =
    "Run Terraform again later. If the error persists, contact the API's operator.";

/// Advice after an interrupt.
pub(crate) const RUN_AGAIN: &str = "Run `terraform plan` to see what remains, then apply again.";

/// Introduces a failure about the form of a response.
pub(crate) const UNUSABLE_RESPONSE: &str = "The API's response cannot be used.";

/// Introduces a write that the provider declines to send.
pub(crate) const RISKY_WRITE: &str = "The provider stopped before a risky write.";

/// Starts the last paragraph of a message, which a user passes on instead of acting on it.
pub(crate) const FOR_MAINTAINER: &str = "For the provider's maintainer:";

/// What an error response means for another attempt of its request.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Retry {
    /// Whether an earlier attempt may have been applied.
    pub is_doubtful: bool,
    /// The pause before a retry that the client has left to the sender, who must check first.
    pub postponed: Option<Duration>,
    /// The pause in `Retry-After`.
    pub asked_pause: Option<Duration>,
}

/// Prints what happened, then what the user can do, then what the maintainer can do. Never holds a
/// secret: text that may contain one is masked before it gets here.
///
/// Its rare parts are behind thin pointers, because nearly every `Result` has room for it.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Failure {
    text: Box<str>,
    /// Applies unless a caller that knows the operation gives better advice.
    default_advice: Option<Arc<String>>,
    for_maintainer: Option<Box<str>>,
    presentation: Option<Box<Presentation>>,
    /// The status of the error response.
    status: Option<u16>,
    rejection: Option<Arc<Rejection>>,
    retry: Option<Box<Retry>>,
    not_found: Option<Arc<NotFound>>,
    /// The status of a successful response without a body.
    empty_status: Option<u16>,
    stop: Option<Stop>,
    /// Whether the write must not start over from a new read, although it is outdated.
    is_final: bool,
    /// Whether the text already says how the new object was saved.
    describes_state: bool,
    /// Whether a retry may succeed.
    transient: bool,
    /// Whether the request got no response, and may have arrived.
    is_unanswered: bool,
    /// Whether an earlier attempt of the request may have been applied.
    follows_doubtful_attempt: bool,
    /// Whether the API says that another object has the name.
    is_conflict: bool,
    /// Whether the API says that the object that was looked up does not exist.
    is_missing: bool,
    /// Whether the API says that other objects depend on this one.
    is_in_use: bool,
    /// Whether a search found several objects where it needs one.
    pub is_ambiguous: bool,
    /// Overrides the summary of the diagnostic.
    summary: Option<&'static str>,
}

impl Failure {
    pub(crate) fn new(text: impl Into<String>) -> Self {
        Self {
            text: text.into().into_boxed_str(),
            ..Self::default()
        }
    }

    /// A failure that one attribute is to blame for.
    pub(crate) fn of_attribute(attribute: &'static str, text: impl Into<String>) -> Self {
        Self::new(text).at(AttributePath::root().attribute(attribute))
    }

    #[must_use]
    pub(crate) fn with_status(mut self, status: u16) -> Self {
        self.status = Some(status);
        self
    }

    #[must_use]
    pub(crate) fn with_rejection(mut self, rejection: Arc<Rejection>) -> Self {
        self.rejection = Some(rejection);
        self
    }

    /// The message of the error response. Without such a response, it mentions nothing.
    pub(crate) fn rejection(&self) -> &Rejection {
        self.rejection.as_deref().unwrap_or(&rejection::NONE)
    }

    #[must_use]
    pub(crate) fn with_not_found(mut self, not_found: Option<Arc<NotFound>>) -> Self {
        self.not_found = not_found;
        self
    }

    /// The response that has reported a missing object, unless the mapping identifies it as the API's own.
    pub(crate) fn not_found(&self) -> Option<Arc<NotFound>> {
        self.not_found.clone()
    }

    #[must_use]
    pub(crate) fn with_retry(mut self, retry: Retry) -> Self {
        self.retry = Some(Box::new(retry));
        self
    }

    pub(crate) fn retry(&self) -> Retry {
        self.retry.as_deref().copied().unwrap_or_default()
    }

    #[must_use]
    pub(crate) fn with_empty_response(mut self, status: u16) -> Self {
        self.empty_status = Some(status);
        self
    }

    #[must_use]
    pub(crate) fn stopping(mut self, stop: Stop) -> Self {
        self.stop = Some(stop);
        self
    }

    pub(crate) fn stop(&self) -> Option<Stop> {
        self.stop
    }

    #[must_use]
    pub(crate) fn without_restart(mut self) -> Self {
        self.is_final = true;
        self
    }

    /// Whether a new read may let the write go on.
    pub(crate) fn allows_restart(&self) -> bool {
        self.stop == Some(Stop::Outdated) && !self.is_final
    }

    pub(crate) fn empty_status(&self) -> Option<u16> {
        self.empty_status
    }

    /// Marks a text that says how the new object was saved.
    #[must_use]
    pub(crate) fn describing_state(mut self) -> Self {
        self.describes_state = true;
        self
    }

    /// Adds that the new object is tainted, unless the text has a more exact account.
    #[must_use]
    pub(crate) fn tainted(self) -> Self {
        match self.describes_state {
            true => self,
            false => self.and(
                "The resource is saved as tainted, so the next apply replaces it. If the object \
                 turns out to be healthy, run `terraform untaint` to keep it.",
            ),
        }
    }

    pub(crate) fn status(&self) -> Option<u16> {
        self.status
    }

    /// Whether the API denied access, and not for a rate limit.
    pub(crate) fn is_forbidden(&self) -> bool {
        self.status == Some(403) && !self.transient
    }

    /// Whether the status is one with which APIs refuse a write while they work on another.
    pub(crate) fn may_be_busy(&self) -> bool {
        matches!(self.status(), Some(409 | 423))
    }

    #[must_use]
    pub(crate) fn unanswered(mut self, is_unanswered: bool) -> Self {
        self.is_unanswered = is_unanswered;
        self
    }

    pub(crate) fn is_unanswered(&self) -> bool {
        self.is_unanswered
    }

    /// Adds that the write has failed in its last attempt, but that an earlier one may have been applied.
    #[must_use]
    pub(crate) fn after_doubtful_attempt(mut self) -> Self {
        self.follows_doubtful_attempt = true;
        self.and("The API may have applied an earlier attempt. Check the object before you retry.")
    }

    pub(crate) fn follows_doubtful_attempt(&self) -> bool {
        self.follows_doubtful_attempt
    }

    /// Whether the API rejected the values in the request.
    pub(crate) fn is_invalid_request(&self) -> bool {
        matches!(self.status, Some(400 | 422))
    }

    /// Overrides the summary of the diagnostic.
    #[must_use]
    pub(crate) fn with_summary(mut self, summary: &'static str) -> Self {
        self.summary = Some(summary);
        self
    }

    /// Marks the failure as one that a retry may resolve.
    #[must_use]
    pub(crate) fn transient(mut self) -> Self {
        self.transient = true;
        self
    }

    #[must_use]
    pub(crate) fn conflicting(mut self, is_conflict: bool) -> Self {
        self.is_conflict = is_conflict;
        self
    }

    pub(crate) fn is_conflict(&self) -> bool {
        self.is_conflict
    }

    #[must_use]
    pub(crate) fn missing(mut self, is_missing: bool) -> Self {
        self.is_missing = is_missing;
        self
    }

    pub(crate) fn is_missing(&self) -> bool {
        self.is_missing
    }

    #[must_use]
    pub(crate) fn in_use(mut self, is_in_use: bool) -> Self {
        self.is_in_use = is_in_use;
        self
    }

    pub(crate) fn is_in_use(&self) -> bool {
        self.is_in_use
    }

    pub(crate) fn is_transient(&self) -> bool {
        self.transient
    }

    /// Adds a sentence about what happened.
    #[must_use]
    pub(crate) fn and(mut self, sentence: &str) -> Self {
        self.text = format!("{} {sentence}", self.cause()).into();
        self
    }

    /// Starts the message with that of `earlier`, and takes its summary.
    #[must_use]
    pub(crate) fn after(mut self, earlier: &Self) -> Self {
        self.summary = earlier.summary;
        self.preceded_by(&earlier.cause())
    }

    /// Starts the message with the request that the failure prevented.
    #[must_use]
    pub(crate) fn unsent(mut self, request: &str) -> Self {
        self.text = self.cause().into();
        self.preceded_by(&format!("{request} was not sent."))
    }

    /// Adds sentences that say what to do, in place of the default advice.
    #[must_use]
    pub(crate) fn advise(mut self, advice: &str) -> Self {
        self.default_advice = None;
        self.and(advice)
    }

    /// Sets the advice that ends the message unless [`Self::advise`] is called later.
    #[must_use]
    pub(crate) fn or_advise(mut self, advice: &str) -> Self {
        self.default_advice = Some(Arc::new(advice.to_owned()));
        self
    }

    /// Names the mapping keys to look at, where [`Self::suggest`] has no exact line.
    #[must_use]
    pub(crate) fn for_maintainer(mut self, fix: &str) -> Self {
        self.for_maintainer = Some(fix.into());
        self
    }

    /// Adds a sentence to the maintainer's paragraph.
    #[must_use]
    pub(crate) fn also_for_maintainer(self, sentence: &str) -> Self {
        let fix = format!(
            "{} {sentence}",
            self.for_maintainer.as_deref().unwrap_or_default()
        );
        self.for_maintainer(&fix)
    }

    /// Sets the mapping line that follows from `observation`, if there is one.
    #[must_use]
    pub(crate) fn suggest(mut self, type_name: &str, observation: Option<Observation>) -> Self {
        if let Some(observation) = observation {
            self.for_maintainer = Some(observation.sentence(type_name).into());
        }
        self
    }

    /// Suggests a line that is right only under `condition`, which the maintainer must check.
    #[must_use]
    pub(crate) fn suggest_if(
        self,
        condition: &str,
        type_name: &str,
        observation: &Observation,
    ) -> Self {
        self.for_maintainer(&observation.sentence_if(condition, type_name))
    }

    /// The sentences without the default advice, for use inside another message.
    pub(crate) fn cause(&self) -> String {
        match self.text.ends_with(['.', '!', '?', '…']) {
            true => self.text.to_string(),
            false => format!("{}.", self.text),
        }
    }
}

impl fmt::Display for Failure {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match &self.default_advice {
            Some(advice) => write!(f, "{}\n\n{advice}", self.cause())?,
            None => f.write_str(&self.text)?,
        }
        match &self.for_maintainer {
            Some(fix) => write!(f, "\n\n{FOR_MAINTAINER} {fix}"),
            None => Ok(()),
        }
    }
}
