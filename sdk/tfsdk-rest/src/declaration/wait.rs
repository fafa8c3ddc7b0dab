//! Declarations of what to poll for after a write, and of eventual consistency.

use std::time::Duration;

/// A lifecycle operation that can have a wait or timeout.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Step {
    /// Creating the object.
    Create,
    /// Reading the object.
    Read,
    /// Updating the object.
    Update,
    /// Deleting the object.
    Delete,
}

/// The source that a wait polls.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Sign {
    /// An attribute of the object itself. A deleted object is done when it is gone.
    Attribute(&'static str),
    /// The object is not found any more.
    Gone,
    /// The asynchronous operation whose URL is in this response header.
    Header(&'static str),
    /// The asynchronous operation whose URL is at this response path, such as
    /// `links.actions.*.href`.
    Answer(&'static str),
    /// The asynchronous operation at this path, whose `{parameters}` are response properties or
    /// attributes.
    Path(&'static str),
}

builder! {
    /// A condition to poll for after a request. Response paths are dotted names, and `*` matches every
    /// element.
    ///
    /// # Examples
    ///
    /// ```
    /// use tfsdk_rest::declaration::*;
    ///
    /// static WAITS: &[Wait] = &[
    ///     status("state").done(&["ready"]).fail(&["failed"]),
    ///     until_gone(),
    /// ];
    /// static BINDING: Binding = Binding::new()
    ///     .waits(WAITS)
    ///     .timeouts(&[(Step::Create, 600)]);
    /// ```
    #[derive(Clone, Copy, Debug)]
    pub struct Wait {
        /// The source to poll.
        pub sign: Sign,
        /// The steps after which to wait.
        pub after: &'static [Step],
    }
    defaults {
        /// The path of the operation's status. If empty, the wait continues while the HTTP status is
        /// 202.
        pub field: &'static str = "" => field(_),
        /// Status values that mean success.
        pub done: &'static [&'static str] = &[] => done(_),
        /// Status values that mean failure.
        pub fail: &'static [&'static str] = &[] => fail(_),
        /// The path of a second status, which says whether an operation that is `done` has succeeded.
        pub outcome: &'static str = "",
        /// The values of `outcome` that mean success. Any other means failure.
        pub success: &'static [&'static str] = &[],
        /// The attribute, or path in the operation, that holds the failure message.
        pub message: &'static str = "" => message(_),
        /// The path in the operation that is set only on failure.
        pub error: &'static str = "" => error(_),
        /// The path of the object, or of its URL, in the completed operation.
        pub result: &'static str = "" => result(_),
        /// The polling interval; `None` for increasing intervals.
        pub every: Option<Duration> = None,
        /// The delay before the first poll.
        pub delay: Duration = Duration::ZERO,
    }
}

/// Polls the object's `attribute` after a create or update, until it has a [`done`](Wait::done)
/// value.
pub const fn status(attribute: &'static str) -> Wait {
    Wait::new(Sign::Attribute(attribute), &[Step::Create, Step::Update])
}

/// Polls a deleted object until it is not found.
pub const fn until_gone() -> Wait {
    Wait::new(Sign::Gone, &[Step::Delete])
}

/// Polls the asynchronous operation whose URL is in the response header `name`.
pub const fn operation_in_header(name: &'static str) -> Wait {
    Wait::new(Sign::Header(name), TRACKED)
}

/// Polls the asynchronous operation whose URL is at the response path `place`.
pub const fn operation_in_answer(place: &'static str) -> Wait {
    Wait::new(Sign::Answer(place), TRACKED)
}

/// Polls the asynchronous operation at `path`.
pub const fn operation_at(path: &'static str) -> Wait {
    Wait::new(Sign::Path(path), TRACKED)
}

const TRACKED: &[Step] = &[Step::Create, Step::Update, Step::Delete];

impl Wait {
    /// The steps after which to wait.
    pub const fn after(mut self, steps: &'static [Step]) -> Self {
        self.after = steps;
        self
    }

    /// Makes `done` mean only that the operation has ended. It has succeeded if `place` has a `success` value.
    pub const fn outcome(mut self, place: &'static str, success: &'static [&'static str]) -> Self {
        (self.outcome, self.success) = (place, success);
        self
    }

    /// The polling interval in milliseconds.
    pub const fn every(mut self, milliseconds: u64) -> Self {
        self.every = Some(Duration::from_millis(milliseconds));
        self
    }

    /// The delay before the first poll, in milliseconds.
    pub const fn delay(mut self, milliseconds: u64) -> Self {
        self.delay = Duration::from_millis(milliseconds);
        self
    }

    pub(crate) fn is_after(&self, step: Step) -> bool {
        self.after.contains(&step)
    }

    /// Whether it polls an asynchronous operation, and not the object.
    pub(crate) fn polls_task(&self) -> bool {
        !matches!(self.sign, Sign::Attribute(_) | Sign::Gone)
    }
}

/// Settings for an eventually consistent API.
#[derive(Clone, Copy, Debug)]
pub struct Consistency {
    /// How long to retry reading a new object that is not found.
    pub read_retry: Duration,
    /// The number of consecutive identical reads required after a write.
    pub alike: u32,
}

impl Consistency {
    /// Retries reading a new object that is not found, for up to `milliseconds`.
    pub const fn read_retry(milliseconds: u64) -> Self {
        Self {
            read_retry: Duration::from_millis(milliseconds),
            alike: 1,
        }
    }

    /// Requires `count` consecutive identical reads after a write.
    pub const fn alike(mut self, count: u32) -> Self {
        self.alike = count;
        self
    }
}
