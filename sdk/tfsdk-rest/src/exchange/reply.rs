//! The classification of a response: accepted, "the object does not exist", or refused.

use crate::failure::{Failure, Rejection};
use crate::wire::response::Response;

#[derive(Debug)]
pub(crate) struct Accepted {
    pub response: Response,
    /// `GET /pets/3`, for messages.
    pub call: String,
    /// The path of the request, against which relative URLs in the response are resolved.
    pub path: String,
}

#[derive(Debug)]
pub(crate) enum Reply {
    Accepted(Box<Accepted>),
    /// The object does not exist. The failure is for callers that do not expect that.
    Gone(Failure),
    Refused(Failure, Refusal),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Refusal {
    /// 409 Conflict.
    Conflict,
    /// 412 Precondition Failed: the object has changed since it was read.
    Stale,
    /// The server failed, perhaps after it had applied the request.
    Fault,
    Other,
}

impl Reply {
    /// Whether the server has refused to look at the request, as under a rate limit. No other body would help.
    pub(crate) fn is_turned_away(&self) -> bool {
        let Self::Refused(failure, Refusal::Other) = self else {
            return false;
        };
        failure.is_transient() || failure.status() == Some(429)
    }

    /// Whether an earlier attempt of the request may have been applied.
    pub(crate) fn is_doubtful(&self) -> bool {
        match self {
            Self::Accepted(accepted) => accepted.response.doubtful,
            Self::Gone(failure) | Self::Refused(failure, _) => failure.retry().is_doubtful,
        }
    }

    /// The server's complaint. That of a success mentions nothing.
    pub(crate) fn rejection(&self) -> Rejection {
        match self {
            Self::Accepted(_) => Rejection::default(),
            Self::Gone(failure) | Self::Refused(failure, _) => failure.rejection().clone(),
        }
    }

    /// The successful response, or else the failure.
    pub(crate) fn accepted(self) -> Result<Accepted, Failure> {
        match self {
            Self::Accepted(accepted) => Ok(*accepted),
            Self::Gone(failure) | Self::Refused(failure, _) => Err(failure),
        }
    }

    /// Like `accepted`, for a request without an object to read. The failure says if it may have been applied.
    pub(crate) fn accepted_action(self) -> Result<Accepted, Failure> {
        match self {
            Self::Refused(failure, Refusal::Fault) => Err(failure.and(
                "The API may still have applied the request, so check its result before you \
                     retry.",
            )),
            reply => reply.accepted(),
        }
    }

    /// Like `accepted`, for a write to a known object. The failure says if it may have been applied anyway.
    pub(crate) fn accepted_write(self) -> Result<Accepted, Failure> {
        match self {
            Self::Refused(failure, Refusal::Fault) => Err(failure.and(
                "The API may still have applied the request. The next plan shows the object's \
                 current state.",
            )),
            reply => reply.accepted(),
        }
    }
}
