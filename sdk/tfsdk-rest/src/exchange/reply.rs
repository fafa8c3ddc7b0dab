//! What an answer means for the call: accepted, gone or refused.

use crate::failure::Failure;
use crate::wire::response::Response;

/// An answer that is not a refusal.
#[derive(Debug)]
pub(crate) struct Accepted {
    pub response: Response,
    /// `GET /pets/3`, for messages.
    pub call: String,
}

/// The answer to a call.
#[derive(Debug)]
pub(crate) enum Reply {
    Accepted(Box<Accepted>),
    /// The object does not exist; holds what to say if that is unexpected.
    Gone(Failure),
    Refused(Failure, Refusal),
}

/// What kind of refusal an answer is.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Refusal {
    /// Something is in the way.
    Conflict,
    /// The object is no longer what it was when it was read.
    Stale,
    /// The server failed, perhaps after it had done what it was asked.
    Fault,
    Other,
}

impl Reply {
    /// Whatever was accepted.
    ///
    /// # Errors
    /// The refusal.
    pub(crate) fn accepted(self) -> Result<Accepted, Failure> {
        match self {
            Self::Accepted(accepted) => Ok(*accepted),
            Self::Gone(failure) | Self::Refused(failure, _) => Err(failure),
        }
    }

    /// Whatever was accepted of a call that leaves no object to read.
    ///
    /// # Errors
    /// The refusal; where the call may have been carried out all the same, it says so.
    pub(crate) fn done(self) -> Result<Accepted, Failure> {
        match self {
            Self::Refused(failure, Refusal::Fault) => Err(failure.and(
                "The API may still have applied the request, so check its result before you \
                     retry.",
            )),
            reply => reply.accepted(),
        }
    }

    /// Whatever was accepted of a change to a known object.
    ///
    /// # Errors
    /// The refusal; where the change may have happened all the same, it says so.
    pub(crate) fn carried_out(self) -> Result<Accepted, Failure> {
        match self {
            Self::Refused(failure, Refusal::Fault) => Err(failure.and(
                "The API may still have applied the request. The next plan shows the object's \
                 current state.",
            )),
            reply => reply.accepted(),
        }
    }
}
