//! What was sent and received, without any conclusion.

use crate::call::Call;
use serde_json::Value as Json;
use std::collections::BTreeMap;

#[derive(Clone, Debug, Default, PartialEq)]
#[non_exhaustive]
pub struct Response {
    /// 0 if there was none; the body then says why.
    pub status: u16,
    /// With names in lower case.
    pub headers: BTreeMap<String, String>,
    pub body: Json,
}

impl Response {
    pub fn new(status: u16, headers: BTreeMap<String, String>, body: Json) -> Self {
        Self {
            status,
            headers,
            body,
        }
    }

    pub fn is_success(&self) -> bool {
        (200..300).contains(&self.status)
    }
}

/// Why a request was sent.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Purpose {
    Create,
    /// To learn whether an operation shows the new object.
    Find,
    /// A read by a key that no object has.
    Unused,
    /// A read that lacks the key.
    Invalid,
    Update,
    Delete,
    /// To see what the write before it has done.
    Check,
}

#[derive(Clone, Debug)]
pub struct Observation {
    pub purpose: Purpose,
    pub call: Call,
    pub response: Response,
}

/// The observations of one object, in order.
#[derive(Clone, Debug)]
pub struct Record {
    /// Part of each of its tracers.
    pub marker: String,
    pub observations: Vec<Observation>,
}

/// The observations of one search.
#[derive(Clone, Debug, Default)]
pub struct Log {
    pub(crate) records: Vec<Record>,
}

impl Record {
    pub fn all(&self, purpose: Purpose) -> impl DoubleEndedIterator<Item = &Observation> + Clone {
        let all = self.observations.iter();
        all.filter(move |one| one.purpose == purpose)
    }

    /// The create that the server accepted.
    pub fn creation(&self) -> Option<&Observation> {
        self.all(Purpose::Create)
            .find(|one| one.response.is_success())
    }
}
