//! What a run has observed, from which `--replay` derives the same entries without a server.

use crate::plan::TOKEN_LENGTH;
use crate::table::Table;
use serde::{Deserialize, Serialize};

const FORMAT: u32 = 1;

#[derive(Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Log {
    format: u32,
    pub(crate) token: String,
    pub(crate) events: Vec<Event>,
}

#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Event {
    pub resource: String,
    pub observed: Observed,
}

#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Observed {
    Search(Vec<gen_search::Entry>),
    Experiment(Box<Table>),
    /// The server has rejected the provider's create with the entries for the attributes.
    Rejection,
    /// The provider could not create and destroy an object with the entries of the search.
    Failure,
}

impl Log {
    /// # Errors
    /// Malformed text, or another format.
    pub fn parse(text: &str) -> Result<Self, String> {
        let log: Self = serde_json::from_str(text).map_err(|error| error.to_string())?;
        match (log.format, log.token.len()) {
            (FORMAT, TOKEN_LENGTH..) => Ok(log),
            (FORMAT, _) => Err("its `token` does not identify its objects".to_owned()),
            (other, _) => Err(format!(
                "it has format {other}, and this version reads format {FORMAT}"
            )),
        }
    }

    pub(crate) fn new(token: String, events: Vec<Event>) -> Self {
        Self {
            format: FORMAT,
            token,
            events,
        }
    }
}
