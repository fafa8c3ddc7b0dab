//! Describes a failed check of the live test: its cause, and the requests and values that show it.

use crate::server::Exchange;
use gen_search::tree::Steps;
use serde::Serialize;
use serde_json::Value as Json;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Cause {
    /// The test's values do not pass validation.
    InvalidConfiguration,
    /// A parent could not be created.
    Parent,
    /// The server rejected a write.
    Rejected,
    ProviderError,
    ProviderWarning,
    ProtocolViolation,
    Timeout,
    /// The state does not address the object that was created.
    WrongId,
    /// The provider returned while the server was still at work.
    NotAwaited,
    /// The server does not have the configured value.
    NotStored,
    /// The update changed another argument.
    Overwritten,
    /// The server still has a removed value.
    NotRemoved,
    UnexpectedPlan,
    /// The provider does not see a value that the server returns.
    NotRead,
    NotListed,
    NotDestroyed,
    /// An import cannot know which elements of a collection are the server's own.
    SharedCollection,
    /// A change replaces the object.
    Replaced,
    /// A write has changed an argument of an object that it refers to.
    SharedValue,
    /// The server returns the elements of a list in another order.
    Reordered,
    /// A parent cannot be updated while it has the object, its update changes the object, or a plan or the state is wrong after its destroy.
    WithChildren,
}

impl Cause {
    /// Whether the requests have worked, and a value is not as it should be.
    pub fn is_about_value(self) -> bool {
        matches!(
            self,
            Self::ProviderWarning
                | Self::NotStored
                | Self::NotRemoved
                | Self::UnexpectedPlan
                | Self::NotRead
                | Self::SharedCollection
                | Self::Reordered
        )
    }
}

impl std::fmt::Display for Cause {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        self.serialize(f)
    }
}

/// One thing that went wrong.
#[derive(Clone, Debug)]
pub struct Failure {
    pub cause: Cause,
    pub message: String,
    /// The attribute's path; empty if it concerns the whole object.
    pub attribute: String,
    /// The configuration at the time.
    pub config: Json,
    pub traffic: Vec<Exchange>,
    /// The write that has caused it, if the provider has sent others after that.
    pub culprit: Option<Exchange>,
    /// The argument's value as it was sent, and as the server has it.
    pub values: Option<[Json; 2]>,
    /// The raw reads before and after a delete, if the object can still be read.
    pub reads: Option<[Json; 2]>,
    /// Where the raw read has a value that the provider does not read.
    pub place: Option<Steps>,
    /// Whether a provider that read the value from `place` would replace the object when a list changes.
    pub is_unsafe_to_read: bool,
    /// The resource's entries that the provider's diagnostic suggests.
    pub advice: Vec<Json>,
    /// The arguments for which the test has held a create back, because another object may have their values.
    pub colliding: Vec<String>,
    /// The arguments that fail only in one write, if there are several.
    pub combination: Vec<String>,
    /// Whether `message` says when the write fails, which its request and response do not show.
    pub has_occasion: bool,
}

impl Failure {
    pub fn new(cause: Cause, message: impl Into<String>) -> Box<Self> {
        Box::new(Self {
            cause,
            message: message.into(),
            attribute: String::new(),
            config: Json::Null,
            traffic: Vec::new(),
            culprit: None,
            values: None,
            reads: None,
            place: None,
            is_unsafe_to_read: false,
            advice: Vec::new(),
            colliding: Vec::new(),
            combination: Vec::new(),
            has_occasion: false,
        })
    }

    /// Sets the attribute, unless the failure has one.
    pub fn of(mut self: Box<Self>, attribute: &str) -> Box<Self> {
        if self.attribute.is_empty() {
            attribute.clone_into(&mut self.attribute);
        }
        self
    }

    pub fn with_values(mut self: Box<Self>, sent: &Json, stored: &Json) -> Box<Self> {
        self.values = Some([sent.clone(), stored.clone()]);
        self
    }

    pub fn caused_by(mut self: Box<Self>, write: Option<&Exchange>) -> Box<Self> {
        self.culprit = write.cloned();
        self
    }

    /// The provider's last write, if the server rejected it.
    pub fn rejection(&self) -> Option<&Exchange> {
        let last = self
            .traffic
            .iter()
            .rfind(|one| one.is_write() && !one.is_raw);
        last.filter(|one| one.status >= 400)
    }

    /// The provider's last write, if it has got no response or a server error.
    pub fn failed_write(&self) -> Option<&Exchange> {
        let last = self
            .traffic
            .iter()
            .rfind(|sent| sent.is_write() && !sent.is_raw);
        last.filter(|write| write.is_server_failure())
    }

    /// The exchange that shows the failure best.
    pub fn exchange(&self) -> Option<&Exchange> {
        let own = || self.traffic.iter().rev().filter(|one| !one.is_raw);
        let is_about_reading = matches!(
            self.cause,
            Cause::NotRead | Cause::NotListed | Cause::UnexpectedPlan | Cause::ProviderError
        );
        let write = own()
            .find(|one| one.is_write())
            .filter(|_| !is_about_reading);
        let culprit = self.culprit.as_ref();
        let refused = self.rejection().or(self.failed_write());
        culprit.or(refused).or(write).or(own().next())
    }
}

pub type Checked<T = ()> = Result<T, Box<Failure>>;
