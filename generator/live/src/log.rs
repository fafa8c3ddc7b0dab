//! Stores what a live test observed and wrote, so that `--replay` can add the same mapping entries without a server.

use crate::draft::Rebuild;
use crate::fix::derive::Fix;
use crate::fix::scope::Searches;
use crate::plan::TOKEN_LENGTH;
use crate::table::Table;
use gen_lower::report::Analysis;
use serde::{Deserialize, Serialize};

/// Format 1 does not record which entries passed their trials, so a replay derives them again.
const FORMAT: u32 = 2;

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
    /// The provider has created and read an object without any line.
    Created,
    /// The entries that have passed their trials, each as JSON text with its evidence.
    Written(Vec<(String, String)>),
    /// Format 1: the server has rejected the provider's create with the entries for the attributes.
    Rejection,
    /// Format 1: the provider could not create and destroy an object with the entries of the search.
    Failure,
}

impl Observed {
    /// Stores the entries as text, because the value of a key such as `password` would be masked as a secret.
    pub fn written(fixes: &[Fix]) -> Self {
        let line = |fix: &Fix| {
            (
                serde_json::json!(fix.entries).to_string(),
                fix.evidence.clone(),
            )
        };
        Self::Written(fixes.iter().map(line).collect())
    }
}

impl Log {
    /// Parses a saved log.
    ///
    /// # Errors
    /// Malformed text, or another format.
    pub fn parse(text: &str) -> Result<Self, String> {
        let log: Self = serde_json::from_str(text).map_err(|error| error.to_string())?;
        match (log.format, log.token.len()) {
            (1..=FORMAT, TOKEN_LENGTH..) => Ok(log),
            (1..=FORMAT, _) => Err("its `token` does not identify its objects".to_owned()),
            (other, _) => Err(format!(
                "it has format {other}, and this version reads formats 1 to {FORMAT}"
            )),
        }
    }

    /// Plans the searches as for a run that names the logged types.
    pub fn plan_searches(&self, analysis: Analysis, rebuild: &Rebuild) -> (Searches, Analysis) {
        let mut logged: Vec<String> = self
            .events
            .iter()
            .map(|event| event.resource.clone())
            .collect();
        logged.dedup();
        Searches::plan(analysis, rebuild, &logged)
    }

    /// Whether the log records which entries were accepted after being tried on the server.
    pub(crate) fn has_trials(&self) -> bool {
        self.format > 1
    }

    pub(crate) fn new(token: String, events: Vec<Event>) -> Self {
        Self {
            format: FORMAT,
            token,
            events,
        }
    }
}
