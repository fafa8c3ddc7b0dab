//! The log of a search: each request that was sent for a test object, and its response. It holds no conclusions, so a
//! saved log can be replayed.

use crate::call::{Call, Key};
use crate::document::Family;
use crate::tree::Steps;
use serde::{Deserialize, Serialize};
use serde_json::Value as Json;
use std::collections::BTreeMap;

#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Response {
    /// 0 if no response arrived; the body then has the error.
    pub status: u16,
    /// The headers that may carry an id, with names in lower case.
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
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Purpose {
    Create,
    /// To learn whether an operation returns the new object.
    Find,
    /// A read by a key that no object has.
    Unused,
    /// A read that lacks the key.
    Invalid,
    Update,
    Delete,
    /// A read that checks the effect of the preceding write.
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
    /// A string unique to the object. Every tracer (a recognisable test value) sent for it contains the marker.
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

/// An observation in its saved form.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Entry {
    /// The marker of the object.
    object: String,
    purpose: Purpose,
    operation: String,
    request: Json,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    address: Option<(Steps, Key)>,
    response: Response,
}

impl Entry {
    /// The method and the path of its request, as the document has them.
    pub fn operation(&self) -> &str {
        &self.operation
    }
}

impl Log {
    /// Its observations in order.
    pub fn entries(&self) -> Vec<Entry> {
        let all = self.records.iter().flat_map(|record| {
            record.observations.iter().map(|one| Entry {
                object: record.marker.clone(),
                purpose: one.purpose,
                operation: one.call.operation.call(),
                request: one.call.request.clone(),
                address: one.call.key.clone(),
                response: one.response.clone(),
            })
        });
        all.collect()
    }

    /// The log with these entries.
    ///
    /// # Errors
    /// An operation that the family lacks.
    pub fn of(family: &Family, entries: &[Entry]) -> Result<Self, String> {
        let observation = |entry: &Entry| {
            let operation = family
                .operations()
                .find(|one| one.call() == entry.operation);
            let call = Call {
                operation: operation.ok_or_else(|| entry.operation.clone())?.clone(),
                request: entry.request.clone(),
                key: entry.address.clone().filter(|(steps, _)| !steps.is_empty()),
            };
            Ok(Observation {
                purpose: entry.purpose,
                call,
                response: entry.response.clone(),
            })
        };
        let record = |entries: &[Entry]| {
            Ok(Record {
                marker: entries[0].object.clone(),
                observations: entries
                    .iter()
                    .map(observation)
                    .collect::<Result<_, String>>()?,
            })
        };
        let records = entries
            .chunk_by(|one, other| one.object == other.object)
            .map(record);
        records
            .collect::<Result<_, _>>()
            .map(|records| Self { records })
    }
}
